/** Traces a long run without the stretches in which it only serves requests (docs/internals/reports.md#replays-of-a-long-run). */
import { LEFT_OUT, Trace, type TraceRow } from '../../sim/trace.ts';
import type { RunDescription } from '../story/resolve/resolved.ts';
import { beginRun } from './run.ts';
import type { RunParts, ZabRun } from './runWith.ts';
import { resumed, type Routine, savedOf } from './savedStates.ts';

/** One write has fewer rows. A wanted row that comes later after a gap needs none of its rows. */
const ROWS_OF_WRITE = 500;
/** So many rows are kept on each side of a wanted row, as many writes may be under way at once. */
const ROWS_AROUND = 8_000;
/** A trace of more events takes hundreds of megabytes. */
const EVENTS_MAX = 300_000;

const routinesOf = (story: RunDescription): readonly Routine[] => savedOf(story)?.routines ?? [];

export const hasRoutines = (story: RunDescription): boolean => routinesOf(story).length > 0;

/** @returns Whether a trace up to this event can have all that is no routine. */
export const isTraceable = (story: RunDescription, event: number): boolean =>
  routinesOf(story).reduce((left, { fromEvent, end }) => left - (end.world.eventCount - fromEvent), event) <=
  EVENTS_MAX;

/** @returns What a trace up to this event leaves out. If the routines are not enough, that is all before the last saved state. */
export function gapsBefore(story: RunDescription, event: number): readonly Routine[] {
  const end = savedOf(story)?.states.at(-1);
  const gaps = isTraceable(story, event) || end === undefined ? routinesOf(story) : [{ fromEvent: 0, end }];
  return gaps.filter((gap) => gap.end.world.eventCount < event);
}

interface Tracing {
  readonly parts: RunParts;
  readonly gaps: readonly Routine[];
  /** Rows that are traced even within a gap. */
  readonly wanted: readonly number[];
  /** Called when a trace begins, and after each of its events. */
  readonly onRows: (run: ZabRun) => void;
}

/** @returns The run of the story at the end of its last gap, with a trace from there on. */
export function traceAcross(story: RunDescription, { parts, gaps, wanted, onRows }: Tracing): ZabRun {
  let run = beginRun({ run: story }, parts);
  const beginTrace = (): void => {
    run.world.trace = new Trace(run.world.rowCount);
    onRows(run);
  };
  beginTrace();
  for (const { fromEvent, end } of gaps) {
    const { nowUs: endUs, rowCount: endRow } = end.world;
    while (run.world.eventCount < fromEvent && run.step(endUs)) onRows(run);
    for (const row of wanted.toSorted((a, b) => a - b)) {
      if (row < 0 || row >= endRow + ROWS_OF_WRITE) continue;
      if (run.world.rowCount < row - ROWS_AROUND) {
        run.world.trace = null;
        while (run.world.rowCount < row - ROWS_AROUND && run.step(endUs));
        beginTrace();
      }
      while (run.world.rowCount < row + ROWS_AROUND && run.step(endUs)) onRows(run);
    }
    run = resumed(end, story, parts);
    beginTrace();
  }
  return run;
}

/** Adds the new rows of a run's trace to those that were read from it, or from its earlier traces. */
export function readRows({ world: { trace } }: ZabRun, rows: TraceRow[]): void {
  if (trace === null) return;
  while (rows.length < trace.firstRow) rows.push(LEFT_OUT);
  for (let row = trace.row(rows.length); row !== undefined; row = trace.row(rows.length)) rows.push(row);
}
