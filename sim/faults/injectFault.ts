/** Makes faults happen. Each is an event of the run: it has a row, counts, and is part of the digest. */
import type { ProcessId } from '../actor.ts';
import { assertNever } from '../assert.ts';
import { EVENT, type PendingEvent } from '../kernel/event.ts';
import { losePower, withoutRenames, writtenBack } from '../disk/disk.ts';
import { rememberDisk } from '../disk/earlierDisks.ts';
import { disturbDisk, revealLie } from './diskFaults.ts';
import type { Fault, FaultOf, Target, Unsynced } from './fault.ts';
import { flap } from './flap.ts';
import { hold, release } from './holdFaults.ts';
import { isIdle } from './idleFaults.ts';
import { endHangs, hang } from '../kernel/hangs.ts';
import { beginLife, endLife, kill } from '../kernel/life.ts';
import { disturbLinks } from './linkFaults.ts';
import { hideName, move } from '../network/names.ts';
import { pause, resume } from '../kernel/pauses.ts';
import type { Process } from '../kernel/process.ts';
import { drawBelow } from '../randomness/random.ts';
import { settle } from './settle.ts';
import { resolveTargets } from './resolveTargets.ts';
import { knownProcess } from './targets.ts';
import { changeClock } from '../kernel/timers.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';

/**
 * A fault that finds nothing to act on (kill a server that is down, or the leader when there is no leader) changes nothing. The digest has it as it was
 * asked for, its row with the processes for which its words stood.
 */
export function injectFault(world: AnyWorld, asked: Fault): void {
  world.countEvent({
    atUs: world.nowUs,
    order: 0,
    kind: EVENT.fault,
    process: 0,
    peer: 0,
    life: 0,
    key: 0,
    name: asked.kind,
    payload: asked,
    cause: -1,
  });
  applyFault(world, asked, -1);
}

/** A fault that a process has asked for is not a step of the plan, so it is an event of another kind. */
export function injectCaused(world: AnyWorld, event: PendingEvent): boolean {
  world.countEvent(event);
  applyFault(world, event.payload as Fault, event.cause);
  return true;
}

function applyFault(world: AnyWorld, asked: Fault, cause: number): void {
  const faults = resolveTargets(world, asked);
  if (faults.every((fault) => isIdle(world, fault)))
    world.idleFaults = { fault: asked, before: world.idleFaults, count: faults.length };
  else world.watcher?.begin(world, asked, faults);
  for (const fault of faults) applyResolved(world, fault, cause);
  world.watcher?.end(world, faults);
}

function applyResolved(world: AnyWorld, fault: Fault, cause: number): void {
  world.currentRow = world.addSeenRow(0, 'fault', cause, fault);
  switch (fault.kind) {
    case 'flap':
      return flap(world, fault);
    case 'hold':
      return hold(world, fault);
    case 'release':
      return release(world, fault);
    case 'settle':
      return settle(world, fault);
    default: {
      if (!('process' in fault)) return disturbLinks(world, fault);
      const id = knownProcess(world, fault.process);
      if (id !== null) disturbProcess(world, world.ownProcess(id), fault);
    }
  }
}

/** The faults of one process. */
function disturbProcess(
  world: AnyWorld,
  process: Process,
  fault: Extract<Fault, { readonly process: Target }>,
): void {
  switch (fault.kind) {
    case 'start':
      if (process.state === null) beginLife(world, process, fault.argument);
      return;
    case 'kill':
      return kill(world, process);
    case 'powerOff':
      return powerOff(world, process, fault.unsynced);
    case 'restart':
      kill(world, process);
      return beginLife(world, process, fault.argument);
    case 'command':
      return command(world, process, fault);
    case 'disk':
      rememberDisk(process, world.nowUs);
      return disturbDisk(world, process, fault.disk);
    case 'pause':
      return pause(world, process);
    case 'resume':
      return process.isPaused ? resume(world, process) : endHangs(world, process);
    case 'hang':
      return hang(world, process, fault);
    case 'move':
      return move(world, process);
    case 'name':
      return hideName(world, process, fault.hiddenFrom);
    case 'clock': {
      const { ratePpm = process.clock.ratePpm, jumpUs = 0 } = fault;
      changeClock(world, process, ratePpm, jumpUs);
      world.addSeenRow(process.id, 'clockChange', world.currentRow, { ratePpm, jumpUs });
      return;
    }
    default:
      return assertNever(fault);
  }
}

function command(world: AnyWorld, process: Process, { command: payload, about }: FaultOf<'command'>): void {
  if (process.state === null) return;
  const peer = about === undefined ? null : knownProcess(world, about);
  const { id, incarnation } = process;
  world.queue.push({
    atUs: world.nowUs,
    order: world.takeOrder(),
    kind: EVENT.command,
    process: id,
    peer: peer ?? 0,
    life: incarnation,
    // With peer 0: whether that is process 0, or no process.
    key: peer === 0 ? 1 : 0,
    name: '',
    payload,
    cause: world.currentRow,
  });
}

function powerOff(world: AnyWorld, process: Process, unsynced: Unsynced): void {
  if (!process.isHostUp) return;
  rememberDisk(process, world.nowUs);
  const before = withoutRenames(writtenBack(process.disk, world.nowUs));
  const { length } = before.unsynced;
  const reached = unsynced === 'lost' || length === 0 ? 0 : reachedDisk(world, process.id, length);
  const { disk, lost, torn } = losePower(before, reached, unsynced === 'torn');
  // What is left on a disk is in no payload: two runs that differ in it only would have one digest.
  world.foldIntoEvent(process.id, length - lost, lost, Number(torn));
  world.addSeenRow(process.id, 'powerOff', world.currentRow, { unsynced, lost, torn });
  process.disk = disk;
  process.diskBusyUntilUs = 0;
  endLife(world, process, 'silent');
  process.isHostUp = false;
  revealLie(world, process);
}

/** @returns How many of this many unsynced writes had reached the disk. */
function reachedDisk({ streams, token, decisions, nowUs }: AnyWorld, id: ProcessId, writes: number): number {
  const drawn = drawBelow(streams.own('faultDisk', id, token), writes + 1);
  return Math.min(writes, decisions?.decide(`unsynced ${id}`, drawn, false, nowUs) ?? drawn);
}
