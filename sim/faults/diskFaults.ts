/** What goes wrong with a disk. Its process sees nothing of it before it uses the disk, or boots. */
import { assert } from '../assert.ts';
import {
  type Disk,
  type DiskContents,
  diskWith,
  emptyContents,
  emptyDisk,
  withCondition,
} from '../disk/disk.ts';
import { type DiskCondition, HEALTHY } from '../disk/diskCondition.ts';
import { damageDisk } from '../disk/diskDamage.ts';
import { diskAsOf, reallyOnDisk } from '../disk/earlierDisks.ts';
import { withoutEntry } from '../disk/entries.ts';
import { beginLife, kill } from '../kernel/life.ts';
import {
  type DiskFault,
  diskHindranceOf,
  type FaultOf,
  isSetBack,
  type Overlap,
  type Thing,
} from './fault.ts';
import { equalValues, hasFields } from '../data/equalValues.ts';
import type { Process } from '../kernel/process.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import type { ProcessId } from '../actor.ts';
import { faultsOn, thing, valueOn } from './inForce.ts';
import type { Latency } from '../network/latency.ts';

export function disturbDisk(
  world: AnyWorld,
  process: Process,
  asked: DiskFault,
  overlap: Overlap | null,
): void {
  const fault = dated(process, asked, world.nowUs);
  const disk =
    diskHindranceOf(fault) === 'data'
      ? diskAfter(process, fault)
      : inCondition(process.disk, conditionBy(world, process.id, fault));
  const lies = ['lie', 'repair', 'wipe'].includes(fault.kind)
    ? valueOn(world, thing('lie', process.id), false)
    : process.lie !== null;
  if (disk === process.disk && lies === (process.lie !== null)) return;
  const restarts = isSetBack(fault) && process.state !== null;
  if (restarts) kill(world, process);
  // The end of a process can change its disk.
  process.disk = restarts ? diskAfter(process, fault) : disk;
  if (isSetBack(fault)) process.diskBusyUntilUs = 0;
  // The lie begins again, or else a power failure would bring back what this fault has taken.
  if (!lies) process.lie = null;
  else if (diskHindranceOf(fault) === 'data')
    process.lie = { sinceUs: world.nowUs, durable: process.disk.durable };
  // Readers apply these rows in order, so the faults that last are stated again.
  const lasting = new Set(overlap?.lasting.map((one) => (one.fault as FaultOf<'disk'>).disk));
  for (const one of [fault, ...lasting])
    world.addSeenRow(process.id, 'diskFault', world.currentRow, overlap === null ? one : { ...one, overlap });
  if (restarts) beginLife(world, process, undefined);
}

/** @returns Whether the fault would take or damage anything. */
export const changesContents = (process: Process, fault: DiskFault, nowUs: number): boolean =>
  diskAfter(process, dated(process, fault, nowUs)) !== process.disk;

/** The power has failed: a disk that lies loses what it has only claimed to have. */
export function revealLie(world: AnyWorld, process: Process): void {
  const { lie, disk } = process;
  if (lie === null) return;
  const { asOfUs, contents } = reallyOnDisk(process, lie, world.nowUs);
  process.disk = withContents(disk, contents);
  process.lie = { sinceUs: world.nowUs, durable: process.disk.durable };
  if (process.disk !== disk)
    world.addSeenRow(process.id, 'diskFault', world.currentRow, { kind: 'revert', asOfUs });
}

/** @returns The fault with the time that it really goes back to. */
function dated(process: Process, fault: DiskFault, nowUs: number): DiskFault {
  if (fault.kind !== 'restore') return fault;
  return { ...fault, asOfUs: diskAsOf(process, fault.asOfUs + (fault.asOfUs < 0 ? nowUs : 0)).asOfUs };
}

/** @returns The disk with this on it, all durable; the same disk if it has just that. */
function withContents(disk: Disk<unknown>, contents: DiskContents<unknown>): Disk<unknown> {
  const { log, cells, files } = disk.contents;
  const isSameLog = contents.log.length === log.length && contents.log.last() === log.last();
  const isSame =
    isSameLog &&
    equalValues(contents.cells, cells) &&
    equalValues(Object.keys(contents.files), Object.keys(files)) &&
    damageIn(contents) === damageIn(disk.contents);
  return isSame ? disk : withCondition(diskWith(contents), disk.condition);
}

const damageIn = ({ unreadableRecords, unreadableCells, unreadableFiles }: DiskContents<unknown>): string =>
  [unreadableRecords, unreadableCells, unreadableFiles].join(';');

function without(
  contents: DiskContents<unknown>,
  lost: Extract<DiskFault, { readonly kind: 'lose' }>,
): DiskContents<unknown> {
  const { log, torn, unreadableRecords } = lost.log ? emptyContents() : contents;
  const { files, unreadableFiles } = lost.files ? emptyContents() : contents;
  const cells = lost.cells.reduce(withoutEntry, contents.cells);
  const unreadableCells = contents.unreadableCells.filter((name) => !lost.cells.includes(name));
  return { log, cells, files, torn, unreadableRecords, unreadableCells, unreadableFiles };
}

function diskAfter(process: Process, fault: DiskFault): Disk<unknown> {
  const { disk, state } = process;
  switch (fault.kind) {
    case 'flip':
      return damageDisk(disk, fault.what);
    case 'wipe':
      return state === null ? emptyDisk() : disk;
    case 'lose':
      return withContents(disk, without(disk.contents, fault));
    case 'restore':
      return withContents(disk, diskAsOf(process, fault.asOfUs).contents);
    default:
      return disk;
  }
}

/** @returns The part of the disk's condition that a fault concerns, as the faults in force decide it. */
function conditionBy(world: AnyWorld, id: ProcessId, fault: DiskFault): Partial<DiskCondition> {
  const byOperation = <Value>(kind: 'slow' | 'fail', read: (on: Thing) => Value) =>
    Object.fromEntries(
      faultsOn(world, thing(kind, id)).map(({ on }) => [String(on.part), read(on)] as const),
    );
  if (fault.kind === 'slow')
    return { slow: byOperation('slow', (on) => valueOn<Latency>(world, on, { kind: 'constant', us: 0 })) };
  if (fault.kind === 'fill' || fault.kind === 'free')
    return { isFull: valueOn(world, thing('fill', id), false) };
  const times = (fault.kind === 'fail' ? fault.times : undefined) ?? 1;
  assert(Number.isSafeInteger(times) && times > 0, 'a disk fails a whole number of times, at least once');
  const counted = (left: number) => (Number.isFinite(left) ? left : 'all');
  return { failing: byOperation('fail', (on) => counted(valueOn(world, on, 0))) };
}

/** @returns The same disk if that is its condition already. */
function inCondition<Stored>(disk: Disk<Stored>, changes: Partial<DiskCondition>): Disk<Stored> {
  if (hasFields(disk.condition, changes)) return disk;
  const { slow, failing, isFull, isLogBroken } = disk.condition;
  const condition = Object.assign({ slow, failing, isFull, isLogBroken }, changes);
  return withCondition(disk, equalValues(condition, HEALTHY) ? HEALTHY : condition);
}
