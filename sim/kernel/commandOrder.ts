/** Where a fault that a process causes, or a command, stands among the events of its instant. */
import type { Fault } from '../faults/fault.ts';
import type { AnyWorld } from './anyWorld.ts';

/** Stories of older formats keep their runs, in which no command is urgent. */
export function orderOf(world: AnyWorld, fault: Fault): number {
  const { combinesFaults, actor } = world.setting;
  const isUrgent =
    combinesFaults && fault.kind === 'command' && actor.commands?.isUrgent(fault.command) === true;
  return isUrgent ? world.takeEarlyOrder() : world.takeOrder();
}
