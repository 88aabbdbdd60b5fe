/** Removes steps that became impossible because another step was removed. */
import { checkScenario } from '../../scenarios/story/shape/checkScenario.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { replaced } from '../../scenarios/story/parts.ts';
import { throws } from '../../sim/data/thrown.ts';

/** A candidate that would lose more steps than this is given up. */
const LOST_MAX = 20;

/**
 * @param isWanted - Asked before the story is resolved, which takes as long as a short run.
 * @returns The story without impossible steps (starting a running server, a `letGo` without a hold, a delay
 *   on a removed link), and the resolved story; null if it has another mistake, or is not wanted.
 */
export function removeContradictions(
  candidate: Scenario,
  isWanted: (story: Scenario) => boolean = () => true,
): { readonly story: Scenario; readonly resolved: ResolvedScenario } | null {
  let story = candidate;
  for (let lost = 0; lost <= LOST_MAX; lost++) {
    try {
      const checked = checkScenario(story);
      return isWanted(story) ? { story, resolved: resolveScenario(checked) } : null;
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      const [room, index] = error.path;
      if (typeof index !== 'number') return null;
      if (room === 'steps') story = replaced(story, index);
      else if (room === 'decisions')
        story = { ...story, decisions: (story.decisions ?? []).toSpliced(index, 1) };
      else return null;
    }
  }
  return null;
}

export const isValid = (story: Scenario): boolean => !throws(ScenarioError, () => resolveScenario(story));
