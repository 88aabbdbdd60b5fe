/** A search for one harm: each run that violates a property is continued for a while. */
import { failureEntry } from '../../scenarios/run/account/accountOf.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import type { Subject, SubjectOfStories } from '../subject.ts';
import { failureOfHarm, pursue, type Pursuit } from './toHarm.ts';

/** As much as some runs. Most violations cannot lead to the harm. */
const EVENTS = 6_000;

export const aimedAt = (subject: SubjectOfStories, harm: HarmName, moves: Pursuit['moves']): Subject => ({
  ...subject,
  play(drawn, watching) {
    const outcome = subject.play(drawn, watching);
    const { failure, failed = drawn } = outcome;
    if (failure === null || drawn.isReplay === true) return outcome;
    if (failure.property === LEADERLESS) return harm === 'outage' ? { ...outcome, harm } : outcome;
    const { reached, events } = pursue(failed, {
      property: failure.property,
      harms: [harm],
      moves,
      events: EVENTS,
    });
    const continued = { ...outcome, events: outcome.events + events };
    if (reached === null) return continued;
    const last = failureOfHarm(reached.branch, harm) ?? failure;
    return {
      ...continued,
      account: [...outcome.account, failureEntry(last)],
      failure: last,
      failed: { story: reached.story, kept: failed.kept, branchOf: drawn.story.seed ?? '1' },
      harm,
    };
  },
});
