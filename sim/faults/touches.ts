/** Notes that a fault has touched something. These are called only while one is untouched, which is seldom. */
import type { ProcessId } from '../actor.ts';
import type { DiskOperationKind } from '../disk/operation.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import type { Fault, LastingFault } from './fault.ts';
import { targetsIn } from './targets.ts';

/** Whether it does nothing until a packet, an event or an operation meets it. */
export function isWaitingToTouch(fault: Fault): boolean {
  if (fault.kind === 'disk') return ['slow', 'fail', 'fill', 'lie'].includes(fault.disk.kind);
  if (fault.kind === 'clock') return (fault.jumpUs ?? 0) === 0;
  if ('process' in fault) return ['pause', 'hang', 'name'].includes(fault.kind);
  return 'ways' in fault || 'sides' in fault || 'among' in fault || fault.kind === 'flap';
}

/** @param port - Of the connection; without it, any. @returns Whether the fault disturbs what `from` sends to `to` now. */
export function actsOnLink(
  { network }: AnyWorld,
  fault: Fault,
  from: ProcessId,
  to: ProcessId,
  port?: string,
): boolean {
  if ('process' in fault || fault.kind === 'settle') return false;
  const named = targetsIn(fault);
  if (!named.includes(from) || !named.includes(to)) return false;
  if (fault.kind === 'delay') return network.latencyOf(from, to) === fault.latency;
  if (fault.kind === 'loss') return network.lossPpmOf(from, to) === fault.lossPpm;
  if (fault.kind === 'cut' && fault.port !== undefined)
    return [...network.blockedPorts(from, to), ...network.blockedPorts(to, from)].some(
      (one) => one.port === fault.port && one.port === (port ?? one.port),
    );
  if (fault.kind === 'partition' && fault.sides.some((side) => side.includes(from) && side.includes(to)))
    return false;
  // Over a link that is cut one way, the other way lacks its acknowledgements.
  return isWaitingToTouch(fault) && network.isCutEitherWay(from, to);
}

export const OF_SERVERS = '';

/** Thousands of clients can be down or paused. So each has a group of its own, at which only its own faults and events look. */
export function groupOf({ setting }: AnyWorld, faults: readonly Fault[]): string {
  const [fault] = faults;
  const id =
    faults.length === 1 && (fault?.kind === 'kill' || fault?.kind === 'pause') ? fault.process : null;
  return typeof id === 'number' && !setting.servers.includes(id) ? String(id) : OF_SERVERS;
}

const untouchedIn = (faults: readonly LastingFault[] = []): number =>
  faults.filter(({ isTouched }) => !isTouched).length;

export function setGroup(world: AnyWorld, group: string, faults: readonly LastingFault[]): void {
  world.untouched += untouchedIn(faults) - untouchedIn(world.lasting.get(group));
  world.lasting = faults.length === 0 ? world.lasting.delete(group) : world.lasting.replace(group, faults);
}

function touch(world: AnyWorld, isMet: (fault: Fault) => boolean, group = OF_SERVERS): void {
  const isNew = ({ isTouched, faults }: LastingFault): boolean => !isTouched && faults.some(isMet);
  const lasting = world.lasting.get(group);
  if (lasting?.some(isNew) === true)
    setGroup(
      world,
      group,
      lasting.map((one) => (isNew(one) ? { ...one, isTouched: true } : one)),
    );
}

/** A packet is sent, or is stopped on its way. */
export const touchLink = (world: AnyWorld, from: ProcessId, to: ProcessId, port: string): void =>
  touch(world, (fault) => actsOnLink(world, fault, from, to, port));

/** An event waits for a process that is paused, or for one of its threads. */
export function touchProcess(world: AnyWorld, id: ProcessId, thread?: string): void {
  const isMet = (fault: Fault): boolean =>
    thread === undefined
      ? fault.kind === 'pause' && fault.process === id
      : fault.kind === 'hang' && fault.process === id && (fault.thread ?? thread) === thread;
  touch(world, isMet);
  touch(world, isMet, String(id));
}

/** An operation is asked of a disk. */
export const touchDisk = (
  world: AnyWorld,
  id: ProcessId,
  operation: DiskOperationKind,
  fails: boolean,
): void =>
  touch(world, (fault) => {
    if (fault.kind !== 'disk' || fault.process !== id) return false;
    const { disk } = fault;
    if (disk.kind === 'lie') return operation === 'sync';
    if (disk.kind === 'fill') return fails;
    return 'operations' in disk && disk.operations.includes(operation) && (disk.kind === 'slow' || fails);
  });
