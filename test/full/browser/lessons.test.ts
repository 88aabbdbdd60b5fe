/** Lessons in the browser, by keyboard and by remote control. `test/full/viz/lessons.test.ts` checks each stop without one. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { lessons, placesOf } from '../../../viz/learn/lessons.ts';
import { termsInEnglish as terms } from '../../../viz/words/terms.ts';
import { lessonsInEnglish as own } from '../../../viz/words/lessons.ts';
import { oneIn } from '../../support/amount.ts';
import {
  drawn,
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
} from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

/** With less motion, each motion ends at once. */
const options = { isMotionReduced: true };

const says = (page: Page, text: string) => page.locator('.lesson').getByText(text).waitFor();

const unmarked = (text = ''): string => text.replaceAll('#', '');

/** Plays one motion after the other, until the lesson is at a stop. */
async function toStop(page: Page, goOn: () => Promise<void>): Promise<void> {
  for (;;) {
    await drawn(page);
    await page.locator('.lesson .next').waitFor();
    if ((await page.locator('.lesson .says').count()) > 0) return;
    await goOn();
  }
}

it('the first lesson is taken by keyboard alone, and each answer has its reply', async () => {
  await opener.onPage(
    '',
    async (page) => {
      await pressByKeyboard(page, 'Learn');
      await pressByKeyboard(page, `1. ${lessons.en[0]?.title}`);
      await says(page, 'Which zxid does that get?');
      expect([await headline(page), await entriesAt(page, 1)]).toEqual([
        'Each entry has a number',
        ['red committed'],
      ]);
      await page.goBack();
      await pressByKeyboard(page, `1. ${lessons.en[0]?.title}`);
      await pressByKeyboard(page, '2.2');
      await says(page, `${own.yourAnswer} 2.2. ${own.wrong} ${own.answerIs} 1.3. The epoch changes only`);
      await pressByKeyboard(page, 'with 2');
      await says(page, `${own.right} ${own.answerIs} with 2. Each new leader begins a new epoch.`);
      // Something else, and back.
      await page.keyboard.press('2');
      await page.keyboard.press('c');
      await pressByKeyboard(page, own.back);
      await says(page, 'A zxid is not a decimal');
      await page.reload();
      await shown(page);
      await says(page, 'A zxid is not a decimal');
    },
    options,
  );
});

it('a remote control leads through a lesson to its end, with no text below 20 px', async () => {
  await opener.onPage(
    '#view=learn',
    async (page) => {
      const played = oneIn(8, lessons.en, 1);
      for (const lesson of played) {
        await page.getByRole('button', { name: lesson.title }).click();
        for (const [at, { part, step }] of placesOf(lesson).entries()) {
          if (at > 0) await page.keyboard.press('PageDown');
          await toStop(page, async () => {
            expect(await textsBelow(page, 20)).toEqual([]);
            await page.keyboard.press('PageDown');
          });
          await says(page, unmarked(part.steps[step]?.says));
          expect([await headline(page), await textsBelow(page, 20)]).toEqual([
            unmarked(part.steps[step]?.headline),
            [],
          ]);
        }
        await press(page, 'Learn');
      }
      await expect.poll(() => page.getByText(own.done).count()).toBe(played.length);
    },
    options,
  );
});

it('an answer plays on to its verdict; PageUp goes a step back, and Skip to the verdict again', async () => {
  await opener.onPage('#lesson=late.0', async (page) => {
    await says(page, 'Who will lead?');
    await opener.pauseClock(page);
    const before = await rowOn(page);
    await press(page, '4');
    await page.clock.runFor(1_500);
    await says(page, `${own.yourAnswer} 4.`);
    expect([(await rowOn(page)) > before, await page.locator('.lesson .says').count()]).toEqual([true, 0]);
    await page.clock.runFor(50_000);
    await says(page, `${own.right} ${own.answerIs} 4. Its vote arrives in time.`);
    await page.keyboard.press('PageUp');
    await page.clock.runFor(200);
    expect(await page.locator('.lesson .says').count()).toBe(0);
    await press(page, own.skip);
    await page.clock.runFor(200);
    await says(page, 'the largest id wins');
  });
});

it('the list of bugs is filtered by harm, and no two cards have the same text', async () => {
  await opener.onPage('#view=bugs', async (page) => {
    const mistakes = await page.locator('.cards > li > b + p').allTextContents();
    expect([mistakes.length > 50, new Set(mistakes).size]).toEqual([true, mistakes.length]);
    await pressByKeyboard(page, 'Split brain');
    await expect
      .poll(async () => new Set(await page.locator('.cards > li > b').allTextContents()))
      .toEqual(new Set(['Split brain']));
  });
});

it('explains a word that is pressed, and asks who will lead before it shows it', async () => {
  await opener.onPage(
    '#story=all-at-once&at=0',
    async (page) => {
      await page.locator('#because').getByRole('button', { name: 'quorum' }).click();
      const sheet = page.getByRole('dialog', { name: 'quorum' });
      await sheet.getByText(terms.now.quorum({ needed: 3, total: 5 })).waitFor();
      await page.keyboard.press('Escape');
      await sheet.waitFor({ state: 'detached' });
      await press(page, 'Guess who leads');
      await says(page, 'Which server leads first?');
      expect(await leaderOn(page)).toBe('');
      await press(page, '5');
      await says(page, own.right);
      expect(await leaderOn(page)).toBe('5');

      await follow(page, '#story=one-write&lesson=guess.1&preset=present');
      await says(page, 'so the largest id wins');
      await follow(page, '#lesson=try-three');
      await page.waitForURL(/story=one-write/);
    },
    options,
  );
});
