/** A failure is accepted if its run passes with the accepted bugs fixed. */
import { type Account, badIn, type Entry } from '../../scenarios/run/account/account.ts';
import { experiment } from '../../scenarios/run/experiment.ts';
import { budgetOfBlame, bugsBehind, graceEndUs, knownBugWithin } from '../../scenarios/run/knownBug.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { duration } from '../../scenarios/text/format.ts';
import { withEnsemble } from '../../scenarios/story/parts.ts';
import { type Drawn, type Outcome, STUCK, type Subject } from '../subject.ts';
import { fixesIn, openBugsIn } from '../../scenarios/story/resolve/fixes.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';

export const acceptedEntry = (bugs: readonly string[], runs = 1): Entry => ({
  kind: 'run',
  name: `accepted ${bugs.join()}`,
  topic: 'accepted',
  bugs,
  outcome: 'seen',
  runs,
});

/** Counts the runs in which accepted bugs have violated a claim of the user, and not only a built-in property. */
export const violatingClaim = ({ name }: Entry): Entry => ({
  kind: 'run',
  name: `claim of ${name}`,
  topic: 'accepted',
  of: name,
  outcome: 'seen',
  runs: 1,
});

export const withFixed = (story: Scenario, bugs: readonly string[]): Scenario =>
  withEnsemble(story, { fixes: [...new Set([...(story.ensemble.fixes ?? []), ...bugs])] });

/** A story that fails without an added fault will fail in production. So `all` does not accept that; only the name of its bug does. */
export const namedBugs = (bugs: readonly string[] = []): readonly string[] =>
  bugs.filter((bug) => bug !== 'all');

/** For a run beside those of the search, such as that of the story as it is written. */
export function unlessAccepted(
  story: Scenario,
  bugs: readonly string[],
  judge: (one: Scenario) => Account,
): Account {
  const account = judge(story);
  if (bugs.length === 0 || badIn(account).length === 0) return account;
  const fixed = judge(withFixed(story, bugs));
  return badIn(fixed).length > 0 ? fixed : [...fixed, acceptedEntry(bugs, 0)];
}

/** A fix changes the timing, and so may prevent another failure by chance. Other delays bring that back. */
export const OTHER_SEEDS = ['a', 'b'];

/** A failure that may have another cause than the accepted bugs leaves the search without a verdict. */
export const UNDECIDED: Entry = {
  kind: 'run',
  name: 'undecided failure',
  outcome: 'missed',
  text: { id: 'account.acceptedInDoubt', params: {} },
};

const passes = ({ failure, isCutShort }: Outcome): boolean => failure === null && !isCutShort;

/** Plays the failing run of `first` with another story. The outcome can stand for that run in its search. */
export async function replayOf(
  subject: Pick<Subject, 'play'>,
  { digest, guided, levels, overlap, tried, counterexamples, otherFailures }: Outcome,
  run: Drawn,
  story: Scenario,
  how: Pick<Drawn, 'isReplay'> = {},
): Promise<Outcome> {
  const isOtherSeed = story.seed !== run.story.seed;
  const failed = { ...(isOtherSeed && { branchOf: run.story.seed ?? '1' }), ...run, story };
  const outcome = await subject.play({ ...failed, ...how });
  const ofBranch = (guided ?? run.isNotContinued) && {
    ...(guided && { guided }),
    convergence: null,
    account: outcome.account.filter((entry) => entry.outcome !== 'missed'),
  };
  const ofFirst = { digest, ...(levels && { levels }), ...(overlap && how.isReplay && { overlap }) };
  const ofOtherStories = tried && {
    tried,
    counterexamples: counterexamples ?? [],
    otherFailures: otherFailures ?? [],
  };
  return { failed, ...outcome, ...ofFirst, ...ofOtherStories, ...ofBranch };
}

/** @returns The same runs. One that fails is replaced by the run with the fixes, in which no accepted bug can be blamed. */
export function accepting<Some extends Pick<Subject, 'play'>>(
  subject: Some,
  bugs: readonly string[] = [],
): Some {
  const play: Subject['play'] = async (drawn, watching) => {
    const first = await subject.play(drawn, watching);
    if (passes(first) || first.failure?.property === STUCK) return first;
    const { failure } = first;
    const run = withGrace(first.failed ?? drawn, first);
    const [outcomes, budget] = [[] as Outcome[], budgetOfBlame()];
    // A subject gives each of its runs a limit of events itself.
    const replay = async (story: Scenario) => {
      const isOtherSeed = story.seed !== run.story.seed;
      const outcome = await replayOf(subject, first, run, story);
      outcomes.push(outcome);
      const isSame = failure !== null && outcome.failure?.property === failure.property;
      return { ...outcome, fails: isOtherSeed ? isSame : !passes(outcome) };
    };
    const answerWith = (fixes: readonly string[], seeds: readonly string[] = []) =>
      experiment(run.story, (story) => withFixed(story, fixes), { replay, budget, seeds });
    // The seed of a program is part of the command that repeats it.
    const seeds = first.requests === 0 ? OTHER_SEEDS : [];
    const answer = await answerWith(bugs, seeds);
    if (answer === 'remains') return outcomes.at(-1) ?? first;
    const isOfAll = bugs.includes('all');
    let behind = isOfAll ? (knownIn(first, run) ?? bugs) : bugs;
    const { run: described } = resolveScenario(run.story);
    const suspects = behind.includes('all')
      ? [...fixesIn(described), ...openBugsIn(described)]
      : isOfAll
        ? []
        : bugs;
    for (const bug of suspects) {
      const isOpen = behind.length > 1 || behind.includes('all');
      if (isOpen && (await answerWith([bug], isOfAll ? seeds : [])) === 'gone') behind = [bug];
    }
    const [fixed = first] = outcomes;
    const doubt = answer === 'unknown' ? [UNDECIDED] : [];
    const entry = acceptedEntry(behind);
    const ofClaim = failure?.finding === undefined ? [] : [violatingClaim(entry)];
    return { ...fixed, account: [...fixed.account, entry, ...ofClaim, ...doubt] };
  };
  return bugs.length === 0 ? subject : { ...subject, play };
}

/**
 * Only the first failure of each property is examined. Another run may violate it through another bug.
 *
 * @returns These bugs, and those that must be accepted besides for this run to pass, as far as they are known.
 */
export async function bugsToAccept(
  subject: Subject,
  drawn: Drawn,
  bugs: readonly string[],
): Promise<readonly string[]> {
  const known = knownIn(await accepting(subject, bugs).play(drawn), drawn);
  const more = known?.filter((name) => !bugs.includes(name)) ?? [];
  return more.length === 0 ? bugs : await bugsToAccept(subject, drawn, [...bugs, ...more]);
}

/** @returns The known bugs whose fixes prevent a failure that its story shows without code of the user. */
function knownIn({ failure, requests, failed }: Outcome, drawn: Drawn): readonly string[] | undefined {
  const isOfStory = failure !== null && requests === 0 && failure.finding === undefined;
  return isOfStory
    ? knownBugWithin(
        budgetOfBlame(),
        resolveScenario((failed ?? drawn).story).run,
        failure.property,
        bugsBehind,
      )?.names
    : undefined;
}

/** A branch ends at its failure, which a fix may only delay. */
export function withGrace(run: Drawn, { failure }: Outcome): Drawn {
  if (run.branchOf === undefined || failure === null) return run;
  const untilUs = Math.max(micros(run.story.until ?? '0s'), graceEndUs({ names: [], atUs: failure.atUs }));
  return { ...run, story: { ...run.story, until: duration(untilUs) } };
}
