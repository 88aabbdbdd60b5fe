/**
 * `npm run score -- --minutes 10 [BUG…] [--way NAME]`: searches for each bug in several ways, continues what
 * earlier calls have found out (`results.ndjson`), and writes the tables of `docs/museum.md`.
 *
 * Each way to search for a bug gets the same CPU time, so easy bugs have many seeds and hard ones few.
 */
import { parseArgs } from 'node:util';
import { compared, type Exhibit, exhibits, runsMax } from './exhibits.ts';
import { Ledger, type Trial, type Way, ways } from './ledger.ts';
import { writeTables } from './tables.ts';
import { cpuMs, search, shorten, warmUp } from './trial.ts';

const SEEDS_MAX = 20;
/** Long enough that a slice finds most easy bugs. */
const SLICE_MS = 2_000;

interface Cell {
  readonly exhibit: Exhibit;
  readonly way: Way;
}

const { values, positionals } = parseArgs({
  options: { minutes: { type: 'string', default: '10' }, way: { type: 'string', multiple: true } },
  allowPositionals: true,
});
const budgetMs = Number(values.minutes) * 60_000;
if (!(budgetMs >= 0)) throw new Error(`--minutes: expected a number, found ${values.minutes}`);
const unknown = [
  ...positionals.filter((word) => !exhibits.some(({ name }) => name === word)),
  ...(values.way ?? []).filter((word) => !ways.some((way) => way === word)),
];
if (unknown.length > 0) throw new Error(`unknown: ${unknown.join(', ')}`);

const ledger = new Ledger();
const cells: readonly Cell[] = exhibits
  .filter(
    ({ name, never }) => never === undefined && (positionals.length === 0 || positionals.includes(name)),
  )
  .flatMap((exhibit) => ways.map((way) => ({ exhibit, way })))
  .filter(({ way }) => values.way === undefined || values.way.includes(way))
  .filter(({ exhibit, way }) => way !== 'whole' || compared.includes(exhibit.name));

const isOver = ({ exhibit }: Cell, { runs, property }: Trial): boolean =>
  property !== null || runs >= runsMax[exhibit.difficulty];

/** @returns The search to continue or to begin; null: all seeds are done. */
function nextTrial(cell: Cell): Trial | null {
  const trials = ledger.trialsOf(cell.exhibit.name, cell.way);
  const open = trials.find((trial) => !isOver(cell, trial));
  if (open !== undefined) return open;
  if (trials.length >= SEEDS_MAX) return null;
  const seed = trials.length;
  return { bug: cell.exhibit.name, way: cell.way, seed, runs: 0, cpuMs: 0, property: null, violated: [] };
}

const spentOn = ({ exhibit, way }: Cell): number =>
  ledger.trialsOf(exhibit.name, way).reduce((sum, trial) => sum + trial.cpuMs, 0);

// The first runs of a process are slow: the engine compiles what they use.
if (budgetMs > 0) warmUp();
const beganMs = cpuMs();
while (cpuMs() - beganMs < budgetMs) {
  const open = cells.flatMap((cell) => {
    const trial = nextTrial(cell);
    return trial === null ? [] : [{ cell, trial, spentMs: spentOn(cell) }];
  });
  const next = open.toSorted((a, b) => a.spentMs - b.spentMs)[0];
  if (next === undefined) break;
  const { exhibit } = next.cell;
  const { trial, failed } = search(exhibit, next.trial, SLICE_MS);
  ledger.add(trial);
  const found = trial.property ?? 'nothing yet';
  console.log(`${trial.bug}, ${trial.way}, seed ${trial.seed}: ${found} after ${trial.runs} runs`);
  if (failed === null || ledger.stories.has(exhibit.name)) continue;
  const short = shorten(exhibit, failed);
  if (short !== null) ledger.add(short);
}
writeTables(ledger);
