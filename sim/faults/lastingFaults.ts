/** The faults in force, as their steps have named them. */
import type { ProcessStates } from '../actor.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { isAddressKnown } from '../network/names.ts';
import type { InForce } from './fault.ts';
import { allInForce } from './inForce.ts';

/** @param states - Those of a run are its world. @returns Each fault once, the oldest first. */
export function faultsInForce(states: ProcessStates<unknown>): readonly InForce[] {
  const all = allInForce(states).filter(
    (one) => !one.by.isIdle && one.fault.kind !== 'settle' && !isNoticed(states as unknown as AnyWorld, one),
  );
  return all
    .sort((a, b) => a.by.row - b.by.row || a.by.faults.indexOf(a.fault) - b.by.faults.indexOf(b.fault))
    .filter(({ by, fault }, index) => by !== all[index - 1]?.by || fault !== all[index - 1]?.fault);
}

/** No step but `settle` ends these two faults. They hinder until the dead connections are closed and the new address is known. */
function isNoticed(world: AnyWorld, { on: { kind, process, peer } }: InForce): boolean {
  if (kind !== 'forget' && kind !== 'move') return false;
  const { network, processes } = world;
  const connections = kind === 'move' ? network.openAt(process) : network.openBetween(process, peer);
  return (
    !connections.some(({ isForgotten }) => isForgotten) &&
    (kind === 'forget' ||
      processes.every((one) => !one || one.state === null || isAddressKnown(world, one, process)))
  );
}
