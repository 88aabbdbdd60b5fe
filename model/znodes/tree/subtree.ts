import { type DataTree, znodeAt } from './dataTree.ts';
import type { Znode } from './znode.ts';

/** Every znode at or below a path, with its path. */
export function* subtree(tree: DataTree, path: string): Iterable<readonly [string, Znode]> {
  const waiting = [path];
  for (;;) {
    const next = waiting.pop();
    if (next === undefined) return;
    const node = znodeAt(tree, next);
    if (node === undefined) continue;
    yield [next, node];
    const prefix = next === '/' ? '' : next;
    for (const name of node.children.keys()) waiting.push(`${prefix}/${name}`);
  }
}

/** @returns How many znodes lie below a path, at any depth. Source: `DataTree.getAllChildrenNumber`. */
export function countBelow(tree: DataTree, path: string): number {
  // The real server counts the paths that begin with this one and a slash. For the empty path that is each path, the root's too.
  if (path === '') return tree.nodes.size;
  if (path === '/') return tree.nodes.size - 1;
  return [...subtree(tree, path)].length - 1;
}
