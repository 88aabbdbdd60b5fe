/** A partition in the picture: where its servers gather, its sides, the wall between them, and all this as text. Loaded with the first cut. */
import type { ProcessId } from '../../sim/index.ts';
import type { Shown } from '../app/lab.ts';
import type { ClusterState } from '../trace/clusterState.ts';
import type { QuorumConfig } from '../trace/tally.ts';
import type { Words } from '../app/words/words.ts';
import { gathered } from './gathered.ts';
import { type Seats, seatsOf } from './ring.ts';
import { type SideMark, sideMarks, sidesOf } from './sideMarks.ts';
import { type WallMark, wallMark } from './wallMarks.ts';

export interface Partition {
  /** The servers of each side beside each other. */
  readonly seats: Seats;
  readonly sides: readonly SideMark[];
  readonly wall: WallMark;
}

/** A row that plays is drawn many times. */
const byState = new WeakMap<ClusterState, Partition | null>();
const seatsByCuts = new WeakMap<readonly string[], Seats>();

/** @returns Null if each server can reach all others, directly or through others. */
export function partitionIn(state: ClusterState, config: QuorumConfig, from: Seats): Partition | null {
  const before = byState.get(state);
  if (before !== undefined) return before;
  const groups = sidesOf(state);
  const found = groups.length < 2 ? null : partitionOf(groups, state, config, from);
  byState.set(state, found);
  return found;
}

function partitionOf(
  groups: readonly (readonly ProcessId[])[],
  state: ClusterState,
  config: QuorumConfig,
  from: Seats,
): Partition {
  const { network } = state;
  const seats = seatsByCuts.get(network.cuts) ?? gathered(from, groups);
  seatsByCuts.set(network.cuts, seats);
  return { seats, sides: sideMarks(groups, state, config, seats), wall: wallMark(groups, network, seats) };
}

/** @returns An empty text if each server can reach all others. */
export function sidesText({ state, replay }: Shown, words: Words): string {
  const { cast } = replay.summary;
  const partition = partitionIn(state, cast.config, new Map(seatsOf(cast).map((seat) => [seat.id, seat])));
  if (partition === null) return '';
  return words.rooms.cluster.partition({
    sides: partition.sides.map(({ name, members, running, votersInAll, hasQuorum }) => ({
      name,
      members,
      running,
      total: votersInAll,
      hasQuorum,
    })),
    waiting: partition.wall.waiting,
  });
}
