/** Servers that make no progress often repeat the same steps until the deadline. This finds one whole turn of that loop. */
import { isOutside, type TraceRow } from '../../sim/index.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { isDisturbance } from './disturbances.ts';
import { groupBy } from '../../sim/data/groupBy.ts';

/** One turn of a loop, in virtual microseconds. */
export interface Loop {
  readonly fromUs: number;
  /** When the next turn begins. */
  readonly untilUs: number;
  /** How many turns have begun since the last fault. */
  readonly times: number;
}

export interface Turn extends Loop {
  /** Ascending. */
  readonly rows: readonly number[];
}

/** What happens only twice may be a second attempt. */
const TIMES_MIN = 3;
/** A usual timeout is shorter. */
const MINUTE = 60_000_000;

/**
 * @param endUs - The deadline that was missed.
 * @param named - The servers that the failure is about. The loop of any other server does not explain it.
 * @returns The last whole turn; null if nothing repeats until the end.
 */
export function lastTurn(
  rows: readonly TraceRow[],
  lines: ReadonlyMap<number, Line>,
  endUs: number,
  named: readonly number[],
): Turn | null {
  const fault = rows.findLast(isDisturbance)?.i ?? -1;
  const quiet = [...lines.values()].filter(({ row }) => row > fault && !isOutside(rows[row] as TraceRow));
  // The narration has a key line only for the first of several retries.
  const keys = quiet.filter(({ weight }) => weight === 'key');
  return turnIn(keys, endUs, named) ?? turnIn(quiet, endUs, named);
}

/** The step that repeats least often occurs once in a turn, so all others lie between two of its occurrences. */
function turnIn(lines: readonly Line[], endUs: number, named: readonly number[]): Turn | null {
  const steps = groupBy(lines, ({ node, id }) => `${node} ${id}`);
  const lasting = [...steps.values()].filter((step) => lasts(step, endUs));
  if (!lasting.some(([{ node }]) => named.includes(node))) return null;
  const [rarest] = lasting.toSorted((a, b) => a.length - b.length);
  const [from, until] = rarest?.slice(-2) ?? [];
  if (rarest === undefined || from === undefined || until === undefined) return null;
  const turn = lines.filter(({ row }) => row >= from.row && row < until.row).map(({ row }) => row);
  return { rows: turn, fromUs: from.atUs, untilUs: until.atUs, times: rarest.length };
}

/** @returns Whether a step still repeats at the end. A server may double its wait with each retry. */
function lasts(step: readonly Line[], endUs: number): boolean {
  const [before, last] = step.slice(-2);
  if (step.length < TIMES_MIN || before === undefined || last === undefined) return false;
  const waits = step.slice(1).map(({ atUs }, at) => atUs - (step[at]?.atUs ?? 0));
  const isSteady = last.atUs - before.atUs <= waits.slice(0, -1).reduce((a, b) => Math.max(a, 4 * b), MINUTE);
  return isSteady && endUs - last.atUs <= 2 * (last.atUs - before.atUs);
}
