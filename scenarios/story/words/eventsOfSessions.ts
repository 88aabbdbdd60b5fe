/** What a step may wait for: znodes, sessions and watches. */
import type { SessionObservation } from '../../../model/index.ts';
import type { FieldsOf } from '../shape/fields.ts';

export const sessionEvents: {
  readonly [Kind in SessionObservation['kind']]: FieldsOf<
    Extract<SessionObservation, { readonly kind: Kind }>,
    'kind'
  >;
} = {
  sessionChanged: {
    state: { words: { connected: true, disconnected: true, expired: true, closed: true } },
    server: 'server',
    session: { orNull: 'text' },
    timeoutMs: 'integer',
  },
  requestAnswered: { server: 'server', xid: 'integer' },
  requestLost: { server: 'server', xid: 'integer' },
  watchFired: { server: 'server' },
  sessionExpired: { session: 'text', timeoutMs: 'integer', silentMs: 'integer' },
  relayed: { socket: 'integer', server: 'server' },
  relayClosed: { socket: 'integer', server: 'server' },
  clientDisturbed: {
    client: 'integer',
    fault: {
      words: {
        loseRequest: true,
        loseReply: true,
        commitLate: true,
        trigger: true,
        disconnect: true,
        isolate: true,
        rejoin: true,
        move: true,
      },
    },
    trigger: { orNull: 'text' },
    operation: { orNull: 'text' },
    path: { orNull: 'text' },
  },
  treeChanged: { zxid: 'zxid', session: 'text', hash: 'text' },
  limitExceeded: {
    what: { words: { connection: true, request: true, reply: true, proposal: true, log: true } },
    peer: { orNull: 'integer' },
    size: 'integer',
    max: 'integer',
  },
  readOnlyRefused: { client: 'integer', reason: { words: { globalSession: true, noLocalSessions: true } } },
  clientAhead: { client: 'integer', lastZxidSeen: 'zxid', zxid: 'zxid' },
};
