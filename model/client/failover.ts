/**
 * How every client connects, how long it waits for a server, and when it tries the next one. Requests are never sent twice.
 *
 * Source: `ClientCnxn.SendThread.run`, `startConnect`, `cleanup`; `StaticHostProvider.next`.
 */
import { Backlog } from '../../sim/index.ts';
import type { Zxid } from '../zxid.ts';
import type { ClientPolicy, ClientTimer } from './policy.ts';

export interface Pending<Request> {
  /** 0 until it has a number. */
  readonly xid: number;
  readonly request: Request;
  /** Of an unsent request that waits for any server. `again`: a server has already failed it. */
  readonly waits?: 'first' | 'again';
}

/** Rules assign to these fields; what a field holds is replaced, never edited. */
export interface Failover<Request = unknown> {
  /** The server of the current or last connection; during a pause, of the next one. */
  server: number;
  connection: number | null;
  isConnected: boolean;
  /** The session timeout: as requested, until a server has chosen one. */
  timeoutMs: number;
  /** The highest zxid in a reply. A server that is behind it refuses the client. */
  lastZxid: Zxid;
  /** Sent and not answered, oldest first. */
  unanswered: Backlog<Pending<Request>>;
  nextXid: number;
  /** Failed tries since a server last accepted the client. */
  tries: number;
}

/** Connections, timers and random numbers. Results arrive later, never during a call. */
export interface Transport {
  readonly policy: ClientPolicy;
  readonly servers: readonly number[];
  /** @returns The number of the new connection. */
  dial(server: number, timeoutUs: number): number;
  close(connection: number): void;
  /** Replaces a timer of that name. */
  setTimer(timer: ClientTimer, us: number): void;
  cancelTimer(timer: ClientTimer): void;
  /** @returns An integer below `bound`. Only a policy with jitter needs it. */
  random?(bound: number): number;
}

function roundedUs(us: number, { policy: { resolutionUs } }: Transport): number {
  return Math.max(1, Math.floor(us / resolutionUs)) * resolutionUs;
}

/** Each server has its share of the session timeout to accept the client. */
export const connectTimeoutUs = ({ timeoutMs }: Failover, transport: Transport): number =>
  roundedUs((timeoutMs * 1_000) / transport.servers.length, transport);

/** A server may be silent for two thirds of the timeout. The last third is left to find another. */
export const expectReply = ({ timeoutMs }: Failover, transport: Transport): void =>
  transport.setTimer('silence', roundedUs((timeoutMs * 2_000) / 3, transport));

/** Each request keeps the session alive; after a third of the timeout without one, the client pings. */
export const pingLater = ({ timeoutMs }: Failover, transport: Transport): void =>
  transport.setTimer('ping', roundedUs((timeoutMs * 1_000) / 3, transport));

/** After a third of the timeout more, the leader has probably expired the session. Source: `ClientCnxn.expirationTimeout`. */
export const expireLater = ({ timeoutMs }: Failover, transport: Transport): void =>
  transport.setTimer('expiry', roundedUs((timeoutMs * 4_000) / 3, transport));

export function connect(self: Failover, transport: Transport): void {
  const timeoutUs = connectTimeoutUs(self, transport);
  transport.cancelTimer('retry');
  self.connection = transport.dial(self.server, timeoutUs);
  if (transport.policy.connectTimerFrom === 'dial') transport.setTimer('silence', timeoutUs);
}

/** @returns The requests that are lost. Each may have been executed, or may still be. */
export function disconnect<Request>(
  self: Failover<Request>,
  transport: Transport,
): Backlog<Pending<Request>> {
  const { connection, unanswered } = self;
  if (connection !== null) transport.close(connection);
  transport.cancelTimer('ping');
  transport.cancelTimer('silence');
  self.connection = null;
  self.isConnected = false;
  self.unanswered = Backlog.empty();
  return unanswered;
}

export const nextServer = (server: number, servers: readonly number[]): number =>
  servers[(servers.indexOf(server) + 1) % servers.length] ?? server;

const endsRound = ({ tries }: Failover, { servers }: Transport): boolean =>
  (tries + 1) % servers.length === 0;

export const pausesBeforeRetry = (self: Failover, transport: Transport): boolean =>
  transport.policy.jitterMs > 0 || endsRound(self, transport);

/** Tries the next server. The random pause keeps many clients from arriving at once. */
export function retry(self: Failover, transport: Transport): void {
  const { jitterMs, roundPauseMs } = transport.policy;
  const pauses = pausesBeforeRetry(self, transport);
  const pauseMs = (transport.random?.(jitterMs) ?? 0) + (endsRound(self, transport) ? roundPauseMs : 0);
  self.server = nextServer(self.server, transport.servers);
  self.tries++;
  if (pauses) transport.setTimer('retry', pauseMs * 1_000);
  else connect(self, transport);
}
