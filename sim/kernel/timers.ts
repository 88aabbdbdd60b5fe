/**
 * Timers of a process.
 *
 * Tuned: a deadline that moves to a later time adds no entry to the queue (see `Timer`). Time-outs move with each message; with an entry for
 * each move, broadcast ran at half the speed.
 */
import { assert } from '../assert.ts';
import { adjustClock, trueDelayUs } from './clock.ts';
import { EVENT, type PendingEvent } from './event.ts';
import { copyTimer, type Process, type QueuedEntry, type Timer } from './process.ts';
import type { AnyWorld } from './anyWorld.ts';

/** (Re)arms a timer. Only a deadline that moves to an earlier time needs a new entry in the queue. */
export function setTimer(
  world: AnyWorld,
  process: Process,
  timer: string,
  key: number,
  delayUs: number,
): void {
  assert(delayUs >= 0 && Number.isSafeInteger(delayUs), 'a delay is an integer of microseconds, at least 0');
  const data = world.trace && { timer, key, delayUs };
  const row = world.addRow(process, 'timerSet', 0, world.currentRow, data);
  armTimer(world, process, timer, key, delayUs, world.nowUs + trueDelayUs(process.clock, delayUs), row);
}

function armTimer(
  world: AnyWorld,
  process: Process,
  name: string,
  key: number,
  delayUs: number,
  dueUs: number,
  row: number,
): void {
  const order = world.takeOrder();
  const timer = findTimer(world, process, name, key);
  if (timer === undefined) return addTimer(world, process, name, key, delayUs, dueUs, row, order);
  timer.delayUs = delayUs;
  timer.dueUs = dueUs;
  timer.isCancelled = false;
  timer.order = order;
  timer.row = row;
  if (timer.queuedUs <= dueUs) return;
  timer.behind = { us: timer.queuedUs, order: timer.queuedOrder, behind: timer.behind };
  requeueTimer(world, process, timer, dueUs);
}

function addTimer(
  world: AnyWorld,
  process: Process,
  timer: string,
  key: number,
  delayUs: number,
  dueUs: number,
  row: number,
  order: number,
): void {
  const { token: owner } = world;
  process.timers.push({
    owner,
    timer,
    key,
    delayUs,
    dueUs,
    isCancelled: false,
    order,
    queuedUs: dueUs,
    queuedOrder: order,
    behind: null,
    row,
  });
  queueTimer(world, process, timer, key, dueUs, order, row);
}

export function cancelTimer(world: AnyWorld, process: Process, name: string, key: number): void {
  const timer = findTimer(world, process, name, key);
  if (timer === undefined || timer.isCancelled) return;
  world.addRow(process, 'timerCancel', 0, world.currentRow, world.trace && { timer: name, key });
  timer.isCancelled = true;
}

/** An entry of the queue comes up. @returns Whether the timer fires now; otherwise it went back into the queue, or is dead. */
export function takeTimer(world: AnyWorld, process: Process, event: PendingEvent): boolean {
  const index = indexOfEntry(process, event.order);
  assert(index >= 0, 'an entry of a timer is known to it until it comes up');
  const timer = ownTimer(world, process, index);
  const { behind } = timer;
  if (timer.isCancelled || timer.order === event.order) {
    const fires = !timer.isCancelled;
    if (behind === null) removeTimer(process, index);
    else {
      timer.isCancelled = true;
      useEntry(timer, behind);
    }
    return fires;
  }
  const dueUs = Math.max(timer.dueUs, world.nowUs);
  if (behind !== null && behind.us <= dueUs) useEntry(timer, behind);
  else requeueTimer(world, process, timer, dueUs);
  return false;
}

/** The entry that came up is gone; the one after it is next. */
function useEntry(timer: Timer, { us, order, behind }: QueuedEntry): void {
  timer.queuedUs = us;
  timer.queuedOrder = order;
  timer.behind = behind;
}

/** Changes a clock. What is left of each pending delay is left by the process's own time. */
export function changeClock(world: AnyWorld, process: Process, ratePpm: number, jumpUs: number): void {
  assert(ratePpm >= 1 && Number.isSafeInteger(ratePpm), 'a clock runs forwards, by whole parts per million');
  assert(Number.isSafeInteger(jumpUs), 'a clock jumps by whole microseconds');
  const before = process.clock;
  process.clock = adjustClock(before, world.nowUs, ratePpm, jumpUs);
  if (ratePpm === before.ratePpm) return;
  for (const { timer, key, delayUs, dueUs, isCancelled, row } of process.timers.slice()) {
    if (isCancelled) continue;
    const leftUs = Math.max(0, Math.floor(((dueUs - world.nowUs) * before.ratePpm) / 1_000_000));
    armTimer(world, process, timer, key, delayUs, world.nowUs + trueDelayUs(process.clock, leftUs), row);
  }
}

/** The timer gets a new entry in the queue. */
function requeueTimer(world: AnyWorld, process: Process, timer: Timer, atUs: number): void {
  timer.queuedUs = atUs;
  timer.queuedOrder = timer.order;
  queueTimer(world, process, timer.timer, timer.key, atUs, timer.order, timer.row);
}

function queueTimer(
  world: AnyWorld,
  process: Process,
  name: string,
  key: number,
  atUs: number,
  order: number,
  row: number,
): void {
  const { id, incarnation } = process;
  world.queue.push({
    atUs,
    order,
    kind: EVENT.timer,
    process: id,
    peer: 0,
    life: incarnation,
    key,
    name,
    payload: null,
    cause: row,
  });
}

// The few timers of a process are searched in turn: a map would have to be copied with each fork.

/** @returns The timer, writable by this world, or undefined if nothing of that name is queued. */
function findTimer(world: AnyWorld, process: Process, name: string, key: number): Timer | undefined {
  const { timers } = process;
  for (let index = 0; index < timers.length; index++) {
    const candidate = timers[index] as Timer;
    if (candidate.key === key && candidate.timer === name) return ownTimer(world, process, index);
  }
  return undefined;
}

function indexOfEntry(process: Process, order: number): number {
  const { timers } = process;
  for (let index = 0; index < timers.length; index++) {
    if ((timers[index] as Timer).queuedOrder === order) return index;
  }
  return -1;
}

function ownTimer(world: AnyWorld, process: Process, index: number): Timer {
  const timer = process.timers[index] as Timer;
  if (timer.owner === world.token) return timer;
  const copy = copyTimer(timer, world.token);
  process.timers[index] = copy;
  return copy;
}

/** The last one takes its place: the order of timers has no meaning. */
function removeTimer(process: Process, index: number): void {
  const last = process.timers.pop() as Timer;
  if (index < process.timers.length) process.timers[index] = last;
}
