/** Changes of the logs: synchronisation, removed transactions, commits. */
import type { ClusterState } from './clusterState.ts';
import { type KnownRow } from './rows.ts';
import type { Cut, Facts, ServerView, Sync } from './serverView.ts';
import { noZxids, sizeOf, type ZxidRanges, zxidRangesOf, union, without, withZxid } from './zxidRanges.ts';
import type { ZxidRange } from '../../scenarios/story/syntax/zxidText.ts';

/** @returns The state after `row` of a server; the very same one if the row says nothing of the history. */
export function historyAfter(before: ClusterState, row: KnownRow): ClusterState {
  const { i, node } = row;
  switch (row.kind) {
    case 'committed':
      return { ...before, committed: withZxid(before.committed, row.data.zxid) };
    case 'leaderEstablished':
      return { ...before, committed: union(before.committed, logOf(before, node).applied) };
    case 'syncDecided': {
      return changed(before, row.data.learner, () => ({ sync: { ...row.data, row: i, leader: node } }));
    }
    case 'syncReceived':
      return changed(before, node, ({ sync }) => ({ received: receivedBy(sync) }));
    case 'truncated': {
      const cut: Cut = { row: i, zxids: zxidRangesOf(row.data.removed), why: 'TRUNC' };
      return changed(before, node, ({ cuts }) => ({ cuts: withCut(cuts, cut) }));
    }
    default:
      return before;
  }
}

function changed(
  before: ClusterState,
  id: number,
  change: (server: ServerView) => Partial<ServerView>,
): ClusterState {
  const servers = before.servers.map((server) =>
    server.id === id ? { ...server, ...change(server) } : server,
  );
  return { ...before, servers };
}

const logOf = ({ servers }: ClusterState, id: number) =>
  servers.find((server) => server.id === id)?.facts.log ?? { applied: noZxids };

/** After a TRUNC it may be sent more, as after a DIFF. */
function receivedBy(sync: Sync | null): ZxidRange | null {
  if (sync === null || (sync.mode !== 'SNAP' && sync.committed === 0)) return null;
  const { mode, peerZxid, zxid, maxCommittedLog } = sync;
  return mode === 'TRUNC' ? { from: zxid + 1, to: maxCommittedLog } : { from: peerZxid + 1, to: zxid };
}

/** What is cut for another reason than before was lost in the same event, or had come back meanwhile. */
const withCut = (cuts: readonly Cut[], cut: Cut): readonly Cut[] =>
  cut.zxids.length === 0
    ? cuts
    : [
        ...cuts.flatMap((earlier) => {
          const zxids = without(earlier.zxids, cut.zxids);
          return zxids.length === 0 ? [] : [{ ...earlier, zxids }];
        }),
        cut,
      ];

/** What its log has no longer, and no TRUNC has cut, is lost; of what was in memory alone that is so only when the process has died. */
export function withLogChange(
  { facts: before, cuts }: ServerView,
  facts: Facts,
  row: number,
): Partial<ServerView> {
  if (facts.log === before.log) return { facts };
  const isDead = facts.memory === null;
  const had = isDead ? union(before.log.logged, before.log.unsynced) : before.log.logged;
  const truncated = cuts.reduce<ZxidRanges>(
    (all, cut) => (cut.row === row ? union(all, cut.zxids) : all),
    noZxids,
  );
  const zxids = without(without(had, facts.log.logged), truncated);
  return { facts, cuts: sizeOf(zxids) === 0 ? cuts : withCut(cuts, { row, zxids, why: 'lost' }) };
}
