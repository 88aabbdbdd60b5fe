/**
 * How long a request is on the wire, without encoding it. A server closes a connection on which a longer frame than `jute.maxbuffer` comes.
 *
 * Source: zookeeper.jute, `BinaryOutputArchive`, `NIOServerCnxn.readLength`.
 */
import type { Acl, Bytes } from '../tree/znode.ts';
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
