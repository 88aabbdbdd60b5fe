/**
 * Checks that need no search. Two kinds of facts order operations: one was over before the other began, and zxids. An operation that shows less
 * than its client must already see breaks a guarantee; which one depends on why the client must see it.
 */
import { Floors } from './floors.ts';
import type { Guarantee, Reason } from './guarantees.ts';
import { findLateWrite } from './lateWrites.ts';
import { changes, type History, type Operation } from './operation.ts';
import { Writes } from './writes.ts';
import { groupBy } from '../../sim/data/groupBy.ts';

export interface Contradiction {
  readonly guarantee: Guarantee;
  readonly reason: Reason;
  readonly witness: readonly Operation[];
}

/**
 * @param absentAtFirst - The keys that certainly have no znode when the history begins.
 * @returns The first contradiction to each guarantee.
 */
export function checkViews(
  { operations, hasTimes, staleMs, readsAreLinearizable }: History,
  byKey: ReadonlyMap<string, readonly Operation[]>,
  absentAtFirst: ReadonlySet<string>,
): readonly Contradiction[] {
  const found = new Map<Guarantee, Contradiction>();
  const report = (guarantee: Guarantee, reason: Reason, ...witness: readonly Operation[]): void => {
    if (!found.has(guarantee)) found.set(guarantee, { guarantee, reason, witness });
  };
  const replies = operations.filter(({ to }) => to !== Infinity).sort((a, b) => a.to - b.to);
  checkZxids(operations, replies, report);
  const writes = new Map([...byKey].map(([key, own]) => [key, new Writes(own)]));
  const multis = groupBy(
    operations.filter(({ multi }) => multi > 0),
    ({ multi }) => multi,
  );
  const floors = new Floors(absentAtFirst);
  const syncs = new Map<string, Operation>();
  // In the order of the replies: a client may have sent the next request before it got the reply to the last.
  for (const operation of replies) {
    const { session, key, verb, outcome, from, zxid } = operation;
    if (verb === 'sync' && outcome === 'ok') syncs.set(session, operation);
    const own = writes.get(key);
    if (own === undefined || !own.areComparable || outcome === 'failed') continue;
    if (changes(operation)) {
      floors.raise(session, { write: operation, by: operation, why: 'wrote' });
      continue;
    }
    const failed = own.failedSourceOf(operation);
    // A key that existed before the history may have had that value.
    if (failed !== null && absentAtFirst.has(key)) report('atomicity', 'failedWriteSeen', failed, operation);
    const source = own.sourceOf(operation);
    if (source === null) continue;
    // Such a value is not an old one. The search finds that no order explains it.
    if (source.only === null && absentAtFirst.has(key) && own.isUnwritten(operation)) continue;
    const isOlder = (write: Operation | undefined): write is Operation =>
      write !== undefined && source.to < write.from;

    const floor = floors.of(session, key);
    const newest = floors.newestOf(session);
    if (floor !== undefined && floor.by.to < from && isOlder(floor.write)) {
      const { write, by, why } = floor;
      if (why === 'wrote') report('reliability', 'ownWriteMissing', write, operation);
      else if (why === 'saw') report('single system image', 'olderValue', write, by, operation);
      else report('atomicity', 'partOfMulti', write, by, operation);
    } else if (newest !== undefined && newest.by.to < from) {
      // All writes have one order: a client that has seen one must see those that were over before it began, on any key.
      const earlier = own.answeredBefore(newest.write.from);
      if (isOlder(earlier))
        report(
          'sequential consistency',
          'noOrder',
          ...new Set([earlier, newest.write, newest.by, operation]),
        );
    }
    const sync = syncs.get(session);
    const synced = sync === undefined || sync.to >= from ? undefined : own.answeredBefore(sync.from);
    if (sync !== undefined && isOlder(synced))
      report('reads after sync', 'staleAfterSync', synced, sync, operation);
    const current = hasTimes ? own.answeredBefore(from - staleMs) : undefined;
    if (isOlder(current)) report('timeliness', 'staleBeyondBound', current, operation);
    const included = zxid > 0 ? own.upTo(zxid) : undefined;
    if (included !== undefined && source.zxid < included.zxid)
      report(
        included.multi > 0 ? 'atomicity' : 'reliability',
        included.multi > 0 ? 'partOfMulti' : 'writeMissing',
        included,
        operation,
      );

    const { only } = source;
    // The key had the value before, or none.
    if (only === null || operation.effect !== 'read' || only.from > operation.to) continue;
    if (zxid > 0 && only.zxid > zxid && absentAtFirst.has(key))
      report('sequential consistency', 'noOrder', only, operation);
    floors.raise(session, { write: only, by: operation, why: 'saw' });
    for (const part of multis.get(only.multi) ?? [])
      if (part.key !== key && changes(part) && part.isGuess !== true)
        floors.raise(session, { write: part, by: operation, why: 'sawPart' });
  }
  // The processes of other formats are not sessions of ZooKeeper.
  const late = readsAreLinearizable ? null : findLateWrite(operations, byKey, writes);
  if (late !== null) report('sequential consistency', 'lateWrite', ...late);
  return [...found.values()];
}

type Report = (guarantee: Guarantee, reason: Reason, ...witness: readonly Operation[]) => void;

function checkZxids(operations: readonly Operation[], replies: readonly Operation[], report: Report): void {
  const lastOf = new Map<string, Operation>();
  for (const operation of replies) {
    if (operation.zxid <= 0) continue;
    const last = lastOf.get(operation.session);
    if (last !== undefined && operation.zxid < last.zxid)
      report('single system image', 'olderZxid', last, operation);
    else lastOf.set(operation.session, operation);
  }
  const writes = operations.filter(
    (operation) =>
      operation.zxid > 0 &&
      operation.to !== Infinity &&
      (changes(operation) || operation.outcome === 'failed'),
  );
  const ofZxid = new Map<number, Operation>();
  const lastWriteOf = new Map<string, Operation>();
  const over = writes.toSorted((a, b) => a.to - b.to);
  let highest: Operation | null = null;
  let next = 0;
  for (const write of writes) {
    const { session, zxid, from, multi } = write;
    const same = ofZxid.get(zxid);
    if (same !== undefined && (multi === 0 || same.multi !== multi))
      report('reliability', 'sameZxid', same, write);
    ofZxid.set(zxid, write);
    const last = lastWriteOf.get(session);
    if (last !== undefined && zxid < last.zxid)
      report('sequential consistency', 'zxidsAgainstOrder', last, write);
    lastWriteOf.set(session, write);
    for (let before = over[next]; before !== undefined && before.to < from; before = over[++next])
      if (highest === null || before.zxid > highest.zxid) highest = before;
    if (highest !== null && highest.session !== session && zxid < highest.zxid)
      report('linearizable writes', 'zxidsAgainstTime', highest, write);
  }
}
