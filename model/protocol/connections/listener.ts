/**
 * The listener handles accepted connections one after the other, each as soon as its handshake is read. A dialler that sends nothing
 * blocks all others until the read times out.
 *
 * Source: `QuorumCnxManager.Listener`, `receiveConnection`, `handleConnection`.
 */
import { assert, type ConnectionId } from '../../../sim/index.ts';
import type { ZabMessage } from '../../server/message.ts';
import type { AcceptedConnection, Server } from '../../server/server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { dialBack } from './dial.ts';
import { isDialling } from './dialInTurn.ts';
import { addToRecvQueue } from './recvQueue.ts';
import { finishWorkers, onConnectionClosed, startWorkers } from './workers.ts';
import { mapped } from '../../../sim/data/mapped.ts';

export function onAccepted(self: Server, connection: ConnectionId, peer: number, out: ZabOutbox): void {
  self.accepted = [...self.accepted, { connection, peer, unread: [], isClosed: false }];
  if (self.accepted.length === 1 && !isDialling(self, 'listener')) armHandshakeTimer(self, out);
}

export const isAccepted = (self: Server, connection: ConnectionId): boolean =>
  self.accepted.some((accepted) => accepted.connection === connection);

/** Data for a connection that is not handled yet stays in its socket. */
export function onUnread(self: Server, connection: ConnectionId, message: ZabMessage, out: ZabOutbox): void {
  const index = self.accepted.findIndex((accepted) => accepted.connection === connection);
  const { peer, unread, isClosed } = self.accepted[index] as AcceptedConnection;
  const changed = self.accepted.slice();
  changed[index] = { connection, peer, unread: [...unread, message], isClosed };
  self.accepted = changed;
  if (self.accepted[0]?.connection === connection) handleAccepted(self, out);
}

/** The peer's end closed before we handled it; what it sent before is still read. */
export function onAcceptedClosed(self: Server, connection: ConnectionId, out: ZabOutbox): void {
  self.accepted = mapped(self.accepted, (accepted) =>
    accepted.connection === connection ? { ...accepted, isClosed: true } : accepted,
  );
  if (self.accepted[0]?.connection === connection) handleAccepted(self, out);
}

/** The socket's read time-out, `quorumCnxnTimeoutMs`: by default syncLimit ticks. */
export function onHandshakeTimeout(self: Server, out: ZabOutbox): void {
  const [silent, ...others] = self.accepted;
  assert(silent !== undefined, 'only a connection that was accepted is read');
  out.close(silent.connection);
  out.observe({ kind: 'handshakeTimedOut', peer: silent.peer });
  self.accepted = others;
  handleAccepted(self, out);
}

/** Handles all that can be, up to the first connection whose handshake is still on its way. */
export function handleAccepted(self: Server, out: ZabOutbox): void {
  for (;;) {
    if (isDialling(self, 'listener')) return out.cancelTimer('handshake');
    const oldest = self.accepted.at(0);
    if (oldest === undefined) return out.cancelTimer('handshake');
    if (oldest.unread.length === 0 && !oldest.isClosed) return armHandshakeTimer(self, out);
    self.accepted = self.accepted.slice(1);
    if (oldest.unread.length === 0) out.close(oldest.connection);
    else handleConnection(self, oldest, out);
  }
}

/**
 * A smaller sid lost the challenge: its dial ends whatever connection there was, and is answered by a dial back. A larger sid's
 * connection takes the place of any other; it is in use already, for the other side has not waited for us.
 */
function handleConnection(
  self: Server,
  { connection, unread, isClosed }: AcceptedConnection,
  out: ZabOutbox,
): void {
  const [handshake, ...messages] = unread;
  assert(handshake?.type === 'handshake', 'the first message on a connection is its handshake');
  // 3.4.5 takes the version for the id of an unknown server, and hangs up (ZOOKEEPER-1633).
  if (self.release.handshake === 'id' && handshake.protocolVersion < 0) return out.close(connection);
  const peer = handshake.sid;
  assert(peer !== self.id, 'no server dials itself: its messages to itself take the loopback');
  if (peer < self.id && !isOn(self.config, 'keep-every-connection')) {
    finishWorkers(self, peer, 'challenged', out);
    out.close(connection);
    out.observe({ kind: 'challengeWon', peer });
    dialBack(self, handshake, out);
    return;
  }
  startWorkers(self, { connection, peer, dialledBy: peer }, out);
  for (const message of messages) {
    assert(message.type === 'notification', 'a connection has one handshake');
    addToRecvQueue(self, peer, message, out);
  }
  if (isClosed) onConnectionClosed(self, connection, peer, 'closed', out);
}

function armHandshakeTimer(self: Server, out: ZabOutbox): void {
  out.setTimer('handshake', self.config.tickTime * self.config.syncLimit * 1_000);
}
