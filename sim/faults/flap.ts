/** A flapping link: it goes down, up, down, up … until it is done, or no longer in force. */
import type { ProcessId } from '../actor.ts';
import { assert } from '../assert.ts';
import { EVENT, type PendingEvent } from '../kernel/event.ts';
import type { FaultOf, InForce } from './fault.ts';
import { onPair, updateCut } from '../network/cutLinks.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { faultsOf, setFaultsOf } from './inForce.ts';

/** What each change of the link hands to the next. */
interface Flapping {
  readonly downUs: number;
  readonly upUs: number;
  /** How often it still goes down; null: until another fault ends it. */
  readonly left: number | null;
}

export function flap(world: AnyWorld, { between, downUs, upUs, times }: FaultOf<'flap'>): void {
  assert(
    [downUs, upUs, times ?? 1].every((count) => Number.isSafeInteger(count) && count > 0),
    'a link flaps a whole number of times, down and up for whole microseconds above 0',
  );
  const fault = world.currentRow;
  onPair(world, between, (a, b) => {
    for (const [from, to] of waysBetween(a, b)) updateCut(world, from, to);
    changeLater(world, a, b, fault, 'up', { downUs, upUs, left: times === undefined ? null : times - 1 });
  });
}

/** The link goes up, or down again. @returns False if it no longer flaps. */
export function flapAgain(
  world: AnyWorld,
  { process: a, peer: b, key: fault, name, payload }: PendingEvent,
): boolean {
  const isOwn = ({ on, value }: InForce): boolean => on.kind === 'cut' && value === fault;
  const ways = waysBetween(a, b).filter(([from]) => faultsOf(world, from).some(isOwn));
  if (ways.length === 0) return false;
  const { downUs, upUs, left } = payload as Flapping;
  const isDown = name === 'down';
  const isOver = !isDown && left === 0;
  world.countEvent({
    atUs: world.nowUs,
    order: 0,
    kind: EVENT.flap,
    process: a,
    peer: b,
    life: 0,
    key: 0,
    name,
    payload: null,
    cause: -1,
  });
  world.currentRow = fault;
  for (const [from, to] of ways) {
    const changed = (one: InForce) => (isOver ? [] : { ...one, strength: Number(isDown) });
    setFaultsOf(
      world,
      from,
      faultsOf(world, from).flatMap((one) => (isOwn(one) ? changed(one) : one)),
    );
    updateCut(world, from, to);
  }
  if (isDown) changeLater(world, a, b, fault, 'up', { downUs, upUs, left: left === null ? null : left - 1 });
  else if (!isOver) changeLater(world, a, b, fault, 'down', { downUs, upUs, left });
  return true;
}

/** @param fault - Row of the fault that made it flap: its name, for as long as it does. */
function changeLater(
  world: AnyWorld,
  a: ProcessId,
  b: ProcessId,
  fault: number,
  way: 'up' | 'down',
  flapping: Flapping,
): void {
  const delayUs = way === 'up' ? flapping.downUs : flapping.upUs;
  world.queue.push({
    atUs: world.nowUs + delayUs,
    order: world.takeOrder(),
    kind: EVENT.flap,
    process: a,
    peer: b,
    life: 0,
    key: fault,
    name: way,
    payload: flapping,
    cause: fault,
  });
}

/** The two directions of a link. */
const waysBetween = (a: ProcessId, b: ProcessId): readonly (readonly [ProcessId, ProcessId])[] => [
  [a, b],
  [b, a],
];
