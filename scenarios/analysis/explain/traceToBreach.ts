/** Runs a failing scenario again up to the breach and keeps its rows. */
import { AssertionError, Trace, type TraceRow } from '../../../sim/index.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import type { Failure } from '../../run/failure.ts';
import { beginRun } from '../../run/run.ts';
import type { ZabRun } from '../../run/runWith.ts';

export interface PathToBreach {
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
  const run = begin();
  const trace = new Trace();
  run.world.trace = trace;
  const isFound = stepTo(run, scenario.run.untilUs, failure);
  const found = isFound ? foundIn(run, failure.property) : null;
  const rows = [...trace.rows()];
  const shown = (found?.finding.rows ?? []).filter((row) => row >= 0 && row < rows.length);
  const breach = [...new Set(shown)].sort((a, b) => a - b);
  return { rows, breach, values: found?.finding.values ?? {}, run };
}

/**
 * @returns Whether the property broke. False if an assertion of the model failed, or if this is another run.
 */
function stepTo(run: ZabRun, untilUs: number, { property, event, own, message }: Failure): boolean {
  const isOfProgram = own === true && message !== null;
  try {
    while (run.step(untilUs))
      if (run.world.eventCount >= event && (isOfProgram || foundIn(run, property) !== null)) return true;
    run.advance(untilUs);
    return true;
  } catch (error) {
    if (error instanceof AssertionError) return false;
    throw error;
  }
}

const foundIn = (run: ZabRun, property: string) =>
  run.breachCount === 0 ? null : (run.verdicts().find(({ name }) => name === property)?.found ?? null);
