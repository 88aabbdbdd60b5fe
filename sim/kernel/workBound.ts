/** How long a process may need for its own work. */
import type { ProcessId } from '../actor.ts';
import { longestUs } from '../network/latency.ts';
import type { AnyWorld } from './anyWorld.ts';

/** See `ProcessStates.workBoundUs`. */
export function workBoundUs(world: AnyWorld, id: ProcessId, records: number): number {
  const { setting, nowUs, decisions } = world;
  const process = world.processes[id];
  if (process === undefined) return 0;
  const { slow } = process.disk.condition;
  const { append, write, save, sync } = setting.disk;
  return (
    Math.max(0, process.diskBusyUntilUs - nowUs) +
    (records + 1) * (longestUs(slow.append ?? append) + 1) +
    longestUs(slow.write ?? write) +
    longestUs(slow.save ?? save) +
    longestUs(slow.sync ?? sync) +
    4 * longestUs(setting.handOver) +
    (decisions?.longestGivenUs ?? 0)
  );
}
