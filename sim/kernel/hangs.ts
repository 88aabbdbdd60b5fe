/** One thread of a process stops, the others do not. The protocol says which events are that thread's; they wait. */
import type { ThreadInput } from '../actor.ts';
import { Backlog } from '../data/backlog.ts';
import type { AnyWorld } from './anyWorld.ts';
import { EVENT, type PendingEvent } from './event.ts';
import { drainProcessAt } from './pauses.ts';
import type { Process } from './process.ts';
import { faultsOn, thing } from '../faults/inForce.ts';

/** Threads hang and continue as the faults in force say. What has waited for a thread is handed over in order, as after a pause. */
export function updateHangs(world: AnyWorld, process: Process): void {
  const threads = new Set(faultsOn(world, thing('hang', process.id)).flatMap(({ on }) => on.part ?? []));
  const ending = process.hangs?.filter(({ thread }) => !threads.has(thread)) ?? [];
  const left = process.hangs?.filter(({ thread }) => threads.has(thread)) ?? [];
  for (const thread of threads) {
    if (left.some((one) => one.thread === thread)) continue;
    left.push({ thread, waiting: Backlog.empty() });
    world.addSeenRow(process.id, 'hang', world.currentRow, { thread, isOver: false });
  }
  process.hangs = left.length === 0 ? null : left;
  if (ending.length === 0) return;
  for (const { thread } of ending)
    world.addSeenRow(process.id, 'hang', world.currentRow, { thread, isOver: true });
  const { backlog } = process;
  process.backlog = Backlog.from(
    [...ending, { waiting: backlog }].flatMap(({ waiting }) => waiting.toJSON()),
  );
  if (backlog.length === 0 && process.backlog.length > 0) drainProcessAt(world, process, world.nowUs);
}

/** @returns Whether the event is for a thread that hangs. Then it waits. */
export function waitsForThread(world: AnyWorld, process: Process, event: PendingEvent): boolean {
  const kind = inputOf(event);
  const thread = kind && world.setting.actor.threads?.of(process.state, kind, event.name, event.key);
  if (process.hangs?.some((one) => one.thread === thread) !== true) return false;
  process.hangs = process.hangs.map((one) =>
    one.thread === thread ? { ...one, waiting: one.waiting.push(event) } : one,
  );
  if (world.untouched.length > 0) world.watcher?.onWait(world, process.id, String(thread));
  return true;
}

function inputOf({ kind }: PendingEvent): ThreadInput | null {
  if (kind === EVENT.post || kind === EVENT.drainChannel) return 'channel';
  if (kind === EVENT.timer) return 'timer';
  if (kind === EVENT.disk) return 'disk';
  return kind >= EVENT.message && kind <= EVENT.closed ? 'connection' : null;
}
