/** Finds a small part of a history that no order explains. Every part that is left out cannot be the cause. */
import { changes, type Operation } from './operation.ts';
import { type Demand, search } from './search.ts';
import { countWhile } from '../../sim/data/countWhile.ts';

/** Places that one search may use, and how many searches there may be: a history of one key can be long. */
const PLACES_MAX = 100_000;
const SEARCHES_MAX = 400;

/** @param operations - On one key, in the order of their requests. No order explains them. */
export function smallestWitness(
  operations: readonly Operation[],
  demand: Demand,
  isKnownAtFirst: boolean,
): readonly Operation[] {
  let searches = 0;
  const isBroken = (part: readonly Operation[], isKnown: boolean): boolean =>
    ++searches <= SEARCHES_MAX && search(part, demand, isKnown, PLACES_MAX) === 'broken';
  let witness = shortestBeginning(operations, (part) => isBroken(part, isKnownAtFirst));
  const later = latestStart(witness, (part) => isBroken(part, false));
  const isKnown = isKnownAtFirst && later === witness;
  witness = later;
  // The last size comes twice: a write can be left out once nothing is left that read it.
  for (let round = 0, size = witness.length; round < 2; round += size === 1 ? 1 : 0) {
    size = Math.ceil(size / 2);
    for (let from = 0; from < witness.length;) {
      const rest = witness.filter(
        (operation, index) => index < from || index >= from + size || !isRemovable(operation, witness),
      );
      if (rest.length < witness.length && isBroken(rest, isKnown)) witness = rest;
      else from += size;
    }
  }
  return witness;
}

/** Cuts the history at the earliest reply at which it is broken. What had no reply by then may still happen. */
function shortestBeginning(
  operations: readonly Operation[],
  isBroken: (part: readonly Operation[]) => boolean,
): readonly Operation[] {
  const replies = operations.map(({ to }) => to).filter((to) => to !== Infinity);
  replies.sort((a, b) => a - b);
  const until = (end: number): readonly Operation[] =>
    operations.flatMap((operation) => {
      if (operation.from > end) return [];
      if (operation.to <= end) return [operation];
      return changes(operation) ? [{ ...operation, to: Infinity }] : [];
    });
  const unbroken = countWhile(replies.slice(0, -1), (end) => !isBroken(until(end)));
  return until(replies[unbroken] ?? 0);
}

/** Cuts the history at the latest moment at which nothing was under way; the value at that moment is left open. */
function latestStart(
  operations: readonly Operation[],
  isBroken: (part: readonly Operation[]) => boolean,
): readonly Operation[] {
  const quiet: number[] = [];
  let lastReply = -Infinity;
  operations.forEach(({ from, to }, index) => {
    if (from > lastReply && index > 0) quiet.push(index);
    lastReply = Math.max(lastReply, to);
  });
  let [low, high] = [-1, quiet.length - 1];
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (isBroken(operations.slice(quiet[middle]))) low = middle;
    else high = middle - 1;
  }
  return low < 0 ? operations : operations.slice(quiet[low]);
}

/** A read can always be left out, and a write whose value no other operation depends on. */
function isRemovable(operation: Operation, all: readonly Operation[]): boolean {
  if (!changes(operation)) return true;
  if (all.some(({ effect }) => effect === 'append')) return isInNoRead(operation, all);
  if (operation.effect !== 'write') return false;
  return all.every(
    ({ effect, value, expected }) =>
      effect === 'write' ||
      ((effect === 'read' || effect === 'absent') && value !== operation.value) ||
      (effect === 'compareAndSet' && expected !== operation.value),
  );
}

/** Where operations append, each read until the next write contains what was written. */
const isInNoRead = ({ value: part }: Operation, all: readonly Operation[]): boolean =>
  part !== null &&
  all.every(({ effect, value }) =>
    effect === 'read'
      ? !(value ?? '').includes(part)
      : effect === 'write' || effect === 'append' || effect === 'absent',
  );
