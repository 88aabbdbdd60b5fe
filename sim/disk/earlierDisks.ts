/** What a disk held earlier: a backup brings it back, and so does a power failure if the disk lies about its syncs. */
import { type Disk, type DiskContents, withoutRenames, WRITE_BACK_US } from './disk.ts';

/** Disks are known as they were at multiples of this. To keep each version would slow all runs. */
const STEP_US = 100_000;

/** The disk at `untilUs`, and at all steps since the entry before. */
export interface EarlierDisk {
  readonly untilUs: number;
  readonly disk: Disk<unknown>;
  readonly before: EarlierDisk | null;
}

/** Since when a disk has lied, and what was durable then. */
export interface Lie {
  readonly sinceUs: number;
  readonly durable: DiskContents<unknown>;
}

/** A process, as far as this file needs it. */
interface Owner {
  readonly disk: Disk<unknown>;
  earlierDisks: EarlierDisk | null;
}

const stepOf = (us: number): number => us - (us % STEP_US);

/** Call it before the contents of a disk change. */
export function rememberDisk(process: Owner, nowUs: number): void {
  const before = process.earlierDisks;
  if (before === null || nowUs >= before.untilUs + STEP_US)
    process.earlierDisks = { untilUs: stepOf(nowUs), disk: process.disk, before };
}

export function forgetDisks(process: Owner, beforeUs: number): void {
  const kept: EarlierDisk[] = [];
  for (let one = process.earlierDisks; one !== null && one.untilUs >= beforeUs; one = one.before)
    kept.push(one);
  process.earlierDisks = kept.reduceRight<EarlierDisk | null>(
    (before, { untilUs, disk }) => ({ untilUs, disk, before }),
    null,
  );
}

export interface DiskAsOf {
  readonly asOfUs: number;
  readonly contents: DiskContents<unknown>;
}

/** @returns What a copy of the files had at the last step up to this time, before anything happened in that instant. */
export function diskAsOf(process: Owner, atUs: number): DiskAsOf {
  const asOfUs = stepOf(Math.max(0, atUs));
  let { disk } = process;
  for (let one = process.earlierDisks; one !== null && one.untilUs >= asOfUs; one = one.before)
    disk = one.disk;
  return { asOfUs, contents: withoutRenames(disk).contents };
}

/** @returns What a lying disk really has: what it had before the lie, and what has been written back since. */
export function reallyOnDisk(process: Owner, { sinceUs, durable }: Lie, nowUs: number): DiskAsOf {
  const writtenBack = diskAsOf(process, nowUs - WRITE_BACK_US);
  return writtenBack.asOfUs > sinceUs ? writtenBack : { asOfUs: sinceUs, contents: durable };
}
