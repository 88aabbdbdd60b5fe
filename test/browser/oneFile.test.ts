/** The page in one file, as `zablab view --export` writes it: opened from a disk, without a server or a network. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Browser } from 'playwright-core';
import { folderWith, zablab } from '../cli/terminal.ts';
import { follow, goTo, leaderOn, Opener, press, rowOn, shown } from './opener.ts';

const folder = folderWith({});
let browser: Browser;
beforeAll(async () => {
  ({ browser } = await Opener.start());
});
afterAll(() => folder.remove());

describe('a run in one file', () => {
  it('opens from a disk, runs, takes a fault, and saves a hand-in that opens elsewhere', async () => {
    const written = await zablab(['view', 'split-brain', '--export', 'split brain.html'], {
      directory: folder.path,
    });
    expect(written).toMatchObject({ code: 0, err: '' });
    expect(written.out).toMatch(/^split brain\.html \(\d+ kB\) opens in any browser/);
    const path = join(folder.path, 'split brain.html');
    expect(readFileSync(path).length).toBeLessThan(1_420_000);

    const page = await browser.newPage({ locale: 'en-US' });
    const complaints: string[] = [];
    page.on('pageerror', ({ message }) => complaints.push(message));
    page.on('console', (message) => {
      if (message.type() === 'error') complaints.push(message.text());
    });
    page.on('request', (request) => {
      if (!/^(?:file|blob|data):/.test(request.url())) complaints.push(request.url());
    });
    await page.goto(pathToFileURL(path).href);
    await shown(page);
    expect(await leaderOn(page)).toBe('5');
    await page.keyboard.press('End');
    await expect.poll(() => leaderOn(page)).toBe('4');
    await press(page, 'Tables');
    await page.locator('#tab-log').click(); // Its code is loaded later in the page of many files.
    await shown(page);
    await page.keyboard.press('4');
    await page.keyboard.press('c');
    await page.waitForFunction(() => location.hash.includes('kill+4'));
    await shown(page);
    await goTo(page, 0);
    expect(await rowOn(page)).toBe(0);

    await follow(page, '#lesson=try-four');
    await page.getByLabel('Server 4: Starts at (s)').fill('0.5');
    await page.getByText('Solved.', { exact: true }).waitFor();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      press(page, 'Save a file to hand in'),
    ]);
    const handedIn = join(folder.path, 'teacher', 'hand-in.html');
    await download.saveAs(handedIn);
    rmSync(path);
    await page.goto(pathToFileURL(handedIn).href);
    await page.getByText('Solved.', { exact: true }).waitFor();
    expect(await leaderOn(page)).toBe('4');
    expect(complaints).toEqual([]);
    await page.close();
  });
});
