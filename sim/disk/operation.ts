/** What a process asks of its disk. */

/** Identifies one disk operation; its completion carries the same number. */
export type Ticket = number;

export type DiskOperationKind = 'append' | 'truncate' | 'write' | 'save' | 'remove' | 'sync';

/** One operation that is not durable yet. */
export interface UnsyncedOperation<Stored> {
  readonly ticket: Ticket;
  /** When it was asked for, in virtual microseconds. */
  readonly atUs: number;
  /** A file that its process never syncs: no sync of others makes it durable. */
  readonly isNeverSynced: boolean;
  /** A cell that has its new value for good only when a sync covers it. */
  readonly awaitsRename?: boolean;
  readonly kind: Exclude<DiskOperationKind, 'sync'>;
  /** Cell or file name; empty for the log. */
  readonly name: string;
  /** New length, of a truncate. */
  readonly length: number;
  readonly value: Stored | undefined;
  /** What it wrote has been damaged since. */
  readonly isDamaged: boolean;
}
