/** One thread of a process stops, the others do not. The protocol says which events are that thread's; they wait. */
import type { ThreadInput } from '../actor.ts';
import { Backlog } from '../data/backlog.ts';
import type { FaultOf } from '../faults/fault.ts';
import type { AnyWorld } from './anyWorld.ts';
import { EVENT, type PendingEvent } from './event.ts';
import { drainProcessAt } from './pauses.ts';
import type { Hang, Process } from './process.ts';

export function hang(world: AnyWorld, process: Process, { thread: named, isOver }: FaultOf<'hang'>): void {
  const { threads } = world.setting.actor;
  if (process.state === null || threads === undefined) return;
  const isByDefault = named === undefined;
  if (isOver)
    return endHangs(world, process, (one) => (isByDefault ? one.isByDefault : one.thread === named));
  const thread = named ?? threads.byDefault(process.state);
  const hangs = process.hangs ?? [];
  if (hangs.some((one) => one.thread === thread)) return;
  process.hangs = [...hangs, { thread, isByDefault, waiting: Backlog.empty() }];
  world.addSeenRow(process.id, 'hang', world.currentRow, { thread, isOver: false });
}

/** What has waited for these threads is handed over in order, as after a pause. */
export function endHangs(world: AnyWorld, process: Process, isEnding = (_hang: Hang) => true): void {
  const ending = process.hangs?.filter(isEnding) ?? [];
  if (ending.length === 0) return;
  const left = process.hangs?.filter((one) => !isEnding(one)) ?? [];
  process.hangs = left.length === 0 ? null : left;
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
  if (world.untouched > 0) world.watcher?.onWait(world, process.id, String(thread));
  return true;
}

function inputOf({ kind }: PendingEvent): ThreadInput | null {
  if (kind === EVENT.post || kind === EVENT.drainChannel) return 'channel';
  if (kind === EVENT.timer) return 'timer';
  if (kind === EVENT.disk) return 'disk';
  return kind >= EVENT.message && kind <= EVENT.closed ? 'connection' : null;
}
