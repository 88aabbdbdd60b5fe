/**
 * Changes that the leader has prepared and not yet applied. Checks see them, so that a client may create a znode and its child without waiting
 * for the first reply.
 *
 * Source: `ZooKeeperServer.outstandingChanges`, `PrepRequestProcessor.getRecordForPath`, `ChangeRecord`.
 */
import { Backlog, SharedMap } from '../../../sim/index.ts';
import { type DataTree, znodeAt } from '../tree/dataTree.ts';
import type { Acl, Lifetime } from '../tree/znode.ts';
import type { Zxid } from '../../zxid.ts';

/** What checks ask of a znode, as a prepared change will leave it. */
export interface PendingZnode {
  readonly acl: readonly Acl[];
  readonly lifetime: Lifetime;
  readonly version: number;
  readonly aversion: number;
  readonly creations: number;
  readonly dataLength: number;
  readonly numChildren: number;
}

/** One literal for all copies: see `roles/leaderState.ts`. */
export function pendingWith(znode: PendingZnode, changes: Partial<PendingZnode>): PendingZnode {
  const {
    acl = znode.acl,
    lifetime = znode.lifetime,
    version = znode.version,
    aversion = znode.aversion,
    creations = znode.creations,
    dataLength = znode.dataLength,
    numChildren = znode.numChildren,
  } = changes;
  return { acl, lifetime, version, aversion, creations, dataLength, numChildren };
}

export interface ChangeRecord {
  readonly zxid: Zxid;
  /** As the request wrote it: the root is empty as a parent and `/` by its own name, and these two do not see each other's changes. */
  readonly path: string;
  /** Null: deleted. */
  readonly znode: PendingZnode | null;
}

export interface Outstanding {
  /** In the order of their zxids. */
  readonly records: Backlog<ChangeRecord>;
  /** The last one of each path. */
  readonly byPath: SharedMap<ChangeRecord>;
  /** By session: the zxid of the last one that leaves an ephemeral of it. */
  readonly byOwner: SharedMap<Zxid>;
}

export const nothingOutstanding: Outstanding = {
  records: Backlog.empty(),
  byPath: SharedMap.empty(),
  byOwner: SharedMap.empty(),
};

const ownerIn = ({ znode }: ChangeRecord): string | null =>
  znode?.lifetime.type === 'ephemeral' ? znode.lifetime.session : null;

export function withRecord({ records, byPath, byOwner }: Outstanding, record: ChangeRecord): Outstanding {
  const owner = ownerIn(record);
  return {
    records: records.push(record),
    byPath: byPath.replace(record.path, record),
    byOwner: owner === null ? byOwner : byOwner.set(owner, record.zxid),
  };
}

/** @returns What is left once a transaction is applied. */
export function withoutApplied(outstanding: Outstanding, zxid: Zxid): Outstanding {
  let { records, byPath, byOwner } = outstanding;
  for (let first = records.first(); first !== undefined && first.zxid <= zxid; first = records.first()) {
    if ((byPath.get(first.path)?.zxid ?? Number.POSITIVE_INFINITY) <= zxid)
      byPath = byPath.delete(first.path);
    const owner = ownerIn(first);
    if (owner !== null && byOwner.get(owner) === first.zxid) byOwner = byOwner.delete(owner);
    records = records.rest();
  }
  return { records, byPath, byOwner };
}

/** @returns The znode as the next transaction will find it; null if there will be none. */
export function pendingZnode(tree: DataTree, { byPath }: Outstanding, path: string): PendingZnode | null {
  const record = byPath.get(path);
  if (record !== undefined) return record.znode;
  const node = znodeAt(tree, path);
  if (node === undefined) return null;
  const { acl, lifetime, version, aversion, creations, data, children } = node;
  return {
    acl,
    lifetime,
    version,
    aversion,
    creations,
    dataLength: data?.length ?? 0,
    numChildren: children.size,
  };
}
