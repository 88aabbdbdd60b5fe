/** Runs a failing scenario again up to the breach and keeps its rows. */
import { AssertionError, Trace, type TraceRow } from '../../sim/index.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { type Failure, isOwn } from '../../scenarios/run/failure.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { gapsBefore, readRows, traceAcross } from '../../scenarios/run/routines.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { throws } from '../../sim/data/thrown.ts';
import { isAboutProgress } from './missingEvent.ts';

export interface PathToBreach {
  /** Those of the routines of a story with saved states are `LEFT_OUT`. After a storm, they end early. */
  readonly rows: readonly TraceRow[];
  /** Rows that show the breach, ascending; empty when only the end of the run shows it. */
  readonly breach: readonly number[];
  /** The values that show the breach, as plain data. */
  readonly values: Readonly<Record<string, unknown>>;
  readonly run: ZabRun;
}

/**
 * @param failure - The failure of a run of `scenario`.
 * @param begin - Creates the run if it is not the story's own: the replay of a capsule.
 */
export function traceToBreach(
  scenario: Pick<ResolvedScenario, 'run'>,
  failure: Failure,
  begin: () => ZabRun = () => beginRun(scenario),
): PathToBreach {
  const rows: TraceRow[] = [];
  const run = beyondRoutines(scenario, failure, rows) ?? begin();
  run.world.trace ??= new Trace();
  if (isAfterStorm(failure, run)) traceBeginning(run, failure, rows);
  const isFound = !throws(AssertionError, () => stepTo(run, scenario.run.untilUs, failure));
  const finding = (isFound ? foundIn(run, failure.property)?.finding : null) ?? failure.finding;
  readRows(run, rows);
  const shown = (finding?.rows ?? []).filter((row) => row >= 0 && row < rows.length);
  const breach = [...new Set(shown)].sort((a, b) => a - b);
  return { rows, breach, values: failure.finding?.values ?? finding?.values ?? {}, run };
}

/** Servers in a loop play millions of events before a deadline passes, and their rows would take gigabytes. */
const STORM_EVENTS = { min: 500_000, traced: 100_000 };

const isAfterStorm = ({ property, event }: Failure, { world }: ZabRun): boolean =>
  isAboutProgress(property) && event - world.eventCount > STORM_EVENTS.min;

/** Keeps the rows of the first events, in which the loop begins, and no later ones. */
function traceBeginning(run: ZabRun, { atUs }: Failure, rows: TraceRow[]): void {
  const lastEvent = run.world.eventCount + STORM_EVENTS.traced;
  while (run.world.eventCount < lastEvent && run.step(atUs));
  readRows(run, rows);
  run.world.trace = null;
}

/** @param rows - Gets the rows so far. @returns Null if the story has no routine before its failure. */
function beyondRoutines(
  scenario: Pick<ResolvedScenario, 'run'>,
  { property, event }: Failure,
  rows: TraceRow[],
): ZabRun | null {
  const gaps = gapsBefore(scenario.run, event);
  if (gaps.length === 0) return null;
  const wanted = foundIn(playStory(scenario, { property }).run, property)?.finding.rows ?? [];
  return traceAcross(scenario.run, { parts: {}, gaps, wanted, onRows: (run) => readRows(run, rows) });
}

/** Continues a run of `traceToBreach` up to the last of these moments. @returns All its rows. */
export function traceOn(
  { run, rows }: PathToBreach,
  moments: readonly Pick<Failure, 'event' | 'atUs'>[],
): readonly TraceRow[] {
  for (const { event, atUs } of moments) while (run.world.eventCount < event && run.step(atUs));
  const all = [...rows];
  readRows(run, all);
  return all;
}

/** Stops where the property broke, or at the end if this is another run. */
function stepTo(run: ZabRun, untilUs: number, failure: Failure): void {
  const { property, event, atUs } = failure;
  // The run may lack the property. Then only the failure says where it was violated.
  if (isOwn(failure)) {
    while (run.world.eventCount < event && run.step(Math.min(atUs, untilUs)));
    return;
  }
  while (run.step(untilUs)) if (run.world.eventCount >= event && foundIn(run, property) !== null) return;
  run.advance(untilUs);
}

const foundIn = (run: ZabRun, property: string) =>
  run.breachCount === 0 ? null : (run.verdicts().find(({ name }) => name === property)?.found ?? null);
