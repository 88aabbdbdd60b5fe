/**
 * The replicated state machine: the data tree, and the transactions of which it is made. What surrounds it
 * knows only `emptyTree`, `applyToTree` and `znodesOf`.
 *
 * Source: `DataTree.processTxn`, `ZKDatabase`.
 */
import { SharedLog, SharedMap } from '../../../sim/index.ts';
import {
  type Application as Applied,
  applyTransaction,
  type ReplayBugs,
} from '../../znodes/tree/applyTransaction.ts';
import { type DataTree, emptyTree as emptyDataTree } from '../../znodes/tree/dataTree.ts';
import { epochOf, type Zxid } from '../../zxid.ts';
import { type HashWords, hashText, type LogRecord } from './record.ts';
import { applyCreateOrSet } from '../../znodes/requests/createOrSet.ts';
import { bytesOf, textOf } from '../../znodes/wire/utf8.ts';

export interface Tree {
  /** Open sessions of `write` and `read` steps, which own nothing and never expire, with the zxid that opened each. */
  readonly sessions: SharedMap<Zxid>;
  /** The data tree, with what the last transaction on it came to; null before the first. */
  readonly service: Applied | null;
  /** What the digest takes of znodes and sessions. Of a `write` it takes path, value and zxid, as stored digests require. */
  readonly hash: HashWords;
  /**
   * The transactions of which the tree is made, oldest first. A real tree forgets them; properties ask what a server has delivered, and
   * in which order.
   */
  readonly history: SharedLog<LogRecord>;
  /** 64 bits over the history in its order: equal for equal histories. */
  readonly historyHash: HashWords;
  /** Whether its znodes were rebuilt from a snapshot. No hash covers their indexes, so it is never exchanged for an equal tree. */
  readonly isLoaded: boolean;
}

export const emptyTree = (): Tree => ({
  sessions: SharedMap.empty<Zxid>(),
  service: null,
  hash: [0, 0],
  history: SharedLog.empty<LogRecord>(),
  historyHash: [0, 0],
  isLoaded: false,
});

/** One application: what was made of a tree and a transaction. */
interface Application {
  readonly before: Tree;
  readonly record: LogRecord;
  readonly after: Tree;
}

/**
 * The last applications of all servers, by the low bits of their zxids. The servers of an ensemble apply the same transactions to equal trees:
 * the first to do so makes the next tree, the others find it here and share it. It is not state: forgetting changes nothing.
 */
const applications: (Application | undefined)[] = Array.from({ length: 256 }, () => undefined);

/** @returns The tree after one more transaction. One that is applied again changes nothing but what it writes. */
export function applyToTree(tree: Tree, record: LogRecord): Tree {
  if (tree.isLoaded) return withTransaction(tree, record);
  const place = record.zxid & (applications.length - 1);
  const known = applications[place];
  if (known !== undefined && known.record === record && isSameTree(known.before, tree)) return known.after;
  const after = withTransaction(tree, record);
  applications[place] = { before: tree, record, after };
  return after;
}

/** Their hashes stand for all they hold, here as in the digest. */
export const isSameTree = (a: Tree, b: Tree): boolean =>
  a === b ||
  (a.history.length === b.history.length &&
    isSameHash(a.historyHash, b.historyHash) &&
    isSameHash(a.hash, b.hash) &&
    isSameHash(znodesOf(a).hash, znodesOf(b).hash));

export const isSameHash = (a: HashWords, b: HashWords): boolean => a[0] === b[0] && a[1] === b[1];

/** As `applyToTree`, but the result is not shared with other servers. */
export function withTransaction(tree: Tree, record: LogRecord, bugs?: ReplayBugs): Tree {
  const { zxid, txn } = record;
  const last = tree.history.last();
  const isNew = last === undefined || zxid > last.zxid;
  const history = isNew ? tree.history.append(record) : tree.history;
  const historyHash = isNew ? extended(tree.historyHash, record) : tree.historyHash;
  let { sessions, hash, service } = tree;
  switch (txn.type) {
    case 'createSession':
      if (sessions.get(txn.session) === undefined) hash = toggled(hash, txn.session, '', zxid);
      else
        hash = toggled(toggled(hash, txn.session, '', sessions.get(txn.session) ?? 0), txn.session, '', zxid);
      sessions = sessions.set(txn.session, zxid);
      break;
    case 'closeSession': {
      const opened = sessions.get(txn.session);
      if (opened !== undefined) hash = toggled(hash, txn.session, '', opened);
      sessions = sessions.delete(txn.session);
      break;
    }
    case 'set': {
      const { session, path, value, timeMs = 0, body } = txn;
      const [before, cxid] = [znodesOf(tree), record.cxid];
      service =
        body === undefined
          ? applyCreateOrSet(before, { zxid, timeMs, session, cxid }, path, bytesOf(value))
          : applyTransaction(before, { zxid, timeMs, session, cxid, body }, bugs);
      // A server that has lost a transaction, or kept one too many, cannot apply all that follow.
      if (body !== undefined && (service.result.results?.at(-1) ?? service.result).error !== 'OK') break;
      const old = service.result.type === 'create' ? undefined : before.nodes.get(path);
      if (old !== undefined && old.data !== null) hash = toggled(hash, path, textOf(old.data), old.mzxid);
      hash = toggled(hash, path, value, zxid);
      break;
    }
    case 'service': {
      const { session, timeMs, body } = txn;
      const before = znodesOf(tree);
      const applied = applyTransaction(before, { zxid, timeMs, session, cxid: record.cxid, body }, bugs);
      const after = applied.tree.hash;
      service = applied;
      hash = [hash[0] ^ before.hash[0] ^ after[0], hash[1] ^ before.hash[1] ^ after[1]];
      break;
    }
  }
  return { sessions, service, hash, history, historyHash, isLoaded: tree.isLoaded };
}

const noZnodes: DataTree = emptyDataTree();

export const znodesOf = ({ service }: Tree): DataTree => service?.tree ?? noZnodes;

/** @returns The same tree with znodes that were loaded from a snapshot. */
export function withZnodes(tree: Tree, znodes: DataTree): Tree {
  const before = znodesOf(tree).hash;
  const { hash } = tree;
  const service: Applied = { tree: znodes, result: { type: 'check', error: 'OK' }, changes: [] };
  return {
    ...tree,
    service,
    hash: [hash[0] ^ before[0] ^ znodes.hash[0], hash[1] ^ before[1] ^ znodes.hash[1]],
    isLoaded: true,
  };
}

/** Puts an entry into the hash, or takes it out again: the two are the same operation. */
export function toggled(words: HashWords, key: string, value: string, zxid: Zxid): HashWords {
  const entry = hashText(hashText([zxid | 0, epochOf(zxid)], key), value);
  return [words[0] ^ entry[0], words[1] ^ entry[1]];
}

export const extended = (words: HashWords, { hash, hash2 }: LogRecord): HashWords => [
  Math.imul(words[0] ^ hash, 0x01000193),
  Math.imul(words[1] ^ hash2 ^ (words[1] >>> 15), 0x85ebca6b),
];
