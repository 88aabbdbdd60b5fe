/** Removes lines from recorded logs, and finds what the report then says that did not happen. */
import * as fc from 'fast-check';
import { logTopics } from '../../../../apps/diagnose/logs/conclusion.ts';
import { shownMs } from '../../../../apps/diagnose/logs/outages.ts';
import { reportOf } from '../../../../apps/diagnose/logs/report.ts';
import { namesIn } from './corpus.ts';
import { type Logs, logsOf, timelineFrom } from './reading.ts';

export interface Truth {
  readonly leaders: readonly { id: number; epoch: number }[];
  readonly outages: readonly { from: string; to: string | null }[];
  readonly exited?: readonly number[];
  readonly exitCodes?: Readonly<Record<string, number>>;
  readonly lostWrites?: number;
}

interface Cut {
  readonly holes?: readonly (readonly [from: number, length: number])[];
  readonly share?: number;
  readonly seed?: number;
}

export const remainderOf = (logs: Logs, cuts: readonly Cut[]): Logs =>
  logs.map(([file, text], place) => {
    const { holes = [], share = 0, seed = 0 } = cuts[place] ?? {};
    const kept = text.split('\n').filter((_, at, all) => {
      const where = (100 * at) / all.length;
      const draw = (Math.imul(at + 1, 2 * seed + 0x9e3779b1) >>> 9) % 100;
      return draw >= share && !holes.some(([from, length]) => where >= from && where < from + length / 2);
    });
    return [file, kept.join('\n')];
  });

/** Of each log: a beginning and an end, some holes, and a share of single lines are removed. Or all of it. */
export const anyRemainder = (logs: Logs): fc.Arbitrary<() => Logs> => {
  const percent = fc.integer({ min: 0, max: 100 });
  const anyCut = fc.record({
    holes: fc.array(fc.tuple(fc.integer({ min: -30, max: 100 }), percent), { maxLength: 3 }),
    share: fc.constantFrom(0, 0, 2, 10, 50, 90),
    seed: fc.nat(9_999),
  });
  return fc.array(anyCut, { minLength: logs.length, maxLength: logs.length }).map((cuts) => {
    const left = (): Logs => remainderOf(logs, cuts);
    return Object.assign(left, { toString: () => JSON.stringify(cuts) });
  });
};

/** The first words of a warning or an error, without its numbers. */
const alarmsIn = (logs: Logs): readonly string[] =>
  logs.flatMap(([, text]) =>
    [...text.matchAll(/(?:WARN|ERROR) +(?:\[.*\] - |org\S+ (?:- )?)?([A-Z][a-z]+ [A-Za-z ]{5,12})/g)].map(
      ([, words = '']) => words,
    ),
  );

/** What servers write although no client and no peer has a fault. It does not depend on the tables of the reader. */
const usual = new Set([
  ...[
    'healthy-ensemble',
    'healthy-idle-follower',
    'healthy-observer-autopurge',
    'healthy-standalone',
    'rolling-restart',
    'reconfig-add-server',
    'reconfig-remove-leader',
  ].flatMap((name) => alarmsIn(logsOf(name, 'broken'))),
  ...namesIn('incidents')
    .flatMap((name) => (name === 'wrong-myid' ? [] : alarmsIn(logsOf(name))))
    .filter((words) => !words.startsWith('Severe')),
]);

const SLACK_MS = 2_500;
const timeOf = (text: string | null): number =>
  text === null ? Number.POSITIVE_INFINITY : Date.parse(text.replace(/Z?$/, 'Z'));

export function untruthsIn(logs: Logs, whole: Logs, truth: Truth): readonly string[] {
  const timeline = timelineFrom(logs);
  const report = reportOf(timeline);
  const { answer, verdict, exits, losses } = report;
  const hasExited = (truth.exited ?? Object.keys(truth.exitCodes ?? {})).length > 0;
  return [
    ...timeline.reigns
      .filter(
        ({ id, epoch }) =>
          !truth.leaders.some((real) => real.id === (id ?? real.id) && real.epoch === (epoch ?? real.epoch)),
      )
      .map(({ id, epoch }) => `leader ${id} of epoch ${epoch}`),
    ...timeline.outages.flatMap((outage, place) =>
      shownMs(outage) < SLACK_MS ||
      truth.outages.some(
        (real) =>
          outage.from > timeOf(real.from) - SLACK_MS &&
          outage.from + shownMs(outage) < timeOf(real.to) + SLACK_MS,
      )
        ? []
        : `outage ${report.outages[place]?.text.en}`,
    ),
    ...logTopics.flatMap((topic) =>
      report[topic].filter(({ sources }) => sources.length === 0).map(({ text }) => `no line: ${text.en}`),
    ),
    ...(exits.length > 0 && !hasExited ? ['an exit'] : []),
    ...(losses.length > 0 && !truth.lostWrites ? ['a loss'] : []),
    ...(answer === 'healthy'
      ? alarmsIn(logs)
          .filter((words) => !usual.has(words))
          .map((words) => `healthy beside "${words}"`)
      : []),
    ...(answer === 'problem' && reportOf(timelineFrom(whole)).answer !== 'problem'
      ? [`problem: ${verdict.en}`]
      : []),
    ...(/undefined|NaN|\bnull\b/.test(verdict.en + verdict['zh-CN']) ? [verdict.en] : []),
  ];
}
