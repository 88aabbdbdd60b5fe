/** A story with more rolls than can be played in seconds is refused before any of them is. */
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

it('takes as many rolls as the manual says', () => {
  expect(onlyCaseOf(storyOf(3, 150)).steps).toHaveLength(1_501);
});

it.each([
  [3, 151, 'by id', 150],
  [3, 2_000, 'by id', 150],
  [7, 100, 'by id', 68],
  [3, 46, 'followers first', 45],
])('refuses %i servers with %i rolls %s, and plays none', (servers, rolls, order, fitting) => {
  let looks = 0;
  setLookout(() => ++looks < 0);
  onTestFinished(() => setLookout(() => false));
  expect(() => onlyCaseOf(storyOf(servers, rolls, order))).toThrow(
    `has ${rolls} rolls, but only the first ${fitting} fit`,
  );
  expect(looks).toBe(0);
});
