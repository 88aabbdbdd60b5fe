/**
 * What a server finds when it reads its files. A reader of the log begins with the file that can hold the zxid that it wants, and verifies
 * each record from the first on, also those that it skips. It never opens an older file.
 *
 * Source: `FileTxnLog.FileTxnIterator.init`, `next`; `FileSnap.deserialize`; `FileTxnSnapLog.restore`.
 */
import type { Server } from '../server.ts';
import type { Zxid } from '../../zxid.ts';
import { fileWith, missesParent, newestSnapshot, type Snapshot, snapshotFile } from './database.ts';
import { hasTree } from './forget.ts';

type Files = Pick<Server, 'log' | 'damage'>;

/** @returns Index of the first damaged record that a reader from `zxid` on meets; infinite if it meets none. */
export function firstDamaged({ log, damage }: Files, zxid: Zxid): number {
  if (damage === null || damage.unreadableRecords.length === 0) return Number.POSITIVE_INFINITY;
  const begin = fileWith(log, zxid)?.index ?? 0;
  return damage.unreadableRecords.find((index) => index >= begin) ?? Number.POSITIVE_INFINITY;
}

/** @returns Whether a replay of all that follows `zxid` fails. */
export const failsReplay = (self: Files, zxid: Zxid): boolean =>
  firstDamaged(self, zxid + 1) < self.log.length;

/** @returns The snapshots whose checksums match. */
const readable = ({ snapshots, damage }: Pick<Server, 'snapshots' | 'damage'>): readonly Snapshot[] =>
  damage === null
    ? snapshots
    : snapshots.filter(
        (snapshot) => hasTree(snapshot) && !damage.unreadableFiles.includes(snapshotFile(snapshot.zxid)),
      );

/** @returns Why a server cannot load its database now; null if it can. */
function obstacleToLoad(self: Readonly<Server>): 'noValidSnapshot' | 'logCorrupt' | 'parentMissing' | null {
  const snapshots = readable(self);
  if (snapshots.length === 0 && self.snapshots.length > 0) return 'noValidSnapshot';
  if (failsReplay(self, newestSnapshot(snapshots)?.zxid ?? 0)) return 'logCorrupt';
  return missesParent(snapshots, self) ? 'parentMissing' : null;
}

/** A running server is about to load its database. It skips damaged snapshots from then on. @returns Why it cannot; null if it can. */
export function damageAtLoad(self: Server): ReturnType<typeof obstacleToLoad> {
  const obstacle = obstacleToLoad(self);
  if (obstacle === null) self.snapshots = readable(self);
  return obstacle;
}

/** @returns Whether a server runs, but begins no election because of its damaged files. */
export const isStoppedByDamage = (self: Readonly<Server>): boolean =>
  self.role.kind === 'looking' && self.role.election === null && obstacleToLoad(self) !== null;
