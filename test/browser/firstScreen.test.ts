/** The first screen: quiet, already electing, and with Kill and Write at the chosen server. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { FIRST_LOAD_KB_MAX, firstLoad } from '../../bench/browser/firstLoad.ts';
import { prepare, violationsHere } from './access.ts';
import {
  addressWith,
  captionOn,
  captionSays,
  dragCut,
  entriesAt,
  follow,
  headline,
  leaderOn,
  Opener,
  press,
  pressByKeyboard,
  rowOn,
  shown,
  textsBelow,
} from './opener.ts';
import { oneIn, slowCase } from '../support/amount.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

/** Controls and words outside the picture and its caption, and the share of the window that these two have. */
const measure = (page: Page) =>
  page.evaluate(() => {
    const isCounted = (one: Element) =>
      one.checkVisibility() && one.closest('#picture, .caption, .unseen') === null;
    const controls = [...document.querySelectorAll('button, a, input, select, summary')].filter(isCounted);
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    let text = '';
    while (walker.nextNode() !== null)
      if (isCounted(walker.currentNode.parentElement as Element))
        text += ` ${walker.currentNode.textContent}`;
    const boxes = [...document.querySelectorAll('#picture, .caption')].map((one) =>
      one.getBoundingClientRect(),
    );
    const bottom = Math.max(...boxes.map((box) => box.bottom));
    return {
      controls: controls.length,
      words: text.match(/\p{L}{2,}/gu)?.length ?? 0,
      share: boxes.reduce((sum, { width, height }) => sum + width * height, 0) / (innerWidth * innerHeight),
      isInView: bottom <= innerHeight && document.documentElement.scrollHeight <= innerHeight,
    };
  });

it('has at most 15 controls and 45 words beside a captioned picture of half the window, and nothing that axe finds', async () => {
  await opener.onPage(
    '',
    async (page) => {
      expect(await leaderOn(page)).toBe('');
      for (const size of [
        { width: 1_440, height: 900 },
        { width: 390, height: 664 },
      ]) {
        await page.setViewportSize(size);
        await expect.poll(() => textsBelow(page, 12)).toEqual([]);
        const { controls, words, share, isInView } = await measure(page);
        expect(
          [controls <= 15, words <= 45, share >= 0.5, isInView],
          `${controls} ${words} ${share}`,
        ).toEqual([true, true, true, true]);
      }
      expect((await captionOn(page)).match(/\p{L}{2,}/gu)?.length).toBeLessThanOrEqual(25);
      // With less motion it stands still.
      expect(await page.getByRole('button', { name: 'Pause', exact: true }).count()).toBe(0);
      await prepare(page);
      for (const hash of oneIn(5, [
        '#view=start&theme=dark',
        '#view=learn&lang=zh-CN',
        '#view=bugs&theme=dark',
        '#lesson=trunc.1',
        '#lesson=try-stop',
      ])) {
        await follow(page, hash);
        expect(await violationsHere(page), hash).toEqual([]);
      }
    },
    { isMotionReduced: true },
  );
});

it('elects by itself', async () => {
  await opener.onPage('', async (page) => {
    const first = await rowOn(page);
    await expect.poll(() => rowOn(page)).toBeGreaterThan(first);
    expect(await page.getByRole('button', { name: 'Pause', exact: true }).count()).toBe(1);
  });
});

it('Write and Kill act at once, by keyboard; the tables are one press away, and stay open', async () => {
  await opener.onPage(
    '',
    async (page) => {
      await page.keyboard.press('End');
      await page.keyboard.press('1');
      await pressByKeyboard(page, 'Write through server 1');
      await expect.poll(() => entriesAt(page, 1)).toEqual(['red committed']);
      await page.keyboard.press('End');
      expect(await entriesAt(page, 5)).toEqual(['red committed']);
      await pressByKeyboard(page, 'Kill server 3');
      await expect.poll(() => headline(page)).toBe('Server 5 leads');
      expect(await entriesAt(page, 3)).toEqual(['red committed']);
      // Presses that come while a run is computed are not lost.
      await page.evaluate(() => {
        for (const action of ['write', 'kill'])
          document
            .querySelector(`[data-plate="5"] [data-action="${action}"]`)
            ?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
      });
      await addressWith(page, /write 5.*kill 5/);
      await press(page, 'Tables');
      await page.locator('#tab-votes').waitFor();
      await page.goto(`${opener.url}#story=one-write`);
      await page.reload();
      await shown(page);
      expect(await page.locator('#tab-votes').isVisible()).toBe(true);
    },
    { isMotionReduced: true },
  );
});

slowCase('three gestures show why a minority cannot write', async () => {
  await opener.onPage(
    '',
    async (page) => {
      await page.keyboard.press('End');
      await dragCut(page, [2, 3], [4, 5]);
      await captionSays(page, '3 and 4: 2 of 5, no quorum');
      await press(page, 'Write through server 3');
      await captionSays(page, 'only 2 of 5 can get it now');
      await expect.poll(() => entriesAt(page, 4)).toEqual(['red proposed']);
      expect(await entriesAt(page, 5)).toEqual([]);
    },
    { isMotionReduced: true },
  );
});

// Each mostly waits for late requests, in a context of its own.
it.concurrent.each(oneIn(3, ['index.html', 'article.html', 'article.zh-CN.html']))(
  `%s loads at most ${FIRST_LOAD_KB_MAX} kB of gzipped script`,
  async (file) => {
    const files = await firstLoad(opener.browser, opener.url + file, 'dist/page');
    expect([...files.keys()].join()).toContain(file === 'index.html' ? 'simulator' : 'liveRun');
    expect([...files.values()].reduce((sum, one) => sum + one)).toBeLessThanOrEqual(FIRST_LOAD_KB_MAX);
  },
);
