/**
 * In formats 1 and 2, a fault on top of another had no effect unless it stopped something itself, and its story then had no verdict.
 * Format 3 counts that it prolongs the other.
 */
import type { Injected } from '../../../sim/faults/fault.ts';
import { isIdle } from '../../../sim/faults/idleFaults.ts';
import { watchFaults } from '../../../sim/faults/touches.ts';
import type { AnyWorld } from '../../../sim/kernel/anyWorld.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import { asWritten, originOf, withOrigin } from '../../story/origin.ts';
import { stepOf } from '../../story/parts.ts';
import type { ResolvedScenario } from '../../story/resolve/resolved.ts';
import { faultsBehind } from '../../story/resolve/resolveSteps.ts';
import { stepEntries } from '../account/steps.ts';
import type { ZabRun } from '../runWith.ts';
import { kernelOf } from './kernelOf.ts';

/** After all else that happens at the start. */
const MOMENT = { at: '0s', behind: 1_000 };

/**
 * Makes the run count effects by the older rules.
 *
 * @returns What gives, after the run, one step without an effect in the name of each step that only format 3 would count.
 */
export function watchIdleSteps(resolved: ResolvedScenario, run: ZabRun): () => readonly AuthoredStep[] {
  watchFaults(run.world);
  const { watcher } = kernelOf(run);
  const onTop = new Set<Injected['asked']>();
  const older: AnyWorld['watcher'] = watcher && {
    ...watcher,
    begin(world, step) {
      if (!step.faults.every((fault) => isIdle(world, fault))) return watcher.begin(world, step);
      onTop.add(step.asked);
      world.idleFaults = { fault: step.asked, before: world.idleFaults };
    },
    end(world, step) {
      const wasUntouched = world.untouched.at(-1) === step;
      watcher.end(world, step);
      if (!wasUntouched || world.untouched.includes(step)) return;
      onTop.add(step.asked);
      world.untouched = [...world.untouched, step];
    },
  };
  Object.assign(run.world, { watcher: older });
  return () => {
    const { asked, run: description } = resolved;
    const missed = stepEntries(resolved, run).filter(({ outcome }) => outcome !== 'seen');
    const steps = description.steps.flatMap(({ action }, index) =>
      action.do === 'fault' && faultsBehind(action.fault).some((fault) => onTop.has(fault))
        ? (asked?.steps[asked.sources?.[index] ?? -1] ?? [])
        : [],
    );
    const resume = description.ensemble.servers[0]?.id;
    return missed.flatMap(({ path }) => {
      const step = steps.find((other) => originOf(other)?.index === path?.[1]);
      if (step === undefined || asWritten(step).optional === true) return [];
      return withOrigin(stepOf(MOMENT, { resume }), originOf(step));
    });
  };
}
