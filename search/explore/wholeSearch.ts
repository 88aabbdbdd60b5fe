/** Checks a saved search whose file has no checksum. */
import * as is from '../../scenarios/story/shape/typed.ts';
import type { SavedSearch } from './search.ts';

const { count, object } = is;
const integer = is.integer(Number.MIN_SAFE_INTEGER);
const SEARCH = object(
  { states: object({}), transitions: count, isByLevel: is.boolean },
  { cases: is.byKey(count), depth: count },
);
const sleep = is.listOf(object({ channel: integer, processes: integer }));
const WAITING = object({ budget: count, index: count, depth: count, share: is.number(0, 1), sleep });

/** Unlike JSON, this format can give a list holes, which shapes and `every` skip. */
const areAll = <Item>(items: readonly Item[], isRight: (item: Item) => boolean): boolean =>
  Array.isArray(items) && Array.from<Item>(items).every(isRight);
const areIntegers = (values: readonly number[]): boolean => areAll(values, Number.isSafeInteger);

/** @returns Whether each value has its type and range, and each state a way from the first. */
export function isWholeSearch(search: SavedSearch): boolean {
  if (!is.fits(SEARCH, search)) return false;
  const { hashA, hashB, parents, moves } = search.states;
  return (
    [parents, hashA, hashB, moves].every(
      (list) => ArrayBuffer.isView(list) && list.length === parents.length,
    ) &&
    parents.every((parent, index) => (index === 0 ? parent === -1 : parent >= 0 && parent < index)) &&
    areAll(search.slept, areIntegers) &&
    areAll(
      search.waiting,
      (one) => is.fits(WAITING, one) && areIntegers(one.only === null ? [] : one.only),
    ) &&
    search.waiting.every(({ index, depth }) => index < parents.length && depth <= parents.length)
  );
}
