/** Plays only what leads to the chief moments of a run: starts, votes, leaders, faults, and answers to clients. It takes 15 seconds. */
import { type Columns, timeAt, weightAt } from './columns.ts';
import { type Pace, paceOf, travelMs } from './pace.ts';
import type { Replay } from './replay.ts';

const LENGTH_MS = 15_000;
const REST_MS = { least: 450, most: 1_600 } as const;
/** The last events before a chief moment are seen, each this long. */
const BEFORE = { rows: 10, restMs: 25 } as const;
/** A partition cuts one link after another, and several servers start at once: they are one moment. */
const APART_US = 20_000;

export function shortPaceOf(run: Replay): Pace {
  const { columns } = run;
  const moments = chiefMoments(run);
  const before = new Set(moments.flatMap((row) => detailsBefore(columns, row)));
  const othersMs = paceOf(columns, (i) => (before.has(i) ? BEFORE.restMs : 0), quickly, new Set()).lengthMs;
  const shareMs = (LENGTH_MS - othersMs) / Math.max(1, moments.length);
  const restMs = Math.max(REST_MS.least, Math.min(REST_MS.most, shareMs));
  const chief = new Set(moments);
  return paceOf(
    columns,
    (i) => (chief.has(i) ? restMs : before.has(i) ? BEFORE.restMs : 0),
    quickly,
    new Set(),
  );
}

const quickly = (us: number): number => travelMs(us) / 4;

/** @returns Rows at which it rests, ascending. */
export function chiefMoments({ columns, summary: { overview, keys } }: Replay): readonly number[] {
  const { leading, troubles } = overview;
  const rows = [
    ...leading.flatMap(({ established, to }) => (established === null ? [] : [established, to])),
    ...troubles.flatMap(({ from, to }) => [from, to]),
    ...keys.flatMap(({ id, row }) =>
      /(?:started|voteChanged|learnerActive|clientAnswered|clientFails|watchFired|Expired)$/.test(id)
        ? [row]
        : [],
    ),
  ].filter((row) => row !== null);
  return rows
    .toSorted((a, b) => a - b)
    .filter((row, at, all) => {
      const next = all[at + 1];
      return next === undefined || timeAt(columns, next) - timeAt(columns, row) > APART_US;
    });
}

function detailsBefore(columns: Columns, row: number): readonly number[] {
  const rows: number[] = [];
  for (let i = row - 1; i >= 0 && rows.length < BEFORE.rows; i--)
    if (weightAt(columns, i) !== 'silent') rows.push(i);
  return rows;
}
