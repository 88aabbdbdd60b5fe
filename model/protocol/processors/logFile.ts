/**
 * The files of the log: how a record gets there, and what an I/O error leaves behind.
 *
 * Source: `FileTxnLog.append`, `commit`, `close`; `FileTxnIterator.goToNextLog`.
 */
import type { Ticket } from '../../../sim/index.ts';
import { isOn } from '../../bugs/variants.ts';
import { rulesOf } from '../../bugs/ownRules.ts';
import type { StoredRecord } from '../../server/database/database.ts';
import type { LogRecord } from '../../server/database/record.ts';
import { editSyncProcessor } from '../../server/roles/syncProcessorState.ts';
import type { LogFailure } from '../../server/roles/logWriter.ts';
import type { Server } from '../../server/server.ts';
import { isServing } from '../../server/serving.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import type { Zxid } from '../../zxid.ts';

/** The cell that is 1 while the newest file of the log has no bytes. Releases that delete such a file do not use it. */
export const EMPTY_LOG = 'emptyLog';

const NO_FAILURE: LogFailure = { failedAppends: 0, buffered: [], isRetried: false, hasEmptyFile: false };

export function setFailure(self: Server, changes: Partial<LogFailure>): void {
  editSyncProcessor(self).failure = { ...(self.syncProcessor.failure ?? NO_FAILURE), ...changes };
}

/** Writes one record to the file. */
export function appendToLog(self: Server, record: LogRecord, out: ZabOutbox): Ticket {
  if (self.syncProcessor.failure !== null) writeLeftOver(self, out);
  if (self.syncProcessor.opensFile) replaceFile(self, record.zxid, out);
  else if (self.syncProcessor.isFileDeleted) return appendToDeleted(self, out);
  const { opensFile, followsGap } = self.syncProcessor;
  const before = self.log.last();
  const isAgain = before !== undefined && record.zxid <= before.record.zxid;
  const repeats = isAgain || (!opensFile && before?.repeats === true);
  const stored: StoredRecord =
    opensFile || followsGap || repeats
      ? { type: 'stored', record, opensFile, followsGap, repeats }
      : plainlyStored(record);
  self.log = self.log.append(stored);
  const writer = editSyncProcessor(self);
  writer.logCount++;
  writer.opensFile = false;
  writer.isFileDeleted = false;
  writer.followsGap = false;
  return opensFile && !self.release.deletesEmptyLog ? out.append(stored, EMPTY_LOG) : out.append(stored);
}

function appendToDeleted(self: Server, out: ZabOutbox): Ticket {
  const writer = editSyncProcessor(self);
  writer.logCount++;
  writer.followsGap = true;
  return out.append(null);
}

/** The last entries of all logs, by the low bits of their zxids: servers that log the same share them. It is not state. */
const lastStored: (StoredRecord | undefined)[] = Array.from({ length: 256 }, () => undefined);

function plainlyStored(record: LogRecord): StoredRecord {
  const place = record.zxid & (lastStored.length - 1);
  const known = lastStored[place];
  if (known?.record === record) return known;
  const stored: StoredRecord = {
    type: 'stored',
    record,
    opensFile: false,
    followsGap: false,
    repeats: false,
  };
  lastStored[place] = stored;
  return stored;
}

/** A file is named after its first zxid, and opened for overwriting: if the newest one has that name, its records are gone. */
function replaceFile(self: Server, zxid: Zxid, out: ZabOutbox): void {
  const last = self.log.last();
  if (last === undefined || (last.record.zxid < zxid && !last.repeats)) return;
  let start = self.log.length - 1;
  while (start > 0 && self.log.at(start)?.opensFile === false) start--;
  const first = self.log.at(start);
  if (first?.record.zxid !== zxid) return;
  self.log = self.log.truncate(start);
  out.truncate(start, 'certain');
  const writer = editSyncProcessor(self);
  writer.followsGap = first.followsGap;
  writer.soundLength = Math.min(writer.soundLength, start);
}

/** What was appended and may not be there is no part of the log. Its bytes stay in the buffer, up to a record that would have opened a file. */
export function forgetUnsound(self: Server, out: ZabOutbox): void {
  const { soundLength, failure } = self.syncProcessor;
  const { length } = self.log;
  if (length <= soundLength) return;
  const unsound = Array.from(
    { length: length - soundLength },
    (_, n) => self.log.at(soundLength + n) as StoredRecord,
  );
  // If only the sync has failed, the file has them. The model's fix of ZOOKEEPER-4882 does not trust such records.
  if ((failure?.failedAppends ?? 0) === 0 && isOn(self.config, 'ZOOKEEPER-4882')) {
    editSyncProcessor(self).soundLength = length;
    return setFailure(self, { unsynced: unsound });
  }
  const firstFailed = unsound.length - (failure?.failedAppends ?? 0);
  const opening = unsound.findIndex(({ opensFile }, index) => opensFile && index >= firstFailed);
  const buffered = opening < 0 ? unsound : unsound.slice(0, opening);
  const lacksHeader = opening >= 0 && opening === firstFailed;
  const hasEmptyFile = lacksHeader && !self.release.deletesEmptyLog;
  setFailure(self, {
    failedAppends: 0,
    buffered,
    hasEmptyFile: hasEmptyFile || failure?.hasEmptyFile === true,
  });
  const writer = editSyncProcessor(self);
  if (unsound.some(({ followsGap }) => followsGap)) writer.followsGap = true;
  // The end of a role that has served reads the log, which deletes the empty file. The stream to it stays open.
  const isDeleted = lacksHeader && !hasEmptyFile && buffered.length === 0 && isServing(self);
  // The model's fix of ZOOKEEPER-2332 does not bring this bug to an older release.
  const staysOpen = isOn(self.config, 'deleted-log-stays-open') && rulesOf(self.release.name).deletesEmptyLog;
  if (isDeleted && staysOpen) writer.isFileDeleted = true;
  else if (lacksHeader) writer.opensFile = true;
  self.log = self.log.truncate(soundLength);
  out.truncate(soundLength, 'certain');
}

/** @returns Whether the log writer has died with records that the end of its role has not tried to flush yet. */
export const hasRetry = ({ syncProcessor: { isBroken, failure } }: Server): boolean =>
  isBroken && failure !== null && toFlushAgain(failure).length > 0 && !failure.isRetried;

export const toFlushAgain = (failure: LogFailure | null): readonly StoredRecord[] => [
  ...(failure?.unsynced ?? []),
  ...(failure?.buffered ?? []),
];

/** Writes what a failed write has left in the buffer. @returns The ticket of the last record; null if there is none. */
export function writeBuffered(self: Server, out: ZabOutbox): Ticket | null {
  let ticket: Ticket | null = null;
  for (const stored of self.syncProcessor.failure?.buffered ?? []) {
    self.log = self.log.append(stored);
    if (stored.followsGap) editSyncProcessor(self).followsGap = false;
    ticket = out.append(stored);
  }
  if (ticket !== null) setFailure(self, { buffered: [] });
  return ticket;
}

/**
 * The buffer outlives the role, and the next use of the file writes it. The model's fix of ZOOKEEPER-4882 drops it: memory was read from the
 * disk again, so the leader sends those records a second time.
 */
export function writeLeftOver(self: Server, out: ZabOutbox): void {
  if (isOn(self.config, 'ZOOKEEPER-4882')) writeBuffered(self, out);
  const failedAppends = self.syncProcessor.failure?.failedAppends ?? 0;
  editSyncProcessor(self).failure = failedAppends === 0 ? null : { ...NO_FAILURE, failedAppends };
}

/** The process learns that an append has failed. */
export const onAppendFailed = (self: Server): void =>
  setFailure(self, { failedAppends: (self.syncProcessor.failure?.failedAppends ?? 0) + 1 });
