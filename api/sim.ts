/** `zablab/sim`: what a protocol of your own needs from the kernel. */
export type {
  Actor,
  InitialDiskContents,
  Input,
  Observation,
  Outbox,
  ProcessId,
  ProcessStates,
  Vocabulary,
} from '../sim/actor.ts';
export type { SharedLog } from '../sim/data/sharedLog.ts';
export type { Disk } from '../sim/disk/disk.ts';
export type { DiskOperationKind } from '../sim/disk/operation.ts';
export type { Fault } from '../sim/faults/fault.ts';
export type { ClockReading } from '../sim/kernel/clock.ts';
export type { Pending } from '../sim/kernel/pending.ts';
export type { SeenObservation } from '../sim/kernel/seenObservation.ts';
export type { WorldOptions } from '../sim/kernel/worldSetting.ts';
export type { PropertyVerdict } from '../sim/property.ts';
export type { Decisions } from '../sim/randomness/decisions.ts';
export type { Digest } from '../sim/replay/digest.ts';
export { Trace, type TraceRow } from '../sim/trace.ts';
export { World } from '../sim/world.ts';
