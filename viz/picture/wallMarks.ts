/** The wall between the sides of a partition. */
import type { ProcessId } from '../../sim/index.ts';
import {
  CENTRE,
  directionFrom,
  distanceBetween,
  onOrbit,
  type Point,
  type Seats,
  type Size,
  seatIn,
  towards,
} from './ring.ts';
import { pointOn, xy } from './lane.ts';

export interface WallMark {
  readonly key: string;
  readonly path: string;
  /** Some points on it, which labels keep clear of. */
  readonly points: readonly Point[];
}

const OUTSIDE = 16;
/** From the centre, where a wall with two ends bends. */
const BEND = 44;

/** @param sides - At least two. */
export function wallShape(sides: Sides, seats: Seats, orbit: Size): WallMark {
  const ends = gapsBetween(sides.flat(), sideByServer(sides), seats, orbit);
  const lines = ends.length === 2 ? [bent(ends)] : ends.map((end) => [end, CENTRE]);
  return {
    key: sides.map((members) => members.join(',')).join('|'),
    path: pathOf(lines),
    points: lines.flatMap((line) =>
      line.flatMap((point, at) => {
        const next = line[at + 1] ?? point;
        const steps = Math.ceil(distanceBetween(point, next) / 12) + 1;
        return Array.from({ length: steps }, (_, k) => towards(point, directionFrom(point, next), 12 * k));
      }),
    ),
  };
}

type Sides = readonly (readonly ProcessId[])[];

const sideByServer = (sides: Sides): ReadonlyMap<ProcessId, number> =>
  new Map(sides.flatMap((members, side) => members.map((id) => [id, side] as const)));

/** @returns Points at the edge of the ring, where neighbours are of different sides; clockwise. */
function gapsBetween(
  members: readonly ProcessId[],
  sideOf: ReadonlyMap<ProcessId, number>,
  seats: Seats,
  orbit: Size,
): readonly Point[] {
  const ring = members.map((id) => seatIn(seats, id)).toSorted((a, b) => a.angle - b.angle);
  const edge = { width: orbit.width + OUTSIDE, height: Math.max(orbit.height, BEND) + OUTSIDE };
  return ring.flatMap((seat, at) => {
    const next = ring[(at + 1) % ring.length] ?? seat;
    if (sideOf.get(seat.id) === sideOf.get(next.id)) return [];
    const turn = next.angle > seat.angle ? next.angle - seat.angle : next.angle - seat.angle + 2 * Math.PI;
    return [onOrbit(edge, seat.angle + turn / 2)];
  });
}

/** A line with two ends has no corner. */
function bent([start = CENTRE, end = CENTRE]: readonly Point[]): readonly Point[] {
  const [before, after] = [start, end].map((point) => towards(CENTRE, directionFrom(CENTRE, point), BEND));
  if (before === undefined || after === undefined) return [start, CENTRE, end];
  const lane = { start: before, bend: CENTRE, end: after };
  const curve = Array.from({ length: 7 }, (_, k) => pointOn(lane, (k + 1) / 8));
  return [start, before, ...curve, after, end];
}

const pathOf = (lines: readonly (readonly Point[])[]): string =>
  lines.map((line) => `M${line.map(xy).join('L')}`).join('');
