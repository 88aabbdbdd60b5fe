/** What goes wrong with a disk. Its process sees nothing of it before it uses the disk, or boots. */
import type { DiskOperationKind } from '../disk/operation.ts';
import { assert } from '../assert.ts';
import { type Disk, emptyDisk, withCondition } from '../disk/disk.ts';
import { type DiskCondition, HEALTHY } from '../disk/diskCondition.ts';
import { damageDisk } from '../disk/diskDamage.ts';
import type { DiskFault } from './fault.ts';
import { equalValues } from '../data/equalValues.ts';
import { assertPossible, type Latency } from '../network/latency.ts';
import type { Process } from '../kernel/process.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';

export function disturbDisk(world: AnyWorld, process: Process, fault: DiskFault): void {
  const disk = diskAfter(process, fault);
  if (disk === process.disk) return;
  process.disk = disk;
  if (fault.kind === 'wipe') process.diskBusyUntilUs = 0;
  world.addSeenRow(process.id, 'diskFault', world.currentRow, fault);
}

function diskAfter({ disk, state }: Process, fault: DiskFault): Disk<unknown> {
  const { condition } = disk;
  switch (fault.kind) {
    case 'flip':
      return damageDisk(disk, fault.what);
    case 'wipe':
      return state === null ? emptyDisk() : disk;
    case 'slow':
      return inCondition(disk, { slow: slowed(condition, fault.operations, fault.latency) });
    case 'fail':
      return inCondition(disk, { failing: withFailures(condition, fault.operations, fault.times) });
    case 'repair':
      // It ends all but what has an end of its own.
      return inCondition(disk, {
        ...HEALTHY,
        slow: condition.slow,
        isFull: condition.isFull,
        isLogBroken: condition.isLogBroken,
      });
    case 'fill':
      return inCondition(disk, { isFull: true });
    case 'free':
      return inCondition(disk, { isFull: false });
    default:
      return fault satisfies never;
  }
}

/** @returns The same disk if that is its condition already. */
function inCondition<Stored>(disk: Disk<Stored>, changes: Partial<DiskCondition>): Disk<Stored> {
  const { slow, failing, isFull, isLogBroken } = disk.condition;
  const condition = Object.assign({ slow, failing, isFull, isLogBroken }, changes);
  if (equalValues(condition, disk.condition)) return disk;
  return withCondition(disk, equalValues(condition, HEALTHY) ? HEALTHY : condition);
}

function slowed(
  { slow }: DiskCondition,
  operations: readonly DiskOperationKind[],
  latency: Latency | null,
): DiskCondition['slow'] {
  if (latency !== null) assertPossible(latency);
  const others = Object.entries(slow).filter(([operation]) => !operations.some((one) => one === operation));
  const changed = latency === null ? [] : operations.map((operation) => [operation, latency] as const);
  return Object.fromEntries([...others, ...changed]);
}

function withFailures(
  condition: DiskCondition,
  operations: readonly DiskOperationKind[],
  times: number | undefined,
): DiskCondition['failing'] {
  assert(
    times === undefined || (Number.isSafeInteger(times) && times > 0),
    'a disk fails a whole number of times, at least once',
  );
  const added = operations.map((operation) => [operation, times ?? 'all'] as const);
  return { ...condition.failing, ...Object.fromEntries(added) };
}
