/** Lines about znodes, sessions and watches. */
import { serviceRulesOf } from '../../../model/znodes/requests/serviceRules.ts';
import type { Reply, ServiceRequest, SessionObservation } from '../../../model/index.ts';
import type { RequestEvent } from '../../../model/client/outcomes/requests.ts';
import { isReadOnlyIn, takesZxid } from '../../../model/client/outcomes/replies.ts';
import type { TraceRow } from '../../../sim/index.ts';
import type { Narrated, Narration, Narrators } from './narration.ts';
import { clientLabel } from './processes.ts';

/** Rows that have a line of their own: those of `write` and `read` steps, and the end of a client. */
const OF_OTHERS: readonly string[] = ['clientAsks', 'clientAnswered', 'clientFails', 'kill', 'powerOff'];

/** @returns The line for what a client learns in a row, or for the commit that ends a session. */
export function narrateOutcome(narration: Narration, { kind, node, data }: TraceRow): Narrated {
  const expiry = narration.expiries.ended[0];
  if (expiry !== undefined && expiry.zxid !== null && (kind === 'committed' || kind === 'applied')) {
    const { session, zxid } = expiry;
    const params = { server: node, client: holderOf(narration, session), session, zxid };
    return ['key', { id: 'told.expiryCommitted', params }];
  }
  const event = narration.requests.latest.at(-1);
  if (event === undefined || event.caller.client === 0 || OF_OTHERS.includes(kind)) return null;
  const client = clientLabel(narration.scenario, event.caller.client);
  return narrateUnusual(client, data as SessionObservation) ?? narrateEvent(narration, event);
}

/** States of a session that only its row has. */
function narrateUnusual(client: number | string, row: SessionObservation): Narrated {
  if (row.kind === 'sessionChanged' && row.isOwnExpiry === true) {
    const params = { client, silentMs: Math.floor((row.timeoutMs * 4) / 3) };
    return ['key', { id: 'told.ownExpiry', params }];
  }
  return isReadOnlyIn(row)
    ? ['key', { id: 'told.connectedReadOnly', params: { client, server: row.server } }]
    : null;
}

function narrateEvent(narration: Narration, event: RequestEvent): Narrated {
  const { scenario } = narration;
  const client = clientLabel(scenario, event.caller.client);
  switch (event.kind) {
    case 'asked':
      return null;
    case 'answered': {
      const { server, reply } = event.answered;
      const request = event.answered.request as ServiceRequest;
      if (request.type === 'ping') return null;
      const connected = reply.error === 'NEWCONFIGNOQUORUM' && narration.shortfalls?.[reply.zxid];
      const params = { client, server, request, reply: withErrorOfPart(request, reply) };
      return ['key', { id: 'told.requestAnswered', params: connected ? { ...params, connected } : params }];
    }
    case 'lost': {
      const request = event.pending.request as ServiceRequest;
      // Without a session, the client has not sent it.
      const isWrite = takesZxid(request) && event.caller.session !== null;
      const params = { client, server: event.caller.server, request, isWrite };
      return ['key', { id: 'told.requestLost', params }];
    }
    case 'notified': {
      // The client hears of a change that it has missed. Before 3.9.0 such an event looks like any other.
      const isLate = event.event.zxid < 0 && serviceRulesOf(scenario.run.ensemble.release).eventsHaveZxid;
      return ['key', { id: 'told.watchFired', params: { client, event: event.event, isLate } }];
    }
    case 'session':
      return narrateState(narration, client, event);
  }
}

function narrateState(
  { expired, requests }: Narration,
  client: number | string,
  { caller, state, timeoutMs, isKnown }: Extract<RequestEvent, { readonly kind: 'session' }>,
): Narrated {
  const { server, session } = caller;
  if (state === 'connected')
    return ['key', { id: 'told.sessionConnected', params: { client, server, timeoutMs, isAgain: isKnown } }];
  if (state !== 'disconnected')
    return ['key', { id: 'told.sessionEnded', params: { client, server, state } }];
  const hasEnded = expired.get(session ?? '') === true;
  const writes = requests.latest.filter(
    (one) => one.kind === 'lost' && takesZxid(one.pending.request),
  ).length;
  const params = { client, server, hasEnded, ...(writes > 0 && { writes }) };
  return ['key', { id: 'told.sessionDisconnected', params }];
}

function holderOf({ scenario, requests }: Narration, session: string): number | string | null {
  const client = requests.clients.get(session);
  return client === undefined ? null : clientLabel(scenario, client);
}

/** What a server decides about a session. `narrateOutcome` has the lines for what a client learns. */
export const ofSessions: Narrators<SessionObservation> = {
  sessionExpired({ session, timeoutMs, silentMs, isLocal = false, isForced }, server, narration) {
    const params = { server, client: holderOf(narration, session), session };
    return isForced === true
      ? ['key', { id: 'told.expiryForced', params }]
      : ['key', { id: 'told.sessionExpired', params: { ...params, timeoutMs, silentMs, isLocal } }];
  },
  clientDisturbed({ kind: _kind, client: id, ...what }, _server, { scenario }) {
    const client = id === 0 ? null : clientLabel(scenario, id);
    return ['key', { id: 'line.clientDisturbed', params: { ...what, client } }];
  },
  limitExceeded({ what, peer, size, max }, server) {
    const params = { server: what === 'reply' ? (peer ?? 0) : server, what, size, max };
    return ['key', { id: 'told.limitExceeded', params }];
  },
  readOnlyRefused: ({ reason }, server) => [
    'key',
    { id: 'told.readOnlyRefused', params: { server, reason } },
  ],
  // A session tries server after server. The client of a step has the reason in its own line.
  clientTurnedAway: ({ reason }, server) => ['detail', { id: 'told.turnedAway', params: { server, reason } }],
  clientAhead({ client: process, lastZxidSeen: seen, zxid }, server, { requests, scenario }) {
    const outside = requests.queues.findLast(
      ({ caller }) =>
        caller.process === process &&
        caller.server === server &&
        caller.claimedZxid === seen &&
        caller.client > 0,
    );
    const client = clientLabel(scenario, outside?.caller.client ?? process);
    return ['key', { id: 'told.clientAhead', params: { client, server, seen, zxid } }];
  },
  sessionChanged: null,
  requestAnswered: null,
  requestLost: null,
  watchFired: null,
  relayed: null,
  relayClosed: null,
  treeChanged: null,
};

/** The reply to a multi that has failed says OK. The first error among its parts is the reason. */
function withErrorOfPart({ type }: { readonly type: string }, reply: Reply): Reply {
  if (type !== 'multi' || reply.body?.type !== 'results') return reply;
  for (const result of reply.body.results)
    if (result.type === 'error' && result.error !== 'OK') return { ...reply, error: result.error };
  return reply;
}
