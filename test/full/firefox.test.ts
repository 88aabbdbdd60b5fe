/** The page in Debian's Firefox. Playwright drives only its own builds of Firefox, so Puppeteer does it, over WebDriver BiDi. */
import { resolve } from 'node:path';
import { type Browser, type Frame, launch, type Page } from 'puppeteer-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Served, serve } from '../../bench/browser/serve.ts';
import { hiddenOn } from '../browser/hidden.ts';
import { digestOf } from '../browser/inNode.ts';
import { TODAY } from '../browser/opener.ts';
import { given } from '../support/given.ts';
import { electionOf } from './browser/screens.ts';

let browser: Browser;
let served: Served;
beforeAll(async () => {
  served = await serve(resolve(import.meta.dirname, '../../dist/page'));
  browser = await launch({ browser: 'firefox', executablePath: '/usr/bin/firefox-esr', timeout: 120_000 });
});
afterAll(async () => {
  served.close();
  await browser.close();
});

/** Fails afterwards if Firefox has reported an error. */
async function onPage(address: string, look: (page: Page) => Promise<void>): Promise<void> {
  const page = await browser.newPage();
  const errors: unknown[] = [];
  page.on('pageerror', (error) => errors.push(error));
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  page.setDefaultTimeout(120_000);
  try {
    await page.setViewport({ width: 1_024, height: 640 });
    await page.goto(served.url + address);
    await look(page);
    expect(errors).toEqual([]);
  } finally {
    await page.close();
  }
}

const shown = (frame: Page | Frame, part: string) =>
  frame.waitForSelector(`body:not(:has([aria-busy="true"], .waiting)) ${part}`);

const digestOn = (frame: Page | Frame) => frame.$eval('.lab', (lab) => lab.getAttribute('data-digest'));

async function figureIn(page: Page, section: string): Promise<Frame> {
  const holder = given(await page.$(`#${section} iframe`));
  await holder.evaluate((element) => element.scrollIntoView());
  await page.waitForFunction((element) => element.contentDocument?.querySelector('#picture'), {}, holder);
  const figure = await holder.contentFrame();
  await shown(figure, '#picture');
  return figure;
}

/** Waits for several new pictures, which one jump to a result would not give. */
async function moves(frame: Page | Frame): Promise<void> {
  const pictures = new Set<string>();
  const count = async () => pictures.add(await frame.$eval('#picture', (picture) => picture.innerHTML)).size;
  await expect.poll(count).toBeGreaterThan(3);
}

it('the figures of the article move, and have the digests of Node', async () => {
  await onPage('article.html', async (page) => {
    const opening = await figureIn(page, 'opening');
    await moves(opening);
    await opening.click('[data-plate="5"] [data-action="kill"]');
    await opening.waitForFunction(() => document.body.textContent.includes('died, the others elected'));
    for (const section of ['quorum', 'cut']) {
      const figure = await figureIn(page, section);
      const address = await page.$eval(`#${section} iframe`, ({ src }) => new URL(src).hash);
      expect(await digestOn(figure), section).toBe(digestOf(address));
      expect(await hiddenOn(figure, 'slide'), section).toEqual([]);
      await figure.click('.transport .play');
      await moves(figure);
    }
  });
});

it('a failure opens on its causes, plays, and has the digest of Node', async () => {
  const hash = `#story=zookeeper-3911&lang=en&${TODAY}`;
  await onPage(hash, async (page) => {
    await shown(page, '.causeList');
    expect(await page.$eval('.causeList', (list) => list.textContent)).toContain('is on its disk');
    expect(await digestOn(page)).toBe(digestOf(hash));
    expect(await hiddenOn(page)).toEqual([]);
    await page.click('.transport .play');
    await moves(page);
  });
});

it('Ask the class fits a small projector with nine servers', async () => {
  await onPage(`#${electionOf(9)}&preset=present&lesson=guess&at=0`, async (page) => {
    await shown(page, '.startingValues');
    expect(await hiddenOn(page, 'slide')).toEqual([]);
  });
});
