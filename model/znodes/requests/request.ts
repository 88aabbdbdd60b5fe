/** Requests of clients, one type for each operation. Source: `ZooDefs.OpCode`, zookeeper.jute. */
import type { Bytes, Counters } from '../tree/znode.ts';
import type { Zxid } from '../../zxid.ts';

export type CreateRequest =
  | (Creation & { readonly type: 'create' | 'create2' | 'createContainer' })
  | (Creation & { readonly type: 'createTTL'; readonly ttlMs: number });

/** An entry as a client wrote it: on the wire both texts can be missing. */
export interface RequestedAcl {
  readonly perms: number;
  readonly scheme: string | null;
  readonly id: string | null;
}

interface Creation {
  readonly path: string;
  readonly data: Bytes | null;
  readonly acl: readonly RequestedAcl[] | null;
  /** 0 plain, 1 ephemeral, 2 sequential, 3 both, 4 container, 5 TTL, 6 sequential TTL. */
  readonly flags: number;
  readonly counters?: Counters;
}

export interface DeleteRequest {
  readonly type: 'delete';
  readonly path: string;
  /** −1: any. */
  readonly version: number;
}

export interface SetDataRequest {
  readonly type: 'setData';
  readonly path: string;
  readonly data: Bytes | null;
  readonly version: number;
}

export interface CheckRequest {
  readonly type: 'check';
  readonly path: string;
  readonly version: number;
}

/** What a multi may hold. */
export type PartRequest = CreateRequest | DeleteRequest | SetDataRequest | CheckRequest;

/** Changes the members of the ensemble: some of them, or all. */
export interface ReconfigRequest {
  readonly type: 'reconfig';
  /** `server.4=localhost:2891:3891:observer;2184`, separated by commas. */
  readonly joining: string | null;
  /** Ids, separated by commas. */
  readonly leaving: string | null;
  /** All members; then the other two do not count. */
  readonly members: string | null;
  /** The version that the configuration must have; −1: any. */
  readonly from: Zxid;
  /** Of the step of a story, whose client counts as the superuser. The wire has no such field. */
  readonly isSuperuser?: true;
}

/** Requests that the leader orders: each takes a zxid, whether it succeeds or not. */
export type WriteRequest =
  | PartRequest
  | {
      readonly type: 'setACL';
      readonly path: string;
      readonly acl: readonly RequestedAcl[] | null;
      /** Of the list, not of the data. */
      readonly version: number;
    }
  /** Sent by the container manager, never by a client. */
  | { readonly type: 'deleteContainer'; readonly path: string }
  | { readonly type: 'multi'; readonly parts: readonly PartRequest[] }
  | { readonly type: 'createSession'; readonly timeoutMs: number }
  | { readonly type: 'closeSession' }
  | ReconfigRequest
  /** A write whose bytes could not be decoded. */
  | { readonly type: 'malformed'; readonly sentAs: RequestType; readonly isMulti: boolean };

/** What a multiRead may hold. */
export interface PartRead {
  readonly type: 'getData' | 'getChildren';
  readonly path: string;
}

/** Requests that a server answers from its own tree. */
export type ReadRequest =
  | {
      readonly type: 'exists' | 'getData' | 'getChildren' | 'getChildren2';
      readonly path: string;
      readonly watch: boolean;
    }
  | { readonly type: 'getACL' | 'getAllChildrenNumber' | 'sync'; readonly path: string }
  | { readonly type: 'getEphemerals'; readonly prefix: string | null }
  | { readonly type: 'multiRead'; readonly parts: readonly PartRead[] }
  /** Mode 0: persistent; 1: persistent and recursive. */
  | { readonly type: 'addWatch'; readonly path: string; readonly mode: number }
  /** Kind 1: children; 2: data; 3: any; since 3.9.0 also 4: persistent; 5: persistent and recursive. */
  | { readonly type: 'checkWatches' | 'removeWatches'; readonly path: string; readonly kind: number }
  | (WatchLists & { readonly type: 'setWatches' })
  | (WatchLists & {
      readonly type: 'setWatches2';
      readonly persistent: readonly string[];
      readonly recursive: readonly string[];
    })
  | { readonly type: 'whoAmI' }
  | { readonly type: 'ping' };

/** Watches that a client had on its last connection, by path. */
interface WatchLists {
  /** The zxid of the last reply that the client got. */
  readonly relativeZxid: Zxid;
  readonly data: readonly string[];
  readonly exist: readonly string[];
  readonly child: readonly string[];
}

/** Sets the watches again that a client had on its last connection. */
export type SetWatchesRequest = Extract<ReadRequest, { type: 'setWatches' | 'setWatches2' }>;

/** Answered by the connection, before all that waits. */
export interface AuthRequest {
  readonly type: 'auth';
  readonly scheme: string;
  readonly auth: Bytes | null;
  /** A host has replaced the password: `auth` is `user:digest`, in UTF-8. */
  readonly isDigested?: true;
}

/** Answered by the connection: SASL is not set up, and the other is a number that stands for no request. */
type RefusedRequest = { readonly type: 'sasl' } | { readonly type: 'unknown' };

export type Request = WriteRequest | ReadRequest | AuthRequest | RefusedRequest;

/** What a client can send as it stands here. */
export type SentRequest = Exclude<Request, { readonly type: 'malformed' | 'unknown' }>;

export type RequestType = Request['type'];

/** Source: `CommitProcessor.needCommit`. */
export function isWrite(request: Request): request is WriteRequest {
  switch (request.type) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL':
    case 'delete':
    case 'deleteContainer':
    case 'setData':
    case 'setACL':
    case 'check':
    case 'multi':
    case 'createSession':
    case 'closeSession':
    case 'reconfig':
    case 'malformed':
      return true;
    default:
      return false;
  }
}

const connectionTypes: readonly RequestType[] = ['auth', 'sasl', 'unknown'];

export const isRead = (request: Request): request is ReadRequest =>
  !isWrite(request) && !connectionTypes.includes(request.type);

export const isEphemeral = (flags: number): boolean => flags === 1 || flags === 3;
