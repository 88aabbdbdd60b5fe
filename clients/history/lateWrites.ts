/** A write without a reply takes effect before the next answered write of its session, or never: the writes of a session keep their order. */
import { changes, type Operation } from './operation.ts';
import type { Writes } from './writes.ts';

/** @returns A write without a reply, the write that settled it, an operation that shows the key without it, and a later read that shows it. */
export function findLateWrite(
  operations: readonly Operation[],
  byKey: ReadonlyMap<string, readonly Operation[]>,
  writes: ReadonlyMap<string, Writes>,
): readonly Operation[] | null {
  const settlers = settlersOf(operations);
  for (const key of new Set([...settlers.keys()].map((lost) => lost.key))) {
    const [own = [], sources] = [byKey.get(key), writes.get(key)];
    if (sources?.areComparable !== true) continue;
    // Only the first read of a value by each session: the search finds a value that comes back.
    const lastSeen = new Map<string, Operation>();
    for (const [index, read] of own.entries()) {
      if (read.outcome !== 'ok' || read.effect === 'absent') continue;
      const lost = sources.sourceOf(read)?.only ?? null;
      const settler = lost === null ? undefined : settlers.get(lost);
      if (lost === null || settler === undefined || lastSeen.get(read.session) === lost) continue;
      lastSeen.set(read.session, lost);
      for (let at = index - 1, other = own[at]; other !== undefined && other !== lost; other = own[--at])
        if (differs(other, read) && includes(other, settler) && includes(read, other))
          return [...new Set([lost, settler, other, read])];
    }
  }
  return null;
}

/** @returns For each write without a reply, the next write of its session that a quorum has answered. */
function settlersOf(operations: readonly Operation[]): ReadonlyMap<Operation, Operation> {
  const settlers = new Map<Operation, Operation>();
  const open = new Map<string, Operation[]>();
  for (const operation of operations) {
    const { session, outcome, zxid, from, verb } = operation;
    if (outcome === 'lost' && changes(operation)) {
      const own = open.get(session) ?? [];
      own.push(operation);
      open.set(session, own);
    } else if (open.size > 0 && (outcome === 'failed' ? zxid > 0 && verb !== 'sync' : changes(operation))) {
      for (const lost of open.get(session) ?? []) if (lost.from < from) settlers.set(lost, operation);
      open.delete(session);
    }
  }
  return settlers;
}

/** Whether the key, after this operation, is certainly not what the read shows. */
function differs({ outcome, effect, value }: Operation, read: Operation): boolean {
  if (outcome === 'lost') return false;
  if (effect === 'absent' || effect === 'delete') return true;
  return outcome === 'ok' && read.effect === 'read' && value !== null && value !== (read.value ?? '');
}

/** Whether the state after one operation is certainly at least as new as that after another. */
const includes = (later: Operation, earlier: Operation): boolean =>
  later === earlier ||
  (earlier.zxid > 0 && later.zxid >= earlier.zxid) ||
  (earlier.to < later.from && (later.session === earlier.session || changes(later)));
