/**
 * The story that the page opens with, resolved, and what its properties find. They are always the same, so the build writes these values in place of this
 * module (`tools/build/asData.ts`), and the first load needs neither the code that resolves stories nor the properties.
 */
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { runScenario } from '../../scenarios/run/run.ts';
import { story as freshFive } from '../../scenarios/story/builtIn/generated/lessons/fresh-five.ts';
import type { PropertyVerdict } from '../../sim/index.ts';

interface FirstRun {
  readonly scenario: ResolvedScenario;
  readonly verdicts: readonly PropertyVerdict[];
}

const scenario = resolveScenario(freshFive);

/** Plain data, so that it can be written as JSON. */
export const firstRun: FirstRun = { scenario, verdicts: runScenario(scenario).properties };
