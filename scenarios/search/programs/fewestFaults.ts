/** Leaves out the faults that a failure does not need. */
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import type { Scenario } from '../../story/authored/scenario.ts';

const isStart = (step: AuthoredStep): boolean => 'start' in step;

export const faultsOf = ({ steps }: Scenario): readonly AuthoredStep[] =>
  steps.filter((step) => !isStart(step));

/**
 * @param fails - Whether the program fails under a story as it did under this one.
 * @returns A story in which no fault can be left out alone.
 */
export async function fewestFaults(
  story: Scenario,
  fails: (story: Scenario) => Promise<boolean>,
): Promise<Scenario> {
  for (const step of faultsOf(story).toReversed()) {
    const shorter = { ...story, steps: story.steps.filter((other) => other !== step) };
    // What failed without this step may fail without an earlier one, too.
    if (await fails(shorter)) return await fewestFaults(shorter, fails);
  }
  return story;
}
