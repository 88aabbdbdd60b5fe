/**
 * Dialling: at most one attempt in progress for each peer, without retries. The next attempt comes with the next message or the next
 * `connectAll`, so at the pace of the election's back-off.
 *
 * Source: `QuorumCnxManager.connectOne`, `connectAll`, `initiateConnectionAsync`, `startConnection`.
 */
import { assert, type ConnectionId } from '../../../sim/index.ts';
import type { Handshake } from '../../server/message.ts';
import { ELECTION_PORT } from '../../configuration/ports.ts';
import { canReach, type Dialler, type Server } from '../../server/server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { dialInTurn, endTurn } from './dialInTurn.ts';
import { findLink, linkTo, setLink } from './link.ts';
import { startWorkers } from './workers.ts';

/** `QuorumCnxManager.PROTOCOL_VERSION_V1`. */
const ELECTION_PROTOCOL_VERSION = -65_536;

/**
 * A thread needs a connection to a peer. A server that the own `zoo.cfg` does not list has no address ("Invalid server id"), and an address
 * that leads back to this server connects it to no other.
 */
export function connectOne(self: Server, peer: number, dialler: Dialler, out: ZabOutbox): void {
  if (canReach(self, peer)) dial(self, peer, dialler, out);
}

/** Dials a server at the address that it has named itself, listed or not. */
export function dialBack(self: Server, { sid, hidesAddress }: Handshake, out: ZabOutbox): void {
  const { usesNamedAddress, skipsWildcards } = self.release;
  if (hidesAddress === true && usesNamedAddress && !skipsWildcards) return; // It dials 0.0.0.0, which is itself.
  if (hidesAddress === true || !usesNamedAddress) connectOne(self, sid, 'listener', out);
  else dial(self, sid, 'listener', out);
}

/** Old releases dial in the thread that needs the connection; newer ones start a thread for each dial. */
function dial(self: Server, peer: number, dialler: Dialler, out: ZabOutbox): void {
  if (self.release.dialBlocks === 'nothing') dialNow(self, peer, out);
  else dialInTurn(self, { peer, dialler }, (next) => dialNow(self, next, out), out);
}

/** @returns False if there is a connection, or a dial in progress. */
function dialNow(self: Server, peer: number, out: ZabOutbox): boolean {
  const link = linkTo(self, peer);
  if (link.connection !== null) return false; // Connected, or so it seems.
  if (link.dialing !== null) return false;
  if (self.release.looksUpNames === 'beforeDial') out.resolve(peer);
  const dialing = out.open(peer, ELECTION_PORT, self.config.cnxTimeout * 1_000);
  const { sid, connection, isFresh, hasQueue, queued, lastSent } = link;
  setLink(self, { sid, connection, isFresh, dialing, hasQueue, queued, lastSent });
  return true;
}

/** Dials each server that a message was ever queued for. */
export function connectAll(self: Server, out: ZabOutbox): void {
  for (const { sid, hasQueue } of self.links) if (hasQueue) connectOne(self, sid, 'main', out);
}

/**
 * We dialled and got through. The surviving connection is always the one dialled by the larger sid: if that is not us, our dial
 * was only a wake-up call.
 */
export function onConnected(self: Server, connection: ConnectionId, peer: number, out: ZabOutbox): void {
  assert(findLink(self, peer)?.dialing === connection, 'only a dial in progress gets through');
  endDial(self, peer);
  out.send(connection, {
    type: 'handshake',
    protocolVersion: self.release.handshake === 'sendsVersion' ? ELECTION_PROTOCOL_VERSION : 0,
    sid: self.id,
    ...(self.config.hidesAddress ? { hidesAddress: true } : {}),
  });
  if (peer > self.id && !isOn(self.config, 'keep-every-connection')) {
    out.close(connection);
    out.observe({ kind: 'challengeLost', peer });
  } else startWorkers(self, { connection, peer, dialledBy: self.id }, out);
  dialEnded(self, out);
}

/** "Cannot open channel": the attempt is dropped. */
export function onRefused(self: Server, connection: ConnectionId, peer: number, out: ZabOutbox): void {
  assert(findLink(self, peer)?.dialing === connection, 'only a dial in progress fails');
  if (self.release.looksUpNames === 'afterFailure') out.resolve(peer);
  endDial(self, peer);
  dialEnded(self, out);
}

/** In old releases a thread has waited for it. */
function dialEnded(self: Server, out: ZabOutbox): void {
  if (self.turnsToDial.length > 0) endTurn(self, (next) => dialNow(self, next, out), out);
}

function endDial(self: Server, peer: number): void {
  const { sid, connection, isFresh, hasQueue, queued, lastSent } = linkTo(self, peer);
  setLink(self, { sid, connection, isFresh, dialing: null, hasQueue, queued, lastSent });
}
