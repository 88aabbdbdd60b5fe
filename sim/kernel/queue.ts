/**
 * Pending events in the order of (time, order).
 *
 * Tuned: messages, hand-overs and disk operations are mostly due within milliseconds. They wait in a timing wheel, a ring of buckets with a
 * short sorted list in each, where adding and taking cost the same however many wait. Later events, mostly time-outs, wait in a heap. The lists
 * are linked by indices in plain arrays, which a fork copies quickly.
 */
import { type PendingEvent, precedes } from './event.ts';
import { addToHeap, removeFirstOfHeap } from './eventHeap.ts';

/** Without the private fields: a search that chooses the order has a queue of its own (`choices/pendingList.ts`). */
export type PendingEvents = Pick<EventQueue, 'length' | 'peek' | 'pop' | 'push' | 'inOrder'> & {
  fork(): PendingEvents;
  renew?(): void;
};

/** A bucket stands for two to this power of microseconds. */
const BUCKET_BITS = 4;
const BUCKETS = 256;
/** One bucket less than a turn, so that no bucket holds events of two turns. */
const REACH_US = (BUCKETS - 1) << BUCKET_BITS;
/** An event whose place is further down the list of its bucket goes to the heap. Fifty processes can send thousands of messages at once. */
const SEARCHED_MAX = 16;
const NONE = -1;
const EMPTY_BUCKETS = Array.from({ length: BUCKETS }, () => NONE);
const NONE_FILLED = Array.from({ length: BUCKETS / 32 }, () => 0);

const bucketOf = (us: number): number => (us >> BUCKET_BITS) & (BUCKETS - 1);

export class EventQueue {
  /** The events of the wheel. Index: slot. */
  private events: PendingEvent[];
  /** Index: slot. The next slot of its bucket, and after the last one the first; of a free slot, the next free one. */
  private readonly nextSlots: number[];
  /** Index: bucket. */
  private readonly lastSlots: number[];
  /** One bit for each bucket that has events. */
  private readonly filled: number[];
  private freeSlot: number;
  private wheelLength: number;
  /** No event of the wheel is due before. */
  private fromUs: number;
  private readonly heap: PendingEvent[];

  constructor(original?: EventQueue) {
    this.events = original?.events.slice() ?? [];
    this.nextSlots = original?.nextSlots.slice() ?? [];
    this.lastSlots = (original?.lastSlots ?? EMPTY_BUCKETS).slice();
    this.filled = (original?.filled ?? NONE_FILLED).slice();
    this.freeSlot = original?.freeSlot ?? NONE;
    this.wheelLength = original?.wheelLength ?? 0;
    this.fromUs = original?.fromUs ?? 0;
    this.heap = original?.heap.slice() ?? [];
  }

  get length(): number {
    return this.wheelLength + this.heap.length;
  }

  /** Events are immutable, so both queues may hold the same ones. */
  fork(): EventQueue {
    return new EventQueue(this);
  }

  push(event: PendingEvent): void {
    const aheadUs = event.atUs - this.fromUs;
    if (aheadUs < 0 || aheadUs >= REACH_US) return addToHeap(this.heap, event);
    if (this.freeSlot === NONE) this.addSlot(event);
    const { events, nextSlots, lastSlots, freeSlot: slot } = this;
    const nextFree = nextSlots[slot] as number;
    const bucket = bucketOf(event.atUs);
    let before = lastSlots[bucket] as number;
    if (before === NONE) {
      nextSlots[slot] = slot;
      lastSlots[bucket] = slot;
      (this.filled[bucket >> 5] as number) |= 1 << bucket;
    } else {
      let after = nextSlots[before] as number;
      if (precedes(events[before] as PendingEvent, event)) lastSlots[bucket] = slot;
      else
        for (let searched = 0; precedes(events[after] as PendingEvent, event); searched++) {
          if (searched === SEARCHED_MAX) return addToHeap(this.heap, event);
          before = after;
          after = nextSlots[after] as number;
        }
      nextSlots[before] = slot;
      nextSlots[slot] = after;
    }
    events[slot] = event;
    this.freeSlot = nextFree;
    this.wheelLength++;
  }

  /** Changes nothing but the age of a list: see `World.renew`. */
  renew(): void {
    this.events = this.events.slice();
  }

  /** @returns The next event without removing it. */
  peek(): PendingEvent | undefined {
    const late = this.heap.at(0);
    if (this.wheelLength === 0) return late;
    const last = this.lastSlots[this.firstBucket()] as number;
    const event = this.events[this.nextSlots[last] as number] as PendingEvent;
    return late !== undefined && precedes(late, event) ? late : event;
  }

  /** Removes the next event. @returns Undefined if none is due until `untilUs`. */
  pop(untilUs = Number.POSITIVE_INFINITY): PendingEvent | undefined {
    if (this.wheelLength === 0) return this.popHeap(untilUs);
    const { nextSlots, lastSlots, heap } = this;
    const bucket = this.firstBucket();
    const last = lastSlots[bucket] as number;
    const slot = nextSlots[last] as number;
    const event = this.events[slot] as PendingEvent;
    if (heap.length > 0 && precedes(heap[0] as PendingEvent, event)) return this.popHeap(untilUs);
    if (event.atUs > untilUs) return undefined;
    if (slot === last) {
      lastSlots[bucket] = NONE;
      (this.filled[bucket >> 5] as number) ^= 1 << bucket;
    } else nextSlots[last] = nextSlots[slot] as number;
    nextSlots[slot] = this.freeSlot;
    this.freeSlot = slot;
    this.wheelLength--;
    this.fromUs = event.atUs;
    return event;
  }

  /** @returns All pending events, soonest first: to show, not to run. */
  inOrder(): readonly PendingEvent[] {
    const rest = this.fork();
    return Array.from({ length: this.length }, () => rest.pop() as PendingEvent);
  }

  private popHeap(untilUs: number): PendingEvent | undefined {
    const event = this.heap.at(0);
    if (event === undefined || event.atUs > untilUs) return undefined;
    removeFirstOfHeap(this.heap);
    if (event.atUs > this.fromUs) this.fromUs = event.atUs;
    return event;
  }

  /** The wheel is not empty. A shift counts modulo 32. */
  private firstBucket(): number {
    for (let bucket = bucketOf(this.fromUs); ; bucket = ((bucket | 31) + 1) & (BUCKETS - 1)) {
      const bits = (this.filled[bucket >> 5] as number) >> bucket;
      if (bits !== 0) return bucket + 31 - Math.clz32(bits ^ (bits - 1));
    }
  }

  private addSlot(event: PendingEvent): void {
    this.freeSlot = this.events.push(event) - 1;
    this.nextSlots.push(NONE);
  }
}
