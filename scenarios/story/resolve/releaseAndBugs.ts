/** Each file that stores a run or a search says which ZooKeeper it simulated, so that it keeps its meaning when a default changes. */
import { type BugMode, DEFAULT_RELEASE, type NamedRelease } from '../../../model/index.ts';
import type { Scenario } from '../authored/scenario.ts';
import { bugModeOf } from './bugMode.ts';

export interface ReleaseAndBugs {
  readonly release: NamedRelease;
  readonly bugs: BugMode;
}

export const releaseAndBugsOf = (story: Scenario): ReleaseAndBugs => ({
  release: story.ensemble.release ?? DEFAULT_RELEASE,
  bugs: bugModeOf(story),
});

/** @returns The story as a file stores it. */
export const withReleaseAndBugs = (
  story: Scenario,
  { release, bugs }: ReleaseAndBugs = releaseAndBugsOf(story),
): Scenario => ({ ...story, ensemble: { ...story.ensemble, release }, bugs });

/** @returns What a story leaves to a default, with the values of a stored search. */
export const unsaidIn = (story: Scenario, { release, bugs }: ReleaseAndBugs): Partial<ReleaseAndBugs> => ({
  ...(story.ensemble.release === undefined && { release }),
  ...((story.ensemble.bugs ?? story.bugs) === undefined && { bugs }),
});
