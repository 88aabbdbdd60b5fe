/** The article in class: on a projector, with the two keys of a remote control. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { articles } from '../../../viz/learn/article/article.ts';
import { prepare, violationsHere } from '../../browser/access.ts';
import { drawn, follow, Opener, shown, textsBelow } from '../../browser/opener.ts';
import { oneIn } from '../../support/amount.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

const projector = { width: 1_280, height: 720, isMotionReduced: true };

async function arrivalAt(page: Page, title: string): Promise<void> {
  await page.locator('.section:not(.loading) h2', { hasText: title }).waitFor();
  await shown(page);
}

/** In the page, which saves round trips. It stops at an answer, a search or another section. @returns The number of presses. */
const pressOn = (page: Page, key: string): Promise<number> =>
  page.evaluate(async (pressed) => {
    const place = () =>
      `${/lesson=[^&]*/.exec(location.hash)?.[0]} ${document.querySelectorAll('.reply, .counts').length}`;
    let presses = 0;
    for (const first = place(); presses < 200 && place() === first; presses++) {
      document.dispatchEvent(new KeyboardEvent('keydown', { key: pressed }));
      await Promise.resolve();
    }
    return presses;
  }, key);

it.each(oneIn(2, ['en', 'zh-CN'] as const))(
  'in %s, at most 90 presses lead through all questions and answers, and a second key leads back',
  async (language) => {
    const { sections, inClass } = articles[language];
    const checked = oneIn(6, sections, 3);
    await opener.onPage(
      `#view=learn&lang=${language}`,
      async (page) => {
        await prepare(page);
        await page.getByRole('link', { name: inClass }).click();
        let presses = 0;
        for (const section of sections) {
          const { name, title, question, answer } = section;
          await arrivalAt(page, title);
          expect(await page.locator('.section p').allTextContents()).toEqual([question]);
          expect(await page.locator('#steps').inputValue(), name).toBe('0');
          expect(await page.locator('.numbers .best').count(), name).toBe(0);
          expect(checked.includes(section) ? await violationsHere(page) : [], name).toEqual([]);
          // The explanation of a failure adds its steps a little later.
          if (['half', 'real-bug'].includes(name)) await page.locator('.lab[data-explained]').waitFor();
          presses += await pressOn(page, 'PageDown');
          if (name === 'break') {
            // Next waits for the search.
            for (let early = 0; early < 3; early++) await page.keyboard.press('PageDown');
            await page.locator('.causeList').waitFor({ timeout: 120_000 });
            await page.keyboard.press('Home');
            presses += await pressOn(page, 'PageDown');
          }
          await drawn(page);
          expect(await page.locator('.section p').allTextContents()).toEqual([question, answer]);
          expect(await textsBelow(page, 20), name).toEqual([]);
          if (section !== sections.at(-1)) presses += await pressOn(page, 'PageDown');
        }
        expect(presses).toBeLessThanOrEqual(90);
        await page.keyboard.press('PageUp');
        for (const { title } of sections.toReversed().slice(1)) {
          // The first press hides the answer.
          if ((await page.locator('.reply').count()) > 0) await pressOn(page, 'PageUp');
          await pressOn(page, 'PageUp');
          await arrivalAt(page, title);
        }
      },
      projector,
    );
  },
  300_000,
);

it('the first section begins with a server that has started, also from a link to an earlier row', async () => {
  await opener.onPage(
    '#lesson=quorum',
    async (page) => {
      await arrivalAt(page, 'Five fresh servers');
      expect(await page.locator('#headline').textContent()).toBe('No leader yet');
      await follow(page, '#story=fresh-five&from=0.5&layers=votes,plain&lesson=quorum&at=0');
      expect(await page.locator('#headline, .progress').allTextContents()).toEqual([
        'No leader yet',
        expect.stringMatching(/^step 0 of/),
      ]);
    },
    projector,
  );
});
