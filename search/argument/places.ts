/** Where a server has a transaction. "It has it" can mean its tree, its log, its files, or those that survive a power failure. */
import type { LogRecord, StoredRecord, Tree } from '../../model/index.ts';
import { isSameRecord } from '../../model/properties/chain.ts';
import { newestSnapshotOn } from '../../model/properties/reference/snapshots.ts';
import { placeIn } from '../../scenarios/run/answeredWrites.ts';
import type { SharedLog } from '../../sim/index.ts';
import type { Frame, Past } from './past.ts';

/** @returns The transaction that a tree has applied under this zxid. */
export function recordAt({ history }: Tree, zxid: number): LogRecord | undefined {
  const found = history.at(placeIn(history, zxid));
  return found?.zxid === zxid ? found : undefined;
}

/** @returns The transaction with this zxid that the story has put into a log. */
export const recordOnFirstDisks = (past: Past, zxid: number): LogRecord | undefined =>
  past.servers
    .flatMap((id) => past.after(id, -1).contents.log.toArray(0) as readonly StoredRecord[])
    .find(({ record }) => record.zxid === zxid)?.record;

function isApplied(tree: Tree | undefined, record: LogRecord): boolean {
  const found = tree && recordAt(tree, record.zxid);
  return found !== undefined && isSameRecord(found, record);
}

function isLogged(log: SharedLog<unknown>, record: LogRecord, unreadable: readonly number[] = []): boolean {
  for (let at = log.length - 1; at >= log.start; at--) {
    const { record: logged, opensFile, repeats } = log.at(at) as StoredRecord;
    if (isSameRecord(logged, record) && !unreadable.includes(at)) return true;
    // Only a transaction that was logged again can follow a higher zxid.
    if (logged.zxid < record.zxid && (opensFile || !repeats)) break;
  }
  return false;
}

/** A start reads the newest snapshot, and of the log only what comes after it. */
function isLoadable(disk: Frame['contents'], record: LogRecord): boolean {
  const snapshot = newestSnapshotOn(disk);
  if (isApplied(snapshot?.tree, record)) return true;
  return record.zxid > (snapshot?.zxid ?? 0) && isLogged(disk.log, record, disk.unreadableRecords);
}

export const inTree = ({ memory }: Frame, record: LogRecord): boolean => isApplied(memory?.tree, record);

export const inLog = ({ contents }: Frame, record: LogRecord): boolean => isLogged(contents.log, record);

/** Whether it would have the transaction after a kill. */
export const inFiles = ({ contents }: Frame, record: LogRecord): boolean => isLoadable(contents, record);

/** Whether it would have the transaction after a power failure. */
export const onDisk = ({ durable }: Frame, record: LogRecord): boolean => isLoadable(durable, record);

/** Whether the server has applied the transaction, or would apply it from its log. */
export function has(frame: Frame, record: LogRecord): boolean {
  const { memory } = frame;
  if (memory === null) return inFiles(frame, record);
  return inTree(frame, record) || (record.zxid > memory.zxid && isLogged(memory.log, record));
}
