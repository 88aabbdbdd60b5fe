/** What has been done to the servers of a run, and whether they have ever served. It watches as a property does, and claims nothing. */
import { usualUsMax } from '../../../model/properties/slowServers.ts';
import { isStandalone, type ZabProcess } from '../../../model/server/server.ts';
import {
  type DiskFault,
  type Fault,
  type Latency,
  type ProcessId,
  type Property,
  property,
} from '../../../sim/index.ts';
import { diskHindranceOf, hindranceOf, isEnd, TRUE_RATE_PPM } from '../../../sim/faults/fault.ts';
import { targetsIn } from '../../../sim/faults/targets.ts';
import { CONDITIONS } from '../chronicle.ts';

interface Slowing {
  readonly name: string;
  /** The longest usual delay; null if it has no bound. */
  readonly us: number | null;
}

/** Fields are assigned; what they hold is replaced. */
export interface Conditions {
  /** The processes that have ever been started. */
  started: readonly ProcessId[];
  /** Those that a fault has stopped. One that has ended itself is not among them. */
  stopped: readonly ProcessId[];
  /** Those whose disks have ever lost data or refused it, and those whose clocks are wrong. */
  damaged: readonly ProcessId[];
  wrongClocks: readonly ProcessId[];
  /** Each fault that slows a server or a link, and has not ended. */
  slowing: readonly Slowing[];
  hasServed: boolean;
  /** When a leader was last established, or a process last ended. */
  changedUs: number;
}

const including = (ids: readonly ProcessId[], id: ProcessId) => (ids.includes(id) ? ids : [...ids, id]);
const without = (ids: readonly ProcessId[], id: ProcessId) => ids.filter((one) => one !== id);

export const conditionsProperty: Property<ZabProcess> = property<Conditions, ZabProcess>({
  name: CONDITIONS,
  mood: 'sometimes',
  watches: [
    'fault',
    'start',
    'kill',
    'powerOff',
    'exit',
    'diskFault',
    'clockChange',
    'leaderActive',
    'phaseChanged',
  ],
  init: () => ({
    started: [],
    stopped: [],
    damaged: [],
    wrongClocks: [],
    slowing: [],
    hasServed: false,
    changedUs: 0,
  }),
  copy: (conditions) => ({ ...conditions }),
  observe(known, { kind, process, atUs, data }, states) {
    if (kind === 'fault') known.slowing = slowingAfter(known.slowing, data as Fault);
    else if (kind === 'start') {
      known.started = including(known.started, process);
      known.stopped = without(known.stopped, process);
    } else if (kind === 'diskFault') {
      if (['data', 'writes'].includes(diskHindranceOf(data as DiskFault)))
        known.damaged = including(known.damaged, process);
    } else if (kind === 'clockChange') {
      const isRight = (data as { readonly ratePpm: number }).ratePpm === TRUE_RATE_PPM;
      known.wrongClocks = (isRight ? without : including)(known.wrongClocks, process);
    } else if (kind === 'phaseChanged') known.hasServed ||= isStandalone(states.stateOf(process));
    else {
      known.changedUs = atUs;
      if (kind === 'leaderActive') known.hasServed = true;
      else if (kind !== 'exit') known.stopped = including(known.stopped, process);
    }
    return null;
  },
});

function slowingAfter(slowing: readonly Slowing[], fault: Fault): readonly Slowing[] {
  // Servers that it leaves out are cut off, which is a fault of its own.
  if (fault.kind === 'settle') return [];
  const change = slowingBy(fault);
  if (change === null) return slowing;
  const [name, us] = change;
  return [...slowing.filter((one) => one.name !== name), ...(us === 0 ? [] : [{ name, us }])];
}

/** @returns A delay of 0 ends the fault of that name. */
function slowingBy(fault: Fault): readonly [name: string, us: number | null] | null {
  if (fault.kind === 'hold' || fault.kind === 'release')
    return [`hold ${fault.name}`, isEnd(fault) ? 0 : null];
  if (fault.kind === 'clock' || !['messages', 'speed'].includes(hindranceOf(fault))) return null;
  const name = `${fault.kind} ${targetsIn(fault).join()} ${'ways' in fault ? fault.ways : ''}`;
  if (fault.kind === 'delay') return [name, delayOf(fault.latency)];
  if (fault.kind === 'disk' && fault.disk.kind === 'slow')
    return [name + fault.disk.operations.join(), delayOf(fault.disk.latency)];
  // Nothing ends `forget` and `move`: servers may wait on a dead connection or address for many minutes.
  return [name, isEnd(fault) ? 0 : null];
}

const delayOf = (latency: Latency | null): number => (latency === null ? 0 : usualUsMax(latency));

/** @returns Undefined for a run that is not checked. */
export const conditionsOf = (run: { ghostOf(name: string): unknown }): Readonly<Conditions> | undefined =>
  run.ghostOf(CONDITIONS) as Readonly<Conditions> | undefined;
