/** The page is accessible: axe finds nothing in any combination of layout, run, theme, language and window. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { capsuleToLink } from '../../../search/capsule/link.ts';
import { accessDimensions, prepare, violationsHere, violationsOn } from '../../browser/access.ts';
import { follow, Opener, shown } from '../../browser/opener.ts';
import { capsuleNamed } from '../../search/capsules/capsules.ts';
import { textOf } from '../../apps/diagnose/incidents/corpus.ts';
import { isFull, oneIn } from '../../support/amount.ts';
import { everyCombination, pairwise } from '../../support/pairwise.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

/** With little time, a third of the combinations in which each two values meet. */
const combinations = (isFull ? everyCombination : pairwise)(accessDimensions);

const chosen = accessDimensions.place.flatMap((place, index) =>
  oneIn(
    3,
    combinations.filter((one) => one.place === place),
    index % 3,
  ),
);

// The page computes each run only once.
it.each(accessDimensions.run)('axe finds nothing in any place of the run "%s"', async (run) => {
  await opener.onPage('#view=learn', async (page) => {
    await prepare(page);
    const found: Record<string, readonly string[]> = {};
    const own = chosen.filter((one) => one.run === run);
    expect(own).not.toEqual([]);
    for (const access of own.toSorted((one, other) => Number(one.width) - Number(other.width))) {
      const violations = await violationsOn(page, access);
      if (violations.length > 0) found[Object.values(access).join(' ')] = violations;
    }
    expect(found).toEqual({});
  });
});

interface Part {
  readonly hash: string;
  readonly open?: (page: Page) => Promise<void>;
  /** The part is there when this is. */
  readonly selector: string;
}

const click = (selector: string) => (page: Page) => page.locator(selector).first().click();

async function openLogs(page: Page): Promise<void> {
  await page.locator('button.opens.menu').click();
  await page.locator('input[type="file"]').setInputFiles(
    [1, 2, 3].map((id) => ({
      name: `zk${id}.log`,
      mimeType: 'text/plain',
      buffer: Buffer.from(textOf(`incidents/partial-partition/zk${id}.log`)),
    })),
  );
  await page.locator('.diagnosis').waitFor({ timeout: 120_000 });
  await page.keyboard.press('Escape');
}

/** Neighbours have different runs, because a link to the same run leaves the cursor where it is. */
const parts: Readonly<Record<string, Part>> = {
  'the sheet that cuts the network': {
    hash: 'view=start',
    async open(page) {
      await click('button.cutSheet')(page);
      await click('.sheet.cutSheet [aria-pressed]')(page);
    },
    selector: '.sheet.cutSheet [aria-pressed="true"]',
  },
  'the sheet of homework': {
    hash: 'story=fresh-five&view=election',
    open: click('button.homeworkSheet'),
    selector: '.sheet.homeworkSheet .copying',
  },
  'the menu': { hash: 'story=one-write', open: click('button.menu'), selector: '.sheet.menu .saving' },
  'a lesson that was answered': {
    hash: 'lesson=late.0&preset=present',
    open: click('.lesson .choices button'),
    selector: '.lesson .reply',
  },
  'a right answer and the ladder': {
    hash: 'story=all-at-once&lesson=guess.1.0-4&preset=present',
    selector: '.lesson:has(.reply.right) .decides',
  },
  'a wrong answer': { hash: 'lesson=late.1.0-0&preset=present', selector: '.reply.wrong' },
  'a section of the article': { hash: 'lesson=cut', selector: '.lesson.section b' },
  homework: { hash: 'homework=1&student=Ada', selector: '.homework fieldset' },
  'a failure': { hash: `run=${capsuleToLink(capsuleNamed('half-is-a-quorum'))}`, selector: '.causeList' },
  'the lined-up logs': { hash: 'story=old-leader-truncated&tab=log', selector: '.logs .entry.truncated' },
  'the diagnosis of logs': { hash: 'story=one-write', open: openLogs, selector: '.diagnosis' },
};

const looks = [
  { look: 'theme=light&lang=en', width: 1_440, height: 900 },
  { look: 'theme=dark&lang=zh-CN', width: 390, height: 664 },
];

it.each(looks)('axe finds nothing in any part, with $look', async ({ look, ...size }) => {
  await opener.onPage(
    `#${look}`,
    async (page) => {
      await prepare(page);
      for (const [name, { hash, open, selector }] of Object.entries(parts)) {
        await follow(page, `#${hash}&${look}`);
        await open?.(page);
        await page.locator(selector).first().waitFor();
        await shown(page);
        expect.soft(await violationsHere(page), name).toEqual([]);
        // An open sheet would hide the next part from axe.
        await page.keyboard.press('Escape');
        await page.locator('.sheet:visible').waitFor({ state: 'detached' });
      }
    },
    { ...size, isMotionReduced: true },
  );
});
