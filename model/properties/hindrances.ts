/**
 * What can explain a wait at this moment. All of it is read from the faults in force and from what they have left in the network, so no
 * excuse can outlast its fault.
 */
import { assertNever, type Latency, type ProcessId, type ProcessStates } from '../../sim/index.ts';
import { type InForce, TRUE_RATE_PPM } from '../../sim/faults/fault.ts';
import { faultsOf, thing, valueOn } from '../../sim/faults/inForce.ts';
import { shareLaterThan } from '../../sim/network/loss.ts';
import { worldOf } from '../../sim/network/obstructions.ts';
import type { Configuration } from '../configuration/configuration.ts';
import type { Server, ZabProcess } from '../server/server.ts';

type States = ProcessStates<ZabProcess>;
type Timeouts = Pick<Configuration, 'cnxTimeout' | 'tickTime' | 'syncLimit'>;

const shortestTimeoutUs = ({ cnxTimeout, tickTime, syncLimit }: Timeouts): number =>
  Math.min(cnxTimeout, tickTime * syncLimit) * 1_000;

/** Dial, handshake, dial back and two votes fit into a timeout if each takes at most this long. */
export const bearableUs = (timeouts: Timeouts): number => shortestTimeoutUs(timeouts) / 10;

/** A whole synchronisation, with its many writes, fits into a timeout if each step takes at most this long. */
export const harmlessUs = (timeouts: Timeouts): number => shortestTimeoutUs(timeouts) / 100;

/** The share of messages that a usual delay leaves out. */
const RARE = 1 / 10_000;

/** @returns Whether so few packets are lost that a message is rarely late by a timeout. */
export const isBearableLoss = (lossPpm: number, timeouts: Timeouts): boolean =>
  lossPpm === 0 || shareLaterThan(shortestTimeoutUs(timeouts), lossPpm) <= RARE;

/** A leader pings twice a tick, so its followers still hear of it in each tick if its clock is this many times slower. */
export const STRETCH_MAX = 2;

/** @returns How many times longer the timeouts of a process take than its settings say; below 1 if its clock is fast. */
export const stretchOf = (id: ProcessId, states: States): number =>
  faultsOf(worldOf(states), id).length === 0
    ? 1
    : TRUE_RATE_PPM / valueOn(worldOf(states), thing('clock', id), TRUE_RATE_PPM);

/** @returns How late a server applies commits, in microseconds. A command reaches its server after the row of its fault. */
export const lagUsOf = ({ id, lagUs }: Readonly<Server>, states: States): number =>
  Math.max(lagUs, valueOn(worldOf(states), thing('command', id, 0, 'lag'), 0));

/** A disk that fails a given number of times delays nothing: its server goes on, or ends. */
function diskDelayUs({ on: { kind }, value }: InForce): number {
  if (kind === 'slow') return usualUsMax(value as Latency);
  const refuses = kind === 'fill' || (kind === 'fail' && value === Number.POSITIVE_INFINITY);
  return refuses ? Number.POSITIVE_INFINITY : 0;
}

/** @returns Whether all threads of a process run, its disk works within this time, and its clock is not far too slow. */
export const worksWithin = (limitUs: number, id: ProcessId, states: States): boolean =>
  faultsOf(worldOf(states), id).every((fault) => fault.on.kind !== 'hang' && diskDelayUs(fault) <= limitUs) &&
  stretchOf(id, states) <= STRETCH_MAX;

export const hasFault = (kind: InForce['on']['kind'], id: ProcessId, states: States): boolean =>
  faultsOf(worldOf(states), id).some(({ on }) => on.kind === kind);

export const lossPpmOf = (from: ProcessId, to: ProcessId, states: States): number =>
  faultsOf(worldOf(states), from).length === 0 ? 0 : valueOn(worldOf(states), thing('loss', from, to), 0);

/** @returns Whether what `from` sends reaches `to` well within these timeouts, over a connection that is not stuck. */
export const isFast = (from: ProcessId, to: ProcessId, timeouts: Timeouts, states: States): boolean =>
  states.isLinked(from, to) &&
  usualUsMax(worldOf(states).network.latencyOf(from, to)) <= bearableUs(timeouts) &&
  isBearableLoss(lossPpmOf(from, to, states), timeouts);

/** @returns A delay that at most one message in ten thousand exceeds. */
export function usualUsMax(latency: Latency): number {
  switch (latency.kind) {
    case 'constant':
      return latency.us;
    case 'uniform':
      return latency.maxUs;
    case 'exponential':
      return (latency.minUs ?? 0) + 10 * latency.meanUs;
    case 'bimodal':
      return latency.slow[1];
    case 'heavyTailed':
      return 100 * latency.minUs;
    default:
      return assertNever(latency);
  }
}
