/** What a violation in a search costs, if its run goes on. */
import { claimNamed } from '../../model/properties/all.ts';
import { safetySteps } from '../../model/safetySteps.ts';
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import { type Failure, LEADERLESS } from '../../scenarios/run/failure.ts';
import { type HarmName, propertyOfHarm, ruleAgainst } from '../../scenarios/run/harm/harm.ts';
import { harmsIn } from '../../scenarios/run/harm/monitors.ts';
import { playStory } from '../../scenarios/run/play.ts';
import { breaksAny, breaksOf } from '../../scenarios/run/symptoms.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Frame } from '../added/frame.ts';
import { type Example, exampleOf, failureWithHarm, withFewerFaults } from '../guarantees/counterexamples.ts';
import { shrinkStory } from '../shrink/shrink.ts';
import type { Drawn } from '../subject.ts';
import { withFixed } from '../subjects/accepting.ts';
import { HARMS } from './branch.ts';
import { harmsAfter, tidied } from './shrinkToHarm.ts';
import { pursue, type Pursuit } from './toHarm.ts';

/** After the violation. A harm that the run's own steps bring about comes soon. */
const EVENTS_OF_OWN_STEPS = 1_500;
/** For continuations with more faults. */
const EVENTS_OF_PURSUIT = 40_000;
const SHRINK_ATTEMPTS = 200;

/** @returns The harms that the story does with its own steps, the gravest first. */
function harmsOfOwnSteps(story: Scenario, { property, event }: Failure): readonly HarmName[] {
  if (property === LEADERLESS) return ['outage'];
  const { run } = playStory(resolveScenario(story), {
    property: propertyOfHarm('split-brain'),
    parts: checkingOnly(HARMS),
    eventsMax: event + EVENTS_OF_OWN_STEPS,
  });
  return harmsIn(run).map(({ name }) => name);
}

/** Of the known bugs, only one that breaks a step of the safety argument is worth more faults. */
const endangersData = (bug: string | null): boolean =>
  bug === null || safetySteps.some((step) => breaksOf(bug).includes(step));

/** The fix of any bug may prevent a harm by chance. So a bug must also break a rule that stands against that harm. */
const canDo = (bug: string, harm: HarmName): boolean =>
  breaksAny(bug, [ruleAgainst[harm]]) || (harm !== 'outage' && endangersData(bug));

/**
 * @param bug - It is behind the failure. The rest of the run may meet other bugs.
 * @returns The gravest harm that this bug does with the story's own steps.
 */
export function harmOfBug(story: Scenario, failure: Failure, bug: string): HarmName | null {
  if (failure.property === LEADERLESS) return 'outage';
  const harms = harmsOfOwnSteps(story, failure).filter((harm) => canDo(bug, harm));
  const remaining = harms.length === 0 ? [] : harmsOfOwnSteps(withFixed(story, [bug]), failure);
  return harms.find((harm) => !remaining.includes(harm)) ?? null;
}

/**
 * @param bug - The known one behind the failure.
 * @param moves - Null: no fault is added.
 * @returns The harms that the run does with its own steps, and one that more faults lead to; each with the faults that it needs.
 */
export function continuedToHarms(
  failed: Drawn,
  failure: Failure,
  bug: string | null,
  { moves, frame }: { readonly moves: Pursuit['moves'] | null; readonly frame: Frame },
): readonly Example[] {
  const { story, kept } = failed;
  const examplesOf = (harm: HarmName, run: Drawn, property: string): readonly Example[] => {
    const fewer = withFewerFaults(run, property, harm, frame.eventsMax);
    const own = failureWithHarm(fewer.story, property, harm, frame.eventsMax);
    return own === null ? [] : [exampleOf(harm, fewer, own, frame.expectedInRecovery)];
  };
  const own = harmsOfOwnSteps(story, failure);
  const ofOwnSteps = own.flatMap((harm) => examplesOf(harm, failed, failure.property));
  const harms = harmsAfter(failure.property).filter((harm) => !own.includes(harm));
  if (
    moves === null ||
    !harms.includes('lost-write') ||
    !endangersData(bug) ||
    claimNamed(failure.property) === undefined
  )
    return ofOwnSteps;
  // The other added faults and requests would use up the events, and mostly repair the damage.
  const short = shrinkStory(story, failure.property, {
    kept,
    limits: moves.limits,
    attemptsMax: SHRINK_ATTEMPTS,
  });
  const before = short === null ? story : tidied(short, failure.property);
  const pursuit = { property: failure.property, harms, moves, events: EVENTS_OF_PURSUIT };
  const { reached } = pursue({ story: before, kept }, pursuit);
  if (reached === null) return ofOwnSteps;
  const branchOf = failed.branchOf ?? story.seed ?? '1';
  return [
    ...ofOwnSteps,
    ...examplesOf(reached.harm, { ...failed, story: reached.story, branchOf }, failure.property),
  ];
}
