/**
 * What precedes a last zxid. The disks of a story come from one ensemble, so an epoch continues the history that the other disks show
 * before it: with 1.5, 2.1 and 2.3, the first server is only behind. A disk with a `log` stays as it is written.
 */
import { counterOf, epochOf, type InitialDisk, makeZxid, type Zxid } from '../../../model/index.ts';
import { IMPLIED_LOG_MAX, impliedRanges } from '../../../model/server/initialDisk.ts';
import { equalValues } from '../../../sim/data/equalValues.ts';
import type { ZxidRange } from '../syntax/zxidText.ts';

interface History {
  readonly snapshot: readonly ZxidRange[];
  readonly log: readonly ZxidRange[];
}

const EMPTY: History = { snapshot: [], log: [] };

/**
 * @param disks - Those of all servers, by their ids.
 * @returns The disk with its whole history. One that nothing precedes is unchanged, and so is the digest of its story.
 */
export function withContinuedHistory(disk: InitialDisk, disks: readonly InitialDisk[]): InitialDisk {
  const { zxid = 0 } = disk;
  if (disk.log !== undefined || zxid <= 0) return disk;
  const { snapshot, log } = historyUpTo(zxid, disks);
  if (equalValues([...snapshot, ...log], impliedRanges(zxid))) return disk;
  // A zxid with the counter 0 is in no log: it is that of a snapshot.
  if (counterOf(zxid) === 0) return { ...disk, snapshot: [...snapshot, ...log] };
  return { ...disk, ...(snapshot.length > 0 && { snapshot }), ...(log.length > 0 && { log }) };
}

function historyUpTo(zxid: Zxid, disks: readonly InitialDisk[]): History {
  const { snapshot, log } = historyBefore(epochOf(zxid), disks);
  return counterOf(zxid) <= IMPLIED_LOG_MAX
    ? { snapshot, log: [...log, ...impliedRanges(zxid)] }
    : { snapshot: [...snapshot, ...log, ...sampleOfEpoch(zxid, disks)], log: [] };
}

/**
 * A log with transactions of the epoch says how it began. Otherwise its leader had the best vote of the time. That may be the vote of a
 * server that has entered the epoch with a shorter log than others have, whose further transactions were never committed.
 */
function historyBefore(epoch: number, disks: readonly InitialDisk[]): History {
  const first = makeZxid(epoch, 0);
  const earlier = (log: readonly ZxidRange[]) => log.filter(({ to }) => to < first);
  const witness = disks.find(({ log }) => log?.some(({ to }) => epochOf(to) === epoch));
  if (witness?.log !== undefined) return { snapshot: [], log: earlier(witness.log) };
  const votes = disks.flatMap(({ zxid: last = 0, currentEpoch = 0, log }) => {
    const zxid = log === undefined ? last : (earlier(log).at(-1)?.to ?? 0);
    const entered = currentEpoch <= epoch ? currentEpoch : epochOf(zxid);
    return zxid > 0 && zxid < first ? [{ entered, zxid, log }] : [];
  });
  const [best] = votes.toSorted((a, b) => b.entered - a.entered || b.zxid - a.zxid);
  if (best === undefined) return EMPTY;
  return best.log === undefined ? historyUpTo(best.zxid, disks) : { snapshot: [], log: earlier(best.log) };
}

/** An epoch that is too long to spell out has the transactions that any disk has of it, so that a server that is behind loses none. */
function sampleOfEpoch(last: Zxid, disks: readonly InitialDisk[]): readonly ZxidRange[] {
  const known = disks
    .flatMap(({ zxid = 0, log }) => log ?? impliedRanges(zxid))
    .filter(({ from }) => epochOf(from) === epochOf(last) && from <= last)
    .toSorted((a, b) => a.from - b.from);
  const sample: ZxidRange[] = [];
  for (const range of known) {
    const from = Math.max(range.from, (sample.at(-1)?.to ?? 0) + 1);
    const to = Math.min(range.to, last);
    if (from <= to) sample.push({ from, to });
  }
  return sample;
}
