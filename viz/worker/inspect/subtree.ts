/** A znode and all below it on one server, for the commands of the console that walk the tree. */
import { asServer, znodesOf } from '../../../model/index.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import type { Subtree } from '../../trace/inspection.ts';

/** @returns Parents before their children; empty if there is no such znode; null if the server is down. */
export function subtreeIn({ world }: ZabRun, server: number, root: string): Subtree | null {
  const tree = asServer(world.stateOf(server))?.database.tree;
  if (tree === undefined) return null;
  const prefix = root === '/' ? root : `${root}/`;
  return [...znodesOf(tree).nodes]
    .map(([path, { acl }]) => ({ path: path === '' ? '/' : path, acl }))
    .filter(({ path }) => path === root || path.startsWith(prefix))
    .toSorted((a, b) => (a.path < b.path ? -1 : 1));
}
