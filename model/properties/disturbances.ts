/** The rows that can change who owes progress, and whom each of them hits. */
import type { Fault, ProcessId, ProcessStates, SeenObservation, Target } from '../../sim/index.ts';
import { targetsIn } from '../../sim/faults/targets.ts';
import { disturbanceIn, type StallCommand } from '../client/faults/clientFault.ts';
import type { ZabProcess } from '../server/server.ts';
import { isLag } from '../server/vocabulary.ts';

/** What disturbs: faults, links that flap, processes that end themselves or stop voting; and starts, for whom to count on is known once they have read their disks; and other quorums. */
export const DISTURBING = [
  'fault',
  'linkCut',
  'linkHeal',
  'retransmitted',
  'messageHeld',
  'exit',
  'logUnreadable',
  'diskLoaded',
  'configurationSeen',
  'configurationActivated',
] as const;

/** Beside a fault that lasts, these decide who owes progress: see `calmServers`. */
export const REGROUPING = [
  'stateChanged',
  'leaderEstablished',
  'learnerReady',
  'steppedDown',
  'leaderLost',
  'connectionEstablished',
] as const;

/** A request of a client is not a fault. */
export const isDisturbance = ({ kind, data }: SeenObservation): boolean =>
  kind === 'fault'
    ? (data as Fault).kind !== 'command' || isAgainstClient(data as Fault) || isLag(data as Fault)
    : DISTURBING.some((disturbing) => disturbing === kind);

function isAgainstClient(fault: Fault): boolean {
  const kind = disturbanceIn(fault)?.fault.kind;
  const command = fault.kind === 'command' ? (fault.command as Partial<StallCommand> | null) : null;
  return kind === 'isolate' || kind === 'rejoin' || command?.do === 'stallLog';
}

/** @returns The processes that a disturbance names. A fault of several links has a row for each of them, too. */
export function namedIn({ kind, process, data }: SeenObservation): readonly Target[] {
  if (kind === 'fault') return targetsIn(data as Fault);
  const { from, to } = data as { readonly from?: Target; readonly to?: Target };
  return OF_LINKS.includes(kind) && from !== undefined && to !== undefined ? [from, to] : [process];
}

const OF_LINKS = ['linkCut', 'linkHeal', 'retransmitted', 'messageHeld'];

export function onlyClientIn(
  named: readonly Target[],
  { servers }: ProcessStates<ZabProcess>,
): ProcessId | null {
  const clients = named.filter((id) => typeof id !== 'number' || !servers.includes(id));
  const [client] = clients;
  return clients.length === 1 && named.length <= 2 && typeof client === 'number' ? client : null;
}

/** @returns Whether a fault only changes how long messages or disk operations take. What it has delayed can arrive after its end. */
export const changesPace = (fault: Fault): boolean =>
  fault.kind === 'delay' || fault.kind === 'loss' || (fault.kind === 'disk' && fault.disk.kind === 'slow');

/** The faults that only change a condition, which `calmServers` reads. Servers that are calm before and after one have lost no time by it. */
const OF_CONDITIONS: readonly string[] = [
  'hold',
  'release',
  'name',
  'heal',
  'flap',
  'clock',
  'lie',
  'repair',
  'free',
];

/** @returns Whether a disturbance can cost those that it names some time, although they stay calm. */
export function strikes({ kind, data }: SeenObservation): boolean {
  if (kind !== 'fault') return !OF_LINKS.includes(kind);
  const fault = data as Fault;
  if (changesPace(fault) || isLag(fault)) return false;
  if (fault.kind === 'clock' && (fault.jumpUs ?? 0) !== 0) return true;
  return !OF_CONDITIONS.includes(fault.kind === 'disk' ? fault.disk.kind : fault.kind);
}
