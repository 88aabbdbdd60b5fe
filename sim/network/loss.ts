/**
 * Lost packets of connections. The sender's host sends them again, so they arrive late. A host waits 200 ms for the acknowledgement of data,
 * and 1 s for the answer to a dial; each further wait is twice as long, up to 120 s.
 *
 * Source: Linux, TCP_RTO_MIN, TCP_TIMEOUT_INIT, TCP_RTO_MAX, tcp_retries2; RFC 6298.
 */
import { EVENT, type EventKind } from '../kernel/event.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { drawBelow } from '../randomness/random.ts';
import type { Link } from './linkState.ts';

const DATA_WAIT_US = 200_000;
const DIAL_WAIT_US = 1_000_000;
const WAIT_MAX_US = 120_000_000;
const RETRIES_MAX = 15;

/** @returns How much later a segment arrives because it was lost, perhaps several times. */
export function retransmissionUs(world: AnyWorld, { from, lossPpm }: Link, kind: EventKind): number {
  const stream = world.streams.own('loss', from, world.token);
  let waitUs = kind === EVENT.accepted || kind === EVENT.connected ? DIAL_WAIT_US : DATA_WAIT_US;
  let lateUs = 0;
  for (let retry = 0; retry < RETRIES_MAX && drawBelow(stream, 1_000_000) < lossPpm; retry++) {
    lateUs += waitUs;
    waitUs = Math.min(2 * waitUs, WAIT_MAX_US);
  }
  return lateUs;
}

/** @returns The share of the segments that arrive at least this much later, because they were lost again and again. */
export function shareLaterThan(lateUs: number, lossPpm: number): number {
  let share = lossPpm / 1_000_000;
  for (
    let waitedUs = DATA_WAIT_US;
    waitedUs < lateUs;
    waitedUs += Math.min(waitedUs + DATA_WAIT_US, WAIT_MAX_US)
  )
    share *= lossPpm / 1_000_000;
  return share;
}

/** On a local network Linux waits 200 ms more than the round trip, rounded up to its ticks: `ss -i` shows 204 to 208 ms. */
const MEASURED_DATA_WAIT_US = 208_000;

/** @returns The first time after `nowUs` at which a segment that was lost at `lostUs`, and each time since, is sent again. */
export function nextRetransmissionUs(kind: EventKind, lostUs: number, nowUs: number): number {
  const isOfDial = kind === EVENT.accepted || kind === EVENT.connected || kind === EVENT.refused;
  let waitUs = isOfDial ? DIAL_WAIT_US : MEASURED_DATA_WAIT_US;
  let atUs = lostUs + waitUs;
  while (atUs <= nowUs) {
    waitUs = Math.min(2 * waitUs, WAIT_MAX_US);
    atUs += waitUs;
  }
  return atUs;
}
