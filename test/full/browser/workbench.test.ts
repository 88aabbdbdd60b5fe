/** The workbench, as a teacher uses it. */
import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { digestOf } from '../../browser/inNode.ts';
import {
  addressWith,
  digestOn,
  leaderOn,
  Opener,
  press,
  pressByKeyboard,
  shown,
  tabTo,
} from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

const decidedOn = (page: Page) => page.locator('.electionLadder').getAttribute('data-decided');

async function saved(page: Page, button: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return readFile(await download.path(), 'utf8');
}

it('"zxids 8, 8, 8, 7, 7; 3 and 5 are down; who leads?" is posed by keyboard, asked, answered and saved', async () => {
  await opener.onPage(
    '',
    async (page) => {
      await pressByKeyboard(page, 'Experiment');
      await page.locator('.workbench').waitFor();
      for (const [at, zxid] of [8, 8, 8, 7, 7].entries()) {
        const server = `Server ${at + 1}`;
        await tabTo(page, `${server}: running`);
        if (at === 2 || at === 4) await page.keyboard.press('Space');
        await tabTo(page, `${server}: Last zxid`);
        await page.keyboard.type(String(zxid));
      }
      const hash = await addressWith(page, 'zxid.5=7');
      await shown(page);
      expect([await leaderOn(page), await decidedOn(page), await digestOn(page)]).toEqual([
        '2',
        'sid',
        digestOf(hash),
      ]);

      await page.getByLabel('Server 1: Last zxid').fill('3.1');
      await page.getByLabel('Server 1: Epoch').fill('1');
      await page.getByRole('alert').getByText('server 1 cannot be in epoch 1 with zxid 3.1').waitFor();
      await page.getByLabel('Server 1: Epoch').fill('3');
      await expect.poll(() => decidedOn(page)).toBe('peerEpoch');

      await press(page, 'Save');
      expect(await saved(page, 'Save the picture (SVG)')).toMatch(/^<svg.*>zxid 3\.1</s);
      expect(await saved(page, 'Save as a story (YAML)')).toContain('3.1');
      expect(await saved(page, 'Save as one HTML file')).toMatch(
        /name="zablab-address" content="[^"]*zxid\.1=3\.1/,
      );
      await page.keyboard.press('Escape');

      await press(page, 'Ask the class');
      await page.getByText('Which server leads first?').waitFor();
      expect([await leaderOn(page), await page.locator('.electionLadder').count()]).toEqual(['', 0]);
      await press(page, '2');
      await press(page, 'Skip');
      await page.getByText('2 has an earlier epoch than 1.').waitFor();
      expect(await decidedOn(page)).toBe('peerEpoch');
    },
    { isMotionReduced: true },
  );
});

it('a case is set as homework, and the link that a student hands in shows question, answer and verdict', async () => {
  const options = { isMotionReduced: true };
  const links = { set: '', handedIn: '' };
  const hashIn = async (page: Page, label: string) => new URL(await page.getByLabel(label).inputValue()).hash;
  await opener.onPage(
    '#view=election&story=all-at-once',
    async (page) => {
      await page.getByLabel('Server 2: Last zxid').fill('8');
      await addressWith(page, 'zxid.2=8');
      await shown(page);
      expect(await leaderOn(page)).toBe('2');
      await pressByKeyboard(page, 'Set as homework');
      links.set = await hashIn(page, 'Link for students');
    },
    options,
  );
  await opener.onPage(
    links.set,
    async (page) => {
      await page.getByText('Which server leads first?').waitFor();
      expect([await leaderOn(page), await page.getByLabel('Link to hand in').count()]).toEqual(['', 0]);
      await pressByKeyboard(page, '5');
      await pressByKeyboard(page, 'Skip');
      await page.getByLabel('Link to hand in').waitFor();
      // The first answer counts.
      await page.keyboard.press('Home');
      await page.getByText('You said:').waitFor();
      expect(await page.getByRole('button', { name: '2', exact: true }).count()).toBe(0);
      await pressByKeyboard(page, 'Continue');
      await pressByKeyboard(page, 'Skip');
      links.handedIn = await hashIn(page, 'Link to hand in');
    },
    options,
  );
  await opener.onPage(links.handedIn, async (page) => {
    expect(await page.locator('.reply.wrong p').allTextContents()).toEqual([
      'Which server leads first?',
      'You said: 5. ✗ Not quite. The answer: 2. 5 has an older zxid than 2.',
    ]);
    expect([await leaderOn(page), await digestOn(page)]).toEqual(['2', digestOf(links.set)]);
  });
});

it('draws an example for a rung without its winner, and adds and removes servers', async () => {
  await opener.onPage('#view=election&story=all-at-once', async (page) => {
    await press(page, 'Random example');
    await addressWith(page, 'zxid.');
    await shown(page);
    expect([await leaderOn(page), await page.locator('.electionLadder[data-decided]').count()]).toEqual([
      '',
      0,
    ]);
    await page.keyboard.press('End');
    await expect.poll(() => decidedOn(page)).toBe('zxid');
    await press(page, 'Reset');
    await press(page, 'Add an observer');
    await page.locator('#picture [data-process="6"]').waitFor();
    await press(page, 'Remove server 5');
    await expect.poll(() => leaderOn(page)).toBe('4');
    for (const server of [1, 2]) await page.getByLabel(`Server ${server}: running`).click();
    await page.getByText('4 has the best vote so far, but a leader needs').waitFor();
    expect(await decidedOn(page)).toBeNull();
    await page.getByLabel('Server 2: running').click();
    await addressWith(page, /^(?!.*start\.2).*start\.1=never/);
  });
});

it('what is typed replaces the text of a field, also if a run has changed that text since it got the focus', async () => {
  await opener.onPage('#view=election&story=all-at-once', async (page) => {
    // In one task, so that the run ends after the focus has moved on.
    await page.getByLabel('Server 1: Last zxid').evaluate((zxid: HTMLInputElement) => {
      zxid.value = '3.1';
      zxid.dispatchEvent(new Event('input'));
      document.querySelector<HTMLElement>('[aria-label="Server 1: Epoch"]')?.focus();
    });
    const epoch = page.getByLabel('Server 1: Epoch');
    await expect.poll(() => epoch.inputValue(), { timeout: 20_000 }).toBe('3');
    await page.keyboard.type('12');
    expect(await epoch.inputValue()).toBe('12');
  });
});
