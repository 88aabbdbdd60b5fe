/** What a teacher and a class do first: Present with a remote control, and a phone held sideways. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { drawn, follow, Opener, shown, WITH_TABLES, TODAY } from './opener.ts';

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

it('a first visit fits its window, and in Present the answer and a selected server do not move the picture', async () => {
  await opener.onPage(
    '',
    async (page) => {
      for (const part of ['#headline', '#picture']) expect(await isInView(page, part), part).toBe(true);
      await page.setViewportSize({ width: 1_440, height: 720 });
      await follow(page, `${WITH_TABLES}&tab=votes`);
      await page.keyboard.press('End');
      await page.locator('.skip').press('Enter');
      expect(await page.locator(':focus').getAttribute('class')).toBe('play');
      expect(await page.locator('.verdict .unbroken').allTextContents()).toEqual(['epoch 1', 'quorum.']);
      expect(await isInView(page, '.recvset')).toBe(true);

      await page.setViewportSize({ width: 1_280, height: 720 });
      await follow(page, '#story=fresh-five&preset=present');
      await page.keyboard.press('End');
      await drawn(page);
      const box = await page.locator('#picture').boundingBox();
      expect(box?.height).toBeGreaterThan(0.6 * 720);
      await page.keyboard.press('PageDown');
      await page.locator('#answer').waitFor();
      await page.locator('#picture [data-process="3"]').click();
      await shown(page);
      await page.locator('#because', { hasText: 'LEADING' }).waitFor();
      expect(await isInView(page, '#because')).toBe(true);
      expect(await page.locator('#picture').boundingBox()).toEqual(box);
      expect(await page.locator('#steps').isVisible()).toBe(true);
    },
    { width: 844, height: 390, isMotionReduced: true },
  );
});

it("each screen says once that it has zablab's fixes, unless its run is as shipped", async () => {
  const sayings = async (page: Page) =>
    (await page.locator('body').innerText()).match(/with zablab's fixes|含 zablab 的修复/g)?.length ?? 0;
  await opener.onPage(
    '',
    async (page) => {
      expect(await sayings(page)).toBe(1);
      await page.setViewportSize({ width: 1_280, height: 720 });
      for (const hash of ['#story=all-at-once&view=election', '#view=learn', '#homework=1&lang=zh-CN']) {
        await follow(page, hash);
        await expect.poll(() => sayings(page), { message: hash }).toBe(1);
      }
      await follow(page, `#story=grow-at-once&lang=en&${TODAY}`);
      expect(await page.locator('.simulated').textContent()).toMatch(/^ZooKeeper [\d.]+$/);
    },
    { width: 390, height: 720, isMotionReduced: true },
  );
});
