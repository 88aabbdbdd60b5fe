/**
 * The data tree of a server: a plain value whose versions share storage. A write copies a few short arrays, whatever the size of the tree
 * or of the parent; a copy is the value itself.
 *
 * Source: `DataTree`, `ZKDatabase`.
 */
import { SharedMap } from '../../../sim/index.ts';
import type { Zxid } from '../../zxid.ts';
import { addToGroup, type Groups, removeFromGroup } from './groups.ts';
import { type HashWords, minus, plus } from './hashWords.ts';
import { contentHashOf, sessionHash, znodeHash } from './stateHash.ts';
import { type Acl, type Lifetime, PERSISTENT, type SessionId, type Znode } from './znode.ts';

export interface DataTree {
  /** By path. */
  readonly nodes: SharedMap<Znode>;
  /** Open sessions, with their timeouts in milliseconds. */
  readonly sessions: SharedMap<number>;
  /** Paths of the ephemerals of each session that has any. */
  readonly ephemerals: Groups<true>;
  /** Paths that the container manager looks at. */
  readonly containers: SharedMap<true>;
  readonly ttls: SharedMap<true>;
  /** Paths that have a quota. */
  readonly quotas: SharedMap<true>;
  /** Over nodes and sessions: equal at equal zxid on every server. */
  readonly hash: HashWords;
  readonly lastZxid: Zxid;
}

/** A tree while one transaction is applied: its fields are replaced, what they hold is not edited. */
export type DraftTree = { -readonly [Field in keyof DataTree]: DataTree[Field] };

/** @returns A copy to change. One literal, as in `changedZnode`. */
export function draftOf(tree: DataTree, lastZxid = tree.lastZxid): DraftTree {
  const { nodes, sessions, ephemerals, containers, ttls, quotas, hash } = tree;
  return { nodes, sessions, ephemerals, containers, ttls, quotas, hash, lastZxid };
}

const everyone = (perms: number): readonly Acl[] => [{ perms, scheme: 'world', id: 'anyone' }];

/** Source: `Ids.OPEN_ACL_UNSAFE`. */
export const OPEN_ACL = everyone(31);

/** @returns A tree without a root. */
export const blankTree = (): DraftTree => ({
  nodes: SharedMap.empty(),
  sessions: SharedMap.empty(),
  ephemerals: SharedMap.empty(),
  containers: SharedMap.empty(),
  ttls: SharedMap.empty(),
  quotas: SharedMap.empty(),
  hash: [0, 0],
  lastZxid: 0,
});

/** What a new server starts with. Source: the constructor of `DataTree`, `addConfigNode`. */
export function emptyTree(): DataTree {
  const draft = blankTree();
  const put = (path: string, children: readonly string[], acl = OPEN_ACL, aversion = 0): void => {
    const names = children.reduce((all, name) => all.set(name, true), SharedMap.empty<true>());
    putZnode(draft, path, { ...newZnode(path, '', acl, PERSISTENT, 0, 0), children: names, aversion });
  };
  put('/', ['zookeeper']);
  put('/zookeeper', ['quota', 'config']);
  put('/zookeeper/quota', []);
  put('/zookeeper/config', [], everyone(1), -1);
  return draft;
}

/** @returns A znode without children, as its creation leaves it. Source: `DataTree.createStat`. */
export const newZnode = (
  path: string,
  data: string | null,
  acl: readonly Acl[],
  lifetime: Lifetime,
  zxid: Zxid,
  timeMs: number,
): Znode => ({
  data,
  acl,
  lifetime,
  czxid: zxid,
  mzxid: zxid,
  pzxid: zxid,
  ctimeMs: timeMs,
  mtimeMs: timeMs,
  version: 0,
  aversion: 0,
  creations: 0,
  children: SharedMap.empty(),
  childrenMax: 0,
  contentHash: contentHashOf(path, { data, acl, lifetime }),
});

/** @returns A copy with these fields changed. One literal makes all copies: a spread is several times slower, and every write makes some. */
export function changedZnode(node: Znode, changes: Partial<Znode>): Znode {
  const {
    data = node.data,
    acl = node.acl,
    lifetime = node.lifetime,
    czxid = node.czxid,
    mzxid = node.mzxid,
    pzxid = node.pzxid,
    ctimeMs = node.ctimeMs,
    mtimeMs = node.mtimeMs,
    version = node.version,
    aversion = node.aversion,
    creations = node.creations,
    children = node.children,
    contentHash = node.contentHash,
  } = changes;
  return {
    data,
    acl,
    lifetime,
    czxid,
    mzxid,
    pzxid,
    ctimeMs,
    mtimeMs,
    version,
    aversion,
    creations,
    children,
    childrenMax: Math.max(node.childrenMax, children.size),
    contentHash,
  };
}

/** @returns The znode at a path, if there is one. The root has two: `/`, and the empty path, which is what precedes the last slash of `/a`. */
export const znodeAt = (tree: DataTree, path: string): Znode | undefined =>
  tree.nodes.get(path === '' ? '/' : path);

/** @returns The path up to the last slash: empty for `/a`. */
export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

/** @returns `/a` and `/a/b` for `/a/b`. */
export const pathsDownTo = (path: string): readonly string[] =>
  path === '' ? [] : [...pathsDownTo(parentOf(path)), path];

export const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Puts a znode in the place of what is at this path, with its entries in the lists by lifetime. */
export function putZnode(draft: DraftTree, path: string, node: Znode): void {
  const key = path === '' ? '/' : path;
  const old = draft.nodes.get(key);
  if (old !== undefined) draft.hash = minus(draft.hash, znodeHash(old));
  if (old?.lifetime !== node.lifetime) {
    if (old !== undefined) unlist(draft, key, old.lifetime);
    list(draft, key, node.lifetime);
  }
  draft.nodes = draft.nodes.replace(key, node);
  draft.hash = plus(draft.hash, znodeHash(node));
}

export function removeZnode(draft: DraftTree, path: string, node: Znode): void {
  unlist(draft, path, node.lifetime);
  draft.nodes = draft.nodes.delete(path);
  draft.hash = minus(draft.hash, znodeHash(node));
}

function list(draft: DraftTree, path: string, lifetime: Lifetime): void {
  if (lifetime.type === 'ephemeral')
    draft.ephemerals = addToGroup(draft.ephemerals, lifetime.session, path, true);
  else if (lifetime.type === 'container') draft.containers = draft.containers.set(path, true);
  else if (lifetime.type === 'ttl') draft.ttls = draft.ttls.set(path, true);
}

function unlist(draft: DraftTree, path: string, lifetime: Lifetime): void {
  if (lifetime.type === 'ephemeral')
    draft.ephemerals = removeFromGroup(draft.ephemerals, lifetime.session, path);
  else if (lifetime.type === 'container') draft.containers = draft.containers.delete(path);
  else if (lifetime.type === 'ttl') draft.ttls = draft.ttls.delete(path);
}

/** @param timeoutMs - Null where the session ends. */
export function setSession(draft: DraftTree, session: SessionId, timeoutMs: number | null): void {
  const old = draft.sessions.get(session);
  if (old !== undefined) draft.hash = minus(draft.hash, sessionHash(session, old));
  if (timeoutMs === null) {
    draft.sessions = draft.sessions.delete(session);
    return;
  }
  draft.sessions = draft.sessions.set(session, timeoutMs);
  draft.hash = plus(draft.hash, sessionHash(session, timeoutMs));
}
