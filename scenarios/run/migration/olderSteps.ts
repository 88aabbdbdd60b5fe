/** The ends that a migration writes fit the run of one seed. So a migrated story keeps its older steps, to be migrated again for another seed. */
import type { Scenario } from '../../story/authored/scenario.ts';

/** Plain data, which can be sent to another thread. `seed` is the one that the migrated steps fit. */
export interface OlderSteps extends Pick<Scenario, 'zablab' | 'steps'> {
  readonly seed: string | undefined;
}

/** By the list of migrated steps, which each copy of the story shares until its steps are changed. */
const olderSteps = new WeakMap<Scenario['steps'], OlderSteps>();

export const olderStepsOf = ({ steps }: Scenario): OlderSteps | undefined => olderSteps.get(steps);

export function withOlderSteps(story: Scenario, older: OlderSteps | undefined): Scenario {
  if (older === undefined) return story;
  const steps = [...story.steps];
  olderSteps.set(steps, older);
  return { ...story, steps };
}
