/** Lessons in the browser, by keyboard and by remote control. `test/full/viz/lessons.test.ts` checks each stop without one. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { lessons, placesOf } from '../../../viz/learn/lessons.ts';
import { termsInEnglish as terms } from '../../../viz/words/terms.ts';
import { lessonsInEnglish as own } from '../../../viz/words/lessons.ts';
import { oneIn } from '../../support/amount.ts';
import {
  entriesAt,
  follow,
  headline,
  leaderOn,
  Opener,
  press,
  pressByKeyboard,
  shown,
  textsBelow,
} from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

/** Without motion the run is at the next step at once. */
const options = { isMotionReduced: true };

const says = (page: Page, text: string) => page.locator('.lesson').getByText(text).waitFor();

it('the first lesson is taken by keyboard alone, and each answer has its reply', async () => {
  await opener.onPage(
    '',
    async (page) => {
      await pressByKeyboard(page, 'Learn');
      await pressByKeyboard(page, `1. ${lessons.en[0]?.title}`);
      await says(page, 'Can the client read its value?');
      expect([await headline(page), await entriesAt(page, 1)]).toEqual([
        'One server, one value',
        ['green committed'],
      ]);
      await page.goBack();
      await pressByKeyboard(page, `1. ${lessons.en[0]?.title}`);
      await pressByKeyboard(page, 'Yes');
      await says(page, `${own.wrong} The value is on disk`);
      await pressByKeyboard(page, own.goOn);
      await says(page, 'Each keeps its own copy');
      await pressByKeyboard(page, 'Yes');
      await says(page, `${own.right} It asks another server.`);
      // Something else, and back.
      await page.keyboard.press('2');
      await page.keyboard.press('c');
      await pressByKeyboard(page, own.back);
      await says(page, 'copies help only while they are equal');
      await page.reload();
      await shown(page);
      await says(page, 'copies help only while they are equal');
    },
    options,
  );
});

it('a remote control leads through a lesson to its end, with no text below 20 px', async () => {
  await opener.onPage(
    '#view=learn',
    async (page) => {
      const played = oneIn(8, lessons.en, 6);
      for (const lesson of played) {
        await page.getByRole('button', { name: lesson.title }).click();
        for (const [at, { part, step }] of placesOf(lesson).entries()) {
          if (at > 0) await page.keyboard.press('PageDown');
          await says(page, part.steps[step]?.says ?? '');
          expect([await headline(page), await textsBelow(page, 20)]).toEqual([
            part.steps[step]?.headline,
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

it('an answer has its verdict within 5 s; Play, Skip and an earlier link lead on as well', async () => {
  await opener.onPage('#lesson=quorum.3', async (page) => {
    await says(page, 'Will 5 confirm it?');
    await opener.pauseClock(page);
    await press(page, 'No');
    await page.clock.runFor(500);
    await says(page, '5 and 1 write red to their logs.');
    await page.clock.runFor(4_400);
    await says(page, `${own.right} A write needs a quorum, too.`);
    expect(await entriesAt(page, 1)).toEqual(['red proposed']);
    await page.keyboard.press('PageUp');
    await page.clock.runFor(200);
    await says(page, 'Will 5 confirm it?');
    await press(page, 'Play');
    await page.clock.runFor(200);
    await press(page, own.skip);
    await page.clock.runFor(200);
    await says(page, 'stays hollow');
  });
});

it('explains a word that is pressed, and asks who will lead before it shows it', async () => {
  await opener.onPage(
    '#story=all-at-once',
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
