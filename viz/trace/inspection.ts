/** What the panel Data asks of the worker, and what it gets: the part of the servers' trees that is open and seen, sessions, and watches. */
import type { Acl, Bytes, Lifetime, Stat } from '../../model/znodes/tree/znode.ts';
import type { Zxid } from '../../model/zxid.ts';
import type { ProcessId } from '../../sim/index.ts';

export interface InspectionAsked {
  /** Of the run that is shown: the worker may have moved on to another one. */
  readonly digest: string;
  readonly row: number;
  /** Keys of the nodes whose children are listed. */
  readonly open: readonly string[];
  /** Which lines of the list are wanted: from `first` up to and without `end`. */
  readonly first: number;
  readonly end: number;
  /** Key of the node whose fields are wanted. */
  readonly picked: string | null;
}

export interface Inspection {
  readonly row: number;
  readonly servers: readonly InspectedServer[];
  /** Lines of the list in all; `lines` are those that were asked for, from line `first` on. */
  readonly count: number;
  readonly first: number;
  readonly lines: readonly NodeLine[];
  readonly picked: PickedNode | null;
  readonly sessions: Listed<SessionFacts>;
  readonly watches: Listed<WatchFacts>;
}

/** A list that may be too long to be shown whole. */
export interface Listed<Item> {
  readonly count: number;
  readonly items: readonly Item[];
}

export interface InspectedServer {
  readonly id: ProcessId;
  /** A server that is down has no tree in memory. */
  readonly isUp: boolean;
  /** The last transaction in its tree; 0: none. */
  readonly lastZxid: Zxid;
  /** Transactions that the newest tree has and this one lacks. */
  readonly lacks: TransactionRange | null;
  /** Transactions that only this tree has. */
  readonly hasAlone: TransactionRange | null;
}

export interface TransactionRange {
  readonly count: number;
  readonly first: Zxid;
  readonly last: Zxid;
}

/** A znode of any server's tree. Its key is its path. */
export interface NodeLine {
  readonly key: string;
  readonly name: string;
  /** From 1, which is the root. */
  readonly level: number;
  readonly children: number;
  readonly isOpen: boolean;
  readonly lifetime: Lifetime['type'];
  /** One for each server, in their order; null: it has no such node. */
  readonly cells: readonly (NodeCell | null)[];
  /** Servers of which something below differs from the newest tree. */
  readonly differsBelow: readonly ProcessId[];
}

export interface NodeCell {
  /** The beginning of its data. */
  readonly data: Bytes | null;
  readonly version: number;
  /** Whether it is another than in the newest tree. */
  readonly isDifferent: boolean;
}

export interface PickedNode {
  readonly key: string;
  /** One for each server, in their order; null: it has no such node. */
  readonly nodes: readonly (NodeFields | null)[];
}

export interface NodeFields {
  /** The beginning of its data; `stat.dataLength` is that of all. */
  readonly data: Bytes | null;
  readonly stat: Stat;
  readonly acl: readonly Acl[];
  readonly lifetime: Lifetime;
}

export interface SessionFacts {
  readonly id: string;
  /** Null: it never expires. */
  readonly timeoutMs: number | null;
  /** The server that its client is connected to; null: none. */
  readonly server: ProcessId | null;
  /** The process of the client, where a connection says it. */
  readonly client: ProcessId | null;
  /** When the leader ends it unless it hears of it again; null: no leader tracks it. */
  readonly expiresInMs: number | null;
  readonly isClosing: boolean;
  readonly ephemerals: Listed<string>;
}

export interface WatchFacts {
  readonly server: ProcessId;
  readonly client: ProcessId;
  readonly path: string;
  readonly kind: 'data' | 'children' | 'persistent' | 'recursive';
}

/** A znode and all below it. */
export type Subtree = readonly { readonly path: string; readonly acl: NodeFields['acl'] }[];
