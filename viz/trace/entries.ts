/** The last entries of a server's log, with their values and what has become of them. */
import { type Zxid, zxidAsPair } from '../../model/zxid.ts';
import type { LogEntry } from '../../scenarios/run/logEntry.ts';
import type { ClusterState } from './clusterState.ts';
import type { ServerView } from './serverView.ts';
import { holds, lastOf, union, without, type ZxidRanges } from './zxidRanges.ts';

export interface Proposal extends LogEntry {
  readonly row: number;
  /** A standalone server that has lost a transaction uses its zxid again. */
  readonly earlier: Proposal | null;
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

/** @returns At most `count`, oldest first. Transactions that change no znode are left out. */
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
    const { label, written } = entryAt(proposals, zxid, i);
    if (label === '') continue;
    const standing = !holds(held, zxid)
      ? 'truncated'
      : isCommitted(server, state, zxid)
        ? 'committed'
        : 'proposed';
    entries.unshift({ zxid, label, written, standing });
  }
  return entries;
}

/** @returns The history of a server. After a SNAP its log file still has what the snapshot has replaced. */
function heldBy({ facts: { log } }: ServerView): ZxidRanges {
  const { logged, unsynced, applied, snapshot, inSnapshot } = log;
  const afterSnapshot = snapshot === null ? logged : without(logged, [{ from: 0, to: snapshot }]);
  return [unsynced, applied, inSnapshot].reduce(union, afterSnapshot);
}

/** A server that starts applies its whole log, so its own opinion is not enough. */
function isCommitted({ isStandalone, facts: { log } }: ServerView, state: ClusterState, zxid: Zxid): boolean {
  const isKnown = log.committedTo === null || zxid <= log.committedTo;
  return isKnown && (isStandalone || holds(state.committed, zxid));
}

function entryAt(proposals: Proposals, zxid: Zxid, i: number): LogEntry {
  let proposal = proposals.get(zxid);
  while (proposal !== undefined && proposal.row > i && proposal.earlier !== null) proposal = proposal.earlier;
  return proposal ?? { label: zxidAsPair(zxid), written: null };
}

function* descending(set: ZxidRanges): Generator<Zxid> {
  for (const { from, to } of set.toReversed()) for (let zxid = to; zxid >= from; zxid--) yield zxid;
}

/** @returns Its epoch and last zxid: those of its vote while it looks for a leader, those on its disk until it has read that. */
export function positionOf(server: ServerView): { readonly epoch: number; readonly zxid: Zxid } {
  const { isUp, round, isServing, state, candidacy, facts } = server;
  const { memory, storedEpoch, log } = facts;
  const last = lastOf(heldBy(server)) ?? 0;
  if (memory === null || !isUp || (round === 0 && !isServing))
    return { epoch: storedEpoch, zxid: Math.max(last, log.snapshot ?? 0) };
  return { epoch: memory.currentEpoch, zxid: state === 'LOOKING' ? (candidacy?.vote?.zxid ?? last) : last };
}
