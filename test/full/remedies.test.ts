import fc from 'fast-check';
import { expect, it } from 'vitest';
import { anyIncident, expectNoHarm } from '../diagnose/incidents.ts';

it('no remedy of a random incident does harm', () => {
  let remedies = 0;
  fc.assert(
    fc.property(anyIncident, (story) => {
      remedies += Number(expectNoHarm(story));
    }),
    { numRuns: 300 },
  );
  expect(remedies).toBeGreaterThan(50);
});
