/** The faults in force, by the verbs of stories. */
import type { Target } from '../../../sim/faults/fault.ts';
import { faultsInForce } from '../../../sim/faults/lastingFaults.ts';
import { targetsIn } from '../../../sim/faults/targets.ts';
import type { Fault } from '../../../sim/index.ts';
import { stepsOfFaults } from '../../story/resolve/verbsOfFaults.ts';
import { serverAt, type ZabStates } from '../serverFacts.ts';
import { verbOf } from '../narration/faultText.ts';
import { guardedList, refusingOthers } from '../unknownFields.ts';

/** A fault that is in force. */
export interface FaultView {
  /** The verb of its step; `ownAddress` counts as `loseName`. */
  readonly kind:
    | 'kill'
    | 'powerOff'
    | 'pause'
    | 'hang'
    | 'lag'
    | 'slow'
    | 'blockPort'
    | 'clock'
    | 'newAddress'
    | 'loseName'
    | 'cut'
    | 'partition'
    | 'flap'
    | 'bridge'
    | 'ring'
    | 'majoritiesRing'
    | 'delay'
    | 'forget'
    | 'dropPackets'
    | 'hold'
    | 'slowDisk'
    | 'failDisk'
    | 'fillDisk'
    | 'ignoreSyncs';
  /** All that it names. */
  readonly servers: readonly number[];
  readonly sinceMs: number;
}

/** The prototype of the view of a fault. */
const FAULT = Object.create(refusingOthers(['kind', 'servers', 'sinceMs'])) as object;

/** The servers that a step has named. Of the links of `slow` that is the sender, and of those of `blockPort` the receiver. */
function namedBy(fault: Fault, verb: string | undefined): readonly Target[] {
  if (verb === undefined || !('from' in fault)) return targetsIn(fault);
  return [verb === 'slow' ? fault.from : fault.to];
}

/** @returns Those of servers, their links and their disks; `before` if they are the same. */
export function faultViewsOf(
  states: ZabStates,
  ids: readonly number[],
  atUs: number,
  before: readonly FaultView[],
): readonly FaultView[] {
  const faults: FaultView[] = [];
  const add = (view: FaultView): void => {
    if (view.servers.length > 0 && !faults.some((other) => isSame(view, other))) faults.push(view);
  };
  for (const { fault, by } of faultsInForce(states)) {
    const verb = (['slow', 'blockPort'] as const).find(
      (one) => one in (stepsOfFaults.get(by.asked)?.step ?? {}),
    );
    const named = namedBy(fault, verb);
    add({
      kind: verb ?? (verbOf(fault) as FaultView['kind']),
      servers: ids.filter((id) => named.includes(id)),
      sinceMs: by.sinceUs / 1_000,
    });
  }
  // A setting of the ensemble can make a server lag without any step.
  for (const id of ids) {
    const isLag = ({ kind, servers }: FaultView): boolean => kind === 'lag' && servers[0] === id;
    if ((serverAt(states, id)?.lagUs ?? 0) > 0 && !faults.some(isLag))
      add({ kind: 'lag', servers: [id], sinceMs: before.find(isLag)?.sinceMs ?? atUs / 1_000 });
  }
  return faults.length === before.length && before.every((one, at) => isSame(one, faults[at]))
    ? before
    : faults.map((one) => ({ __proto__: FAULT, ...one, servers: guardedList(one.servers) }));
}

/** A proxy cannot be cloned. */
export const clonableFault = (fault: FaultView): FaultView =>
  Object.assign(Object.create(FAULT) as object, fault, { servers: [...fault.servers] });

const isSame = (one: FaultView, other?: FaultView): boolean =>
  one.kind === other?.kind && one.sinceMs === other.sinceMs && one.servers.join() === other.servers.join();
