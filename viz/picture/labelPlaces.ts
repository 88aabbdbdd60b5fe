/** Places for the labels of partition sides: near their servers, where nothing else is drawn. */
import { polygonContains } from 'd3';
import { type Frame, type Layout, plateFrame, type Point, type Seat, type Seats } from './ring.ts';

export type Outline = [number, number][];

/** Two lines. */
const WIDTH = 116;
const HEIGHT = 46;
const STEP = 14;

interface Side {
  readonly members: readonly Seat[];
  readonly outlines: readonly Outline[];
}

/** @returns The middle of each label. */
export function labelPlaces(
  sides: readonly Side[],
  seats: Seats,
  layout: Layout,
  wall: readonly Point[],
): readonly Point[] {
  const { x, y, width, height } = layout.frame;
  const taken = [...seats.values()].flatMap((seat) =>
    seat.isClient ? [around(seat, 90, 110)] : [plateFrame(seat, layout)],
  );
  taken.push(...wall.filter((_, at) => at % 2 === 0).map((point) => around(point, 26, 26)));
  const outlines = sides.flatMap((side) => side.outlines);
  const steps = (from: number, length: number): readonly number[] =>
    Array.from({ length: Math.max(1, Math.floor(length / STEP)) }, (_, k) => from + k * STEP);
  const places = steps(y + HEIGHT / 2, height - HEIGHT).flatMap((atY) =>
    steps(x + WIDTH / 2 + 2, width - WIDTH).map((atX) => ({ x: atX, y: atY })),
  );
  const crossed = places.map(
    (place) =>
      1_000 *
      probesOf(place).filter((probe) => outlines.some((outline) => polygonContains(outline, probe))).length,
  );
  // A label stays on its side of the wall, also beyond the ends of that.
  const [start = { x: 0, y: 0 }, end = start] = [wall[0], wall.at(-1)];
  const isLeft = (point: Point): boolean =>
    (end.x - start.x) * (point.y - start.y) < (end.y - start.y) * (point.x - start.x);
  const servers = sides.flatMap(({ members }) => members);
  return sides.map(({ members }) => {
    const others = servers.filter((seat) => !members.includes(seat));
    const costs = places.map((place, at) => {
      const own = nearest(place, members);
      const isBeyond = sides.length === 2 && isLeft(place) !== isLeft(middleOf(members));
      const misleading = isBeyond || nearest(place, others) < own ? 2_000 : 0;
      return own + misleading + (crossed[at] ?? 0) + covered(around(place, WIDTH, HEIGHT), taken);
    });
    const best = places[costs.indexOf(Math.min(...costs))] ?? { x: 0, y: 0 };
    taken.push(around(best, WIDTH, HEIGHT));
    return best;
  });
}

const middleOf = (seats: readonly Seat[]): Point => ({
  x: seats.reduce((sum, { x }) => sum + x, 0) / seats.length,
  y: seats.reduce((sum, { y }) => sum + y, 0) / seats.length,
});

const around = ({ x, y }: Point, width: number, height: number): Frame => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

const probesOf = ({ x, y }: Point): Outline =>
  [-0.5, 0, 0.5].flatMap((right) =>
    [-0.5, 0.5].map((down): [number, number] => [x + right * WIDTH, y + down * HEIGHT]),
  );

const nearest = (place: Point, seats: readonly Seat[]): number =>
  Math.min(...seats.map(({ x, y }) => Math.hypot(place.x - x, place.y - y)));

/** @returns The area of a box that others cover. */
const covered = (box: Frame, others: readonly Frame[]): number =>
  others.reduce((sum, other) => {
    const width = Math.min(box.x + box.width, other.x + other.width) - Math.max(box.x, other.x);
    const height = Math.min(box.y + box.height, other.y + other.height) - Math.max(box.y, other.y);
    return width > 0 && height > 0 ? sum + width * height : sum;
  }, 0);
