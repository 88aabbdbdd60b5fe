/** Counts the faults that have happened in a run. A story may name more: the run can end first, or their event may never come. */
import type { ClientDisturbed } from '../../model/server/sessions/observation.ts';
import type { ZabProcess } from '../../model/index.ts';
import { type Fault, type Property, property } from '../../sim/index.ts';

function disturbs(fault: Fault): boolean {
  if (fault.kind === 'disk')
    return fault.disk.kind !== 'repair' && fault.disk.kind !== 'free' && !isNormal(fault.disk);
  if (fault.kind === 'clock')
    return (
      ((fault.jumpUs ?? 0) !== 0 && (fault.jumpUs ?? 0) < DATE_US) ||
      (fault.ratePpm ?? NORMAL_PPM) !== NORMAL_PPM
    );
  if (fault.kind === 'loss') return fault.lossPpm > 0;
  return !NO_FAULTS.includes(fault.kind) && !isNormal(fault);
}

/** A live ensemble sets its clocks to a date, decades after 1970. */
const DATE_US = 1e15;
const NORMAL_PPM = 1_000_000;
/** Requests of clients, and the ends of faults. */
const NO_FAULTS: readonly Fault['kind'][] = ['start', 'command', 'resume', 'heal', 'release', 'settle'];
const isNormal = (fault: object): boolean => 'latency' in fault && fault.latency === null;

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

/** @param run - It has `faultCount` among its properties. */
export const faultsIn = (run: { ghostOf(name: string): unknown }): number =>
  (run.ghostOf(faultCount.name) as { readonly count: number } | undefined)?.count ?? 0;
