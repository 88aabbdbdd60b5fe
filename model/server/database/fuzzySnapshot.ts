/**
 * A snapshot of znodes is written while transactions continue: each znode is as it is when its turn comes, so what is written late is newer than the
 * snapshot's zxid says. A start replays all transactions after that zxid, and some of them are in the snapshot already.
 *
 * Source: `FileSnap.serialize`, `DataTree.serializeNode`.
 */
import type { DataTree } from '../../znodes/tree/dataTree.ts';
import { loadTree } from '../../znodes/tree/loadTree.ts';
import type { Znode } from '../../znodes/tree/znode.ts';
import type { Snapshot } from './database.ts';
import { type Tree, withZnodes, znodesOf } from './tree.ts';

/**
 * @returns Whether transactions have changed znodes since the snapshot was begun, and none of its own has been taken back. `write` steps alone
 * make no snapshot fuzzy: the second disk operation would change the timing of stored runs.
 */
export function isOutdated({ tree, isFuzzy }: Snapshot, now: Tree): boolean {
  if (isFuzzy === true || znodesOf(now) === znodesOf(tree)) return false;
  if (now.history.at(tree.history.length - 1) !== tree.history.last()) return false;
  for (let index = now.history.length - 1; index >= tree.history.length; index--)
    if (now.history.at(index)?.txn.type === 'service') return true;
  return false;
}

/**
 * @param early - How many znodes had been written before the first of those transactions.
 * @returns The snapshot as its file has it in the end.
 */
export function writtenMeanwhile({ zxid, tree }: Snapshot, now: Tree, early: number): Snapshot {
  const begun = znodesOf(tree);
  const nodes = [...inTurn(begun, znodesOf(now), early)];
  const znodes = loadTree({ lastZxid: begun.lastZxid, sessions: begun.sessions, nodes });
  return { type: 'snapshot', zxid, tree: withZnodes(tree, znodes), isFuzzy: true };
}

/** Parents first. A child that has come or gone since its parent was written is left out. */
function* inTurn(begun: DataTree, now: DataTree, early: number): Iterable<readonly [string, Znode]> {
  const waiting = ['/'];
  let written = 0;
  for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
    const node = (written < early ? begun : now).nodes.get(path);
    if (node === undefined) continue;
    written++;
    yield [path, node];
    const prefix = path === '/' ? '' : path;
    for (const name of node.children.keys()) waiting.push(`${prefix}/${name}`);
  }
}
