/**
 * The sending side of connections: a segment is sent, waits while the link is cut, or is given up; an end is closed.
 *
 * Tuned: `sendSegment` runs for each message. It takes the fields of a segment one by one, because an object for them would be garbage at once.
 */
import type { ConnectionId, ProcessId } from '../actor.ts';
import { Backlog } from '../data/backlog.ts';
import { ALL_ACKNOWLEDGED, type Connection } from './connectionState.ts';
import { type Decisions, subjectOfSegment } from '../randomness/decisions.ts';
import { EVENT, type PendingEvent } from '../kernel/event.ts';
import { stopAtHeld } from './holds.ts';
import { drawLatency, isConstant } from './latency.ts';
import { nextRetransmissionUs, retransmissionUs } from './loss.ts';
import type { Link } from './linkState.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';

/** What travels along a connection. */
export type SegmentKind =
  | typeof EVENT.message
  | typeof EVENT.accepted
  | typeof EVENT.connected
  | typeof EVENT.refused
  | typeof EVENT.closed;

/** Sends one segment along a connection, after all that was sent before it. */
export function sendSegment(
  world: AnyWorld,
  connection: Connection,
  from: ProcessId,
  kind: SegmentKind,
  name: string,
  payload: unknown,
  cause: number,
): void {
  const isInitiator = from === connection.initiator;
  const to = isInitiator ? connection.acceptor : connection.initiator;
  if (world.untouched.length > 0) world.watcher?.onPacket(world, from, to, connection.port);
  const link = world.network.ownLinkForLatency(from, to, world.token);
  let arrivalUs = world.nowUs + drawLatency(link.latency, link);
  if (link.lossPpm > 0) arrivalUs += retransmissionUs(world, link, kind);
  if (world.decisions !== null)
    arrivalUs = decideArrival(world, world.decisions, link, arrivalUs, kind, name, payload);
  let dueUs: number;
  if (isInitiator) {
    dueUs = arrivalUs > connection.dueAtAcceptorUs ? arrivalUs : connection.dueAtAcceptorUs + 1;
    connection.dueAtAcceptorUs = dueUs;
  } else {
    dueUs = arrivalUs > connection.dueAtInitiatorUs ? arrivalUs : connection.dueAtInitiatorUs + 1;
    connection.dueAtInitiatorUs = dueUs;
  }
  const order = world.takeOrder();
  world.queue.push({
    atUs: dueUs,
    order,
    kind,
    process: to,
    peer: from,
    life: 0,
    key: connection.id,
    name,
    payload,
    cause,
  });
  if (link.holds.length > 0 && kind === EVENT.message)
    stopAtHeld(world, connection, link, payload, order, cause);
}

function decideArrival(
  { nowUs }: AnyWorld,
  decisions: Decisions,
  { from, to, latency, lossPpm }: Link,
  drawnUs: number,
  kind: SegmentKind,
  name: string,
  payload: unknown,
): number {
  const subject = subjectOfSegment(from, to, kind, name, payload);
  return nowUs + decisions.decide(subject, drawnUs - nowUs, isConstant(latency) && lossPpm === 0, nowUs);
}

/** @returns Whether nothing that `from` sends can reach the host of `to` now. */
export const isUnreachable = (world: AnyWorld, from: ProcessId, to: ProcessId): boolean =>
  world.network.isCut(from, to) || world.processes[to]?.isHostUp === false;

/**
 * Stands for held segments that are lost for good, because their sender cannot send them again. What comes after them is
 * never read: in TCP, one end always reads the first bytes that the other wrote, without a gap.
 */
export const LOST_SEGMENTS: Backlog<PendingEvent> = Backlog.empty<PendingEvent>().push({
  atUs: 0,
  order: -1,
  kind: EVENT.drop,
  process: 0,
  peer: 0,
  life: 0,
  key: 0,
  name: '',
  payload: null,
  cause: -1,
});

/** What is held towards `to` is gone, and with it all that comes after. */
export function loseSegments(world: AnyWorld, { id }: Connection, to: ProcessId): void {
  const connection = world.network.ownConnection(id, world.token);
  if (connection === undefined) return;
  setHeld(connection, to, LOST_SEGMENTS);
  removeIfClosed(world, connection);
}

/** The sender of this segment gives up unless it is acknowledged in time. */
export function giveUpLater(world: AnyWorld, segment: PendingEvent, order: number): void {
  world.queue.push({
    atUs: world.nowUs + world.network.profile.giveUpUs,
    order,
    kind: EVENT.giveUp,
    process: segment.process,
    peer: segment.peer,
    life: 0,
    key: segment.key,
    name: '',
    payload: segment.order,
    cause: -1,
  });
}

/** The segment waits for the link, as TCP would send it again and again; the sender gives up some day. */
export function holdSegment(world: AnyWorld, event: PendingEvent): void {
  const connection = world.network.ownConnection(event.key, world.token);
  if (connection === undefined) return;
  if (world.untouched.length > 0) world.watcher?.onPacket(world, event.peer, event.process, connection.port);
  const isForAcceptor = event.process === connection.acceptor;
  const held = isForAcceptor ? connection.heldForAcceptor : connection.heldForInitiator;
  if (held.length === 0) giveUpLater(world, event, world.takeOrder());
  setHeld(connection, event.process, held.push(event));
}

export function setHeld(connection: Connection, process: ProcessId, held: Backlog<PendingEvent>): void {
  if (process === connection.acceptor) connection.heldForAcceptor = held;
  else connection.heldForInitiator = held;
}

export const heldFor = (connection: Connection, process: ProcessId): Backlog<PendingEvent> =>
  process === connection.acceptor ? connection.heldForAcceptor : connection.heldForInitiator;

/**
 * What was held towards `to` may flow again, if it can: at once, or with its next retransmission. The acknowledgements of all that `from`
 * has received arrive at once.
 */
export function releaseHeldSegments(world: AnyWorld, from: ProcessId, to: ProcessId): void {
  if (isUnreachable(world, from, to)) return;
  for (const connection of world.network.openBetween(from, to)) {
    acknowledge(world, connection, from);
    const held = heldFor(connection, to);
    if (!isWaiting(held) || connection.isBlocked) continue;
    if (world.network.profile.partitions === 'drop')
      awaitRetransmission(world, connection, held.first() as PendingEvent);
    else drainLater(world, connection, from, to);
  }
}

/** Each direction of a connection has its own timer, which has run since its oldest segment was first lost. */
function awaitRetransmission(world: AnyWorld, { id }: Connection, oldest: PendingEvent): void {
  const { process: to, peer: from } = oldest;
  const connection = world.network.ownConnection(id, world.token) as Connection;
  if (awaitsRetransmission(connection, to)) return;
  setAwaitsRetransmission(connection, to, true);
  const { port, isInitiatorOpen, isAcceptorOpen, isForgotten } = connection;
  const atUs = nextRetransmissionUs(oldest.kind, oldest.atUs, world.nowUs);
  const isInUse = isInitiatorOpen && isAcceptorOpen && !isForgotten;
  const data = { from, to, port, connection: id, waitUs: atUs - world.nowUs, isInUse };
  world.queue.push({
    atUs,
    order: world.takeOrder(),
    kind: EVENT.retransmit,
    process: to,
    peer: from,
    life: 0,
    key: id,
    name: port,
    payload: null,
    cause: world.addOutsideRow('awaitsRetransmission', world.currentRow, data),
  });
}

const awaitsRetransmission = (connection: Connection, to: ProcessId): boolean =>
  to === connection.acceptor
    ? connection.acceptorAwaitsRetransmission
    : connection.initiatorAwaitsRetransmission;

export function setAwaitsRetransmission(connection: Connection, to: ProcessId, awaits: boolean): void {
  if (to === connection.acceptor) connection.acceptorAwaitsRetransmission = awaits;
  else connection.initiatorAwaitsRetransmission = awaits;
}

/** The first of what is held arrives one latency from now, the others after it. */
export function drainLater(world: AnyWorld, { id }: Connection, from: ProcessId, to: ProcessId): void {
  const link = world.network.ownLinkForLatency(from, to, world.token);
  let delayUs = drawLatency(link.latency, link);
  if (world.decisions !== null) {
    const isCertain = isConstant(link.latency);
    delayUs = world.decisions.decide(`${from}→${to} again`, delayUs, isCertain, world.nowUs);
  }
  drainAfter(world, Math.max(1, delayUs), id, from, to);
}

/** The next of the held segments towards `to` arrives after `delayUs`. */
export function drainAfter(
  world: AnyWorld,
  delayUs: number,
  id: ConnectionId,
  from: ProcessId,
  to: ProcessId,
): void {
  world.queue.push({
    atUs: world.nowUs + delayUs,
    order: world.takeOrder(),
    kind: EVENT.drainPipe,
    process: to,
    peer: from,
    life: 0,
    key: id,
    name: '',
    payload: null,
    cause: -1,
  });
}

/** @returns The oldest message that `receiver` has and whose sender does not know it. */
export const unacknowledgedBy = (connection: Connection, receiver: ProcessId): number =>
  receiver === connection.acceptor
    ? connection.unacknowledgedByAcceptor
    : connection.unacknowledgedByInitiator;

/** A message has been received, and its acknowledgement cannot come back: unless the way heals, the sender gives up some day. */
export function missAcknowledgement(world: AnyWorld, segment: PendingEvent): void {
  const { process: receiver, key: id, order } = segment;
  const connection = world.network.ownConnection(id, world.token);
  if (connection === undefined || unacknowledgedBy(connection, receiver) !== ALL_ACKNOWLEDGED) return;
  setUnacknowledged(connection, receiver, order);
  // It takes the order of the message, which has left the queue: a new number would move all later events.
  giveUpLater(world, segment, segment.order);
}

function acknowledge(world: AnyWorld, connection: Connection, receiver: ProcessId): void {
  if (unacknowledgedBy(connection, receiver) === ALL_ACKNOWLEDGED) return;
  const own = world.network.ownConnection(connection.id, world.token) as Connection;
  setUnacknowledged(own, receiver, ALL_ACKNOWLEDGED);
}

function setUnacknowledged(connection: Connection, receiver: ProcessId, order: number): void {
  if (receiver === connection.acceptor) connection.unacknowledgedByAcceptor = order;
  else connection.unacknowledgedByInitiator = order;
}

/** @returns Whether this process still holds its end. */
export function isEndOpen(world: AnyWorld, id: ConnectionId, end: ProcessId): boolean {
  const connection = world.network.findConnection(id);
  if (connection === undefined) return false;
  return end === connection.initiator ? connection.isInitiatorOpen : connection.isAcceptorOpen;
}

/** Closes one end without telling the other. @returns Whether it was open. */
export function closeEnd(world: AnyWorld, id: ConnectionId, end: ProcessId): boolean {
  if (!isEndOpen(world, id, end)) return false;
  const connection = world.network.ownConnection(id, world.token) as Connection;
  if (end === connection.initiator) connection.isInitiatorOpen = false;
  else connection.isAcceptorOpen = false;
  removeIfClosed(world, connection);
  return true;
}

/** A connection is removed when both ends are closed and no segment that needs an answer is on its way. */
export function removeIfClosed(world: AnyWorld, connection: Connection): void {
  if (connection.isInitiatorOpen || connection.isAcceptorOpen) return;
  if (isWaiting(connection.heldForAcceptor) || isWaiting(connection.heldForInitiator)) return;
  world.network.removeConnection(connection);
}

const isWaiting = (held: Backlog<PendingEvent>): boolean => held.length > 0 && held !== LOST_SEGMENTS;
