/**
 * The nodes of a server's tree by key: its znodes, and the values of clients without sessions, which are not znodes. Both are listed below the
 * root.
 */
import { type Tree, znodesOf, type Zxid } from '../../../model/index.ts';
import { znodeHash } from '../../../model/tree/stateHash.ts';
import { statOf, type Znode } from '../../../model/tree/znode.ts';
import type { NodeFields } from '../../data/inspection.ts';

export type Node =
  | { readonly kind: 'znode'; readonly znode: Znode }
  | { readonly kind: 'value'; readonly value: string; readonly mzxid: Zxid };

/** Before the path of a value, so that it is not taken for the znode of this path. */
export const VALUE = '=';

export function nodeAt(tree: Tree, key: string): Node | null {
  if (key.startsWith(VALUE)) {
    const node = tree.nodes.get(key.slice(1));
    return node === undefined ? null : { kind: 'value', value: node.value, mzxid: node.mzxid };
  }
  const znode = znodesOf(tree).nodes.get(key);
  return znode === undefined ? null : { kind: 'znode', znode };
}

export const dataOf = (node: Node): string | null => (node.kind === 'znode' ? node.znode.data : node.value);

export const childCount = (tree: Tree, node: Node, key: string): number =>
  node.kind === 'value' ? 0 : node.znode.children.size + (key === '/' ? tree.nodes.size : 0);

/** @returns The last part of the path; of a value, whose parents need not exist, the whole of it. */
export const nameOf = (key: string): string =>
  key === '/' ? key : key.startsWith(VALUE) ? key.slice(1) : key.slice(key.lastIndexOf('/') + 1);

/** Whether data, access list, lifetime and versions are equal; the children may differ. */
export function isSameNode(a: Node, b: Node): boolean {
  if (a.kind === 'value') return b.kind === 'value' && a.value === b.value && a.mzxid === b.mzxid;
  if (b.kind === 'value') return false;
  if (a.znode === b.znode) return true;
  return equalHashes(ownHash(a.znode), ownHash(b.znode));
}

/** What its children change is left out. */
const ownHash = (znode: Znode): readonly [number, number] =>
  znodeHash({ ...znode, pzxid: 0, creations: 0, children: noChildren });

const noChildren = { size: 0 } as Znode['children'];

const equalHashes = (a: readonly [number, number], b: readonly [number, number]): boolean =>
  a[0] === b[0] && a[1] === b[1];

/** This much of the data is sent to the page. */
const DATA_MAX = 4_000;

export function fieldsOf(node: Node): NodeFields {
  const data = dataOf(node)?.slice(0, DATA_MAX) ?? null;
  if (node.kind === 'value') return { data, mzxid: node.mzxid, znode: null };
  const { acl, lifetime, mzxid } = node.znode;
  return { data, mzxid, znode: { stat: statOf(node.znode), acl, lifetime } };
}
