/**
 * Shrinks a story that breaks a property: fewer servers, fewer steps, smaller numbers, and the same property
 * still breaks. Each candidate is run; nothing is inferred.
 */
import type { ZabProcess } from '../../model/index.ts';
import { AssertionError, type Property } from '../../sim/index.ts';
import { castOf, resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import { needsBug } from '../../scenarios/run/knownBug.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { type ObservedRun, observeRun } from './observedRun.ts';
import { simplifyConfiguration } from './configuration.ts';
import { dropSteps } from './deltaDebugging.ts';
import { keepDelays, simplifyDeliveries } from './deliveries.ts';
import { mergeSteps } from './mergeSteps.ts';
import { plainerMembers } from './members.ts';
import { dropDelays, makeRealistic } from './realistic.ts';
import { actingSteps, withoutThens } from './moments.ts';
import { actionIn, changed, replaced, withSteps } from '../../scenarios/story/parts.ts';
import { type Attempt, type Progress, Search, type Trying } from './search.ts';
import { simplerFaults } from './simplerFaults.ts';
import { simplifyMoments } from './simplerMoments.ts';
import { type Failure, LEADERLESS, STOPPED } from '../../scenarios/run/failure.ts';
import { type HarmName, propertyOfHarm } from '../../scenarios/run/harm/harm.ts';
import { fidelityOf } from '../../scenarios/run/real/fidelity.ts';
import type { FaultLimits } from '../faultLimits.ts';
import { caught } from '../../sim/data/thrown.ts';
import { withPendingSteps } from '../../scenarios/run/steadyEnd.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { conditionsOf } from '../../scenarios/run/account/conditions.ts';
import { waitingIn } from '../../scenarios/run/waiting/waiting.ts';
import { Attempts } from '../../scenarios/run/waiting/attempts.ts';
import { chronicleOf } from '../../scenarios/run/chronicle.ts';
import { serverAt } from '../../scenarios/run/serverFacts.ts';

export interface ShrinkOptions {
  /** Maximum number of runs; 5,000 by default. */
  readonly attemptsMax?: number;
  /** Called before each run; true ends the search with the best story so far. */
  readonly isOver?: () => boolean;
  readonly onProgress?: (progress: Progress) => void;
  /** Properties of your own, checked besides the built-in ones. */
  readonly properties?: readonly Property<ZabProcess>[];
  /** How many steps at the beginning stay as they are. If any do, so do the ensemble and the latencies. 0 by default. */
  readonly kept?: number;
  /** Of the search: no candidate has other faults, or more. */
  readonly limits?: FaultLimits | undefined;
  /** The story must also keep these harms, and ends after the last of them. */
  readonly harms?: readonly HarmName[];
  /** A subject continues from the violation until it reaches this harm. */
  readonly find?: HarmName | 'any';
  /** The violation must also keep needing this bug. In an old release, each candidate that fails takes two more runs. */
  readonly bug?: string;
  /** Whether a shorter story that fails in the same way will do. */
  readonly accepts?: (run: RunDescription, failure: Failure) => boolean;
}

interface Options extends ShrinkOptions {
  /** Prefers a story that fails with other seeds, has three voters, and has seconds between its steps, to a shorter one. */
  readonly isRealistic?: boolean;
  /** The story is short already, and only its delays are to go. `isDone` says whether they have. */
  readonly dropsDelays?: boolean;
}

export interface Shrunk {
  /** Ends right after the breach, and lists in `breaks` what is broken by then. */
  readonly story: Scenario;
  /** The number of steps that a reader sees. */
  readonly steps: number;
  readonly attempts: number;
  /** Events up to the breach, before and after. */
  readonly eventsBefore: number;
  readonly eventsAfter: number;
  /** Whether all candidates were tried. Shrinking the result again would change nothing. */
  readonly isDone: boolean;
  /** The harms that the story was shrunk for. */
  readonly harms?: readonly HarmName[];
  /** How many continuations of the run were tried for a harm. */
  readonly continuations?: number;
}

const ATTEMPTS_MAX = 5_000;

/**
 * Returns the simplest story found that breaks the same property.
 *
 * @param property - Name of a property of mood `always` or `eventually`, or `ASSERTION`.
 * @returns Null where the story does not break the property.
 */
export function shrinkStory(story: Scenario, property: string, options: Options = {}): Shrunk | null {
  const { harms = [], bug, accepts = () => true } = options;
  const parts = checkingOnly(property, options.properties);
  // With harms, the run continues after the violation.
  const observe = (best: Scenario): ObservedRun =>
    observeRun(best, harms.length === 0 ? property : '', micros(best.until ?? '0s'), parts);
  const attempts = shrinking(story, property, observe, options);
  let next = attempts.next();
  let reason: string | undefined;
  // The first attempt is the story itself.
  for (let isFirst = true; next.done !== true; isFirst = false) {
    const { run, eventsMax }: Attempt = next.value;
    const { failure, run: played } = playStory(
      { run },
      { property, harms, parts, ...(eventsMax === null ? {} : { eventsMax }) },
    );
    const isOtherBug =
      failure !== null && bug !== undefined && !needsBug(bug, run, { names: [property], atUs: failure.atUs });
    const own = failure?.property === STOPPED ? reasonOfStop(next.value.story, played, failure) : undefined;
    reason ??= own;
    const isRefused = failure !== null && !isFirst && !accepts(run, failure);
    next = attempts.next(isOtherBug || isRefused || own !== reason ? null : failure);
  }
  const shrunk = next.value;
  if (shrunk === null) return null;
  const [short, kept = 0] = [shrunk.story, options.kept];
  const hasProcedure = kept > 0 || short.steps.some((step) => 'waitFor' in step);
  const whole = hasProcedure ? withPendingSteps(short, (step) => kept === 0 || step < kept) : short;
  return { ...shrunk, story: ending(whole, property) };
}

/** Any wait stops in a story that starts no server. A shorter story must stop at the same wait, with its servers in the same plight. */
function reasonOfStop(story: Scenario, run: ZabRun, { message, atUs }: Failure): string {
  const waiting = waitingIn(new Attempts(resolveScenario(story), run), atUs);
  const kinds = waiting.flatMap(({ reasons }) => reasons.map(({ kind }) => kind));
  const servers = run.world.servers.map((id) => {
    const config = serverAt(run.world.states(), id)?.config;
    return config
      ? [config.reconfigEnabled, config.quorum.voters]
      : chronicleOf(run).exits.some(({ server }) => server === id);
  });
  return JSON.stringify([message, conditionsOf(run)?.hasServed, servers, [...new Set(kinds)].sort()]);
}

/** The shrinker itself. It yields each candidate, and the caller runs it: as a story, or with a program. */
export function* shrinking(
  story: Scenario,
  property: string,
  observe: (best: Scenario) => ObservedRun,
  {
    attemptsMax = ATTEMPTS_MAX,
    isOver = () => false,
    onProgress = () => {},
    kept = 0,
    limits,
    harms = [],
    isRealistic = false,
    dropsDelays = false,
  }: Options,
): Trying<Shrunk | null> {
  const search = yield* Search.begin(withoutClaims(story), property, {
    attemptsMax,
    isOver,
    onProgress,
    kept,
    limits,
    harms,
    isRealistic,
    doubtsOf: harms.length > 0 || property === LEADERLESS ? doubtsAbout(harms[0]) : undefined,
    observe,
  });
  if (search === null) return null;
  const eventsBefore = search.failure.event;
  const isDone = yield* dropsDelays
    ? dropDelays(search)
    : isRealistic
      ? makeRealistic(search, simplifyOnce)
      : simplify(search);
  return {
    story: search.story,
    steps: search.story.steps.length,
    attempts: search.attempts,
    eventsBefore,
    eventsAfter: search.failure.event,
    isDone,
  };
}

const doubtsAbout =
  (harm: HarmName | undefined) =>
  (story: Scenario, failure: Failure): number => {
    const property = harm === undefined ? failure.property : propertyOfHarm(harm);
    const { obstacles, approximations } = fidelityOf(
      resolveScenario(story).run,
      { ...failure, property },
      story,
    );
    return obstacles.length + approximations.length;
  };

/** The story without its texts and expectations, and each step with its own time. */
export function withoutClaims(story: Scenario): Scenario {
  const none = {
    title: undefined,
    asks: undefined,
    answer: undefined,
    source: undefined,
    breaks: undefined,
    expect: undefined,
  };
  const bare = changed(story, none);
  return withSteps(withoutThens(bare), actingSteps(bare));
}

/** Repeats all stages until nothing changes. @returns Whether that point was reached. */
function* simplify(search: Search): Trying<boolean> {
  for (let isFresh = false; !search.isOver;) {
    const before = search.story;
    yield* simplifyOnce(search);
    if (search.story !== before) {
      isFresh = false;
      continue;
    }
    // A candidate that failed before the last change may work now, so the last round must try all of them.
    if (isFresh) return true;
    search.forget();
    yield* keepDelays(search);
    isFresh = search.story === before;
  }
  return false;
}

function* simplifyOnce(search: Search): Trying {
  yield* dropSteps(search);
  if (search.isRealistic && search.kept === 0) while (yield* search.takeOne(plainerMembers(search.story)));
  yield* simplifyConfiguration(search);
  yield* mergeSteps(search);
  yield* simplifyFaults(search);
  if (!search.isRealistic) {
    yield* simplifyDeliveries(search);
    yield* simplifyMoments(search);
  }
  yield* dropPairs(search);
}

function* simplifyFaults(search: Search): Trying {
  for (let index = search.kept; index < search.story.steps.length; index++)
    while (yield* search.takeOne(simplerAt(search, index)));
}

function* simplerAt({ story, witness, isRealistic }: Search, index: number): Iterable<Scenario> {
  const step = story.steps[index];
  if (step === undefined) return;
  const { servers } = castOf(story);
  for (const steps of simplerFaults(step, witness.steps[index] ?? [], servers))
    if (!isRealistic || steps.every((one) => !('for' in one) || one.for === actionIn(step)['for']))
      yield replaced(story, index, ...steps);
}

/** With more steps there are too many pairs. */
const PAIRS_OF_STEPS_MAX = 24;

/** Removes pairs of steps that only need each other. */
function* dropPairs(search: Search): Trying {
  for (let one = search.kept; one < search.story.steps.length; one++)
    for (let other = one + 1; other < search.story.steps.length; other++) {
      const { steps } = search.story;
      if (steps.length - search.kept > PAIRS_OF_STEPS_MAX) return;
      const left = steps.filter((_, index) => index !== one && index !== other);
      if (yield* search.take(withSteps(search.story, left))) other = one;
    }
}

/** Lists in the story what is broken by its end. The property that it was shrunk for comes first. */
export function ending(story: Scenario, property: string): Scenario {
  const resolved = resolveScenario(story);
  const run = beginRun(resolved);
  // If an assertion of the model failed, the run ends there.
  caught(AssertionError, () => run.advance(resolved.run.untilUs));
  const broken = run
    .verdicts()
    .flatMap(({ name, mood, held }) => (mood === 'sometimes' || held ? [] : [name]));
  return { ...story, breaks: broken.toSorted((a, b) => Number(b === property) - Number(a === property)) };
}
