/**
 * What a leader does with requests for znodes.
 *
 * Source: `PrepRequestProcessor.pRequest`.
 */
import type { ConnectionId } from '../../../sim/index.ts';
import type { ServiceTxn, WriteTxn } from '../database/record.ts';
import { znodesOf } from '../database/tree.ts';
import { answersUntilTick } from '../roles/contacts.ts';
import { znodesFor } from '../configZnode.ts';
import type { Request, ServiceOperation } from '../message.ts';
import type { Check } from '../../znodes/requests/check.ts';
import { prepare } from '../../znodes/requests/prepare.ts';
import type { WriteRequest } from '../../znodes/requests/request.ts';
import type { ServiceSettings } from '../../znodes/requests/serviceRules.ts';
import type { Server } from '../server.ts';
import type { SessionId } from '../../znodes/tree/znode.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../vocabulary.ts';
import type { Zxid } from '../../zxid.ts';
import { isLocal, isOwnSession, keepsSessions } from './localSessions.ts';
import { elapsedMs, setService, settingsOf, trackerOf } from './serviceState.ts';
import { NO_SESSION } from './sessionId.ts';
import { SUPERUSER } from '../../znodes/requests/identity.ts';
import { claim, markClosing, OWN, track, withOwner } from './sessionTracker.ts';
import { checkCreateOrSet } from '../../znodes/requests/checkCreateOrSet.ts';
import { bytesOf } from '../../znodes/wire/utf8.ts';
import type { Shortfall } from '../../configuration/quorum.ts';
import { requestedMembers } from '../../znodes/requests/reconfig.ts';
import { takeLate } from './lateRequests.ts';

/** A write, with who asks for it. */
export interface SubmittedService {
  readonly session: SessionId;
  /** 0: no client waits for it. */
  readonly cxid: number;
  readonly request: WriteRequest;
  readonly ids: ServiceOperation['ids'];
  /** The connection of the learner that has forwarded it, or `OWN`. A learner that has connected again is another owner. */
  readonly owner: ConnectionId;
  /** What this server has found wrong with a request of its own client. */
  readonly refused?: ServiceOperation['refused'];
}

/** Checks a write and makes a transaction of it. */
export function preparedTxn(
  self: Server,
  submitted: SubmittedService,
  zxid: Zxid,
  out: ZabOutbox,
): ServiceTxn {
  const { session, cxid, request } = submitted;
  const ids = session === NO_SESSION ? [SUPERUSER] : submitted.ids;
  const refusals = prepareSession(self, submitted, out);
  const timeMs = Math.floor(self.clockUs / 1_000);
  const leader = {
    tree: znodesFor(self, request),
    outstanding: self.service.outstanding,
    settings: request.type === 'reconfig' ? settingsForReconfig(self) : settingsOf(self),
    lastZxid: zxid - 1,
  };
  const { transaction, outstanding } = prepare(leader, { request, session, cxid, ids, ...refusals }, timeMs);
  setService(self, { outstanding });
  const { body } = transaction;
  const isUnlisted = body.type === 'closeSession' && isOn(self.config, 'ZOOKEEPER-3145');
  return { type: 'service', session, timeMs, body: isUnlisted ? { ...body, paths: [] } : body };
}

/** The transaction of a refused change has only the error, so its counts go into the trace. */
export function shortfallOf(
  self: Server,
  request: Extract<WriteRequest, { type: 'reconfig' }>,
  { body }: ServiceTxn,
): Shortfall | undefined {
  const { leader } = settingsForReconfig(self);
  if (leader === undefined || body.type !== 'error' || body.error !== 'NEWCONFIGNOQUORUM') return undefined;
  const next = requestedMembers(request, leader, 0);
  if (typeof next === 'string') return undefined;
  return { quorum: next.quorum, voters: next.quorum.voters.filter((id) => leader.synced.includes(id)) };
}

function settingsForReconfig(self: Server): ServiceSettings {
  const { id, role, config, reconfig } = self;
  if (role.kind !== 'leading') return settingsOf(self);
  const followers = role.handlers.filter(
    (handler) =>
      handler.isForwarding &&
      handler.learnerType === 'participant' &&
      role.tick <= answersUntilTick(self, handler),
  );
  const { membership: active, standaloneEnabled, variants } = config;
  const synced = [...new Set([id, ...followers.map(({ sid }) => sid)])];
  const takesSecurePort = self.release.listsSecurePorts === true;
  return {
    ...settingsOf(self),
    leader: { active, seen: reconfig.seen, synced, standaloneEnabled, takesSecurePort, variants },
  };
}

/** The same for a `write` step. Its session is not tracked, and has no identity. */
export function preparedWrite(
  self: Server,
  session: SessionId,
  path: string,
  value: string,
  zxid: Zxid,
): WriteTxn {
  const tree = znodesOf(self.database.tree);
  const { outstanding } = self.service;
  const settings = settingsOf(self);
  const check = {
    tree,
    outstanding,
    settings,
    session,
    ids: [],
    refused: null,
    refusedEphemeral: null,
    zxid,
  };
  const outcome = checkCreateOrSet(check, path, bytesOf(value));
  const timeMs = Math.floor(self.clockUs / 1_000);
  if (typeof outcome === 'string')
    return { type: 'set', session, path, value, timeMs, body: { type: 'error', error: outcome } };
  setService(self, { outstanding: outcome.outstanding });
  return { type: 'set', session, path, value, timeMs, body: outcome.body };
}

/** A session is tracked from its creation on, before that is committed; from its end on nothing more is taken from it. */
function prepareSession(
  self: Server,
  { session, cxid, request, owner, refused = null }: SubmittedService,
  out: ZabOutbox,
): Pick<Check, 'refused' | 'refusedEphemeral'> {
  const isLate = takeLate(self, session, cxid);
  const tracker = trackerOf(self, out);
  switch (request.type) {
    case 'createSession': {
      const tracked = track(tracker, session, request.timeoutMs, elapsedMs(self));
      setService(self, { tracker: withOwner(tracked, session, owner) });
      return { refused: null };
    }
    case 'closeSession':
      setService(self, { tracker: markClosing(tracker, session) });
      return { refused: null };
    default: {
      if (request.type === 'deleteContainer' || session === NO_SESSION) return { refused: null };
      const asGlobal = refusalOf(self, session, owner, out) ?? (isLate ? 'SESSIONMOVED' : null);
      const isUnknown = asGlobal === 'SESSIONEXPIRED' && tracker.sessions.get(session) === undefined;
      if (!isUnknown || !mayBeLocal(self, session)) return { refused: asGlobal };
      return { refused: null, refusedEphemeral: owner === OWN ? (refused ?? asGlobal) : asGlobal };
    }
  }
}

/** @returns Whether an unknown session may be one that only its server knows. The leader knows its own. */
const mayBeLocal = (self: Server, session: SessionId): boolean =>
  keepsSessions(self) && (isLocal(self, session) || !isOwnSession(self, session));

/** @returns Why a request is refused: its session has ended, or the client has gone to another server. */
function refusalOf(self: Server, session: SessionId, owner: ConnectionId, out: ZabOutbox): Check['refused'] {
  const claimed = claim(trackerOf(self, out), session, owner);
  if (claimed === 'SESSIONEXPIRED' && isOn(self.config, 'ZOOKEEPER-1208')) return null;
  if (claimed === 'SESSIONMOVED' && isOn(self.config, 'moved-session-writes')) return null;
  if (typeof claimed === 'string') return claimed;
  setService(self, { tracker: claimed });
  return null;
}

/** @returns A request of a client of the leader itself, checked: a leader asks of reads too whether their session is open. */
export function checkedRead(self: Server, request: Request, out: ZabOutbox): Request {
  const { operation, session } = request;
  if (operation.type !== 'service' || isLocal(self, session)) return request;
  const refused = refusalOf(self, session, OWN, out);
  return refused === null ? request : { ...request, operation: { ...operation, refused } };
}
