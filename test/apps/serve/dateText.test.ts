import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { dateText } from '../../../apps/serve/dateText.ts';

it('prints any time as Java does in UTC', async () => {
  const leapDay = Date.UTC(2024, 1, 29, 23, 59, 59);
  await fc.assert(
    fc.property(fc.integer({ min: -1e13, max: 1e14 }), (ms) => {
      const [weekday = '', day, month, year, time] = new Date(ms).toUTCString().split(' ');
      expect(dateText(ms)).toBe(`${weekday.slice(0, 3)} ${month} ${day} ${time} UTC ${year}`);
    }),
    { examples: [[0], [-1], [leapDay], [leapDay + 1_000], [Date.UTC(2100, 2, 1)]] },
  );
});
