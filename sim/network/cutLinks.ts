/** Links as faults change them: one direction between two processes is cut, or it is not. */
import type { ProcessId } from '../actor.ts';
import { connectionsBetween } from './forget.ts';
import { probeLater } from './keepAlive.ts';
import { releaseHeldSegments } from './sendSegments.ts';
import type { Target } from '../faults/fault.ts';
import { knownProcess } from '../faults/targets.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { thing, valueOn } from '../faults/inForce.ts';

/** Cuts or heals what `from` sends to `to`, as the faults in force say. */
export function updateCut(world: AnyWorld, from: ProcessId, to: ProcessId): void {
  const { network } = world;
  const isCut = valueOn<unknown>(world, thing('cut', from, to), null) !== null;
  if (network.isCut(from, to) === isCut) return;
  network.setCut(from, to, isCut, world.token);
  world.addSeenRow(0, isCut ? 'linkCut' : 'linkHeal', world.currentRow, { from, to });
  if (!isCut) return releaseHeldSegments(world, from, to);
  for (const connection of connectionsBetween(world, from, to)) probeLater(world, connection);
}

/** @returns The processes that are named, each once, in that order. */
export const processesOf = (world: AnyWorld, targets: readonly Target[]): readonly ProcessId[] => [
  ...new Set(targets.map((target) => knownProcess(world, target)).filter((id) => id !== null)),
];

/** A fault between two processes changes nothing if one of them does not exist or both are the same. */
export function onPair(
  world: AnyWorld,
  pair: readonly [Target, Target],
  act: (first: ProcessId, second: ProcessId) => void,
): void {
  const first = knownProcess(world, pair[0]);
  const second = knownProcess(world, pair[1]);
  if (first !== null && second !== null && first !== second) act(first, second);
}

export function forEachPair(ids: readonly ProcessId[], act: (from: ProcessId, to: ProcessId) => void): void {
  for (const from of ids) for (const to of ids) if (from !== to) act(from, to);
}
