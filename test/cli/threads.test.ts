/** A search uses only the threads that shorten its wait. */
import { availableParallelism } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { type Campaign, campaign } from '../../cli/search/campaign.ts';
import { emptyChunk } from '../../cli/search/fuzzTask.ts';
import { limitsOf } from '../../cli/search/fuzzOptions.ts';
import type { WorkerPool } from '../../cli/search/pool.ts';

/** @returns How many of eight threads had work at once. */
async function threadsFor(eventsOfRun: number, setting: Partial<Campaign>): Promise<number> {
  let [busy, most] = [0, 0];
  const pool: WorkerPool = {
    workers: 8,
    async runChunk({ from, count: runs }) {
      most = Math.max(most, ++busy);
      await setImmediate();
      busy--;
      return { ...emptyChunk(from), runs, events: runs * eventsOfRun };
    },
    shrink: () => Promise.resolve(null),
    stop: () => Promise.resolve(),
  };
  const usual = { options: null, seed: '1', first: 0, runs: 200, forMs: Infinity, chunkRuns: 5 };
  const quiet = { onProgress: () => {}, onBroken: () => {}, isInterrupted: () => false };
  await campaign({ ...usual, savesThreads: true, ...setting }, pool, quiet);
  return Math.min(most, pool.workers);
}

const aimed = { options: { profile: 'all', find: 'split-brain' } } as const;

it.each([
  ['200 short runs', 500, {}, 1],
  ['200 short runs with --workers', 500, { savesThreads: false }, 8],
  ['200 long runs', 50_000, {}, 8],
  ['1,000 usual runs', 1_800, { runs: 1_000 }, 5],
  ['the same for a harm, up to run 200', 1_800, aimed, 1],
  ['and up to run 5,000', 1_800, { ...aimed, runs: 5_000 }, 8],
])('%s', async (_, events, setting, threads) => {
  expect(await threadsFor(events, setting)).toBe(threads);
});

it.each([
  ['the default table', {}, 9_000, 1],
  ['with --workers', { workers: '3' }, 9_000, 3],
  ['with --for', { for: '1m' }, 9_000, availableParallelism()],
  ['a long procedure', {}, 25_000, availableParallelism()],
])('the most threads for a file: %s', (_, typed, faults, workers) => {
  const varied = { kinds: [], servers: [], moments: 0, lengthsMs: [] };
  const listed = { ...varied, faults, runs: 70, plannedRuns: 200, defaultRuns: 400 };
  expect(limitsOf(typed, false, listed).workers).toBe(workers);
});
