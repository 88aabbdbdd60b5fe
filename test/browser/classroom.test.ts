/** What a teacher and a class do first: Present with a remote control, links to lessons, a phone held sideways. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { drawn, follow, headline, Opener, press, shown } from './opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

/** Whether all of it is in the window, above the controls. */
const isInView = (page: Page, selector: string): Promise<boolean> =>
  page
    .locator(selector)
    .first()
    .evaluate((element) => {
      const { top, bottom, right } = element.getBoundingClientRect();
      const floor = document.querySelector('.transport')?.getBoundingClientRect().top ?? 0;
      return top >= 0 && bottom <= floor && right <= innerWidth;
    });

it('a first visit fits its window, and in Present the answer and the faults do not move the picture', async () => {
  await opener.onPage(
    '',
    async (page) => {
      for (const part of ['#headline', '.offer', '#picture'])
        expect(await isInView(page, part), part).toBe(true);
      await page.keyboard.press('Tab');
      await page.keyboard.press('Enter');
      expect(await page.locator(':focus').getAttribute('class')).toBe('play');
      expect(await page.locator('.verdict .unbroken').allTextContents()).toEqual(['epoch 1', 'quorum.']);
      await page.setViewportSize({ width: 1_440, height: 720 });
      expect(await isInView(page, '.recvset')).toBe(true);

      await page.setViewportSize({ width: 1_280, height: 720 });
      await page.locator('#preset').selectOption('present');
      await drawn(page);
      const box = await page.locator('#picture').boundingBox();
      expect(box?.height).toBeGreaterThan(0.6 * 720);
      await page.locator('#preset').press('PageDown');
      await page.locator('.present #answer').waitFor();
      await page.locator('#picture [data-process="3"]').click();
      await shown(page);
      await expect.poll(() => isInView(page, '.menuRow')).toBe(true);
      expect(await page.locator('#picture').boundingBox()).toEqual(box);
      expect(await page.locator('.mapFuture').isVisible()).toBe(true);
    },
    { width: 844, height: 390 },
  );
});

it('a lesson keeps its answer back and follows Play and a remote control; a guess gets its reason, an exercise its story', async () => {
  await opener.onPage(
    '#lesson=quorum.3',
    async (page) => {
      const says = (text: string) => page.locator('.lesson').getByText(text).waitFor();
      await says('Will 5 confirm it?');
      expect(await headline(page)).toBe('Server 5 leads epoch 2');
      expect(await page.locator('#because').isVisible()).toBe(false);
      await page.keyboard.press('PageDown');
      await says('are too few to confirm');
      await page.keyboard.press('PageUp');
      await says('Will 5 confirm it?');
      await press(page, 'Play');
      await press(page, 'Skip');
      await says('are too few to confirm');

      await follow(page, '#story=one-write&lesson=guess.1&preset=present');
      await says('voted for 3, and 2 of 3 votes are enough');

      await follow(page, '#lesson=try-three');
      await page.waitForURL(/story=one-write/);
      await page.locator('#picture .client').first().click();
      await page.getByRole('button', { name: 'Previous of client 1' }).waitFor();
    },
    { isMotionReduced: true },
  );
});
