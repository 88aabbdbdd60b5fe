/** Plays from row to row in given times, however much happens in between. */
import type { Cursor, Pace } from './pace.ts';
import { cursorAtRow, type Replay } from './replay.ts';

export interface Leg {
  /** Where it ends. */
  readonly row: number;
  readonly ms: number;
}

/** @param legs - Ascending. The pace ends with the last. */
export function timedPace(run: Replay, from: Cursor, legs: readonly Leg[]): Pace {
  const { pace } = run;
  const ends = [from, ...legs.map(({ row }) => cursorAtRow(run, row))];
  return {
    lengthMs: legs.reduce((sum, { ms }) => sum + ms, 0),
    msAt: () => 0,
    cursorAt(ms) {
      let leftMs = ms;
      for (const [at, leg] of legs.entries()) {
        const [start, end] = [ends[at] as Cursor, ends[at + 1] as Cursor];
        if (leftMs >= leg.ms) {
          leftMs -= leg.ms;
          continue;
        }
        const cursor = pace.cursorAt(
          pace.msAt(start) + (pace.msAt(end) - pace.msAt(start)) * (leftMs / leg.ms),
        );
        // Several rows may have one place in the pace.
        return cursor.i < start.i ? start : cursor.i > end.i ? end : cursor;
      }
      return ends.at(-1) ?? from;
    },
  };
}
