/** What has been done to the servers of a run, and whether they have ever served. It watches as a property does, and claims nothing. */
import { usualUsMax } from '../../../model/properties/hindrances.ts';
import { isStandalone, type ZabProcess } from '../../../model/server/server.ts';
import {
  type DiskFault,
  type Fault,
  type Latency,
  type ProcessId,
  type ProcessStates,
  type Property,
  property,
} from '../../../sim/index.ts';
import { diskHindranceOf, type Thing, TRUE_RATE_PPM } from '../../../sim/faults/fault.ts';
import { CONDITIONS } from '../chronicle.ts';
import { allInForce } from '../../../sim/faults/inForce.ts';
import { isObstructed, worldOf } from '../../../sim/network/obstructions.ts';

export interface Slowing {
  readonly on: Thing;
  /** Of a loss: the packets in a million that it takes. */
  readonly lossPpm: number | null;
  /** The longest usual delay; null if it has no bound. */
  readonly us: number | null;
  /** It has happened once, and nothing ends it: it has left dead connections or addresses, which servers may notice. */
  readonly isPast: boolean;
}

/** Fields are assigned; what they hold is replaced. */
export interface Conditions {
  /** The servers that have ever been started. */
  started: readonly ProcessId[];
  /** Those that a fault has stopped. One that has ended itself is not among them. */
  stopped: readonly ProcessId[];
  /** Those whose disks have ever lost data or refused it, and those whose clocks are wrong. */
  damaged: readonly ProcessId[];
  wrongClocks: readonly ProcessId[];
  /** Those that have read their disks after damage: at a start, or when they found it. */
  reread: readonly ProcessId[];
  /** Those whose disks have refused data since they were last started. */
  refused: readonly ProcessId[];
  /** Those that have got a new address since the last `settle`. */
  moved: readonly ProcessId[];
  /** Each fault that slows a server or a link, and has not ended. */
  slowing: readonly Slowing[];
  /** The row of the last `settle`. */
  settledRow: number;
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
    'leaderEstablished',
    'phaseChanged',
    'logUnreadable',
    'syncDecided',
    'learnerDropped',
  ],
  init: () => ({
    started: [],
    stopped: [],
    damaged: [],
    wrongClocks: [],
    reread: [],
    refused: [],
    moved: [],
    slowing: [],
    settledRow: -1,
    hasServed: false,
    changedUs: 0,
  }),
  copy: (conditions) => ({ ...conditions }),
  observe(known, { kind, process, atUs, data, row }, states) {
    if (known.damaged.includes(process) && readsDamage(kind, data))
      known.reread = including(known.reread, process);
    if (kind === 'fault') {
      const fault = data as Fault;
      if (fault.kind === 'settle') known.settledRow = row;
      // Tuned: thousands of clients may be killed or paused, which begins no slowing.
      const isSame = known.slowing.length === 0 && (fault.kind === 'kill' || fault.kind === 'pause');
      if (fault.kind !== 'command' && !isSame) known.slowing = slowingIn(states, known.settledRow);
      if (fault.kind === 'settle') known.moved = [];
      else if (fault.kind === 'move' && typeof fault.process === 'number')
        known.moved = including(known.moved, fault.process);
    } else if (kind === 'start') {
      if (!states.servers.includes(process)) return null;
      if (!refusesData(process, states)) known.refused = without(known.refused, process);
      known.started = including(known.started, process);
      known.stopped = without(known.stopped, process);
    } else if (kind === 'diskFault') {
      const hinders = diskHindranceOf(data as DiskFault);
      if (hinders === 'data' || hinders === 'writes') known.damaged = including(known.damaged, process);
      if (hinders === 'writes') known.refused = including(known.refused, process);
    } else if (kind === 'clockChange') {
      const isRight = (data as { readonly ratePpm: number }).ratePpm === TRUE_RATE_PPM;
      known.wrongClocks = (isRight ? without : including)(known.wrongClocks, process);
    } else if (kind === 'phaseChanged') known.hasServed ||= isStandalone(states.stateOf(process));
    else if (['kill', 'powerOff', 'exit', 'leaderEstablished'].includes(kind)) {
      known.changedUs = atUs;
      if (kind === 'leaderEstablished') known.hasServed = true;
      else if (kind !== 'exit' && states.servers.includes(process))
        known.stopped = including(known.stopped, process);
    }
    return null;
  },
});

const readsDamage = (kind: string, data: unknown): boolean =>
  ['start', 'exit', 'logUnreadable'].includes(kind) ||
  (data as { readonly rule?: string }).rule === 'damaged' ||
  (data as { readonly reason?: string }).reason === 'logCorrupt';

export function refusesData(id: ProcessId, states: ProcessStates<ZabProcess>): boolean {
  const { isFull, failing } = states.diskOf(id).condition;
  return isFull || Object.keys(failing).length > 0;
}

/** @param settledRow - Servers that `settle` leaves out are cut off, which is a fault of its own. */
const slowingIn = (states: ProcessStates<ZabProcess>, settledRow: number): readonly Slowing[] =>
  allInForce(states, SLOWING)
    .filter(({ by }) => by.row > settledRow)
    .map(({ on, value }) => ({
      on,
      lossPpm: on.kind === 'loss' ? (value as number) : null,
      us: on.kind === 'delay' || on.kind === 'slow' ? usualUsMax(value as Latency) : null,
      isPast: on.kind === 'forget' || on.kind === 'move',
    }));

/** @returns The slowings that these servers can still feel. A held message or a dead connection is gone once its connection is closed. */
export function slowingsOf(
  ids: readonly ProcessId[],
  { slowing }: Conditions,
  states: ProcessStates<ZabProcess>,
): readonly Slowing[] {
  const counts = (id: ProcessId): boolean => ids.includes(id) || !states.servers.includes(id);
  const isBetween = (a: ProcessId, b: ProcessId): boolean =>
    isObstructed(worldOf(states), a, b) || isObstructed(worldOf(states), b, a);
  return slowing.filter(({ on: { kind, process, peer } }) => {
    if (!counts(process)) return false;
    if (kind === 'move') return ids.some((id) => id !== process && isBetween(id, process));
    if (kind === 'hold' || kind === 'forget') return counts(peer) && isBetween(process, peer);
    return kind === 'delay' || kind === 'loss' ? counts(peer) : true;
  });
}

const SLOWING = ['delay', 'slow', 'loss', 'hold', 'hang', 'name', 'address', 'forget', 'move'] as const;

/** @returns Undefined for a run that is not checked. */
export const conditionsOf = (run: { ghostOf(name: string): unknown }): Readonly<Conditions> | undefined =>
  run.ghostOf(CONDITIONS) as Readonly<Conditions> | undefined;
