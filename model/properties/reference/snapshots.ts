/** Which snapshot a start must read, as the properties and the safety argument see it. The servers choose with `database/snapshots.ts`. */
import type { DiskContents } from '../../../sim/index.ts';
import type { Snapshot } from '../../server/database/database.ts';

/** A long run has thousands of files, and most events change none of them. */
const newestByFiles = new WeakMap<object, Snapshot | null>();

/** @returns The snapshot with the highest zxid among those that can be read; null if there is none. */
export function newestSnapshotOn({ files, unreadableFiles }: DiskContents<unknown>): Snapshot | null {
  const known = unreadableFiles.length === 0 ? newestByFiles.get(files) : undefined;
  if (known !== undefined) return known;
  let newest: Snapshot | null = null;
  for (const [name, file] of Object.entries(files)) {
    if (!isSnapshot(file) || unreadableFiles.includes(name)) continue;
    if (newest === null || file.zxid >= newest.zxid) newest = file;
  }
  if (unreadableFiles.length === 0) newestByFiles.set(files, newest);
  return newest;
}

const isSnapshot = (file: unknown): file is Snapshot =>
  (file as Partial<Snapshot> | null)?.type === 'snapshot';
