/** An old release may be the reason for an outage: finds the first later one in which the same story goes better. */
import { DEFAULT_RELEASE, fixesAfter, type Release, releaseMeant, releases } from '../../../model/index.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { type Budget, type Measured, measure, NOTICEABLE_US } from './measure.ts';

export interface ReleaseRemedy {
  readonly kind: 'release';
  readonly release: Release;
  readonly better: Release;
  readonly after: Measured;
  readonly story: Scenario;
}

export function releaseRemedy(story: Scenario, before: Measured, budget: Budget): ReleaseRemedy | null {
  const release = releaseMeant(story.ensemble.release);
  // A story about an upgrade has releases of its own.
  if (story.steps.some((step) => 'release' in step && step.release !== undefined)) return null;
  const tryRelease = (better: Release): ReleaseRemedy | null => {
    const changed = { ...story, ensemble: { ...story.ensemble, release: better } };
    const after = measure(changed, budget);
    return after === null || !helps(before, after)
      ? null
      : { kind: 'release', release, better, after, story: changed };
  };
  const later = releases.slice(releases.indexOf(release) + 1).filter(isUnlikeTheOneBefore);
  const newest = later.length === 0 ? null : tryRelease(DEFAULT_RELEASE);
  if (newest === null) return null;
  for (const better of later) {
    const found = tryRelease(better);
    if (found !== null) return found;
  }
  return newest;
}

/** Many releases behave the same. */
const isUnlikeTheOneBefore = (release: Release): boolean => {
  const before = releases[releases.indexOf(release) - 1];
  return before === undefined || fixesAfter(before).join() !== fixesAfter(release).join();
};

const helps = (before: Measured, after: Measured): boolean =>
  before.outageUs + before.avoidableUs - after.outageUs - after.avoidableUs >= NOTICEABLE_US &&
  after.avoidableUs <= before.avoidableUs / 2;
