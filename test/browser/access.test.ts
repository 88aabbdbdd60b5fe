/** axe finds no violation in any layout, theme, language and window size. */
import { beforeAll, expect, it } from 'vitest';
import { isFull } from '../support/amount.ts';
import { pairwise } from '../support/pairwise.ts';
import { accessDimensions, prepare, violationsOn } from './access.ts';
import { Opener } from './opener.ts';

/** A third fewer combinations than of all values, which `npm run test:full` tries. */
const dimensions = isFull
  ? accessDimensions
  : ({ ...accessDimensions, run: ['split', 'broken'], width: ['1440', '390'] } as const);

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

it('axe finds nothing where every two of place, run, theme, language and width meet', async () => {
  await opener.onPage('', async (page) => {
    await prepare(page);
    const found: Record<string, readonly string[]> = {};
    for (const access of pairwise(dimensions)) {
      const violations = await violationsOn(page, access);
      if (violations.length > 0) found[Object.values(access).join(' ')] = violations;
    }
    expect(found).toEqual({});
  });
}, 240_000);
