/** The built-in stories as pinned runs: each with the seed it comes with and with another one. */
import { beginRun, resolveScenario } from '../../../api/runs.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';

export interface StoryRun {
  readonly name: string;
  readonly untilUs: number;
  readonly begin: () => ZabRun;
}

export const storyRuns: readonly StoryRun[] = stories.flatMap((story) =>
  [story.seed ?? '1', 'another'].map((seed) => {
    const scenario = resolveScenario({ ...story, seed });
    return {
      name: `${scenario.name}, seed ${seed}`,
      untilUs: scenario.run.untilUs,
      begin: () => beginRun(scenario),
    };
  }),
);
