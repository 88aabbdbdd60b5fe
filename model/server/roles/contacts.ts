/**
 * How a leader's traffic with each learner stands: when it heard from it, and what it has not acknowledged.
 *
 * Tuned: this changes with each packet. It is one list of numbers, edited in place and copied by `copyServer`. As fields of `LearnerHandler`,
 * each packet would copy the handler, the list of handlers and the role.
 *
 * Source: `LearnerHandler.tickOfNextAckDeadline`, `SyncLimitCheck`.
 */
import type { Server } from '../server.ts';
import type { Zxid } from '../../zxid.ts';
import type { LearnerHandler } from './leaderRole.ts';

/** The numbers of one learner, from `place` × `WIDTH` on. Times are by the leader's monotonic clock, in microseconds. */
const ANSWERS_UNTIL_TICK = 0;
const HEARD_US = 1;
/** The oldest and the newest proposal that it has been sent and has not acknowledged, or `NONE`, and when they were sent. */
const OLDEST = 2;
const OLDEST_US = 3;
const NEWEST = 4;
const NEWEST_US = 5;
const WIDTH = 6;
const NONE = -1;

type Place = Pick<LearnerHandler, 'place'>;

/** @returns A place that no other connection of a learner uses. */
export function freePlace(handlers: readonly LearnerHandler[]): number {
  let place = 0;
  while (handlers.some((handler) => handler.place === place)) place++;
  return place;
}

/** A learner has connected. */
export function beginContact({ contacts, elapsedUs }: Server, { place }: Place, untilTick: number): void {
  const first = place * WIDTH;
  while (contacts.length < first + WIDTH) contacts.push(0);
  contacts[first + ANSWERS_UNTIL_TICK] = untilTick;
  contacts[first + HEARD_US] = elapsedUs;
  contacts[first + OLDEST] = NONE;
  contacts[first + NEWEST] = NONE;
}

/** A packet of a learner that serves has been read. */
export function noteHeard({ contacts, elapsedUs }: Server, { place }: Place, untilTick: number): void {
  contacts[place * WIDTH + ANSWERS_UNTIL_TICK] = untilTick;
  contacts[place * WIDTH + HEARD_US] = elapsedUs;
}

/** @returns The last tick at which it still counts as answering. */
export const answersUntilTick = ({ contacts }: Readonly<Server>, { place }: Place): number =>
  contacts[place * WIDTH + ANSWERS_UNTIL_TICK] as number;

/** @returns When its last packet was read. */
export const heardUs = ({ contacts }: Readonly<Server>, { place }: Place): number =>
  contacts[place * WIDTH + HEARD_US] as number;

/** Source: `SyncLimitCheck.updateProposal`. */
export function noteProposal({ contacts, elapsedUs }: Server, { place }: Place, zxid: Zxid): void {
  const first = place * WIDTH;
  const at = first + (contacts[first + OLDEST] === NONE ? OLDEST : NEWEST);
  contacts[at] = zxid;
  contacts[at + 1] = elapsedUs;
}

/** Source: `SyncLimitCheck.updateAck`. */
export function noteAck({ contacts }: Server, { place }: Place, zxid: Zxid): void {
  const first = place * WIDTH;
  if (zxid === contacts[first + OLDEST]) {
    contacts[first + OLDEST] = contacts[first + NEWEST] as number;
    contacts[first + OLDEST_US] = contacts[first + NEWEST_US] as number;
    contacts[first + NEWEST] = NONE;
  } else if (zxid === contacts[first + NEWEST]) contacts[first + NEWEST] = NONE;
}

/** @returns When the oldest proposal was sent that it has not acknowledged, or null. */
export function unacknowledgedSinceUs({ contacts }: Readonly<Server>, { place }: Place): number | null {
  const first = place * WIDTH;
  return contacts[first + OLDEST] === NONE ? null : (contacts[first + OLDEST_US] as number);
}
