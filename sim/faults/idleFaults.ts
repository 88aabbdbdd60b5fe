/** Faults that found nothing to act on. A test that relies on one has not happened. */
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { connectionsBetween } from '../network/forget.ts';
import { changesContents } from './diskFaults.ts';
import { diskHindranceOf, type Fault, placeOf, type Target } from './fault.ts';
import { knownProcess, hasUnresolved } from './targets.ts';
import { faultsOn, thing } from './inForce.ts';

/**
 * The end of a fault is idle where it names a process or a link that has no such fault, since another one may still have it.
 *
 * @param fault - With its targets resolved, before it is applied.
 */
export function isIdle(world: AnyWorld, fault: Fault): boolean {
  if (hasUnresolved(fault)) return true;
  if ('from' in fault) return fault.from === fault.to;
  if (fault.kind === 'flap') return fault.between[0] === fault.between[1];
  if (fault.kind === 'reset' || fault.kind === 'forget') return !areConnected(world, fault.between);
  if (fault.kind === 'heal') return fault.between !== 'all' && isWhole(world, fault.between);
  if (!('process' in fault)) return false;
  const process = world.processes[Number(fault.process)];
  if (process === undefined) return true;
  if (fault.kind === 'powerOff') return !process.isHostUp;
  if (fault.kind === 'resume') return !process.isPaused && process.hangs === null;
  if (fault.kind !== 'disk') return placeOf(fault) === 'process' && process.state === null;
  const { disk } = fault;
  return (
    diskHindranceOf(disk) === 'data' && disk.kind !== 'lie' && !changesContents(process, disk, world.nowUs)
  );
}

function isWhole(world: AnyWorld, pair: readonly [Target, Target]): boolean {
  const [a = null, b = null] = pair.map((target) => knownProcess(world, target));
  if (a === null || b === null) return true;
  const isOpen = (from: number, to: number): boolean => faultsOn(world, thing('cut', from, to)).length === 0;
  return isOpen(a, b) && isOpen(b, a) && !world.states().isHindered(a, b);
}

function areConnected(world: AnyWorld, pair: readonly [Target, Target]): boolean {
  const [a = null, b = null] = pair.map((target) => knownProcess(world, target));
  return a !== null && b !== null && connectionsBetween(world, a, b).length > 0;
}
