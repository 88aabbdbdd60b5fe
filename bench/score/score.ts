/**
 * `npm run score [-- BUG…]`: how soon `zablab fuzz --bug NAME` finds each bug; a seed gets `--seconds` of CPU time, and at least 1,000 runs.
 * `npm run score -- --once`: only seed 1, with 1,000 runs.
 * `npm run score -- --split-brain`: how soon `zablab fuzz --find split-brain` has a shrunk story.
 * `npm run score -- --mutations [ID…]`: how many generated mutations of the model it finds; `--seed` and `--count` choose the sample, `--runs` and
 * `--workers` what it gets.
 * `npm run score -- --mutations --guards`: the same for all mutations of comparisons and of `&&` and `||` in the four phases.
 * Without names, the scores of bugs and of split brains write their totals into `bench/score/README.md`.
 * `--scale SHARE` gives each of them that share of its runs, time, and bugs or mutations, and writes nothing.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { Tinypool } from 'tinypool';
import { SCALE, scaled, scaleOption, scaleVariable } from '../scale.ts';
import { exhibits } from './exhibits.ts';
import { scoreMutations } from './mutants.ts';
import { bugScore, isFound, RUNS, type Score, type Scored, SEEDS, splitTable, writePart } from './tables.ts';
import type { SplitTask, SplitTrial, Task, Trial } from './trial.ts';

/** The properties were developed with the results of samples 1 and 2 at hand, so the default is another sample. */
const DEFAULT_SAMPLE = '3';
const SAMPLE_SIZE = scaled(200);

const { values, positionals } = parseArgs({
  options: {
    ...scaleOption,
    mutations: { type: 'boolean' },
    guards: { type: 'boolean' },
    seed: { type: 'string', default: DEFAULT_SAMPLE },
    count: { type: 'string', default: String(SAMPLE_SIZE) },
    runs: { type: 'string', default: String(RUNS) },
    workers: { type: 'string', default: String(availableParallelism()) },
    once: { type: 'boolean' },
    seconds: { type: 'string', default: String(120 * SCALE) },
    'split-brain': { type: 'boolean' },
  },
  allowPositionals: true,
});
/** The CPU time that one seed gets for one bug. */
const longMs = Number(values.seconds) * 1_000;
if (!(longMs >= 0)) throw new Error(`--seconds: expected a number, found ${values.seconds}`);
const unknown = positionals.filter((word) => !exhibits.some(({ name }) => name === word));
if (unknown.length > 0 && values.mutations !== true) throw new Error(`unknown: ${unknown.join(', ')}`);

/** Processes, because each measures its own CPU time. */
async function inPool<Result>(work: (pool: Tinypool) => Promise<Result>): Promise<Result> {
  const filename = new URL('./trial.js', import.meta.url).href;
  const workers = countOf('workers');
  const pool = new Tinypool({
    filename,
    name: 'trial',
    runtime: 'child_process',
    env: scaleVariable,
    minThreads: workers,
    maxThreads: workers,
  });
  try {
    return await work(pool);
  } finally {
    await pool.destroy();
  }
}

/** A seed is only played while most seeds may still go either way. */
async function scoreBug(bug: string, run: (task: Task) => Promise<Trial>): Promise<Scored> {
  const trials: Trial[] = [];
  const first = (seed: number): Promise<Trial> => run({ bug, seed, from: 0, runsMax: RUNS });
  const missed = (some: readonly Trial[]): number => some.filter(({ property }) => property === null).length;
  while (!isFound(trials) && missed(trials) < SEEDS / 2) trials.push(await first(trials.length + 1));
  for (let index = 0; longMs > 0 && !isFound(trials) && missed(trials.slice(0, index)) < SEEDS / 2; index++) {
    const before = (trials[index] ??= await first(index + 1));
    if (before.property !== null) continue;
    const more = await run({
      ...before,
      from: RUNS,
      runsMax: Number.MAX_SAFE_INTEGER,
      cpuMsMax: longMs - before.cpuMs,
    });
    trials[index] = { ...more, cpuMs: before.cpuMs + more.cpuMs };
  }
  console.error(`${bug}: ${trials.map(({ runs, property }) => (property === null ? '-' : runs)).join(' ')}`);
  return { bug, trials };
}

async function scoreBugs(pool: Tinypool): Promise<Score> {
  const all = exhibits.map(({ name }) => name);
  const names =
    positionals.length === 0
      ? all.slice(0, scaled(all.length))
      : all.filter((name) => positionals.includes(name));
  const run = (task: Task): Promise<Trial> => pool.run(task) as Promise<Trial>;
  if (values.once !== true)
    return bugScore(await Promise.all(names.map((name) => scoreBug(name, run))), longMs > 0 ? longMs : null);
  const trials = await Promise.all(names.map((bug) => run({ bug, seed: 1, from: 0, runsMax: RUNS })));
  const missed = trials.filter(({ property }) => property === null).map(({ bug }) => bug);
  return { totals: `found ${names.length - missed.length} of ${names.length}; missed: ${missed.join(', ')}` };
}

const SPLIT_SEEDS = scaled(10);
const SPLIT_SEARCHES = [
  { bug: 'restart-forgets-pending', cpuMsMax: scaled(30_000) },
  { bug: null, cpuMsMax: scaled(60_000) },
] as const;

async function scoreSplitBrain(pool: Tinypool): Promise<Score> {
  const run = (task: SplitTask) => pool.run(task, { name: 'splitTrial' }) as Promise<SplitTrial>;
  const seeds = Array.from({ length: SPLIT_SEEDS }, (_, index) => index + 1);
  const rows = SPLIT_SEARCHES.map((search) => Promise.all(seeds.map((seed) => run({ ...search, seed }))));
  return { totals: splitTable(await Promise.all(rows)) };
}

function countOf(option: 'count' | 'runs' | 'workers'): number {
  if (!/^[1-9]\d*$/.test(values[option]))
    throw new Error(`--${option}: expected 1, 2, 3 …, found ${values[option]}`);
  return Number(values[option]);
}

const sample = {
  seed: values.seed,
  count: values.guards === true ? ('guards' as const) : countOf('count'),
  runs: countOf('runs'),
  workers: countOf('workers'),
};
const part =
  values.mutations === true ? 'mutations' : values['split-brain'] === true ? 'split brain' : 'score';
const { totals, details } =
  part === 'mutations'
    ? await scoreMutations(sample, positionals)
    : await inPool(part === 'score' ? scoreBugs : scoreSplitBrain);
if (details !== undefined) console.log(`${details}\n`);
console.log(totals);
const isWhole = positionals.length === 0 && values.once !== true && SCALE === 1;
if (isWhole && part !== 'mutations') writePart(part, totals);
