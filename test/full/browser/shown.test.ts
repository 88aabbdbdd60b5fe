/** What the page saves is what it shows, and what it shows is the same with and without its tables. */
import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { readStory, resolveScenario, runScenario } from '../../../api/index.ts';
import { storyToLink } from '../../../scenarios/story/link/storyLink.ts';
import {
  addressWith,
  captionOn,
  digestOn,
  Opener,
  openMenu,
  press,
  shown,
  TODAY,
} from '../../browser/opener.ts';
import { given } from '../../support/given.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

async function saved(page: Page, button: string) {
  const [download] = await Promise.all([
    page.waitForEvent('download', { timeout: 120_000 }),
    press(page, button),
  ]);
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

const paste = (page: Page, text: string, into = 'body'): Promise<void> =>
  page.locator(into).evaluate((target, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    target.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, text);

const letters = (text: string): string => text.replaceAll(/[^\p{L}\d]/gu, '');
const captionIn = (svg: string): string =>
  letters(given(/<title>(.*)<\/title>/s.exec(svg)?.[1]).replaceAll(/&#\d+;/g, ''));
const outlinesIn = (svg: string): readonly string[] =>
  [...svg.matchAll(/class="voters (\w+)"/g)].map(([, key]) => given(key));

const LOSES_WRITE = `zablab: 3
ensemble: { servers: 4, variants: [half-is-a-quorum] }
steps:
  - { at: 0s, start: all }
  - { at: 1s, partition: [[1, 3], [2, 4]] }
  - { at: 15s, write: { through: 4, path: /x, value: "1" } }
until: 16s
`;
const FAILURE = `#file=${storyToLink(readStory(LOSES_WRITE).scenario)}`;

it('each slide of a failure has the caption and the outlines of its step', async () => {
  await opener.onPage(
    FAILURE,
    async (page) => {
      await page.locator('.causeList').waitFor();
      const steps = Number(await page.locator('#steps').getAttribute('max'));
      const screens = [];
      for (let step = 1; step <= steps; step++) {
        await page.locator('#steps').fill(String(step));
        await page.locator(`#steps[aria-valuetext*="${step} "]`).waitFor();
        screens.push([
          letters(await captionOn(page)),
          outlinesIn(await page.locator('#picture').innerHTML()),
        ]);
      }
      await openMenu(page);
      const files = unzipSync((await saved(page, 'Save all steps for slides (ZIP)')).bytes);
      const slides = Object.entries(files).flatMap(([name, bytes]) =>
        name.endsWith('.svg') ? strFromU8(bytes) : [],
      );
      expect(slides.map((svg) => [captionIn(svg), outlinesIn(svg)])).toEqual(screens);
      expect(screens.at(-1)).toEqual([expect.stringContaining('wasanswered'), ['first', 'second']]);
      expect(String((await saved(page, 'Save the picture (SVG)')).bytes)).toBe(slides.at(-1));
      expect(slides.at(-1)).toContain('No server is in both');
    },
    { isMotionReduced: true },
  );
}, 240_000);

it('with the tables open, the caption names each harm', async () => {
  await opener.onPage(`${FAILURE}&tables=1`, async (page) => {
    await page.locator('.causeList button').last().click();
    await expect.poll(() => captionOn(page)).toContain('/x = 1 was answered');
  });
});

it.each(['', `&${TODAY}`])('the card of a bug names the release that runs: %s', async (release) => {
  await opener.onPage(`#story=zookeeper-3911${release}`, async (page) => {
    const simulated = /ZooKeeper [\d.]+/.exec(await page.locator('.simulated').innerText())?.[0];
    expect(await page.locator('.cause > .bug').innerText()).toContain(`the model of ${given(simulated)};`);
  });
});

it('a run that passes is saved as a story that passes, with its digest', async () => {
  await opener.onPage(`#story=fresh-five&do=8s+kill+3&format=3&${TODAY}`, async (page) => {
    await openMenu(page);
    const { bytes } = await saved(page, 'Save as a story (YAML)');
    await page.getByText('Saved as fresh-five.yaml. This story passes.').waitFor();
    const result = runScenario(resolveScenario(readStory(String(bytes)).scenario));
    expect(result).toMatchObject({ verdict: 'passed', digest: await digestOn(page) });
  });
});

const WITH_CASES = `zablab: 3
ensemble: { servers: 3 }
forEach: leader
steps: [{ at: 0s, start: all }, { at: 1s, kill: 2 }]
expect: [{ leader: 3 }]
until: 2s
`;

it('a pasted story opens; the reader chooses one of its cases, which the link keeps', async () => {
  await opener.onPage('', async (page) => {
    await paste(page, WITH_CASES);
    const choice = page.getByLabel('This story has 3 cases; 1 fails.');
    expect(await choice.inputValue()).toBe('1');
    const failing = await digestOn(page);
    await choice.selectOption('3');
    await expect.poll(() => digestOn(page)).not.toBe(failing);
    const digest = given(await digestOn(page));
    await addressWith(page, digest);
    await page.reload();
    await shown(page);
    expect([await choice.inputValue(), await digestOn(page)]).toEqual(['3', digest]);
    await openMenu(page);
    expect((await saved(page, 'Save as a story (YAML)')).name).toBe('pasted-3.yaml');
    await page.keyboard.press('Escape');
    await choice.selectOption('1');
    await expect.poll(() => digestOn(page)).toBe(failing);
  });
});

it('a pasted text that is no story is refused, and a field keeps what is pasted into it', async () => {
  await opener.onPage('#view=election&story=all-at-once', async (page) => {
    const digest = await digestOn(page);
    await paste(page, WITH_CASES, '.workbench input[inputmode=decimal] >> nth=0');
    await paste(page, 'zablab: 3\nensemble: { servers: 3 }\nsteps: [{ at: 1s, rol: all }]');
    await page
      .getByRole('alert')
      .getByText(/pasted:3:.*"roll"/)
      .waitFor();
    expect(await digestOn(page)).toBe(digest);
  });
});

it('a story that is pasted into Break a rule opens without the controls of that lesson', async () => {
  await opener.onPage('#lesson=break', async (page) => {
    await page.getByRole('button', { name: 'Find a failure' }).waitFor();
    await paste(page, LOSES_WRITE);
    await expect.poll(() => page.url()).toContain('file=');
    expect(page.url()).not.toContain('layers=');
  });
});
