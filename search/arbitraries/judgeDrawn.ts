/** The rule of each search (`subjects/asking.ts`), for a story that fast-check has drawn. */
import type { ZabProcess } from '../../model/index.ts';
import type { Property } from '../../sim/index.ts';
import { knownBugEntry } from '../../scenarios/run/account/knownBugRuns.ts';
import { ASSERTION, isOwn, LEADERLESS } from '../../scenarios/run/failure.ts';
import { propertyNames } from '../../scenarios/story/words/propertyNames.ts';
import { harmOfBug } from '../guided/harmAfter.ts';
import { causeWith } from '../subjects/causeOfFailure.ts';
import { judgeAlone, type JudgedAlone } from './judgeAlone.ts';

/** @returns If a known bug explains the failure, the run that goes on after it. Only the claims and the expectations can fail that. */
export function withoutKnownBug(judged: JudgedAlone, claims: readonly Property<ZabProcess>[]): JudgedAlone {
  const { story, failure } = judged;
  if (failure === null || (isOwn(failure) && failure.property !== LEADERLESS)) return judged;
  const cause = causeWith({ story, symptoms: [failure.property] }, (fixed) => judgeAlone(fixed, claims));
  if (cause.kind === 'new' && cause.replay.failure?.property !== failure.property) return cause.replay;
  if (cause.kind !== 'known') return judged;
  // No run goes on after an assertion of the model.
  const whole =
    failure.property === ASSERTION ? cause.replay : judgeAlone(story, claims, [...propertyNames, LEADERLESS]);
  const seen = { bug: cause.bug, harm: harmOfBug(story, failure, cause.bug), properties: [failure.property] };
  return { ...whole, account: [...whole.account, knownBugEntry(seen)] };
}
