/** What can be seen of one client after some row of the trace. */
import type {
  ClientObservation,
  Reply,
  ServiceRequest,
  SessionObservation,
  ZabMessage,
  Zxid,
} from '../../model/index.ts';
import type { ProcessId, TraceRow } from '../../sim/index.ts';
import { type KnownRow, known } from './rows.ts';
import { type Answered, answeredIn, isHousekeeping } from '../../model/client/outcomes/replies.ts';
import { isEphemeral } from '../../model/znodes/requests/request.ts';

export type SimpleOperation = Exclude<
  Extract<ClientObservation, { kind: 'clientAsks' }>['operation'],
  { type: 'service' }
>;

/** Clients that only write and read values have requests of their own; all others ask for znodes. */
export type Operation = SimpleOperation | { readonly type: 'service'; readonly request: ServiceRequest };

export interface ClientView {
  readonly id: ProcessId;
  /** The name that its story gives it, or its number, from 1. */
  readonly label: string | number;
  /** Of its process. */
  readonly condition: 'running' | 'paused' | 'dead';
  /** The connection it dials or has; null: none. */
  readonly link: ClientLink | null;
  /** One that it still has beside it: a `write` step does not use the connection of the znode steps. */
  readonly olderLink: ClientLink | null;
  /** Null: it has never had one. */
  readonly session: ClientSession | null;
  /** Ids of all sessions it has had: one that it has lost may still be open. */
  readonly sessionIds: readonly string[];
  /** Ephemeral znodes that it has created and not deleted, until it hears that its session has ended. */
  readonly ephemerals: readonly string[];
  /** Requests that wait for an answer, by their numbers, oldest first. */
  readonly waiting: readonly number[];
  readonly answered: number;
  /** What it last asked, or was last answered. */
  readonly last: LastRequest | null;
}

interface ClientLink {
  readonly connection: number;
  readonly server: ProcessId;
  readonly isOpen: boolean;
}

/** As the application of the client knows it. A session can be open while its client is disconnected. */
interface ClientSession {
  readonly state:
    | Extract<SessionObservation, { kind: 'sessionChanged' }>['state']
    /** The server has not said yet whether the session is open. */
    | 'connecting';
  readonly timeoutMs: number;
}

interface LastRequest {
  readonly server: ProcessId;
  /** Null: it never came to ask. */
  readonly operation: Operation | null;
  readonly outcome:
    | { readonly kind: 'waits' }
    | { readonly kind: 'answered'; readonly zxid: Zxid; readonly value: string | null }
    /** To a request for znodes. */
    | { readonly kind: 'replied'; readonly reply: Reply }
    | { readonly kind: 'refused' | 'connectionLoss' };
}

/** In one word, for the picture. */
export type ClientStanding = 'unconnected' | 'connecting' | 'connected' | 'expired' | 'paused' | 'dead';

export function clientStanding({ condition, link, session }: ClientView): ClientStanding {
  if (condition !== 'running') return condition;
  if (link === null) return session?.state === 'expired' ? 'expired' : 'unconnected';
  const isWaiting = session?.state === 'connecting' || session?.state === 'disconnected';
  return link.isOpen && !isWaiting ? 'connected' : 'connecting';
}

export const idleClient = (id: ProcessId, label: string | number): ClientView => ({
  id,
  label,
  condition: 'running',
  link: null,
  olderLink: null,
  session: null,
  sessionIds: [],
  ephemerals: [],
  waiting: [],
  answered: 0,
  last: null,
});

/** @param traceRow - A row of this client. */
export function clientAfter(client: ClientView, traceRow: TraceRow): ClientView {
  const row = known(traceRow);
  const { link, last } = client;
  switch (row.kind) {
    case 'open':
      return {
        ...client,
        link: { connection: row.data.connection, server: row.peer, isOpen: false },
        olderLink: link?.isOpen === true ? link : client.olderLink,
        waiting: [],
      };
    case 'connected':
      return link?.connection === row.data.connection
        ? { ...client, link: { ...link, isOpen: true } }
        : client;
    case 'kill':
    case 'powerOff':
    case 'exit':
      return {
        ...client,
        condition: 'dead',
        link: null,
        olderLink: null,
        session: null,
        ephemerals: [],
        waiting: [],
      };
    case 'pause':
      return { ...client, condition: 'paused' };
    case 'resume':
    case 'start':
      return { ...client, condition: 'running' };
    case 'refused':
    case 'closed':
    case 'close':
      if (client.olderLink?.connection === row.data.connection) return { ...client, olderLink: null };
      return link?.connection === row.data.connection
        ? { ...client, link: client.olderLink, olderLink: null, waiting: [] }
        : client;
    case 'send':
      return afterSending(client, row.peer, row.data);
    case 'deliver':
      return row.data.type === 'connectResponse' ? withSession(client, row.data.session) : client;
    case 'sessionChanged': {
      const { state, timeoutMs, session } = row.data;
      const held = session === null ? client : withSession(client, session);
      return inState(held, state, timeoutMs);
    }
    case 'relayed':
      return afterReply(afterRelayed(client, row.data), row);
    case 'clientAsks': {
      const { server, cxid, operation } = row.data;
      return asking(client, server, cxid, operation);
    }
    case 'clientFails': {
      const { server, reason } = row.data;
      const operation = last?.outcome.kind === 'waits' ? last.operation : null;
      return { ...client, waiting: [], last: { server, operation, outcome: { kind: reason } } };
    }
    case 'requestLost': {
      const { server, request } = row.data;
      const operation = { type: 'service', request } as const;
      return { ...client, waiting: [], last: { server, operation, outcome: { kind: 'connectionLoss' } } };
    }
    default:
      return afterReply(client, row);
  }
}

const inState = (client: ClientView, state: ClientSession['state'], timeoutMs: number): ClientView => ({
  ...client,
  session: { state, timeoutMs },
  ephemerals: state === 'expired' || state === 'closed' ? [] : client.ephemerals,
});

/** A real client reports nothing, so its session is read from what it receives. */
function afterRelayed(
  client: ClientView,
  { message, request }: Extract<KnownRow, { kind: 'relayed' }>['data'],
): ClientView {
  if (request?.type === 'closeSession') return inState(client, 'closed', client.session?.timeoutMs ?? 0);
  if (message.type !== 'sessionOpened') return client;
  const { session, timeoutMs } = message;
  return session === null
    ? inState(client, 'expired', timeoutMs)
    : inState(withSession(client, session.id), 'connected', timeoutMs);
}

function withEphemerals(client: ClientView, { request, reply: { error, body } }: Answered): ClientView {
  if (error !== 'OK') return client;
  if (request.type === 'delete')
    return { ...client, ephemerals: client.ephemerals.filter((path) => path !== request.path) };
  const isCreated = 'flags' in request && isEphemeral(request.flags) && body !== null && 'path' in body;
  return isCreated
    ? { ...client, ephemerals: [...client.ephemerals.slice(-EPHEMERALS_MAX), body.path] }
    : client;
}

const EPHEMERALS_MAX = 24;

function afterReply(before: ClientView, row: KnownRow): ClientView {
  const answered = answeredIn(row);
  if (answered === null || isHousekeeping(answered.request)) return before;
  const client = withEphemerals(before, answered);
  const { server, xid, request, reply, value } = answered;
  const isSimple = row.kind === 'clientAnswered';
  return answeredWith(client, xid, {
    server,
    operation: isSimple ? row.data.operation : { type: 'service', request: request as ServiceRequest },
    outcome:
      isSimple && reply.error === 'OK'
        ? { kind: 'answered', zxid: reply.zxid, value }
        : { kind: 'replied', reply },
  });
}

/** Opening a session, and a request for znodes, have no other row than that of their message. */
function afterSending(client: ClientView, server: ProcessId, message: ZabMessage): ClientView {
  if (message.type === 'openSession') {
    const { timeoutMs } = message.asked;
    return { ...client, session: { state: 'connecting', timeoutMs } };
  }
  if (message.type !== 'ask' || isHousekeeping(message.request)) return client;
  return asking(client, server, message.xid, { type: 'service', request: message.request });
}

const asking = (client: ClientView, server: ProcessId, number: number, operation: Operation): ClientView => ({
  ...client,
  waiting: [...client.waiting, number],
  last: shownLast(client, { server, operation, outcome: { kind: 'waits' } }),
});

/** A simple client closes its session after each request; the request is what matters. */
const shownLast = ({ last }: ClientView, next: LastRequest): LastRequest =>
  next.operation?.type === 'closeSession' && last !== null ? last : next;

const answeredWith = (client: ClientView, number: number, last: LastRequest): ClientView => ({
  ...client,
  waiting: client.waiting.filter((other) => other !== number),
  answered: client.answered + 1,
  last: shownLast(client, last),
});

const withSession = (client: ClientView, session: string): ClientView =>
  client.sessionIds.includes(session) ? client : { ...client, sessionIds: [...client.sessionIds, session] };
