/** Servers from which nothing can be expected in time, because a fault has made them slow. */
import {
  assertNever,
  type Fault,
  type Latency,
  type ProcessId,
  type ProcessStates,
  type Target,
} from '../../sim/index.ts';
import { hindranceOf, TRUE_RATE_PPM } from '../../sim/faults/fault.ts';
import { targetsIn } from '../../sim/faults/targets.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import { resolveTarget } from '../server/targets.ts';
import { isLag } from '../server/vocabulary.ts';

/** Dial, handshake, dial back and two votes fit into a time-out if each takes at most this part of it. */
const PART_OF_TIMEOUT = 10;

/**
 * @returns The servers that a fault slows down: clocks that lose time, links whose delay comes near the time-outs, disks that are slow, full, or
 * fail until they are repaired. Often none.
 */
export function slowedBy(fault: Fault, states: ProcessStates<ZabProcess>): readonly ProcessId[] {
  if (fault.kind === 'clock') {
    return (fault.ratePpm ?? TRUE_RATE_PPM) < TRUE_RATE_PPM ? idsOf(fault.process, states) : [];
  }
  if (fault.kind === 'command') return isLag(fault) ? idsOf(fault.process, states) : [];
  if (fault.kind !== 'delay')
    return hindersForLong(fault) ? targetsIn(fault).flatMap((target) => idsOf(target, states)) : [];
  if (fault.latency === null) return [];
  const ends = [...idsOf(fault.from, states), ...idsOf(fault.to, states)];
  const delayUs = usualUsMax(fault.latency);
  return ends.some((id) => delayUs > bearableUs(asServer(states.stateOf(id)))) ? ends : [];
}

const hindersForLong = (fault: Fault): boolean =>
  ['speed', 'writes'].includes(hindranceOf(fault)) &&
  !(fault.kind === 'disk' && fault.disk.kind === 'fail' && fault.disk.times !== undefined);

const idsOf = (target: Target, states: ProcessStates<ZabProcess>): readonly ProcessId[] =>
  typeof target === 'number' ? [target] : (resolveTarget(target, states) ?? []);

/** @returns The longest delay that is short compared with the time-outs of a server; 0 if it is down, for then they are unknown. */
export function bearableUs(server: Readonly<Server> | null): number {
  if (server === null) return 0;
  const { cnxTimeout, tickTime, syncLimit } = server.config;
  return (Math.min(cnxTimeout, tickTime * syncLimit) * 1_000) / PART_OF_TIMEOUT;
}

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
