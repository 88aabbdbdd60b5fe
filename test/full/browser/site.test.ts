/** The site of `npm run site`, served from a sub-folder. The first build installs the generator. */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { capsuleToLink } from '../../../search/capsule/link.ts';
import { launchBrowser } from '../../../bench/browser/launch.ts';
import { type Served, serve } from '../../../bench/browser/serve.ts';
import { deadLinksIn } from '../../../site/deadLinks.ts';
import { storiesIn } from '../../../site/stories.ts';
import { prepare, violationsHere } from '../../browser/access.ts';
import { digestOn, shown } from '../../browser/opener.ts';
import { capsuleNamed } from '../../search/capsules/capsules.ts';
import { oneIn } from '../../support/amount.ts';

const node = (...words: string[]) => promisify(execFile)(process.execPath, words);
const scratch = mkdtempSync(join(tmpdir(), 'zablab-site-test-'));
let served: Served;
let browser: Browser;

beforeAll(async () => {
  await node('site/build.ts');
  // So the site is in the sub-folder `site/dist/`.
  [served, browser] = await Promise.all([serve('.'), launchBrowser()]);
}, 900_000);

afterAll(async () => {
  rmSync(scratch, { recursive: true });
  served?.close();
  await browser?.close();
});

/** Fails also for an error in the console, a missing file, or a request that leaves the site. */
async function onSite(
  path: string,
  look: (page: Page) => Promise<void>,
  width = 1_280,
  colorScheme: 'light' | 'dark' = 'light',
): Promise<void> {
  const root = `${served.url}site/dist/`;
  const page = await browser.newPage({
    viewport: { width, height: 800 },
    colorScheme,
    locale: 'en-US',
    reducedMotion: 'reduce',
  });
  const complaints: string[] = [];
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) complaints.push(message.text());
  });
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('request', (request) => {
    if (request.url().startsWith('http') && !request.url().startsWith(root)) complaints.push(request.url());
  });
  page.on('response', (response) => {
    if (response.status() >= 400) complaints.push(response.url());
  });
  try {
    await page.goto(root + path);
    // Until Vue has taken over the page.
    if (path.startsWith('manual/'))
      await page.waitForFunction(() => '__vue_app__' in (document.querySelector('#app') ?? {}));
    await look(page);
    expect(complaints).toEqual([]);
  } finally {
    await page.close();
  }
}

const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).first();
const languageIs = (page: Page, lang: string) => page.locator(`html[lang="${lang}"]`).waitFor();

async function digestOf(...words: string[]): Promise<string> {
  const { stdout } = await node('dist/bin/main.cjs', 'run', ...words, '--json').catch(
    (failed: { stdout: string }) => failed,
  );
  return (JSON.parse(stdout) as { digest: string }).digest;
}

it.each(
  oneIn(2, [
    ['index.html', 1_280, 'light'],
    ['index.html', 375, 'dark'],
    ['docs/guides/zab.html', 375, 'light'],
    ['docs/reference/glossary.html', 375, 'light'],
    ['docs/tutorials/invariant.html', 1_280, 'dark'],
    ['docs/zh-CN/index.html', 375, 'light'],
    ['docs/examples/ci/github.yml.html', 375, 'dark'],
  ] as const),
)('%s fits %i px, and is accessible in %s', (path, width, scheme) =>
  onSite(
    `manual/${path}`,
    async (page) => {
      expect(await page.locator('html.dark').count()).toBe(scheme === 'dark' ? 1 : 0);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
      await page.waitForFunction(() => [...document.images].every(({ naturalWidth }) => naturalWidth > 0));
      await prepare(page);
      expect(await violationsHere(page)).toEqual([]);
    },
    width,
    scheme,
  ),
);

it('has the contents of the two READMEs as its sidebar', () =>
  onSite('manual/', async (page) => {
    const table = ['README.md', 'docs/README.md']
      .map((readme) => readFileSync(readme, 'utf8').split('\n## Contents\n\n')[1]?.split('\n\n')[0])
      .join('');
    const listed = [...table.matchAll(/\[(.+?)\]\(/g)].map(([, text]) => text);
    expect(await page.locator('.VPSidebar a').allInnerTexts()).toEqual(listed);
  }));

it.each([
  ['manual/', 'canary'],
  ['manual/', '金丝雀'],
  ['manual/docs/zh-CN/', '脑裂'],
])('the search of %s finds %s', (path, word) =>
  onSite(path, async (page) => {
    await page.locator('.VPNavBarSearch button').click();
    await page.locator('#localsearch-input').fill(word);
    await page.locator('.VPLocalSearchBox a.result').first().click();
    await page.locator('.VPLocalSearchBox').waitFor({ state: 'detached' });
    await page.locator('.vp-doc', { hasText: word }).waitFor();
  }),
);

it('switches the language, and leads to the article and the player and back', () =>
  onSite('manual/docs/tutorials/election.html', async (page) => {
    await page.locator('.VPNavBarTranslations button').hover();
    await link(page, '中文').click();
    await languageIs(page, 'zh-CN');
    expect(page.url()).toMatch(/manual\/docs\/zh-CN\/tutorials\/election\.html$/);
    await link(page, '在播放器中打开').waitFor();
    await link(page, '文章').click();
    await page.waitForURL(/dist\/article\.zh-CN\.html$/);
    await link(page, '手册').click();
    await page.waitForURL(/manual\/docs\/zh-CN\//);
    await link(page, '播放器').click();
    await shown(page);
    await languageIs(page, 'zh-CN');
    await link(page, 'Manual').click();
    await languageIs(page, 'en');
  }));

it.each(
  oneIn(2, [
    ['manual/docs/tutorials/election.html', 'sh', 'zablab run fresh-five'],
    ['manual/docs/reference/stories.html', 'yaml', 'zablab: 3'],
  ]),
)('a story of %s in a block of %s plays the run of the terminal', (path, language, text) =>
  onSite(path, async (page) => {
    const block = page.locator(`div.language-${language}`, { hasText: text }).first();
    const code = await block.locator('code').innerText();
    const file = join(scratch, 'story.yaml');
    writeFileSync(file, code);
    await block.locator('+ .player a').first().click();
    await shown(page);
    expect(await digestOn(page)).toBe(await digestOf(language === 'sh' ? 'fresh-five' : file));
  }),
);

it('embeds the player in the guide to ZAB', () =>
  onSite('manual/docs/guides/zab.html', async (page) => {
    const frame = page.locator('.player iframe').first();
    await frame.scrollIntoViewIfNeeded();
    await frame.contentFrame().locator('.embed .caption').waitFor();
    expect(await frame.contentFrame().locator('#manual').isVisible()).toBe(false);
  }));

it('opens a link to a failure at its root, as the page alone does', async () => {
  const hash = `#run=${capsuleToLink(capsuleNamed('half-is-a-quorum'))}`;
  const alone = await browser.newPage({ locale: 'en-US' });
  await alone.goto(`${served.url}dist/page/${hash}`);
  await shown(alone);
  await onSite(hash, async (page) => {
    await shown(page);
    expect(await page.locator('.notice[role="alert"]:not(.drift):not([hidden])').count()).toBe(0);
    expect(await digestOn(page)).toBe(await digestOn(alone));
  });
  await alone.close();
});

it("passes a command's changes to the player, and has no link for the reader's own file", () => {
  const code =
    'zablab run fresh-five --seed 2 --long \\\n  --do "3s partition 1,2|3,4,5" # why\nzablab run own.yaml\n';
  expect(storiesIn(code, 'sh').map(({ parameters }) => Object.fromEntries(parameters))).toMatchObject([
    { story: 'fresh-five', seed: '2', do: '3s partition 1,2|3,4,5' },
  ]);
});

it('finds dead links', () => {
  const folder = join(scratch, 'dead');
  mkdirSync(folder);
  const html = '<h1 id="a"><a href="./#a"><a href="#b"><a href="no.html"><img src="no.svg">';
  writeFileSync(join(folder, 'index.html'), html);
  expect(deadLinksIn(folder)).toEqual(['index.html: #b', 'index.html: no.html', 'index.html: no.svg']);
});
