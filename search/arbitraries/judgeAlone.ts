/** The verdict on one story, which may be one of the many that fast-check draws. */
import type { ZabProcess } from '../../model/index.ts';
import type { Property } from '../../sim/index.ts';
import { type Account, missedIn, verdictOf } from '../../scenarios/run/account/account.ts';
import type { Failure } from '../../scenarios/run/failure.ts';
import { failureIn, judgeStory } from '../../scenarios/run/judge.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { isRequest, isService } from '../../scenarios/story/resolve/clients.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';

export interface JudgedAlone {
  /** The story that the failure is of. */
  readonly story: Scenario;
  readonly account: Account;
  readonly failure: Failure | null;
}

const isFault = (step: AuthoredStep): boolean =>
  !isRequest(step) && !isService(step) && !('expect' in step) && !('start' in step);

const isOptionalFault = (step: AuthoredStep): boolean => step.optional === true && isFault(step);

/**
 * An optional fault may keep a request from happening, or leave an invariant nothing to judge. As in a search, it is enough that
 * these happen in the run without such faults.
 *
 * @param properties - Checked besides the built-in ones.
 */
export function judgeAlone(story: Scenario, properties: readonly Property<ZabProcess>[]): JudgedAlone {
  const judge = (one: Scenario, kept?: number) => {
    const judged = judgeStory(resolveScenario(one), { parts: { properties }, kept });
    return { ...judged, failure: judged.failure ?? failureIn(judged.account, judged), story: one };
  };
  const steps = story.steps.filter((step) => !isOptionalFault(step));
  if (steps.length === story.steps.length || steps.length === 0) return judge(story);
  const judged = judge(story, story.steps.length);
  if (verdictOf(judged.account) !== 'noVerdict' || judged.isCutShort) return judged;
  return judge({ ...story, steps });
}

/** After this many runs in a row without a verdict, a property will get none. */
const SKIPS_MAX = 100;
const skipped = { stack: '', runs: 0 };
/** The stack of the last call that has failed. While fast-check shrinks its story, the calls have the same one. */
let failedAt = '';

/** Nothing in such a story excuses the refusal, so it is a mistake in the test. */
const isRefusedWithoutFault = ({ story, account }: JudgedAlone): boolean =>
  !story.steps.some(isFault) &&
  missedIn(account).some(
    ({ text }) => 'id' in text && text.id === 'account.step' && text.params.why === 'refused',
  );

/**
 * A run without a verdict fails a test that has only that run. To fast-check the error is a precondition that is not met: it draws
 * another story, and never shrinks a violation to one that checks nothing. A request that is refused without a fault fails the property.
 *
 * @param textOf - Is called if there is no verdict.
 * @throws Error if there is none.
 */
export function requireVerdict(
  judged: JudgedAlone,
  textOf: (missed: ReturnType<typeof missedIn>) => string,
): void {
  const verdict = verdictOf(judged.account);
  const { stack = '' } = new Error('where');
  if (verdict === 'failed') failedAt = stack;
  if (verdict !== 'noVerdict') {
    skipped.runs = 0;
    return;
  }
  skipped.runs = (stack === skipped.stack ? skipped.runs % SKIPS_MAX : 0) + 1;
  skipped.stack = stack;
  const error = new Error(textOf(missedIn(judged.account)));
  if (skipped.runs < SKIPS_MAX && (stack === failedAt || !isRefusedWithoutFault(judged)))
    Object.defineProperty(error, 'footprint', { value: Symbol.for('fast-check/PreconditionFailure') });
  throw error;
}
