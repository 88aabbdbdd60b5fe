/**
 * How long a request, a reply or a transaction is, without encoding it. `jute.maxbuffer` limits each of them.
 *
 * Source: zookeeper.jute, `BinaryOutputArchive`, `NIOServerCnxn.readLength`.
 */
import type { TransactionBody } from '../tree/transaction.ts';
import type { Acl, Bytes } from '../tree/znode.ts';
import type { PartResult, Reply, ReplyBody } from './reply.ts';
import type { CreateRequest, Request, RequestedAcl } from './request.ts';

const INT = 4;
const LONG = 8;
/** Precedes each part of a multi, and ends the list of them. */
const MULTI_HEADER = 9;

export const requestBytes = (request: Request): number => 2 * INT + bodyBytes(request);

/** Each UTF-16 unit is encoded by itself, surrogates too. */
function textBytes(text: string | null): number {
  if (text === null) return INT;
  let bytes = INT;
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : 3;
  }
  return bytes;
}

const dataBytes = (data: Bytes | null): number => INT + (data?.length ?? 0);

const listBytes = <Entry>(entries: readonly Entry[] | null, bytesOf: (entry: Entry) => number): number =>
  (entries ?? []).reduce((sum, entry) => sum + bytesOf(entry), INT);

const aclBytes = (acl: readonly (Acl | RequestedAcl)[] | null): number =>
  listBytes(acl, ({ scheme, id }) => INT + textBytes(scheme) + textBytes(id));

const createBytes = (request: CreateRequest): number =>
  textBytes(request.path) +
  dataBytes(request.data) +
  aclBytes(request.acl) +
  INT +
  (request.type === 'createTTL' ? LONG : 0);

function bodyBytes(request: Request): number {
  switch (request.type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
      return createBytes(request);
    case 'delete':
    case 'check':
    case 'addWatch':
    case 'checkWatches':
    case 'removeWatches':
      return textBytes(request.path) + INT;
    case 'setData':
      return textBytes(request.path) + dataBytes(request.data) + INT;
    case 'setACL':
      return textBytes(request.path) + aclBytes(request.acl) + INT;
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
      return textBytes(request.path) + 1;
    case 'deleteContainer':
    case 'getACL':
    case 'getAllChildrenNumber':
    case 'sync':
      return textBytes(request.path);
    case 'getEphemerals':
      return textBytes(request.prefix);
    case 'multi':
      return request.parts.reduce((sum, part) => sum + MULTI_HEADER + bodyBytes(part), MULTI_HEADER);
    case 'multiRead':
      return request.parts.reduce((sum, { path }) => sum + MULTI_HEADER + textBytes(path) + 1, MULTI_HEADER);
    case 'setWatches':
    case 'setWatches2': {
      const lists = [request.data, request.exist, request.child];
      const lasting = request.type === 'setWatches2' ? [request.persistent, request.recursive] : [];
      return [...lists, ...lasting].reduce((sum, paths) => sum + listBytes(paths, textBytes), LONG);
    }
    case 'auth':
      return INT + textBytes(request.scheme) + dataBytes(request.auth);
    case 'reconfig':
      return textBytes(request.joining) + textBytes(request.leaving) + textBytes(request.members) + LONG;
    case 'createSession':
      return INT;
    case 'closeSession':
    case 'whoAmI':
    case 'ping':
    case 'malformed':
    case 'sasl':
    case 'unknown':
      return 0;
  }
}

const STAT = 68;

export const replyBytes = ({ body }: Reply): number =>
  2 * INT + LONG + (body === null ? 0 : resultBytes(body));

/** Each field of a result is encoded the same, whatever the request was. */
function resultBytes(result: ReplyBody | PartResult): number {
  switch (result.type) {
    case 'results':
      return result.results.reduce((sum, part) => sum + MULTI_HEADER + resultBytes(part), MULTI_HEADER);
    case 'ephemerals':
      return listBytes(result.paths, textBytes);
    case 'who':
      return listBytes(result.users, ({ scheme, user }) => textBytes(scheme) + textBytes(user));
    case 'error':
    case 'number':
    case 'watching':
    case 'noToken':
      return INT;
    default:
      return (
        ('path' in result ? textBytes(result.path) : 0) +
        ('data' in result ? dataBytes(result.data) : 0) +
        ('children' in result ? listBytes(result.children, textBytes) : 0) +
        ('acl' in result ? aclBytes(result.acl) : 0) +
        ('stat' in result && result.stat !== null ? STAT : 0)
      );
  }
}

const TRANSACTION_HEADER = 32;
const TRANSACTION_DIGEST = 12;

/** @param format - Since 3.6.0 a transaction ends with a digest, and the end of a session lists its ephemerals. */
export function transactionBytes(body: TransactionBody, format: 'plain' | 'listing'): number {
  if (format === 'listing') return TRANSACTION_HEADER + changeBytes(body) + TRANSACTION_DIGEST;
  return TRANSACTION_HEADER + (body.type === 'closeSession' ? 0 : changeBytes(body));
}

function changeBytes(body: TransactionBody): number {
  switch (body.type) {
    case 'multi':
      return listBytes(body.bodies, (part) => 2 * INT + changeBytes(part));
    case 'closeSession':
      return listBytes(body.paths, textBytes);
    case 'createSession':
    case 'error':
      return INT;
    case 'delete':
    case 'deleteContainer':
      return textBytes(body.path);
    default:
      return (
        textBytes(body.path) +
        ('data' in body ? dataBytes(body.data) : 0) +
        ('acl' in body ? aclBytes(body.acl) : 0) +
        ('isEphemeral' in body ? 1 : 0) +
        ('ttlMs' in body ? LONG : 0) +
        INT
      );
  }
}
