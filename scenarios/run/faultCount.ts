/** Counts the faults that have happened in a run. A story may name more: the run can end first, their event may never come, or they may touch nothing. */
import type { ClientDisturbed } from '../../model/server/sessions/observation.ts';
import type { ZabProcess } from '../../model/index.ts';
import { hindranceOf, isEnd } from '../../sim/faults/fault.ts';
import { idleFaultsOf } from '../../sim/faults/touches.ts';
import { type Fault, type Property, property } from '../../sim/index.ts';
import type { ZabRun } from './runWith.ts';

/** Commands are requests of clients; their faults are counted where they take effect. */
function disturbs(fault: Fault): boolean {
  const isDate = fault.kind === 'clock' && (fault.jumpUs ?? 0) >= DATE_US;
  return hindranceOf(fault) !== 'nothing' && !isEnd(isDate ? { ...fault, jumpUs: 0 } : fault);
}

/** A live ensemble sets its clocks to a date, decades after 1970. */
const DATE_US = 1e15;

export const faultCount: Property<ZabProcess> = property<{ count: number }, ZabProcess>({
  name: 'count of faults',
  mood: 'sometimes',
  watches: ['fault', 'clientDisturbed'],
  init: () => ({ count: 0 }),
  copy: ({ count }) => ({ count }),
  observe(ghost, { kind, data }) {
    const counts =
      kind === 'fault'
        ? disturbs(data as Fault)
        : !['rejoin', 'trigger'].includes((data as ClientDisturbed).fault);
    if (counts) ghost.count++;
    return null;
  },
});

/** @param run - It has `faultCount` among its properties. @returns Without those that have touched nothing. */
export function faultsIn(run: Pick<ZabRun, 'ghostOf' | 'world'>): number {
  let { count = 0 } = (run.ghostOf(faultCount.name) ?? {}) as { readonly count?: number };
  for (let one = idleFaultsOf(run.world); one !== null; one = one.before)
    if (disturbs(one.fault)) count -= one.count ?? 1;
  return Math.max(0, count);
}
