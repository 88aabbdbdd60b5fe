/**
 * Tuned: where one line copies records of many shapes, `Object.assign` is faster than a spread.
 *
 * @returns The same as `{ ...first, ...second }`.
 */
export const merged = <First extends object, Second extends object>(
  first: First,
  second: Second,
): First & Second => Object.assign({}, first, second);
