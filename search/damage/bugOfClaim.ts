/** Names the known bug behind the violation of a user's claim, which need not be one of the four harms. */
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import { knownBugNamed } from '../../scenarios/run/knownBug.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { KnownBug } from '../../scenarios/run/runResult.ts';
import { breaksAny, violatedIn } from '../../scenarios/run/symptoms.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Exhibit } from '../subject.ts';
import { withFixed } from '../subjects/accepting.ts';
import { causeWith } from '../subjects/causeOfFailure.ts';
import { EVENTS_MAX } from './mistake.ts';

/** @returns A bug that has violated a built-in property before the claim, and with whose fix the claim holds. */
export function bugOfClaim({ story, failure, parts }: Exhibit): KnownBug | null {
  const { property, finding, event } = failure;
  if (finding === undefined || parts === undefined || event > EVENTS_MAX) return null;
  const resolved = resolveScenario(story);
  const violated = violatedIn(playStory(resolved, { property, parts }).run);
  if (violated.length === 0 || violated.includes(property)) return null;
  const ofClaim = { property, parts: checkingOnly(property, parts.properties), eventsMax: EVENTS_MAX };
  const play = (one: Scenario) => playStory(resolveScenario(one), ofClaim);
  if (play(withFixed(story, ['all'])).failure !== null) return null;
  const cause = causeWith({ story, symptoms: [property, ...violated] }, play);
  return cause.kind === 'known' && breaksAny(cause.bug, violated)
    ? knownBugNamed(cause.bug, resolved.run)
    : null;
}
