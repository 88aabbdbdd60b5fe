/** Results of a campaign in a file: chunks that are known are not run again, and files can be merged. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { type ChunkResult, type ChunkTask, newStop } from '../../cli/search/fuzzTask.ts';
import type { WorkerPool } from '../../cli/search/pool.ts';
import { ResultsFile } from '../../cli/search/resultsFile.ts';
import { mergedFrom } from './results.ts';
import { readResults } from '../../cli/search/resultLines.ts';
import { RunRanges } from '../../cli/commands/report/runRanges.ts';
import { folderWith, zablab } from './terminal.ts';

const folder = folderWith({});
afterAll(() => folder.remove());
const path = join(folder.path, 'results.ndjson');

/** Every tenth run breaks a property, and run 150 reaches something rare. */
const chunkOf = ({ from, count }: Pick<ChunkTask, 'from' | 'count'>): ChunkResult => {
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
      .map((index) => ({ index, failure: { property: 'agreement', event: 1, atUs: 1, message: null } })),
    exercised: { agreement: count },
    fault: null,
  };
};

function countingPool(): { readonly pool: WorkerPool; readonly asked: number[] } {
  const asked: number[] = [];
  const pool: WorkerPool = {
    workers: 1,
    runChunk: (task) => {
      asked.push(task.from);
      return Promise.resolve(chunkOf(task));
    },
    shrink: () => Promise.resolve(null),
    stop: () => Promise.resolve(),
  };
  return { pool, asked };
}

function open(seed = '1'): ResultsFile {
  const file = new ResultsFile(
    'results.ndjson',
    {
      drawOptions: ['--seed', seed],
      options: { profile: 'all' },
      plan: { from: 0, runs: 400, shard: { index: 1, count: 4 } },
      file: null,
      positionOf: () => null,
    },
    { directory: folder.path },
  );
  onTestFinished(() => file.close());
  return file;
}

const task = (from: number): ChunkTask => ({
  options: {} as never,
  campaign: '1',
  from,
  count: 100,
  stop: newStop(),
});

it('a campaign continues after its results, also after half a line; another campaign does not see them', async () => {
  const first = countingPool();
  const around = open().around(first.pool);
  const chunk = await around.runChunk(task(0));
  await around.runChunk(task(100));
  appendFileSync(path, '{"type":"chunk","campaign":"');
  const second = countingPool();
  const continued = open();
  expect(continued.runs).toBe(200);
  expect(await continued.around(second.pool).runChunk(task(0))).toMatchObject(chunk);
  await continued.around(second.pool).runChunk(task(200));
  expect([first.asked, second.asked]).toEqual([[0, 100], [200]]);
  expect(open('2').runs).toBe(0);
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
