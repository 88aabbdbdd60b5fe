/** Pending events in the order in which they were asked for: the queue of a world in which a search chooses what comes next. */
import type { PendingEvent } from '../kernel/event.ts';
import type { PendingEvents } from '../kernel/queue.ts';

export class PendingList implements PendingEvents {
  readonly events: PendingEvent[];
  /** Called with each event that is added: to find out what it is called. */
  onPush: ((event: PendingEvent) => void) | null = null;

  constructor(events: PendingEvent[]) {
    this.events = events;
  }

  get length(): number {
    return this.events.length;
  }

  fork(): PendingList {
    return new PendingList(this.events.slice());
  }

  push(event: PendingEvent): void {
    this.events.push(event);
    if (this.onPush !== null) this.onPush(event);
  }

  /** Removes the event at this place; the others keep their order. */
  removeAt(index: number): void {
    const { events } = this;
    for (let place = index + 1; place < events.length; place++)
      events[place - 1] = events[place] as PendingEvent;
    events.pop();
  }

  /** @returns Place of the event that comes first in time, −1 if no event `fits`. */
  soonest(fits: (event: PendingEvent) => boolean): number {
    let first = -1;
    for (let index = 0; index < this.events.length; index++) {
      const event = this.events[index] as PendingEvent;
      if (fits(event) && (first < 0 || isSooner(event, this.events[first] as PendingEvent))) first = index;
    }
    return first;
  }

  peek(): PendingEvent | undefined {
    return this.events[this.soonest(isAny)];
  }

  removeFirst(): void {
    this.removeAt(this.soonest(isAny));
  }

  inOrder(): readonly PendingEvent[] {
    return this.events.toSorted((a, b) => a.atUs - b.atUs || a.order - b.order);
  }
}

const isAny = (): boolean => true;

/** Of two processes at the same time, the smaller one: who asked first depends on the order that was chosen. */
function isSooner(a: PendingEvent, b: PendingEvent): boolean {
  if (a.atUs !== b.atUs) return a.atUs < b.atUs;
  return a.process === b.process ? a.order < b.order : a.process < b.process;
}
