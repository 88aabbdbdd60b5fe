/** What faults have left between two processes. Unlike the faults themselves, it ends when the processes close a connection or look up a name. */
import type { ConnectionId, ProcessId, ProcessStates } from '../actor.ts';
import { faultsOf } from '../faults/inForce.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import type { Connection } from './connectionState.ts';
import { isAddressKnown } from './names.ts';

/** The states of a run are its world. */
export const worldOf = (states: ProcessStates<unknown>): AnyWorld => states as unknown as AnyWorld;

const isStuck = ({ stops, isForgotten }: Connection): boolean => isForgotten || stops.length > 0;

/** @returns Whether a connection has a held message, or is forgotten. */
export function isConnectionStuck({ network }: AnyWorld, id: ConnectionId): boolean {
  const connection = network.findConnection(id);
  return connection !== undefined && isStuck(connection);
}

/** @returns Whether a connection between two processes is stuck, or `from` would dial a wrong address. */
export function isObstructed(world: AnyWorld, from: ProcessId, to: ProcessId): boolean {
  const dialling = world.processes[from];
  if (dialling !== undefined && dialling.lookups.length > 0 && !isAddressKnown(world, dialling, to))
    return true;
  return (
    (mayStick(world, from, to) || mayStick(world, to, from)) &&
    world.network.openBetween(from, to).some(isStuck)
  );
}

/** Tuned: the faults are found faster than the connections. */
const mayStick = (world: AnyWorld, id: ProcessId, peer: ProcessId): boolean =>
  faultsOf(world, id).some(
    ({ on }) => on.kind === 'move' || (on.peer === peer && (on.kind === 'hold' || on.kind === 'forget')),
  );
