/** Lists with an element for each caller, in the order of their ids. They are edited in place. */
import type { ProcessId } from '../../../sim/index.ts';

interface OfCaller {
  readonly caller: { readonly id: number; readonly process: ProcessId };
}

/** A client of a story has one connection for `write` and `read` steps, and one for znode steps. */
export const ofWrites = (process: ProcessId): number => -2 * process;
export const ofZnodes = (process: ProcessId): number => -2 * process - 1;

export function ofCaller<T extends OfCaller>(list: readonly T[], id: number): T | undefined {
  const element = list[placeOf(list, id)];
  return element?.caller.id === id ? element : undefined;
}

export const ofProcess = <T extends OfCaller>(list: readonly T[], process: ProcessId): readonly T[] =>
  list
    .slice(placeOf(list, ofZnodes(process)), placeOf(list, ofWrites(process) + 1))
    .concat(list.slice(placeOf(list, 0)).filter(({ caller }) => caller.process === process));

/** @returns The element with the same caller that it replaces. */
export function putInPlace<T extends OfCaller>(list: T[], element: T): T | undefined {
  const place = placeOf(list, element.caller.id);
  const before = list[place];
  if (before?.caller.id !== element.caller.id) return void list.splice(place, 0, element);
  list[place] = element;
  return before;
}

export function takeOut<T extends OfCaller>(list: T[], id: number): T | undefined {
  const place = placeOf(list, id);
  return list[place]?.caller.id === id ? list.splice(place, 1)[0] : undefined;
}

/** Tuned: this is `countWhile` without its call, for each request needs it many times. */
function placeOf(list: readonly OfCaller[], id: number): number {
  let low = 0;
  for (let high = list.length; low < high;) {
    const middle = (low + high) >> 1;
    if ((list[middle] as OfCaller).caller.id < id) low = middle + 1;
    else high = middle;
  }
  return low;
}
