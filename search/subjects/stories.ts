/** Subjects whose runs are plain stories: those of the model, and a story of the user. */
import { faultCount, faultsIn } from '../../scenarios/run/faultCount.ts';
import {
  type Account,
  badIn,
  type Entry,
  type Remark,
  together,
} from '../../scenarios/run/account/account.ts';
import { ENSEMBLE } from '../../scenarios/run/account/accountOf.ts';
import { effectsProperty } from '../../scenarios/run/account/effects.ts';
import { isHinderedByFault } from '../../scenarios/run/account/leaderless.ts';
import { servingServers, writableLeader } from '../../scenarios/run/outages/service.ts';
import { remarkText } from '../../scenarios/run/account/remarkText.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import { failureIn, type Judged, judgeStory } from '../../scenarios/run/judge.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { propertyNames } from '../../scenarios/story/words/propertyNames.ts';
import type { Language, LocalText } from '../../scenarios/text/language.ts';
import { say } from '../../scenarios/text/message.ts';
import { overlapVerbs } from '../added/longOverlap.ts';
import { once } from '../once.ts';
import { gapsIn, rulesOutSplitBrain } from '../overlap/premises.ts';
import { addTo, closingOf, type Frame, frameOf } from '../added/frame.ts';
import { Audit, type Convergence } from '../fuzz/convergence.ts';
import { type CaseOptions, drawCase, playDrawn } from '../fuzz/fuzzCase.ts';
import type { FuzzOptions } from '../fuzz/swarm.ts';
import { type Drawn, type Outcome, STUCK, type Subject, type SubjectOfStories } from '../subject.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import { aimedAt } from '../guided/aimedAt.ts';
import { anyFaults } from '../guided/anyFaults.ts';
import { withGuidedRuns } from '../guided/guidedRuns.ts';
import type { SpaceOfRuns } from '../guided/guidedSearch.ts';
import { continuedToHarms } from '../guided/harmAfter.ts';
import { shrinkToHarm } from '../guided/shrinkToHarm.ts';
import type { Share } from '../guided/spans.ts';
import { storySpace } from '../guided/storySpace.ts';
import { withOtherDelays } from './expectations.ts';
import { idleSteps } from './idleSteps.ts';
import type { Pursuit } from '../guided/toHarm.ts';
import { stormIn } from '../../scenarios/run/account/passingLoops.ts';
import { DEFAULT_RELEASE } from '../../model/release.ts';
import { namedBugs, unlessAccepted, withFixed } from './accepting.ts';
import type { Example } from '../guarantees/counterexamples.ts';
import { duration } from '../../scenarios/text/format.ts';
import { endEarly } from '../../scenarios/story/resolve/endEarly.ts';
import { drawWithin, type FaultLimits } from '../faultLimits.ts';
import { hasStopped } from '../../scenarios/run/account/waits.ts';
import { endsWellWithoutGates } from '../../scenarios/run/written/assumedTool.ts';

export const outcomeOf = (
  { run, account, failure, isCutShort }: Judged,
  convergence: Convergence | null,
  digest = run.world.digest(),
): Outcome => ({
  account,
  failure,
  events: run.world.eventCount,
  digest,
  requests: 0,
  faults: faultsIn(run),
  verdicts: run.verdicts(),
  convergence,
  isCutShort,
});

/** Shrinks and exhibits any story. @param moves - What may be added to it on the way to a harm. */
export const ofStories = (moves: Pursuit['moves'] = anyFaults): Pick<Subject, 'shrink' | 'exhibit'> => ({
  shrink: (drawn, property, options) =>
    shrinkToHarm(drawn, property, { ...options, limits: moves.limits }, moves),
  exhibit({ story }, property) {
    const { failure } = playStory(resolveScenario(story), { property });
    return failure === null ? null : { story, failure, parts: {} };
  },
});

/** A drawn workload is short, so only a wrong rule keeps messages flowing. The failure ends the search, in which each run would be as slow. */
function failingAtStorm(played: Judged, seed: string): Judged {
  const storm = played.isCutShort ? stormIn(played.run) : null;
  if (storm === null) return played;
  const text = { id: 'account.loop', params: { ...storm, seed } } as const;
  const account: Account = [{ kind: 'run', name: STUCK, outcome: 'bad', text }];
  return { ...played, account, failure: failureIn(account, played), isCutShort: false };
}

/** Ensemble, workload and faults are drawn. */
export function modelSubject(
  options: FuzzOptions & FaultLimits,
  playing: CaseOptions = {},
): SubjectOfStories {
  const play = (
    { story, swarm, isReplay }: Drawn,
    watching?: Parameters<SubjectOfStories['play']>[1],
  ): Outcome => {
    // The story of a branch has no configuration.
    if (swarm === undefined)
      return outcomeOf(
        judgeStory(resolveScenario(story), { kept: 0, isOfModel: true, expected: [LEADERLESS] }),
        null,
      );
    const drawn = { seed: story.seed ?? '1', swarm, story };
    const { played, verdict, resolved } = playDrawn(
      drawn,
      options,
      isReplay ? { ...playing, isIncomparable: true } : playing,
      watching?.properties,
    );
    watching?.onEnd(played.run, resolved.run.ensemble);
    const digest = isReplay ? '' : undefined;
    // Without an injected bug or a setting of the user, each reason not to recover is known.
    const isPlain =
      (options.release ?? DEFAULT_RELEASE) === DEFAULT_RELEASE &&
      (options.settings?.[0] ?? options.variants?.[0]) === undefined;
    if (isPlain && verdict?.kind === 'unrecoverable' && verdict.because.id === 'fuzz.unexplained')
      return outcomeOf(
        {
          ...played,
          account: [
            ...played.account,
            { ...notRecovered(story, 'account.unexplained'), topic: 'unexplained' },
          ],
        },
        verdict,
        digest,
      );
    return outcomeOf(
      playing.eventsMax === undefined ? failingAtStorm(played, drawn.seed) : played,
      verdict,
      digest,
    );
  };
  return {
    shrink: (drawn, property, shrinking) =>
      property === STUCK
        ? null
        : ofStories({ ...anyFaults, limits: options }).shrink(drawn, property, shrinking),
    exhibit(drawn, property) {
      if (property !== STUCK) return ofStories().exhibit(drawn, property);
      const { failure } = play(drawn);
      return failure && { story: drawn.story, failure };
    },
    draw: (seed) => ({ ...drawCase(options, seed), kept: 0 }),
    play,
  };
}

export interface StoryOptions extends FaultLimits {
  readonly isFull?: boolean;
  /** An option has changed a built-in story, so its expectations are left out. */
  readonly isAdapted?: boolean;
  readonly find?: HarmName | undefined;
  /** That of the search. It chooses the moments of the single faults. */
  readonly seed?: string | undefined;
  /** The search ends after the last single fault. */
  readonly isEachFault?: boolean | undefined;
  /** The bugs whose failures do not count. */
  readonly accept?: readonly string[] | undefined;
}

export const shareFor = (find?: HarmName): Share =>
  find === 'split-brain' || find === 'lost-write' ? 'most' : 'some';

function inStoryAsWritten(remark: Remark): LocalText {
  const sentenceIn = (language: Language): string =>
    say({ id: 'account.asWritten', params: { sentence: remarkText(remark, language) } }, language);
  return { en: sentenceIn('en'), 'zh-CN': sentenceIn('zh-CN') };
}

/** A violation ends a run before its steps are judged. Those that happen in the whole run have happened, too. */
function accountAsWritten(
  own: Scenario,
  accepted: readonly string[],
  eventsMax: number,
  onJudged: (account: Account) => void,
): Account {
  let violating = null as ResolvedScenario | null;
  const account = unlessAccepted(own, accepted, (story) => {
    const resolved = resolveScenario(story);
    const judged = judgeStory(resolved, { eventsMax });
    violating = judged.failure === null || judged.failure.own === true ? null : resolved;
    return judged.account;
  });
  onJudged(account);
  if (violating === null) return account;
  const whole = judgeStory(violating, { eventsMax, expected: [...propertyNames, LEADERLESS] }).account;
  return [...account, ...whole.filter(({ kind, outcome }) => kind === 'step' && outcome === 'seen')];
}

const RESUMED: Entry = { kind: 'run', name: 'resumed', topic: 'resumed', outcome: 'seen' };

/** No other run makes up for it. */
const notRecovered = (
  { seed = '1' }: Scenario,
  id: 'account.notRecovered' | 'account.unexplained',
): Remark => ({
  kind: 'run',
  name: 'recovery',
  outcome: 'missed',
  text: { id, params: { seed } },
});

/** The independent runs of a story, and what other runs of its search need. */
export interface RandomRuns {
  readonly subject: SubjectOfStories;
  readonly frame: Frame;
  readonly space: SpaceOfRuns;
  /** Of the story as it is written. */
  readonly asWritten: Account;
  /** Those of the story as it is written. The clients that a search adds to each run may prevent them. */
  readonly ownHarms: () => readonly Example[];
  /** Where only a bug can give a split brain, it is rare, and most of the answer to that question is what an old leader does. */
  readonly measuresOverlaps: boolean;
  /** @returns A run in which two leaders may overlap for long. */
  readonly drawOverlap: (seed: string) => Drawn;
}

/**
 * The story fixes the ensemble and the steps. A workload and faults are added, and at the end the ensemble must recover. The account
 * of each run includes that of the story as it is written.
 */
export function randomRuns(
  own: Scenario,
  {
    isFull = false,
    isAdapted = false,
    find,
    verbs,
    maxFaults,
    accept = [],
    isEachFault,
    seed: ofTable,
  }: StoryOptions = {},
  onFailedAsWritten?: (remark: Remark) => void,
): RandomRuns {
  const gaps = find === 'split-brain' && isEachFault !== true ? gapsIn(own, verbs) : null;
  const isForOverlaps = gaps !== null && rulesOutSplitBrain(gaps);
  const frame = {
    ...frameOf(own),
    verbs: verbs ?? (isForOverlaps ? overlapVerbs : undefined),
    maxFaults,
    watchesLeaders: gaps !== null,
  };
  const { expectedInRecovery: expected, eventsMax } = frame;
  const asksAll = ofTable !== undefined && find === undefined && !expected.includes(LEADERLESS);
  const inEachRun = (entry: Entry): Account => {
    if (entry.kind === 'expectation') return isAdapted ? [] : [{ ...entry, runs: 0, isAsWritten: true }];
    // What is added may hide a failure of the story.
    if (entry.outcome === 'bad') return [{ ...entry, text: inStoryAsWritten(entry), isAsWritten: true }];
    return entry.kind === 'step' || entry.name === ENSEMBLE || entry.topic === 'accepted' ? [entry] : [];
  };
  const plain = accountAsWritten(own, namedBugs(accept), eventsMax, (account) => {
    for (const remark of badIn(account.flatMap(inEachRun))) onFailedAsWritten?.(remark);
  });
  const idle = idleSteps(own, plain);
  const asWritten = together(idle, plain).flatMap(inEachRun);
  const isNews = ({ of }: Entry): boolean => !badIn(plain).some(({ name }) => name === of);
  const space = storySpace(frame, find !== undefined);
  const draw = (seed: string, added: 'workload' | 'overlap'): Drawn =>
    drawWithin({ verbs, maxFaults }, seed, (own) => ({
      story: addTo(frame, own, added),
      kept: frame.story.steps.length,
    }));
  const independent: SubjectOfStories = {
    ...ofStories(space),
    idleSteps: () => idle,
    // If the story fails as it is written, each run would be continued.
    toHarms: (...failing) =>
      continuedToHarms(...failing, { moves: badIn(plain).length > 0 ? null : space, frame }),
    draw: (seed) => draw(seed, isForOverlaps ? 'overlap' : 'workload'),
    play(drawn, watching) {
      const { story } = drawn;
      const audit = new Audit({ busyMs: closingOf(story), core: frame.ids });
      const resolved = resolveScenario(story);
      const judged = judgeStory(resolved, {
        expected,
        eventsMax,
        kept: frame.story.steps.length,
        awaitsOwed: 'aside',
        outlasts: 'any',
        parts: {
          skipsOutages: true,
          properties: [effectsProperty, faultCount, ...(watching?.properties ?? [])],
        },
        isOver: (run) => (audit.isOver(run) && !isFull) || audit.isRefused(run),
      });
      watching?.onEnd(judged.run, resolved.run.ensemble);
      const delayed =
        isAdapted || drawn.isReplay === true
          ? []
          : unlessAccepted(own, namedBugs(accept), (one) => withOtherDelays(one, story.seed)).filter(isNews);
      const goesOn = hasStopped(judged.run) && endsWellWithoutGates(story, frame.story.steps.length);
      const played = {
        ...judged,
        account: together(asWritten, delayed, judged.account, goesOn ? [RESUMED] : []),
      };
      const { run, failure, isCutShort } = played;
      // Endless votes have ended this run early. A replay would use up its events before the end of the story.
      if (failure?.property === LEADERLESS && failure.event >= eventsMax)
        return {
          ...outcomeOf(played, null),
          failed: { ...drawn, story: endEarly({ ...story, until: duration(failure.atUs) }) },
        };
      if (failure !== null || isCutShort) return outcomeOf(played, null);
      const verdict = audit.verdictOf(run);
      if (verdict.kind === 'recoverable') return outcomeOf(played, verdict);
      // A fault that follows an event can come so late that the last client waits for a server without power.
      const states = run.world.states();
      const serves = (id: number) => !run.world.isUp(id) || servingServers(states).includes(id);
      const isLate = story.steps.some((step) => 'after' in step && 'powerOff' in step);
      if (verdict.because.id === 'fuzz.unexplained' && isLate && frame.ids.every(serves))
        return outcomeOf(played, null);
      const isOwn = !frame.recovers && isHinderedByFault(resolved.run, run);
      // A server that has exited at an error of its disk waits for its operator. The table counts such runs in its row.
      const isAsked =
        find === 'outage' || (asksAll && frame.recovers && frame.ids.every((id) => run.world.isUp(id)));
      const isOpen = isAsked && writableLeader(states) === null;
      return outcomeOf(
        isOpen
          ? { ...played, account: [...played.account, notRecovered(story, 'account.notRecovered')] }
          : played,
        isOwn ? { ...verdict, because: { id: 'fuzz.ownFaults', params: {} } } : verdict,
      );
    },
  };
  function ownHarms(): readonly Example[] {
    if (badIn(plain).length === 0) return [];
    const named = namedBugs(accept);
    const story = named.length === 0 ? own : withFixed(own, named);
    const { failure } = judgeStory(resolveScenario(story), { eventsMax });
    if (failure === null || failure.own === true) return [];
    return continuedToHarms({ story, kept: story.steps.length }, failure, null, { moves: null, frame });
  }
  const measuresOverlaps = gaps?.setup.length === 0;
  return {
    subject: independent,
    frame,
    space,
    asWritten,
    ownHarms: once(ownHarms),
    measuresOverlaps,
    drawOverlap: (seed) => draw(seed, 'overlap'),
  };
}

/** Random and coverage-guided runs of a story: for claims, for one bug, or for two leaders where the protocol rules out a split brain. */
export function storySubject(...given: Parameters<typeof randomRuns>): Subject & { readonly frame: Frame } {
  const { subject, frame, space, asWritten: account } = randomRuns(...given);
  const [own, { find, verbs } = {}] = given;
  const aimed = find === undefined ? subject : aimedAt(subject, find, space);
  if (find === 'split-brain' && rulesOutSplitBrain(gapsIn(own, verbs))) return { ...aimed, frame };
  return {
    ...withGuidedRuns(aimed, { space, events: frame.events, find, share: shareFor(find), account }),
    frame,
  };
}
