/** A failure is played by its causes. */
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import {
  capsuleOf,
  capsuleToLink,
  playStory,
  readCapsule,
  readStory,
  resolveScenario,
  writeCapsule,
} from '../../../api/index.ts';
import { prepare, violationsHere } from '../../browser/access.ts';
import { captionOn, captionSays, follow, Opener, press, rowOn, shown } from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});
import { given } from '../../support/given.ts';

const laptop = { width: 1_280, height: 720, isMotionReduced: true };

/** The README's split brain, with a wait in the procedure. */
function splitBrain(): string {
  const [text] = given(/^ {2}zablab: 3[^`]*/m.exec(readFileSync('README.md', 'utf8')));
  const withWait = text.replace('- { at: 20s, reconfig', '- { at: 15s, waitFor: all }\n    $&');
  const { scenario } = readStory(withWait.replaceAll(/^ {2}/gm, ''));
  const capsule = {
    ...given(capsuleOf(scenario, given(playStory(resolveScenario(scenario)).failure))),
    kept: 4,
  };
  return `#run=${capsuleToLink(readCapsule(writeCapsule(capsule)))}`;
}

const signsIn = (page: Page, part: string) =>
  page.locator(`${part} [data-cause]`).evaluateAll((all) => all.map((one) => one.dataset['cause']));
const currentOn = (page: Page) => page.locator('.causeList [aria-current]').last().textContent();
const buttonsOn = (page: Page) =>
  page.getByRole('button', { name: /^(Kill|Write|Cut the|More faults)/ }).count();

it('the causes fit the screen, tell whose steps they are, and Next goes through them', async () => {
  await opener.onPage(
    splitBrain(),
    async (page) => {
      const signs = ['own', 'added', 'added', 'bug', 'added', 'added', 'harm', 'harm'];
      expect([await signsIn(page, '.causeList'), await signsIn(page, '.progress')]).toEqual([signs, signs]);
      expect(await page.locator('#breachTitle').textContent()).toBe('Split brain and lost write');
      expect(await page.locator('.causeList .own').textContent()).toContain('After 1 wait: Client 1 asks');
      const overflow = await page
        .locator('html, .narrative, .shown')
        .evaluateAll((all) => Math.max(...all.map((one) => one.scrollHeight - one.clientHeight)));
      expect(overflow).toBeLessThanOrEqual(1);
      expect(await buttonsOn(page)).toBe(0);
      await page.keyboard.press('Home');
      for (const text of await page.locator('.causeList button').allTextContents()) {
        await press(page, 'Next');
        await expect.poll(() => currentOn(page)).toBe(text);
      }
      await press(page, 'From the start');
      await press(page, 'All steps');
      await press(page, 'Next');
      await captionSays(page, '4 and 5 start');
      await press(page, 'Add faults');
      await expect.poll(() => buttonsOn(page)).toBeGreaterThan(0);
      await prepare(page);
      expect(await violationsHere(page)).toEqual([]);
    },
    laptop,
  );
});

it('"Run with the fix" stops where the two runs part', async () => {
  await opener.onPage(
    '#story=zookeeper-1549',
    async (page) => {
      await press(page, 'Run with the fix');
      await page.locator('.comparison[aria-busy="false"]').waitFor();
      await shown(page);
      const [broken, fixed] = await page.locator('.compared .caption').allTextContents();
      expect(fixed).not.toBe(broken);
      expect(await page.getByRole('button', { name: 'Next', exact: true }).count()).toBe(1);
      expect(Number(await page.locator('#steps').inputValue())).toBeGreaterThan(5);
    },
    laptop,
  );
});

it('a built-in story opens on running servers', async () => {
  await opener.onPage(
    '#story=one-write',
    async (page) => {
      expect(await page.locator('#headline').textContent()).toBe('Server 3 leads epoch 1');
      await follow(page, '#story=fresh-five');
      expect([await captionOn(page), (await rowOn(page)) > 0]).toEqual([
        '1 starts. It votes for itself.',
        true,
      ]);
    },
    laptop,
  );
});

it.each([laptop, { ...laptop, width: 390, height: 664 }])(
  'at $width pixels, the article opens on five servers, whose leader can be killed',
  async (size) => {
    await opener.onPage(
      'article.html',
      async (page) => {
        const { y, height } = given(await page.locator('#opening iframe').boundingBox());
        expect(y + height).toBeLessThanOrEqual(size.height);
        const figure = page.frameLocator('#opening iframe');
        await figure.getByRole('button', { name: 'Kill server 3' }).click();
        await figure.locator('#headline', { hasText: 'Server 5 leads' }).waitFor();
        await figure.locator('.scene').press('Home');
        await figure.getByRole('button', { name: 'Next' }).click();
        expect(await figure.locator('#action').textContent()).toBe('3 is killed.');
      },
      size,
    );
  },
);
