/** Votes, logs and znodes on the page: what they show is computed in Node; they are used with the keyboard, and with a pointer. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { zxidAsPair } from '../../../model/zxid.ts';
import { logGridOf } from '../../../viz/trace/logGrid.ts';
import { known, rowAt } from '../../../viz/trace/rows.ts';
import { votesView } from '../../../viz/tables/votes/votesView.ts';
import { english } from '../../../tools/generate/gallery/allWords.ts';
import { prepare, violationsHere } from '../../browser/access.ts';
import { digestOf, replayAt } from '../../browser/inNode.ts';
import {
  addressWith,
  digestOn,
  drawn,
  entriesAt,
  Opener,
  press,
  rowOn,
  shown,
  TODAY,
} from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

const { votes, captions, data, faults } = english.rooms;

const textsOf = (page: Page, selector: string): Promise<readonly string[]> =>
  page.locator(selector).allTextContents();

it('votes: a press on a server selects it, and its last comparison is shown and can be gone to', async () => {
  const hash = '#story=weights&at=842&tab=votes';
  const { store } = replayAt(hash);
  await opener.onPage(hash, async (page) => {
    const state = store.stateAfter(842);
    const { rows } = votesView(state, 4);
    await page.locator('.voteTable').getByRole('button', { name: /^4/ }).click();
    await addressWith(page, 'sel=s4');
    expect(await textsOf(page, '.voteTable tbody .leader')).toEqual(
      rows.map(({ vote }) => String(vote?.leader ?? '')),
    );
    await page.getByRole('button', { name: votes.toComparison }).click();
    await drawn(page);
    expect(await rowOn(page)).toBe(state.servers.find(({ id }) => id === 4)?.compared?.row);
    const row = known(rowAt(store, await rowOn(page)));
    expect([row.kind, row.node]).toEqual(['voteCompared', 4]);
  });
});

it('logs: every cell says what it is, and an entry that was truncated is missing on the other servers', async () => {
  const hash = '#story=old-leader-truncated&tab=log';
  const { store, lastRow, summary } = replayAt(hash);
  const { columns, rows } = logGridOf(
    { state: store.stateAfter(lastRow), i: lastRow, proposals: summary.proposals },
    { columnsMax: 24, hasSessions: true, suspects: [] },
  );
  const lost = columns.findIndex(({ zxid }) => zxidAsPair(zxid) === '1.3');
  expect(rows.map(({ cells }) => cells[lost]?.standing)).toEqual([null, null, 'truncated']);
  await opener.onPage(hash, async (page) => {
    const logs = page.getByRole('group', { name: captions.logs, exact: true });
    expect(await logs.locator('thead th.zxid > span').allTextContents()).toEqual(
      columns.map(({ zxid }) => zxidAsPair(zxid)),
    );
    for (const { server, cells } of rows)
      expect(await textsOf(page, `.logs [data-log="${server}"] td:not(.gap)`)).toEqual(
        cells.map(
          ({ standing }) =>
            expect.stringContaining(
              standing === null ? captions.missing : captions.standings[standing],
            ) as string,
        ),
      );
    expect(await entriesAt(page, 3)).toContain(`${columns[lost]?.proposal?.label} truncated`);
  });
});

it('a stale replica shows the old value; a znode that is created by click appears on every server', async () => {
  const { summary } = replayAt('#story=stale-read');
  const answers = summary.keys.filter(({ id }) => id === 'told.requestAnswered');
  // alice creates, alice writes, bob reads the old value.
  const read = answers[2]?.row ?? 0;
  await opener.onPage(`#story=stale-read&tab=data&at=${read}&${TODAY}`, async (page) => {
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
