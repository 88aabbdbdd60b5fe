/**
 * `npm run score [-- BUG…]`: how soon `zablab fuzz --bug NAME` finds each bug, and how soon a plain rotation of the named profiles does.
 * `npm run score -- --once`: only the search that a user gets, with seed 1 and 1,000 runs.
 * `npm run score -- --mutations [ID…]`: how many generated mutations of the model it finds; `--seed` and `--count` choose the sample, `--runs` and
 * `--workers` what it gets. Without names, both write `bench/score/README.md`.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { Tinypool } from 'tinypool';
import { exhibits } from './exhibits.ts';
import { scoreMutations } from './mutants.ts';
import { bugTables, isFound, RUNS, type Scored, SEEDS, writePart } from './tables.ts';
import type { Task, Trial } from './trial.ts';

const { values, positionals } = parseArgs({
  options: {
    mutations: { type: 'boolean' },
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '200' },
    runs: { type: 'string', default: String(RUNS) },
    workers: { type: 'string', default: String(availableParallelism()) },
    once: { type: 'boolean' },
    seconds: { type: 'string', default: '10' },
  },
  allowPositionals: true,
});
/** The CPU time that the rotation gets for one bug. */
const rotationMs = Number(values.seconds) * 1_000;
if (!(rotationMs > 0)) throw new Error(`--seconds: expected a number, found ${values.seconds}`);
const unknown = positionals.filter((word) => !exhibits.some(({ name }) => name === word));
if (unknown.length > 0 && values.mutations !== true) throw new Error(`unknown: ${unknown.join(', ')}`);

const RUNS_MAX = 20_000;

async function scoreBug(bug: string, run: (task: Task) => Promise<Trial>): Promise<Scored> {
  const seeds = Array.from({ length: SEEDS }, (_, index) => index + 1);
  const own = await Promise.all(
    seeds.map((seed) => run({ bug, search: 'default', seed, from: 0, runsMax: RUNS })),
  );
  const canFailAlone = exhibits.some(({ name, needs }) => name === bug && needs === undefined);
  for (
    let runsMax = 2 * RUNS;
    canFailAlone && runsMax <= RUNS_MAX && !isFound(own, RUNS_MAX);
    runsMax += RUNS
  )
    for (const [index, before] of own.entries()) {
      if (before.property !== null || isFound(own, RUNS_MAX)) continue;
      const more = await run({ ...before, from: before.runs, runsMax });
      own[index] = { ...more, cpuMs: before.cpuMs + more.cpuMs };
    }
  const rotation: Trial[] = [];
  for (const seed of seeds) {
    const cpuMsMax = rotation.reduce((left, { cpuMs }) => left - cpuMs, rotationMs);
    if (cpuMsMax > 0)
      rotation.push(await run({ bug, search: 'rotation', seed, from: 0, runsMax: RUNS_MAX, cpuMsMax }));
  }
  console.error(`${bug}: ${own.map(({ runs, property }) => (property === null ? '-' : runs)).join(' ')}`);
  return { bug, own, rotation };
}

async function scoreBugs(): Promise<string> {
  // Processes, because each measures its own CPU time.
  const filename = new URL('./trial.js', import.meta.url).href;
  const pool = new Tinypool({ filename, name: 'trial', runtime: 'child_process', idleTimeout: 60_000 });
  const names = exhibits
    .map(({ name }) => name)
    .filter((name) => positionals.length === 0 || positionals.includes(name));
  const run = (task: Task): Promise<Trial> => pool.run(task) as Promise<Trial>;
  try {
    if (values.once !== true) return bugTables(await Promise.all(names.map((name) => scoreBug(name, run))));
    const trials = await Promise.all(
      names.map((bug) => run({ bug, search: 'default', seed: 1, from: 0, runsMax: RUNS })),
    );
    const missed = trials.filter(({ property }) => property === null).map(({ bug }) => bug);
    return `found ${names.length - missed.length} of ${names.length}; missed: ${missed.join(', ')}`;
  } finally {
    await pool.destroy();
  }
}

function countOf(option: 'count' | 'runs' | 'workers'): number {
  if (!/^[1-9]\d*$/.test(values[option]))
    throw new Error(`--${option}: expected 1, 2, 3 …, found ${values[option]}`);
  return Number(values[option]);
}

const sample = {
  seed: values.seed,
  count: countOf('count'),
  runs: countOf('runs'),
  workers: countOf('workers'),
};
const text = values.mutations === true ? await scoreMutations(sample, positionals) : await scoreBugs();
console.log(text);
if (positionals.length === 0 && values.once !== true)
  writePart(values.mutations === true ? 'mutations' : 'score', text);
