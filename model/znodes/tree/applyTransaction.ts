/**
 * Applies a transaction to a data tree. A second application changes nothing, so a server may load a snapshot that was written while
 * transactions continued, and replay all of them: what is there already is left as it is, what is gone already stays so.
 *
 * Source: `DataTree.processTxn`, `createNode`, `deleteNode`, `setData`, `setACL`, `killSession`.
 */
import type { ErrorCode } from '../requests/errorCode.ts';
import type { Zxid } from '../../zxid.ts';
import {
  changedZnode,
  type DataTree,
  draftOf,
  type DraftTree,
  nameOf,
  newZnode,
  parentOf,
  putZnode,
  removeZnode,
  setSession,
  znodeAt,
} from './dataTree.ts';
import { beginQuota, count, endQuota } from './quotas.ts';
import { contentHashOf } from './stateHash.ts';
import type { CreationBody, Transaction, TransactionBody } from './transaction.ts';
import {
  type Acl,
  type Bytes,
  type Lifetime,
  PERSISTENT,
  type SessionId,
  type Stat,
  statOf,
  type Znode,
} from './znode.ts';

/** What watches report: one change of one znode, with the lists that say which clients may see it. */
export type Change =
  | {
      readonly type: 'created' | 'deleted';
      readonly path: string;
      readonly czxid: Zxid;
      readonly acl: readonly Acl[];
      readonly parentAcl: readonly Acl[];
    }
  | { readonly type: 'dataChanged'; readonly path: string; readonly acl: readonly Acl[] };

/** What the reply is made of. Source: `ProcessTxnResult`. */
export interface Result {
  readonly type: TransactionBody['type'];
  readonly error: ErrorCode;
  readonly path?: string;
  /** As it was right after this part of the transaction. */
  readonly stat?: Stat;
  /** Of a `reconfig`. */
  readonly data?: Bytes | null;
  /** Of a multi, one for each part. */
  readonly results?: readonly Result[];
}

export interface Application {
  readonly tree: DataTree;
  readonly result: Result;
  readonly changes: readonly Change[];
}

/** What some releases do wrong when they replay transactions on a snapshot that has them in part. */
export interface ReplayBugs {
  /** A znode that is left without its parent is taken for a child of the next one (3.8.5, 3.9.4). */
  readonly losesChildren: boolean;
  /** The parent of a znode that is gone already stays as it is (ZOOKEEPER-3125). */
  readonly skipsParent: boolean;
}

export function applyTransaction(tree: DataTree, transaction: Transaction, bugs?: ReplayBugs): Application {
  const draft = draftOf(tree);
  const applying = new Applying(draft, transaction, bugs);
  const result = applying.apply(transaction.body);
  draft.lastZxid = Math.max(draft.lastZxid, transaction.zxid);
  return { tree: draft, result, changes: applying.changes };
}

/** What the parts of one transaction share. */
class Applying {
  readonly changes: Change[] = [];
  private readonly draft: DraftTree;
  private readonly zxid: Zxid;
  private readonly timeMs: number;
  private readonly session: SessionId;
  private readonly bugs: ReplayBugs | undefined;

  constructor(draft: DraftTree, { zxid, timeMs, session }: Transaction, bugs?: ReplayBugs) {
    this.draft = draft;
    this.bugs = bugs;
    this.zxid = zxid;
    this.timeMs = timeMs;
    this.session = session;
  }

  apply(body: TransactionBody): Result {
    const { type } = body;
    switch (type) {
      case 'create':
      case 'create2':
      case 'createContainer':
      case 'createTTL':
        return this.create(body);
      case 'delete':
      case 'deleteContainer':
        return { type, path: body.path, error: this.delete(body.path) ? 'OK' : 'NONODE' };
      case 'setData':
      case 'reconfig':
        return this.change(type, body.path, (node) => this.withData(body, node));
      case 'setACL':
        return this.change(type, body.path, (node) => this.withAcl(body, node));
      case 'check':
        return { type, path: body.path, error: 'OK' };
      case 'createSession':
        setSession(this.draft, this.session, body.timeoutMs);
        return { type, error: 'OK' };
      case 'closeSession':
        this.closeSession(body.paths);
        return { type, error: 'OK' };
      case 'error':
        return { type, error: body.error };
      case 'multi':
        return this.multi(body);
    }
  }

  private create(body: CreationBody): Result {
    const { draft, zxid } = this;
    const { type, path, data, acl } = body;
    const parentPath = parentOf(path);
    const parent = znodeAt(draft, parentPath);
    if (parent === undefined) return { type, path, error: 'NONODE' };
    const parentCreations = body.parentCreations === -1 ? parent.creations + 1 : body.parentCreations;
    // A later transaction may be in the snapshot already: the count never falls, or a sequence number would be given out twice.
    const isNews = parentCreations > parent.creations;
    const counted = isNews ? changedZnode(parent, { creations: parentCreations, pzxid: zxid }) : parent;
    // Asked of the parent and not of the map of znodes: a replay that deletes and makes the parent again leaves the child in the map for a
    // while. 3.8.5 and 3.9.5 ask the map, and such a child is then missing among its parent's children for good.
    const existing = this.bugs?.losesChildren === true ? draft.nodes.get(path) : undefined;
    const children = parent.children.set(nameOf(path), true);
    if (children === parent.children || existing !== undefined) {
      // These releases also give it the list of the transaction (ZOOKEEPER-4846).
      if (existing !== undefined)
        putZnode(
          draft,
          path,
          this.withAcl({ type: 'setACL', path, acl, version: existing.aversion }, existing),
        );
      if (type === 'create' && isNews) putZnode(draft, parentPath, counted);
      return { type, path, error: 'NODEEXISTS' };
    }
    putZnode(draft, parentPath, changedZnode(counted, { children }));
    const { counters } = body;
    const made = newZnode(path, data, acl, lifetimeOf(body, this.session), zxid, this.timeMs);
    const node =
      counters === undefined
        ? made
        : changedZnode(made, { creations: counters.sequence, version: counters.version });
    putZnode(draft, path, node);
    beginQuota(draft, path);
    count(draft, path, 1, data?.length ?? 0);
    this.changes.push({ type: 'created', path, czxid: zxid, acl, parentAcl: parent.acl });
    return { type, path, error: 'OK', stat: statOf(node) };
  }

  /** @returns Whether there was such a znode. */
  private delete(path: string): boolean {
    const { draft, zxid } = this;
    const parentPath = parentOf(path);
    const parent = znodeAt(draft, parentPath);
    if (parent === undefined) return false;
    if (this.bugs?.skipsParent === true && draft.nodes.get(path) === undefined) return false;
    const children = parent.children.delete(nameOf(path));
    // Even if the znode is gone already: the snapshot may hold the parent from before the deletion, and its stat must catch up.
    putZnode(draft, parentPath, changedZnode(parent, { children, pzxid: Math.max(parent.pzxid, zxid) }));
    const node = draft.nodes.get(path);
    if (node === undefined) return false;
    removeZnode(draft, path, node);
    endQuota(draft, path);
    count(draft, path, -1, -(node.data?.length ?? 0));
    this.changes.push({ type: 'deleted', path, czxid: node.czxid, acl: node.acl, parentAcl: parent.acl });
    return true;
  }

  private change(type: TransactionBody['type'], path: string, changed: (node: Znode) => Znode): Result {
    const node = znodeAt(this.draft, path);
    if (node === undefined) return { type, path, error: 'NONODE' };
    const after = changed(node);
    putZnode(this.draft, path, after);
    if (after.data !== node.data)
      count(this.draft, path, 0, (after.data?.length ?? 0) - (node.data?.length ?? 0));
    if (type !== 'setACL') this.changes.push({ type: 'dataChanged', path, acl: node.acl });
    const result: Result = { type, path, error: 'OK', stat: statOf(after) };
    return type === 'reconfig' ? { ...result, data: after.data } : result;
  }

  private withData(
    { path, data, version }: Extract<TransactionBody, { type: 'setData' | 'reconfig' }>,
    node: Znode,
  ): Znode {
    const contentHash = contentHashOf(path, { data, acl: node.acl, lifetime: node.lifetime });
    const { zxid: mzxid, timeMs: mtimeMs } = this;
    return changedZnode(node, { data, version, mzxid, mtimeMs, contentHash });
  }

  private withAcl({ path, acl, version }: Extract<TransactionBody, { type: 'setACL' }>, node: Znode): Znode {
    const contentHash = contentHashOf(path, { data: node.data, acl, lifetime: node.lifetime });
    return changedZnode(node, { acl, aversion: version, contentHash });
  }

  /** Deletes what the leader knew of, then what this server has besides: a replay may find more. */
  private closeSession(paths: readonly string[]): void {
    for (const path of paths) this.delete(path);
    for (const path of this.draft.ephemerals.get(this.session)?.keys() ?? []) this.delete(path);
    setSession(this.draft, this.session, null);
  }

  private multi({ bodies, isPartial }: Extract<TransactionBody, { readonly type: 'multi' }>): Result {
    const failed = bodies.findIndex(({ type }) => type === 'error');
    if (failed < 0) return { type: 'multi', error: 'OK', results: bodies.map((body) => this.apply(body)) };
    if (isPartial === true) for (const body of bodies.slice(0, failed)) this.apply(body);
    // Parts before the refused one are logged as they were prepared, and not applied.
    const results = bodies.map((body, index): Result => {
      const own = body.type === 'error' ? body.error : 'RUNTIMEINCONSISTENCY';
      return { type: 'error', error: index < failed ? 'OK' : own };
    });
    return { type: 'multi', error: 'OK', results };
  }
}

function lifetimeOf(body: CreationBody, session: SessionId): Lifetime {
  switch (body.type) {
    case 'createContainer':
      return { type: 'container' };
    case 'createTTL':
      return { type: 'ttl', ttlMs: body.ttlMs };
    default:
      return body.isEphemeral ? { type: 'ephemeral', session } : PERSISTENT;
  }
}
