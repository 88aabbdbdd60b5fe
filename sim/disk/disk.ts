/**
 * One process's disk: an append-only log, named cells, snapshot files. Visible at once, durable after a sync, or once the operating system has
 * written it back.
 */
import type { Ticket, UnsyncedOperation } from './operation.ts';
import { Backlog } from '../data/backlog.ts';
import { withFailureReported, type DiskCondition, HEALTHY } from './diskCondition.ts';
import { withEntry, withOneOfMany, withoutEntry } from './entries.ts';
import { SharedLog } from '../data/sharedLog.ts';

/** What a process finds on its disk when it boots. */
export interface DiskContents<Stored> {
  readonly log: SharedLog<Stored>;
  readonly cells: Readonly<Record<string, Stored>>;
  readonly files: Readonly<Record<string, Stored>>;
  /** The last record was being written when the power failed: it is there, but unreadable, and not part of `log`. */
  readonly torn: boolean;
  /**
   * Indices of the records that are there but damaged, ascending: their checksums do not match, and no process may use what `log` has in
   * their places. Cells and files are listed by name, sorted.
   */
  readonly unreadableRecords: readonly number[];
  readonly unreadableCells: readonly string[];
  readonly unreadableFiles: readonly string[];
}

/** What a running process would find if it read its log and its files again. */
export type DiskDamage = Pick<DiskContents<unknown>, 'unreadableRecords' | 'unreadableFiles'>;

/** Replaced, never edited, so a reader may keep it. */
export interface Disk<Stored> {
  /** What the process sees. */
  readonly contents: DiskContents<Stored>;
  /** What survives any power failure. */
  readonly durable: DiskContents<Stored>;
  /** What lies between the two, in the order it was asked for. */
  readonly unsynced: Backlog<UnsyncedOperation<Stored>>;
  /** Whether one of these is never synced. */
  readonly hasNeverSynced: boolean;
  readonly condition: DiskCondition;
}

const NONE: readonly never[] = [];

/** Linux writes a page back that has been dirty for this long (`vm.dirty_expire_centisecs`). */
export const WRITE_BACK_US = 30_000_000;

/** @returns What a new disk holds: nothing. */
export const emptyContents = <Stored>(): DiskContents<Stored> => ({
  log: SharedLog.empty<Stored>(),
  cells: {},
  files: {},
  torn: false,
  unreadableRecords: NONE,
  unreadableCells: NONE,
  unreadableFiles: NONE,
});

export const emptyDisk = <Stored>(): Disk<Stored> => diskWith(emptyContents<Stored>());

/** @returns A healthy disk on which all of this is durable. */
export function diskWith<Stored>(contents: DiskContents<Stored>): Disk<Stored> {
  return {
    contents,
    durable: contents,
    unsynced: Backlog.empty(),
    hasNeverSynced: false,
    condition: HEALTHY,
  };
}

/** @returns The disk of a process that knows of its failed appends, or starts and asks for the first. */
export function failureReported<Stored>(disk: Disk<Stored>): Disk<Stored> {
  const condition = withFailureReported(disk.condition);
  if (condition === null) return disk;
  return withCondition(disk, condition);
}

export const withCondition = <Stored>(
  { contents, durable, unsynced, hasNeverSynced }: Disk<Stored>,
  condition: DiskCondition,
): Disk<Stored> => ({ contents, durable, unsynced, hasNeverSynced, condition });

/** @returns The disk after `operation`: visible, not durable. */
export function applyToDisk<Stored>(disk: Disk<Stored>, operation: UnsyncedOperation<Stored>): Disk<Stored> {
  return {
    contents: applyOperation(disk.contents, operation),
    durable: disk.durable,
    unsynced: disk.unsynced.push(operation),
    hasNeverSynced: disk.hasNeverSynced || operation.isNeverSynced,
    condition: disk.condition,
  };
}

/** @returns The disk once everything asked for before the sync with this ticket is durable, but for files that are never synced. */
export function syncDisk<Stored>(disk: Disk<Stored>, ticket: Ticket): Disk<Stored> {
  if (disk.hasNeverSynced) return syncSome(disk, ticket);
  const { contents, condition } = disk;
  let { durable, unsynced } = disk;
  const newest = unsynced.last();
  if (newest === undefined || newest.ticket <= ticket)
    return { contents, durable: contents, unsynced: Backlog.empty(), hasNeverSynced: false, condition };
  for (;;) {
    const operation = unsynced.first();
    if (operation === undefined || operation.ticket > ticket) break;
    durable = applyOperation(durable, operation);
    unsynced = unsynced.rest();
  }
  return { contents, durable, unsynced, hasNeverSynced: false, condition };
}

function syncSome<Stored>(disk: Disk<Stored>, ticket: Ticket): Disk<Stored> {
  const { contents, condition } = disk;
  const operations = disk.unsynced.toJSON();
  const synced = operations.filter((operation) => operation.ticket <= ticket && !operation.isNeverSynced);
  const isReplaced = ({ name, ticket: before }: UnsyncedOperation<Stored>): boolean =>
    synced.some((later) => isOfFile(later) && later.name === name && later.ticket > before);
  const left = operations.filter(
    (operation) => !synced.includes(operation) && !(operation.isNeverSynced && isReplaced(operation)),
  );
  return {
    contents,
    durable: synced.reduce(applyOperation, disk.durable),
    unsynced: Backlog.from(left),
    hasNeverSynced: left.some(({ isNeverSynced }) => isNeverSynced),
    condition,
  };
}

const isOfFile = ({ kind }: UnsyncedOperation<unknown>): boolean => kind === 'save' || kind === 'remove';

/** @returns The disk at this time: the operating system has written back what is old enough. */
export function writtenBack<Stored>(disk: Disk<Stored>, nowUs: number): Disk<Stored> {
  const oldest = disk.unsynced.first();
  const untilUs = nowUs - WRITE_BACK_US;
  return oldest === undefined || oldest.atUs > untilUs ? disk : writeBack(disk, untilUs);
}

function writeBack<Stored>(disk: Disk<Stored>, untilUs: number): Disk<Stored> {
  const { contents, condition } = disk;
  let { durable, unsynced, hasNeverSynced } = disk;
  let tookNeverSynced = false;
  for (
    let oldest = unsynced.first();
    oldest !== undefined && oldest.atUs <= untilUs;
    oldest = unsynced.first()
  ) {
    durable = applyOperation(durable, oldest);
    tookNeverSynced ||= oldest.isNeverSynced;
    unsynced = unsynced.rest();
  }
  if (tookNeverSynced) hasNeverSynced = unsynced.toJSON().some(({ isNeverSynced }) => isNeverSynced);
  return { contents, durable, unsynced, hasNeverSynced, condition };
}

/** @returns The disk as if these unsynced operations had never been asked for. */
export function withoutOperations<Stored>(
  disk: Disk<Stored>,
  isLeftOut: (operation: UnsyncedOperation<Stored>) => boolean,
): Disk<Stored> {
  return withUnsynced(
    disk,
    disk.unsynced.toJSON().filter((operation) => !isLeftOut(operation)),
  );
}

/** @returns The disk after the sync with this ticket has failed. A cell that waited for it is not renamed into place. */
export function failSync<Stored>(disk: Disk<Stored>, ticket: Ticket): Disk<Stored> {
  const isGivenUp = (operation: UnsyncedOperation<Stored>): boolean =>
    operation.awaitsRename === true && operation.ticket <= ticket;
  return disk.unsynced.toJSON().some(isGivenUp) ? withoutOperations(disk, isGivenUp) : disk;
}

/** @returns The cell in which a value is before it is renamed into place. */
const temporaryCell = (name: string): string => `${name}.tmp`;

/** @returns The disk of a process that has ended before it could rename a cell into place, or begin with the next one. */
export function withoutRenames<Stored>(disk: Disk<Stored>): Disk<Stored> {
  const operations = disk.unsynced.toJSON();
  const index = operations.findIndex(({ awaitsRename }) => awaitsRename === true);
  const first = operations[index];
  if (first === undefined) return disk;
  return withUnsynced(disk, [
    ...operations.slice(0, index),
    { ...first, name: temporaryCell(first.name), awaitsRename: false },
    ...operations.slice(index + 1).filter(({ kind }) => kind !== 'write'),
  ]);
}

function withUnsynced<Stored>(disk: Disk<Stored>, left: readonly UnsyncedOperation<Stored>[]): Disk<Stored> {
  return {
    contents: left.reduce(applyOperation, disk.durable),
    durable: disk.durable,
    unsynced: Backlog.from(left),
    hasNeverSynced: left.some(({ isNeverSynced }) => isNeverSynced),
    condition: disk.condition,
  };
}

/** What a power failure has done to a disk. */
export interface PowerLoss<Stored> {
  /** As the next boot finds it. */
  readonly disk: Disk<Stored>;
  /** How many operations that boot finds nothing of; a torn record is one. */
  readonly lost: number;
  readonly torn: boolean;
}

/**
 * @param reached - How many unsynced operations had reached the disk when the power failed.
 * @param tears - Whether the last of them, if it was an append, was only half written.
 */
export function losePower<Stored>(disk: Disk<Stored>, reached: number, tears: boolean): PowerLoss<Stored> {
  const survivors = disk.unsynced.toJSON().slice(0, reached);
  const isTorn = tears && survivors.at(-1)?.kind === 'append';
  if (isTorn) survivors.pop();
  const survived = survivors.reduce(applyOperation, disk.durable);
  const contents = Object.assign(emptyContents<Stored>(), survived, { torn: survived.torn || isTorn });
  return {
    disk: {
      contents,
      durable: contents,
      unsynced: Backlog.empty(),
      hasNeverSynced: false,
      condition: disk.condition,
    },
    lost: disk.unsynced.length - survivors.length,
    torn: isTorn,
  };
}

/** What is written again or cut off is no longer damaged. */
function applyOperation<Stored>(
  contents: DiskContents<Stored>,
  operation: UnsyncedOperation<Stored>,
): DiskContents<Stored> {
  if (operation.kind !== 'append' || operation.isDamaged) return applyOtherOperation(contents, operation);
  return withLog(contents, contents.log.append(operation.value as Stored), contents.unreadableRecords);
}

function applyOtherOperation<Stored>(
  contents: DiskContents<Stored>,
  operation: UnsyncedOperation<Stored>,
): DiskContents<Stored> {
  const { log, cells, files, unreadableRecords, unreadableCells, unreadableFiles } = contents;
  const { name, isDamaged } = operation;
  const value = operation.value as Stored;
  switch (operation.kind) {
    case 'append': {
      const unreadable = isDamaged ? [...unreadableRecords, log.length] : unreadableRecords;
      return withLog(contents, log.append(value), unreadable);
    }
    case 'truncate': {
      const cut = log.truncate(operation.length);
      return withLog(
        contents,
        cut,
        unreadableRecords.filter((index) => index < cut.length),
      );
    }
    case 'write':
      return withCells(
        contents,
        withEntry(withoutEntry(cells, temporaryCell(name)), name, value),
        markName(unreadableCells, name, isDamaged),
      );
    case 'save':
      return withFiles(
        contents,
        withOneOfMany(files, name, value),
        markName(unreadableFiles, name, isDamaged),
      );
    case 'remove':
      return withFiles(contents, withoutEntry(files, name), markName(unreadableFiles, name, false));
  }
}

// One explicit literal each: a spread in a chain of copies is ten times slower on today's engines.

const withLog = <Stored>(
  { cells, files, unreadableCells, unreadableFiles }: DiskContents<Stored>,
  log: SharedLog<Stored>,
  unreadableRecords: readonly number[],
): DiskContents<Stored> => ({
  log,
  cells,
  files,
  torn: false,
  unreadableRecords,
  unreadableCells,
  unreadableFiles,
});

const withCells = <Stored>(
  { log, files, torn, unreadableRecords, unreadableFiles }: DiskContents<Stored>,
  cells: DiskContents<Stored>['cells'],
  unreadableCells: readonly string[],
): DiskContents<Stored> => ({
  log,
  cells,
  files,
  torn,
  unreadableRecords,
  unreadableCells,
  unreadableFiles,
});

const withFiles = <Stored>(
  { log, cells, torn, unreadableRecords, unreadableCells }: DiskContents<Stored>,
  files: DiskContents<Stored>['files'],
  unreadableFiles: readonly string[],
): DiskContents<Stored> => ({
  log,
  cells,
  files,
  torn,
  unreadableRecords,
  unreadableCells,
  unreadableFiles,
});

/** @returns The names that are marked once `name` is, or is not. */
export function markName(marked: readonly string[], name: string, isMarked: boolean): readonly string[] {
  if (marked.includes(name) === isMarked) return marked;
  if (!isMarked) return marked.filter((other) => other !== name);
  return [...marked, name].sort((a, b) => (a < b ? -1 : 1));
}
