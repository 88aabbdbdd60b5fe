/** Checks a saved search whose file has no checksum. */
import type { SavedSearch } from './search.ts';

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0;
const areIntegers = (values: readonly number[]): boolean =>
  Array.from(values).every(Number.isSafeInteger) && Array.isArray(values);

/** @returns Whether each value has its type and range, and each state a way from the first. */
export function isWholeSearch(search: SavedSearch): boolean {
  try {
    const { states, slept, waiting, transitions, isByLevel, cases = {} } = search;
    const { hashA, hashB, parents, moves } = states;
    return (
      [hashA, hashB, parents, moves].every(
        (list) => ArrayBuffer.isView(list) && list.length === parents.length,
      ) &&
      parents.every((parent, index) => (index === 0 ? parent === -1 : parent >= 0 && parent < index)) &&
      [transitions, ...Object.values(cases)].every(isCount) &&
      typeof isByLevel === 'boolean' &&
      Array.from(slept).every(areIntegers) &&
      Array.isArray(slept) &&
      Array.isArray(waiting) &&
      Array.from<SavedSearch['waiting'][number]>(waiting).every(
        ({ budget, index, depth, sleep, only, share }) =>
          [budget, index, depth].every(isCount) &&
          index < parents.length &&
          depth <= parents.length &&
          Number.isFinite(share) &&
          share >= 0 &&
          share <= 1 &&
          (only === null || areIntegers(only)) &&
          areIntegers(sleep.flatMap(({ channel, processes }) => [channel, processes])),
      )
    );
  } catch (error) {
    if (error instanceof TypeError) return false;
    throw error;
  }
}
