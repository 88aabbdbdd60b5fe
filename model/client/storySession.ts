/**
 * What a handle does with what it hears, and when it hears nothing.
 *
 * Source: `ClientCnxn.SendThread.run`, `onConnected`, `readResponse`, `cleanup`; `StaticHostProvider.next`.
 */
import { assert, Backlog, type ConnectionId, type Input } from '../../sim/index.ts';
import type { Client } from './clientState.ts';
import type { AskCommand } from './command.ts';
import { CLIENT_PORT } from '../ports.ts';
import type { Request } from '../requests/request.ts';
import type { ZabOutbox, ZabVocabulary } from '../vocabulary.ts';
import { type Asked, type Handle, handleWith, newHandle } from './session.ts';
import type { SessionMessage } from '../sessions/messages.ts';
import { rearming, watchersAfter, watchersAfterEvent } from './watchers.ts';

const PING = 'clientPing';
const SILENCE = 'clientSilence';
const RETRY = 'clientRetry';

/** A story's request. It names the server to use; while the session lives, another server than the last makes the client move. */
export function onAskCommand(self: Client, command: AskCommand, server: number, out: ZabOutbox): void {
  if (self.handle === null) {
    if (command.requests[0]?.type === 'closeSession') return; // Nothing to close.
    out.draw(1);
    self.handle = newHandle(server === 0 ? (self.servers[0] ?? 0) : server, command.timeoutMs);
    connect(self, out);
  } else if (server !== 0 && server !== self.handle.server) {
    leave(self, out);
    change(self, { server, tries: 0 });
    connect(self, out);
  }
  let { queue } = handleOf(self);
  for (const request of command.requests) queue = queue.push({ xid: 0, request });
  change(self, { queue });
  flush(self, out);
}

function handleOf({ handle }: Client): Handle {
  assert(handle !== null, 'a client that has asked for znodes has a handle');
  return handle;
}

function change(self: Client, changes: Partial<Handle>): void {
  self.handle = handleWith(handleOf(self), changes);
}

/** Each server has its share of the timeout to accept a connection, and to answer the first packet. */
const connectUs = (self: Client): number =>
  Math.max(1, Math.floor(handleOf(self).timeoutMs / Math.max(1, self.servers.length))) * 1_000;

function connect(self: Client, out: ZabOutbox): void {
  out.cancelTimer(RETRY);
  change(self, {
    connection: out.open(handleOf(self).server, CLIENT_PORT, connectUs(self)),
    isConnected: false,
  });
}

export const ownsConnection = ({ handle }: Client, connection: ConnectionId): boolean =>
  handle !== null && handle.connection === connection;

export function onHandleInput(self: Client, input: Input<ZabVocabulary>, out: ZabOutbox): void {
  switch (input.kind) {
    case 'connected': {
      const { lastZxid: lastZxidSeen, timeoutMs, session, connection } = handleOf(self);
      if (connection === null) return;
      out.send(connection, { type: 'openSession', asked: { lastZxidSeen, timeoutMs, session } });
      return out.setTimer(SILENCE, connectUs(self));
    }
    case 'refused':
    case 'closed':
      return onLost(self, out);
    case 'message':
      return onAnswer(self, input.message as SessionMessage, out);
    case 'timer':
      return onTimer(self, input.timer, out);
    default:
      return assert(false, 'a handle has connections and timers, and nothing else');
  }
}

function onTimer(self: Client, timer: string, out: ZabOutbox): void {
  if (self.handle === null) return;
  if (timer === RETRY) return connect(self, out);
  if (timer === PING) return send(self, { xid: 0, request: { type: 'ping' } }, out);
  // Two thirds of the timeout without a word: there is a third left to find another server.
  leave(self, out);
  retry(self, out);
}

/** The server has closed the connection, or never opened it. */
function onLost(self: Client, out: ZabOutbox): void {
  leave(self, out);
  retry(self, out);
}

/** Whatever was asked and not answered is lost: it may have been done, or may still be. */
function leave(self: Client, out: ZabOutbox): void {
  const { connection, isConnected, server, session, timeoutMs, unanswered, queue } = handleOf(self);
  if (connection === null) return;
  out.close(connection);
  out.cancelTimer(PING);
  out.cancelTimer(SILENCE);
  for (const { xid, request } of [...unanswered.toJSON(), ...queue.toJSON()])
    if (!isOwn(request)) out.observe({ kind: 'requestLost', server, xid, request });
  change(self, { connection: null, isConnected: false, unanswered: Backlog.empty(), queue: Backlog.empty() });
  if (isConnected)
    out.observe({
      kind: 'sessionChanged',
      state: 'disconnected',
      server,
      session: session?.id ?? null,
      timeoutMs,
    });
}

/** What a client asks by itself, without a command. */
const isOwn = ({ type }: Request): boolean =>
  type === 'ping' || type === 'setWatches' || type === 'setWatches2';

/** The next server, after a moment that keeps many clients from coming at once; after all of them, a second more. */
function retry(self: Client, out: ZabOutbox): void {
  const { server, tries } = handleOf(self);
  const { servers } = self;
  const next = servers[(servers.indexOf(server) + 1) % servers.length] ?? server;
  const hasTriedAll = (tries + 1) % Math.max(1, servers.length) === 0;
  change(self, { server: next, tries: tries + 1 });
  const delayMs = Math.floor((self.randomWord / 4_294_967_296) * 1_000) + (hasTriedAll ? 1_000 : 0);
  out.draw(1);
  out.setTimer(RETRY, delayMs * 1_000);
}

function onAnswer(self: Client, message: SessionMessage, out: ZabOutbox): void {
  armSilence(self, out);
  const { server, lastZxid, unanswered, watchers } = handleOf(self);
  switch (message.type) {
    case 'sessionOpened':
      return message.session === null ? end(self, 'expired', out) : onOpened(self, message, out);
    case 'watchEvent':
      change(self, { watchers: watchersAfterEvent(watchers, message.event) });
      return out.observe({ kind: 'watchFired', server, event: message.event });
    case 'answer': {
      const { xid, reply } = message;
      const oldest = unanswered.first();
      // The refusal of an unknown request overtakes other answers: "Xid out of order" (`ClientCnxn.readResponse`).
      if (oldest?.xid !== xid && reply.error === 'UNIMPLEMENTED') return onLost(self, out);
      assert(oldest?.xid === xid, 'answers come in the order of the requests');
      const { request } = oldest;
      const isPing = request.type === 'ping' || request.type === 'auth';
      change(self, {
        unanswered: unanswered.rest(),
        watchers: watchersAfter(watchers, request, reply.error),
        lastZxid: isPing ? lastZxid : Math.max(lastZxid, reply.zxid),
      });
      if (!isOwn(request)) out.observe({ kind: 'requestAnswered', server, xid, request, reply });
      return request.type === 'closeSession' ? end(self, 'closed', out) : undefined;
    }
    default:
      return assert(false, 'servers answer, and clients ask');
  }
}

function onOpened(
  self: Client,
  { session, timeoutMs }: Extract<SessionMessage, { readonly type: 'sessionOpened' }>,
  out: ZabOutbox,
): void {
  change(self, { session, timeoutMs, isConnected: true, tries: 0 });
  const { server, watchers, lastZxid } = handleOf(self);
  out.observe({
    kind: 'sessionChanged',
    state: 'connected',
    server,
    session: session?.id ?? null,
    timeoutMs,
  });
  armSilence(self, out);
  const request = rearming(watchers, lastZxid);
  if (request !== null) send(self, { xid: 0, request }, out);
  else armPing(self, out);
  flush(self, out);
}

/** A handle whose session has ended is of no more use; the next request makes a new one. */
function end(self: Client, state: 'expired' | 'closed', out: ZabOutbox): void {
  const { server, session, timeoutMs } = handleOf(self);
  change(self, { isConnected: false });
  leave(self, out);
  self.handle = null;
  out.observe({ kind: 'sessionChanged', state, server, session: session?.id ?? null, timeoutMs });
}

function flush(self: Client, out: ZabOutbox): void {
  const { isConnected, queue } = handleOf(self);
  if (!isConnected || queue.length === 0) return;
  change(self, { queue: Backlog.empty() });
  for (const asked of queue.toJSON()) send(self, asked, out);
}

function send(self: Client, { request }: Asked, out: ZabOutbox): void {
  const { connection, nextXid: xid, unanswered } = handleOf(self);
  if (connection === null) return;
  change(self, { nextXid: xid + 1, unanswered: unanswered.push({ xid, request }) });
  out.send(connection, { type: 'ask', xid, request });
  armPing(self, out);
}

/** Whatever it sends keeps the session alive; after a third of the timeout without anything it pings. */
const armPing = (self: Client, out: ZabOutbox): void =>
  out.setTimer(PING, Math.floor(handleOf(self).timeoutMs / 3) * 1_000);

const armSilence = (self: Client, out: ZabOutbox): void =>
  out.setTimer(SILENCE, Math.floor((handleOf(self).timeoutMs * 2) / 3) * 1_000);
