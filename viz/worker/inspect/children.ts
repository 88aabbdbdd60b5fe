/** The children of a node by key, in the order of their names as `ls` prints them. */
import type { Tree } from '../../../model/index.ts';
import { treeDifferenceOf } from './treeDifference.ts';
import { nodeAt } from './nodes.ts';
import { countBelow } from '../../../sim/data/countWhile.ts';

/** Sorting 100,000 names takes half a second, so the last list of a node is kept, and what has changed since is put into it. */
interface Kept {
  readonly tree: Tree;
  readonly keys: readonly string[];
}

/** This many lists are kept. */
const KEPT_MAX = 16;
const kept = new Map<string, Kept>();

export function childKeys(tree: Tree, key: string): readonly string[] {
  const last = kept.get(key);
  const keys = last === undefined ? listed(tree, key) : keysSince(last, tree, key);
  kept.delete(key);
  kept.set(key, { tree, keys });
  for (const oldest of kept.keys()) if (kept.size > KEPT_MAX) kept.delete(oldest);
  return keys;
}

function keysSince(last: Kept, tree: Tree, key: string): readonly string[] {
  if (isSameList(last.tree, tree, key)) return last.keys;
  const { changed, isComplete } = treeDifferenceOf(last.tree, tree);
  if (!isComplete || changed.size === 0) return listed(tree, key);
  const own = [...changed].filter((path) => parentKey(path) === key);
  return withKeys(last.keys, own, (child) => nodeAt(tree, child) !== null);
}

const isSameList = (a: Tree, b: Tree, key: string): boolean =>
  nodeAt(a, key)?.children === nodeAt(b, key)?.children;

function listed(tree: Tree, key: string): readonly string[] {
  const prefix = key === '/' ? '/' : `${key}/`;
  return (nodeAt(tree, key)?.children.keys() ?? []).map((name) => prefix + name);
}

export const parentKey = (key: string): string => key.slice(0, Math.max(1, key.lastIndexOf('/')));

/**
 * @param keys - In order, as the result is.
 * @param isThere - Whether a key of `changed` is in the result.
 */
export function withKeys(
  keys: readonly string[],
  changed: readonly string[],
  isThere: (key: string) => boolean,
): readonly string[] {
  const result = [...keys];
  for (const key of changed) {
    const place = countBelow(result, key);
    const isListed = result[place] === key;
    if (isThere(key) && !isListed) result.splice(place, 0, key);
    else if (!isThere(key) && isListed) result.splice(place, 1);
  }
  return result;
}

/** @returns Keys of children that another tree has and this one lacks, as far as its last transactions say. */
export const childrenOnlyIn = (
  other: Tree,
  tree: Tree,
  changed: ReadonlySet<string>,
  key: string,
): readonly string[] =>
  [...changed].filter(
    (path) => parentKey(path) === key && nodeAt(other, path) !== null && nodeAt(tree, path) === null,
  );
