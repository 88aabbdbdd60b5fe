/**
 * The rule of each search: it fails if what the user asks about is violated, or if a failure remains with all known bugs fixed. Any other
 * failure is counted under its known bug (docs/internals/searches.md#known-bugs).
 */
import { type Bug, openBugs } from '../../model/index.ts';
import { type Account, badIn, isOwnClaim, together } from '../../scenarios/run/account/account.ts';
import { knownBugEntry } from '../../scenarios/run/account/knownBugRuns.ts';
import { type Failure, isOwn, LEADERLESS } from '../../scenarios/run/failure.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import { needsBug } from '../../scenarios/run/knownBug.ts';
import { others } from '../../scenarios/story/resolve/fixes.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { harmOfBug } from '../guided/harmAfter.ts';
import { type Drawn, type Outcome, STUCK, type Subject } from '../subject.ts';
import { bothTried, triedIn } from '../tally.ts';
import { accepting, replayOf, UNDECIDED, withFixed, withGrace } from './accepting.ts';
import { shrunkAsJudged } from './asJudged.ts';
import { type Cause, causeOf, type Ending, type Failing } from './causeOfFailure.ts';

/** What a search asks about. Plain data. */
export interface Question {
  /**
   * `harms`: a story or a `zoo.cfg`. `claims`: an invariant, which judges them beside the runs. `result`: a client program. `model`: no
   * file, so that each check is zablab's own.
   */
  readonly about: 'harms' | 'claims' | 'result' | 'model';
  /** The names of the only bug that is asked about. */
  readonly asked?: readonly string[] | undefined;
  /** The first failure of that bug ends the search. */
  readonly endsAtBug?: boolean | undefined;
  /** The user has named the run. Like a written story, it fails whichever bug is behind it. */
  readonly isChosen?: boolean | undefined;
  /** Of the known bugs that the chosen run meets, it fails with this one. By default it fails with the first. */
  readonly chosenBug?: string | undefined;
  readonly accept?: readonly string[] | undefined;
}

/** @returns What `--bug` asks about. */
export const namesOfBug = ({ name, variants }: Bug): readonly string[] => [...new Set([name, ...variants])];

/** @returns The same runs, of which only those fail that answer the question. */
export function asking<Some extends Subject>(subject: Some, question: Question): Some {
  const accepted = accepting(subject, question.accept);
  const play: Subject['play'] = async (drawn, watching) =>
    await answered(subject, question, drawn, await accepted.play(drawn, watching));
  const shrink: Subject['shrink'] = (...failing) => shrunkToCause(subject, ...failing);
  return { ...subject, play, shrink };
}

/** @param played - Of the release as it was shipped, but for the accepted bugs. */
export async function answered(
  subject: Subject,
  question: Question,
  drawn: Drawn,
  { otherFailures = [], ...played }: Outcome,
): Promise<Outcome> {
  let whole = await answerTo(subject, question, drawn, played);
  for (const other of otherFailures) {
    if (whole.failure !== null) break;
    const next = await answerTo(subject, question, drawn, { ...played, ...other });
    // A run counts once for each bug.
    const more = next.account.filter(({ name }) => !whole.account.some((entry) => entry.name === name));
    const later = more.map((entry) =>
      entry.known ? { ...entry, known: { ...entry.known, isLater: true } } : entry,
    );
    const { counterexamples } = whole;
    const account = [...whole.account, ...later];
    whole = {
      ...(next.failure === null ? whole : next),
      account,
      ...(counterexamples && { counterexamples }),
    };
  }
  return whole;
}

async function answerTo(
  subject: Subject,
  question: Question,
  drawn: Drawn,
  played: Outcome,
): Promise<Outcome> {
  const { failure, failed = drawn } = played;
  const { failure: symptom } = endingOf(played);
  if (symptom === null || isAsked(question, played, drawn)) return played;
  const cause = await causeIn(subject, played, withGrace(failed, played), {
    symptoms: [symptom.property, ...violatedIn(played)],
    asked: question.asked,
    keepsSeed: played.requests > 0,
  });
  const outcome = await withCause(subject, question, played, failed, cause);
  if (failure === null || failed.isNotContinued === true || question.about !== 'harms' || question.asked)
    return outcome;
  const harms = subject.toHarms?.(failed, failure, cause.kind === 'known' ? cause.bug : null) ?? [];
  const continued = harms.map(({ broken }) => triedIn(broken.faults));
  return {
    ...outcome,
    counterexamples: [...(played.counterexamples ?? []), ...harms],
    ...(played.tried && { tried: continued.reduce(bothTried, played.tried) }),
  };
}

async function withCause(
  subject: Subject,
  question: Question,
  played: Outcome,
  failed: Drawn,
  cause: Cause<Replay>,
): Promise<Outcome> {
  const { failure } = played;
  if (cause.kind === 'unknown')
    return { ...withoutFailure(played), account: [...passedPart(played), UNDECIDED] };
  if (cause.kind !== 'known') return redOutcome(played, failed, cause, question);
  const { bug, replay } = cause;
  const later = failure && question.about === 'result' && (await resultLater(subject, played, failed));
  if (later) return later;
  const judgement = { bug, harm: failure && (await harmOfRun(subject, failed, failure, bug)) };
  const entry = knownBugEntry({ ...judgement, properties: failure ? [failure.property] : [] });
  // A run that does not recover has no report, so its row names the bug.
  if (question.isChosen === true && bug === (question.chosenBug ?? bug))
    return failure === null
      ? { ...played, account: [...played.account, entry] }
      : { ...played, failed: { ...failed, judgement } };
  // The steps that the failure has kept from happening have happened in the replay.
  const rest = replay.outcome.account.filter((one) => !isOwnClaim(one) && one.runs === undefined);
  return { ...withoutFailure(played), account: together(passedPart(played), rest, [entry]) };
}

/** Whether the failure fails the search whichever bug is behind it. */
function isAsked({ about, asked }: Question, { failure, harm, account }: Outcome, drawn: Drawn): boolean {
  if (failure === null) return false;
  const { property } = failure;
  // Only the servers of a drawn story can be stuck. Code of the user that is stuck takes seconds for each replay.
  if (property === STUCK) return drawn.swarm === undefined;
  if (badIn(account).some(({ name, isAsWritten }) => isAsWritten === true && name === property)) return true;
  if (about !== 'model' && property !== LEADERLESS && isOwn(failure)) return true;
  return asked === undefined && harm !== undefined;
}

/** A run that does not recover, for no known reason, has no verdict. A known bug may be that reason. */
function endingOf({ failure, isCutShort, account }: Outcome): Ending {
  const isStuck = account.some(({ topic }) => topic === 'unexplained');
  return { failure: failure ?? (isStuck ? { property: LEADERLESS } : null), isCutShort };
}

const violatedIn = ({ verdicts }: Outcome): readonly string[] =>
  verdicts.flatMap(({ name, mood, held }) => (mood === 'sometimes' || held ? [] : name));

type Replay = Ending & { readonly outcome: Outcome };

async function causeIn(
  subject: Subject,
  played: Outcome,
  run: Drawn,
  failing: Omit<Failing, 'story'>,
): Promise<Cause<Replay>> {
  const replays = causeOf<Replay>({ ...failing, story: run.story });
  let next = replays.next();
  while (next.done !== true) {
    const outcome = await replayOf(subject, played, run, next.value, { isReplay: true });
    next = replays.next({ ...endingOf(outcome), outcome });
  }
  return next.value;
}

const passedPart = ({ account }: Outcome): Account =>
  account.filter(
    ({ outcome, isAsWritten, topic }) =>
      topic !== 'unexplained' && (outcome !== 'bad' || isAsWritten === true || topic === 'otherDelays'),
  );

const withoutFailure = ({ harm: _harm, ...played }: Outcome): Outcome => ({ ...played, failure: null });

/** The run as it was shipped is reported, unless the failure that remains with the fixes is another one. */
function redOutcome(
  played: Outcome,
  failed: Drawn,
  cause: Exclude<Cause<Replay>, { kind: 'known' | 'unknown' }>,
  { asked = [], endsAtBug }: Question,
): Outcome {
  // What remains of the failures of an injected bug is that bug.
  const bug =
    cause.kind === 'asked'
      ? cause.bug
      : others(asked, cause.kind === 'new' ? openBugs : []).find((name) =>
          failed.story.ensemble.variants?.includes(name),
        );
  const ending = endsAtBug === true && bug !== undefined && { isLast: true };
  if (cause.kind === 'none') return { ...played, ...ending };
  const other = cause.replay?.outcome ?? played;
  const isSame =
    other.failure?.property === played.failure?.property && other.failed?.story.seed === failed.story.seed;
  if (other === played || (isSame && cause.kind === 'new') || played.harm !== undefined)
    return { ...played, ...ending, failed: { ...failed, cause: bug === undefined ? 'new' : { bug } } };
  const shown = bug !== undefined && other.failed && { failed: { ...other.failed, cause: { bug } } };
  return { ...other, ...ending, ...shown, account: together(passedPart(played), other.account) };
}

/** A known bug has ended the run of a program early. @returns The run that goes on, if the program fails in it. */
async function resultLater(subject: Subject, { digest }: Outcome, failed: Drawn): Promise<Outcome | null> {
  const goesOn = { ...failed, ignoresViolations: true };
  const own = await subject.play(goesOn);
  return own.failure && { ...own, digest, failed: goesOn };
}

/** @returns The gravest harm that the bug does if the run goes on. */
async function harmOfRun(
  subject: Subject,
  failed: Drawn,
  failure: Failure,
  bug: string,
): Promise<HarmName | null> {
  if (failure.property === STUCK) return null;
  // The story of a program is the recording of what it has sent.
  const isOfProgram = failed.program !== undefined || subject.spanFrom === undefined;
  const story = isOfProgram ? (await subject.exhibit(failed, failure.property))?.story : failed.story;
  return story === undefined ? null : harmOfBug(story, failure, bug);
}

/** A shorter story may violate the same property through another bug of the release. */
export async function shrunkToCause(
  subject: Subject,
  ...[drawn, property, options]: Parameters<Subject['shrink']>
): Promise<Awaited<ReturnType<Subject['shrink']>>> {
  const { cause, judgement } = drawn;
  if (judgement !== undefined) return await shrunkAsJudged(subject, judgement, drawn, property, options);
  const short = await subject.shrink(drawn, property, options);
  if (short === null || cause === undefined || options.isOver?.() === true) return short;
  if (cause === 'new') {
    const allFixed = (story: Drawn['story']): Drawn => ({ ...drawn, story: withFixed(story, ['all']) });
    const remains = (await subject.exhibit(allFixed(short.story), property)) !== null;
    return remains ? short : ((await subject.shrink(allFixed(drawn.story), property, options)) ?? short);
  }
  if (drawn.program !== undefined) return short;
  const { run } = resolveScenario(short.story);
  return needsBug(cause.bug, run, { names: [property], atUs: run.untilUs })
    ? short
    : ((await subject.shrink(drawn, property, { ...options, bug: cause.bug })) ?? short);
}
