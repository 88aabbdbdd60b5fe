/**
 * Pending events in the order in which they were asked for: the queue of a world in which a search chooses what comes next.
 *
 * Tuned: time-outs are most of what is pending, and count only when time passes. They have a list of their own, which forks share.
 */
import { EVENT, type PendingEvent } from '../kernel/event.ts';
import type { PendingEvents } from '../kernel/queue.ts';

export class PendingList implements PendingEvents {
  /** All but time-outs. */
  readonly events: PendingEvent[];
  /** Of timers and dials. Replaced, never edited. */
  timeouts: readonly PendingEvent[];
  /** Called with each event that is added: to find out what it is called. */
  onPush: ((event: PendingEvent) => void) | null = null;

  constructor(events: PendingEvent[] = [], timeouts: readonly PendingEvent[] = []) {
    this.events = events;
    this.timeouts = timeouts;
  }

  get length(): number {
    return this.events.length + this.timeouts.length;
  }

  fork(): PendingList {
    return new PendingList(this.events.slice(), this.timeouts);
  }

  push(event: PendingEvent): void {
    if (isTimeout(event)) this.timeouts = [...this.timeouts, event];
    else this.events.push(event);
    if (this.onPush !== null) this.onPush(event);
  }

  /** Removes the event at this place of `events`; the others keep their order. */
  removeAt(index: number): void {
    const { events } = this;
    for (let place = index + 1; place < events.length; place++)
      events[place - 1] = events[place] as PendingEvent;
    events.pop();
  }

  remove(event: PendingEvent): void {
    if (isTimeout(event)) this.timeouts = this.timeouts.filter((other) => other !== event);
    else this.removeAt(this.events.indexOf(event));
  }

  /** @returns The event that comes first in time, of those that fit. */
  soonest(fits: (event: PendingEvent) => boolean): PendingEvent | undefined {
    let first: PendingEvent | undefined;
    for (const event of [...this.timeouts, ...this.events])
      if (fits(event) && (first === undefined || isSooner(event, first))) first = event;
    return first;
  }

  peek(): PendingEvent | undefined {
    return this.soonest(() => true);
  }

  pop(untilUs = Number.POSITIVE_INFINITY): PendingEvent | undefined {
    const event = this.peek();
    if (event === undefined || event.atUs > untilUs) return undefined;
    this.remove(event);
    return event;
  }

  inOrder(): readonly PendingEvent[] {
    return [...this.timeouts, ...this.events].sort((a, b) => a.atUs - b.atUs || a.order - b.order);
  }
}

const isTimeout = ({ kind }: PendingEvent): boolean => kind === EVENT.timer || kind === EVENT.connectTimeout;

/** Of two processes at the same time, the smaller one: who asked first depends on the order that was chosen. */
function isSooner(a: PendingEvent, b: PendingEvent): boolean {
  if (a.atUs !== b.atUs) return a.atUs < b.atUs;
  return a.process === b.process ? a.order < b.order : a.process < b.process;
}
