/** Lines about znodes, sessions and watches. */
import { isWriteRequest, type Reply, type SessionObservation } from '../../model/index.ts';
import { assertNever, type ProcessId } from '../../sim/index.ts';
import type { Narrated, Narration } from './narration.ts';
import { clientLabel } from './processes.ts';

/** @param process - The process that made the observation: a client, or the server that says so. */
export function narrateSession(
  { scenario, holders }: Narration,
  process: ProcessId,
  observation: SessionObservation,
): Narrated {
  const client = clientLabel(scenario, process);
  switch (observation.kind) {
    case 'sessionChanged': {
      const { state, server, session, timeoutMs } = observation;
      const hasEnded = holders.some((holder) => holder.session === session && holder.hasEnded === true);
      if (state === 'connected') {
        const isAgain = holders.some((holder) => holder.session === session);
        return ['key', { id: 'told.sessionConnected', params: { client, server, timeoutMs, isAgain } }];
      }
      if (state === 'disconnected')
        return ['key', { id: 'told.sessionDisconnected', params: { client, server, hasEnded } }];
      return ['key', { id: 'told.sessionEnded', params: { client, server, state } }];
    }
    case 'requestAnswered': {
      const { server, request, reply } = observation;
      return [
        'key',
        {
          id: 'told.requestAnswered',
          params: { client, server, request, reply: withErrorOfPart(request, reply) },
        },
      ];
    }
    case 'requestLost': {
      const { server, request } = observation;
      const isWrite = isWriteRequest(request);
      return ['key', { id: 'told.requestLost', params: { client, server, request, isWrite } }];
    }
    case 'watchFired':
      return [
        'key',
        {
          id: 'told.watchFired',
          params: { client, event: observation.event, isLate: isLate(scenario, observation) },
        },
      ];
    case 'relayed':
      return narrateRelayed(observation);
    case 'relayClosed': {
      const { socket, server } = observation;
      return ['key', { id: 'told.sessionDisconnected', params: { client: socket, server, hasEnded: false } }];
    }
    case 'sessionExpired': {
      const { session, timeoutMs, silentMs, isLocal = false } = observation;
      const holder = holders.find((known) => known.session === session);
      const params = {
        server: process,
        client: holder === undefined ? null : clientLabel(scenario, holder.process),
        session,
        timeoutMs,
        silentMs,
        isLocal,
      };
      return ['key', { id: 'told.sessionExpired', params }];
    }
    case 'treeChanged':
      return null; // For properties and for stories that wait for it; the row before says what was applied.
    case 'clientAhead': {
      const { lastZxidSeen: seen, zxid } = observation;
      const turned = clientLabel(scenario, observation.client);
      return ['key', { id: 'told.clientAhead', params: { client: turned, server: process, seen, zxid } }];
    }
    default:
      return assertNever(observation);
  }
}

/** @returns Whether a client hears of a change that it has missed. Before 3.9.0 such an event looks like any other. */
const isLate = (
  { run }: Narration['scenario'],
  { event }: Extract<SessionObservation, { readonly kind: 'watchFired' }>,
): boolean => event.zxid < 0 && run.ensemble.release.startsWith('3.9.');

/** A program outside goes by the number of its connection. */
function narrateRelayed({
  socket: client,
  server,
  request,
  message,
}: Extract<SessionObservation, { readonly kind: 'relayed' }>): Narrated {
  switch (message.type) {
    case 'sessionOpened': {
      const { session, timeoutMs } = message;
      if (session === null)
        return ['key', { id: 'told.sessionEnded', params: { client, server, state: 'expired' } }];
      return ['key', { id: 'told.sessionConnected', params: { client, server, timeoutMs, isAgain: false } }];
    }
    case 'watchEvent':
      return ['key', { id: 'told.watchFired', params: { client, event: message.event, isLate: false } }];
    case 'answer':
      if (request === null || request.type === 'ping') return null;
      return [
        'key',
        {
          id: 'told.requestAnswered',
          params: { client, server, request, reply: withErrorOfPart(request, message.reply) },
        },
      ];
    default:
      return null;
  }
}

/** The reply to a multi that has failed says OK. The first error among its parts is the reason. */
function withErrorOfPart({ type }: { readonly type: string }, reply: Reply): Reply {
  if (type !== 'multi' || reply.body?.type !== 'results') return reply;
  for (const result of reply.body.results)
    if (result.type === 'error' && result.error !== 'OK') return { ...reply, error: result.error };
  return reply;
}
