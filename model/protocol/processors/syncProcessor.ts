/**
 * The thread that writes the log: appends what is handed to it, and syncs when nothing waits or a thousand do. Acknowledgements follow the
 * sync. What is appended and not yet flushed is lost with the process; what is flushed and not yet synced, with the power.
 *
 * Source: `SyncRequestProcessor`, `FileTxnLog.append`, `commit`, `rollLog`; `SendAckRequestProcessor`, `AckRequestProcessor`.
 */
import { assert, Backlog, type ConnectionId } from '../../../sim/index.ts';
import type { StallCommand } from '../../client/faults/clientFault.ts';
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
import { appendToLog, forgetUnsound, hasRetry, setFailure, toFlushAgain, writeBuffered } from './logFile.ts';
import { editSyncProcessor } from '../../server/roles/syncProcessorState.ts';
import { exitFor } from '../../server/exit.ts';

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
  if (item.connection === writer.dead?.connection) return;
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
  // A file whose header could not be written has never entered `streamsToFlush`.
  const ticket = self.config.forceSync && !self.syncProcessor.isFileDeleted ? out.sync() : written;
  out.block('sync');
  const writer = editSyncProcessor(self);
  writer.batch = Backlog.empty<ToLog>();
  writer.flushing = { ticket, records: batch };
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
  if (failed && self.release.exitsWithoutLog) return exitFor('logNotWritten', out);
  if (failed && self.role.kind === 'standalone' && !isOn(self.config, 'ZOOKEEPER-2247'))
    return shutDown(self, out);
  if (self.syncProcessor.stalls.length === 0) out.resume('sync');
  if (failed) breakDown(self, out);
  else {
    editSyncProcessor(self).soundLength = self.log.length;
    const items = flushing.records.toJSON();
    out.observe({ kind: 'logSynced', zxid: items.at(-1)?.record.zxid ?? 0, count: items.length });
    if (!isOn(self.config, 'ack-before-sync')) for (const item of items) acknowledge(self, item, out);
    if (self.release.ackNeedsSocket) dieWithoutSocket(self, items.at(-1), out);
  }
  endIfDrained(self, out);
}

/**
 * The main thread of a server alone waits for this error, flushes once more, and ends the process with code 0.
 *
 * Source: `ZooKeeperServerShutdownHandler`, `ZooKeeperServerMain.main` ("Exiting normally").
 */
function shutDown(self: Server, out: ZabOutbox): void {
  if (self.syncProcessor.failure !== null) {
    forgetUnsound(self, out);
    writeBuffered(self, out);
  }
  exitFor('aloneWithoutLog', out);
}

/**
 * The follower has closed the socket for these acknowledgements, and has set it to null. The thread dies of that, and what is in its queue is
 * never logged, although the commit processor may have applied it (ZOOKEEPER-4409).
 *
 * Source: `Learner.closeSockSync`, `SendAckRequestProcessor.flush`.
 */
function dieWithoutSocket(self: Server, last: ToLog | undefined, out: ZabOutbox): void {
  if (last === undefined || self.syncProcessor.waitingCount === 0) return;
  const { connection, record } = last;
  if (connection === 0 || connection === acknowledgedOn(self)) return;
  editSyncProcessor(self).dead = { connection };
  out.observe({ kind: 'logWriterDied', zxid: record.zxid });
}

/**
 * An I/O error ends the thread (ZOOKEEPER-2247, 3701). The leader's loop notices at its next half tick, a learner at its next packet. A release
 * whose process exits never comes here.
 */
function breakDown(self: Server, out: ZabOutbox): void {
  forgetUnsound(self, out);
  const writer = editSyncProcessor(self);
  writer.isBroken = true;
  writer.isErrorForgotten = self.role.kind === 'leading' && isOn(self.config, 'ZOOKEEPER-2247');
  writer.batch = Backlog.empty<ToLog>();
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
  out.observe({ kind: 'ackSent', leader, zxid });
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
  if (hasRetry(self)) return flushAgain(self, out);
  editSyncProcessor(self).isEnding = false;
  onDrained(self, out);
}

/** The thread that stops the log writer flushes once more. Source: `SyncRequestProcessor.shutdown`. */
function flushAgain(self: Server, out: ZabOutbox): void {
  const items = toFlushAgain(self.syncProcessor.failure).map(
    ({ record }): ToLog => ({ type: 'toLog', record, connection: 0 }),
  );
  const written = writeBuffered(self, out) ?? 0;
  setFailure(self, { isRetried: true });
  const ticket = self.config.forceSync ? out.sync() : written;
  editSyncProcessor(self).flushing = { ticket, records: Backlog.from(items) };
}

/** A snapshot that cannot be written ends the process. */
export function onSnapshotWritten(self: Server, failed: boolean, out: ZabOutbox): void {
  editSyncProcessor(self).snapshotting = null;
  if (failed) return exitFor('snapshotNotWritten', out);
  if (isServing(self)) editSyncProcessor(self).snapshotting = saveRest(self, out);
}
