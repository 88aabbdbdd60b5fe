/**
 * Clients with sessions, at the port of their server.
 *
 * Source: `ZooKeeperServer.processConnectRequest`, `reopenSession`, `finishSessionInit`, `processPacket`; `LearnerZooKeeperServer`,
 * `Leader.revalidateSession`.
 */
import type { ConnectionId } from '../../sim/index.ts';
import { changeClient, dropClient, submit, takeSessionId } from './connection.ts';
import type { PacketOf } from '../message.ts';
import { servesClients } from '../processors/serving.ts';
import { authenticate } from '../requests/authentication.ts';
import { identityOfAddress } from '../requests/identity.ts';
import { requestBytes } from '../requests/frameBytes.ts';
import { type Answer, answer, refusal, unimplemented } from '../requests/reply.ts';
import type { AuthRequest } from '../requests/request.ts';
import type { ClientConnection, Server } from '../server.ts';
import type { SessionId } from '../tree/znode.ts';
import { isOn } from '../variants.ts';
import type { ZabOutbox } from '../vocabulary.ts';
import { decideConnect, negotiatedTimeout } from './connecting.ts';
import { isLocal, keepsSessions, openLocally, submitLocal, touchLocally } from './localSessions.ts';
import type { SessionMessage } from './messages.ts';
import { elapsedMs, setService, settingsOf, trackerOf } from './serviceState.ts';
import { passwordOf } from './sessionId.ts';
import { touch, withOwner } from './sessionTracker.ts';

type MessageOf<Type extends SessionMessage['type']> = Extract<SessionMessage, { readonly type: Type }>;

/** Each client has an address of its own. */
const addressOf = (client: number): string => `10.0.${client >> 8}.${client & 255}`;

export function onOpenSession(
  self: Server,
  client: ClientConnection,
  { asked }: MessageOf<'openSession'>,
  out: ZabOutbox,
): void {
  const { isReadOnly } = self.service;
  if (isReadOnly && asked.readOnly !== true) return dropClient(self, client, out);
  const zxid = self.database.lastProcessedZxid;
  const isBlind = isOn(self.config, 'ignore-zxid-seen');
  const seen = isBlind ? { ...asked, lastZxidSeen: 0 } : asked;
  const decision = servesClients(self) || isReadOnly ? decideConnect(seen, zxid) : 'close';
  if (decision === 'close') {
    const { lastZxidSeen } = asked;
    if (lastZxidSeen > zxid) out.observe({ kind: 'clientAhead', client: client.client, lastZxidSeen, zxid });
    return dropClient(self, client, out);
  }
  const { tickTime: tickMs, minSessionTimeout: minMs, maxSessionTimeout: maxMs } = self.config;
  const timeoutMs = negotiatedTimeout(asked.timeoutMs, { tickMs, minMs, maxMs });
  const holder = {
    timeoutMs,
    ids: [identityOfAddress(self.config.service.clientAddress ?? addressOf(client.client))],
    isOpen: false,
  };
  if (asked.session === null) {
    const session = takeSessionId(self);
    changeClient(self, client, { session, holder });
    if (!isReadOnly && keepsSessions(self)) openLocally(self, session, timeoutMs, out);
    if (isReadOnly || isLocal(self, session)) return finishOpening(self, client.connection, 'open', out);
    const request = { type: 'createSession', timeoutMs } as const;
    const { connection } = client;
    const operation = { type: 'service', request, ids: [], refused: null, connection } as const;
    return submit(self, { session, cxid: 0, operation }, out);
  }
  const session = asked.session.id;
  // The client has left this connection, whether or not the server has noticed.
  for (const other of self.clients) if (other.session === session) dropClient(self, other, out);
  changeClient(self, client, { session, holder });
  // Only a leader knows which sessions are open: without one, a password that fits is enough.
  if (decision === 'expired' || isReadOnly)
    finishOpening(self, client.connection, decision === 'expired' ? 'expired' : 'open', out);
  else revalidate(self, client.connection, session, timeoutMs, out);
}

/** Only the leader knows whether a session is still open; from now on it is this server's. */
function revalidate(
  self: Server,
  connection: ConnectionId,
  session: SessionId,
  timeoutMs: number,
  out: ZabOutbox,
): void {
  const { role } = self;
  if (touchLocally(self, session, timeoutMs)) return finishOpening(self, connection, 'open', out);
  if (role.kind === 'following' || role.kind === 'observing') {
    if (role.connection !== null) out.send(role.connection, { type: 'revalidate', session, timeoutMs });
    return;
  }
  finishOpening(self, connection, reopen(self, session, timeoutMs, self.id, out) ? 'open' : 'expired', out);
}

/** @returns Whether the session is open; then requests count only if they come from this server. */
export function reopen(
  self: Server,
  session: SessionId,
  timeoutMs: number,
  server: number,
  out: ZabOutbox,
): boolean {
  const touched = touch(trackerOf(self, out), session, timeoutMs, elapsedMs(self));
  if (touched === null) return isOn(self.config, 'ended-session-resumes');
  setService(self, { tracker: withOwner(touched, session, server) });
  return true;
}

/** The leader has answered. */
export function onRevalidated(
  self: Server,
  { session, isValid }: PacketOf<'revalidated'>,
  out: ZabOutbox,
): void {
  const waiting = self.clients.find((other) => other.session === session && other.holder?.isOpen === false);
  if (waiting !== undefined) finishOpening(self, waiting.connection, isValid ? 'open' : 'expired', out);
}

export function finishOpening(
  self: Server,
  connection: ConnectionId,
  outcome: 'open' | 'expired',
  out: ZabOutbox,
): void {
  const client = self.clients.find((other) => other.connection === connection);
  if (client?.session === undefined || client.session === null || client.holder === null) return;
  const { session: id, holder } = client;
  if (outcome === 'expired') {
    out.send(connection, { type: 'sessionOpened', session: null, timeoutMs: 0 });
    return dropClient(self, client, out);
  }
  changeClient(self, client, { holder: { ...holder, isOpen: true } });
  const session = { id, password: passwordOf(id) };
  const { isReadOnly } = self.service;
  const opened = { type: 'sessionOpened', session, timeoutMs: holder.timeoutMs } as const;
  out.send(connection, isReadOnly ? { ...opened, readOnly: true } : opened);
}

export function onAsk(
  self: Server,
  client: ClientConnection,
  { xid, request }: MessageOf<'ask'>,
  out: ZabOutbox,
): void {
  const { session, holder, connection } = client;
  if (session === null || holder?.isOpen !== true) return dropClient(self, client, out);
  const settings = settingsOf(self);
  // A client that sends too much is disconnected without an answer.
  if (requestBytes(request) > settings.frameBytesMax) return dropClient(self, client, out);
  const unknown = unimplemented(request.type, settings.rules);
  if (unknown !== null) return sendAnswer(self, client, xid, unknown, out);
  if (request.type === 'auth') return onAuth(self, client, xid, request, out);
  if (request.type === 'sasl')
    return sendAnswer(self, client, xid, { ...refusal(0, 'AUTHFAILED'), closes: true }, out);
  if (!hear(self, session, holder.timeoutMs, out)) return;
  const operation = { type: 'service', request, ids: holder.ids, refused: null, connection } as const;
  const submitted = { session, cxid: xid, operation };
  if (isLocal(self, session)) submitLocal(self, submitted, operation, out);
  else submit(self, submitted, out);
}

function onAuth(
  self: Server,
  client: ClientConnection,
  xid: number,
  request: AuthRequest,
  out: ZabOutbox,
): void {
  if (client.holder === null) return;
  const ids = authenticate(client.holder.ids, request, settingsOf(self));
  if (ids !== null) changeClient(self, client, { holder: { ...client.holder, ids } });
  const given = ids === null ? { ...refusal(0, 'AUTHFAILED'), closes: true } : answer(0);
  sendAnswer(self, client, xid, given, out);
}

/** @returns Whether the request continues. A leader drops those of sessions that it does not know or that end; a learner cannot tell. */
function hear(self: Server, session: SessionId, timeoutMs: number, out: ZabOutbox): boolean {
  const { role } = self;
  if (touchLocally(self, session, timeoutMs)) return true;
  if (role.kind === 'following' || role.kind === 'observing') {
    const touched = self.service.touched.set(session, timeoutMs);
    if (touched !== self.service.touched) setService(self, { touched });
    if (!isOn(self.config, 'learners-expire')) return true;
  }
  const tracker = touch(trackerOf(self, out), session, timeoutMs, elapsedMs(self));
  if (tracker !== null) setService(self, { tracker });
  return tracker !== null;
}

export function sendAnswer(
  self: Server,
  client: ClientConnection,
  xid: number,
  { reply, closes }: Answer,
  out: ZabOutbox,
): void {
  if (reply !== null) out.send(client.connection, { type: 'answer', xid, reply });
  if (closes) dropClient(self, client, out);
}
