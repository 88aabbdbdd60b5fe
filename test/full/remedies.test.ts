import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { anyIncident, expectNoHarm } from '../apps/diagnose/incidents.ts';
import { isFull } from '../support/amount.ts';

it('no remedy of a random incident does harm', async () => {
  let remedies = 0;
  await fc.assert(
    fc.property(anyIncident, (story) => {
      remedies += Number(expectNoHarm(story));
    }),
    { numRuns: isFull ? 300 : 100 },
  );
  expect(remedies).toBeGreaterThan(isFull ? 50 : 15);
});
