/**
 * When sessions expire: in buckets, one for each tick, so that a session lives for its timeout and up to one tick more.
 *
 * Source: `ExpiryQueue`.
 */
import { SharedMap } from '../../../sim/index.ts';
import { addToGroup, type Groups, removeFromGroup } from '../../znodes/tree/groups.ts';
import type { SessionId } from '../../znodes/tree/znode.ts';

export interface ExpiryQueue {
  readonly tickMs: number;
  /** The end of the bucket that each session is in. */
  readonly expiries: SharedMap<number>;
  /** Sessions by the end of their bucket. */
  readonly buckets: Groups<true>;
  /** The end of the bucket that expires next. */
  readonly nextMs: number;
}

/** Ends of buckets are multiples of the tick on the server's clock, whenever a session was touched. */
const bucketAfter = (timeMs: number, tickMs: number): number => (Math.floor(timeMs / tickMs) + 1) * tickMs;

export const emptyQueue = (tickMs: number, nowMs: number): ExpiryQueue => ({
  tickMs,
  expiries: SharedMap.empty(),
  buckets: SharedMap.empty(),
  nextMs: bucketAfter(nowMs, tickMs),
});

/** Moves a session to the bucket of its timeout from now, or adds it there. */
export function postpone(
  queue: ExpiryQueue,
  session: SessionId,
  timeoutMs: number,
  nowMs: number,
): ExpiryQueue {
  const expiryMs = bucketAfter(nowMs + timeoutMs, queue.tickMs);
  if (queue.expiries.get(session) === expiryMs) return queue;
  const { expiries, buckets } = withoutSession(queue, session);
  return {
    tickMs: queue.tickMs,
    expiries: expiries.set(session, expiryMs),
    buckets: addToGroup(buckets, String(expiryMs), session, true),
    nextMs: queue.nextMs,
  };
}

export function withoutSession(queue: ExpiryQueue, session: SessionId): ExpiryQueue {
  const { expiries, buckets } = queue;
  const expiryMs = expiries.get(session);
  if (expiryMs === undefined) return queue;
  return {
    tickMs: queue.tickMs,
    expiries: expiries.delete(session),
    buckets: removeFromGroup(buckets, String(expiryMs), session),
    nextMs: queue.nextMs,
  };
}

/** @returns The sessions whose bucket has ended, in order; each leaves the queue. */
export function expire(
  queue: ExpiryQueue,
  nowMs: number,
): { readonly queue: ExpiryQueue; readonly expired: readonly SessionId[] } {
  const expired: SessionId[] = [];
  let left = queue;
  for (; left.nextMs <= nowMs; left = { ...left, nextMs: left.nextMs + left.tickMs }) {
    for (const session of left.buckets.get(String(left.nextMs))?.keys() ?? []) {
      expired.push(session);
      left = withoutSession(left, session);
    }
  }
  return { queue: left, expired };
}
