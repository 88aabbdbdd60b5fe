/** The sides of a partition: which servers can reach each other, and whether they have a quorum. */
import { polygonHull } from 'd3';
import type { ProcessId } from '../../sim/index.ts';
import type { SideStanding } from '../trace/members.ts';
import { labelPlaces, type Outline } from './labelPlaces.ts';
import { xy } from './lane.ts';
import { type Layout, type Point, type Seat, type Seats, seatIn, towards } from './ring.ts';

export interface SideShape {
  readonly key: string;
  readonly members: readonly ProcessId[];
  /** Around its members; neighbours on the ring are within one line. */
  readonly path: string;
  readonly label: Point;
}

export type SideMark = SideShape & SideStanding;

/** @param groups - As `sidesOf` finds them; at least two. */
export function sideShapes(
  groups: readonly (readonly ProcessId[])[],
  seats: Seats,
  layout: Layout,
  wall: readonly Point[],
): readonly SideShape[] {
  const sides = groups.map((members) => ({
    members: members.map((id) => seatIn(seats, id)),
    outlines: runsOf(members, groups.flat(), seats).map((run) => outlineOf(run)),
  }));
  const places = labelPlaces(sides, seats, layout, wall);
  return groups.map((members, index) => ({
    key: members.join(','),
    members,
    path: (sides[index]?.outlines ?? []).map(pathOf).join(''),
    label: places[index] ?? { x: 0, y: 0 },
  }));
}

/** @returns The members of a side that sit next to each other, group by group. */
function runsOf(
  members: readonly ProcessId[],
  all: readonly ProcessId[],
  seats: Seats,
): readonly (readonly Seat[])[] {
  const ring = all.map((id) => seatIn(seats, id)).toSorted((a, b) => a.angle - b.angle);
  const isMember = ({ id }: Seat): boolean => members.includes(id);
  const start = ring.findIndex((seat) => !isMember(seat));
  const runs: Seat[][] = [];
  let wasMember = false;
  for (const seat of [...ring.slice(start), ...ring.slice(0, start)]) {
    if (isMember(seat) && !wasMember) runs.push([]);
    wasMember = isMember(seat);
    if (wasMember) runs.at(-1)?.push(seat);
  }
  return runs;
}

const AROUND = 13;

export const pathOf = (outline: Outline): string => `M${outline.map(([x, y]) => xy({ x, y })).join('L')}Z`;

export function outlineOf(seats: readonly Seat[], margin = AROUND): Outline {
  const around = seats.flatMap((seat) =>
    Array.from({ length: 24 }, (_, k): [number, number] => {
      const { x, y } = towards(seat, (k / 24) * 2 * Math.PI, seat.radius + margin);
      return [x, y];
    }),
  );
  return polygonHull(around) ?? around;
}
