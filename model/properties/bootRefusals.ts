/** A server that does not start owes nothing. So its disk must show the reason, and something must have caused that. */
import type { DiskContents } from '../../sim/index.ts';
import { isMember } from './reference/standing.ts';
import { configFilesOn } from '../protocol/membership/files.ts';
import { EMPTY_LOG } from '../protocol/processors/logFile.ts';
import type { Snapshot, StoredRecord } from '../server/database/database.ts';
import type { BootRefusal } from '../server/recoveryObservation.ts';
import { epochOf } from '../zxid.ts';

/** A start on a disk without damage. */
interface Start {
  readonly id: number;
  readonly disk: DiskContents<unknown>;
  /** It was given a release, a `myid` or a `zoo.cfg`. */
  readonly hasArguments: boolean;
  /** It has begun a synchronisation, and has not served since. */
  readonly wasSynchronizing: boolean;
}

const never = (): boolean => false;
const byArguments = ({ hasArguments }: Start): boolean => hasArguments;

export const explainsRefusal: Readonly<Record<BootRefusal, (start: Start) => boolean>> = {
  // A learner stores the history of its leader before the epoch.
  epochsInconsistent: ({ disk, wasSynchronizing }) => wasSynchronizing && hasWrongEpochs(disk),
  logWithoutSnapshot: ({ disk: { files, log } }) => Object.keys(files).length === 0 && log.length > 0,
  logEmpty: ({ disk }) => disk.cells[EMPTY_LOG] === 1,
  notAMember({ id, disk, hasArguments }) {
    const { dynamic } = configFilesOn(disk);
    return hasArguments || (dynamic !== null && !isMember(dynamic.membership, id));
  },
  myidTaken: byArguments,
  myidNotListed: byArguments,
  // An older release can leave a gap that a newer one refuses.
  logGap: byArguments,
  // The check of limits judges it.
  recordTooLarge: () => true,
  // Only a release with ZOOKEEPER-1573 refuses for it.
  parentMissing: () => true,
  logCorrupt: never,
  noValidSnapshot: never,
  epochUnreadable: never,
};

function hasWrongEpochs({ log, files, cells }: DiskContents<unknown>): boolean {
  const logged = (log.last() as StoredRecord | undefined)?.record.zxid ?? 0;
  const snapshots = Object.values(files) as readonly Snapshot[];
  const ofData = epochOf(snapshots.reduce((last, { zxid }) => Math.max(last, zxid), logged));
  const { currentEpoch = ofData, acceptedEpoch = ofData } = cells as Partial<Record<string, number>>;
  return ofData > currentEpoch || currentEpoch > acceptedEpoch;
}
