/**
 * Events that happen at once. A thread that only passes things on may be slow, but then the network might as well have been: to try both
 * would find the same histories again.
 */
import { EVENT, type PendingEvent } from '../../sim/kernel/event.ts';
import { leftOf } from './bound.ts';

/** Between the socket and the thread that acts. What waits here might as well be on its way still. */
const RECEIVING: readonly string[] = ['receiver', 'main', 'listener', 'prep'];
/** Between the thread that acts and the socket. A crash loses what waits here, and not what has been sent. */
const SENDING: readonly string[] = ['sender', 'sendWorker', 'toLearner'];

/**
 * Beside these:
 * - A process boots before anything reaches it.
 * - What reaches a client: it has one thread and one socket.
 * - The completion of a write to disk that no thread waits for: only the sync after it counts.
 */
export function isEager({ kind, process, name }: PendingEvent, firstClient: number, budget: number): boolean {
  if (process >= firstClient || kind === EVENT.boot) return true;
  if (kind === EVENT.disk) return name === 'append';
  if (kind !== EVENT.post) return false;
  return RECEIVING.includes(name) || (SENDING.includes(name) && !canCrash(budget));
}

const canCrash = (budget: number): boolean =>
  leftOf(budget, 'crashes') > 0 || leftOf(budget, 'powerFailures') > 0;
