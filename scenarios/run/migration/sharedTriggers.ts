/**
 * In formats 1 and 2, clients that share a trigger did not count each other's requests of the same instant. The trigger then fired
 * later than it says, or for several of them.
 */
import { disturbanceIn } from '../../../model/client/faults/clientFault.ts';
import { zab } from '../../../model/index.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { actionIn, changed, stepOf } from '../../story/parts.ts';
import { castOf } from '../../story/resolve/resolve.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import { clientProcess } from '../../story/resolve/servers.ts';
import { writeTrigger } from '../../story/syntax/triggerText.ts';
import { duration } from '../../text/format.ts';
import type { RunParts, ZabRun } from '../runWith.ts';
import { withoutEffect } from './effects.ts';

/** No run has as many requests. */
const NEVER = 9_999_999;

export interface Firing {
  readonly trigger: string;
  readonly client: number;
  readonly atUs: number;
}

export const countingLate: NonNullable<RunParts['protocol']> = (ensemble) => {
  const { commands, ...actor } = zab(ensemble);
  return { ...actor, ...(commands && { commands: { ...commands, isUrgent: () => false } }) };
};

/** @returns Those of the last event. */
export const firingsIn = ({ world }: ZabRun): readonly Firing[] =>
  world.seen.flatMap(({ kind, data, atUs }) => {
    if (kind !== 'clientDisturbed') return [];
    const { trigger, client } = data as Firing;
    return { trigger, client, atUs };
  });

export const sharedTriggersOf = ({ run: { steps } }: ResolvedScenario) =>
  steps.flatMap(({ action }, planned) => {
    const armed = action.do === 'fault' ? disturbanceIn(action.fault)?.fault : undefined;
    return armed?.kind === 'arm' && armed.trigger.shared
      ? { ...armed.trigger, index: armed.trigger.shared.id, planned }
      : [];
  });

/** @returns The story in which each firing is a step of its own, for its client. A `then` still needs the written step. */
export function withFirings(
  story: Scenario,
  resolved: ResolvedScenario,
  run: ZabRun,
  firings: readonly Firing[],
): Scenario {
  const triggers = sharedTriggersOf(resolved);
  const beforeClients = clientProcess(castOf(story), 0);
  const added: AuthoredStep[] = [];
  const steps = story.steps.map((step, index) => {
    const shared = triggers.find((trigger) => trigger.index === index);
    if (shared === undefined) return step;
    const { text, pattern, planned } = shared;
    const own = firings.filter(
      ({ trigger, atUs }) => trigger === text && atUs >= (run.firstTakenUs(planned) ?? Infinity),
    );
    const instantsUs = [...new Set(own.map(({ atUs }) => atUs))].slice(0, run.timesTaken(planned));
    for (const atUs of instantsUs)
      for (const [place, { client }] of own.filter((firing) => firing.atUs === atUs).entries()) {
        const on = writeTrigger({ ...pattern, nth: 1, by: client - beforeClients });
        // With `for`, a role kept its server, so a second stop found it down.
        const isInVain = place > 0 && 'for' in step && ('kill' in step || 'powerOff' in step);
        const copy = stepOf({ at: duration(atUs - 1) }, { ...actionIn(step), on });
        if (!isInVain) added.push(copy);
        else if (step.optional !== true) added.push(withoutEffect(step, resolved));
      }
    return changed(step, { on: writeTrigger({ ...pattern, nth: NEVER, by: 1 }), optional: true });
  });
  return { ...story, steps: [...steps, ...added] };
}
