/** The screens of the page, and how a reader gets to each. */
import type { Frame, Page } from 'playwright-core';
import { exercises } from '../../../scenarios/story/exercises.ts';
import { sections } from '../../../viz/learn/article/sections.ts';
import type { Lesson } from '../../../viz/learn/lesson.ts';
import { lessons, placesOf, textOf } from '../../../viz/learn/lessons.ts';
import { tabs } from '../../../viz/state/address.ts';
import { openMenu, shown, TODAY } from '../../browser/opener.ts';
import { given } from '../../support/given.ts';

export interface Screen {
  readonly name: string;
  /** Without it, the screen follows from the one before. */
  readonly hash?: string;
  readonly reach?: (page: Page) => Promise<void>;
}

const linked = (hash: string): Screen => ({ name: hash, hash });
const clicking = (selector: string) => (page: Page) => page.locator(selector).first().click();
const waitingFor = (selector: string) => (page: Page) => page.locator(selector).first().waitFor();
const toEnd = (page: Page): Promise<void> => page.keyboard.press('End');

/** Each value has a second digit, and the rounds, the epochs and the starts differ. */
export function electionOf(count: number): string {
  const servers = Array.from({ length: count }, (_, index) => index + 1);
  const values = servers.map((id) => `zxid.${id}=1.${20 - id}&epoch.${id}=${1 + (id % 2)}&round.${id}=${id}`);
  return `story=all-at-once&view=election&servers=${count}&${values.join('&')}&start.2=1.5s&${TODAY}`;
}

const asked = (count: number): readonly Screen[] => [
  {
    name: `Ask the class, ${count} servers`,
    hash: `${electionOf(count)}&preset=present&lesson=guess&at=0`,
    reach: waitingFor('.lesson .question'),
  },
  { name: `its answer, ${count} servers`, reach: clicking('.lesson .choices button') },
];

const lastCause = (page: Page | Frame): Promise<void> =>
  page.locator('.causeList button').last().press('Enter');

async function findFailure(page: Page | Frame): Promise<void> {
  await page.locator('.fuzzer .actions button').first().click();
  await page.locator('.causeList').waitFor({ timeout: 120_000 });
  await lastCause(page);
}

async function write(page: Page): Promise<void> {
  await toEnd(page);
  await page.locator('#picture [data-action="write"]').first().click();
  await page.locator('.logs .entry').first().waitFor();
}

function inClass(name: string): readonly Screen[] {
  const hash = `lesson=${name}&preset=present`;
  return [
    { name: `${name} in class`, hash, reach: waitingFor('.section:not(.loading) .posed') },
    { name: `the end of ${name} in class`, reach: name === 'break' ? findFailure : toEnd },
  ];
}

/** The first button answers the question of a stop, or else leads on. */
function stopsOf(lesson: Lesson): readonly Screen[] {
  return placesOf(lesson).map((place, index) => ({
    name: `lesson ${textOf(place)}`,
    ...(index === 0 && { hash: `lesson=${lesson.name}&preset=present` }),
    async reach(page) {
      if (index > 0) await page.locator('.lesson .next .choices button').first().click();
      await page
        .locator('.lesson:has(.says) header .quiet', { hasText: new RegExp(`^\\D*${index + 1}\\b`) })
        .waitFor();
    },
  }));
}

/** The screens of each visit follow each other in one tab. */
export const visits: Readonly<Record<string, readonly (readonly Screen[])[]>> = {
  'Ask the class': [9, 8, 7, 6, 5, 4, 3].map(asked),
  'the player': [
    [
      { name: 'the first screen', hash: '' },
      { name: 'after a Write', reach: write },
    ],
    [linked('story=split-brain'), { name: 'its end', reach: toEnd }, { name: 'the menu', reach: openMenu }],
    [linked('story=split-brain&at=900&preset=present'), { name: 'its end in Present', reach: toEnd }],
    [linked('story=fresh-five&at=1200&preset=present'), linked('story=recovery-by-clock&preset=present')],
    [linked(electionOf(5)), linked(electionOf(9))],
    [linked('story=fresh-five&do=6s+kill+3&beside=story')],
  ],
  'the tabs': tabs.map((tab) => [linked(`story=split-brain&at=900&sel=s5&tables=1&tab=${tab}`)]),
  'a failure': ['', '&preset=present', '&tables=1'].map((more) => [
    { ...linked(`story=zookeeper-3911${more}`), reach: waitingFor('.causeList') },
    { name: `the last cause of zookeeper-3911${more}`, reach: lastCause },
  ]),
  'the class': sections.map(({ name }) => inClass(name)),
  'the lessons': lessons.en.map(stopsOf),
  'the exercises': exercises.map(({ name }) => [
    { ...linked(`lesson=${name}`), reach: waitingFor('.exercise') },
  ]),
  'the lists': ['homework=1&student=Ada', 'homework=1', 'view=learn', 'view=bugs'].map((hash) => [
    linked(hash),
  ]),
};

/** Scrolls to the figure of a section of the article, and waits for its run. */
export async function figureIn(page: Page, section: string): Promise<Frame> {
  const holder = page.locator(`#${section} iframe`);
  await holder.evaluate((element) => element.scrollIntoView());
  await holder.contentFrame().locator('#picture, .numbers').waitFor();
  const figure = given(await (await holder.elementHandle())?.contentFrame());
  await shown(figure);
  return figure;
}

/** Plays a figure to its end; that of Break a rule to its last cause. */
export async function finish(figure: Frame): Promise<void> {
  if (await figure.locator('.fuzzer').isVisible()) return await findFailure(figure);
  if (await figure.locator('.numbers').isVisible()) await figure.locator('.controls .strong').click();
  await figure.locator('.scene').press('End');
}
