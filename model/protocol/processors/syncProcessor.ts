/**
 * The thread that writes the log: appends what is handed to it, and syncs when nothing waits or a thousand do. Acknowledgements follow the
 * sync. What is appended and not yet flushed is lost with the process; what is flushed and not yet synced, with the power.
 *
 * Source: `SyncRequestProcessor`, `FileTxnLog.append`, `commit`, `rollLog`; `SendAckRequestProcessor`, `AckRequestProcessor`.
 */
import { assert, Backlog, type ConnectionId, type Ticket } from '../../../sim/index.ts';
import type { StallCommand } from '../../client/faults/clientFault.ts';
import type { StoredRecord } from '../../server/database/database.ts';
import type { LogRecord } from '../../server/database/record.ts';
import { saveRest, saveSnapshot } from '../../server/database/snapshots.ts';
import { onDrained } from '../endRole.ts';
import { processAck } from '../leading/commit.ts';
import type { LearnerRole } from '../../server/roles/learnerRole.ts';
import type { ToLog } from '../../server/message.ts';
import { takeRandom } from '../../server/random.ts';
import type { Server } from '../../server/server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { isServing } from '../../server/serving.ts';
import { editSyncProcessor } from '../../server/roles/syncProcessorState.ts';

/** @returns The pending proposals of a follower with one more, which is on its way to the log. Source: `FollowerZooKeeperServer.logRequest`. */
export function logRequest(
  self: Server,
  pendingTxns: Backlog<LogRecord>,
  record: LogRecord,
  out: ZabOutbox,
): Backlog<LogRecord> {
  passToSyncProcessor(self, record, out);
  return pendingTxns.push(record);
}

/** Puts a record into the queue of the thread. */
export function passToSyncProcessor(self: Server, record: LogRecord, out: ZabOutbox): void {
  editSyncProcessor(self).waitingCount++;
  out.post('sync', { type: 'toLog', record, connection: acknowledgedOn(self) });
}

/** What is logged in one role is never acknowledged in the next. */
const acknowledgedOn = ({ role }: Server): ConnectionId =>
  role.kind === 'following' ? (role.connection ?? 0) : 0;

/** The thread takes the next record of its queue. */
export function onToLog(self: Server, item: ToLog, out: ZabOutbox): void {
  const writer = editSyncProcessor(self);
  writer.waitingCount--;
  if (writer.isBroken) return; // The thread has died; what is handed to it is never written.
  writer.batch = writer.batch.push(item);
  const { record } = item;
  out.observe({ kind: 'appended', zxid: record.zxid, record });
  if (isOn(self.config, 'ack-before-sync')) acknowledge(self, item, out);
  if (writer.waitingCount === 0 || writer.batch.length >= self.release.batchMax) flush(self, out);
}

/** Writes the batch to the file and syncs it. The thread is blocked meanwhile; what is handed to it waits. */
function flush(self: Server, out: ZabOutbox): void {
  const { batch } = self.syncProcessor;
  let written = 0;
  for (const { record } of batch.toJSON()) {
    written = appendToLog(self, record, out);
    if (isLong(self)) roll(self, out);
  }
  const ticket = self.config.forceSync ? out.sync() : written;
  out.block('sync');
  const writer = editSyncProcessor(self);
  writer.batch = Backlog.empty<ToLog>();
  writer.flushing = { ticket, records: batch };
}

/** Writes one record to the file. */
export function appendToLog(self: Server, record: LogRecord, out: ZabOutbox): Ticket {
  const { opensFile, followsGap } = self.syncProcessor;
  const before = self.log.last();
  const isAgain = before !== undefined && record.zxid <= before.record.zxid;
  const repeats = isAgain || (!opensFile && before?.repeats === true);
  const stored: StoredRecord = { type: 'stored', record, opensFile, followsGap, repeats };
  self.log = self.log.append(stored);
  const writer = editSyncProcessor(self);
  writer.logCount++;
  writer.opensFile = false;
  writer.followsGap = false;
  return out.append(stored);
}

const isLong = ({ config, syncProcessor }: Server): boolean =>
  syncProcessor.logCount > Math.floor(config.snapCount / 2) + syncProcessor.randRoll;

/** The file has become long: the next record opens another, and a snapshot is begun. */
function roll(self: Server, out: ZabOutbox): void {
  const writer = editSyncProcessor(self);
  writer.randRoll = takeRandom(self, Math.max(1, Math.floor(self.config.snapCount / 2)), out);
  writer.snapshotting ??= saveSnapshot(self, 'snapCount', out); // Or "Too busy to snap, skipping".
  writer.logCount = 0;
  writer.opensFile = true;
}

/** A fault: the thread takes nothing from its queue, as during a slow fsync. */
export function onStall(self: Server, { name, isOver }: StallCommand, out: ZabOutbox): void {
  const { stalls, flushing } = self.syncProcessor;
  if (isOver && !stalls.includes(name)) return;
  const left = isOver ? stalls.filter((other) => other !== name) : [...stalls, name];
  editSyncProcessor(self).stalls = left;
  if (left.length > 0) out.block('sync');
  else if (flushing === null) out.resume('sync');
}

/** The batch is durable: each record passes to the next processor, in order. */
export function onFlushed(self: Server, failed: boolean, out: ZabOutbox): void {
  const { flushing } = self.syncProcessor;
  assert(flushing !== null, 'a flush that completes was begun');
  editSyncProcessor(self).flushing = null;
  if (failed && self.release.exitsWithoutLog) return out.exit(11);
  // Its main thread waits for this error, and then ends the process (`ZooKeeperServerShutdownHandler`).
  if (failed && self.role.kind === 'standalone' && !isOn(self.config, 'ZOOKEEPER-2247')) return out.exit(11);
  if (self.syncProcessor.stalls.length === 0) out.resume('sync');
  if (failed) breakDown(self, out);
  else {
    editSyncProcessor(self).soundLength = self.log.length;
    const items = flushing.records.toJSON();
    out.observe({ kind: 'logSynced', zxid: items.at(-1)?.record.zxid ?? 0, count: items.length });
    if (!isOn(self.config, 'ack-before-sync')) for (const item of items) acknowledge(self, item, out);
  }
  endIfDrained(self, out);
}

/**
 * An I/O error ends the thread (ZOOKEEPER-2247, 3701). The leader's loop notices at its next half tick, a learner at its next packet. A release
 * whose process exits never comes here.
 */
function breakDown(self: Server, out: ZabOutbox): void {
  forgetUnsound(self, out);
  const writer = editSyncProcessor(self);
  writer.isBroken = true;
  writer.batch = Backlog.empty<ToLog>();
}

/** What was appended and may not be there is no part of the log. */
export function forgetUnsound(self: Server, out: ZabOutbox): void {
  const { soundLength } = self.syncProcessor;
  if (self.log.length <= soundLength) return;
  for (let at = soundLength; at < self.log.length; at++)
    if (self.log.at(at)?.followsGap === true) editSyncProcessor(self).followsGap = true;
  self.log = self.log.truncate(soundLength);
  out.truncate(soundLength);
}

/** The next processor: a leader counts its own acknowledgement, a follower sends one, a server alone commits. */
function acknowledge(self: Server, { record, connection }: ToLog, out: ZabOutbox): void {
  const { role } = self;
  switch (role.kind) {
    case 'leading':
      if (connection === 0) processAck(self, self.id, record.zxid, out);
      return;
    case 'following':
      if (connection === role.connection) sendAck(role, record, out);
      return; // Else its socket is closed.
    case 'standalone':
      return out.post('commit', { type: 'committed', record });
    case 'observing':
    case 'looking':
      return;
  }
}

function sendAck({ connection, leader, stage }: LearnerRole, { zxid }: LogRecord, out: ZabOutbox): void {
  if (connection === null || (stage.kind !== 'broadcasting' && stage.kind !== 'synchronizing')) return;
  out.observe({ kind: 'acked', leader, zxid });
  out.send(connection, { type: 'ack', zxid });
}

/** The queue has been read to its end, as the role that ends has asked. */
export function onEndOfLog(self: Server, out: ZabOutbox): void {
  if (self.syncProcessor.batch.length > 0) flush(self, out);
  endIfDrained(self, out);
}

function endIfDrained(self: Server, out: ZabOutbox): void {
  const { isEnding, flushing, waitingCount, batch } = self.syncProcessor;
  if (!isEnding || flushing !== null || waitingCount > 0 || batch.length > 0) return;
  editSyncProcessor(self).isEnding = false;
  onDrained(self, out);
}

/** A snapshot that cannot be written ends the process. */
export function onSnapshotWritten(self: Server, failed: boolean, out: ZabOutbox): void {
  editSyncProcessor(self).snapshotting = null;
  if (failed) return out.exit(10);
  if (isServing(self)) editSyncProcessor(self).snapshotting = saveRest(self, out);
}
