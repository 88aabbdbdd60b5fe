/**
 * Which pending events can come next if every message, disk operation and hand-over takes as long as it likes. Each travels in a
 * channel, and a channel keeps its order: one direction of a connection, one queue between two threads, one disk. Only the first event of
 * a channel can happen.
 */
import { isWanted } from '../kernel/channels.ts';
import { EVENT, type PendingEvent } from '../kernel/event.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { isEndOpen, isUnreachable } from '../network/sendSegments.ts';
import type { PendingList } from './pendingList.ts';

/** What happens at a time of its own: no choice moves it. */
const isTimed = ({ kind }: PendingEvent): boolean =>
  kind === EVENT.timer ||
  kind === EVENT.connectTimeout ||
  kind === EVENT.flap ||
  kind === EVENT.retransmit ||
  kind === EVENT.caused;

export const isSegment = ({ kind }: PendingEvent): boolean =>
  kind === EVENT.message || (kind >= EVENT.accepted && kind <= EVENT.closed) || kind === EVENT.drainPipe;

const isItem = ({ kind }: PendingEvent): boolean => kind === EVENT.post || kind === EVENT.drainChannel;

function isSameChannel(a: PendingEvent, b: PendingEvent): boolean {
  if (a.process !== b.process) return false;
  if (isSegment(a)) return isSegment(b) && a.key === b.key;
  if (isItem(a)) return isItem(b) && a.key === b.key && a.name === b.name;
  return a.kind === b.kind;
}

/** @returns How many events of its channel come before the event at this place of the queue. */
export function channelPlace(events: readonly PendingEvent[], place: number): number {
  const event = events[place] as PendingEvent;
  let before = 0;
  for (let index = 0; index < place; index++)
    if (isSameChannel(events[index] as PendingEvent, event)) before++;
  return before;
}

/** @returns Places in the queue of the events that can come next, ascending. */
export function enabledEvents(world: AnyWorld, { events }: PendingList): readonly number[] {
  const urgent = events.findIndex(isUrgent);
  if (urgent >= 0) return [urgent];
  const enabled: number[] = [];
  for (let place = 0; place < events.length; place++)
    if (isEnabled(world, events, place)) enabled.push(place);
  return enabled;
}

/** @returns The first place of `enabledEvents` whose event fits, or −1. */
export function firstEnabled(
  world: AnyWorld,
  { events }: PendingList,
  fits: (event: PendingEvent) => boolean,
): number {
  let first = -1;
  for (let place = 0; place < events.length; place++) {
    const event = events[place] as PendingEvent;
    if (isUrgent(event)) return fits(event) ? place : -1;
    if (first < 0 && fits(event) && isEnabled(world, events, place)) first = place;
  }
  return first;
}

/** A process boots before anything reaches it, and is asked when the outside world asks. */
const isUrgent = ({ kind }: PendingEvent): boolean => kind === EVENT.boot || kind === EVENT.command;

function isEnabled(world: AnyWorld, events: readonly PendingEvent[], place: number): boolean {
  const event = events[place] as PendingEvent;
  if (isTimed(event) || (isItem(event) && isReaderBlocked(world, event))) return false;
  for (let index = place - 1; index >= 0; index--)
    if (isSameChannel(events[index] as PendingEvent, event)) return false;
  return true;
}

function isReaderBlocked(world: AnyWorld, { process, name, key }: PendingEvent): boolean {
  for (const channel of world.processes[process]?.channels ?? [])
    if (channel.key === key && channel.channel === name) return channel.isHeld;
  return false;
}

/** Removes what can never happen, and lets segments find out that their link is cut: both change nothing that a process sees. */
export function tidy(world: AnyWorld & Taking, queue: PendingList): void {
  for (let index = 0; index < queue.events.length;) {
    const event = queue.events[index] as PendingEvent;
    const isHeldUp = isSegment(event) && isUnreachable(world, event.peer, event.process);
    if (!isHeldUp && !isDead(world, event)) {
      index++;
      continue;
    }
    queue.removeAt(index);
    if (isHeldUp) world.take(event, world.nowUs);
  }
}

interface Taking {
  take(event: PendingEvent, atUs: number): boolean;
}

/** A connection without answers is given up after 15 minutes: no search waits that long. */
export function isDead(world: AnyWorld, event: PendingEvent): boolean {
  if (event.kind === EVENT.giveUp || event.kind === EVENT.probe) return true;
  if (event.kind === EVENT.closed) return !isEndOpen(world, event.key, event.process);
  if (event.kind === EVENT.message) return world.network.findConnection(event.key) === undefined;
  if (event.life === 0) return false;
  const process = world.processes[event.process];
  if (process === undefined || process.state === null || process.incarnation !== event.life) return true;
  if (event.kind === EVENT.post) return !isWanted(process, event);
  if (event.kind !== EVENT.connectTimeout) return false;
  const connection = world.network.findConnection(event.key);
  return connection === undefined || connection.isEstablished || !connection.isInitiatorOpen;
}

/** Lets time pass to the next timer. @returns What happened, or null if nothing was left to happen. */
export function passTime(world: AnyWorld & Taking, queue: PendingList): PendingEvent | null {
  queue.timeouts = queue.timeouts.filter((event) => !isDead(world, event));
  for (;;) {
    const event = queue.soonest(isTimed);
    if (event === undefined) return null;
    queue.remove(event);
    if (world.take(event, Math.max(world.nowUs, event.atUs))) return event;
  }
}
