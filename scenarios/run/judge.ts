/** Runs a story for its account. It stops at the first violation that the story does not expect. */
import type { ResolvedScenario, RunDescription } from '../story/resolve/resolved.ts';
import { type Account, badIn } from './account/account.ts';
import { type AccountOptions, accountOf } from './account/accountOf.ts';
import { PassingLoops } from './account/passingLoops.ts';
import { remarkText } from './account/remarkText.ts';
import { breachesOf, EXPECTED, type Failure } from './failure.ts';
import { awaitOwed, isOwed } from './owed.ts';
import { type Played, type PlayOptions, playStory } from './play.ts';
import { resumable } from './longRuns.ts';
import { graceEndUs, hasOutlasted } from './replays.ts';
import type { ZabRun } from './runWith.ts';
import { savedOf, savedUs, withSaved } from './savedStates.ts';
import { equalValues } from '../../sim/data/equalValues.ts';
import { experiment, type Replay, replayed } from './experiment.ts';
import type { Scenario } from '../story/authored/scenario.ts';
import { resolveScenario } from '../story/resolve/resolve.ts';
import { propertyNames } from '../story/words/propertyNames.ts';
import { withProcedureEnd } from './steadyEnd.ts';

export interface Judged extends Played {
  readonly account: Account;
}

interface JudgeOptions extends Omit<PlayOptions, 'property'>, Pick<AccountOptions, 'kept' | 'isOfModel'> {
  /**
   * After `isOver`, the run continues while an `eventually` property is owed something. `aside`: a copy does, which takes its place only if
   * it fails, so that the digest stays.
   */
  readonly awaitsOwed?: 'itself' | 'aside';
  /** Which loops get more than `eventsMax`: the votes of observers, or also any other loop while a fault lasts. */
  readonly outlasts?: 'votes' | 'any' | undefined;
}

/** @returns The failure is the first thing that is bad in the account: also an expectation, or an ensemble without a leader. */
export function judgeStory(given: ResolvedScenario, options: JudgeOptions = {}): Judged {
  const scenario = withProcedureEnd(given);
  const { kept, expected = breachesOf(scenario.run), isOfModel = false, awaitsOwed } = options;
  const loops = options.outlasts && new PassingLoops(scenario.run, options.outlasts);
  const limit = loops ? { atLimit: loops.atLimit } : { parts: { ...options.parts, stopsLoops: true } };
  let played = playStory(scenario, { ...options, expected, ...limit });
  const { run, failure, isCutShort } = played;
  if (awaitsOwed !== undefined && failure === null && !isCutShort && isOwed(run)) {
    const later = awaitsOwed === 'aside' ? run.fork() : run;
    const found = awaitOwed(later, scenario.run.untilUs, expected);
    if (found !== null) played = { run: later, failure: found, isCutShort };
  }
  const account = [
    ...accountOf(scenario, played.run, { ...played, kept, expected, isOfModel }),
    ...(loops === undefined || played.isCutShort ? [] : loops.account),
  ];
  // A finding is about the files, so there is no run to shrink or explain.
  const ofRun = account.filter(({ kind }) => kind !== 'finding');
  return { ...played, account, failure: played.failure ?? failureIn(ofRun, played) };
}

export function failureIn(account: Account, { run: { world } }: Played): Failure | null {
  const [bad] = badIn(account);
  if (bad === undefined) return null;
  const property = bad.kind === 'expectation' ? EXPECTED : bad.name;
  return { property, own: true, event: world.eventCount, atUs: world.nowUs, message: remarkText(bad, 'en') };
}

/** @returns What has become of each step of a story. */
export const stepsOf = (story: Scenario): Account =>
  judgeStory(resolveScenario(story), { eventsMax: 1_000_000, expected: propertyNames }).account.filter(
    ({ kind }) => kind === 'step',
  );

function replayOf(scenario: ResolvedScenario, eventsMax: number) {
  const judged = judgeStory(scenario, { eventsMax });
  return replayed(judged, badIn(judged.account).length > 0);
}

/** For an experiment with a story that needs no code of the user. */
export const judgeAlone: Replay<Scenario> = (story, eventsMax) => replayOf(resolveScenario(story), eventsMax);

/** @param events - Of its run. @returns The story with saved states if these are many, for replays that ask whether anything in it is bad. */
export function forJudging(story: Scenario, events: number): RunDescription {
  const own = withProcedureEnd(resolveScenario(story));
  const replay: Replay<RunDescription> = (run, eventsMax) => replayOf({ ...own, run }, eventsMax);
  const method = { replay, budget: { events: Infinity, ofOneReplay: 2 * events } };
  const failure = { property: EXPECTED, event: events };
  return resumable(own.run, failure, (run) => experiment(run, (same) => same, method));
}

/**
 * As `judgeAlone`, for changes of one story.
 *
 * @param own - Replays begin at its saved states.
 * @param violation - Of that story. A replay stops once it has outlasted this and all faults, unless other settings may only have delayed it.
 */
export const judgeChangesOf =
  (own: RunDescription, violation?: Failure | null): Replay<Scenario> =>
  (changed, eventsMax) => {
    const resolved = resolveScenario(changed);
    const scenario = { ...resolved, run: withSaved(resolved.run, savedOf(own)) };
    if (!violation || savedUs(own) === 0 || !equalValues(scenario.run.ensemble, own.ensemble))
      return replayOf(scenario, eventsMax);
    const isLate = hasOutlasted(graceEndUs({ names: [violation.property], atUs: violation.atUs }, own));
    let hasStopped = false;
    const isOver = (run: ZabRun): boolean => {
      hasStopped = !run.isFaultDue && isLate(run);
      return hasStopped;
    };
    const judged = judgeStory(scenario, { eventsMax, isOver });
    return replayed(judged, !hasStopped && badIn(judged.account).length > 0);
  };
