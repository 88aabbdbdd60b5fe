/**
 * Which requests a leader must refuse. The reference server only accepts these refusals, because it knows no connections.
 *
 * Source: `SessionTrackerImpl.checkSession`; `PrepRequestProcessor.pRequest2Txn`, case `reconfig`; `Leader.lead`.
 */
import { effectsIn } from '../../../sim/replay/lastCall.ts';
import type { Request, ServiceOperation } from '../../server/message.ts';
import { answersUntilTick } from '../../server/roles/contacts.ts';
import type { ErrorCode } from '../../znodes/requests/errorCode.ts';
import { isWrite } from '../reference/standing.ts';
import { refusalIn } from '../reference/abstentions.ts';
import { isQuorum, pendingAt } from '../reference/quorums.ts';
import type { Checked, Guards, Of } from './guard.ts';

/** The connection of a request of the leader's own client. */
const OWN = 0;

export const refusalGuards: Guards = {
  watches: ['input prep'],
  judge(_seen, server, { input, outbox }) {
    if (input.kind !== 'post' || input.item.type !== 'submitted') return null;
    const { request, connection } = input.item;
    const { role, config } = server;
    if (connection === OWN && role.kind === 'leading' && !config.leaderServes)
      return { guard: 'leaderServes' };
    const { operation } = request;
    const expected = operation.type === 'service' ? dueRefusal(server, request, operation, connection) : null;
    if (operation.type !== 'service' || expected === null) return null;
    const proposed = effectsIn(outbox, 'observe', 'proposed')[0]?.payload as Of<'proposed'> | undefined;
    const queued = effectsIn(outbox, 'post', 'commit')[0]?.payload as { request?: Request } | undefined;
    const isRefused = isWrite(operation.request)
      ? proposed?.record.txn.type === 'service' && refusalIn(proposed.record.txn.body) !== null
      : (queued?.request?.operation as ServiceOperation | undefined)?.refused !== null;
    // The last zxid of its epoch is taken, so it steps down.
    const isLost = effectsIn(outbox, 'observe', 'steppedDown').length > 0;
    return isRefused || isLost ? null : { guard: 'unrefused', request: operation.request.type, expected };
  },
};

/** @param server - After it has taken the request. @param from - The connection of the learner that has forwarded it. */
function dueRefusal(
  server: Checked,
  { session }: Request,
  { request }: ServiceOperation,
  from: number,
): ErrorCode | null {
  const isOfSession = request.type === 'createSession' || request.type === 'closeSession';
  if (isOfSession || (from !== OWN && !isWrite(request))) return null;
  const tracked = server.service.tracker?.sessions.get(session);
  if (tracked?.isClosing === true) return 'SESSIONEXPIRED';
  if ((tracked?.owner ?? from) !== from) return 'SESSIONMOVED';
  const pending = request.type === 'reconfig' ? pendingAt(server) : null;
  return pending === null || isQuorum(pending.quorum, inStep(server)) ? null : 'NEWCONFIGNOQUORUM';
}

/** @returns The leader, and the followers that are synchronised and answer it. */
function inStep(server: Checked): readonly number[] {
  const { id, role } = server;
  if (role.kind !== 'leading') return [id];
  const followers = role.handlers.filter(
    (one) =>
      one.learnerType === 'participant' && one.isForwarding && role.tick <= answersUntilTick(server, one),
  );
  return [...new Set([id, ...followers.map(({ sid }) => sid)])];
}
