/** Results of a campaign in a file: chunks that are known are not run again, and files can be merged. */
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { type ChunkResult, type ChunkTask, newStop } from '../../cli/search/fuzzTask.ts';
import { mergeResults } from '../../cli/commands/report/mergedResults.ts';
import type { WorkerPool } from '../../cli/search/pool.ts';
import { readResults, ResultsFile } from '../../cli/search/resultsFile.ts';
import { folderWith } from './terminal.ts';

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
    exercised: {},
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

const open = (seed = '1'): ResultsFile =>
  new ResultsFile(path, 'results.ndjson', { drawOptions: ['--seed', seed], options: { profile: 'all' } });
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
  const merged = mergeResults(readResults(text + text));
  expect(merged).toMatchObject({
    runs: 300,
    events: 3_000,
    reached: { common: 300, rare: 1 },
    found: [{ property: 'agreement', runs: 30, first: 7, options: ['--seed', '1'], failure: null }],
    seenOnce: 1,
  });
  expect(merged.saturation.map(({ y }) => y)).toEqual([0, 2, 3, 3]);
});
