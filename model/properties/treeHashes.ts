/**
 * Trees and transactions are compared by their hashes, and a tree's hash is kept up to date with each change. One that drifts from the tree, or
 * leaves out a field, would make other properties blind.
 *
 * Source: `DataTree.compareSnapshotDigests`, which checks a digest against the znodes that were loaded.
 */
import { type LogRecord, recordOf, type Txn } from '../server/database/record.ts';
import { emptyTree, isSameHash, toggled, type Tree, znodesOf } from '../server/database/tree.ts';
import { changedZnode, type DataTree } from '../znodes/tree/dataTree.ts';
import { type HashWords, plus } from '../znodes/tree/hashWords.ts';
import { contentHashOf, sessionHash, znodeHash } from '../znodes/tree/stateHash.ts';
import type { Znode } from '../znodes/tree/znode.ts';
import { bytesOf, textOf } from '../znodes/wire/utf8.ts';
import { isSameRecord } from './chain.ts';

/** Larger trees and longer histories are not read as a whole. */
const NODES_MAX = 50;
const HISTORY_MAX = 200;

const AT_FIRST = znodesOf(emptyTree());

/** @returns Whether the hashes of a tree are those of what it holds now. */
export function hasTrueHashes(tree: Tree): boolean {
  const znodes = znodesOf(tree);
  if (znodes.nodes.size + znodes.sessions.size + tree.sessions.size > NODES_MAX) return true;
  const hash = tree.history.length > HISTORY_MAX ? null : hashOfTree(tree);
  if (hash !== null && !isSameHash(hash, tree.hash)) return false;
  return znodes === AT_FIRST || isSameHash(hashOfZnodes(znodes), znodes.hash);
}

const hashOfZnode = (path: string, node: Znode): HashWords =>
  znodeHash(changedZnode(node, { contentHash: contentHashOf(path, node) }));

function hashOfZnodes({ nodes, sessions }: DataTree): HashWords {
  let hash: HashWords = [0, 0];
  for (const [path, node] of nodes.toJSON()) hash = plus(hash, hashOfZnode(path, node));
  for (const [session, timeoutMs] of sessions.toJSON()) hash = plus(hash, sessionHash(session, timeoutMs));
  return hash;
}

/** @returns Null if it depends on the order of `write` steps and other requests, which enter the hash in different ways. */
function hashOfTree(tree: Tree): HashWords | null {
  const znodes = znodesOf(tree);
  let hash: HashWords = [0, 0];
  for (const [session, zxid] of tree.sessions.toJSON()) hash = toggled(hash, session, '', zxid);
  const txns = tree.history.toJSON().map(({ txn }) => txn);
  if (txns.every(({ type }) => type !== 'set'))
    return [hash[0] ^ AT_FIRST.hash[0] ^ znodes.hash[0], hash[1] ^ AT_FIRST.hash[1] ^ znodes.hash[1]];
  if (tree.isLoaded || !txns.every(isPlain)) return null;
  for (const [path, { data, mzxid }] of znodes.nodes.toJSON())
    if (data !== null && mzxid > 0) hash = toggled(hash, path, textOf(data), mzxid);
  return hash;
}

/** It changes no znode that is there from the start, and its value is not changed by the encoding. */
const isPlain = (txn: Txn): boolean =>
  txn.type === 'set'
    ? AT_FIRST.nodes.get(txn.path) === undefined && textOf(bytesOf(txn.value)) === txn.value
    : txn.type !== 'service';

/** @returns Whether the hashes depend on each field of a tree's last transaction, of its session, and of a znode that it has changed. */
export function hashesCoverLast(tree: Tree): boolean {
  const record = tree.history.last();
  if (record === undefined) return true;
  if (othersThan(record).some((other) => isSameRecord({ ...other, zxid: record.zxid }, record))) return false;
  const { nodes, sessions } = znodesOf(tree);
  const { session } = record.txn;
  const timeoutMs = sessions.get(session);
  if (timeoutMs !== undefined) {
    const others = [sessionHash(`${session}0`, timeoutMs), sessionHash(session, timeoutMs + 1)];
    if (others.some((other) => isSameHash(other, sessionHash(session, timeoutMs)))) return false;
  }
  const path = tree.service?.changes[0]?.path ?? '';
  const node = nodes.get(path);
  return node === undefined || path.startsWith('/zookeeper') || coversZnode(path, node);
}

/** @returns Transactions that differ from this one in one field. */
function othersThan({ zxid, cxid, txn }: LogRecord): readonly LogRecord[] {
  const txns: Txn[] = [{ ...txn, session: `${txn.session}0` }];
  if (txn.type === 'set') txns.push({ ...txn, path: `${txn.path}0` }, { ...txn, value: `${txn.value}0` });
  if (txn.type === 'service') {
    const body = { type: 'delete', path: 'path' in txn.body ? `${txn.body.path}0` : '/' } as const;
    txns.push({ ...txn, timeMs: txn.timeMs + 1 }, { ...txn, body });
  }
  return [
    recordOf(zxid + 1, cxid, txn),
    recordOf(zxid, cxid + 1, txn),
    ...txns.map((other) => recordOf(zxid, cxid, other)),
  ];
}

const NUMBERS = [
  'czxid',
  'mzxid',
  'pzxid',
  'ctimeMs',
  'mtimeMs',
  'version',
  'aversion',
  'creations',
] as const;

function coversZnode(path: string, node: Znode): boolean {
  const { data, acl, lifetime, children } = node;
  const changes: readonly Partial<Znode>[] = [
    ...NUMBERS.map((field) => ({ [field]: node[field] + 1 })),
    { data: `${data ?? ''}0` },
    { lifetime: { type: lifetime.type === 'container' ? 'persistent' : 'container' } },
    { children: children.set('/', true) },
    ...acl.slice(0, 1).flatMap((first) =>
      [{ perms: first.perms ^ 1 }, { scheme: `${first.scheme}0` }, { id: `${first.id}0` }].map((change) => ({
        acl: acl.with(0, { ...first, ...change }),
      })),
    ),
  ];
  const hash = hashOfZnode(path, node);
  const others = changes.map((change) => hashOfZnode(path, changedZnode(node, change)));
  return ![hashOfZnode(`${path}0`, node), ...others].some((other) => isSameHash(other, hash));
}
