/** The article in the browser: read from top to bottom, by keyboard, and embedded in another page. */
import type { FrameLocator, Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { OPENING_FIGURE, sections } from '../../../viz/learn/article/sections.ts';
import { prepare, violationsHere } from '../../browser/access.ts';
import { hiddenOn } from '../../browser/hidden.ts';
import { follow, Opener, openMenu, press, shown, TODAY } from '../../browser/opener.ts';
import { oneIn } from '../../support/amount.ts';
import { given } from '../../support/given.ts';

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

/** @returns Whether the picture changes within a second, and whether the figure asks for a frame or a timer in that time. */
const activityOf = (figure: FrameLocator): Promise<readonly boolean[]> =>
  figure.locator('#picture').evaluate(async (picture) => {
    const { requestAnimationFrame, setTimeout } = globalThis;
    await new Promise((done) => setTimeout(done, 300));
    const before = picture.innerHTML;
    let asked = 0;
    Object.assign(globalThis, {
      requestAnimationFrame: (call: () => void) => ++asked && requestAnimationFrame(call),
      setTimeout: (call: () => void, ms: number) => ++asked && setTimeout(call, ms),
    });
    let hasChanged = false;
    for (let tenth = 0; tenth < 10; tenth++) {
      await new Promise((done) => setTimeout(done, 100));
      hasChanged ||= picture.innerHTML !== before;
    }
    Object.assign(globalThis, { requestAnimationFrame, setTimeout });
    return [hasChanged, asked > 0];
  });

async function becomes(figure: FrameLocator, state: 'moving' | 'still'): Promise<void> {
  const isMoving = state === 'moving';
  await expect.poll(() => activityOf(figure), { timeout: 20_000 }).toEqual([isMoving, isMoving]);
}

const hide = (figure: FrameLocator, hidden: boolean) =>
  figure.locator('body').evaluate((_, value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, hidden);

it('the opening runs by itself, unless it is out of sight or paused, and continues after Kill', async () => {
  await opener.onPage('article.html', async (page) => {
    const figure = await figureOf(page, 'opening');
    await becomes(figure, 'moving');
    await hide(figure, true);
    await becomes(figure, 'still');
    await hide(figure, false);
    await becomes(figure, 'moving');
    await page.locator('#quorum iframe').evaluate((next) => next.scrollIntoView());
    await becomes(figure, 'still');
    await figureOf(page, 'opening');
    await enter(figure, 'Pause');
    await hide(figure, true);
    await hide(figure, false);
    await becomes(figure, 'still');
    await enter(figure, 'From the start');
    await becomes(figure, 'moving');
    await enter(figure, 'Kill server 5');
    await says(figure, '#headline', 'No leader');
    expect(await figure.locator('.caption').textContent()).toBe('');
    await figure.locator('.caption', { hasText: 'died, the others elected' }).waitFor({ timeout: 60_000 });
    const bars = figure.locator('[data-plate="1"] .entry');
    await bars.nth(await bars.count()).waitFor();
    await enter(figure, 'From the start');
    await says(figure, '#headline', 'Server 5 leads');
    await becomes(figure, 'moving');
  });
}, 120_000);

it('the opening begins again by itself, with and without a kill', async () => {
  await opener.onPage(`#${OPENING_FIGURE}&preset=embed&speed=4&${TODAY}`, async (page) => {
    const bar = page.locator('[data-plate="1"] .entry').nth(8);
    for (const state of ['attached', 'detached', 'attached'] as const) await bar.waitFor({ state });
    await press(page, 'Kill server 5');
    for (const state of ['attached', 'detached'] as const) await page.getByText('died').waitFor({ state });
    await page.locator('#headline', { hasText: 'Server 5 leads' }).waitFor();
    await bar.waitFor();
  });
}, 120_000);

it.each([
  ['article.html', 1_280, 720],
  ['article.html', 390, 664],
  ['article.zh-CN.html', 360, 740],
])(
  'with less motion, the opening of %s is still, fits %i × %i, and shows the result of each Kill at once',
  async (file, width, height) => {
    await opener.onPage(
      file,
      async (page) => {
        const box = given(await page.locator('#opening iframe').boundingBox());
        expect(box.y + box.height).toBeLessThanOrEqual(height);
        const figure = await figureOf(page, 'opening');
        await becomes(figure, 'still');
        const frame = given(page.frames()[1]);
        await prepare(frame);
        for (const leader of [5, 4, 3]) {
          await figure.locator(`[data-plate="${leader}"] [data-action="kill"]`).click();
          await figure.locator('.caption .serverInText').first().getByText(String(leader)).waitFor();
          expect(await figure.locator('.scene').evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(
            0,
          );
        }
        expect(await violationsHere(frame)).toEqual([]);
        await becomes(figure, 'still');
      },
      { width, height, ...atOnce },
    );
  },
);

it('figures load before they are in sight, and the button in the corner copies their HTML', async () => {
  await opener.onPage(
    'article.html',
    async (page) => {
      await page.mouse.wheel(0, 10);
      await page.frameLocator('#kill iframe').locator('#picture').waitFor();
      expect((await page.locator('#kill').boundingBox())?.y).toBeGreaterThan(1_000);
      expect(await page.locator('#playground iframe').getAttribute('src')).toBeNull();
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
      await page.locator('#kill').getByRole('button', { name: 'Embed this figure' }).click();
      await page.getByText('The HTML is copied').waitFor();
      expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/^<iframe .*kill\+5/);
      await page.context().clearPermissions();
    },
    atOnce,
  );
});

it('the last section has the table about Raft in the player, which the page in one file uses', async () => {
  await opener.onPage('#lesson=playground', async (page) => {
    await page.waitForURL(/layers=/);
    await page.getByText('If you know Raft').click();
    await page.getByRole('cell', { name: 'By acceptedEpoch.' }).waitFor();
  });
});

it('the earlier address of the opening still offers Kill', async () => {
  await opener.onPage(
    '#story=fresh-five&from=4.26&layers=votes,plain,kill&preset=embed',
    async (page) => {
      await press(page, 'Kill server 3');
      await page.locator('#headline', { hasText: 'Server 5 leads' }).waitFor();
    },
    atOnce,
  );
});

it('each thing to try works by keyboard, and leaves the history of the article alone', async () => {
  await opener.onPage(
    'article.html',
    async (page) => {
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

      const clocks = await figureOf(page, 'clocks');
      await says(clocks, '.clocks p', 'stops the writes for 9.4 s');
      await clocks.getByLabel('syncLimit').press('ArrowLeft');
      await says(clocks, '.clocks p', 'stops the writes for 7.4 s');
      await clocks.getByLabel('initLimit').press('Home');
      await says(clocks, '.clocks p', '1 never joins');
      await enter(clocks, 'Freeze the leader');
      await says(clocks, '.caption', 'read nothing for 8s');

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
        const frame = await (await page.locator(`#${section} iframe`).elementHandle())?.contentFrame();
        if (frame === null || frame === undefined) throw new Error(`${section} has no frame`);
        await prepare(frame);
        const faults = [...(await hiddenOn(frame, 'slide')), ...(await violationsHere(frame))];
        found.push(...faults.map((fault) => `${section}: ${fault}`));
      }
      expect(found).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(size.width);
    },
    { ...size, ...atOnce },
  );
});

it('the landmarks of the article and of its figures have different names', async () => {
  await opener.onPage(
    'article.html',
    async (page) => {
      await prepare(page);
      const ids = await page.locator('section').evaluateAll((all) => all.map(({ id }) => id));
      for (const id of ids.slice(0, 2)) {
        await figureOf(page, id);
        await prepare(given(await (await page.locator(`#${id} iframe`).elementHandle())?.contentFrame()));
      }
      expect(await violationsHere(page, true)).toEqual([]);
    },
    atOnce,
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

it('Freeze begins with the frozen leader, whose followers count down, also in a long run', async () => {
  const figure = new URLSearchParams(
    `${given(sections.find(({ name }) => name === 'clocks')).figure}&preset=embed&${TODAY}`,
  );
  for (const [name, value] of Object.entries({ tickTime: '500', initLimit: '1', syncLimit: '1' }))
    figure.set(name, value);
  await opener.onPage(`#${figure.toString()}`, async (page) => {
    await page.getByRole('button', { name: 'Freeze the leader' }).click();
    await page.locator('#picture .timer.leaderRead').first().waitFor();
    expect(await page.locator('#headline').textContent()).not.toMatch(/^Server 5 leads epoch 1$/);
    await page.locator('.caption', { hasText: 'give up on 5' }).waitFor();
  });
});
