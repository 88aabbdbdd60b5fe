/** Writes the generated parts of `bench/score/README.md`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { propertyTitle } from '../../model/index.ts';
import type { Trial } from './trial.ts';

export const SEEDS = 10;
/** As many as `zablab fuzz` does by default. */
export const RUNS = 1_000;
const HARDEST = 20;

export interface Scored {
  readonly bug: string;
  readonly own: readonly Trial[];
  readonly rotation: readonly Trial[];
}

export function writePart(name: string, part: string): void {
  const page = 'bench/score/README.md';
  const [begin, end] = [`<!-- ${name}: begin -->`, `<!-- ${name}: end -->`];
  const text = readFileSync(page, 'utf8');
  const [before, after] = [text.indexOf(begin), text.indexOf(end)];
  if (before < 0 || after < 0) throw new Error(`${page} lacks its marks`);
  writeFileSync(page, `${text.slice(0, before + begin.length)}\n\n${part}\n\n${text.slice(after)}`);
}

export const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

const findsIn = (trials: readonly Trial[], runsMax = Number.POSITIVE_INFINITY): readonly Trial[] =>
  trials.filter(({ property, runs }) => property !== null && runs <= runsMax);

/** By most seeds. */
export const isFound = (trials: readonly Trial[], runsMax: number): boolean =>
  findsIn(trials, runsMax).length > SEEDS / 2;

/** All CPU time, divided by the finds. Without a find it is only a lower bound. */
const secondsPerFind = (trials: readonly Trial[]): number =>
  Math.max(
    1,
    trials.reduce((sum, { cpuMs }) => sum + cpuMs, 0),
  ) /
  1_000 /
  Math.max(1, findsIn(trials).length);

const secondsText = (trials: readonly Trial[]): string =>
  `${findsIn(trials).length === 0 ? 'over ' : ''}${secondsPerFind(trials).toFixed(2)} s`;

export function bugTables(scored: readonly Scored[]): string {
  // Both searches decide what is hard, so that the luck of neither does.
  const hardness = ({ own, rotation }: Scored): number => secondsPerFind(own) * secondsPerFind(rotation);
  const sorted = scored.toSorted((a, b) => hardness(b) - hardness(a));
  const hardest = sorted.slice(0, HARDEST);
  const logs = hardest.map(({ own, rotation }) => Math.log(secondsPerFind(own) / secondsPerFind(rotation)));
  const ratio = Math.exp(logs.reduce((sum, log) => sum + log, 0) / logs.length);
  const found = (runsMax: number): string =>
    `${scored.filter(({ own }) => isFound(own, runsMax)).length} of ${scored.length}`;
  return [
    table(
      ['', 'result'],
      [
        ['bugs found within 1,000 runs, by most seeds', found(RUNS)],
        ['within 20,000 runs', found(20_000)],
        [
          `CPU time for the ${hardest.length} hardest, against the rotation (geometric mean)`,
          ratio.toFixed(2),
        ],
      ],
    ),
    table(
      ['bug', 'seeds of 10 within 1,000 runs', 'CPU time per find', 'with the rotation', 'violates'],
      sorted.map(({ bug, own, rotation }) => [
        bug,
        String(findsIn(own, RUNS).length),
        secondsText(own),
        secondsText(rotation),
        propertyTitle(findsIn(own)[0]?.property ?? '–'),
      ]),
    ),
  ].join('\n\n');
}
