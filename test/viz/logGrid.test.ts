/** The lined-up logs: their columns, their gaps, and what a synchronisation does to them. */
import { expect, it } from 'vitest';
import { zxidAsPair } from '../../model/zxid.ts';
import { replayOfRun, replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { logGridOf } from '../../viz/trace/logGrid.ts';
import { given } from '../support/given.ts';
import { runStory } from '../../viz/worker/runStory.ts';

/** `■` committed, `□` proposed, `✗` removed, `·` missing, `+` just received. */
function gridOf(story: string, line: string | null, hasSessions = false) {
  const { store, summary, lastRow } = replayOfStory(story);
  const i = line === null ? lastRow : given(summary.keys.findLast(({ id }) => id === line)).row;
  const at = { state: store.stateAfter(i), i, proposals: summary.proposals };
  const { columns, rows } = logGridOf(at, { columnsMax: 5, hasSessions, suspects: [] });
  const signs = { committed: '■', proposed: '□', truncated: '✗', missing: '·' };
  return {
    columns: columns.map(({ zxid, leftOut, proposal }) =>
      [leftOut > 0 ? `(${leftOut})` : '', zxidAsPair(zxid), proposal?.label || proposal?.purpose]
        .filter(Boolean)
        .join(' '),
    ),
    rows: rows.map(
      ({ cells, sync }) =>
        cells.map((cell) => (cell.isReceived ? '+' : signs[cell.standing ?? 'missing'])).join('') +
        (sync ?? ''),
    ),
  };
}

it('shows all three writes that a server has missed, and the DIFF that brings them', () => {
  const before = gridOf('resync-diff', 'line.syncDecided');
  expect(before.columns).toEqual(['(1) 1.2 before=1', '1.3 missed0=2', '1.4 missed1=2', '1.5 missed2=2']);
  expect([before.rows[0]?.slice(1, 4), before.rows[2]]).toEqual(['···', '■■■■']);
  expect(gridOf('resync-diff', null).rows).toEqual(['■+++DIFF', '■■■■', '■■■■']);
});

it('strikes out what a TRUNC removes', () => {
  expect(gridOf('resync-trunc', null).rows.slice(0, 2)).toEqual(['■✗TRUNC', '■·']);
});

it('of 700 entries shows where the logs part and where they end, and counts the others', () => {
  const { columns, rows } = gridOf('resync-snap', 'line.syncDecided');
  expect(columns).toEqual(expect.arrayContaining([expect.stringMatching(/1\.3$/), '1.4', '1.700']));
  const leftOut = columns.reduce((sum, text) => sum + Number(/\((\d+)\)/.exec(text)?.[1] ?? 0), 0);
  expect([leftOut + columns.length, rows[2]]).toEqual([700, '■■■■■']);
});

it('says of an entry without a value what it is', () => {
  expect(gridOf('one-write', null, true).columns).toEqual(['1.1 createSession', '1.2 x=1']);
});

it('shows each server its own entry where two leaders have used one zxid, and marks that', () => {
  const {
    store,
    summary,
    lastRow: i,
  } = replayOfRun(
    runStory({
      source: { kind: 'story', name: 'half-is-a-quorum' },
      seed: null,
      settings: {},
      interventions: ['1s write 2 /colour=red', '2s write 4 /colour=blue client 2'],
    }),
  );
  const { rows } = logGridOf(
    { state: store.stateAfter(i), i, proposals: summary.proposals },
    { columnsMax: 1, hasSessions: false, suspects: [{ servers: [2, 4], zxid: null }] },
  );
  expect(rows.map(({ cells: [cell] }) => `${cell?.proposal?.label}${cell?.isMarked ? '!' : ''}`)).toEqual([
    'red',
    'red!',
    'blue',
    'blue!',
  ]);
});

it('of two leaders, marks the one that lacks a committed write, and never the one that has proposed it', () => {
  const { store, summary, lastRow } = replayOfRun(
    runStory({
      source: { kind: 'story', name: 'half-is-a-quorum' },
      seed: null,
      settings: {},
      interventions: ['1s write 2 /colour=red'],
    }),
  );
  const marked = Array.from({ length: lastRow + 1 }, (_, i) => {
    const at = { state: store.stateAfter(i), i, proposals: summary.proposals };
    const suspects = [{ servers: [2, 4], zxid: null }];
    const { rows } = logGridOf(at, { columnsMax: 1, hasSessions: false, suspects });
    return rows.flatMap(({ server, cells: [cell] }) => (cell?.isMarked ? server : []));
  });
  expect(new Set(marked.flat())).toEqual(new Set([4]));
});

it('with two columns, keeps the place where the logs had parted, and the newest entry', () => {
  const { store, summary, lastRow: i } = replayOfStory('resync-diff');
  const at = { state: store.stateAfter(i), i, proposals: summary.proposals };
  const { columns } = logGridOf(at, { columnsMax: 2, hasSessions: false, suspects: [] });
  expect(columns).toMatchObject(
    ['missed0=2', 'missed2=2'].map((label) => ({ proposal: { label }, followsHidden: true })),
  );
});
