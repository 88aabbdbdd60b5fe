/**
 * What a story says of a disk, as log records, snapshot and epoch files. The transaction with a given zxid is the same on every disk that has
 * it, as it would be had a leader once proposed it.
 */
import { rulesOf } from '../bugs/ownRules.ts';
import { unboxed } from '../../sim/data/unboxed.ts';
import { type InitialDiskContents, SharedLog } from '../../sim/index.ts';
import {
  type EnsembleConfig,
  type EnsembleServer,
  hasNoData,
  type InitialDisk,
} from '../configuration/configuration.ts';
import { type Snapshot, snapshotFile, type StoredRecord } from './database/database.ts';
import { type LogRecord, recordOf } from './database/record.ts';
import { applyToTree, emptyTree } from './database/tree.ts';
import type { ZabStored } from './message.ts';
import { counterOf, epochOf, makeZxid, type Zxid, zxidAsPair } from '../zxid.ts';

/** Up to this many transactions an implied log is written out; beyond, a snapshot stands for them. */
export const IMPLIED_LOG_MAX = 1_000;

type Ranges = NonNullable<InitialDisk['log']>;

/** @returns What is on the disk before the first start: nothing on that of a fresh server, or of a client. */
export function initialDiskOf(
  member: EnsembleServer | undefined,
  { release, dbAutocreate = true }: Pick<EnsembleConfig, 'release' | 'dbAutocreate'>,
): InitialDiskContents<ZabStored> {
  // Without a snapshot, a start finds that an empty database may not be trusted.
  const isEmpty = !dbAutocreate && member !== undefined && hasNoData(member);
  if (member?.disk === undefined || isEmpty)
    return { log: SharedLog.empty<ZabStored>(), cells: {}, files: {} };
  const { disk } = member;
  const { zxid = 0, currentEpoch, acceptedEpoch } = disk;
  const transactions = transactionsOf(disk);
  const zxids = zxidsOf(transactions.log);
  const base =
    disk.log === undefined && zxids.length === 0 && zxid > 0 ? zxid : (disk.snapshot?.at(-1)?.to ?? 0);
  let log = SharedLog.empty<ZabStored>();
  for (const [index, each] of zxids.entries()) log = log.append(stored(priorRecord(each), index === 0));
  const { startsWithSnapshot } = rulesOf(member.release ?? release);
  const isUsed = base > 0 || zxids.length > 0 || (zxid >= 0 && startsWithSnapshot);
  const snapshot: Snapshot = { type: 'snapshot', zxid: base, tree: treeOf(transactions.snapshot) };
  const current = currentEpoch ?? epochOf(Math.max(0, zxids.at(-1) ?? base));
  return {
    log,
    cells: { currentEpoch: unboxed(current), acceptedEpoch: unboxed(acceptedEpoch ?? current) },
    files: isUsed ? { [snapshotFile(base)]: snapshot } : {},
  };
}

const stored = (record: LogRecord, opensFile: boolean): StoredRecord => ({
  type: 'stored',
  record,
  opensFile,
  followsGap: false,
  repeats: false,
});

/** A transaction of before the run: each writes its own zxid. */
export const priorRecord = (zxid: Zxid): LogRecord =>
  recordOf(zxid, 0, { type: 'set', session: '', path: `/${zxidAsPair(zxid)}`, value: zxidAsPair(zxid) });

/** @returns What a last zxid says of its own epoch. Of an epoch that is too long to spell out, that is its last transaction only. */
export function impliedRanges(zxid: Zxid): Ranges {
  if (zxid <= 0 || counterOf(zxid) === 0) return [];
  return [{ from: counterOf(zxid) > IMPLIED_LOG_MAX ? zxid : makeZxid(epochOf(zxid), 1), to: zxid }];
}

/** @returns The transactions of a disk before the first start. */
export function transactionsOf({ zxid = 0, snapshot, log }: InitialDisk): { snapshot: Ranges; log: Ranges } {
  if (snapshot !== undefined || log !== undefined) return { snapshot: snapshot ?? [], log: log ?? [] };
  const implied = impliedRanges(zxid);
  return counterOf(zxid) > IMPLIED_LOG_MAX ? { snapshot: implied, log: [] } : { snapshot: [], log: implied };
}

function zxidsOf(ranges: Ranges): readonly Zxid[] {
  return ranges.flatMap(({ from, to }) => Array.from({ length: to - from + 1 }, (_, index) => from + index));
}

const treeOf = (ranges: Ranges) =>
  zxidsOf(ranges).reduce((tree, zxid) => applyToTree(tree, priorRecord(zxid)), emptyTree());
