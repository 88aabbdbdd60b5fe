/** The built page in a browser, for tests: open it at some address, look at it, press what is there. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Browser, BrowserContext, BrowserContextOptions, Frame, Page } from 'playwright-core';
import { expect } from 'vitest';
import { launchBrowser } from '../../bench/browser/launch.ts';
import { type Served, serve } from '../../bench/browser/serve.ts';
import type { Counters } from '../../viz/state/counters.ts';
import { DEFAULT_RELEASE } from '../../model/release.ts';

const folder = resolve(import.meta.dirname, '../../dist/page');

export interface OpenOptions extends Pick<BrowserContextOptions, 'forcedColors' | 'hasTouch'> {
  readonly width?: number;
  readonly height?: number;
  readonly isMotionReduced?: boolean;
}

type Point = Readonly<Record<'x' | 'y', number>>;
type Neighbours = readonly [number, number];

/** A link without it has the defaults of 0.6.0, and so another digest than a command or the first screen. */
export const TODAY = `default=${DEFAULT_RELEASE}`;

/** The first story at its end, with all controls. */
export const WITH_TABLES = `#story=fresh-five&tables=1&${TODAY}`;

const newContext = (browser: Browser, options: BrowserContextOptions = {}): Promise<BrowserContext> =>
  browser.newContext({ locale: 'en-US', ...options });

let started: Promise<Opener> | null = null;

export class Opener {
  private readonly served: Served;
  readonly browser: Browser;
  /** Pages share it for its caches of files and compiled code. What a page has stored is cleared. */
  private context: BrowserContext;

  private constructor(served: Served, browser: Browser, context: BrowserContext) {
    this.served = served;
    this.browser = browser;
    this.context = context;
  }

  /** The files of one worker share one browser, which ends with the worker. */
  static start(): Promise<Opener> {
    if (!existsSync(resolve(folder, 'index.html'))) throw new Error('build the page first: npm run build');
    started ??= Promise.all([serve(folder), launchBrowser()]).then(
      async ([served, browser]) => new Opener(served, browser, await newContext(browser)),
    );
    return started;
  }

  /** A clock belongs to a context, so later pages get a new one. */
  async pauseClock(page: Page): Promise<void> {
    this.context = await newContext(this.browser);
    await page.clock.pauseAt(new Date('2030-01-01T00:00:00Z'));
  }

  get url(): string {
    return this.served.url;
  }

  /**
   * Opens the page, and fails afterwards if the browser reported an error, a request to another host, a dialog, or an
   * injected script that has run (`globalThis.stranger`).
   */
  async onPage(
    hash: string,
    look: (page: Page) => Promise<void>,
    { width = 1280, height = 800, isMotionReduced = false, hasTouch = false, ...media }: OpenOptions = {},
  ): Promise<void> {
    const context = hasTouch ? await newContext(this.browser, { hasTouch }) : this.context;
    const page = await context.newPage();
    const devTools = await context.newCDPSession(page);
    await Promise.all([
      page.setViewportSize({ width, height }),
      page.emulateMedia({ reducedMotion: isMotionReduced ? 'reduce' : 'no-preference', ...media }),
      devTools.send('Storage.clearDataForOrigin', {
        origin: new URL(this.url).origin,
        storageTypes: 'local_storage',
      }),
    ]);
    page.setDefaultTimeout(20_000);
    const complaints: string[] = [];
    page.on('console', (message) => {
      if (['error', 'warning'].includes(message.type())) complaints.push(message.text());
    });
    page.on('pageerror', (error) => complaints.push(error.message));
    page.on('request', (request) => {
      if (!/^(data:|blob:)/.test(request.url()) && !request.url().startsWith(this.served.url))
        complaints.push(request.url());
    });
    page.on('dialog', (dialog) => {
      complaints.push(`dialog: ${dialog.message()}`);
      void dialog.dismiss();
    });
    try {
      await page.goto(this.served.url + hash);
      await shown(page);
      await look(page);
      if (await page.evaluate(() => 'stranger' in globalThis)) complaints.push('a script of a stranger ran');
    } catch (error) {
      if (complaints.length === 0) throw error;
      throw new Error(`the browser complains: ${complaints.join('; ')}`, { cause: error });
    } finally {
      await (page.context() === this.context ? page : page.context()).close();
    }
    if (complaints.length > 0) throw new Error(`the browser complains: ${complaints.join('; ')}`);
  }
}

/** Until a run is shown, and nothing is being computed or loaded. */
export const shown = async (page: Page | Frame): Promise<void> => {
  await page.waitForFunction(
    () =>
      document.querySelector('.lab :is(.transport, .cardPage, .logRoles, .numbers), figure iframe') !==
        null && document.querySelector('[aria-busy="true"], .waiting') === null,
    undefined,
    { timeout: 60_000 },
  );
};

/** Changes the address as a person does who follows a link on the same page, and waits for what it shows. */
export async function follow(page: Page, hash: string): Promise<void> {
  await page.evaluate(async (to) => {
    if (location.hash === to) return;
    await new Promise<void>((drawn) => {
      // The page hears of it first: it has been listening for longer.
      addEventListener('hashchange', () => requestAnimationFrame(() => setTimeout(drawn)), { once: true });
      location.hash = to;
    });
  }, hash);
  await shown(page);
}

/** Until signals, effects and the picture have been drawn. */
export const drawn = (page: Page): Promise<void> =>
  page.evaluate(() => new Promise<void>((done) => requestAnimationFrame(() => setTimeout(done))));

export const headline = (page: Page) => page.locator('#headline').textContent();
export const leaderOn = (page: Page) => page.locator('.verdict').getAttribute('data-leader');
export const digestOn = (page: Page) => page.locator('.lab').getAttribute('data-digest');
export const rowOn = async (page: Page) => Number(await page.locator('.transport').getAttribute('data-row'));
export const press = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).click();
export const openTab = (page: Page, name: string) => page.locator(`#tab-${name}`).click();
export const pictureOn = (page: Page) => page.locator('#picture').innerHTML();

/** A taller headline makes the picture's box smaller. One frame measures the box, and the next one draws. Needs a running clock. */
export async function fittedPictureOn(page: Page): Promise<string> {
  await drawn(page);
  await drawn(page);
  return pictureOn(page);
}

export const countersOn = (page: Page) =>
  page.evaluate(() => (globalThis as unknown as { zablabCounters(): Counters }).zablabCounters());

/** Needs all traffic. Rows far away come with their window: then it takes a little. */
export async function goTo(page: Page, row: number): Promise<void> {
  await page.locator('#scrubber').fill(String(row));
  await page.waitForFunction((wanted) => {
    const text = document.querySelector('#scrubber')?.getAttribute('aria-valuetext') ?? '';
    return Number(/\d+/.exec(text)?.[0]) === wanted;
  }, row);
}

/** The address, once it says this: it is written a little later. */
export async function addressWith(page: Page, part: string | RegExp): Promise<string> {
  await page.waitForURL(({ hash }) =>
    typeof part === 'string' ? hash.includes(part) : part.test(decodeURIComponent(hash.replaceAll('+', ' '))),
  );
  return new URL(page.url()).hash;
}

export async function openMenu(page: Page): Promise<void> {
  await page.locator('button.opens.menu').click();
  await page.locator('#preset').waitFor({ state: 'attached' });
}

/** Searches for a story, and chooses the last entry. */
export async function chooseStory(page: Page, words: string): Promise<void> {
  await page.locator('button.opens.story').click();
  await page.locator('.storyChoice input').fill(words);
  await page.locator('.storyChoice button').last().click();
}

/** The name of what has the focus. */
export const focusIn = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const at = document.activeElement;
    return at === null || at === document.body ? '' : (at.ariaLabel ?? at.textContent ?? at.tagName);
  });

/** Presses Tab until something of this name has the focus. */
export async function tabTo(page: Page, name: string): Promise<void> {
  for (let presses = 0; presses < 120; presses++) {
    if ((await focusIn(page)) === name) return;
    await page.keyboard.press('Tab');
  }
  throw new Error(`Tab does not come to ${name}`);
}

export async function pressByKeyboard(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name, exact: true }).first().waitFor();
  await tabTo(page, name);
  await page.keyboard.press('Enter');
}

/** Buttons are only at the leader, or at the server that is selected. */
export async function choose(page: Page, server: number): Promise<void> {
  await page.locator(`#picture [data-process="${server}"] .id`).click({ force: true });
}

/** @returns Each visible text whose letters are smaller than this many pixels, with its size. */
export const textsBelow = (page: Page, pixels: number): Promise<readonly string[]> =>
  page.evaluate((least) => {
    const found = new Set<string>();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const element = node.parentElement as Element;
      const isSeen = element.checkVisibility() && element.closest('.unseen, option') === null;
      if (!isSeen || node.textContent?.trim() === '' || element.getBoundingClientRect().width < 2) continue;
      const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
      const scale = matrix === null ? element.currentCSSZoom : Math.hypot(matrix.a, matrix.b);
      const size = scale * Number.parseFloat(getComputedStyle(element).fontSize);
      const name = element.closest('[class]')?.getAttribute('class');
      if (size < least - 0.05) found.add(`${element.tagName} in ${name}: ${size.toFixed(1)} px`);
    }
    return [...found];
  }, pixels);

/** The entries in the row of a server's log, such as `red committed`. */
export const entriesAt = (page: Page, server: number): Promise<readonly string[]> =>
  page
    .locator(`.logs [data-log="${server}"] .entry`)
    .evaluateAll((all) => all.map((one) => `${one.textContent} ${one.classList[1]}`));

/** The centre of a server in the window. */
async function centreOf(page: Page, server: number): Promise<Point> {
  const box = await page.locator(`#picture [data-process="${server}"] .body`).boundingBox();
  if (box === null) throw new Error(`server ${server} is not drawn`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** A line across the ring, from between two neighbours to between two others. */
export async function lineBetween(
  page: Page,
  from: Neighbours,
  to: Neighbours,
): Promise<readonly [Point, Point]> {
  const between = async ([one, other]: Neighbours): Promise<Point> => {
    const [a, b] = [await centreOf(page, one), await centreOf(page, other)];
    return { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
  };
  return [await between(from), await between(to)];
}

export async function dragCut(page: Page, from: Neighbours, to: Neighbours): Promise<void> {
  const [start, end] = await lineBetween(page, from, to);
  await page.mouse.move(start.x, start.y);
  await page.mouse.down();
  await page.mouse.move(end.x, end.y, { steps: 3 });
  await page.mouse.up();
}

/** Waits for a sentence below the picture. */
export async function captionSays(page: Page, text: string | RegExp): Promise<void> {
  await expect.poll(() => captionOn(page)).toMatch(text);
}

/** Both sentences below the picture. */
export const captionOn = async (page: Page): Promise<string> =>
  (await page.locator('.caption p').allTextContents()).join(' ').trim();
