/** Faults that found nothing to act on. A test that relies on one has not happened. */
import { damageDisk } from '../disk/diskDamage.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { connectionsBetween } from '../network/forget.ts';
import type { Fault, Target } from './fault.ts';
import { knownProcess, hasUnresolved } from './targets.ts';

/**
 * The end of a fault, such as `resume` or `heal`, is not idle where there is nothing to end: what it asks for is so.
 *
 * @param fault - With its targets resolved, before it is applied.
 */
export function isIdle(world: AnyWorld, fault: Fault): boolean {
  if (hasUnresolved(fault)) return true;
  if ('from' in fault) return fault.from === fault.to;
  if (fault.kind === 'flap') return fault.between[0] === fault.between[1];
  if (fault.kind === 'reset' || fault.kind === 'forget') return !areConnected(world, fault.between);
  if (!('process' in fault)) return false;
  const process = world.processes[Number(fault.process)];
  if (process === undefined) return true;
  if (fault.kind === 'powerOff') return !process.isHostUp;
  if (fault.kind !== 'disk') return NEED_A_LIFE.includes(fault.kind) && process.state === null;
  const { disk } = fault;
  if (disk.kind === 'wipe') return process.state !== null;
  return disk.kind === 'flip' && damageDisk(process.disk, disk.what) === process.disk;
}

const NEED_A_LIFE: readonly Fault['kind'][] = ['kill', 'pause', 'command'];

function areConnected(world: AnyWorld, pair: readonly [Target, Target]): boolean {
  const [a = null, b = null] = pair.map((target) => knownProcess(world, target));
  return a !== null && b !== null && connectionsBetween(world, a, b).length > 0;
}
