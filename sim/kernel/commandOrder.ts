/** Where a fault that a process causes, or a command, stands among the events of its instant. */
import type { Fault } from '../faults/fault.ts';
import type { AnyWorld } from './anyWorld.ts';

export function orderOf(world: AnyWorld, fault: Fault): number {
  const isUrgent = fault.kind === 'command' && world.setting.actor.commands?.isUrgent(fault.command) === true;
  return isUrgent ? world.takeEarlyOrder() : world.takeOrder();
}
