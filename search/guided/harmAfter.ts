/** What a violation in a search costs, if its run goes on. */
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import { type Failure, LEADERLESS } from '../../scenarios/run/failure.ts';
import { type HarmName, propertyOfHarm, ruleAgainst } from '../../scenarios/run/harm/harm.ts';
import { harmsIn } from '../../scenarios/run/harm/monitors.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { Drawn } from '../subject.ts';
import { HARMS } from './branch.ts';
import { harmsAfter } from './shrinkToHarm.ts';
import { pursue, type Pursuit } from './toHarm.ts';

/** After the violation. A harm that the run's own steps bring about comes soon. */
const EVENTS_OF_OWN_STEPS = 1_500;
/** For continuations with more faults. */
const EVENTS_OF_PURSUIT = 20_000;

/** @returns The gravest harm that the story does with its own steps. */
export function harmAfter(story: Scenario, { property, event }: Failure): HarmName | null {
  if (property === LEADERLESS) return 'outage';
  const { run } = playStory(resolveScenario(story), {
    property: propertyOfHarm('split-brain'),
    parts: checkingOnly(HARMS),
    eventsMax: event + EVENTS_OF_OWN_STEPS,
  });
  return harmsIn(run)[0]?.name ?? null;
}

/** @param expected - The properties that the story may violate. @returns The run with the steps that lead to a harm, if some are found. */
export function continuedToHarm(
  failed: Drawn,
  property: string,
  moves: Pursuit['moves'],
  expected: readonly string[],
): Drawn | null {
  const harms = harmsAfter(property).filter((harm) => !expected.includes(ruleAgainst[harm]));
  if (harms.length === 0) return null;
  const { reached } = pursue(failed, { property, harms, moves, events: EVENTS_OF_PURSUIT });
  const branchOf = failed.branchOf ?? failed.story.seed ?? '1';
  return (
    reached && {
      ...failed,
      story: reached.story,
      branchOf,
      cause: { harm: reached.harm, before: failed.story },
    }
  );
}
