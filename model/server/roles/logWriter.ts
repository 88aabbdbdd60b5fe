/** The state of the thread that writes the log. */
import { Backlog, type ConnectionId, type Ticket } from '../../../sim/index.ts';
import type { StoredRecord } from '../database/database.ts';
import type { ToLog } from '../message.ts';

/** The thread that writes the log (`SyncRequestProcessor`), and what `ZKDatabase` counts for it. It outlives a role where a release says so. */
export interface SyncProcessor {
  /** Records on their way to it. */
  readonly waitingCount: number;
  /** Records in its buffer, appended and not yet written to the file: a kill loses them. */
  readonly batch: Backlog<ToLog>;
  /** The sync under way, and the records it makes durable. */
  readonly flushing: { readonly ticket: Ticket; readonly records: Backlog<ToLog> } | null;
  /** Records since the log was rolled, or since the process started. */
  readonly logCount: number;
  /** `randRoll`: at which count beyond half of `snapCount` the log is rolled. */
  readonly randRoll: number;
  /** The snapshot being written, or null. */
  readonly snapshotting: Ticket | null;
  /** Whether the next record opens a new file. */
  readonly opensFile: boolean;
  /** Whether the log does not end where memory does, for a snapshot has replaced it: the next record follows a gap. */
  readonly followsGap: boolean;
  /** Whether it ends once its queue is empty. */
  readonly isEnding: boolean;
  /** An I/O error has ended the thread. */
  readonly isBroken: boolean;
  /** That was before UPTODATE, at which a learner forgets the error. It then serves, and logs nothing, until its leader drops it. */
  readonly isErrorForgotten: boolean;
  /** The file that it writes has been deleted, so the log gets no records until it opens another. */
  readonly isFileDeleted: boolean;
  /** Up to here the file has what memory says it has: every append before has completed. */
  readonly soundLength: number;
  /** What an I/O error has left behind; null if there was none. */
  readonly failure: LogFailure | null;
  /** The thread of a former role has died with records in its queue: those that it would have acknowledged on this connection. */
  readonly dead: { readonly connection: ConnectionId } | null;
  /** The faults that keep the thread waiting, by name. */
  readonly stalls: readonly string[];
}

export interface LogFailure {
  /** How many appends have failed, of a write that is still under way. They are its last ones. */
  readonly failedAppends: number;
  readonly buffered: readonly StoredRecord[]; // Could not be written, and are still in the buffer of the file.
  readonly unsynced?: readonly StoredRecord[]; // In the file, but their sync has failed.
  readonly isRetried: boolean; // The end of the role has tried to flush them.
  /** The newest file of the log has no bytes, and the release cannot read such a log. */
  readonly hasEmptyFile: boolean;
}

export const newSyncProcessor: SyncProcessor = {
  waitingCount: 0,
  batch: Backlog.empty<ToLog>(),
  flushing: null,
  logCount: 0,
  randRoll: 0,
  snapshotting: null,
  opensFile: true,
  followsGap: false,
  isEnding: false,
  isBroken: false,
  isErrorForgotten: false,
  isFileDeleted: false,
  failure: null,
  dead: null,
  soundLength: 0,
  stalls: [],
};
