/** Writing a snapshot. Source: `ZooKeeperServer.takeSnapshot`, `FileTxnSnapLog.save`. */
import { SharedMap, type Ticket } from '../../../sim/index.ts';
import type { Server } from '../server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../vocabulary.ts';
import { newestSnapshot, type Snapshot, snapshotFile } from './database.ts';
import { takeRandom } from '../random.ts';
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
  return durable === 'atNextSync' ? out.save(file, snapshot) : out.saveUnsynced(file, snapshot);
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
  return out.save(snapshotFile(snapshot.zxid), snapshot);
}

const withoutIndex = (snapshot: Snapshot): Snapshot => ({
  ...snapshot,
  tree: withZnodes(snapshot.tree, { ...znodesOf(snapshot.tree), ephemerals: SharedMap.empty() }),
});

/** @returns Whether a log without a snapshot is read from its beginning. Source: `FileTxnSnapLog.restore`. */
export const trustsEmptySnapshot = ({ config, release }: Pick<Server, 'config' | 'release'>): boolean =>
  config.snapshotTrustEmpty && release.knowsTrustEmpty;
