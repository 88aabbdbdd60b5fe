/** In a partition the servers of each side come together, and move as little as that takes. */
import { describe, expect, it } from 'vitest';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { gathered } from '../../viz/picture/gathered.ts';
import { layoutOf } from '../../viz/picture/ring.ts';

const servers = (count: number) =>
  Array.from({ length: count }, (_, at) => ({ id: at + 1, isObserver: false }));
const ring = (count: number) =>
  layoutOf(
    { ...replayOfStory('standalone').summary.cast, servers: servers(count), clients: [9] },
    new Set(['clients']),
    { width: 900, height: 560 },
  );

/** Clockwise from the first. */
function orderOf(seats: ReturnType<typeof gathered>): readonly number[] {
  const all = [...seats.values()].filter(({ isClient }) => !isClient);
  const turn = (angle: number) => (angle - (seats.get(1)?.angle ?? 0) + 4 * Math.PI + 1e-9) % (2 * Math.PI);
  return all.toSorted((a, b) => turn(a.angle) - turn(b.angle)).map(({ id }) => id);
}

describe('the sides of a partition', () => {
  it('that are neighbours stay in their order, a little closer to each other', () => {
    const [before, after] = [
      ring(5).seats,
      gathered(ring(5), [
        [1, 5],
        [2, 3, 4],
      ]),
    ];
    expect(orderOf(after)).toEqual(orderOf(before));
    const distance = (seats: ReturnType<typeof gathered>, a: number, b: number) =>
      Math.hypot(
        (seats.get(a)?.x ?? 0) - (seats.get(b)?.x ?? 0),
        (seats.get(a)?.y ?? 0) - (seats.get(b)?.y ?? 0),
      );
    expect(distance(after, 1, 5)).toBeLessThan(distance(before, 1, 5));
    expect(distance(after, 1, 2)).toBeGreaterThan(distance(before, 1, 2));
  });

  it.each([
    [
      5,
      [
        [1, 3],
        [2, 4, 5],
      ],
    ],
    [5, [[1, 4], [2, 5], [3]]],
    [
      7,
      [
        [1, 3, 5, 7],
        [2, 4, 6],
      ],
    ],
  ])('of %i servers come together: %j', (count, sides) => {
    const order = orderOf(gathered(ring(count), sides));
    const sideOf = (id: number) => sides.findIndex((side) => side.includes(id));
    const changes = order.filter((id, at) => sideOf(id) !== sideOf(order.at(at - 1) ?? 0));
    expect(changes).toHaveLength(sides.length);
  });

  it('leave clients where they are', () => {
    expect(gathered(ring(3), [[1], [2, 3]]).get(9)).toEqual(ring(3).seats.get(9));
  });
});
