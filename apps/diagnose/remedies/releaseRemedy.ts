/** An old release may be the reason for a problem: finds the first later one in which the same story goes well. */
import { DEFAULT_RELEASE, fixesAfter, type Release, releaseMeant, releases } from '../../../model/index.ts';
import { losesFixes, nextFixing } from '../../../model/bugs/affected.ts';
import { isEarlier, isSameLine } from '../../../model/releaseOrder.ts';
import { publishedReleases } from '../../../model/nearestRelease.ts';
import { knownBugBehind } from '../../../scenarios/run/knownBug.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { type Change, changed, type Tried, type Trials } from './trials.ts';

interface ReleaseChange extends Change {
  readonly kind: 'release';
  readonly release: Release;
  readonly better: Release;
}

export type ReleaseRemedy = Tried<ReleaseChange>;

/** @param hasBug - A bug is behind a violation of the run, so only its fix counts, whatever the problem. */
export function releaseRemedy(trials: Trials, { hasBug = false } = {}): ReleaseRemedy | null {
  const { story, problem, before } = trials;
  const release = releaseMeant(story.ensemble.release);
  // A story about an upgrade has releases of its own.
  if (
    !isEarlier(release, DEFAULT_RELEASE) ||
    story.steps.some((step) => 'release' in step && step.release !== undefined)
  )
    return null;
  const changeTo = (better: Release): ReleaseChange | null => {
    const change = changed(story, ['--set', `release=${better}`]);
    return change && { ...change, kind: 'release', release, better };
  };
  const [violation] = hasBug || problem === 'violation' || problem === 'safety' ? before.violations : [];
  if (violation !== undefined) {
    // A release before the fix may hide the bug by chance.
    const bug = knownBugBehind(resolveScenario(story), violation.property);
    if (bug === null || bug.fixedIn === null) return null;
    const next = nextFixing(bug.names, release);
    // The first with the fix may bring another bug: 3.4.11 has ZOOKEEPER-2845.
    const ofLine = publishedReleases().filter(
      (later) => next !== null && isSameLine(later, release) && !isEarlier(later, next),
    );
    return trials.first([...new Set([...ofLine, bug.fixedIn, DEFAULT_RELEASE])].map(changeTo));
  }
  const newest = trials.first([changeTo(DEFAULT_RELEASE)]);
  if (newest === null) return null;
  const later = releases.filter(
    (one) => isEarlier(release, one) && isUnlikeTheOneBefore(one) && !losesFixes(release, one),
  );
  return trials.first(later.map(changeTo)) ?? newest;
}

/** Many releases behave the same. */
const isUnlikeTheOneBefore = (release: (typeof releases)[number]): boolean => {
  const before = releases[releases.indexOf(release) - 1];
  return before === undefined || fixesAfter(before).join() !== fixesAfter(release).join();
};
