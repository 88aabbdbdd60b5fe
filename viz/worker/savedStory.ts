/** A run as a story file. `zablab run` gives that file the digest of the run, and holds nothing against it that the page does not show. */
import { type Account, badIn, verdictOf } from '../../scenarios/run/account/account.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import { AS_WRITTEN, beginRun, resultOf } from '../../scenarios/run/run.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { changed, withSteps } from '../../scenarios/story/parts.ts';
import { withReleaseAndBugs } from '../../scenarios/story/resolve/releaseAndBugs.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { hasOpenEnd } from '../../scenarios/story/resolve/resolveListed.ts';
import { numbersOf } from '../../scenarios/story/resolve/verbsOfFaults.ts';
import { writeStory } from '../../scenarios/story/syntax/writeStory.ts';
import { duration } from '../../scenarios/text/format.ts';
import { withoutClaims } from '../../search/shrink/shrink.ts';
import { throws } from '../../sim/data/thrown.ts';
import { AssertionError } from '../../sim/index.ts';
import type { RunEnd, RunRequest, SavedStory } from '../trace/protocol.ts';
import { claimsJudgedIn, isIdleStep, isUnseenBreak, isWithoutService, verdictIn } from './claims.ts';
import { EVENTS_MAX } from './executeWith.ts';
import { storyOfRequest, storyOfSource } from './runStory.ts';

/** @param shown - Of the run of this request. */
export function savedStory(request: RunRequest, shown: RunEnd): SavedStory {
  const story = storyToSave(request, shown);
  const text = (story.digestSalt === undefined ? '' : ABOUT_SALT) + writeStory(story);
  if (isTooLong(shown)) return { text, verdict: null, isSameRun: true };
  const { account, digest } = played(story);
  return {
    text,
    verdict: account === null ? { is: 'failed', because: null } : verdictIn(account),
    isSameRun: digest === shown.digest,
  };
}

const ABOUT_SALT =
  '# digestSalt keeps the digest of the run that was saved. It changes nothing in the run.\n';

const isTooLong = ({ events }: RunEnd): boolean => events >= EVENTS_MAX;

/** @returns The story with the changes of the request, the end that the page shows, and the claims that the page judges. */
export function storyToSave(request: RunRequest, shown: RunEnd): Scenario {
  const run = storyOfRequest(request);
  const judged = claimsJudgedIn(request, storyOfSource(request));
  // The page stops a capsule soon after its failure.
  const isCut = request.source.kind === 'capsule' && shown.isCutShort;
  const closed = hasOpenEnd(run) ? { ...run, until: duration(resolveScenario(run).run.untilUs) } : run;
  const whole = withReleaseAndBugs(closed);
  const bare = judged === 'none' || isCut ? withoutExpectations(whole) : whole;
  const ended = isCut ? endedAt(bare, shown.endedAtUs) : bare;
  const account = judged === 'all' || isTooLong(shown) ? null : played(ended).account;
  return withDigestOf(run, account === null ? ended : withoutIdleClaims(ended, account, run));
}

/** The title, the question and the answer are about the story as it was written, too. */
function withoutExpectations(story: Scenario): Scenario {
  const bare = withoutClaims(story);
  const steps = bare.steps.map((step) => changed(step, { error: undefined }));
  return changed(withSteps(bare, steps), { breaks: story.breaks, expectAt: undefined });
}

const asOptional = (step: AuthoredStep): AuthoredStep => changed(step, { optional: true });

const endedAt = (story: Scenario, us: number): Scenario => ({
  ...withSteps(story, story.steps.map(asOptional)),
  until: duration(Math.max(1, us)),
});

/**
 * After a change, a step may have no effect, a violation may be gone, and no server may serve. The story then says that this is meant.
 *
 * @param shown - The story of the page's run, with all its claims.
 */
function withoutIdleClaims(story: Scenario, account: Account, shown: Scenario): Scenario {
  const idle = account.filter(isIdleStep).map(({ name }) => name);
  const numbers = numbersOf(story.steps);
  const isIdle = (step: AuthoredStep, index: number): boolean =>
    !('expect' in step) && idle.includes(String(numbers[index]));
  const gone = account.filter(isUnseenBreak).map(({ path }) => path?.[1]);
  const breaks = [...new Set(story.breaks)].filter((_, index) => !gone.includes(index));
  const meant = changed(story, {
    steps: story.steps.map((step, index) => (isIdle(step, index) ? asOptional(step) : step)),
    breaks: breaks.length === 0 ? undefined : breaks,
  });
  // An expected violation has excused more than itself.
  if (gone.length > 0) return withoutIdleClaims(meant, played(meant).account ?? [], shown);
  // The page holds no lack of a leader against a story that expects it, or that expects a violation.
  const isExcused =
    isLeaderless(account) && (breaks.length > 0 || !isLeaderless(played(shown).account ?? []));
  return isExcused || account.some(isWithoutService) ? expectingNoService(meant) : meant;
}

const isLeaderless = (account: Account): boolean => badIn(account).some(({ name }) => name === LEADERLESS);

/** A leader may have been elected, and yet never serve. */
function expectingNoService(story: Scenario): Scenario {
  const tried = ([{ leader: 'none' }, { established: 'none' }] as const).map((expectation) => ({
    ...story,
    expect: [...(story.expect ?? []), expectation],
  }));
  const passes = ({ account }: ReturnType<typeof played>) =>
    account !== null && verdictOf(account) === 'passed';
  return tried.find((candidate) => passes(played(candidate))) ?? story;
}

/** A digest begins with the whole story, and so with claims that the saved story has lost. */
function withDigestOf(run: Scenario, saved: Scenario): Scenario {
  const unsalted = changed(saved, { digestSalt: undefined });
  const [wanted, found] = [firstDigestOf(run), firstDigestOf(unsalted)];
  if (wanted === found) return unsalted;
  const half = (digest: string, at: number): number => Number.parseInt(digest.slice(at, at + 8), 16);
  const saltAt = (at: number): number => (half(wanted, at) ^ half(found, at)) >>> 0;
  return { ...unsalted, digestSalt: [saltAt(0), saltAt(8)] };
}

const firstDigestOf = (story: Scenario): string => beginRun(resolveScenario(story)).world.digest();

/** As `zablab run` does. @returns No account if an assertion of the model has ended the run. */
function played(story: Scenario): { readonly account: Account | null; readonly digest: string } {
  const scenario = resolveScenario(story);
  const run = beginRun(scenario, AS_WRITTEN);
  const hasThrown = throws(AssertionError, () => run.advance(scenario.run.untilUs));
  return { digest: run.world.digest(), account: hasThrown ? null : resultOf(scenario, run).account };
}
