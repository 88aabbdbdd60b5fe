/**
 * The order in which Java lists a hash set: by the low bits of the hashes, and in the order of insertion where these are equal. A client
 * that takes the first child for the oldest is wrong for this reason.
 *
 * Source: `DataNode.addChild`, `DataTree.getEphemerals`, `killSession`, `ServerCnxn.authInfo`; Java's `HashMap` and `ConcurrentHashMap`.
 */
import type { Change } from '../tree/applyTransaction.ts';
import type { DataTree } from '../tree/dataTree.ts';
import type { Znode } from '../tree/znode.ts';
import type { Identity } from './identity.ts';

const SLOTS = 16;
const SLOTS_FOR_CHILDREN = 8;

/** A table doubles when it is more than three quarters full, and never shrinks. */
function slotsFor(sizeMax: number, initial: number): number {
  let slots = initial;
  while (sizeMax > 0.75 * slots) slots *= 2;
  return slots;
}

/** Source: `String.hashCode`. */
function textHash(text: string): number {
  let hash = 0;
  for (let index = 0; index < text.length; index++) hash = (Math.imul(31, hash) + text.charCodeAt(index)) | 0;
  return hash;
}

/** @param ageOf - Lower for what was inserted earlier. Entries of equal age keep their order. */
function inTable<Entry>(
  entries: readonly Entry[],
  slots: number,
  hashOf: (entry: Entry) => number,
  ageOf: (entry: Entry) => number = () => 0,
): readonly Entry[] {
  if (entries.length < 2) return entries;
  return entries
    .map((entry) => {
      const hash = hashOf(entry);
      return { entry, slot: (hash ^ (hash >>> 16)) & (slots - 1) };
    })
    .sort((a, b) => a.slot - b.slot || ageOf(a.entry) - ageOf(b.entry))
    .map(({ entry }) => entry);
}

/** A copy of a set has the smallest table that leaves a quarter free. */
function inCopy<Entry>(entries: readonly Entry[], hashOf: (entry: Entry) => number): readonly Entry[] {
  let slots = 1;
  while (slots < Math.floor(entries.length / 0.75) + 1) slots *= 2;
  return inTable(entries, slots, hashOf);
}

export function childrenInOrder({ nodes }: DataTree, path: string, node: Znode): readonly string[] {
  const folder = path === '/' ? '' : path;
  const slots = slotsFor(node.childrenMax, SLOTS_FOR_CHILDREN);
  return inTable(node.children.keys(), slots, textHash, (name) => nodes.get(`${folder}/${name}`)?.czxid ?? 0);
}

/** @returns The paths as `getEphemerals` lists them. */
export function ephemeralsInOrder({ nodes, ephemerals }: DataTree, session: string): readonly string[] {
  const paths = ephemerals.get(session)?.keys() ?? [];
  const ageOf = (path: string): number => nodes.get(path)?.czxid ?? 0;
  return inCopy(inTable(paths, slotsFor(paths.length, SLOTS), textHash, ageOf), textHash);
}

/** @param from - The transaction lists a copy of the session's set (3.6.0); before, each server went through its own set. */
export function deletionsInOrder(deletions: readonly Change[], from: 'copy' | 'set'): readonly Change[] {
  const hashOf = ({ path }: Change): number => textHash(path);
  const ageOf = (change: Change): number => (change.type === 'deleted' ? change.czxid : 0);
  const inSet = inTable(deletions, slotsFor(deletions.length, SLOTS), hashOf, ageOf);
  return from === 'set' ? inSet : inCopy(inSet, hashOf);
}

export const pathsInOrder = (paths: readonly string[]): readonly string[] =>
  inTable(paths, slotsFor(paths.length, SLOTS), textHash);

/** A concurrent table doubles as soon as it is three quarters full. Source of the hash: `JRecord.genJavaCode`. */
export const identitiesInOrder = (ids: readonly Identity[]): readonly Identity[] =>
  inTable(
    ids,
    slotsFor(ids.length + 1, SLOTS),
    ({ scheme, id }) => (Math.imul(37, (Math.imul(37, 17) + textHash(scheme)) | 0) + textHash(id)) | 0,
  );
