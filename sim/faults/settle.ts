/** Ends all faults of some processes and cuts them off from the others, so that a run can show whether they recover. */
import type { ProcessId } from '../actor.ts';
import type { DiskOperationKind } from '../disk/operation.ts';
import { disturbDisk } from './diskFaults.ts';
import { equalValues } from '../data/equalValues.ts';
import { EVENT } from '../kernel/event.ts';
import type { DiskFault, FaultOf } from './fault.ts';
import { release } from './holdFaults.ts';
import { beginLife } from '../kernel/life.ts';
import { forEachPair, processesOf, updateCut } from '../network/cutLinks.ts';
import { updateHangs } from '../kernel/hangs.ts';
import { resume } from '../kernel/pauses.ts';
import { updatePorts } from '../network/blockedPorts.ts';
import { NO_LOOKUPS, type Process } from '../kernel/process.ts';
import { resetForgotten } from '../network/forget.ts';
import { changeClock } from '../kernel/timers.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { UNDISTURBED } from '../network/linkState.ts';
import { updateName } from '../network/names.ts';

const TRUE_RATE_PPM = 1_000_000;

/** Links and disks first, then the processes that were stopped: they start with everything in order. */
export function settle(world: AnyWorld, fault: FaultOf<'settle'>): void {
  const settled = processesOf(world, fault.processes).toSorted((a, b) => a - b);
  const apart = processesOf(world, fault.apart).filter((id) => !settled.includes(id));
  endDelays(world, settled);
  endLoss(world, settled);
  forEachPair(settled, (from, to) => {
    updateCut(world, from, to);
    updatePorts(world, from, to);
  });
  for (const id of settled) {
    for (const other of apart) {
      updateCut(world, id, other);
      updateCut(world, other, id);
    }
  }
  release(world);
  for (const id of settled) updateName(world, world.ownProcess(id));
  for (const id of settled) {
    const process = world.ownProcess(id);
    repairDisk(world, process);
    if (process.clock.ratePpm !== TRUE_RATE_PPM) {
      changeClock(world, process, TRUE_RATE_PPM, 0);
      world.addSeenRow(id, 'clockChange', world.currentRow, { ratePpm: TRUE_RATE_PPM, jumpUs: 0 });
    }
    resume(world, process);
    updateHangs(world, process);
    if (process.state === null) beginLife(world, process, undefined);
  }
}

function endDelays(world: AnyWorld, settled: readonly ProcessId[]): void {
  for (const { from, to, latency } of world.network.knownLinks()) {
    if (!settled.includes(from) && !settled.includes(to)) continue;
    if (equalValues(world.network.setLatency(from, to, null, world.token), latency)) continue;
    world.addOutsideRow('delayChange', world.currentRow, { from, to, ways: 'one', latency: null });
  }
}

/** Packets pass again. Connections that were forgotten are reset, and names are looked up again. */
function endLoss(world: AnyWorld, settled: readonly ProcessId[]): void {
  const fields = Object.keys(UNDISTURBED) as (keyof typeof UNDISTURBED)[];
  for (const link of world.network.knownLinks()) {
    const { from, to } = link;
    if (
      (settled.includes(from) || settled.includes(to)) &&
      fields.some((key) => link[key] !== UNDISTURBED[key])
    )
      Object.assign(world.network.ownLink(from, to, world.token), UNDISTURBED);
  }
  for (const { id, isForgotten, initiator, acceptor } of world.network.openConnections()) {
    if (!isForgotten || !(settled.includes(initiator) || settled.includes(acceptor))) continue;
    const connection = world.network.ownConnection(id, world.token);
    if (connection !== undefined) resetForgotten(world, connection);
  }
  for (const id of world.setting.ids)
    if (world.processes[id]?.lookups.length !== 0) world.ownProcess(id).lookups = NO_LOOKUPS;
}

function repairDisk(world: AnyWorld, process: Process): void {
  // The names of what is slow are operations: that is how they came there.
  const operations = Object.keys(process.disk.condition.slow) as DiskOperationKind[];
  const repairs: readonly DiskFault[] = [
    { kind: 'slow', operations, latency: null },
    { kind: 'repair' },
    { kind: 'free' },
  ];
  for (const one of repairs) disturbDisk(world, process, one, null);
}

/** What a trouble that is over may still delay: messages on slow links, operations of slow disks. Timers run as they should. */
const UNDER_WAY: readonly number[] = [
  EVENT.message,
  EVENT.accepted,
  EVENT.connected,
  EVENT.refused,
  EVENT.closed,
  EVENT.disk,
  EVENT.post,
];

/**
 * @param leftOut - What these processes send or receive does not count.
 * @returns When the last of what is on its way to processes now arrives, in virtual microseconds; now, if nothing is.
 */
export function underWayUntilUs({ queue, nowUs }: AnyWorld, leftOut: readonly ProcessId[] = []): number {
  const last = queue
    .inOrder()
    .findLast(
      ({ kind, process, peer }) =>
        UNDER_WAY.includes(kind) && !leftOut.includes(process) && (peer === 0 || !leftOut.includes(peer)),
    );
  return last?.atUs ?? nowUs;
}
