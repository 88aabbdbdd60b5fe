/**
 * The state of the reference server: one sequential ZooKeeper without replication, pending changes or snapshots. This folder takes only types
 * from the rest of the model, so a mistake there is not repeated here.
 *
 * Source: "Data Model" of ZooKeeper's Programmer's Guide.
 */
import { SharedMap } from '../../../sim/data/sharedMap.ts';
import type { Acl, Counters, Stat } from '../../znodes/tree/znode.ts';

/** The place of a write in the order, and the leader's clock at that moment. */
export interface Stamp {
  readonly zxid: number;
  readonly timeMs: number;
}

export interface Node {
  readonly data: string | null;
  readonly created: Stamp;
  readonly modified: Stamp;
  readonly version: number;
  readonly aversion: number;
  readonly acl: readonly Acl[];
  /** Of an ephemeral znode. */
  readonly session: string | null;
  readonly children: Children;
}

interface Children {
  readonly names: SharedMap<true>;
  /** Null: no child has changed since the znode was created. */
  readonly pzxid: number | null;
  readonly cversion: number;
  /** The number of the next sequential child. */
  readonly sequence: number;
  /** Whether the end of a session has ever deleted one. */
  readonly hasLostEphemeral: boolean;
}

export interface Session {
  readonly timeoutMs: number;
  readonly ephemerals: SharedMap<true>;
  /** The client's number of its last successful write. */
  readonly xid: number;
}

export interface State {
  readonly nodes: SharedMap<Node>;
  readonly sessions: SharedMap<Session>;
  /** Whether any ACL so far has kept some clients from reading. */
  readonly isRestricted: boolean;
}

/** The counter of sequential children stays here once it has reached it. */
export const SEQUENCE_MAX = 2_147_483_647;

export const OPEN: readonly Acl[] = [{ perms: 31, scheme: 'world', id: 'anyone' }];

const NO_CHILDREN: Children = {
  names: SharedMap.empty(),
  pzxid: null,
  cversion: 0,
  sequence: 0,
  hasLostEphemeral: false,
};

export const newNode = (
  data: string | null,
  acl: readonly Acl[],
  stamp: Stamp,
  session: string | null,
  counters?: Counters,
): Node => ({
  data,
  created: stamp,
  modified: stamp,
  version: counters?.version ?? 0,
  aversion: 0,
  acl,
  session,
  children:
    counters === undefined
      ? NO_CHILDREN
      : { ...NO_CHILDREN, cversion: (2 * counters.sequence) | 0, sequence: counters.sequence },
});

/** The children that a server starts with were never created, and `cversion` is lower by their number. */
function builtIn(...names: readonly string[]): Node {
  const node = newNode('', OPEN, { zxid: 0, timeMs: 0 }, null);
  const all = names.reduce((some, name) => some.set(name, true), node.children.names);
  return { ...node, children: { ...node.children, names: all, cversion: 0 - names.length } };
}

export const initialState: State = {
  nodes: SharedMap.empty<Node>()
    .set('/', builtIn('zookeeper'))
    .set('/zookeeper', builtIn('config', 'quota'))
    .set('/zookeeper/config', builtIn())
    .set('/zookeeper/quota', builtIn()),
  sessions: SharedMap.empty(),
  isRestricted: false,
};

export const statOf = ({ data, created, modified, version, aversion, session, children }: Node): Stat => ({
  czxid: created.zxid,
  mzxid: modified.zxid,
  ctimeMs: created.timeMs,
  mtimeMs: modified.timeMs,
  version,
  cversion: children.cversion,
  aversion,
  ephemeralOwner: session,
  dataLength: data?.length ?? 0,
  numChildren: children.names.size,
  pzxid: children.pzxid ?? created.zxid,
});

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

const ORDINARY = /^(?!\/zookeeper(?:\/|$))(?:\/(?!\.\.?(?:\/|$))[ -.0-~\u00a0-\ud7ff]+)+$/;

/** @returns Whether a path is invalid by its slashes and dots alone. */
export const isMalformed = (path: string): boolean => path !== '/' && /^(?!\/)|\/\.{0,2}(?:\/|$)/.test(path);

/** @returns Whether a path is valid and outside `/zookeeper`, which servers fill by themselves, each release in its own way. Nothing is predicted for other paths. */
export const isOrdinary = (path: string): boolean => path === '/' || ORDINARY.test(path);
