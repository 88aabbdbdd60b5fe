/** The last entries of a server's log, with their values and what has become of them. */
import { counterOf, type Zxid } from '../../model/zxid.ts';
import type { LogEntry, Purpose } from '../../scenarios/run/logEntry.ts';
import type { ClusterState } from './clusterState.ts';
import type { ServerView } from './serverView.ts';
import { firstOf, holds, lastOf, union, without, type ZxidRanges } from './zxidRanges.ts';

export interface Proposal extends LogEntry {
  readonly row: number;
  readonly purpose: Purpose;
  /** One bit for each server that has logged it, by `bitOf`. */
  readonly loggedBy: number;
  /** A zxid is used again by a standalone server that has lost a transaction, or by two leaders of one epoch. */
  readonly earlier: Proposal | null;
  /** By server: the row until which it has another transaction with this zxid, from before the run. */
  readonly otherUntil?: Readonly<Record<number, number>>;
}

/** What was proposed in a run, in that order. A transaction that is not here was on a disk before the run. */
export type Proposals = ReadonlyMap<Zxid, Proposal>;

export interface Entry extends LogEntry {
  readonly zxid: Zxid;
  /** `committed`: it is, and this server knows it. `truncated`: by TRUNC, SNAP or a crash. */
  readonly standing: 'proposed' | 'committed' | 'truncated';
}

export interface At {
  readonly state: ClusterState;
  readonly proposals: Proposals;
  readonly i: number;
}

/** Sessions may open and close for long without a write. */
const LOOKED_AT_MAX = 64;

/** @returns At most `count`, oldest first. Transactions that change no znode, or are from before the run, are left out. */
export function lastEntries(
  server: ServerView,
  { state, proposals, i }: At,
  count: number,
): readonly Entry[] {
  const held = heldBy(server);
  const { logged } = server.facts.log;
  const all = server.cuts.reduce((known, cut) => union(known, cut.zxids), union(held, logged));
  const entries: Entry[] = [];
  let lookedAt = 0;
  for (const zxid of descending(all)) {
    if (entries.length >= count || ++lookedAt > LOOKED_AT_MAX) break;
    const { label = '', written = null } = proposalAt({ proposals, i }, zxid, server.id) ?? {};
    if (label === '') continue;
    const standing = standingAt(server, { state, proposals }, zxid, held) ?? 'truncated';
    entries.unshift({ zxid, label, written, standing });
  }
  return entries;
}

/** @returns Null if the server never had this transaction. */
export function standingAt(
  server: ServerView,
  { state, proposals }: Omit<At, 'i'>,
  zxid: Zxid,
  held = heldBy(server),
): Entry['standing'] | null {
  const { facts, cuts, isUp } = server;
  const { logged, applied, inSnapshot, snapshot } = facts.log;
  // A snapshot from before the run has only its last transaction, and stands for all before it.
  const first = firstOf(inSnapshot);
  if (snapshot !== null && first !== null && counterOf(first) > 1 && zxid < first && !proposals.has(zxid))
    return 'committed';
  const isPassedOver = isUp && zxid < (lastOf(applied) ?? 0) && !holds(applied, zxid);
  // After a TRUNC, a learner reloads its tree before it serves.
  const isCut =
    server.phase === 'synchronization' &&
    cuts.some(({ why, zxids }) => why === 'TRUNC' && holds(zxids, zxid)) &&
    ![logged, facts.log.unsynced, inSnapshot].some((set) => holds(set, zxid));
  if (holds(held, zxid) && !isPassedOver && !isCut)
    return isCommitted(server, state, zxid) ? 'committed' : 'proposed';
  return holds(logged, zxid) || cuts.some(({ zxids }) => holds(zxids, zxid)) ? 'truncated' : null;
}

export const isHeld = (standing: Entry['standing'] | null): boolean =>
  standing !== null && standing !== 'truncated';

/** @returns The history of a server. After a SNAP its log file still has what the snapshot has replaced. */
export function heldBy({ facts: { log } }: ServerView): ZxidRanges {
  const { logged, unsynced, applied, snapshot, inSnapshot } = log;
  const afterSnapshot = snapshot === null ? logged : without(logged, [{ from: 0, to: snapshot }]);
  return [unsynced, applied, inSnapshot].reduce(union, afterSnapshot);
}

/** With a bug, a server takes for committed what is not. */
const isCommitted = (
  { isStandalone, facts: { log } }: ServerView,
  state: ClusterState,
  zxid: Zxid,
): boolean => zxid <= log.committedTo && (isStandalone || holds(state.committed, zxid));

export const bitOf = (server: number): number => 1 << (server % 32);

/** @returns The last proposal of this zxid, or the last that this server has logged. Null for a transaction from before the run. */
export function proposalAt(
  { proposals, i }: Omit<At, 'state'>,
  zxid: Zxid,
  server?: number,
): Proposal | null {
  let last = proposals.get(zxid) ?? null;
  while (last !== null && last.row > i && last.earlier !== null) last = last.earlier;
  if (i < (last?.otherUntil?.[server ?? -1] ?? 0)) return null;
  let own = server === undefined ? null : last;
  while (own !== null && (own.loggedBy & bitOf(server ?? 0)) === 0) own = own.earlier;
  return own ?? last;
}

function* descending(set: ZxidRanges): Generator<Zxid> {
  for (const { from, to } of set.toReversed()) for (let zxid = to; zxid >= from; zxid--) yield zxid;
}

/**
 * What every panel shows as the epoch and the last zxid of a server. The zxid is the one that the server would put into its vote. So it is
 * 2.0 once a leader of epoch 2, or its SNAP, has set that, although no transaction has this zxid.
 *
 * @returns Those of its vote while it looks for a leader, those on its disk until it has read that.
 */
export function positionOf(server: ServerView): { readonly epoch: number; readonly zxid: Zxid } {
  const { isUp, round, isServing, state, vote, candidacy, facts } = server;
  const { memory, storedEpoch, log } = facts;
  const last = lastOf(heldBy(server)) ?? 0;
  if (memory === null || !isUp || (round === 0 && !isServing))
    return { epoch: storedEpoch, zxid: Math.max(last, log.snapshot ?? 0) };
  // With a bug, a server can have the zxid of a transaction that it lacks, or have applied more than its zxid says.
  const waiting = holds(log.applied, last) ? 0 : last;
  const own = Math.max(waiting, memory.lastProcessedZxid);
  return {
    epoch: memory.currentEpoch,
    zxid: state === 'LOOKING' && vote !== null ? (candidacy?.vote?.zxid ?? own) : own,
  };
}
