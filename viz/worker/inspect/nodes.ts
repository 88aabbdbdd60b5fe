/** The znodes of a server's tree, by path. */
import { type Tree, znodesOf } from '../../../model/index.ts';
import { isSameHash } from '../../../model/server/database/tree.ts';
import { znodeHash } from '../../../model/znodes/tree/stateHash.ts';
import { statOf, type Znode } from '../../../model/znodes/tree/znode.ts';
import type { NodeFields } from '../../trace/inspection.ts';

export const nodeAt = (tree: Tree, path: string): Znode | null => znodesOf(tree).nodes.get(path) ?? null;

/** Whether data, access list, lifetime and versions are equal; the children may differ. */
export const isSameNode = (a: Znode, b: Znode): boolean => a === b || isSameHash(ownHash(a), ownHash(b));

/** What its children change is left out. */
const ownHash = (znode: Znode): readonly [number, number] =>
  znodeHash({ ...znode, pzxid: 0, creations: 0, children: noChildren });

const noChildren = { size: 0 } as Znode['children'];

/** This much of the data is sent to the page. */
const DATA_MAX = 4_000;

export function fieldsOf(znode: Znode): NodeFields {
  const { data, acl, lifetime } = znode;
  return { data: data?.slice(0, DATA_MAX) ?? null, stat: statOf(znode), acl, lifetime };
}
