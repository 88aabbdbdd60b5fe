/** On each screen, in each window and language, no control is covered and no text is cut off. `hidden.ts` has the rules. */
import { isDeepStrictEqual } from 'node:util';
import type { Frame, Page } from 'playwright-core';
import { beforeAll, describe, expect, it } from 'vitest';
import { articleFile } from '../../../scenarios/story/link/pageFile.ts';
import { languages } from '../../../scenarios/text/language.ts';
import { sections } from '../../../viz/learn/article/sections.ts';
import { hiddenOn } from '../../browser/hidden.ts';
import { follow, Opener, press, shown } from '../../browser/opener.ts';
import { oneIn, slowCase } from '../../support/amount.ts';
import { electionOf, figureIn, finish, visits } from './screens.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

/** The sample has the phone and the smallest projector. */
const WINDOWS = oneIn(3, [
  { width: 390, height: 720 },
  { width: 1_024, height: 768 },
  { width: 1_280, height: 720 },
  { width: 1_024, height: 640 },
  { width: 1_366, height: 650 },
]);

const options = { isMotionReduced: true };

/** A screen is loaded once, and its window then changes. That costs most of the time, so the window that it has comes first. */
async function inEachWindow(
  page: Page,
  screen: string,
  faultsNow: () => Promise<readonly string[]>,
): Promise<readonly string[]> {
  const faults: string[] = [];
  const isCurrent = (size: object): number => Number(isDeepStrictEqual(size, page.viewportSize()));
  for (const size of WINDOWS.toSorted((a, b) => isCurrent(b) - isCurrent(a))) {
    await page.setViewportSize(size);
    for (const fault of await faultsNow()) faults.push(`${screen}, ${size.width} × ${size.height}: ${fault}`);
  }
  return faults;
}

async function hiddenInFigure(figure: Frame): Promise<readonly string[]> {
  const holder = await figure.frameElement();
  const excess = await holder.evaluate((frame: HTMLElement) => {
    frame.scrollIntoView();
    return frame.offsetHeight - innerHeight;
  });
  return [...(await hiddenOn(figure, 'slide')), ...(excess > 0 ? ['it is higher than the window'] : [])];
}

describe.each(languages)('in %s', (language) => {
  // In the sample, the languages take turns.
  const groups = oneIn(2, Object.entries(visits), languages.indexOf(language));

  it.each(groups)('nothing of %s is hidden', async (_group, all) => {
    const faults: string[] = [];
    await opener.onPage(
      `#view=learn&lang=${language}`,
      async (page) => {
        for (const { name, hash, reach } of oneIn(99, all).flat()) {
          if (hash !== undefined) await follow(page, `#${hash}&lang=${language}`);
          await reach?.(page);
          await shown(page);
          faults.push(...(await inEachWindow(page, name, () => hiddenOn(page))));
          if (await page.locator(':popover-open').isVisible()) await page.keyboard.press('Escape');
        }
      },
      options,
    );
    expect(faults).toEqual([]);
  });

  slowCase('each figure of the article fits its frame and the window', async () => {
    const faults: string[] = [];
    await opener.onPage(
      articleFile(language),
      async (page) => {
        faults.push(...(await inEachWindow(page, 'the text', () => hiddenOn(page))));
        for (const name of ['opening', ...sections.map((section) => section.name)]) {
          const figure = await figureIn(page, name);
          faults.push(...(await inEachWindow(page, name, () => hiddenInFigure(figure))));
          await finish(figure);
          await shown(figure);
          faults.push(...(await inEachWindow(page, `the end of ${name}`, () => hiddenInFigure(figure))));
        }
      },
      options,
    );
    expect(faults).toEqual([]);
  });
});

it('Ask the class has a table of all values, which a phone shows without scrolling', async () => {
  await opener.onPage(
    `#${electionOf(9)}&start.4=never`,
    async (page) => {
      await press(page, 'Ask the class');
      const rows = page.getByRole('table', { name: 'The servers before the election' }).getByRole('row');
      await expect.poll(() => rows.count()).toBe(10);
      const texts = await Promise.all(
        [0, 2, 4, 9].map((row) => rows.nth(row).locator('> *').allInnerTexts()),
      );
      expect(texts).toEqual([
        ['Server', 'Starts', 'Round', 'Epoch', 'Last zxid'],
        ['2', '1.5s', '2', '1', '1.18'],
        ['4', 'never', '4', '1', '1.16'],
        ['9', '0s', '9', '2', '1.11'],
      ]);
      expect(await hiddenOn(page, 'slide')).not.toContainEqual(
        expect.stringMatching(/startingValues|choices/),
      );
    },
    { ...options, width: 390, height: 720 },
  );
});

it('a phone shows the logs in the figure that asks for a longer one', async () => {
  const figure = sections.find(({ name }) => name === 'epoch')?.figure;
  await opener.onPage(
    `#${figure}&preset=embed`,
    async (page) => {
      await press(page, 'Server 2: Last zxid, higher');
      await page.locator('.numbers .log').getByText('1.5').waitFor();
      expect(await hiddenOn(page, 'slide')).toEqual([]);
    },
    { ...options, width: 390, height: 720 },
  );
});

it.each([
  ['.caption { height: 0.5lh; min-height: 0 !important; overflow: hidden }', /is cut off by div in caption/],
  ['.top { position: fixed; inset: auto 0 0; z-index: 5; background: white }', /Back” is covered/],
  ['.logs { isolation: auto !important }', /Back” is covered by .* while the page scrolls/],
])('the rules notice %s', async (content, fault) => {
  await opener.onPage(
    '#story=split-brain&at=99999',
    async (page) => {
      await page.addStyleTag({ content });
      expect(await hiddenOn(page)).toContainEqual(expect.stringMatching(fault));
    },
    { ...options, width: 390, height: 720 },
  );
});
