/**
 * Sessions that only their server knows: they take no zxid, end with the role of the server, and cannot move. Before its first ephemeral znode such
 * a session becomes a global one, where the server may do that.
 *
 * Source: `UpgradeableSessionTracker`, `LearnerSessionTracker`, `QuorumZooKeeperServer.checkUpgradeSession`, `setLocalSessionFlag`.
 */
import { type ConnectionId, SharedMap } from '../../../sim/index.ts';
import { clientsOf } from './clientList.ts';
import { dropClient, submit } from './connection.ts';
import type { Request, ServiceOperation } from '../message.ts';
import { isEphemeral, type Request as ServiceRequest } from '../../znodes/requests/request.ts';
import type { Server } from '../server.ts';
import type { SessionId } from '../../znodes/tree/znode.ts';
import type { ZabOutbox } from '../vocabulary.ts';
import { elapsedMs, LOCAL_EXPIRY, setService, settingsOf, trackerOf } from './serviceState.ts';
import {
  expireSessions,
  forget,
  type SessionTracker,
  startTracking,
  touch,
  track,
  OWN,
  withOwner,
} from './sessionTracker.ts';

/** No client waits for it. */
const NO_CONNECTION: ConnectionId = 0;

/** @returns Whether new sessions stay on this server. One that runs alone has no others to keep them from. */
export const keepsSessions = ({ config, release }: Readonly<Server>): boolean =>
  config.localSessionsEnabled && !config.isStandalone && settingsOf({ config, release }).rules.localSessions;

export const isLocal = ({ service }: Readonly<Server>, session: SessionId): boolean =>
  service.local?.sessions.get(session) !== undefined;

/** @returns Whether the session's id was given out by this server. */
export const isOwnSession = ({ id }: Readonly<Server>, session: SessionId): boolean =>
  session.slice(2, -COUNT_AND_CLOCK_DIGITS) === id.toString(16);

const COUNT_AND_CLOCK_DIGITS = 14;

export function openLocally(self: Server, session: SessionId, timeoutMs: number, out: ZabOutbox): void {
  const isFirst = self.service.local === null;
  const nowMs = elapsedMs(self);
  const before = self.service.local ?? startTracking(SharedMap.empty<number>(), self.config.tickTime, nowMs);
  const local = track(before, session, timeoutMs, nowMs);
  setService(self, { local });
  if (isFirst) arm(self, local, out);
}

const arm = (self: Server, { queue }: SessionTracker, out: ZabOutbox): void =>
  out.setTimer(LOCAL_EXPIRY, Math.max(0, queue.nextMs - elapsedMs(self)) * 1_000);

/** @returns Whether it is a local session, which then continues. */
export function touchLocally(self: Server, session: SessionId, timeoutMs: number): boolean {
  const { local } = self.service;
  const touched = local === null ? null : touch(local, session, timeoutMs, elapsedMs(self));
  if (touched === null) return false;
  setService(self, { local: touched });
  return true;
}

export function closeLocally(self: Server, session: SessionId): void {
  const { local } = self.service;
  if (local !== null) setService(self, { local: forget(local, session) });
}

/** A request of a local session: its end stays here, too, and an ephemeral znode needs a global session. */
export function submitLocal(
  self: Server,
  request: Request,
  operation: ServiceOperation,
  out: ZabOutbox,
): void {
  const { session } = request;
  if (operation.request.type === 'closeSession')
    return submit(self, { ...request, operation: { ...operation, isLocal: true } }, out);
  if (!makesEphemeral(operation.request)) return submit(self, request, out);
  if (!self.config.localSessionsUpgradingEnabled)
    return submit(self, { ...request, operation: { ...operation, refused: 'EPHEMERALONLOCALSESSION' } }, out);
  const timeoutMs = self.service.local?.sessions.get(session)?.timeoutMs ?? 0;
  closeLocally(self, session);
  // A leader knows it from now on: what its client has asked before, and asks until the session is made, is taken.
  if (self.role.kind === 'leading') {
    const tracked = track(trackerOf(self, out), session, timeoutMs, elapsedMs(self));
    setService(self, { tracker: withOwner(tracked, session, OWN) });
  }
  const creation = { type: 'createSession', timeoutMs } as const;
  const upgrade = { ...operation, request: creation, ids: [], connection: NO_CONNECTION };
  submit(self, { session, cxid: 0, operation: upgrade }, out);
  submit(self, request, out);
}

const makesEphemeral = (request: ServiceRequest): boolean =>
  request.type === 'multi'
    ? request.parts.some(makesEphemeral)
    : (request.type === 'create' || request.type === 'create2') && isEphemeral(request.flags);

/** A tick is full: silent sessions end here, and no other server hears of it. */
export function onLocalExpiryTick(self: Server, out: ZabOutbox): void {
  const before = self.service.local;
  if (before === null) return;
  const { tracker, expired } = expireSessions(before, elapsedMs(self));
  setService(self, { local: tracker });
  for (const session of expired) {
    const { timeoutMs = 0, heardMs = 0 } = before.sessions.get(session) ?? {};
    const silentMs = elapsedMs(self) - heardMs;
    out.observe({ kind: 'sessionExpired', session, timeoutMs, silentMs, isLocal: true });
    closeLocally(self, session);
    const [client] = clientsOf(self, session);
    if (client !== undefined) dropClient(self, client, out);
  }
  arm(self, tracker, out);
}
