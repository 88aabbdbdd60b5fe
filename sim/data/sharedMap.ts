/**
 * A map from strings to plain values whose versions share storage.
 *
 * `set` and `delete` return a new version and leave the old one as it was; both share every node that is not on the way to the key. A
 * hash trie, 32 ways wide: reading copies nothing, writing copies one short array for each level, of which there are log₃₂ of the size.
 *
 * The shape depends on what the map holds and not on how it came to hold it, and nothing is kept for later: versions with equal entries
 * are equal in every field, and one may be frozen.
 */
import { assert } from '../assert.ts';
import { equalValues } from './equalValues.ts';

type Node<T> = Leaf<T> | Branch<T>;

interface Leaf<T> {
  readonly hash: number;
  readonly key: string;
  readonly value: T;
}

/**
 * Bit n of `ways` is set when something lies under the five bits n of the hash; there is one node for each bit, in their order. Below the
 * last level, `ways` is 0, and the nodes are leaves with the same 32 bits, in the order of code units.
 *
 * Tuned: it is one list, because each write copies a few branches, and a large map keeps one for each four keys.
 */
type Branch<T> = readonly [ways: number, ...nodes: Node<T>[]];

const isBranch = Array.isArray as unknown as <T>(node: Node<T> | undefined) => node is Branch<T>;

const BITS_PER_LEVEL = 5;
const HASH_BITS = 32;

export class SharedMap<T> {
  readonly size: number;
  private readonly root: Node<T> | undefined;

  private constructor(root: Node<T> | undefined, size: number) {
    this.root = root;
    this.size = size;
  }

  static empty<T>(): SharedMap<T> {
    return SharedMap.none as SharedMap<T>;
  }

  private static readonly none = new SharedMap<unknown>(undefined, 0);

  /** @returns The value, or undefined where there is no such key. */
  get(key: string): T | undefined {
    return find(this.root, key, hashOf(key))?.value;
  }

  /** @returns The version with this value; this very one, if it holds an equal value already. */
  set(key: string, value: T): SharedMap<T> {
    const hash = hashOf(key);
    const old = find(this.root, key, hash);
    if (old !== undefined && equalValues(old.value, value)) return this;
    const root = put(this.root, { hash, key, value }, 0);
    return new SharedMap(root, old === undefined ? this.size + 1 : this.size);
  }

  /** As `set`, without comparing the value with the one before: for values that are large. */
  replace(key: string, value: T): SharedMap<T> {
    const hash = hashOf(key);
    const isNew = find(this.root, key, hash) === undefined;
    return new SharedMap(put(this.root, { hash, key, value }, 0), this.size + (isNew ? 1 : 0));
  }

  /** @returns The version without this key; this very one, if there is no such key. */
  delete(key: string): SharedMap<T> {
    const hash = hashOf(key);
    const old = find(this.root, key, hash);
    return old === undefined ? this : new SharedMap(without(this.root, old, 0), this.size - 1);
  }

  /** In the order of code units, like all that lists a map; O(n log n). */
  keys(): readonly string[] {
    return this.leaves().map(({ key }) => key);
  }

  *[Symbol.iterator](): Iterator<readonly [string, T]> {
    for (const { key, value } of this.leaves()) yield [key, value];
  }

  /** Pairs and not an object, whose keys would be in another order as soon as some look like integers. */
  toJSON(): readonly (readonly [string, T])[] {
    return [...this];
  }

  private leaves(): readonly Leaf<T>[] {
    const leaves: Leaf<T>[] = [];
    collect(this.root, leaves);
    return leaves.sort(byKey);
  }
}

/** FNV-1a over code units. Its low bits know only the low bits of the key, so the high half is folded in at the end. */
function hashOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < key.length; index++) {
    hash = Math.imul(hash ^ key.charCodeAt(index), 0x01000193);
  }
  return hash ^ (hash >>> 16);
}

function find<T>(root: Node<T> | undefined, key: string, hash: number): Leaf<T> | undefined {
  let node = root;
  for (let depthBits = 0; isBranch(node); depthBits += BITS_PER_LEVEL) {
    if (depthBits >= HASH_BITS) return leavesOf(node).find((leaf) => leaf.key === key);
    const way = wayAt(hash, depthBits);
    if ((node[0] & way) === 0) return undefined;
    node = node[indexOf(node, way)] as Node<T>;
  }
  return node?.hash === hash && node.key === key ? node : undefined;
}

const leavesOf = <T>(bucket: Branch<T>): Leaf<T>[] => bucket.slice(1) as Leaf<T>[];
const bucketOf = <T>(leaves: Leaf<T>[]): Branch<T> => [0, ...leaves.sort(byKey)];

/** @returns The node with `leaf` in it, in place of one with its key. */
function put<T>(node: Node<T> | undefined, leaf: Leaf<T>, depthBits: number): Node<T> {
  if (node === undefined) return leaf;
  if (!isBranch(node))
    return node.hash === leaf.hash && node.key === leaf.key ? leaf : apart(node, leaf, depthBits);
  if (depthBits >= HASH_BITS)
    return bucketOf([...leavesOf(node).filter(({ key }) => key !== leaf.key), leaf]);
  const way = wayAt(leaf.hash, depthBits);
  const index = indexOf(node, way);
  if ((node[0] & way) === 0) return withWays(node.toSpliced(index, 0, leaf), node[0] | way);
  return withNode(node, index, put(node[index] as Node<T>, leaf, depthBits + BITS_PER_LEVEL));
}

/** @param copy - Of a branch, with a node more or less. */
function withWays<T>(copy: (number | Node<T>)[], ways: number): Branch<T> {
  copy[0] = ways;
  return copy as unknown as Branch<T>;
}

function withNode<T>(branch: Branch<T>, index: number, node: Node<T>): Branch<T> {
  const copy = branch.slice(); // Faster than `with`.
  copy[index] = node;
  return copy as unknown as Branch<T>;
}

/** @returns What holds two leaves with different keys: branches as long as their hashes agree. */
function apart<T>(one: Leaf<T>, other: Leaf<T>, depthBits: number): Node<T> {
  if (depthBits >= HASH_BITS) return bucketOf([one, other]);
  const way = wayAt(one.hash, depthBits);
  const otherWay = wayAt(other.hash, depthBits);
  if (way === otherWay) return [way, apart(one, other, depthBits + BITS_PER_LEVEL)];
  return way >>> 0 < otherWay >>> 0 ? [way | otherWay, one, other] : [way | otherWay, other, one];
}

/** @returns The node without `leaf`, which it holds; a leaf that is left alone takes the place of what held it. */
function without<T>(node: Node<T> | undefined, leaf: Leaf<T>, depthBits: number): Node<T> | undefined {
  assert(node !== undefined, 'what is deleted is there');
  if (!isBranch(node)) return undefined;
  const isBucket = depthBits >= HASH_BITS;
  const way = isBucket ? 0 : wayAt(leaf.hash, depthBits);
  const index = isBucket ? node.indexOf(leaf) : indexOf(node, way);
  const below = without(node[index] as Node<T>, leaf, depthBits + BITS_PER_LEVEL);
  const left =
    below === undefined ? withWays(node.toSpliced(index, 1), node[0] ^ way) : withNode(node, index, below);
  return left.length === 2 && !isBranch(left[1]) ? left[1] : left;
}

function collect<T>(node: Node<T> | undefined, leaves: Leaf<T>[]): void {
  if (isBranch(node))
    for (let index = 1; index < node.length; index++) collect(node[index] as Node<T>, leaves);
  else if (node !== undefined) leaves.push(node);
}

/** @returns The bit of the way that this hash takes at this depth. */
const wayAt = (hash: number, depthBits: number): number => 1 << ((hash >>> depthBits) & 31);

/** @returns Where in a branch the node of a way is. */
const indexOf = (branch: Branch<unknown>, way: number): number => 1 + countBits(branch[0] & (way - 1));

function countBits(word: number): number {
  const pairs = word - ((word >>> 1) & 0x55555555);
  const nibbles = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((nibbles + (nibbles >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}

const byKey = (a: Leaf<unknown>, b: Leaf<unknown>): number => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0);
