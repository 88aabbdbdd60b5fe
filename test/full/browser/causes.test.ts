/** A failure is played by its causes. */
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import {
  capsuleOf,
  playStory,
  readCapsule,
  readStory,
  resolveScenario,
  writeCapsule,
} from '../../../api/index.ts';
import { storyToLink } from '../../../scenarios/story/link/storyLink.ts';
import { capsuleToLink } from '../../../search/capsule/link.ts';
import { prepare, violationsHere } from '../../browser/access.ts';
import { captionOn, captionSays, follow, Opener, press, rowOn, shown } from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});
import { given } from '../../support/given.ts';

const laptop = { width: 1_280, height: 720, isMotionReduced: true };

/** The tutorial's split brain, with a wait in the procedure. */
function splitBrain(): string {
  const [text] = given(/^zablab: 3[^`]*/m.exec(readFileSync('docs/tutorials/split-brain.md', 'utf8')));
  const withWait = text.replace('- { at: 20s, reconfig', '- { at: 15s, waitFor: all }\n  $&');
  const { scenario } = readStory(withWait);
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
      const signs = 'own origin added added added origin held held broken harm harm'.split(' ');
      expect([await signsIn(page, '.causeList'), await signsIn(page, '.progress')]).toEqual([
        signs,
        signs.toSpliced(7, 1),
      ]);
      expect(await page.locator('#breachTitle').textContent()).toBe('Split brain and lost write');
      expect(await page.locator('.causeList .own').textContent()).toBe(
        'Your step: Client 1 asks: reconfig -add 4,5',
      );
      expect(await page.locator('.quorumKey li').allTextContents()).toEqual([
        'ACKs of 1.4 from 3, 4 and 5',
        'Epoch 2 with 1 and 2',
        'No server is in both',
      ]);
      expect(await page.locator('#picture .voters').count()).toBe(2);
      const overflow = await page
        .locator('html, .narrative, .shown')
        .evaluateAll((all) => Math.max(...all.map((one) => one.scrollHeight - one.clientHeight)));
      expect(overflow).toBeLessThanOrEqual(1);
      expect(await buttonsOn(page)).toBe(0);
      await page.keyboard.press('Home');
      expect(await page.locator('#picture .voters:is(.first, .second)').count()).toBe(0);
      // The last step that holds is the same moment as the one that does not.
      for (const text of (await page.locator('.causeList button').allTextContents()).toSpliced(7, 1)) {
        await press(page, 'Next');
        await expect.poll(() => currentOn(page)).toBe(text);
      }
      await press(page, 'From the start');
      await press(page, 'All steps');
      await press(page, 'Next');
      await captionSays(page, 'The wait is over');
      await press(page, 'Add faults');
      await expect.poll(() => buttonsOn(page)).toBeGreaterThan(0);
      await prepare(page);
      expect(await violationsHere(page)).toEqual([]);
    },
    laptop,
  );
});

it.each([laptop, { ...laptop, width: 390, height: 844 }])(
  'at $width pixels, "Run with the fix" shows two leaders beside one',
  async (size) => {
    await opener.onPage(
      splitBrain(),
      async (page) => {
        await press(page, 'Run with the fix');
        await page.getByText(/The first run fails at 60\.01/).waitFor();
        await shown(page);
        expect(await page.locator('.verdictLine').allTextContents()).toEqual([
          'Split brain: 2 and 3 both lead',
          'Server 3 leads epoch 1',
        ]);
        expect(given(await page.locator('.verdictLine').last().boundingBox()).y).toBeLessThan(
          0.7 * size.height,
        );
      },
      size,
    );
  },
);

it('a fixed run that still waits for a better vote is not said to lead', async () => {
  const { scenario } = readStory(`zablab: 3
ensemble: { servers: [2], spare: [3, 4], variants: [ZOOKEEPER-1807] }
network: { partitions: stall }
steps:
  - { at: 0s, start: [2, 4] }
  - { at: 1s, reconfig: { add: [3, 4], through: 2 } }
  - { at: 1.01s, restart: 2 }
until: 1.5s`);
  await opener.onPage(
    `#file=${storyToLink(scenario)}`,
    async (page) => {
      await press(page, 'Run with the fix');
      await page.getByText('Both runs are shown at that moment').waitFor();
      const [before, fixed] = [page.locator('.compared').first(), page.locator('.compared').last()];
      await before.locator('.caption', { hasText: 'is LEADING' }).waitFor();
      await fixed.getByText('No leader now').waitFor();
      expect(await fixed.locator('.caption').textContent()).not.toContain('LEADING');
    },
    laptop,
  );
});

it('the table of znodes shows the moment of the cursor', async () => {
  const { scenario } = readStory(readFileSync('test/failures/ephemerals-not-indexed.yaml', 'utf8'));
  await opener.onPage(
    `#file=${storyToLink(scenario)}`,
    async (page) => {
      const atFailure = await page.locator('.evidence').textContent();
      await page.keyboard.press('Home');
      await expect.poll(() => page.locator('.evidence').textContent()).not.toBe(atFailure);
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
