/** The tables that `npm run score` prints, and the totals that it writes into `bench/score/README.md`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { scaled } from '../scale.ts';
import type { SplitTrial, Trial } from './trial.ts';

export const SEEDS = 5;
/** As many as `zablab fuzz` does by default. */
export const RUNS = scaled(1_000);
const WITHIN_RUNS = `within ${RUNS.toLocaleString('en')} runs`;
const EASY_BELOW_MS = scaled(2_000);

export interface Score {
  /** The part that the page keeps. */
  readonly totals: string;
  /** A row for each bug, or for each mutation that was not found. This table is only printed. */
  readonly details?: string;
}

export interface Scored {
  readonly bug: string;
  /** One for each seed that was needed to decide. */
  readonly trials: readonly Trial[];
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
export const isFound = (trials: readonly Trial[], runsMax?: number): boolean =>
  findsIn(trials, runsMax).length > SEEDS / 2;

/** All CPU time, divided by the finds. Without a find it is only a lower bound. */
const msPerFind = ({ trials }: Scored): number =>
  trials.reduce((sum, { cpuMs }) => sum + cpuMs, 0) / Math.max(1, findsIn(trials).length);

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;

/** @param longMs - What a seed got in all; null: only the default runs. */
export function bugScore(scored: readonly Scored[], longMs: number | null): Score {
  const found = (runsMax?: number): string =>
    `${scored.filter(({ trials }) => isFound(trials, runsMax)).length} of ${scored.length}`;
  const easy = scored.filter((bug) => isFound(bug.trials) && msPerFind(bug) < EASY_BELOW_MS);
  const missed = scored.filter(({ trials }) => !isFound(trials, RUNS)).map(({ bug }) => `\`${bug}\``);
  const totals = [
    table(
      ['found by most of five seeds', 'bugs'],
      [[WITHIN_RUNS, found(RUNS)], ...(longMs === null ? [] : [[`within ${longMs / 1_000} CPU s`, found()]])],
    ),
    `${easy.length} bugs take less than ${EASY_BELOW_MS / 1_000} CPU s for each find.`,
    `Not found ${WITHIN_RUNS}: ${missed.length === 0 ? 'none' : missed.toSorted().join(', ')}.`,
  ];
  return { totals: totals.join('\n\n'), details: bugTable(scored) };
}

/** The hardest bug comes first. */
function bugTable(scored: readonly Scored[]): string {
  const yes = (is: boolean): string => (is ? 'yes' : 'no');
  return table(
    ['bug', WITHIN_RUNS, 'at all', 'CPU time per find', 'violates'],
    scored
      .toSorted((a, b) => msPerFind(b) - msPerFind(a))
      .map(({ bug, trials }) => [
        bug,
        yes(isFound(trials, RUNS)),
        yes(isFound(trials)),
        `${findsIn(trials).length === 0 ? 'over ' : ''}${seconds(msPerFind({ bug, trials }))}`,
        findsIn(trials)[0]?.property ?? '–',
      ]),
  );
}

export const splitTable = (rows: readonly (readonly SplitTrial[])[]): string =>
  table(
    [
      '`zablab fuzz --find split-brain`',
      'limit',
      'seeds with two leaders and a lost write',
      'CPU time of each seed',
      'steps',
    ],
    rows.map((trials) => {
      const { bug, cpuMsMax } = trials[0] as SplitTrial;
      const isWhole = ({ harms }: SplitTrial): boolean =>
        harms.includes('split-brain') && harms.includes('lost-write');
      const steps = trials.filter(isWhole).map((one) => one.steps);
      return [
        bug === null ? 'no other option' : `\`--bug ${bug}\``,
        `${cpuMsMax / 1_000} CPU s`,
        `${trials.filter((one) => isWhole(one) && one.cpuMs <= cpuMsMax).length} of ${trials.length}`,
        trials.map((one) => (isWhole(one) ? Math.ceil(one.cpuMs / 1_000) : '–')).join(', '),
        steps.length === 0 ? '–' : `${Math.min(...steps)} to ${Math.max(...steps)}`,
      ];
    }),
  );
