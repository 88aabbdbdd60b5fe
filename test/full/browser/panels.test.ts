/** Votes, logs and znodes on the page: what they show is computed in Node; they are used with the keyboard, and with a pointer. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { known, rowAt } from '../../../viz/trace/rows.ts';
import { logView, zxidOf } from '../../../viz/tables/log/logView.ts';
import { cellText } from '../../../viz/tables/log/cellText.ts';
import { votesView } from '../../../viz/tables/votes/votesView.ts';
import { english } from '../../../tools/generate/gallery/allWords.ts';
import { prepare, violationsHere } from '../../browser/access.ts';
import { digestOf, replayAt } from '../../browser/inNode.ts';
import { addressWith, digestOn, drawn, Opener, press, rowOn, shown } from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

const { votes, log, data, faults } = english.rooms;

const textsOf = (page: Page, selector: string): Promise<readonly string[]> =>
  page.locator(selector).allTextContents();

it('votes: a press on a server selects it, and its last comparison is shown and can be gone to', async () => {
  const hash = '#story=weights&at=842&tab=votes';
  const { store, summary } = replayAt(hash);
  await opener.onPage(hash, async (page) => {
    const view = votesView(store.stateAfter(842), summary.cast.config, 4);
    await page.getByRole('button', { name: /^4/ }).click();
    await drawn(page);
    const { ladder, rows } = view;
    expect(ladder?.decidedBy).toBe('weight0');
    expect(await page.locator('.ladder caption').textContent()).toBe(
      votes.ladderOf({ server: 4, from: ladder?.from ?? 0 }),
    );
    const rungs = ladder?.rungs.map(({ standing }) => standing) ?? [];
    expect(await textsOf(page, '.ladder .notLookedAt .result')).toEqual(
      rungs.filter((standing) => standing === 'notLookedAt').map(() => votes.standings.notLookedAt),
    );
    expect(await textsOf(page, '.voteTable tbody .leader')).toEqual(
      rows.map(({ vote }) => String(vote?.leader ?? '')),
    );
    await page.getByRole('button', { name: votes.toComparison }).click();
    await drawn(page);
    expect(await rowOn(page)).toBe(ladder?.row);
    await page.getByRole('button', { name: votes.next({ server: 4 }) }).click();
    await drawn(page);
    const row = known(rowAt(store, await rowOn(page)));
    expect([row.kind, row.node]).toEqual(['voteCompared', 4]);
  });
});

it('logs: every cell says what it is; arrow keys go from cell to cell, and a cut one leads to the row that cut it', async () => {
  const hash = '#story=old-leader-truncated&tab=log';
  const { store, lastRow } = replayAt(hash);
  const view = logView(store.stateAfter(lastRow), zxidOf(rowAt(store, lastRow)));
  const labels = view.rows.flatMap(({ cells }) =>
    cells.map((cell) => (cell === null ? '' : cellText(cell, english))),
  );
  const cutAt = view.rows.at(-1)?.cells.at(-1)?.cutAt;
  await opener.onPage(hash, async (page) => {
    const cells = page.locator('[data-cell]');
    expect(await cells.evaluateAll((all) => all.map((cell) => cell.getAttribute('aria-label')))).toEqual(
      labels,
    );
    await page.locator('[data-cell][tabindex="0"]').focus();
    for (const key of ['Home', 'End', 'ArrowDown', 'ArrowDown']) await page.keyboard.press(key);
    expect(await page.evaluate(() => document.activeElement?.getAttribute('aria-label'))).toBe(
      log.states.cut,
    );
    expect(await rowOn(page)).toBe(lastRow);
    await page.getByRole('button', { name: log.toCut }).click();
    await drawn(page);
    expect(await rowOn(page)).toBe(cutAt);
    await page.getByRole('button', { name: log.hex }).click();
    expect(await page.locator('.pickedCell').textContent()).toContain('0x100000003');
  });
});

it('a stale replica shows the old value; a znode that is created by click appears on every server', async () => {
  const { summary } = replayAt('#story=stale-read');
  const answers = summary.keys.filter(({ id }) => id === 'told.requestAnswered');
  // alice creates, alice writes, bob reads the old value.
  const read = answers[2]?.row ?? 0;
  await opener.onPage(`#story=stale-read&tab=data&at=${read}`, async (page) => {
    const tree = page.getByRole('treegrid', { name: data.tree });
    const cellsOf = async (name: string) =>
      (await tree.getByRole('row').filter({ hasText: name }).locator('.cell').allInnerTexts()).map(
        (text) => text.split('\n')[0],
      );
    expect(await cellsOf('config')).toEqual(['old', 'new', 'new']);
    await tree.focus();
    await page.keyboard.press('ArrowDown');
    const details = page.getByRole('region', { name: data.details({ path: '/config' }) });
    await details.getByText('Server 1: old').waitFor();
    await prepare(page);
    expect(await violationsHere(page)).toEqual([]);

    await page.locator('#picture [data-process="3"]').click();
    await page.locator('button.opens.request').click();
    await page.getByLabel(faults.path, { exact: true }).fill('/lock');
    await press(page, faults.requests.create);
    const hash = await addressWith(page, /do=\S+ create \/lock=1 through 3 by carol/);
    await shown(page);
    expect(await digestOn(page)).toBe(digestOf(hash));
    await page.keyboard.press('End');
    await tree.getByText('lock', { exact: true }).waitFor();
    expect(await cellsOf('lock')).toEqual(['1', '1', '1']);
    await page.locator('#picture .client .name', { hasText: 'carol' }).waitFor();
  });
});
