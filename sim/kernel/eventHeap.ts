/** A binary heap of pending events: a list whose first element is the soonest. */
import { type PendingEvent, precedes } from './event.ts';

export function addToHeap(heap: PendingEvent[], event: PendingEvent): void {
  let hole = heap.push(event) - 1;
  while (hole > 0) {
    const above = (hole - 1) >> 1;
    const parent = heap[above] as PendingEvent;
    if (precedes(parent, event)) break;
    heap[hole] = parent;
    hole = above;
  }
  heap[hole] = event;
}

/** @param heap - Not empty. */
export function removeFirstOfHeap(heap: PendingEvent[]): void {
  const last = heap.pop() as PendingEvent;
  const { length } = heap;
  if (length === 0) return;
  let hole = 0;
  for (let below = 1; below < length; below = 2 * hole + 1) {
    if (below + 1 < length && precedes(heap[below + 1] as PendingEvent, heap[below] as PendingEvent)) below++;
    const child = heap[below] as PendingEvent;
    if (precedes(last, child)) break;
    heap[hole] = child;
    hole = below;
  }
  heap[hole] = last;
}
