/**
 * A learner makes its history a beginning of the leader's.
 *
 * Paper: phase 2, follower. Source: `Learner.syncWithLeader`.
 */
import { Backlog, equalValues } from '../../../sim/index.ts';
import { committedLogOf } from '../../server/database/committedLog.ts';
import { damageAtLoad, firstDamaged } from '../../server/database/damage.ts';
import {
  type Database,
  firstAtLeast,
  restored,
  type Snapshot,
  snapshotFile,
  type StoredRecord,
  withLastProcessed,
} from '../../server/database/database.ts';
import type { LogRecord } from '../../server/database/record.ts';
import {
  activateAtUpToDate,
  activateCommitted,
  goesOnAfter,
  waitsToSeeNewLeader,
  waitsToSeeProposal,
} from '../learning/configurations.ts';
import type { Synchronizing } from '../../server/roles/learnerRole.ts';
import {
  learnerRole,
  observeBad,
  setLearner,
  setStage,
  synchronizingWith,
} from '../../server/roles/learnerState.ts';
import { loseLeader } from '../learning/loseLeader.ts';
import { writeLeftOver } from '../processors/logFile.ts';
import { writeConfigZnode } from '../../server/configZnode.ts';
import type { PacketOf, QuorumPacket } from '../../server/message.ts';
import type { SyncMode } from '../../server/recoveryObservation.ts';
import { editSyncProcessor } from '../../server/roles/syncProcessorState.ts';
import type { Server } from '../../server/server.ts';
import { trustsEmptySnapshot } from '../../server/database/snapshots.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { epochOf, type Zxid } from '../../zxid.ts';
import { deliverInSync } from './deliverInSync.ts';
import { beginNewLeader } from './newLeader.ts';
import { cannotTruncate } from './truncAfterSnap.ts';
import { onUpToDate } from './upToDate.ts';
import { exitFor } from '../../server/exit.ts';
import { nextFollowsGap } from './logGap.ts';

/** DIFF, TRUNC or SNAP. */
export function onFirstSyncPacket(self: Server, epoch: number, packet: QuorumPacket, out: ZabOutbox): void {
  const { leader } = learnerRole(self);
  switch (packet.type) {
    case 'diff':
      out.observe({ kind: 'syncReceived', leader, mode: 'DIFF', zxid: packet.zxid });
      if (self.release.zxidSetAtDiff || isOn(self.config, 'ZOOKEEPER-2355'))
        self.database = withLastProcessed(self.database, packet.zxid);
      return setStage(self, begin(self, epoch, 'DIFF'));
    case 'snap':
      out.observe({ kind: 'syncReceived', leader, mode: 'SNAP', zxid: packet.zxid });
      receiveSnapshot(self, packet, out);
      return setStage(self, begin(self, epoch, 'SNAP'));
    case 'trunc':
      out.observe({ kind: 'syncReceived', leader, mode: 'TRUNC', zxid: packet.zxid });
      return truncate(self, epoch, packet.zxid, out);
    default:
      observeBad(self, 'message', 'unexpectedPacket', 0, null, out);
      return exitFor('unexpectedPacket', out);
  }
}

function begin(self: Server, epoch: number, mode: SyncMode): Synchronizing {
  writeConfigZnode(self);
  const hasTrustedEmpty = trustsEmptySnapshot(self) && self.snapshots.length === 0;
  const snapshotNeeded = mode !== 'DIFF' || (hasTrustedEmpty && self.release.snapshotAfterTrustEmpty);
  const appliesAtOnce = self.release.newLeaderSteps.includes('snapshot');
  return {
    kind: 'synchronizing',
    epoch,
    mode,
    notLogged: Backlog.empty<LogRecord>(),
    committed: Backlog.empty<Zxid>(),
    writeToTxnLog: !snapshotNeeded && !appliesAtOnce,
    snapshotNeeded,
    lastQueued: 0,
    newLeaderStep: -1,
    pendingTxns: Backlog.empty<LogRecord>(),
    ackLater: Backlog.empty<LogRecord>(),
  };
}

/** Everything in memory is replaced; the disk follows at NEWLEADER. */
function receiveSnapshot(self: Server, { zxid, tree }: PacketOf<'snap'>, out: ZabOutbox): void {
  const before = self.database;
  self.isUntrusted = false;
  self.database = { tree, lastProcessedZxid: zxid, committedLog: committedLogOf() };
  editSyncProcessor(self).followsGap = nextFollowsGap(self);
  observeReplaced(self, 'SNAP', before, out);
}

/**
 * Cuts from the log all that lies beyond `zxid`, and removes snapshots that do.
 *
 * ZooKeeper cuts after the first record that is at `zxid` or beyond, so where `zxid` is not in the log, because it only begins an epoch, one
 * record too many survives; and it loads a newer snapshot, if there is one, with effects that were never committed (ZOOKEEPER-1549). The
 * variants `trunc-keeps-next` and `ZOOKEEPER-1549` do the same.
 *
 * Source: `FileTxnLog.truncate`, `ZKDatabase.truncateLog`.
 */
function truncate(self: Server, epoch: number, zxid: Zxid, out: ZabOutbox): void {
  if (!isOn(self.config, 'trunc-after-snap') && cannotTruncate(self, zxid)) {
    self.needsSnapshot = true;
    return loseLeader(self, 'needsSnapshot', out);
  }
  writeLeftOver(self, out); // The file is closed before it is cut.
  const index = firstAtLeast(self.log, zxid);
  // It reads up to the record after which it cuts. Damage beyond that is cut off.
  if (firstDamaged(self, zxid) <= index) {
    if (!self.release.exitsWithNothingToCut) return loseLeader(self, 'cannotCut', out);
    out.observe({ kind: 'logUnreadable', reason: 'logCorrupt' });
    return exitFor('logNotTruncated', out);
  }
  const first = self.log.at(index)?.record.zxid;
  if (first === undefined) {
    if (!self.release.truncatesEpochOnly) observeBad(self, 'proposal', 'truncToUnknown', zxid, null, out);
    if (self.release.exitsWithNothingToCut) return exitFor('logNotTruncated', out);
    return loseLeader(self, 'nothingToCut', out); // "No log files found to truncate!"
  }
  const keepsFirst =
    first === zxid ? !isOn(self.config, 'ZOOKEEPER-1156') : isOn(self.config, 'trunc-keeps-next');
  const kept = keepsFirst ? index + 1 : index;
  const removed: Zxid[] = [];
  for (let at = kept; at < self.log.length; at++) removed.push((self.log.at(at) as StoredRecord).record.zxid);
  out.observe({ kind: 'truncated', zxid, removed });
  const uncut = self.log;
  self.log = uncut.truncate(kept);
  const ticket = out.truncate(kept);
  if (!isOn(self.config, 'ZOOKEEPER-1549')) removeNewerSnapshots(self, zxid, out);
  const writer = editSyncProcessor(self);
  writer.opensFile = true;
  writer.soundLength = kept;
  setLearner(self, { stage: { kind: 'truncating', epoch, zxid, uncut }, ticket });
}

/**
 * A SNAP at the start of an epoch leaves snapshot 2.0, whose last transaction may be 1.3. After a TRUNC to 1.3 it stays if the disk has no
 * other copy of its transactions.
 */
function removeNewerSnapshots(self: Server, zxid: Zxid, out: ZabOutbox): void {
  const older = self.snapshots.filter((snapshot) => snapshot.zxid <= zxid);
  const isNeeded = ({ tree }: Snapshot): boolean =>
    (tree.history.last()?.zxid ?? 0) <= zxid &&
    !equalValues(restored(older, self.log, self).tree.historyHash, tree.historyHash);
  const removed = self.snapshots.filter((snapshot) => snapshot.zxid > zxid && !isNeeded(snapshot));
  for (const snapshot of removed) out.remove(snapshotFile(snapshot.zxid));
  self.snapshots = self.snapshots.filter((snapshot) => !removed.includes(snapshot));
}

/** The log is cut: memory is rebuilt from what is left. */
export function onTruncated(
  self: Server,
  { epoch, zxid }: { readonly epoch: number; readonly zxid: Zxid },
  out: ZabOutbox,
): void {
  if (damageAtLoad(self) !== null) return loseLeader(self, 'cannotCut', out);
  const before = self.database;
  self.database = withLastProcessed(restored(self.snapshots, self.log, self), zxid);
  editSyncProcessor(self).followsGap = nextFollowsGap(self);
  observeReplaced(self, 'TRUNC', before, out);
  setStage(self, begin(self, epoch, 'TRUNC'));
}

function observeReplaced(self: Server, mode: 'SNAP' | 'TRUNC', before: Database, out: ZabOutbox): void {
  const { tree, lastProcessedZxid: zxid } = self.database;
  const [old, now] = [before.tree.history, tree.history];
  let common = Math.min(Math.max(old.start, now.start), old.length, now.length); // What is forgotten was the same.
  while (common < old.length && common < now.length && old.at(common)?.hash === now.at(common)?.hash)
    common++;
  out.observe({ kind: 'databaseReplaced', mode, zxid, before: old.length, after: now.length, common });
}

/** Until UPTODATE: history first, then NEWLEADER, then what has become of proposals meanwhile. */
export function onSyncPacket(self: Server, stage: Synchronizing, packet: QuorumPacket, out: ZabOutbox): void {
  switch (packet.type) {
    case 'proposal':
      return waitsToSeeProposal(self, packet, out) ? undefined : onProposal(self, stage, packet.record, out);
    case 'commit':
      if (!goesOnAfterCommit(self, packet, stage.notLogged.first(), out)) return;
      return onCommit(self, stage, packet.zxid, out);
    case 'inform':
      if (!goesOnAfterCommit(self, packet, packet.record, out)) return;
      return onInform(self, stage, packet.record, out);
    case 'newLeader':
      return waitsToSeeNewLeader(self, packet, out) ? undefined : beginNewLeader(self, stage, out);
    case 'upToDate':
      if (!goesOnAfter(self, activateAtUpToDate(self, packet, out), out)) return;
      return onUpToDate(self, stage, out);
    case 'ping':
      return; // Read, and not answered.
    default:
      return observeBad(self, 'message', 'unexpectedPacket', 0, null, out);
  }
}

/** A configuration that is committed meanwhile is activated at once, if its record is the oldest that waits. */
function goesOnAfterCommit(
  self: Server,
  packet: PacketOf<'commit' | 'inform'>,
  record: LogRecord | undefined,
  out: ZabOutbox,
): boolean {
  if (packet.designated === undefined || record === undefined || isOn(self.config, 'ZOOKEEPER-2172'))
    return true;
  if (packet.type === 'commit' && packet.zxid !== record.zxid) return true;
  return goesOnAfter(self, activateCommitted(self, packet, record, out), out);
}

function onProposal(self: Server, stage: Synchronizing, record: LogRecord, out: ZabOutbox): void {
  const { zxid } = record;
  if (!isContinuous(self, stage, zxid, out)) return;
  setStage(self, synchronizingWith(stage, { notLogged: stage.notLogged.push(record), lastQueued: zxid }));
}

/** @returns Whether the synchronisation continues: a gap within an epoch ends it, since 3.9.4; before, it is only warned of. */
function isContinuous(self: Server, { lastQueued }: Synchronizing, zxid: Zxid, out: ZabOutbox): boolean {
  const isGap = lastQueued !== 0 && zxid !== lastQueued + 1 && epochOf(zxid) <= epochOf(lastQueued);
  if (!isGap) return true;
  observeBad(self, 'proposal', 'proposalGap', zxid, lastQueued + 1, out);
  if (self.release.gapsRefused) loseLeader(self, 'badState', out);
  return !self.release.gapsRefused;
}

/** After a DIFF a COMMIT is only remembered; after SNAP and TRUNC its transaction is applied, and the snapshot at NEWLEADER keeps it. */
function onCommit(self: Server, stage: Synchronizing, zxid: Zxid, out: ZabOutbox): void {
  const head = stage.notLogged.first();
  if (head === undefined) {
    observeBad(self, 'commit', 'commitWithoutProposal', zxid, null, out);
    return loseLeader(self, 'badState', out); // NullPointerException in ZooKeeper.
  }
  if (stage.writeToTxnLog)
    return setStage(self, synchronizingWith(stage, { committed: stage.committed.push(zxid) }));
  if (head.zxid !== zxid) return observeBad(self, 'commit', 'commitMismatch', zxid, head.zxid, out);
  setStage(self, synchronizingWith(stage, { notLogged: stage.notLogged.rest() }));
  deliverInSync(self, head, out);
}

function onInform(self: Server, stage: Synchronizing, record: LogRecord, out: ZabOutbox): void {
  if (self.release.observersMissCommits || isOn(self.config, 'ZOOKEEPER-1551')) return;
  if (!isContinuous(self, stage, record.zxid, out)) return;
  if (!stage.writeToTxnLog) {
    setStage(self, synchronizingWith(stage, { lastQueued: record.zxid }));
    deliverInSync(self, record, out);
    return;
  }
  const { notLogged, committed } = stage;
  setStage(
    self,
    synchronizingWith(stage, {
      notLogged: notLogged.push(record),
      committed: committed.push(record.zxid),
      lastQueued: record.zxid,
    }),
  );
}
