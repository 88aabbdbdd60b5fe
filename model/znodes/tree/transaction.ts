/**
 * Transactions on the data tree, as the leader prepares them and every server applies them.
 *
 * Source: `TxnHeader` and the records of `org.apache.zookeeper.txn`.
 */
import type { ErrorCode } from '../requests/errorCode.ts';
import type { Zxid } from '../../zxid.ts';
import type { Acl, Bytes, Counters, SessionId } from './znode.ts';

export interface Transaction {
  readonly zxid: Zxid;
  /** The leader's clock when it prepared the transaction; no other clock is ever asked. */
  readonly timeMs: number;
  readonly session: SessionId;
  /** The client's number of the request; 0 for what no client waits for. */
  readonly cxid: number;
  readonly body: TransactionBody;
}

interface Creation {
  readonly path: string;
  readonly data: Bytes | null;
  readonly acl: readonly Acl[];
  /** `creations` of the parent afterwards, as the leader counted; −1: one more than before. */
  readonly parentCreations: number;
  readonly counters?: Counters;
}

export type CreationBody =
  | (Creation & { readonly type: 'create' | 'create2'; readonly isEphemeral: boolean })
  | (Creation & { readonly type: 'createContainer' })
  | (Creation & { readonly type: 'createTTL'; readonly ttlMs: number });

export type TransactionBody =
  | CreationBody
  | { readonly type: 'delete' | 'deleteContainer'; readonly path: string }
  | {
      readonly type: 'setData' | 'reconfig';
      readonly path: string;
      readonly data: Bytes | null;
      /** The version that the data gets. */
      readonly version: number;
    }
  | {
      readonly type: 'setACL';
      readonly path: string;
      readonly acl: readonly Acl[];
      /** The version that the list gets. */
      readonly version: number;
    }
  | { readonly type: 'check'; readonly path: string; readonly version: number }
  | { readonly type: 'createSession'; readonly timeoutMs: number }
  /** With the ephemerals that the leader knew of. */
  | { readonly type: 'closeSession'; readonly paths: readonly string[] }
  /** A request that was refused: it changes nothing and takes its zxid. */
  | { readonly type: 'error'; readonly error: ErrorCode }
  /** All or nothing: with one error among them, none is applied. */
  | {
      readonly type: 'multi';
      readonly bodies: readonly TransactionBody[];
      /** Only with the variant `multi-not-undone`. */
      readonly isPartial?: true;
    };
