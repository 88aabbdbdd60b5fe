/** axe finds no violation in any layout, theme, language and window size. */
import { beforeAll, expect, it } from 'vitest';
import { isFull } from '../support/amount.ts';
import { pairwise } from '../support/pairwise.ts';
import { type Access, accessDimensions, prepare, violationsOn } from './access.ts';
import { Opener } from './opener.ts';

/** Each place once, with the other values in turn. `npm run test:full` tries each pair of values. */
const combinations: readonly Access[] = isFull
  ? pairwise(accessDimensions)
  : accessDimensions.place.map((place, at) => ({
      place,
      run: at % 3 === 0 ? 'broken' : 'split',
      theme: at % 2 === 0 ? 'light' : 'dark',
      language: at % 4 < 2 ? 'en' : 'zh-CN',
      width: at % 5 < 3 ? '1440' : '390',
    }));

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

it('axe finds nothing in any place', async () => {
  await opener.onPage('', async (page) => {
    await prepare(page);
    const found: Record<string, readonly string[]> = {};
    for (const access of combinations) {
      const violations = await violationsOn(page, access);
      if (violations.length > 0) found[Object.values(access).join(' ')] = violations;
    }
    expect(found).toEqual({});
  });
}, 240_000);
