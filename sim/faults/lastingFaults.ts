/** The faults that are in force, and whether each has touched anything: a packet, an event that had to wait, an operation of a disk. */
import type { ProcessId, Vocabulary } from '../actor.ts';
import {
  type Fault,
  type FaultList,
  type FaultOf,
  isEnd,
  type LastingFault,
  TRUE_RATE_PPM,
} from './fault.ts';
import { NO_FLAP } from '../network/linkState.ts';
import { isAddressKnown } from '../network/names.ts';
import type { AnyWorld, FaultWatcher } from '../kernel/anyWorld.ts';
import type { World } from '../world.ts';
import type { Process } from '../kernel/process.ts';
import { targetsIn } from './targets.ts';
import {
  actsOnLink,
  groupOf,
  isWaitingToTouch,
  OF_SERVERS,
  setGroup,
  touchDisk,
  touchLink,
  touchProcess,
} from './touches.ts';

/** @returns The same world. From now on, it and its forks keep track of them. */
export function watchFaults<State, V extends Vocabulary>(world: World<State, V>): World<State, V> {
  world.watcher = watcher;
  return world;
}

const watcher: FaultWatcher = { begin, end, onPacket: touchLink, onWait: touchProcess, onDisk: touchDisk };

/** Applying them may already touch something. */
function begin(world: AnyWorld, asked: Fault, resolved: readonly Fault[]): void {
  if (resolved.every((fault) => changesNothing(world, fault)))
    world.idleFaults = { fault: asked, before: world.idleFaults };
  const faults = resolved.filter((fault) => fault.kind !== 'command' && !isEnd(fault));
  if (faults.length === 0) return;
  const isTouched = !faults.every(isWaitingToTouch);
  const group = groupOf(world, faults);
  const one = { asked, faults, sinceUs: world.nowUs, row: world.rowCount, isTouched };
  setGroup(world, group, [...(world.lasting.get(group) ?? []), one]);
}

/** A fault that has ended without touching anything was idle. */
function end(world: AnyWorld, applied: readonly Fault[]): void {
  if (world.lasting.size === 0 || applied.every(({ kind }) => kind === 'command')) return;
  for (const group of [OF_SERVERS, ...applied.flatMap(targetsIn).map(String)]) endIn(world, group, applied);
}

function endIn(world: AnyWorld, group: string, applied: readonly Fault[]): void {
  const before = world.lasting.get(group) ?? [];
  const left: LastingFault[] = [];
  for (const one of before) {
    const lasts = (fault: Fault): boolean =>
      isInForce(world, fault) && !applied.some((later) => !one.faults.includes(later) && ends(later, fault));
    if (one.faults.some(lasts)) left.push(one);
    else world.idleFaults = withUntouched(world, world.idleFaults, one);
  }
  if (left.length < before.length) setGroup(world, group, left);
}

const oldestFirst = ({ lasting }: AnyWorld): readonly LastingFault[] =>
  lasting
    .toJSON()
    .flatMap(([, faults]) => faults)
    .sort((a, b) => a.row - b.row);

/** @returns The faults that found nothing to act on, and those that have touched nothing so far. */
export const idleFaultsOf = <State, V extends Vocabulary>(world: World<State, V>): FaultList | null =>
  oldestFirst(world).reduce((list, one) => withUntouched(world, list, one), world.idleFaults);

function withUntouched(world: AnyWorld, before: FaultList | null, one: LastingFault): FaultList | null {
  // A clock or a name needs only time to pass.
  const isOfTime = one.faults.some(({ kind }) => kind === 'clock' || kind === 'name');
  const isTouched = one.isTouched || (isOfTime && world.nowUs > one.sinceUs);
  return isTouched ? before : { fault: one.asked, before, count: one.faults.length, isUntouched: true };
}

/** @returns Each with its processes in the place of words, and when it began. */
export const faultsInForce = <State, V extends Vocabulary>(
  world: World<State, V>,
): readonly { asked: Fault; fault: Fault; sinceUs: number }[] =>
  oldestFirst(world).flatMap(({ asked, faults, sinceUs }) =>
    faults.flatMap((fault) => (isInForce(world, fault) ? [{ asked, fault, sinceUs }] : [])),
  );

const arranges = (fault: Fault): boolean => 'sides' in fault || 'among' in fault;

/** What the state of the links does not show: a hold is let go, or the same processes are arranged again. */
function ends(later: Fault, fault: Fault): boolean {
  if (fault.kind === 'hold')
    return later.kind === 'settle' || (later.kind === 'release' && later.name === fault.name);
  if (!arranges(later) || !arranges(fault)) return false;
  const named = targetsIn(later);
  return targetsIn(fault).every((target) => named.includes(target));
}

function isInForce(world: AnyWorld, fault: Fault): boolean {
  if (fault.kind === 'hold') return true;
  if ('process' in fault) {
    const process = world.processes[Number(fault.process)];
    return process !== undefined && isOnProcess(world, process, fault);
  }
  const ids = targetsIn(fault).filter((target) => typeof target === 'number');
  const [a = 0, b = 0] = ids;
  if (fault.kind === 'forget') return hasForgotten(world, (pair) => pair.includes(a) && pair.includes(b));
  if (fault.kind === 'flap') return world.network.flapOf(a, b) !== NO_FLAP || world.network.isCut(a, b);
  return ids.some((from) => ids.some((to) => from !== to && actsOnLink(world, fault, from, to)));
}

function isOnProcess(
  world: AnyWorld,
  process: Process,
  fault: Extract<Fault, { process: unknown }>,
): boolean {
  switch (fault.kind) {
    case 'kill':
    case 'powerOff':
      return process.state === null;
    case 'pause':
      return process.isPaused;
    case 'hang':
      return process.hangs?.some(({ thread }) => thread === (fault.thread ?? thread)) === true;
    case 'clock':
      return process.clock.ratePpm === fault.ratePpm && fault.ratePpm !== TRUE_RATE_PPM;
    case 'name':
      return process.nameHiddenFrom.length > 0;
    case 'move':
      return (
        hasForgotten(world, (pair) => pair.includes(process.id)) ||
        world.processes.some(
          (other) => other !== undefined && other.state !== null && !isAddressKnown(world, other, process.id),
        )
      );
    case 'disk':
      return isOnDisk(process, fault);
    default:
      return false;
  }
}

function isOnDisk({ disk: { condition }, lie }: Process, { disk }: FaultOf<'disk'>): boolean {
  if (disk.kind === 'slow') return disk.operations.some((one) => condition.slow[one] === disk.latency);
  if (disk.kind === 'fail') return disk.operations.some((one) => condition.failing[one] !== undefined);
  return disk.kind === 'fill' ? condition.isFull : disk.kind === 'lie' && lie !== null;
}

const hasForgotten = ({ network }: AnyWorld, isMeant: (pair: readonly ProcessId[]) => boolean): boolean =>
  network.openConnections().some((one) => one.isForgotten && isMeant([one.initiator, one.acceptor]));

/** Whether it gives a link or a clock the true value that it has already: a loss of 0 %, a rate of 1. */
function changesNothing({ network, processes }: AnyWorld, fault: Fault): boolean {
  if (fault.kind === 'clock')
    return isEnd(fault) && processes[Number(fault.process)]?.clock.ratePpm === TRUE_RATE_PPM;
  if (fault.kind !== 'loss' || !isEnd(fault)) return false;
  const [from, to] = [Number(fault.from), Number(fault.to)];
  return network.lossPpmOf(from, to) === 0 && (fault.ways === 'one' || network.lossPpmOf(to, from) === 0);
}
