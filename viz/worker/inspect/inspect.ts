/** Answers the panel Data: what the trees of all servers, the sessions and the watches are after a row of the run. */
import { asServer, type Tree } from '../../../model/index.ts';
import { emptyTree } from '../../../model/server/database/tree.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import { establishedLeader } from '../../../scenarios/run/serverFacts.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { Inspection, InspectionAsked, PickedNode } from '../../trace/inspection.ts';
import { type TreeDifference, treeDifferenceOf } from './treeDifference.ts';
import { linesOf, type ServerTree } from './lines.ts';
import { fieldsOf, nodeAt } from './nodes.ts';
import { sessionsOf, type Tracking, watchesOf } from './sessions.ts';

/** @param ids - Of the servers. */
export function inspect({ world }: ZabRun, ids: readonly ProcessId[], asked: InspectionAsked): Inspection {
  const servers = ids.map((id) => ({ id, server: asServer(world.stateOf(id)) }));
  const running = servers.flatMap(({ server }) => server ?? []);
  const newest = newestOf(running.map(({ database }) => database.tree));
  const trees = servers.map(({ id, server }) => {
    const tree = server?.database.tree ?? null;
    return { id, tree, difference: tree === null ? null : treeDifferenceOf(tree, newest) };
  });
  const compared = trees.map(
    ({ id, tree, difference }): ServerTree => ({ id, tree, changed: difference?.changed ?? new Set() }),
  );
  return {
    row: asked.row,
    servers: trees.map(({ id, tree, difference }) => ({
      id,
      isUp: tree !== null,
      lastZxid: tree?.history.last()?.zxid ?? 0,
      ...rangesOf(difference),
    })),
    first: asked.first,
    ...linesOf(compared, newest, asked),
    picked: asked.picked === null ? null : pickedIn(compared, asked.picked),
    sessions: sessionsOf(newest, running, trackingIn(world)),
    watches: watchesOf(running),
  };
}

const rangesOf = (difference: TreeDifference | null): Pick<TreeDifference, 'lacks' | 'hasAlone'> => ({
  lacks: difference?.lacks ?? null,
  hasAlone: difference?.hasAlone ?? null,
});

/** Transactions are applied once they are committed, so the one that has applied the last is the newest. */
const newestOf = (trees: readonly Tree[]): Tree =>
  trees.reduce<Tree>(
    (newest, tree) => ((tree.history.last()?.zxid ?? 0) > (newest.history.last()?.zxid ?? 0) ? tree : newest),
    trees[0] ?? emptyTree(),
  );

const pickedIn = (servers: readonly ServerTree[], key: string): PickedNode => ({
  key,
  nodes: servers.map(({ tree }) => {
    const node = tree === null ? null : nodeAt(tree, key);
    return node === null ? null : fieldsOf(node);
  }),
});

function trackingIn(world: ZabRun['world']): Tracking | null {
  const id =
    establishedLeader(world.states()) ??
    world.ids.find((one) => asServer(world.stateOf(one))?.role.kind === 'standalone');
  const leader = id === undefined ? null : asServer(world.stateOf(id));
  if (leader === null) return null;
  // The server knows how far its wall clock has jumped from its last event; its monotonic clock has not.
  const jumpedUs = leader.clockUs - leader.elapsedUs;
  const nowUs = world.clockOf(leader.id).localUs - (leader.release.waitsByWallClock ? 0 : jumpedUs);
  return { leader, elapsedMs: Math.floor(nowUs / 1_000) };
}
