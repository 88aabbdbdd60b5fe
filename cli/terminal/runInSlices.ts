/** Executes a run in slices, so that it can be interrupted and show its progress. */
import { performance } from 'node:perf_hooks';
import { setImmediate } from 'node:timers/promises';
import { type Run, Trace, type TraceRow, type Vocabulary } from '../../sim/index.ts';

const SLICE_MS = 50;
/** Reading the clock takes as long as an event, so it is not read after each. */
const EVENTS_BETWEEN_LOOKS = 256;

export interface Listeners {
  /** Called with every row, in order. Null makes the run several times as fast. */
  readonly onRow: ((row: TraceRow) => void) | null;
  /** Called after each slice except the last. */
  onSlice(): void;
  /** Called after each slice. */
  readonly isInterrupted: () => boolean;
}

/** @returns Whether the run reached its end; if not, it was interrupted. */
export async function runInSlices<State, V extends Vocabulary, Expectation>(
  run: Run<State, V, Expectation>,
  untilUs: number,
  listeners: Listeners,
): Promise<boolean> {
  while (!slice(run, untilUs, listeners.onRow)) {
    listeners.onSlice();
    await setImmediate();
    if (listeners.isInterrupted()) return false;
  }
  return true;
}

/** @returns Whether the run is over. */
function slice<State, V extends Vocabulary, Expectation>(
  run: Run<State, V, Expectation>,
  untilUs: number,
  onRow: Listeners['onRow'],
): boolean {
  const trace = onRow === null ? null : new Trace(run.world.rowCount);
  run.world.trace = trace;
  const isOver = stepUntil(run, untilUs, performance.now() + SLICE_MS);
  if (trace !== null && onRow !== null) for (const row of trace.rows()) onRow(row);
  return isOver;
}

function stepUntil<State, V extends Vocabulary, Expectation>(
  run: Run<State, V, Expectation>,
  untilUs: number,
  pauseAtMs: number,
): boolean {
  for (let events = 1; ; events++) {
    if (!run.step(untilUs)) {
      run.advance(untilUs);
      return true;
    }
    if (events % EVENTS_BETWEEN_LOOKS === 0 && performance.now() >= pauseAtMs) return false;
  }
}
