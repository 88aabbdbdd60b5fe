/** Replies, one body for each operation. Source: zookeeper.jute, `FinalRequestProcessor.processRequest`. */
import type { Result } from '../tree/applyTransaction.ts';
import type { Acl, Bytes, Stat } from '../tree/znode.ts';
import type { Zxid } from '../../zxid.ts';
import type { ErrorCode } from './errorCode.ts';
import type { RequestType, WriteRequest } from './request.ts';
import type { ServiceRules } from './serviceRules.ts';

export interface Reply {
  /** Of the state that the reply was made from; 0 for `auth`. */
  readonly zxid: Zxid;
  readonly error: ErrorCode;
  /** Null: the reply is its header alone, as every reply with an error is. */
  readonly body: ReplyBody | null;
}

/** What a server does about a request. */
export interface Answer {
  /** Null: none is sent. */
  readonly reply: Reply | null;
  /** Whether the server then closes the connection. */
  readonly closes: boolean;
}

export type ReplyBody =
  | { readonly type: 'stat'; readonly stat: Stat }
  | { readonly type: 'path'; readonly path: string }
  | { readonly type: 'created'; readonly path: string; readonly stat: Stat }
  | { readonly type: 'data'; readonly data: Bytes | null; readonly stat: Stat }
  /** In the order of a hash set, on which a client cannot rely. */
  | { readonly type: 'children'; readonly children: readonly string[]; readonly stat: Stat | null }
  | { readonly type: 'acl'; readonly acl: readonly Acl[]; readonly stat: Stat }
  | { readonly type: 'number'; readonly number: number }
  /** To `addWatch`: an error code beside the one of the header, always 0. */
  | { readonly type: 'watching' }
  /** To `sasl`, from a server on which SASL is not set up. */
  | { readonly type: 'noToken' }
  | { readonly type: 'ephemerals'; readonly paths: readonly string[] }
  | { readonly type: 'who'; readonly users: readonly { readonly scheme: string; readonly user: string }[] }
  | { readonly type: 'results'; readonly results: readonly PartResult[] };

/** The answer to one part of a multi or a multiRead. */
export type PartResult =
  | { readonly type: 'error'; readonly error: ErrorCode }
  | { readonly type: 'create'; readonly path: string }
  | { readonly type: 'create2'; readonly path: string; readonly stat: Stat }
  | { readonly type: 'setData'; readonly stat: Stat }
  | { readonly type: 'delete' | 'check' }
  | { readonly type: 'getData'; readonly data: Bytes | null; readonly stat: Stat }
  | { readonly type: 'getChildren'; readonly children: readonly string[] };

export const answer = (zxid: Zxid, body: ReplyBody | null = null): Answer => ({
  reply: { zxid, error: 'OK', body },
  closes: false,
});

export const refusal = (zxid: Zxid, error: ErrorCode): Answer => ({
  reply: { zxid, error, body: null },
  closes: false,
});

/** @returns The reply with its children and ephemerals sorted. Digests take this form: their order follows from the tree. */
export function withSortedNames(reply: Reply): Reply {
  const { body } = reply;
  switch (body?.type) {
    case 'children':
      return { ...reply, body: { ...body, children: body.children.toSorted() } };
    case 'ephemerals':
      return { ...reply, body: { ...body, paths: body.paths.toSorted() } };
    case 'results': {
      const results = body.results.map((part) =>
        part.type === 'getChildren' ? { ...part, children: part.children.toSorted() } : part,
      );
      return { ...reply, body: { ...body, results } };
    }
    default:
      return reply;
  }
}

/** The answer to a write, after it is applied. */
export function answerToWrite(request: WriteRequest, result: Result, zxid: Zxid): Answer {
  const { error, path = '', stat, data = null, results = [] } = result;
  // Another server has the session now: this connection is an old one.
  if ([result, ...results].some((part) => part.error === 'SESSIONMOVED'))
    return { reply: null, closes: true };
  if (error !== 'OK') return refusal(zxid, error);
  switch (request.type) {
    case 'create':
      return answer(zxid, { type: 'path', path });
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return answer(zxid, stat === undefined ? null : { type: 'created', path, stat });
    case 'setData':
    case 'setACL':
      return answer(zxid, stat === undefined ? null : { type: 'stat', stat });
    case 'reconfig':
      return answer(zxid, stat === undefined ? null : { type: 'data', data, stat });
    case 'multi':
      return answer(zxid, { type: 'results', results: results.map(partResult) });
    case 'check':
      // Releases that take a check outside a multi cannot encode its reply.
      return { reply: null, closes: false };
    case 'closeSession':
      return { ...answer(zxid), closes: true };
    default:
      return answer(zxid);
  }
}

function partResult({ type, error, path = '', stat }: Result): PartResult {
  if (type === 'error' || error !== 'OK') return { type: 'error', error };
  switch (type) {
    case 'create':
      return { type, path };
    case 'delete':
    case 'check':
      return { type };
    default:
      if (stat === undefined) return { type: 'error', error };
      return type === 'setData' ? { type, stat } : { type: 'create2', path, stat };
  }
}

/** @returns The answer to a request that this release does not know; null where it does. Source: `Request.isValid`, `UnimplementedRequestProcessor`. */
export function unimplemented(type: RequestType, { unknown, takesLoneCheck }: ServiceRules): Answer | null {
  const isKnown = type === 'check' ? takesLoneCheck : type !== 'unknown' && !unknown.includes(type);
  return isKnown ? null : { ...refusal(-1, 'UNIMPLEMENTED'), closes: true };
}
