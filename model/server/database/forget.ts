/** How a server frees what a start and a learner no longer read. */
import type { Server } from '../server.ts';
import { firstAtLeast, type Snapshot } from './database.ts';
import { emptyTree } from './tree.ts';

/** A power failure can take the newest one. */
const SNAPSHOTS_KEPT = 3;
/** Further back no thread looks. */
const HISTORY_KEPT = 1_000;

/**
 * Frees the memory of old transactions and snapshots. A start reads the log from its newest snapshot on, and a learner that lacks more than what
 * is in the two newest files of the log is sent a snapshot.
 *
 * @deprecated A live ensemble frees its memory by itself.
 */
export function forgetOld({ log, snapshots, database }: Readonly<Server>): void {
  const { tree, committedLog } = database;
  committedLog.records.forget(committedLog.start);
  tree.history.forget(tree.history.length - HISTORY_KEPT);
  const oldestKept = snapshots.at(-SNAPSHOTS_KEPT);
  if (oldestKept === undefined) return;
  log.forget(beginOfFiles(log, oldestKept.zxid, 2));
  snapshots.slice(0, -SNAPSHOTS_KEPT).forEach(forgetTree);
}

const NO_TREE = emptyTree();

/** The name of its file stays, but no start reads it. */
export function forgetTree(snapshot: Snapshot): void {
  (snapshot as { tree: Snapshot['tree'] }).tree = NO_TREE;
}

export const hasTree = ({ tree }: Snapshot): boolean => tree !== NO_TREE;

/** @returns Index of the first record that a start or a synchronisation from `zxid` on can need. */
export function firstNeeded(log: Server['log'], zxid: number): number {
  const index = firstAtLeast(log, zxid) - 1;
  return log.at(index)?.repeats === true ? beginOfFiles(log, zxid - 1, 0) : index;
}

/** @returns Index of the first record of a file that begins at or before `zxid`, and is followed by at least this many files. */
function beginOfFiles(log: Server['log'], zxid: number, newer: number): number {
  let files = 0;
  for (let index = log.length - 1; index >= 0; index--) {
    const stored = log.at(index);
    if (stored === undefined) return 0;
    if (!stored.opensFile) continue;
    files++;
    if (files > newer && stored.record.zxid <= zxid) return index;
  }
  return 0;
}
