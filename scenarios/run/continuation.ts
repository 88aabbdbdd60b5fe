/** What happens after the end of a story. */
import { endsOfFaults } from '../story/resolve/resolveSteps.ts';
import type { ZabRun } from './runWith.ts';

/**
 * @param faults - `ending`: a fault with `for` ends in its time, as in a longer story. `lasting`: as on real servers whose play is over.
 * @returns A copy of the run that goes on with the steps that are still pending. It is cut short after this many events.
 */
export function continued(ended: ZabRun, events: number, faults: 'ending' | 'lasting' = 'ending'): ZabRun {
  const run = ended.forkFor(events);
  const planned = new Set(run.setting.plan);
  const ends = run.setting.plan.flatMap(({ action }) => {
    const end = action.do === 'fault' ? endsOfFaults.get(action.fault) : undefined;
    if (end?.moment.kind !== 'at' || planned.has(end)) return [];
    return { ...end, moment: { ...end.moment, us: Math.max(end.moment.us, run.world.nowUs + 1) } };
  });
  if (faults === 'ending' && ends.length > 0) run.addSteps(ends);
  return run;
}

/** Plays a run until its procedure has ended or stopped. */
export function takePendingSteps(run: ZabRun): void {
  while (run.isStepDue(Infinity) && !run.isCutShort) run.step(run.nextUs);
}
