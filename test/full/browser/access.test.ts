/** The page is accessible: axe finds nothing in any combination of layout, run, theme, language and window. */
import { beforeAll, expect, it } from 'vitest';
import { accessDimensions, prepare, violationsOn } from '../../browser/access.ts';
import { Opener } from '../../browser/opener.ts';
import { isFull, oneIn } from '../../support/amount.ts';
import { everyCombination, pairwise } from '../../support/pairwise.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

/** With little time, a third of the combinations in which each two values meet. */
const combinations = (isFull ? everyCombination : pairwise)(accessDimensions);

it.each(accessDimensions.place)('axe finds nothing in %s', async (place) => {
  await opener.onPage('', async (page) => {
    await prepare(page);
    const found: Record<string, readonly string[]> = {};
    const own = combinations.filter((one) => one.place === place);
    for (const access of oneIn(3, own, accessDimensions.place.indexOf(place) % 3)) {
      const violations = await violationsOn(page, access);
      if (violations.length > 0) found[Object.values(access).join(' ')] = violations;
    }
    expect(found).toEqual({});
  });
});
