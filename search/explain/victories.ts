/** Plays a story to say why each of its leaders won. */
import { narrateAll } from '../../scenarios/run/narration/narrate.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { victoriesIn } from '../argument/elections.ts';
import { recordPast } from '../argument/past.ts';

/** The past keeps each row, and each state of each server. */
const ROWS_MAX = 1_000_000;

/** @param run - At time 0. @returns With the time at which it stopped looking, if the run has too many rows. */
export function victoriesOf(
  scenario: ResolvedScenario,
  run: ZabRun,
  untilUs = scenario.run.untilUs,
  rowsMax = ROWS_MAX,
) {
  const past = recordPast(run, untilUs, rowsMax);
  const cutAtUs = past.rows.length > rowsMax ? run.world.nowUs : null;
  return { victories: victoriesIn(past, narrateAll(scenario, past.rows)), cutAtUs };
}
