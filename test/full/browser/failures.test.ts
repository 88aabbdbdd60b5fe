/** A bug of the museum and a recording: each opens on its damage. */
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { prepare, violationsHere } from '../../browser/access.ts';
import { follow, Opener, press, pressByKeyboard, shown } from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

/** The marked cells of the logs, each with its row and column. */
const markedOn = (page: Page): Promise<readonly string[]> =>
  page.locator('.logs td.marked').evaluateAll((cells: HTMLTableCellElement[]) =>
    cells.map((cell) => {
      const column = cell.closest('table')?.rows[0]?.cells[cell.cellIndex]?.querySelector('span');
      return `server ${cell.parentElement?.dataset['log']}, ${column?.textContent}`;
    }),
  );

it('the logs mark the entry that the headline is about', async () => {
  await opener.onPage('#story=zookeeper-3911', async (page) => {
    await expect.poll(() => markedOn(page)).toEqual(['server 1, 1.2']);
    await follow(page, '#story=zookeeper-4646');
    await expect.poll(() => markedOn(page)).toEqual(['server 2, 2.1']);
    await follow(page, '#story=zookeeper-1732');
    await expect.poll(() => markedOn(page)).toEqual(['server 2, 1.1']);
  });
});

it('both sides of a comparison draw and name their messages', async () => {
  await opener.onPage(
    '#story=fresh-five&do=6s+kill+3&beside=story&at=0',
    async (page) => {
      await page.locator('.comparison[aria-busy="false"]').waitFor();
      for (let step = 0; step < 3; step++) await press(page, 'Next');
      for (const side of await page.locator('.compared').all()) {
        await expect.poll(() => side.locator('.caption').textContent()).toContain('A vote for 2 reaches 1');
        await side.locator('svg').getByText('vote for 2').waitFor();
      }
    },
    { isMotionReduced: true },
  );
});

it('the tab Why says what keeps servers from serving', async () => {
  await opener.onPage(
    '#story=election&do=5s+blockPort+all+election&do=10s+kill+3&preset=lab&tab=why',
    async (page) => {
      await page.keyboard.press('End');
      await page.locator('#waits').getByText('2 cannot reach 1 on the election port').waitFor();
    },
  );
});

it('a card opens on the damage, and "Run with the fix" ends in a verdict', async () => {
  await opener.onPage(
    '',
    async (page) => {
      await pressByKeyboard(page, 'Bugs');
      await pressByKeyboard(page, 'The history is acknowledged from memory');
      await page
        .locator('.causeList')
        .getByText('Server 1 accepts leader 2 before 1.2 (x=1) is on its disk', { exact: true })
        .waitFor();
      await page.getByRole('link', { name: 'ZOOKEEPER-3911' }).waitFor();
      await page.getByText('Details').click();
      await page.locator('section.cause').getByText('No, it is logged only after UPTODATE.').waitFor();
      await pressByKeyboard(page, 'Run with the fix');
      await page.getByRole('heading', { name: '✓ With the fix, the same story passes' }).waitFor();
      await shown(page);
      expect(
        (await page.locator('.compared :is(p, b).outcome').allTextContents()).map((text) => text[0]),
      ).toEqual(['✗', '✓']);
      await prepare(page);
      expect(await violationsHere(page)).toEqual([]);
      await page.goBack();
      await page.getByRole('button', { name: 'Run with the fix' }).waitFor();

      await page.setViewportSize({ width: 390, height: 664 });
      await press(page, 'Bugs');
      await page.getByRole('listitem').filter({ hasText: 'ZOOKEEPER-1653' }).getByRole('button').click();
      await page.locator('#breachTitle').getByText('A crash prevents the next start').waitFor();
      expect(await page.evaluate(() => scrollY)).toBe(0);
    },
    { isMotionReduced: true },
  );
});

it('a recording that is dropped opens at the lost session, with a track for each session; the timeline zooms', async () => {
  const text = readFileSync(new URL('../../apps/serve/night.ndjson', import.meta.url), 'utf8');
  await opener.onPage('#story=one-write', async (page) => {
    await page.evaluate((content) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([content], 'night.ndjson'));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    }, text);
    await page.getByRole('heading', { name: /lost its session at/ }).waitFor();
    await shown(page);
    await press(page, 'Tables');
    await expect.poll(() => page.locator('[data-track^="c"]').count()).toBeGreaterThan(0);
    const labels = () => page.locator('.mapTime').allTextContents();
    const whole = await labels();
    await pressByKeyboard(page, 'Zoom the timeline in');
    await expect.poll(labels).not.toEqual(whole);
    await press(page, 'Zoom the timeline out');
    await expect.poll(labels).toEqual(whole);
  });
});
