/** A story with too many rolls is refused before any of them is. */
import { expect, it, onTestFinished } from 'vitest';
import { onlyCaseOf } from '../../scenarios/run/written/cases.ts';
import { setLookout } from '../../sim/lookout.ts';

const storyOf = (servers: number, rolls: number, order = 'by id') => ({
  zablab: 3,
  ensemble: { servers },
  steps: [
    { at: '0s', start: 'all' },
    ...Array.from({ length: rolls }, (_, index) => ({ at: `${5 + 100 * index}s`, roll: 'all', order })),
  ],
});

it('takes as many rolls as fit into the steps of a story', () => {
  expect(onlyCaseOf(storyOf(3, 999)).steps).toHaveLength(9_991);
});

it.each([
  [3, 2_000, 'by id', 999],
  [1, 2_000, 'by id', 1_000],
  [7, 500, 'by id', 454],
  [3, 2_000, 'followers first', 999],
])('refuses %i servers with %i rolls %s, and plays none', (servers, rolls, order, fitting) => {
  let looks = 0;
  setLookout(() => ++looks < 0);
  onTestFinished(() => setLookout(() => false));
  expect(() => onlyCaseOf(storyOf(servers, rolls, order))).toThrow(
    `has ${rolls} rolls, and is too long after ${fitting}:`,
  );
  expect(looks).toBe(0);
});
