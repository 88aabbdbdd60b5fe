/** The trace of a run as a file. */
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { AssertionError, Trace, TRACE_VERSION } from '../../sim/index.ts';
import type { RunRequest, TraceExport } from '../trace/protocol.ts';
import { rowAt } from '../trace/rows.ts';
import type { ExecutedRun } from './executeWith.ts';
import { storyToSave } from './savedStory.ts';
import { BUILD, VERSION } from '../../scenarios/run/version.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';

/** Longer traces are cut: browsers lose what is much larger. */
const TRACE_CHARACTERS_MAX = 100_000_000;
const ROWS_AT_ONCE = 4_096;

/**
 * One JSON object per line, as `--trace` writes it: first what ran and how it ended, then one row a line. The run is executed once more, and its
 * rows are forgotten as soon as they are written.
 */
export function traceFile(
  request: RunRequest,
  { scenario, summary, begin }: Pick<ExecutedRun, 'scenario' | 'summary' | 'begin'>,
  charactersMax = TRACE_CHARACTERS_MAX,
  rowsAtOnce = ROWS_AT_ONCE,
): TraceExport {
  const run = begin();
  const { world } = run;
  const parts: string[] = [];
  let rows = 0;
  let characters = 0;
  for (let continues = true; continues && characters < charactersMax;) {
    const trace = new Trace(world.rowCount);
    world.trace = trace;
    while (continues && trace.length < rowsAtOnce)
      continues = world.eventCount < summary.events && stepsOn(run, summary.endedAtUs);
    // What the story expected at its end.
    if (!continues && !summary.isCutShort) run.advance(summary.endedAtUs);
    const lines = Array.from({ length: trace.length }, (_, k) =>
      JSON.stringify(rowAt(trace, trace.firstRow + k)),
    );
    const part = lines.map((line) => `${line}\n`).join('');
    parts.push(part);
    rows += trace.length;
    characters += part.length;
  }
  const header = {
    version: VERSION,
    story: scenario.name,
    seed: scenario.run.seed,
    digest: summary.digest,
    rows,
    events: summary.events,
    endedAtMs: summary.endedAtUs / 1_000,
    trace: TRACE_VERSION,
    build: BUILD,
    scenario: storyToSave(request, summary),
    run: scenario.run,
  };
  return {
    file: new Blob([`${JSON.stringify(header)}\n`, ...parts], { type: 'application/x-ndjson' }),
    rows,
    isComplete: characters < charactersMax,
  };
}

/** A run that is there for what breaks in it may end where the model objects to itself. */
const stepsOn = (run: ZabRun, untilUs: number): boolean =>
  unlessThrown(AssertionError, () => run.step(untilUs)) ?? false;
