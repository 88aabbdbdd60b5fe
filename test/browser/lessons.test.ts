/** Lessons in the browser: each stops at the rows that the run says, to its end; the first by keyboard alone. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { textIn } from '../../scenarios/index.ts';
import { type Guess, type Lesson, stopsOf } from '../../viz/learn/lesson.ts';
import { lessons } from '../../viz/learn/lessons.ts';
import { lessonsInEnglish as own } from '../../viz/learn/words.ts';
import { museumInEnglish as museum } from '../../viz/bugs/museum/words.ts';
import { termsInEnglish as terms } from '../../viz/learn/terms/words.ts';
import { whyInEnglish as why } from '../../viz/tables/why/words.ts';
import { pageInEnglish } from '../../viz/app/words/page.ts';
import { oneIn } from '../support/amount.ts';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { leaderOn, Opener, press, rowOn, shown } from './opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

/** Without motion the run is at the next step at once. */
const options = { isMotionReduced: true };

const labelOf = (choice: Guess['choices'][number] | undefined): string =>
  typeof choice === 'object' ? textIn(choice, 'en') : String(choice);

const cardOf = (page: Page) => page.locator('.lesson');

/** Until the lesson rests at a step. */
async function rests(page: Page, lesson: Lesson, step: number): Promise<void> {
  const says = lesson.steps[step]?.says.en ?? '';
  await cardOf(page).getByText(says).waitFor();
}

/** Moves the focus to a button of the lesson and presses it. */
async function chooseByKeyboard(page: Page, name: string): Promise<void> {
  await page.locator('.lesson, .offer').getByRole('button', { name, exact: true }).waitFor();
  for (let tries = 0; tries < 60; tries++) {
    const focused = await page.evaluate(() =>
      document.activeElement?.closest('.lesson, .offer') === null ? '' : document.activeElement?.textContent,
    );
    if (focused === name) return page.keyboard.press('Enter');
    await page.keyboard.press('Tab');
  }
  throw new Error(`the keyboard does not reach "${name}"`);
}

it('the first lesson is offered, and is taken by keyboard alone, with a wrong and a right answer', async () => {
  const [lesson] = lessons;
  if (lesson === undefined) throw new Error('there is no lesson');
  await opener.onPage(
    '',
    async (page) => {
      await chooseByKeyboard(page, pageInEnglish.startLesson);
      await rests(page, lesson, 0);
      await chooseByKeyboard(page, '5');
      await rests(page, lesson, 1);
      expect(await cardOf(page).getByRole('strong').textContent()).toContain(own.wrong({ server: 3 }));
      await chooseByKeyboard(page, '5');
      await rests(page, lesson, 2);
      expect(await cardOf(page).getByRole('strong').textContent()).toContain(own.right({ server: 5 }));
      // Something else, and back.
      await page.keyboard.press('2');
      await page.keyboard.press('c');
      await chooseByKeyboard(page, own.back);
      await rests(page, lesson, 2);
      await page.reload();
      await shown(page);
      await rests(page, lesson, 2);
    },
    options,
  );
});

/** `test/viz/lessons.test.ts` plays each of them without a browser. */
const played = oneIn(7, lessons, 1);

it('each lesson leads to its end', async () => {
  await opener.onPage(
    '#story=two-of-five',
    async (page) => {
      for (const lesson of played) {
        const { keys, columns } = replayOfStory(lesson.story);
        const stops = stopsOf(lesson, keys, columns);
        await page.locator('.lessonsSheet.opens').click();
        await page.locator('.lessonList').getByRole('button', { name: lesson.title.en }).click();
        for (const [step, { next }] of lesson.steps.entries()) {
          await rests(page, lesson, step);
          expect(await rowOn(page), `${lesson.name} ${step}`).toBe(stops[step]);
          if (next === undefined) break;
          const name = 'press' in next ? next.press.en : labelOf(next.choices[next.right]);
          await cardOf(page).getByRole('button', { name, exact: true }).click();
        }
      }
      await page.locator('.lessonsSheet.opens').click();
      expect(await page.locator('.lessonList').getByText(own.done, { exact: true }).count()).toBe(
        played.length,
      );
    },
    options,
  );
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
      await press(page, why.guessFirst);
      await cardOf(page).getByRole('button', { name: '5', exact: true }).waitFor();
      expect(await leaderOn(page)).toBe('');
      await cardOf(page).getByRole('button', { name: '5', exact: true }).click();
      await cardOf(page)
        .getByText(own.right({ server: 5 }))
        .waitFor();
      expect(await leaderOn(page)).toBe('5');
    },
    options,
  );
});

it('shows a failure with its bug, runs it again without, and shows both side by side', async () => {
  await opener.onPage('', async (page) => {
    await page.locator('.lessonsSheet.opens').click();
    const exhibit = page.getByRole('listitem').filter({ hasText: 'ZOOKEEPER-3911' });
    await exhibit.getByRole('button').first().click();
    await page.locator('.switchedOn').getByRole('link', { name: 'ZOOKEEPER-3911' }).waitFor();
    await press(page, museum.switchOff);
    await page.locator('.changes').getByText(pageInEnglish.withoutBugs).waitFor();
    await page.locator('.breach').waitFor({ state: 'detached' });
    await press(page, pageInEnglish.compare);
    await shown(page);
    const [broken, fixed] = await page.locator('.compared').all();
    expect(await broken?.locator('.broken').count()).toBe(1);
    expect(await fixed?.locator('.broken').count()).toBe(0);
  });
});
