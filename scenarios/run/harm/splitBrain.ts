/**
 * Two established leaders of one epoch, a leader that commits what its successor lacks, or two servers with different files that take
 * writes. A leader that was replaced and does not know it yet is no split brain: it cannot commit.
 */
import type { LogRecord, Tree, ZabProcess } from '../../../model/index.ts';
import { sideBySide } from '../../../model/properties/sideBySide.ts';
import { indexOfRecord } from '../../../model/properties/chain.ts';
import { type Finding, property, type SeenObservation } from '../../../sim/index.ts';
import { serverAt, type ZabStates } from '../serverFacts.ts';
import { type HarmGhost, type HarmMonitor, type Leadership, propertyOfHarm } from './harm.ts';

/** A list, the last to be established first. */
interface Established extends Leadership {
  readonly row: number;
  readonly history: Tree['history'];
  readonly before: Established | null;
}

interface Ghost extends HarmGhost {
  last: Established | null;
  /** By leader: the last write of a client that it has committed. Replaced, never edited. */
  writes: Readonly<Record<number, LogRecord>>;
}

const monitor = (name: string, counts: (record: LogRecord) => boolean): HarmMonitor =>
  property<Ghost, ZabProcess>({
    name,
    mood: 'always',
    watches: ['leaderEstablished', 'committed', 'phaseChanged'],
    init: () => ({ facts: null, last: null, writes: {} }),
    copy: ({ facts, last, writes }) => ({ facts, last, writes }),
    observe(ghost, seen, states) {
      if (seen.kind === 'committed') {
        const { record } = seen.data as { readonly record: LogRecord };
        if (isWrite(record)) ghost.writes = { ...ghost.writes, [seen.process]: record };
        return counts(record) ? committed(ghost, record, seen, states) : null;
      }
      const rivals = seen.kind === 'leaderEstablished' ? established(ghost, seen, states) : null;
      return rivals ?? withRival(ghost, seen, states);
    },
  });

export const splitBrain = monitor(propertyOfHarm('split-brain'), () => true);

/** The first commit may only open the session of a client, whose write then shows the same. */
export const splitBrainOfWrite = monitor('split brain of a write', isWrite);

function isWrite({ txn }: LogRecord): boolean {
  const { type } = txn.type === 'service' ? txn.body : txn;
  return type !== 'createSession' && type !== 'closeSession' && type !== 'error';
}

function withRival(ghost: Ghost, seen: SeenObservation, states: ZabStates): Finding | null {
  const pair = sideBySide(seen, states);
  if (pair === null) return null;
  const of = (server: number): Leadership => ({ server, epoch: epochLedBy(server, states) ?? 0 });
  return found(ghost, [of(pair[0]), of(pair[1])], null, [seen.row], states);
}

/** @returns 0 for a standalone server; null for one that does not lead. */
function epochLedBy(server: number, states: ZabStates): number | null {
  const role = serverAt(states, server)?.role;
  return role?.kind === 'leading' ? role.epoch : role?.kind === 'standalone' ? 0 : null;
}

function established(ghost: Ghost, seen: SeenObservation, states: ZabStates): Finding | null {
  const { process: server, row } = seen;
  const { epoch } = seen.data as { readonly epoch: number };
  const history = serverAt(states, server)?.database.tree.history;
  if (history === undefined) return null;
  const rival = find(ghost, (one) => one.epoch === epoch && one.server !== server);
  ghost.last = { server, epoch, row, history, before: ghost.last };
  if (rival === null) return null;
  const write = ghost.writes[rival.server];
  const lacked = write !== undefined && indexOfRecord(history, write) < 0 ? write : undefined;
  return found(ghost, [rival, ghost.last], null, [rival.row, row], states, lacked);
}

function committed(
  ghost: Ghost,
  record: LogRecord,
  { process, row }: SeenObservation,
  states: ZabStates,
): Finding | null {
  const own = find(ghost, ({ server }) => server === process);
  if (own === null) return null;
  const later = find(ghost, ({ epoch, history }) => epoch > own.epoch && indexOfRecord(history, record) < 0);
  return later === null ? null : found(ghost, [own, later], record.zxid, [later.row, row], states, record);
}

function find({ last }: Ghost, fits: (one: Established) => boolean): Established | null {
  let one = last;
  while (one !== null && !fits(one)) one = one.before;
  return one;
}

function found(
  ghost: Ghost,
  [one, other]: readonly [Leadership, Leadership],
  zxid: number | null,
  rows: readonly number[],
  states: ZabStates,
  record?: LogRecord,
): Finding {
  const isAtOnce = [one, other].every(({ server, epoch }) => epochLedBy(server, states) === epoch);
  const plain = ({ server, epoch }: Leadership): Leadership => ({ server, epoch });
  ghost.facts = {
    name: 'split-brain',
    leaders: [plain(one), plain(other)],
    zxid,
    isAtOnce,
    rows,
    ...(record && { lacked: { zxid: record.zxid, txn: record.txn } }),
  };
  return {
    rows,
    values: { epoch: other.epoch, leaders: [one.server, other.server], ...(zxid !== null && { zxid }) },
  };
}
