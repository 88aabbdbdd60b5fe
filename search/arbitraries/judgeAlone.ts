/** The verdict on one story, which may be one of the many that fast-check draws. */
import type { ZabProcess } from '../../model/index.ts';
import type { Property } from '../../sim/index.ts';
import {
  type Account,
  type Entry,
  missedIn,
  together,
  verdictOf,
} from '../../scenarios/run/account/account.ts';
import { ADDED_MISSED, ADDED_SEEN } from '../../scenarios/run/account/steps.ts';
import { judgeClaims } from '../../scenarios/run/claims/judgeClaims.ts';
import { claimsAlone } from '../../scenarios/run/claims/claimsAlone.ts';
import { type Failure, isOwn } from '../../scenarios/run/failure.ts';
import { failureIn } from '../../scenarios/run/judge.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { isRequest, isService } from '../../scenarios/story/resolve/clients.ts';
import type { Played } from '../../scenarios/run/play.ts';

export interface JudgedAlone extends Pick<Played, 'run' | 'isCutShort'> {
  /** The story that the failure is of. */
  readonly story: Scenario;
  readonly account: Account;
  readonly failure: Failure | null;
  /** Whether one of its optional faults has happened; nothing if it has none. */
  readonly added: Account;
  /** Nothing in the story excuses the refusal of a request, so it is a mistake in the test. */
  readonly isRefused: boolean;
  /** If its failure is that of a built-in property: what the claims make of the whole run. */
  readonly claims?: 'held' | 'unknown';
}

/** A claim comes first, also if a built-in property was violated before it. */
export function withClaimsFirst(judged: JudgedAlone, claims: readonly Property<ZabProcess>[]): JudgedAlone {
  if (judged.failure === null || isOwn(judged.failure) || claims.length === 0) return judged;
  const alone = claimsAlone(judged.story, claims);
  return alone.verdict === 'violated'
    ? { ...judged, failure: alone.failure, story: alone.story }
    : { ...judged, claims: alone.verdict };
}

/** Whether it is enough that another story reaches it. */
export const isUnreached = (entry: Entry): boolean =>
  entry.outcome === 'missed' &&
  (entry.topic === 'paths' ||
    ('id' in entry.text &&
      entry.text.id === 'account.idleInvariant' &&
      entry.text.params.idle === 'notReached'));

const isFault = (step: AuthoredStep): boolean =>
  !isRequest(step) && !isService(step) && !('expect' in step) && !('start' in step);

const isOptionalFault = (step: AuthoredStep): boolean => step.optional === true && isFault(step);

/**
 * An optional fault may keep a request from happening, or leave an invariant nothing to judge. As in a search, it is enough that
 * these happen in the run without such faults.
 *
 * @param properties - Checked besides the built-in ones.
 * @param expected - Properties that may be violated; by default the `breaks` of the story.
 */
export function judgeAlone(
  story: Scenario,
  properties: readonly Property<ZabProcess>[],
  expected?: readonly string[],
): JudgedAlone {
  const judge = (one: Scenario, kept?: number) => {
    const judged = judgeClaims(one, properties, { kept, ...(expected && { expected }) });
    const isRefused =
      !one.steps.some(isFault) &&
      missedIn(judged.account).some(
        ({ text }) => 'id' in text && text.id === 'account.step' && text.params.why === 'refused',
      );
    return { ...judged, failure: judged.failure ?? failureIn(judged.account, judged), added: [], isRefused };
  };
  const steps = story.steps.filter((step) => !isOptionalFault(step));
  if (steps.length === story.steps.length || steps.length === 0) return judge(story);
  const judged = judge(story, story.steps.length);
  const numbered = story.steps.filter((step) => !('expect' in step));
  const hasFault = judged.account.some(({ kind, name, outcome }) => {
    const step = kind === 'step' && outcome === 'seen' ? numbered[Number(name) - 1] : undefined;
    return step !== undefined && isOptionalFault(step);
  });
  const added = [hasFault ? ADDED_SEEN : ADDED_MISSED];
  if (
    verdictOf(judged.account) !== 'noVerdict' ||
    judged.isCutShort ||
    missedIn(judged.account).every(isUnreached)
  )
    return { ...judged, added };
  const plain = judge({ ...story, steps });
  // What only the faults have brought about has happened, too.
  const claims = judged.account.filter(
    ({ kind, outcome, topic }) => (kind === 'invariant' && outcome === 'seen') || topic === 'paths',
  );
  return { ...plain, account: together(plain.account, claims), added };
}
