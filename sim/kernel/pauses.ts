/** A process stops and resumes, its machine does not: what arrives meanwhile waits. */
import { EVENT } from './event.ts';
import type { Process } from './process.ts';
import type { AnyWorld } from './anyWorld.ts';

export function pause(world: AnyWorld, process: Process): void {
  if (process.state === null || process.isPaused) return;
  process.isPaused = true;
  world.addSeenRow(process.id, 'pause', world.currentRow, {});
}

export function resume(world: AnyWorld, process: Process): void {
  if (!process.isPaused) return;
  process.isPaused = false;
  world.addSeenRow(process.id, 'resume', world.currentRow, {});
  if (process.backlog.length > 0) drainProcessAt(world, process, world.nowUs);
}

/** The next of what waited for a paused process is handed over at `atUs`. */
export function drainProcessAt(world: AnyWorld, { id, incarnation }: Process, atUs: number): void {
  world.queue.push({
    atUs,
    order: world.takeOrder(),
    kind: EVENT.drainProcess,
    process: id,
    peer: 0,
    life: incarnation,
    key: 0,
    name: '',
    payload: null,
    cause: -1,
  });
}
