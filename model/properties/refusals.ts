/** What the reference server takes from the servers, and is judged by its reason instead: times, and the refusals of sessions and changes. */
import type { ProcessStates, SharedMap } from '../../sim/index.ts';
import { isAnyInjected } from '../bugs/variants.ts';
import { type Answered, takesZxid } from '../client/outcomes/replies.ts';
import type { Caller, Requests } from '../client/outcomes/requests.ts';
import { sentAs } from '../client/outcomes/sent.ts';
import type { LogRecord } from '../server/database/record.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import type { Reply } from '../znodes/requests/reply.ts';
import { epochOf } from '../zxid.ts';
import type { CommittedOrder } from './committedOrder.ts';
import { refusalIn } from './reference/abstentions.ts';
import { judgeChange } from './reference/changes.ts';
import { type Step, stepAt } from './reference/order.ts';
import type { Judgement } from './reference/replies.ts';
import { isOwnSession, keepsSessions } from '../server/sessions/localSessions.ts';

export interface Refusing extends CommittedOrder {
  /** Of znode requests. One knowledge cannot read another, so this is a second instance of the view. */
  readonly view: Requests;
  /** Sessions that may have had more than one connection. */
  moved: SharedMap<true>;
}

export function judgeProposal(
  { moved, view, lostWrites }: Refusing,
  { cxid, txn }: LogRecord,
  leader: Readonly<Server>,
  states: ProcessStates<ZabProcess>,
): Judgement {
  if ((txn.type !== 'set' && txn.type !== 'service') || txn.body === undefined) return null;
  const { session, body, timeMs } = txn;
  // A `reconfig` is proposed after its file is written.
  const nowMs = body.type === 'reconfig' ? timeMs : Math.floor(leader.clockUs / 1_000);
  if (timeMs !== nowMs) return { expected: `time ${nowMs}`, got: `time ${timeMs}` };
  const error = refusalIn(body);
  if (cxid === 0 || (error === null && body.type !== 'reconfig')) return null;
  if (error === 'SESSIONMOVED' && moved.get(session) === undefined) return { expected: 'OK', got: error };
  const request = leader.config.reconfigEnabled
    ? sentAs(session, cxid, view, lostWrites, states)?.request
    : undefined;
  return request?.type === 'reconfig' ? judgeChange(request, error, leader) : null;
}

/** A leader refuses a read only once it has decided to end the session. */
export function judgeExpiry(
  { steps, expiring, epoch }: Refusing,
  { session }: Caller,
  { error, zxid }: Reply,
): Judgement {
  if (error !== 'SESSIONEXPIRED' || session === null || epochOf(zxid) !== epoch || expiring.get(session))
    return null;
  const isOpenAt = (step: Step | null | undefined): boolean =>
    step?.state.sessions.get(session) !== undefined;
  return isOpenAt(steps.last()) && isOpenAt(stepAt(steps, zxid)) ? { expected: 'OK', got: error } : null;
}

/** A reply has the zxid of no known state. That of an earlier leader may have been taken back, and a refusal of the connection has -1. */
export function judgeZxid({ steps, epoch, config }: Refusing, { error, zxid }: Reply): Judgement {
  if (config === null || isAnyInjected(config)) return null;
  const isKept = zxid >= (steps.first()?.zxid ?? Infinity) && epochOf(zxid) >= epoch;
  return isKept || (zxid < 0 && error === 'OK') ? { why: 'unknownZxid' } : null;
}

/** A server without a leader refuses each write and `sync`, and no other request. It can close a session that only it knows. */
export function judgeReadOnly({ request, reply: { error } }: Answered): Judgement {
  if (request.type === 'closeSession' || error === 'UNIMPLEMENTED') return null;
  const isRefused = takesZxid(request) || request.type === 'sync';
  if (isRefused === (error === 'NOTREADONLY')) return null;
  return { expected: isRefused ? 'NOTREADONLY' : 'OK', got: error };
}

/** A server that never upgrades its local sessions refuses each ephemeral znode of those. */
export function judgeEphemeral(
  { session }: Caller,
  { server: id, request, reply }: Answered,
  states: ProcessStates<ZabProcess>,
): Judgement {
  if (!('flags' in request) || ![1, 3].includes(request.flags) || reply.error !== 'OK') return null;
  const server = asServer(states.stateOf(id));
  if (server === null || server.config.isOwn || session === null) return null;
  const staysLocal =
    keepsSessions(server) && !server.config.localSessionsUpgradingEnabled && isOwnSession(server, session);
  return staysLocal ? { expected: 'EPHEMERALONLOCALSESSION', got: 'OK' } : null;
}
