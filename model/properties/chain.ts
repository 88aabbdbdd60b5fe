/**
 * Histories that can be compared at a glance: a list of transactions, each with the hash of all up to it. Ghosts keep what the whole run
 * knows in chains; a server's tree has the hash of its own history, so that whether the two agree is one comparison, however long they are.
 */
import { SharedLog } from '../../sim/index.ts';
import type { HashWords, LogRecord } from '../server/database/record.ts';
import { extended, isSameHash, type Tree } from '../server/database/tree.ts';
import type { Zxid } from '../zxid.ts';

/** One transaction. Versions of a chain share storage. */
export interface Link {
  readonly record: LogRecord;
  /** Over the history up to and with this transaction, as the two words of `Tree.historyHash`. */
  readonly hash: number;
  readonly hash2: number;
  /** Row of the trace in which it first appears. */
  readonly row: number;
}

export type Chain = SharedLog<Link>;

/** What of a tree a chain is compared with. */
export type History = Pick<Tree, 'history' | 'historyHash'>;

const NOTHING: HashWords = [0, 0];

export const emptyChain = (): Chain => SharedLog.empty<Link>();

/** @returns The hash of the first `length` transactions. */
function hashAt(chain: Chain, length: number): HashWords {
  const link = chain.at(length - 1);
  return link === undefined ? NOTHING : [link.hash, link.hash2];
}

export function linked(chain: Chain, record: LogRecord, row: number): Chain {
  const words = extended(hashAt(chain, chain.length), record);
  return chain.append({ record, hash: words[0], hash2: words[1], row });
}

/** @returns From where on both can be read, with the transaction before. What is forgotten was the same in both: see `forgetting.ts`. */
export function keptFrom({ history }: History, chain: Chain): number {
  const start = Math.max(history.start, chain.start);
  return start === 0 ? 0 : start + 1;
}

/** Whether a history ends where the chain is forgotten, as that of a server which was down for long. Its hash is compared once it has caught up. */
export const isOutOfReach = ({ history }: History, chain: Chain): boolean =>
  chain.start > 0 && history.length <= chain.start;

/** Whether a list has forgotten what it had at a zxid, or just before it. */
export const isForgotten = <T>(list: SharedLog<T>, zxid: Zxid, zxidOf: (element: T) => Zxid): boolean =>
  list.start > 0 && countUpTo(list, zxid - 1, zxidOf) <= list.start;

export const isForgottenLink = (chain: Chain, zxid: Zxid): boolean => isForgotten(chain, zxid, zxidOfLink);

/** @returns The chain with what `history` has after it; the chain must be a beginning of it. */
export function linkedAll(chain: Chain, { history }: History, row: number): Chain {
  let longer = chain;
  for (let index = chain.length; index < history.length; index++)
    longer = linked(longer, history.at(index) as LogRecord, row);
  return longer;
}

export const isSameRecord = (a: LogRecord, b: LogRecord): boolean =>
  a === b || (a.zxid === b.zxid && a.hash === b.hash && a.hash2 === b.hash2);

/** @returns Whether a history begins with the first `length` transactions of a chain. It costs what the history has beyond them. */
export function beginsWith(tree: History, chain: Chain, length: number): boolean {
  const { history, historyHash } = tree;
  if (history.length < length) return false;
  if (isOutOfReach(tree, chain)) return true;
  const from = Math.max(length, keptFrom(tree, chain));
  let hash = hashAt(chain, from);
  for (let index = from; index < history.length; index++)
    hash = extended(hash, history.at(index) as LogRecord);
  return isSameHash(hash, historyHash);
}

/** @returns Whether one of the two is a beginning of the other. It costs what the history is longer. */
export const areComparable = (history: History, chain: Chain): boolean =>
  beginsWith(history, chain, Math.min(chain.length, history.history.length));

/** @returns How many transactions the two begin with in common. It costs what the history has beyond them, unless they differ earlier. */
export function commonLength(history: History, chain: Chain): number {
  const { history: records } = history;
  let common = Math.min(chain.length, records.length);
  const kept = keptFrom(history, chain);
  while (common > kept && !isSameAt(records, chain, common - 1)) common--;
  if (beginsWith(history, chain, common)) return common;
  return firstDifference(history, chain);
}

/** @returns Index of the first transaction in which the two differ; the length of the shorter one, if they do not. */
export function firstDifference(tree: History, chain: Chain): number {
  const { history } = tree;
  let index = keptFrom(tree, chain);
  while (index < chain.length && index < history.length && isSameAt(history, chain, index)) index++;
  return index;
}

/** @returns The first of `length` transactions of a chain that a history lacks. One that only has others between them lacks none. */
export function firstLacked(tree: History, chain: Chain, length: number): Link | null {
  for (let index = firstDifference(tree, chain); index < length; index++) {
    const link = chain.at(index);
    if (link !== undefined && indexOfRecord(tree.history, link.record) < 0) return link;
  }
  return null;
}

function isSameAt(history: SharedLog<LogRecord>, chain: Chain, index: number): boolean {
  const [ours, theirs] = [history.at(index), chain.at(index)];
  return ours !== undefined && theirs !== undefined && isSameRecord(ours, theirs.record);
}

/** @returns The chain of a whole history, made of another chain as far as the two agree. */
export const rebased = (chain: Chain, history: History, row: number): Chain =>
  linkedAll(chain.truncate(commonLength(history, chain)), history, row);

/** @returns How many elements have a zxid of at most this one; their zxids rise. Found at once where they are dense from it on. */
export function countUpTo<T>(list: SharedLog<T>, zxid: Zxid, zxidOf: (element: T) => Zxid): number {
  const last = list.last();
  if (last === undefined || zxidOf(last) <= zxid) return list.length;
  const count = list.length - (zxidOf(last) - zxid);
  const guess = count > 0 ? list.at(count - 1) : undefined;
  if (guess !== undefined && zxidOf(guess) === zxid) return count;
  let low = list.start;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (zxidOf(list.at(middle) as T) <= zxid) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Frees the elements before a zxid, except for the last few. */
export function forgetUpTo<T>(list: SharedLog<T>, zxid: Zxid, zxidOf: (element: T) => Zxid): void {
  list.forget(countUpTo(list, zxid, zxidOf) - FORGET_MARGIN);
}

const FORGET_MARGIN = 8;

export const forgetLinks = (chain: Chain, zxid: Zxid): void => forgetUpTo(chain, zxid, zxidOfLink);
export const forgetRecords = (records: SharedLog<LogRecord>, zxid: Zxid): void =>
  forgetUpTo(records, zxid, zxidOfRecord);

const zxidOfRecord = ({ zxid }: LogRecord): Zxid => zxid;
const zxidOfLink = ({ record }: Link): Zxid => record.zxid;

/** @returns How many transactions of a chain lie at or before `zxid`. */
export const linksUpTo = (chain: Chain, zxid: Zxid): number => countUpTo(chain, zxid, zxidOfLink);

/** @returns Index of this very transaction in a list whose zxids rise, or −1. */
export function indexOfRecord(records: SharedLog<LogRecord>, record: LogRecord): number {
  const index = countUpTo(records, record.zxid, zxidOfRecord) - 1;
  const found = records.at(index);
  return found !== undefined && isSameRecord(found, record) ? index : -1;
}

/** @returns Index of this very transaction in a chain, or −1. */
export function indexInChain(chain: Chain, record: LogRecord): number {
  const index = linksUpTo(chain, record.zxid) - 1;
  const found = chain.at(index);
  return found !== undefined && isSameRecord(found.record, record) ? index : -1;
}
