/** Writing and reading snapshots. Source: `ZooKeeperServer.takeSnapshot`, `FileTxnSnapLog.save`. */
import { listsOf } from '../../../sim/disk/entries.ts';
import { type DiskContents, SharedMap, type Ticket } from '../../../sim/index.ts';
import type { ZabStored } from '../message.ts';
import type { Server } from '../server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../vocabulary.ts';
import { byZxid, newestSnapshot, type Snapshot, snapshotFile } from './database.ts';
import { takeRandom } from '../random.ts';
import { hasTree } from './forget.ts';
import { isOutdated, writtenMeanwhile } from './fuzzySnapshot.ts';
import { withZnodes, znodesOf } from './tree.ts';

/**
 * @param durable - `atNextSync`, or `whenWrittenBack`: no sync of the server covers the file.
 * @returns The ticket of the write.
 */
export function saveSnapshot(
  self: Server,
  reason: 'started' | 'leading' | 'newLeader' | 'snapCount',
  out: ZabOutbox,
  durable: 'atNextSync' | 'whenWrittenBack' = 'atNextSync',
): Ticket {
  const { tree, lastProcessedZxid: zxid } = self.database;
  const snapshot: Snapshot = { type: 'snapshot', zxid, tree };
  keep(self, snapshot);
  out.observe({ kind: 'snapshotTaken', zxid, reason });
  const file = snapshotFile(zxid);
  if (durable === 'whenWrittenBack') return out.saveUnsynced(file, snapshot);
  // The log writer starts a thread for it. Source: `SyncRequestProcessor.run`.
  return out.save(file, snapshot, reason === 'snapCount' ? 'beside' : undefined);
}

function keep(self: Server, snapshot: Snapshot): void {
  const { snapshots } = self;
  const place = snapshots.findLastIndex(({ zxid }) => zxid < snapshot.zxid) + 1;
  self.snapshots = snapshots.toSpliced(place, snapshots[place]?.zxid === snapshot.zxid ? 1 : 0, snapshot);
}

/** @returns The ticket of the rest of a snapshot, where znodes have changed since it was begun; null: it is complete. */
export function saveRest(self: Server, out: ZabOutbox): Ticket | null {
  const begun = newestSnapshot(self.snapshots);
  const { tree } = self.database;
  if (begun === null || !isOutdated(begun, tree)) return null;
  const whole = writtenMeanwhile(begun, tree, takeRandom(self, znodesOf(begun.tree).nodes.size, out));
  const snapshot = isOn(self.config, 'ephemerals-not-indexed') ? withoutIndex(whole) : whole;
  keep(self, snapshot);
  return out.save(snapshotFile(snapshot.zxid), snapshot, 'beside');
}

const withoutIndex = (snapshot: Snapshot): Snapshot => ({
  ...snapshot,
  tree: withZnodes(snapshot.tree, { ...znodesOf(snapshot.tree), ephemerals: SharedMap.empty() }),
});

/** Tuned: each restart can leave a snapshot, so the next one looks only at those that the last did not find. By the first file of a disk. */
const foundLast = new WeakMap<object, readonly Snapshot[]>();
const FILES_MIN = 64;

/** Oldest first, without those that cannot be read: their checksums tell. */
export function readSnapshots({ files, unreadableFiles }: DiskContents<ZabStored>): readonly Snapshot[] {
  const { names, values } = listsOf(files);
  const key =
    values.length < FILES_MIN || unreadableFiles.length > 0
      ? undefined
      : values.find((one) => typeof one === 'object');
  const known = (key && foundLast.get(key)) ?? [];
  let same = 0;
  const others: Snapshot[] = [];
  for (let place = 0; place < values.length; place++) {
    const value = values[place];
    if (value === known[same]) same++;
    else if (
      typeof value === 'object' &&
      value.type === 'snapshot' &&
      hasTree(value) &&
      !unreadableFiles.includes(names[place] as string)
    )
      others.push(value);
  }
  const snapshots = known.slice(0, same).concat(others.sort(byZxid));
  if ((known[same - 1]?.zxid ?? Number.NEGATIVE_INFINITY) > (others[0]?.zxid ?? Number.POSITIVE_INFINITY))
    snapshots.sort(byZxid);
  if (key !== undefined) foundLast.set(key, snapshots);
  return snapshots;
}

/** @returns The ticket of the snapshot whose thread holds the lock of `ZooKeeperServer` (ZOOKEEPER-4858); null if the lock is free. */
export const lockingSnapshot = ({ release, syncProcessor }: Server): Ticket | null =>
  release.snapshotHoldsLock ? syncProcessor.snapshotting : null;

/** @returns Whether a log without a snapshot is read from its beginning. Source: `FileTxnSnapLog.restore`. */
export const trustsEmptySnapshot = ({ config, release }: Pick<Server, 'config' | 'release'>): boolean =>
  config.snapshotTrustEmpty && release.knowsTrustEmpty;
