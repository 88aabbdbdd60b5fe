/** A reader who stays in one tab: what they did before does not hang the page, show a wrong value or get lost. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { serve } from '../../../bench/browser/serve.ts';
import { lessons, placesOf, textOf } from '../../../viz/learn/lessons.ts';
import {
  addressWith,
  digestOn,
  follow,
  Opener,
  openMenu,
  press,
  shown,
  TODAY,
} from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

const calm = { isMotionReduced: true };
const field = (page: Page, server: number, column: string) =>
  page.getByLabel(`Server ${server}: ${column}`, { exact: true });
const zxidsOn = (page: Page) =>
  Promise.all([1, 2, 3, 4, 5].map((id) => field(page, id, 'Last zxid').inputValue()));

it('the form takes keys one by one and any unit of time, and asks no class about refused input', async () => {
  await opener.onPage(
    `#story=all-at-once&view=election&${TODAY}`,
    async (page) => {
      await field(page, 2, 'Last zxid').click();
      await page.keyboard.type('1.5', { delay: 150 });
      await field(page, 5, 'Starts at (s)').fill('2m');
      await addressWith(page, 'start.5=2m');
      await shown(page);
      expect(await zxidsOn(page)).toEqual(['0', '1.5', '0', '0', '0']);
      await expect.poll(() => page.locator('#live').textContent()).toMatch(/\b2\b/);

      await field(page, 3, 'Last zxid').fill('x');
      await field(page, 4, 'Last zxid').fill('1.7');
      await press(page, 'Ask the class');
      await expect
        .poll(() => page.locator('.workbench .refusal').textContent())
        .toMatch(/^Last zxid of server 3: /);
      await page.locator('[aria-invalid=true]:focus').fill('1.1');
      await press(page, 'Ask the class');
      expect(await addressWith(page, 'lesson=guess')).toMatch(
        /zxid\.3=1\.1.*zxid\.4=1\.7|zxid\.4=1\.7.*zxid\.3=1\.1/,
      );
      await shown(page);
      expect(await page.locator('#live, #alert').allTextContents()).toEqual(['', '']);
    },
    calm,
  );
});

it('an exercise is solved although a value was typed back, and has no example that leaves it', async () => {
  await opener.onPage(
    '#lesson=try-four',
    async (page) => {
      for (const start of ['7', '4']) await field(page, 5, 'Starts at (s)').fill(start);
      await field(page, 4, 'Starts at (s)').fill('0.5');
      await page.locator('.exercise .solved').waitFor();
      expect(await page.getByRole('button', { name: 'Random example' }).count()).toBe(0);
    },
    calm,
  );
});

it('a double click kills once, and Undo goes back through Reset and a reload', async () => {
  await opener.onPage(`#story=fresh-five&at=99999&tables=0&${TODAY}`, async (page) => {
    const plain = await digestOn(page);
    await page.getByRole('button', { name: /^Kill server 3/ }).dblclick();
    const killed = await addressWith(page, /kill 3/);
    expect(new URLSearchParams(killed).getAll('do')).toHaveLength(1);
    const digest = await digestOn(page);
    await press(page, 'Reset');
    await expect.poll(() => digestOn(page)).toBe(plain);
    await page.reload();
    await shown(page);
    await press(page, 'Undo');
    await expect.poll(() => digestOn(page)).toBe(digest);
  });
});

it('one rule after another each get their causes, and no failure stays beside the next rule', async () => {
  await opener.onPage(
    '#lesson=break&preset=present',
    async (page) => {
      for (const rule of ['no-trunc', 'vote-by-id']) {
        await page.getByLabel('Switch off').selectOption(rule);
        await page.locator('.causeList').waitFor({ state: 'detached' });
        await shown(page);
        await press(page, 'Find a failure');
        await page.locator('.causeList button').last().click({ timeout: 300_000 });
      }
    },
    calm,
  );
});

it('two tabs keep the lessons that each has finished', async () => {
  const last = lessons.en.slice(0, 1).flatMap((lesson) => placesOf(lesson).slice(-1));
  await opener.onPage(
    '#view=learn',
    async (page) => {
      await page.evaluate(() => localStorage.setItem('zablab.lessons', 'of-another-tab'));
      await follow(page, `#lesson=${last.map(textOf).join()}&preset=present`);
      await expect
        .poll(() => page.evaluate(() => localStorage.getItem('zablab.lessons')))
        .toBe(`of-another-tab ${lessons.en[0]?.name}`);
    },
    calm,
  );
});

it('a changed run is saved after the server of the page has stopped, and what needs the server says so', async () => {
  const served = await serve('dist/page');
  const page = await opener.browser.newPage({ locale: 'en-US', reducedMotion: 'reduce' });
  try {
    await page.goto(`${served.url}#story=fresh-five&at=99999&tables=0&${TODAY}`);
    const loaded = ['savedStory', 'Menu'].map((name) =>
      page.context().waitForEvent('response', (response) => response.url().includes(`/${name}-`)),
    );
    await page.getByRole('button', { name: /^Kill server 3/ }).click();
    await Promise.all(loaded);
    await addressWith(page, /kill 3/);
    await page.waitForTimeout(1_500);
    served.close();
    await openMenu(page);
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      press(page, 'Save as a story (YAML)'),
    ]);
    expect(download.suggestedFilename()).toMatch(/\.yaml$/);
    for (const button of ['Save as one HTML file', 'Save all steps for slides (ZIP)']) {
      await press(page, 'Save the picture (SVG)');
      await press(page, button);
      await page.locator('.saving').getByText('could not be loaded').waitFor();
    }
  } finally {
    served.close();
    await page.close();
  }
});

it('the menu does not call a file opened whose run is refused', async () => {
  await opener.onPage(
    `#story=one-write&${TODAY}`,
    async (page) => {
      await openMenu(page);
      const story = 'zablab: 3\nname: wrong\nensemble: { servers: 3 }\nsteps: [{ at: 1s, kill: 7 }]';
      await page
        .locator('.filesMenu input[type=file]')
        .setInputFiles({ name: 'wrong.yaml', mimeType: 'text/yaml', buffer: Buffer.from(story) });
      await page
        .locator('.filesMenu .refusal')
        .getByText(/server 7/)
        .waitFor();
      expect(await page.locator('.filesMenu').getByText('Opened').count()).toBe(0);
    },
    calm,
  );
});
