/** What happens to clients with sessions, as rows of the trace. */
import type { Reply } from '../../znodes/requests/reply.ts';
import type { Request } from '../../znodes/requests/request.ts';
import type { WatchEvent } from '../../znodes/watches/watches.ts';
import { lastZxidSeen, server, session, timeoutMs, xid, zxid } from '../commonFields.ts';
import {
  data,
  type Events,
  integer,
  type ObservationOf,
  oneOf,
  optional,
  orNull,
  text,
  transaction,
} from '../field.ts';
import type { SessionMessage } from './messages.ts';

const request = data<Request>();
const client = integer(
  'the number of the client in the simulation, where clients are numbered after the servers',
);
const socket = integer('number of the connection to the client outside the simulation');

export const sessionEvents = {
  sessionChanged: {
    seenBy: 'client',
    description: 'A client learns that its session is connected, disconnected, expired or closed.',
    fields: {
      state: oneOf(['connected', 'disconnected', 'expired', 'closed'], 'the state of the session'),
      /** The one that it is, was or would be connected to. */
      server,
      session: orNull(session),
      timeoutMs,
      /** It is connected to a server that has no leader. */
      isReadOnly: optional<true>(),
      /** No server has said that the session has expired: the client has heard from none for 4/3 of the timeout. */
      isOwnExpiry: optional<true>(),
    },
  },
  requestAnswered: {
    seenBy: 'client',
    description: 'A client receives the reply to a request of its session.',
    fields: { server, xid, request, reply: data<Reply>() },
  },
  /** Whether it was done is unknown. */
  requestLost: {
    seenBy: 'client',
    description: 'A client loses its connection before the reply to a request.',
    fields: { server, xid, request },
  },
  watchFired: {
    seenBy: 'client',
    description: 'A client learns that a watch has fired.',
    fields: { server, event: data<WatchEvent>() },
  },
  sessionExpired: {
    description:
      'The leader decides to expire a session that was silent for its timeout, or that `expire` names (`isForced`). The session ends only when that is committed. A local session (`isLocal`) is ended by its own server, at once.',
    fields: {
      session,
      timeoutMs,
      /** Or since it began to lead. */
      silentMs: integer('milliseconds since the leader last heard of the session'),
      /** Only this server knew of the session, and it is not the leader's business. */
      isLocal: optional<true>(),
      /** By `expire`, before its timeout. */
      isForced: optional<true>(),
    },
  },
  relayed: {
    description:
      'A simulated server sends a message to a client outside the simulation, such as a real client of `zablab serve`.',
    fields: {
      socket,
      server,
      /** That this answers; null for what answers none. */
      request: data<Request | null>(),
      message: data<SessionMessage>(),
    },
  },
  /** Or none was made. */
  relayClosed: {
    description: 'A simulated server has closed the connection of a client outside the simulation.',
    fields: { socket, server },
  },
  clientDisturbed: {
    description: 'A fault hits one client, or a request of that client fires a trigger.',
    fields: {
      /** 0: all clients outside. */
      client: integer(
        'the number of the client in the simulation; real clients are numbered after the servers and the simulated clients',
      ),
      /** `trigger`: one has fired that causes other faults. */
      fault: oneOf(
        ['loseRequest', 'loseReply', 'commitLate', 'trigger', 'disconnect', 'isolate', 'rejoin', 'move'],
        'what happens',
      ),
      trigger: orNull(text('the request that the trigger has waited for')),
      operation: orNull(text('the operation of the request')),
      path: orNull(text('the path of the request')),
    },
  },
  treeChanged: {
    description:
      'A server has applied a transaction on znodes or sessions. The transactions of `write` and `read` steps, and those applied before UPTODATE, cause only `applied`.',
    fields: { zxid, session, hash: text('a hash of all znodes and sessions of the server') },
  },
  limitExceeded: {
    description:
      'A new connection exceeds the limit `maxClientCnxns`, or a request, a reply or a transaction is larger than `jute.maxbuffer`.',
    fields: {
      /** A client refuses a `reply`. */
      what: oneOf(['connection', 'request', 'reply', 'proposal', 'log'], 'what is refused'),
      peer: orNull(integer('the other end of the connection; null for a transaction')),
      size: integer('the size in bytes, or the number of connections'),
      max: integer('the limit'),
    },
  },
  readOnlyRefused: {
    description: 'A read-only server refuses to give a client a session.',
    fields: { client, reason: oneOf(['globalSession', 'noLocalSessions', 'notAsked'], 'the reason') },
  },
  clientTurnedAway: {
    description: 'A server closes the connection of a client, because the server is not serving clients.',
    fields: { client, reason: oneOf(['looking', 'starting', 'leaderServes', 'internalError'], 'the reason') },
  },
  clientAhead: {
    description: 'A server refuses a client that has seen a later transaction than the server has.',
    fields: { client, lastZxidSeen, zxid: transaction('the last transaction of the server') },
  },
} as const satisfies Events;

export type SessionObservation = ObservationOf<typeof sessionEvents>;

type Of<Kind extends SessionObservation['kind']> = Extract<SessionObservation, { readonly kind: Kind }>;

export type RelayObservation = Of<'relayed' | 'relayClosed'>;
export type ClientDisturbed = Of<'clientDisturbed'>;
export type Excess = Omit<Of<'limitExceeded'>, 'kind'>;
export type ReadOnlyRefusal = Of<'readOnlyRefused'>['reason'];
export type NotServing = Of<'clientTurnedAway'>['reason'];
