/** How a server frees what a start and a learner no longer read. */
import type { Server } from '../server.ts';
import { firstAtLeast, type Snapshot } from './database.ts';
import { emptyTree } from './tree.ts';

const NO_TREE = emptyTree();

/** The name of its file stays, but no start reads it. */
export function forgetTree(snapshot: Snapshot): void {
  (snapshot as { tree: Snapshot['tree'] }).tree = NO_TREE;
}

export const hasTree = ({ tree }: Snapshot): boolean => tree !== NO_TREE;

/** @returns Index of the first record that a start or a synchronisation from `zxid` on can need. */
export function firstNeeded(log: Server['log'], zxid: number): number {
  const index = firstAtLeast(log, zxid) - 1;
  return log.at(index)?.repeats === true ? beginOfFile(log, zxid - 1) : index;
}

/** @returns Index of the first record of the last file that begins at or before `zxid`. */
function beginOfFile(log: Server['log'], zxid: number): number {
  for (let index = log.length - 1; index >= 0; index--) {
    const stored = log.at(index);
    if (stored === undefined) return 0;
    if (stored.opensFile && stored.record.zxid <= zxid) return index;
  }
  return 0;
}
