/** Results of a campaign in a file: chunks that are known are not run again, and files can be merged. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { type Campaign, campaign } from '../../../cli/search/campaign.ts';
import type { ChunkResult, ChunkTask } from '../../../cli/search/fuzzTask.ts';
import type { WorkerPool } from '../../../cli/search/pool.ts';
import { ResultsFile } from '../../../cli/search/resultsFile.ts';
import { mergedFrom } from '../../cli/results.ts';
import { readResults } from '../../../cli/search/resultLines.ts';
import { RunRanges } from '../../../cli/commands/report/runRanges.ts';
import { folderWith, smallStory, zablab } from '../../cli/terminal.ts';

const folder = folderWith({});
afterAll(() => folder.remove());
const path = join(folder.path, 'results.ndjson');

/** Every tenth run breaks a property, and run 150 reaches something rare. */
const chunkOf = ({
  from,
  count,
  endsAtFailure,
}: Pick<ChunkTask, 'from' | 'count' | 'endsAtFailure'>): ChunkResult => {
  const indices = Array.from({ length: count }, (_, index) => from + index);
  return {
    from,
    runs: count,
    events: count * 10,
    digests: indices.map(String),
    recoverable: count,
    slowestMs: 0,
    unrecoverable: [],
    cutShort: 0,
    reached: { common: count, ...(indices.includes(150) ? { rare: 1 } : {}) },
    failures: indices
      .filter((index) => index % 10 === 7)
      .map((index) => ({
        index,
        failure: { property: 'agreement', event: 1, atUs: 1, message: null },
        ...(endsAtFailure === true && { isLast: true }),
      })),
    exercised: { agreement: count },
    fault: null,
  };
};

function open(seed = '1', name = 'results.ndjson'): ResultsFile {
  const atEnd: (() => void)[] = [];
  const file = new ResultsFile(
    name,
    {
      drawOptions: ['--seed', seed],
      options: { profile: 'all' },
      plan: { from: 0, runs: 400, shard: { index: 1, count: 4 } },
      file: null,
      story: null,
      release: '3.10.0',
      bugs: 'as-released',
      positionOf: () => null,
    },
    { directory: folder.path, atEnd },
  );
  for (const undo of atEnd) onTestFinished(undo);
  return file;
}

interface Threads {
  readonly workers?: number;
  readonly play?: (task: ChunkTask) => ChunkResult | Promise<ChunkResult>;
  /** It is interrupted when this many chunks have begun. */
  readonly chunksMax?: number;
}

/** @returns With the runs that were played, and what `report` finds in the file. */
async function search(name: string, setting: Partial<Campaign>, threads: Threads = {}) {
  const { workers = 1, play = chunkOf, chunksMax = Infinity } = threads;
  const asked: string[] = [];
  const pool: WorkerPool = {
    workers,
    runChunk: async (task) => {
      asked.push(`${task.from}+${task.count}`);
      return await play(task);
    },
    shrink: () => Promise.resolve(null),
    stop: () => Promise.resolve(),
  };
  const store = open('1', name);
  store.begin();
  const summary = await campaign(
    { options: null, seed: '1', first: 0, runs: 400, forMs: Infinity, chunkRuns: 100, store, ...setting },
    pool,
    { onProgress: () => {}, onBroken: () => {}, isInterrupted: () => asked.length >= chunksMax },
  );
  return { summary, asked, reported: () => mergedFrom(readFileSync(join(folder.path, name), 'utf8')) };
}

it('a campaign continues after its results, also after half a line; another campaign does not see them', async () => {
  expect((await search('results.ndjson', { runs: 200 })).asked).toEqual(['0+100', '100+100']);
  appendFileSync(path, '{"type":"chunk","campaign":"');
  expect(open().runs).toBe(200);
  const { asked, summary } = await search('results.ndjson', { runs: 300 });
  expect([asked, summary.runs, summary.reused.runs]).toEqual([['200+100'], 300, 200]);
  expect(open('2').runs).toBe(0);
});

/** Three threads are stopped: after 40 runs, after all, and after 5. */
const stopped: Threads = {
  workers: 3,
  chunksMax: 3,
  play: ({ from }) => chunkOf({ from, count: [40, 100, 5][from / 100] ?? 0 }),
};

it('the runs of stopped chunks are kept, and only the others are played later', async () => {
  const first = await search('stopped.ndjson', {}, stopped);
  expect([first.summary.runs, first.reported().runs]).toEqual([145, 145]);
  const second = await search('stopped.ndjson', {});
  expect(second.asked).toEqual(['40+60', '205+100', '305+95']);
  expect(second.reported()).toMatchObject({ runs: 400, events: 4_000, found: [{ runs: 40 }] });
  const whole = await search('whole.ndjson', {});
  const others = { reused: null, elapsedMs: 0 };
  expect({ ...second.summary, ...others }).toEqual({ ...whole.summary, ...others });
});

it('a campaign whose time ends counts the results that it has not come to', async () => {
  await search('late.ndjson', {}, stopped);
  const { summary, asked, reported } = await search('late.ndjson', { forMs: 0 });
  expect([asked, summary.runs, reported().runs]).toEqual([[], 145, 145]);
});

it('a campaign with more runs plays none twice', async () => {
  await search('more.ndjson', { runs: 150 });
  const { asked, reported } = await search('more.ndjson', { runs: 300 });
  expect([asked, reported().events]).toEqual([['150+100', '250+50'], 3_000]);
});

it('runs after the failure that ends a campaign are neither counted nor kept', async () => {
  const play = async (task: ChunkTask) => chunkOf(task.from === 0 ? await setImmediate(task) : task);
  const { summary, reported } = await search('ended.ndjson', { endsAtFailure: true }, { workers: 3, play });
  expect([summary.runs, reported().runs]).toEqual([100, 100]);
});

it('the runs before an internal error are kept, and its run is played again', async () => {
  const fault = { index: 3, name: 'Error', message: 'x', stack: '' };
  const play = () => ({ ...chunkOf({ from: 0, count: 3 }), fault });
  expect((await search('fault.ndjson', { runs: 100 }, { play })).reported().runs).toBe(3);
  expect((await search('fault.ndjson', { runs: 100 })).asked).toEqual(['3+97']);
});

it('merged results count each run once', () => {
  const text = readFileSync(path, 'utf8');
  const merged = mergedFrom(text + text);
  expect(merged).toMatchObject({
    runs: 300,
    events: 3_000,
    reached: { common: 300, rare: 1 },
    found: [{ property: 'agreement', runs: 30, first: 7, options: ['--seed', '1'], failure: null }],
    seenOnce: 1,
  });
  expect(merged.saturation.at(-1)).toEqual({ x: 300, y: 3 });
});

it('lines are found wherever the chunks of a file end', () => {
  const bytes = readFileSync(path);
  const pieces = Array.from({ length: Math.ceil(bytes.length / 7) }, (_, at) =>
    bytes.subarray(at * 7, at * 7 + 7),
  );
  expect([...readResults(pieces, 'x')]).toEqual([...readResults([bytes], 'x')]);
});

it('a set of runs joins ranges, and knows what is missing', () => {
  const runs = new RunRanges();
  for (const range of [
    [20, 30],
    [0, 5],
    [40, 50],
    [5, 10],
    [25, 45],
  ] as const)
    runs.add(range);
  expect(runs.all).toEqual([
    [0, 10],
    [20, 50],
  ]);
  expect(runs.missingIn([5, 60])).toEqual([
    [10, 20],
    [50, 60],
  ]);
});

/** @param change - Makes the file of this test from the results above, which lack the last of four shards. */
async function report(change: (text: string) => string, ...options: readonly string[]) {
  writeFileSync(join(folder.path, 'changed.ndjson'), change(readFileSync(path, 'utf8')));
  return await zablab(['report', 'changed.ndjson', ...options], { directory: folder.path });
}
const whole = (text: string): string => text.replaceAll('"runs":400', '"runs":300');
const sound = (text: string): string => whole(text).replaceAll(/"failures":\[.*?\}\}\]/g, '"failures":[]');
const withOtherBuild = (text: string): string =>
  sound(text) + sound(text).replaceAll(/"(campaign|build)":"\w/g, '"$1":"other');

it.each([
  [
    'a missing shard',
    (text: string) => text,
    [],
    3,
    '100 of 400 runs of "zablab fuzz --seed 1" are missing, in shard 4/4',
  ],
  ['no runs', (text: string) => text.split('\n')[0] ?? '', [], 3, 'no runs, so nothing was checked'],
  ['a violation', whole, [], 0, '✗ agreement'],
  ['a violation', whole, ['--strict'], 1, '--only 7'],
  ['all runs', sound, ['--strict'], 0, '300 runs, 0 violated properties'],
  ['two builds', withOtherBuild, [], 0, 'different builds of the model'],
  ['two builds', withOtherBuild, ['--strict'], 3, 'different builds of the model'],
  ['a later format', (text: string) => text.replace('"results":2', '"results":3'), [], 2, 'format version 3'],
])('report: %s', async (_name, change, options, expected, text) => {
  const { code, out, err } = await report(change, ...options);
  expect(out + err).toContain(text);
  expect(code).toBe(expected);
});

it('a page of the default name replaces only an earlier page', async () => {
  expect((await report(sound)).out).toContain(': zablab-report.html');
  writeFileSync(join(folder.path, 'zablab-report.html'), 'mine');
  expect((await report(sound)).out).toContain(': zablab-report-2.html');
  expect(readFileSync(join(folder.path, 'zablab-report.html'), 'utf8')).toBe('mine');
});

it('a campaign does not use the results of another build', () => {
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll(/"(campaign|build)":"\w/g, '"$1":"other'));
  expect(open()).toMatchObject({ runs: 0, runsOfOtherBuilds: 300 });
});

it('a search continues under another spelling of its file', async () => {
  writeFileSync(join(folder.path, 'small.yaml'), smallStory);
  const type = (line: string) => zablab(line.split(' '), { directory: folder.path });
  await type('fuzz small.yaml --runs 2 --workers 1 --results spelt.ndjson');
  const { out } = await type('fuzz ./small.yaml --runs 3 --workers 1 --results spelt.ndjson --json');
  expect(JSON.parse(out)).toMatchObject({ runs: 3, reusedRuns: 2 });
});
