/** What the pass of a `roll` takes for granted about the user's tool. */
import type { Scenario } from '../../story/authored/scenario.ts';
import { isOfRoll, originOf } from '../../story/origin.ts';
import { changed, withSteps } from '../../story/parts.ts';
import type { Gate, RollOrder } from '../../story/words/vocabulary.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import { badIn } from '../account/account.ts';
import { hasStopped } from '../account/waits.ts';
import { judgeStory } from '../judge.ts';
import { servingServers } from '../outages/service.ts';
import { hasExited, stayingOut } from '../outages/staysOut.ts';
import { type RollGate, withoutProbe } from './rollWaits.ts';

const EVENTS_MAX = 100_000;

interface Roll extends RollGate {
  readonly roll: unknown;
  readonly order?: RollOrder;
}

const rollOf = (step: AuthoredStep): Roll => originOf(step)?.part as Roll;

/** @returns The orders and the gates of its rolls, each once. A list of servers is its own order. */
export function toolOf({ steps }: Scenario) {
  const rolls = steps.filter(isOfRoll).map(rollOf);
  return {
    orders: [
      ...new Set(
        rolls.map(({ roll, order }) => order ?? (roll === 'all' ? 'by id' : `[${[roll].flat().join(', ')}]`)),
      ),
    ],
    gates: [...new Set(rolls.map(({ gate = 'serving' }) => gate))],
    ...(rolls.some(({ waitForAll }) => waitForAll === true) && { waitForAll: true }),
  };
}

/** @param gateOf - Undefined for a step that stays as it is. @returns The story with other gates in its waits for servers. */
const withGates = (story: Scenario, gateOf: (step: AuthoredStep) => Gate | undefined): Scenario =>
  withSteps(
    story,
    story.steps.map((step) => {
      const gate = 'waitFor' in step && step.waitFor !== 'reconfig' ? gateOf(step) : undefined;
      return gate === undefined ? step : changed(step, { gate });
    }),
  );

/** @returns The story as if its rolls had `gate: none`. */
export const withoutProbes = (story: Scenario): Scenario =>
  withGates(story, (step) => (isOfRoll(step) ? withoutProbe(rollOf(step)) : undefined));

/** @returns The story in which no step waits for a server. */
export const withoutGates = (story: Scenario): Scenario => withGates(story, () => 'none');

/** @returns Whether a procedure that has stopped ends well if it goes on without waiting: nothing fails, and all servers serve that no step has stopped. */
export function endsWellWithoutGates(story: Scenario, kept = story.steps.length): boolean {
  const going = resolveScenario(withoutGates(story));
  const { account, run, isCutShort } = judgeStory(going, { kept, eventsMax: EVENTS_MAX });
  if (isCutShort || badIn(account).length > 0 || hasStopped(run)) return false;
  const meant = run.world.servers.filter((id) => run.world.isUp(id) || hasExited(id, run));
  return servingServers(run.world.states()).length > 0 && stayingOut(run, meant).length === 0;
}
