/** The panel Data shows what the servers have: trees side by side, sessions, watches. */
import { describe, expect, it } from 'vitest';
import { applyToTree, emptyTree, type Tree } from '../../model/server/database/tree.ts';
import { asServer, makeZxid, recordOf, znodesOf, zxidAsPair } from '../../model/index.ts';
import { dataText } from '../../viz/tables/data/dataText.ts';
import type { Inspection, InspectionAsked, NodeLine } from '../../viz/trace/inspection.ts';
import { nodeTexts } from '../../viz/tables/data/nodeTexts.ts';
import { treeStep } from '../../viz/tables/data/treeStep.ts';
import { kindAt } from '../../viz/trace/columns.ts';
import type { ExecutedRun } from '../../viz/worker/executeWith.ts';
import { inspect } from '../../viz/worker/inspect/inspect.ts';
import { linesOf } from '../../viz/worker/inspect/lines.ts';
import { runStory } from '../../viz/worker/runStory.ts';
import { chinese, english } from '../../tools/generate/gallery/allWords.ts';

const runOf = (name: string, interventions: readonly string[] = []): ExecutedRun =>
  runStory({ source: { kind: 'story', name }, seed: null, settings: {}, interventions });

const asked: InspectionAsked = { digest: '', row: 0, open: ['/'], first: 0, end: 50, picked: null };

function inspected(
  { recording, summary }: ExecutedRun,
  row: number,
  changes: Partial<InspectionAsked> = {},
): Inspection {
  const run = recording.runAfter(row);
  if (run === null) throw new Error(`the run has no row ${row}`);
  const ids = summary.cast.servers.map(({ id }) => id);
  return inspect(run, ids, { ...asked, row, ...changes });
}

/** Rows of this kind, in their order. */
const rowsOf = ({ columns }: ExecutedRun, kind: string): readonly number[] =>
  Array.from({ length: columns.length }, (_, row) => row).filter((row) => kindAt(columns, row) === kind);

/** What each server has at a path: its data; null: nothing. */
const dataAt = ({ lines }: Inspection, key: string): readonly (string | null)[] | undefined =>
  lines.find((line) => line.key === key)?.cells.map((cell) => cell?.data ?? null);

describe('a stale replica', () => {
  const stale = runOf('stale-read');
  // alice creates, alice writes, bob reads the old value.
  const [, , read = -1] = rowsOf(stale, 'requestAnswered');

  it('has the old data beside the new, and lacks the transaction that wrote it', () => {
    const now = inspected(stale, read, { picked: '/config' });
    expect(dataAt(now, '/config')).toEqual(['old', 'new', 'new']);
    expect(now.lines.map(({ key, cells }) => [key, cells.map((cell) => cell?.isDifferent)])).toEqual([
      ['/', [false, false, false]],
      ['/config', [true, false, false]],
      ['/zookeeper', [false, false, false]],
    ]);
    expect(now.servers.map(({ id, lacks }) => [id, lacks === null ? null : zxidAsPair(lacks.last)])).toEqual([
      [1, '1.4'],
      [2, null],
      [3, null],
    ]);
    const closed = inspected(stale, read, { open: [] });
    expect(closed.lines.map(({ key, differsBelow }) => [key, differsBelow])).toEqual([['/', [1]]]);
  });

  it.each([
    [english, 'Data', 'persistent: stays until it is deleted'],
    [chinese, '数据', '持久：直到被删除'],
  ])('has its own version in the fields of the znode', (words, label, kind) => {
    const own = words.rooms.data;
    const texts = nodeTexts(inspected(stale, read, { picked: '/config' }), own, () => null);
    const valuesOf = (name: string) => texts.find((field) => field.name === name)?.values;
    expect(own.fields.data).toBe(label);
    expect(valuesOf('data')).toEqual([
      { text: 'old', servers: [1] },
      { text: 'new', servers: [2, 3] },
    ]);
    expect(valuesOf('version')?.map(({ text }) => text)).toEqual(['0', '1']);
    expect(valuesOf('kind')).toEqual([{ text: kind, servers: [1, 2, 3] }]);
  });

  it('is the same whichever rows were looked at before', () => {
    const rows = [read, 5, stale.columns.length - 1, read + 1, read, 900, 3];
    const forwards = rows.toSorted((a, b) => a - b).map((row) => [row, inspected(runOf('stale-read'), row)]);
    const known = new Map(forwards as [number, Inspection][]);
    for (const row of rows) expect(inspected(stale, row), `row ${row}`).toEqual(known.get(row));
  });
});

describe('sessions and watches', () => {
  const dead = runOf('dead-client');

  it('a dead client keeps its ephemeral until the moment that is shown', () => {
    const [killed = -1] = rowsOf(dead, 'kill');
    const [expired = -1] = rowsOf(dead, 'sessionExpired');
    const { sessions, lines } = inspected(dead, killed + 1);
    const holder = sessions.items.find(({ ephemerals }) => ephemerals.items.includes('/lock'));
    expect(lines.find(({ key }) => key === '/lock')?.lifetime).toBe('ephemeral');
    const { times } = dead.columns;
    const leftMs = ((times[expired] ?? 0) - (times[killed + 1] ?? 0)) / 1_000;
    expect(Math.abs((holder?.expiresInMs ?? 0) - leftMs)).toBeLessThanOrEqual(1);
    expect(dataAt(inspected(dead, dead.columns.length - 1), '/lock')).toHaveLength(3);
  });

  it('a watch belongs to the client that has set it, and is gone once it has fired', () => {
    const once = runOf('watch-once');
    const [fired = -1] = rowsOf(once, 'watchFired');
    const kinds = (row: number) => inspected(once, row).watches.items.map(({ path, kind }) => [path, kind]);
    expect(kinds(fired - 60)).toEqual([
      ['/config', 'data'],
      ['/config', 'persistent'],
    ]);
    expect(kinds(once.columns.length - 1)).toEqual([['/config', 'persistent']]);
  });
});

it('two leaders at once have trees of which neither is the beginning of the other', () => {
  const split = runOf('half-is-a-quorum', ['3s write 2 /x=a', '3s write 4 /x=b']);
  const now = inspected(split, split.columns.length - 1);
  expect(new Set(dataAt(now, '/x'))).toEqual(new Set(['a', 'b']));
  expect(now.servers.some(({ hasAlone }) => hasAlone !== null)).toBe(true);
});

describe('a long list', () => {
  const CHILDREN = 5_000;
  const created = (tree: Tree, zxid: number, path: string, parentCreations: number): Tree => {
    const body = { type: 'create', path, data: null, acl: [], isEphemeral: false, parentCreations } as const;
    return applyToTree(
      tree,
      recordOf(makeZxid(1, zxid), 1, { type: 'service', session: 's', timeMs: 0, body }),
    );
  };
  let tree = created(emptyTree(), 1, '/jobs', 2);
  for (let job = 0; job < CHILDREN; job++)
    tree = created(tree, job + 2, `/jobs/${String(job).padStart(5, '0')}`, job + 1);
  const linesIn = (open: readonly string[], first: number, end: number) =>
    linesOf([{ id: 1, tree, changed: new Set() }], tree, { open, first, end });

  it('is counted whole, and read only where it is seen', () => {
    expect(znodesOf(tree).nodes.size).toBe(CHILDREN + 5);
    const { count, lines } = linesIn(['/', '/jobs'], 4_000, 4_003);
    expect(count).toBe(1 + 2 + CHILDREN);
    expect(lines.map(({ key, level }) => [key, level])).toEqual([
      ['/jobs/03998', 3],
      ['/jobs/03999', 3],
      ['/jobs/04000', 3],
    ]);
    expect(linesIn(['/'], 0, 10).lines.map(({ name, children }) => [name, children])).toEqual([
      ['/', 2],
      ['jobs', CHILDREN],
      ['zookeeper', 2],
    ]);
  });

  it('continues after an open child', () => {
    const all = linesIn(['/', '/jobs', '/zookeeper'], 0, 10_000).lines.map(({ key }) => key);
    expect(all).toHaveLength(1 + 2 + CHILDREN + 2);
    expect(linesIn(['/', '/jobs', '/gone', '/jobs/x', '/zookeeper'], 0, 10_000).lines).toHaveLength(
      all.length,
    );
    for (const first of [0, 1, 2, 2_000, CHILDREN, CHILDREN + 3])
      expect(linesIn(['/', '/jobs', '/zookeeper'], first, first + 4).lines.map(({ key }) => key)).toEqual(
        all.slice(first, first + 4),
      );
  });
});

it('a list follows the transactions: what is created and deleted is put in and taken out in order', () => {
  const run = runOf('dead-client', [
    '9.5s create /a by bob',
    '9.6s create /z by bob',
    '9.7s delete /a by bob',
  ]);
  const seen = rowsOf(run, 'applied').map((row) =>
    inspected(run, row)
      .lines.map(({ key }) => key)
      .join(' '),
  );
  expect([...new Set(seen)]).toEqual([
    '/ /zookeeper',
    '/ /lock /zookeeper',
    '/ /a /lock /zookeeper',
    '/ /a /lock /z /zookeeper',
    '/ /lock /z /zookeeper',
  ]);
});

it('the arrow keys open and close a node, and go to its first child and its parent', () => {
  const line = (key: string, level: number, children: number, isOpen: boolean): NodeLine => ({
    key,
    name: key,
    level,
    children,
    isOpen,
    lifetime: 'persistent',
    cells: [],
    differsBelow: [],
  });
  const lines = [line('/', 1, 2, true), line('/a', 2, 1, false), line('/b', 2, 0, false)];
  expect(treeStep('ArrowRight', lines, 0)).toEqual({ type: 'goTo', index: 1 });
  expect(treeStep('ArrowRight', lines, 1)).toEqual({ type: 'toggle', key: '/a' });
  expect(treeStep('ArrowRight', lines, 2)).toBeNull();
  expect(treeStep('ArrowLeft', lines, 0)).toEqual({ type: 'toggle', key: '/' });
  expect(treeStep('ArrowLeft', lines, 2)).toEqual({ type: 'goTo', index: 0 });
  expect(treeStep('Enter', lines, 1)).toEqual({ type: 'toggle', key: '/a' });
  expect(treeStep('ArrowDown', lines, 1)).toBeNull();
});

it('data is text where it can be read as text, else bytes', () => {
  expect(dataText('a\nb')).toBe('a\nb');
  expect(dataText('\u00e9\u0094\u0081')).toBe('锁');
  expect(dataText('\u0000\u00ff')).toBe('00 ff');
  expect(dataText('<b>')).toBe('<b>');
});

it('nothing is in memory of a server that is down', () => {
  const run = runOf('dead-client', ['4s kill 2']);
  const now = inspected(run, run.columns.length - 1);
  expect(now.servers.map(({ isUp }) => isUp)).toEqual([true, false, true]);
  const world = run.recording.runAfter(run.columns.length - 1)?.world;
  expect(asServer(world?.stateOf(2) ?? null)).toBeNull();
  expect(dataAt(now, '/')).toEqual(['', null, '']);
});
