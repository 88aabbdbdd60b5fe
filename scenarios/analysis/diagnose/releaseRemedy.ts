/** An old release may be the reason for a problem: finds the first later one in which the same story goes well. */
import { DEFAULT_RELEASE, fixesAfter, type Release, releaseMeant, releases } from '../../../model/index.ts';
import { knownBugBehind } from '../../run/knownBug.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import { type Change, changed, type Tried, type Trials } from './trials.ts';

interface ReleaseChange extends Change {
  readonly kind: 'release';
  readonly release: Release;
  readonly better: Release;
}

export type ReleaseRemedy = Tried<ReleaseChange>;

export function releaseRemedy(trials: Trials): ReleaseRemedy | null {
  const { story, problem, before } = trials;
  const release = releaseMeant(story.ensemble.release);
  // A story about an upgrade has releases of its own.
  if (
    release === DEFAULT_RELEASE ||
    story.steps.some((step) => 'release' in step && step.release !== undefined)
  )
    return null;
  const changeTo = (better: Release): ReleaseChange | null => {
    const change = changed(story, ['--set', `release=${better}`]);
    return change && { ...change, kind: 'release', release, better };
  };
  const [violation] = problem === 'violation' || problem === 'safety' ? before.violations : [];
  if (violation !== undefined) {
    // A release before the fix may hide the bug by chance.
    const fixedIn = knownBugBehind(resolveScenario(story), violation.property)?.fixedIn ?? null;
    return fixedIn === null ? null : trials.first([fixedIn, DEFAULT_RELEASE].map(changeTo));
  }
  const newest = trials.first([changeTo(DEFAULT_RELEASE)]);
  if (newest === null) return null;
  return (
    trials.first(
      releases
        .slice(releases.indexOf(release) + 1)
        .filter(isUnlikeTheOneBefore)
        .map(changeTo),
    ) ?? newest
  );
}

/** Many releases behave the same. */
const isUnlikeTheOneBefore = (release: Release): boolean => {
  const before = releases[releases.indexOf(release) - 1];
  return before === undefined || fixesAfter(before).join() !== fixesAfter(release).join();
};
