/** A binary search. @param fits - Holds for a first part of the list, and for nothing after it. @returns The length of that part. */
export function countWhile<T>(list: ArrayLike<T>, fits: (element: T) => boolean): number {
  let low = 0;
  for (let high = list.length; low < high;) {
    const middle = (low + high) >> 1;
    if (fits(list[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** @returns How many of these ascending values are below a bound. */
export const countBelow = <Value extends number | string>(values: ArrayLike<Value>, bound: Value): number =>
  countWhile(values, (value) => value < bound);
