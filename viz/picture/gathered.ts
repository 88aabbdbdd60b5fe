/** Places for the servers of a partition: on the ring as before, those of one side beside each other. */
import type { ProcessId } from '../../sim/index.ts';
import { type Layout, onOrbit, type Seat, type Seats, type Size } from './ring.ts';

type Side = readonly ProcessId[];

/** How far a server stays from the middle of its side, as a share of what it was: the rest widens the gap between the sides. */
const CLOSER = 0.94;
const WHOLE_TURN = 2 * Math.PI;

/** @returns The seats of the arrangement for which the servers move least. Clients keep theirs. */
export function gathered({ seats, orbit }: Pick<Layout, 'seats' | 'orbit'>, sides: readonly Side[]): Seats {
  const ring = [...seats.values()].filter(({ isClient }) => !isClient).toSorted((a, b) => a.angle - b.angle);
  const angles = ring.map(({ angle }) => angle);
  let best: readonly Seat[] = ring;
  let least = Number.POSITIVE_INFINITY;
  for (const order of ordersOf(sides)) {
    for (let turn = 0; turn < ring.length; turn++) {
      const moved = order.map((id, place) => {
        const seat = seats.get(id) as Seat;
        return { ...seat, angle: angles[(place + turn) % ring.length] ?? seat.angle };
      });
      const way = moved.reduce(
        (sum, { id, angle }) => sum + turnBetween(seats.get(id)?.angle ?? 0, angle) ** 2,
        0,
      );
      if (way < least - 1e-9) [best, least] = [moved, way];
    }
  }
  const closer = sides.flatMap((side) =>
    drawnTogether(
      best.filter(({ id }) => side.includes(id)),
      orbit,
    ),
  );
  // Below the lowest server of the ring the picture ends, or the clients begin.
  const lowest = Math.max(...ring.map(({ y }) => y));
  return new Map([
    ...seats,
    ...closer.map((seat) => [seat.id, { ...seat, y: Math.min(seat.y, lowest) }] as const),
  ]);
}

/** @returns All ways to sit in a row side by side, each side in the order of the ring, from any of its servers on. */
function ordersOf(sides: readonly Side[]): readonly (readonly ProcessId[])[] {
  return sides.reduce<readonly (readonly ProcessId[])[]>(
    (orders, side) =>
      orders.flatMap((order) =>
        side.map((_, first) => [...order, ...side.slice(first), ...side.slice(0, first)]),
      ),
    [[]],
  );
}

/** Towards the middle of their side. They sit one after another, clockwise. */
function drawnTogether(side: readonly Seat[], orbit: Size): readonly Seat[] {
  const [first] = side;
  if (first === undefined) return [];
  const turns = side.map(({ angle }) => (angle - first.angle + WHOLE_TURN) % WHOLE_TURN);
  const middle = Math.max(...turns) / 2;
  return side.map((seat, place) => {
    const angle = first.angle + middle + ((turns[place] ?? 0) - middle) * CLOSER;
    return { ...seat, angle, ...onOrbit(orbit, angle) };
  });
}

const turnBetween = (a: number, b: number): number => {
  const turn = Math.abs(a - b) % WHOLE_TURN;
  return Math.min(turn, WHOLE_TURN - turn);
};
