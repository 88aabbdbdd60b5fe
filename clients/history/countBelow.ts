/** @returns How many of these ascending values are below a bound. */
export function countBelow<Value extends number | string>(values: readonly Value[], bound: Value): number {
  let [low, high] = [0, values.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((values[middle] as Value) < bound) low = middle + 1;
    else high = middle;
  }
  return low;
}
