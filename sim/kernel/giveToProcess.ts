/**
 * Gives an event to its process, which executes it, unless the event is stale. While the process is paused, events wait, and are executed in
 * order after it has resumed; events that arrive meanwhile go to the end.
 *
 * Tuned: messages, items, timers and disk operations are checked in a short function of their own, so that V8 inlines it.
 */
import { takeItem, takeWaitingItem } from './channels.ts';
import { closeEnd, isEndOpen } from '../network/sendSegments.ts';
import { callHandler } from './callHandler.ts';
import { failSync, syncDisk } from '../disk/disk.ts';
import { DISK_FAILED } from '../disk/diskWork.ts';
import { EVENT, type PendingEvent } from './event.ts';
import { waitsForThread } from './hangs.ts';
import type { Process } from './process.ts';
import { drainProcessAt } from './pauses.ts';
import { takeTimer } from './timers.ts';
import type { AnyWorld } from './anyWorld.ts';

/** Hands an event to its process, or lets it wait while the process is paused. */
export function giveToProcess(world: AnyWorld, event: PendingEvent): boolean {
  const process = world.ownProcess(event.process);
  if (process.state === null) return false;
  if (event.life !== 0 && event.life !== process.incarnation) return false; // It belongs to an earlier life.
  // The disk is not paused: only the notice waits.
  if (event.kind === EVENT.disk && event.name === 'sync')
    process.disk = (event.payload === DISK_FAILED ? failSync : syncDisk)(process.disk, event.key);
  if (process.isPaused || process.backlog.length > 0) {
    if (world.untouched.length > 0) world.watcher?.onWait(world, process.id);
    process.backlog = process.backlog.push(event);
    return false;
  }
  return execute(world, process, event);
}

/** Executes the event, unless it is stale. @returns Whether it was executed. */
function execute(world: AnyWorld, process: Process, event: PendingEvent): boolean {
  if (process.hangs !== null && waitsForThread(world, process, event)) return false;
  if (event.kind === EVENT.post) {
    if (!takeItem(world, process, event)) return false;
  } else if (event.kind === EVENT.timer) {
    if (!takeTimer(world, process, event)) return false;
  } else if (event.kind !== EVENT.disk) return executeOther(world, process, event);
  callHandler(world, process, event);
  return true;
}

function executeOther(world: AnyWorld, process: Process, event: PendingEvent): boolean {
  switch (event.kind) {
    case EVENT.drainChannel: {
      const item = takeWaitingItem(world, process, event);
      if (item === null) return false;
      callHandler(world, process, item);
      return true;
    }
    case EVENT.message:
    case EVENT.connected:
    case EVENT.closed:
      // While it waited for a paused process, that process may have closed its end: then the event is not read.
      if (!isEndOpen(world, event.key, event.process)) return false;
      if (event.kind === EVENT.closed) closeEnd(world, event.key, event.process);
      callHandler(world, process, event);
      return true;
    default:
      callHandler(world, process, event);
      return true;
  }
}

/** The next of what waited while the process was paused. */
export function drainProcess(world: AnyWorld, drain: PendingEvent): boolean {
  const process = world.ownProcess(drain.process);
  if (process.isPaused || process.incarnation !== drain.life) return false;
  const event = process.backlog.first();
  if (event === undefined) return false;
  process.backlog = process.backlog.rest();
  if (process.backlog.length > 0) drainProcessAt(world, process, world.nowUs + 1);
  return execute(world, process, event);
}

/** A message that reaches no process is an event too: the trace shows what became of it. */
export function drop(world: AnyWorld, event: PendingEvent, reason: 'closed' | 'fault' | 'lost'): boolean {
  const { process, peer, key, payload, cause } = event;
  world.countEvent({
    atUs: event.atUs,
    order: event.order,
    kind: EVENT.drop,
    process,
    peer,
    life: 0,
    key,
    name: reason,
    payload,
    cause,
  });
  world.currentRow = world.addRow(world.ownProcess(process), 'drop', peer, cause, {
    message: payload,
    reason,
  });
  return true;
}
