/** A partition in the picture: where its servers gather, its sides, the wall between them, and all this as text. */
import type { ProcessId } from '../../sim/index.ts';
import type { Shown } from '../state/lab.ts';
import { type ClusterState, sidesOf } from '../trace/clusterState.ts';
import { standingOfSide } from '../trace/members.ts';
import { gathered } from './gathered.ts';
import type { Layout, Seats } from './ring.ts';
import { type SideMark, sideShapes, type SideShape } from './sideMarks.ts';
import { type WallMark, wallShape } from './wallMarks.ts';
import type { PictureWords } from '../words/picture.ts';

export interface Partition {
  /** The servers of each side beside each other. */
  readonly seats: Seats;
  readonly sides: readonly SideMark[];
  readonly wall: WallMark;
}

interface Shapes {
  readonly seats: Seats;
  readonly sides: readonly SideShape[];
  readonly wall: WallMark;
}

/** The shapes depend on the cuts alone, which change rarely. */
const known = new WeakMap<Layout, Map<string, Shapes | null>>();

function shapesIn(state: ClusterState, layout: Layout): Shapes | null {
  const { cuts } = state.network;
  if (cuts.length === 0) return null;
  const ofLayout = known.get(layout) ?? new Map<string, Shapes | null>();
  const key = cuts.join();
  if (!ofLayout.has(key)) {
    const groups = sidesOf(state);
    known.set(layout, ofLayout.set(key, groups.length < 2 ? null : shapesOf(groups, layout)));
  }
  return ofLayout.get(key) ?? null;
}

function shapesOf(groups: readonly (readonly ProcessId[])[], layout: Layout): Shapes {
  const seats = gathered(layout, groups);
  const wall = wallShape(groups, seats, layout.orbit);
  return { seats, wall, sides: sideShapes(groups, seats, layout, wall.points) };
}

export const seatsIn = (state: ClusterState, layout: Layout): Seats =>
  shapesIn(state, layout)?.seats ?? layout.seats;

/** @returns Null if each server can reach all others, directly or through others. */
export function partitionIn(state: ClusterState, layout: Layout): Partition | null {
  const shapes = shapesIn(state, layout);
  if (shapes === null) return null;
  return {
    seats: shapes.seats,
    sides: shapes.sides.map((side) => ({ ...side, ...standingOfSide(side.members, state.servers) })),
    wall: shapes.wall,
  };
}

/** @returns An empty text if each server can reach all others. */
export function sidesText({ state }: Shown, words: PictureWords): string {
  const groups = state.network.cuts.length === 0 ? [] : sidesOf(state);
  if (groups.length < 2) return '';
  return words.partition({
    sides: groups.map((members) => ({
      members,
      ...standingOfSide(members, state.servers),
    })),
  });
}
