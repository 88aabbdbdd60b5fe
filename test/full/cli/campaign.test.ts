/** Campaigns give the same results with any number of threads. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { campaign, type Campaign, type CampaignListeners } from '../../../cli/search/campaign.ts';
import { runChunk as runOf } from '../../../cli/search/fuzzChunk.ts';
import { type ChunkTask, newStop, requestStop } from '../../../cli/search/fuzzTask.ts';
import { startPool, type WorkerPool } from '../../../cli/search/pool.ts';
import type { SubjectOptions } from '../../../cli/search/subjectOptions.ts';
import { subjectOf } from '../../../cli/search/subjects.ts';
import { accountOfTally, type Tally } from '../../../search/tally.ts';

const setting: Campaign = {
  options: { profile: 'everything', servers: 3, variants: ['half-is-a-quorum'] },
  seed: 'test',
  first: 0,
  runs: 24,
  forMs: Number.POSITIVE_INFINITY,
};
const runChunk = (task: ChunkTask) => runOf(task, subjectOf(task.options as SubjectOptions));
const quiet: CampaignListeners = { onProgress: () => {}, onBroken: () => {}, isInterrupted: () => false };

/** A pool without threads, whose chunks finish in an order that the test chooses. */
const poolWithoutThreads = (delayMs: (from: number) => number = () => 0): WorkerPool => ({
  workers: 2,
  runChunk: (task) =>
    new Promise((settle) => {
      setTimeout(() => settle(runChunk(task)), delayMs(task.from));
    }),
  shrink: () => Promise.resolve(null),
  stop: () => Promise.resolve(),
});

const resultOf = (done: Tally) => ({ ...done, entries: accountOfTally(done), elapsedMs: 0, cpuMs: 0 });

let one: WorkerPool;
let two: WorkerPool;
beforeAll(() => {
  one = startPool(1);
  two = startPool(2);
});
afterAll(async () => {
  await one.stop();
  await two.stop();
});

describe('campaign', () => {
  it('gives the same summary with one worker, two workers and delayed chunks', async () => {
    const ofOne = await campaign(setting, one, quiet);
    const ofTwo = await campaign(setting, two, quiet);
    const late = await campaign(
      setting,
      poolWithoutThreads((from) => (from % 2 === 0 ? 30 : 0)),
      quiet,
    );
    expect(resultOf(ofOne)).toEqual(resultOf(ofTwo));
    expect(resultOf(late)).toEqual(resultOf(ofTwo));
    expect(ofOne.runs).toBe(24);
    expect(ofOne.groups[0]).toMatchObject({
      property: 'quorum behind a decision',
      first: { index: 0 },
    });
  });

  it('draws other runs for another seed, and the same run for a number wherever it begins', async () => {
    const pool = poolWithoutThreads();
    const all = await campaign({ ...setting, runs: 3 }, pool, quiet);
    const other = await campaign({ ...setting, seed: 'other', runs: 3 }, pool, quiet);
    expect(other.digest).not.toBe(all.digest);
    const alone = await campaign({ ...setting, first: 2, runs: 1 }, pool, quiet);
    const third = await runChunk({ ...chunkOf(setting), from: 2, count: 1 });
    expect(alone.events).toBe(third.events);
    expect(alone.groups[0]?.first.index).toBe(2);
  });

  it('reports each property once, when it breaks for the first time', async () => {
    const reported: string[] = [];
    const onBroken: CampaignListeners['onBroken'] = ({ property }) => reported.push(property);
    const summary = await campaign(setting, poolWithoutThreads(), { ...quiet, onBroken });
    expect(reported).toEqual(summary.groups.map(({ property }) => property));
  });

  it('stops after its time limit, with complete chunks', async () => {
    const timed = { ...setting, runs: Number.POSITIVE_INFINITY, forMs: 300 };
    const summary = await campaign(timed, poolWithoutThreads(), quiet);
    expect(summary.isInterrupted).toBe(false);
    expect(summary.runs).toBeGreaterThan(0);
    expect(summary.elapsedMs).toBeGreaterThanOrEqual(300);
    const again = await campaign({ ...setting, runs: summary.runs }, poolWithoutThreads(), quiet);
    expect(resultOf(again)).toEqual(resultOf(summary));
  });

  it('returns the results so far when interrupted', async () => {
    let asked = 0;
    const isInterrupted = (): boolean => ++asked > 4;
    const endless = { ...setting, runs: Number.POSITIVE_INFINITY };
    const done = await campaign(endless, two, { ...quiet, isInterrupted });
    expect(done.isInterrupted).toBe(true);
    expect(done.digest).toMatch(/^[0-9a-f]{16}$/);
  });

  it('can end at its first failure, which is the same with any order of chunks', async () => {
    const options = { profile: 'writes', servers: 3, variants: ['no-trunc'] } as const;
    const ending = { ...setting, options, runs: 5_000, endsAtFailure: true };
    const [ofTwo, late] = [
      await campaign(ending, two, quiet),
      await campaign(
        ending,
        poolWithoutThreads((from) => (from % 2 === 0 ? 30 : 0)),
        quiet,
      ),
    ];
    expect(ofTwo.runs).toBeLessThan(5_000);
    expect(resultOf(ofTwo)).toEqual(resultOf(late));
  });

  it('stops at an internal error, and reports the run', async () => {
    const wrong = { ...setting, options: { profile: 'writes', variants: ['no such variant'] } } as const;
    const { fault, ...summary } = await campaign(wrong, poolWithoutThreads(), quiet);
    expect(fault).toMatchObject({ index: 0, message: expect.stringMatching(/variant/) as string });
    expect(summary.runs).toBe(0);
  });
});

const chunkOf = ({ options, seed }: Campaign) => ({
  options,
  campaign: seed,
  from: 0,
  count: 4,
  stop: newStop(),
});

describe('runChunk', () => {
  it('returns plain data that can be sent between threads', async () => {
    const chunk = await runChunk(chunkOf(setting));
    expect(structuredClone(chunk)).toEqual(chunk);
    expect(chunk).toMatchObject({ from: 0, runs: 4, fault: null });
  });

  it('does one run if its time ends while the subject is prepared', async () => {
    const task = chunkOf(setting);
    const chunk = runChunk(task);
    requestStop(task.stop);
    expect(await chunk).toMatchObject({ runs: 1 });
  });

  it('stops after the current run when asked to', async () => {
    const task = chunkOf(setting);
    requestStop(task.stop);
    expect(await runChunk(task)).toMatchObject({ runs: 0, events: 0, digests: [] });
  });
});
