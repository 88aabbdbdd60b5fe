/** The article in the browser: read from top to bottom, by keyboard, and embedded in another page. */
import type { FrameLocator, Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { prepare, violationsHere } from '../../browser/access.ts';
import { follow, Opener, openMenu, press, shown } from '../../browser/opener.ts';
import { oneIn } from '../../support/amount.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

const atOnce = { isMotionReduced: true };

async function figureOf(page: Page, section: string): Promise<FrameLocator> {
  const frame = page.locator(`#${section} iframe`);
  await frame.scrollIntoViewIfNeeded();
  await frame.contentFrame().locator('#picture, .numbers').waitFor();
  await frame.contentFrame().locator('[aria-busy="true"]').first().waitFor({ state: 'detached' });
  return frame.contentFrame();
}

const enter = (figure: FrameLocator, name: string) =>
  figure.getByRole('button', { name, exact: true }).press('Enter');
const says = (figure: FrameLocator, part: string, text: string) =>
  figure.locator(part, { hasText: text }).waitFor();

it('each thing to try works by keyboard, and leaves the history of the article alone', async () => {
  await opener.onPage(
    'article.html',
    async (page) => {
      expect(await page.locator('iframe[src]').count()).toBe(1);
      const entries = await page.evaluate(() => history.length);
      const kill = await figureOf(page, 'kill');
      for (const leader of [5, 4, 3]) await enter(kill, `Kill server ${leader}`);
      await says(kill, '.caption', '2 of 5: no quorum');
      await enter(kill, 'From the start');
      await says(kill, '#headline', 'Server 5 leads');

      const epoch = await figureOf(page, 'epoch');
      await enter(epoch, 'Server 2: Last zxid, higher');
      await says(epoch, '.numbers[data-decided="peerEpoch"]', '1.5');
      await enter(epoch, 'Server 2: Epoch, higher');
      await says(epoch, '.numbers[data-decided="zxid"]', 'Server 2 leads');
      for (const name of ['Play this election', 'Next', 'Next']) await enter(epoch, name);
      await says(epoch, '.named .decides', 'zxid 1.5 > 1.2');
      await says(epoch, '.logs [data-log="2"]', '1.5');

      const playground = await figureOf(page, 'playground');
      await enter(playground, 'Write through server 5');
      await says(playground, '.caption', 'commits "red"');
      expect(await page.evaluate(() => history.length)).toBe(entries);
    },
    atOnce,
  );
});

it.each(
  oneIn(
    3,
    [
      ['article.html', 'light', { width: 1_280, height: 800 }],
      ['article.html', 'dark', { width: 360, height: 640 }],
      ['article.zh-CN.html', 'dark', { width: 390, height: 664 }],
    ] as const,
    2,
  ),
)('in %s, %s, at %j, each figure fits its frame, and axe finds nothing', async (file, colorScheme, size) => {
  await opener.onPage(
    file,
    async (page) => {
      await page.emulateMedia({ colorScheme });
      await prepare(page);
      const found = [...(await violationsHere(page))];
      for (const section of await page.locator('section').evaluateAll((all) => all.map(({ id }) => id))) {
        const figure = await figureOf(page, section);
        await figure.locator('.scene').press('End');
        const outside = await figure.locator('.scene').evaluate((scene) => {
          const root = document.documentElement;
          return Math.max(
            ...[scene, root].flatMap((one) => [
              one.scrollHeight - one.clientHeight,
              one.scrollWidth - one.clientWidth,
            ]),
          );
        });
        if (outside > 1) found.push(`${section} is ${outside} px too large`);
        const frame = await (await page.locator(`#${section} iframe`).elementHandle())?.contentFrame();
        if (frame === null || frame === undefined) throw new Error(`${section} has no frame`);
        await prepare(frame);
        found.push(...(await violationsHere(frame)).map((one) => `${section}: ${one}`));
      }
      expect(found).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(size.width);
    },
    { ...size, ...atOnce },
  );
});

it('the snippet of any run shows it in another page, before its first fault and with its controls', async () => {
  await opener.onPage(
    '#story=why-a-quorum&at=2000',
    async (page) => {
      await openMenu(page);
      const snippet = await page.getByLabel('HTML to embed this run').inputValue();
      await page.setContent(snippet);
      const figure = page.locator('iframe').contentFrame();
      await says(figure, '.progress', ' of ');
      await says(figure, '#asks', 'Which colour');
      await figure.locator('.scene').press('End');
      await enter(figure, 'Kill server 4');
      await says(figure, '.caption', '5 now leads');
    },
    atOnce,
  );
});

it('a link to a lesson that the article has replaced shows its section in the player, or its figure alone', async () => {
  await opener.onPage(
    '#lesson=half.0',
    async (page) => {
      await page.waitForURL(/half-is-a-quorum/);
      await page.getByText('two of them count as a quorum').waitFor();
      await page.getByRole('link', { name: 'Next: Break a rule' }).click();
      await page.getByRole('link', { name: 'Next: The split brain' }).click();
      await page.getByText('watch the dashed, pending list').waitFor();
      await follow(page, '#lesson=half.0&preset=embed');
      await page.waitForURL(/half-is-a-quorum.*preset=embed/);
      await shown(page);
      await page.locator('#headline', { hasText: 'Server 4 leads' }).waitFor();
      await press(page, 'Next');
      await page.locator('.caption', { hasText: 'The network is cut' }).waitFor();
    },
    atOnce,
  );
});

it.each([
  ['#view=election&story=all-at-once&lesson=guess.1.0-4&preset=present', 'Which server leads first?'],
  ['#lesson=try-four', 'Starts at (s)'],
  ['#lesson=late.1', 'Who will lead?'],
])('the snippet of %s opens at its task, and shows no answer', async (hash, task) => {
  await opener.onPage(
    hash,
    async (page) => {
      await openMenu(page);
      await page.setContent(await page.getByLabel('HTML to embed this run').inputValue());
      const figure = page.locator('iframe').contentFrame();
      await says(figure, '.aside', task);
      expect(await figure.locator('.reply, .numbers, .solved').count()).toBe(0);
    },
    atOnce,
  );
});
