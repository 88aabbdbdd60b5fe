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

const TRUE_RATE_PPM = 1_000_000;
const DAMAGES: readonly DiskFault['kind'][] = ['flip', 'wipe', 'fail', 'fill'];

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
      if (DAMAGES.includes((data as DiskFault).kind)) known.damaged = including(known.damaged, process);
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
  switch (fault.kind) {
    case 'delay':
      return [`delay ${fault.from} ${fault.to} ${fault.ways}`, delayOf(fault.latency)];
    case 'loss':
      return [`loss ${fault.from} ${fault.to} ${fault.ways}`, fault.lossPpm === 0 ? 0 : null];
    case 'hold':
    case 'release':
      return [`hold ${fault.name}`, fault.kind === 'release' ? 0 : null];
    case 'name':
      return [`name ${fault.process}`, fault.hiddenFrom.length === 0 ? 0 : null];
    // Nothing ends these: servers may wait on a dead connection or address for many minutes.
    case 'forget':
    case 'move':
      return [fault.kind, null];
    case 'disk':
      return fault.disk.kind === 'slow'
        ? [`disk ${fault.process} ${fault.disk.operations.join()}`, delayOf(fault.disk.latency)]
        : null;
    default:
      return null;
  }
}

const delayOf = (latency: Latency | null): number => (latency === null ? 0 : usualUsMax(latency));

/** @returns Undefined for a run that is not checked. */
export const conditionsOf = (run: { ghostOf(name: string): unknown }): Readonly<Conditions> | undefined =>
  run.ghostOf(CONDITIONS) as Readonly<Conditions> | undefined;
