/** Requests and replies in one form, whether they are of a `write` or `read` step, a znode step, a program or a real client. */
import type { Operation, ServiceOperation } from '../../server/message.ts';
import type { ZabObservation } from '../../server/observation.ts';
import type { Reply } from '../../znodes/requests/reply.ts';
import { isWrite, type Request } from '../../znodes/requests/request.ts';

export type ClientRequest = Request | Exclude<Operation, ServiceOperation>;

export interface Answered {
  readonly server: number;
  readonly xid: number;
  readonly request: ClientRequest;
  readonly reply: Reply;
  /** What a `read` step found; null for other requests. */
  readonly value: string | null;
}

/** The header of a multi that has failed says OK. */
export const isSuccess = ({ error, body }: Reply): boolean =>
  error === 'OK' && !(body?.type === 'results' && body.results.some(({ type }) => type === 'error'));

/** The kinds of rows that can hold a reply. */
export const REPLYING = ['clientAnswered', 'requestAnswered', 'relayed'] as const;

type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;

/** @returns The reply that a client receives in a row; null if it receives none. */
export function answeredIn({
  kind,
  data,
}: {
  readonly kind: string;
  readonly data: unknown;
}): Answered | null {
  switch (kind) {
    case 'clientAnswered': {
      const { server, cxid: xid, operation, zxid, value, error = 'OK' } = data as Of<typeof kind>;
      return { server, xid, request: requestOf(operation), reply: { zxid, error, body: null }, value };
    }
    case 'requestAnswered': {
      const { server, xid, request, reply } = data as Of<typeof kind>;
      return { server, xid, request, reply, value: null };
    }
    case 'relayed': {
      const { server, request, message } = data as Of<typeof kind>;
      if (message.type !== 'answer' || request === null) return null;
      return { server, xid: message.xid, request, reply: message.reply, value: null };
    }
    default:
      return null;
  }
}

export const requestOf = (operation: Operation): ClientRequest =>
  operation.type === 'service' ? operation.request : operation;

/** @returns Whether the leader makes a transaction of a request. */
export const takesZxid = (request: ClientRequest): boolean =>
  request.type === 'set' || isWrite(request as Request);

/** @returns The paths that a request changes if it succeeds; that of a sequential znode without its number. */
export function writtenPaths(request: ClientRequest): readonly string[] {
  if (request.type === 'multi') return [...new Set(request.parts.flatMap(writtenPaths))];
  return takesZxid(request) && request.type !== 'check' && 'path' in request ? [request.path] : [];
}

/** @returns Whether a client library sends a request by itself. */
export const isHousekeeping = ({ type }: ClientRequest): boolean =>
  type === 'ping' || type === 'setWatches' || type === 'setWatches2';

/** @returns Whether a client learns in this row that it is connected to a server without a leader. */
export function isReadOnlyIn(row: ZabObservation): row is Of<'sessionChanged' | 'relayed'> {
  if (row.kind === 'sessionChanged') return row.isReadOnly === true;
  return row.kind === 'relayed' && row.message.type === 'sessionOpened' && row.message.readOnly === true;
}
