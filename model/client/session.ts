/**
 * The session client of stories, programs and the shell. It keeps one session across connections (`failover.ts`): it pings, and sends its
 * credentials and watches again. The state is plain data; a driver supplies input and output.
 *
 * Source: `ClientCnxn.SendThread.primeConnection`, `onConnected`, `readResponse`.
 */
import { assert, Backlog } from '../../sim/index.ts';
import type { ClientRules } from '../configuration/clientRules.ts';
import type { Reply } from '../znodes/requests/reply.ts';
import type { Request, RequestType } from '../znodes/requests/request.ts';
import type { ConnectRequest } from '../server/sessions/connecting.ts';
import type { SessionMessage } from '../server/sessions/messages.ts';
import type { WatchEvent } from '../znodes/watches/watches.ts';
import { xids } from '../znodes/wire/opcode.ts';
import {
  connect,
  connectTimeoutUs,
  disconnect,
  expectReply,
  expireLater,
  type Failover,
  pausesBeforeRetry,
  type Pending,
  pingLater,
  retry,
  type Transport,
} from './failover.ts';
import type { ClientTimer } from './policy.ts';
import {
  noWatchers,
  rearming,
  type Removal,
  removeWatchers,
  type Watchers,
  watchersAfter,
  watchersAfterEvent,
} from './watchers.ts';
import { isHousekeeping } from './outcomes/replies.ts';

export interface Handle extends Failover<Request> {
  readonly rules: ClientRules;
  session: ConnectRequest['session'];
  /** Its server has no leader. */
  isReadOnly: boolean;
  /** Until a server with a leader has accepted it, it asks each server for a new session. */
  hasSeenWritable: boolean;
  /** Not sent yet. */
  queue: Backlog<Pending<Request>>;
  watchers: Watchers;
  /** The `auth` requests so far. A server forgets them with the connection. */
  credentials: readonly Request[];
  end: SessionEnd | null;
}

type Waits = Pending<Request>['waits'];
type SessionEnd = 'expired' | 'closed' | 'authFailed';
export type SessionChange = 'connected' | 'disconnected' | SessionEnd;
type MessageOf<Type> = Extract<SessionMessage, { readonly type: Type }>;

/** The transport, and the application that receives the results. */
export interface SessionDriver {
  readonly transport: Transport;
  send(connection: number, message: MessageOf<'openSession' | 'ask'>): void;
  answered(pending: Pending<Request>, reply: Reply): void;
  lost(pending: Pending<Request>): void;
  changed(state: SessionChange): void;
  watchFired(event: WatchEvent): void;
  watchRemoved?(type: Removal, path: string): void;
}

export const newHandle = (server: number, timeoutMs: number, rules: ClientRules): Handle => ({
  rules,
  isReadOnly: false,
  hasSeenWritable: false,
  server,
  connection: null,
  isConnected: false,
  timeoutMs,
  lastZxid: 0,
  unanswered: Backlog.empty(),
  nextXid: 1,
  tries: 0,
  session: null,
  queue: Backlog.empty(),
  watchers: noWatchers,
  credentials: [],
  end: null,
});

/** Connects for the first time. */
export function begin(self: Handle, { transport }: SessionDriver): void {
  connect(self, transport);
  if (self.rules.expires === 'always') expireLater(self, transport);
}

/** Sends a request now, or when a server has accepted the session. */
export function submit(self: Handle, request: Request, driver: SessionDriver, waits?: Waits): void {
  if (request.type === 'auth') self.credentials = [...self.credentials, request];
  if (self.isConnected) return send(self, request, driver);
  const xid = driver.transport.policy.xids === 'wire' ? takeXid(self, request, driver) : 0;
  self.queue = self.queue.push({ xid, request, ...(waits && { waits }) });
}

const reservedXids: Partial<Record<RequestType, number>> = { ...xids, setWatches2: xids.setWatches };

const takeXid = (self: Handle, { type }: Request, { transport }: SessionDriver): number =>
  (transport.policy.xids === 'wire' ? reservedXids[type] : undefined) ?? self.nextXid++;

function send(self: Handle, request: Request, driver: SessionDriver, givenXid = 0): void {
  if (self.connection === null) return;
  const xid = givenXid === 0 ? takeXid(self, request, driver) : givenXid;
  self.unanswered = self.unanswered.push({ xid, request });
  driver.send(self.connection, { type: 'ask', xid, request });
  pingLater(self, driver.transport);
}

export function onConnected(self: Handle, driver: SessionDriver): void {
  const { lastZxid: lastZxidSeen, timeoutMs, connection } = self;
  const { transport } = driver;
  if (connection === null) return;
  const asked = { lastZxidSeen, timeoutMs, session: self.hasSeenWritable ? self.session : null };
  driver.send(connection, {
    type: 'openSession',
    asked: self.rules.acceptsReadOnly ? { ...asked, readOnly: true } : asked,
  });
  if (transport.policy.connectTimerFrom === 'handshake')
    transport.setTimer('silence', connectTimeoutUs(self, transport));
}

export function onTimer(self: Handle, timer: ClientTimer, driver: SessionDriver): void {
  if (timer === 'retry') connect(self, driver.transport);
  else if (timer === 'ping') send(self, { type: 'ping' }, driver);
  else if (timer === 'expiry') endSession(self, 'expired', driver, 'first');
  else onLost(self, driver);
}

export function onMessage(self: Handle, message: SessionMessage, driver: SessionDriver): void {
  // A read-only server without local sessions answers the handshake as if it were a request.
  if (!self.isConnected && message.type === 'answer') return onLost(self, driver);
  hear(self, driver);
  switch (message.type) {
    case 'sessionOpened':
      return message.session === null
        ? endSession(self, 'expired', driver, 'again')
        : onOpened(self, message, driver);
    case 'watchEvent':
      // Its zxid does not count as seen: the other events of the transaction may still be on their way.
      self.watchers = watchersAfterEvent(self.watchers, message.event);
      return driver.watchFired(message.event);
    case 'answer':
      return onReply(self, message, driver);
    default:
      return assert(false, 'servers answer, and clients ask');
  }
}

function hear(self: Handle, { transport }: SessionDriver): void {
  expectReply(self, transport);
  if (self.rules.expires !== 'never') expireLater(self, transport);
}

function onOpened(self: Handle, opened: MessageOf<'sessionOpened'>, driver: SessionDriver): void {
  const queue = self.queue.toJSON();
  self.queue = Backlog.empty();
  self.session = opened.session;
  self.timeoutMs = opened.timeoutMs;
  self.isConnected = true;
  self.isReadOnly = opened.readOnly === true;
  self.hasSeenWritable ||= !self.isReadOnly;
  self.tries = 0;
  driver.changed('connected');
  hear(self, driver);
  for (const auth of self.credentials)
    if (!queue.some(({ request }) => request === auth)) send(self, auth, driver);
  const watches = rearming(self.watchers, self.lastZxid);
  if (watches.length === 0) pingLater(self, driver.transport);
  for (const batch of watches) send(self, batch, driver);
  for (const { xid, request } of queue) send(self, request, driver, xid);
}

/** Usually the oldest. The reply to `auth` and the refusal of an unknown request overtake those that wait for a commit. */
export function pendingWith({ unanswered }: Handle, xid: number): Pending<Request> | undefined {
  const oldest = unanswered.first();
  return oldest?.xid === xid ? oldest : unanswered.toJSON().find((pending) => pending.xid === xid);
}

function onReply(self: Handle, { xid, reply }: MessageOf<'answer'>, driver: SessionDriver): void {
  const { unanswered } = self;
  const isInOrder = unanswered.first()?.xid === xid;
  if (!isInOrder && driver.transport.policy.xids === 'sequential') {
    assert(reply.error === 'UNIMPLEMENTED', 'answers come in the order of the requests');
    return onLost(self, driver); // "Xid out of order".
  }
  const pending = pendingWith(self, xid);
  if (pending === undefined) return;
  const { request } = pending;
  self.unanswered = isInOrder ? unanswered.rest() : unanswered.filter((other) => other !== pending);
  self.watchers = watchersAfter(self.watchers, pending, reply.error);
  if (xid > 0 && request.type !== 'ping') self.lastZxid = Math.max(self.lastZxid, reply.zxid);
  if (request.type === 'removeWatches' && reply.error === 'OK')
    forgetWatches(self, request.path, request.kind, driver);
  if (!isHousekeeping(request)) driver.answered(pending, reply);
  if (request.type === 'auth' && reply.error !== 'OK') endSession(self, 'authFailed', driver);
}

/** @param kind - As in `removeWatches`. */
export function forgetWatches(self: Handle, path: string, kind: number, driver: SessionDriver): void {
  const { left, removed } = removeWatchers(self.watchers, path, kind);
  self.watchers = left;
  for (const type of removed) driver.watchRemoved?.(type, path);
}

/** The server has refused or closed the connection, or is silent. Only queued requests with `waits` outlast a pause. */
export function onLost(self: Handle, driver: SessionDriver): void {
  const { transport } = driver;
  // `retry` counts it as try 0, the last of the round before.
  if (self.isConnected && transport.policy.lossEndsRound) self.tries = -1;
  leave(self, driver);
  if (pausesBeforeRetry(self, transport)) dropQueue(self, driver, 'first');
  retry(self, transport);
}

/** Continues the session with another server, at once. */
export function moveTo(self: Handle, server: number, driver: SessionDriver): void {
  if (self.connection !== null) {
    leave(self, driver);
    dropQueue(self, driver, 'again');
  }
  self.server = server;
  self.tries = 0;
  connect(self, driver.transport);
}

export function endSession(self: Handle, end: SessionEnd, driver: SessionDriver, keeps?: Waits): void {
  self.end = end;
  driver.transport.cancelTimer('retry');
  if (self.rules.expires !== 'never') driver.transport.cancelTimer('expiry');
  leave(self, driver);
  dropQueue(self, driver, keeps);
  driver.changed(end);
}

function leave(self: Handle, driver: SessionDriver): void {
  const { isConnected } = self;
  for (const pending of disconnect(self, driver.transport).toJSON())
    if (!isHousekeeping(pending.request)) driver.lost(pending);
  if (isConnected && self.end === null) driver.changed('disconnected');
}

/** @param keeps - `first`: each request that waits for any server stays. `again`: only those that a server has already failed. */
export function dropQueue(self: Handle, driver: SessionDriver, keeps?: Waits): void {
  const { queue } = self;
  self.queue = Backlog.empty();
  for (const pending of queue.toJSON())
    if (keeps === undefined || (pending.waits !== keeps && pending.waits !== 'again')) driver.lost(pending);
    else self.queue = self.queue.push({ ...pending, waits: 'again' });
}
