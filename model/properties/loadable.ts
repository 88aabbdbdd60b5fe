/** What a restart would find on a disk at this moment, by the files alone. */
import { listsOf } from '../../sim/disk/entries.ts';
import type { DiskContents, ProcessId, ProcessStates } from '../../sim/index.ts';
import type { Snapshot, StoredRecord } from '../server/database/database.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { counterOf, type Zxid } from '../zxid.ts';
import { newestSnapshotOn } from './reference/snapshots.ts';

/** The first transaction that a restart would lack, and the one at which its history would stop. */
interface Shortfall {
  readonly lacks: Zxid;
  readonly found: Zxid;
}

/** A start reads only the records after the zxid of its snapshot. One that marks the start of an epoch stands for no transaction. */
export const hidesRecords = (snapshot: Zxid, last: Zxid): boolean =>
  last < snapshot && counterOf(snapshot) > 0;

/** Tuned: nearly each snapshot has all up to its zxid, and so takes nothing away. Finding the newest one would read all files. */
export function isLastFileWhole({ files }: DiskContents<unknown>): boolean {
  const file = listsOf(files).values.at(-1) as Partial<Snapshot> | undefined;
  return file?.zxid === undefined || file.zxid <= (file.tree?.history.last()?.zxid ?? 0);
}

export function shortfallOn(disk: DiskContents<unknown>, acked: Zxid): Shortfall | null {
  const snapshot = newestSnapshotOn(disk);
  const [named, last] = [snapshot?.zxid ?? 0, snapshot?.tree.history.last()?.zxid ?? 0];
  if (last >= acked) return null;
  const logged = (disk.log.last() as StoredRecord | undefined)?.record.zxid ?? 0;
  if (hidesRecords(named, last)) {
    const zxids = disk.log.toArray(disk.log.start).map((stored) => (stored as StoredRecord).record.zxid);
    const hidden = zxids.find((zxid) => zxid > last && zxid <= Math.min(named, acked));
    if (hidden !== undefined) return { lacks: hidden, found: last };
  }
  const found = logged > named ? logged : last;
  return found < acked ? { lacks: acked, found } : null;
}

/** @returns What a server would lack after a kill, or after a power failure if it syncs its files; null if it would have all up to `acked`. */
export function shortfallOf(id: ProcessId, acked: Zxid, states: ProcessStates<ZabProcess>): Shortfall | null {
  const server = asServer(states.stateOf(id));
  if (server === null) return null;
  const { contents, durable } = states.diskOf(id);
  const syncs = server.config.forceSync && server.release.snapshotSynced;
  return shortfallOn(contents, acked) ?? (syncs ? shortfallOn(durable, acked) : null);
}
