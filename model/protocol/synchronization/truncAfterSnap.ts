/**
 * The model's fix of `trunc-after-snap`. A snapshot from a leader that is never established can hold transactions that are never committed. The next
 * leader sends TRUNC, but the learner has no log from which to build what comes before them. ZooKeeper exits there, after each start. Here
 * the learner leaves, and asks for a snapshot when it comes back: see docs/reference/open-bugs.md.
 *
 * Source: `Learner.syncWithLeader`, `FileTxnLog.truncate`.
 */
import {
  firstAtLeast,
  firstBeyond,
  restored,
  type Snapshot,
  snapshotFile,
  type StoredRecord,
} from '../../server/database/database.ts';
import { editSyncProcessor } from '../../server/roles/syncProcessorState.ts';
import type { Server } from '../../server/server.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import type { Zxid } from '../../zxid.ts';
import { isOn } from '../../bugs/variants.ts';

const endsAfter = ({ tree }: Snapshot, zxid: Zxid): boolean => (tree.history.last()?.zxid ?? 0) > zxid;

/** @returns Whether a snapshot has transactions beyond `zxid`, and the rest of the disk cannot replace it. */
export function cannotTruncate(self: Readonly<Server>, zxid: Zxid): boolean {
  const kept = self.snapshots.filter((snapshot) => !endsAfter(snapshot, zxid));
  if (kept.length === self.snapshots.length) return false;
  if (firstAtLeast(self.log, zxid) === self.log.length) return true;
  const { history } = self.database.tree;
  let length = history.length;
  while ((history.at(length - 1)?.zxid ?? 0) > zxid) length--;
  const left = restored(kept, self.log.truncate(firstBeyond(self.log, zxid)), self);
  return left.tree.history.last()?.zxid !== history.at(length - 1)?.zxid;
}

/**
 * A part of the fix of `snap-keeps-log`. An earlier SNAP has left an uncommitted record in the log, below its zxid.
 * @returns Whether this SNAP has a lower zxid than that record, which would be applied again when the role ends.
 */
export function uncoversLog({ config, database, log, snapshots }: Readonly<Server>): boolean {
  const last = log.last()?.record.zxid ?? 0;
  if (last <= database.lastProcessedZxid || isOn(config, 'snap-keeps-log')) return false;
  return snapshots.some(({ zxid }) => zxid > last);
}

/** The snapshot of such a SNAP is on disk. A start would load what lies beyond it, so that goes, before the epoch is stored. */
export function cutBeyondSnapshot(self: Server, out: ZabOutbox): void {
  const zxid = self.database.lastProcessedZxid;
  const kept = firstBeyond(self.log, zxid);
  const later = self.snapshots.filter((snapshot) => snapshot.zxid > zxid);
  if (kept === self.log.length && later.length === 0) return;
  const removed: Zxid[] = [];
  for (let at = kept; at < self.log.length; at++) removed.push((self.log.at(at) as StoredRecord).record.zxid);
  out.observe({ kind: 'truncated', zxid, removed });
  // The log first: without the later snapshots, its last records would follow a gap.
  self.log = self.log.truncate(kept);
  out.truncate(kept);
  for (const snapshot of later) out.remove(snapshotFile(snapshot.zxid));
  self.snapshots = self.snapshots.filter((snapshot) => !later.includes(snapshot));
  const writer = editSyncProcessor(self);
  writer.opensFile = true;
  writer.followsGap = true;
  writer.soundLength = kept;
}
