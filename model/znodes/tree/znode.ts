/** A znode, and the stat that clients see of it. Source: `DataNode`, `StatPersisted`. */
import type { SharedMap } from '../../../sim/index.ts';
import type { Zxid } from '../../zxid.ts';
import type { HashWords } from './hashWords.ts';

/** Bytes as a text: one character of 0 to 255 for each. */
export type Bytes = string;

/** A session's 64-bit id, as hexadecimal text or any other unique text. */
export type SessionId = string;

/** One entry of an access control list; `perms` has one bit for each permission. */
export interface Acl {
  readonly perms: number;
  readonly scheme: string;
  readonly id: string;
}

/** How long a znode lives. The real server packs all of it into `ephemeralOwner`. */
export type Lifetime =
  | { readonly type: 'persistent' }
  /** Until its session ends. */
  | { readonly type: 'ephemeral'; readonly session: SessionId }
  /** Until it has lost its last child. */
  | { readonly type: 'container' }
  /** Until it was not written to for this long and has no child. */
  | { readonly type: 'ttl'; readonly ttlMs: number };

export const PERSISTENT: Lifetime = { type: 'persistent' };

export interface Znode {
  readonly data: Bytes | null;
  readonly acl: readonly Acl[];
  readonly lifetime: Lifetime;
  readonly czxid: Zxid;
  readonly mzxid: Zxid;
  readonly pzxid: Zxid;
  readonly ctimeMs: number;
  readonly mtimeMs: number;
  readonly version: number;
  readonly aversion: number;
  /** Children ever created: the next sequence number. Deletions leave it as it is. */
  readonly creations: number;
  /** Names of the children. */
  readonly children: SharedMap<true>;
  /** The most children that it has had since it was created or loaded. Their order in a reply depends on it. */
  readonly childrenMax: number;
  /** Over path, data, list and lifetime, which most writes below a znode leave as they are. */
  readonly contentHash: HashWords;
}

/** What clients learn about a znode. Source: `Stat` of zookeeper.jute. */
export interface Stat {
  readonly czxid: Zxid;
  readonly mzxid: Zxid;
  readonly ctimeMs: number;
  readonly mtimeMs: number;
  readonly version: number;
  readonly cversion: number;
  readonly aversion: number;
  /** Null for all but ephemerals. */
  readonly ephemeralOwner: SessionId | null;
  readonly dataLength: number;
  readonly numChildren: number;
  readonly pzxid: Zxid;
}

/** Source: `DataNode.copyStat`. */
export const statOf = (node: Znode): Stat => ({
  czxid: node.czxid,
  mzxid: node.mzxid,
  ctimeMs: node.ctimeMs,
  mtimeMs: node.mtimeMs,
  version: node.version,
  // One more for each creation and each deletion, although only creations are counted.
  cversion: (2 * node.creations - node.children.size) | 0,
  aversion: node.aversion,
  ephemeralOwner: node.lifetime.type === 'ephemeral' ? node.lifetime.session : null,
  dataLength: node.data?.length ?? 0,
  numChildren: node.children.size,
  pzxid: node.pzxid,
});

/** What the counters of a new znode start at, so that a test can see them overflow. No real client can ask for this. */
export interface Counters {
  /** The number of its first sequential child. */
  readonly sequence: number;
  readonly version: number;
}
