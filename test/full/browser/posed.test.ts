/** A teacher changes the numbers of an election, and hands out homework. */
import { beforeAll, expect, it } from 'vitest';
import { addressWith, follow, Opener, press, shown } from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

const atOnce = { isMotionReduced: true };
const NUMBERS = '#story=all-at-once&servers=3&view=election&preset=embed&layers=votes,logs,epochs';

it('a figure names why each loser lost, and shows the history that an epoch continues', async () => {
  await opener.onPage(
    `${NUMBERS}&zxid.1=1.5&zxid.2=2.1&zxid.3=2.3`,
    async (page) => {
      await expect
        .poll(() => page.locator('.numbers > p').textContent())
        .toMatch(/3 beats 1 by its epoch.*3 beats 2 by its zxid/);
      expect(await page.locator('.numbers td.log').nth(1).locator('span').allTextContents()).toEqual(
        '1.1 1.2 1.3 1.4 1.5 2.1'.split(' '),
      );
    },
    atOnce,
  );
});

it('in class, the answer follows the changed numbers', async () => {
  await opener.onPage(
    '#lesson=epoch&preset=present',
    async (page) => {
      const reply = () => page.locator('.section .reply').textContent();
      await page.locator('.numbers').waitFor();
      await shown(page);
      await page.keyboard.press('End');
      await expect.poll(reply).toMatch(/^The later epoch wins/);
      await page.keyboard.press('Home');
      await press(page, 'Server 2: Epoch, higher');
      await addressWith(page, 'epoch.2=2');
      await shown(page);
      await page.keyboard.press('End');
      await expect.poll(reply).toMatch(/2 beats 1 by its zxid.*2 sends 1 the missing entries/);
    },
    { ...atOnce, width: 1_024, height: 640 },
  );
});

it('the link for students keeps the language and says that it is local, and a name can be corrected', async () => {
  await opener.onPage(
    '#view=election&story=all-at-once&lang=en',
    async (page) => {
      await press(page, 'Set as homework');
      const { hash } = new URL(await page.getByLabel('Link for students').inputValue());
      expect(hash).toBe('#homework=1&lang=en');
      await page.getByText('opens only on this computer').waitFor();
      await follow(page, hash);
      await page.getByLabel('Your name').fill('Ad');
      await page.keyboard.press('Enter');
      await press(page, 'Correct my name');
      await expect.poll(() => page.locator('input:focus').inputValue()).toBe('Ad');
      await page.keyboard.press('End');
      await page.keyboard.type('a');
      await page.keyboard.press('Enter');
      await page.getByRole('heading', { name: 'Homework 1: Ada' }).waitFor();
      await addressWith(page, 'student=Ada');
    },
    atOnce,
  );
});
