/**
 * Tuned: where a spread sees records of many shapes, Node 20 gives each result a shape of its own, and every later read of it takes the
 * slowest path. A random run spent a twentieth of its time so (docs/decisions/0015).
 *
 * @returns The same as `{ ...first, ...second }`.
 */
export const merged = <First extends object, Second extends object>(
  first: First,
  second: Second,
): First & Second => Object.assign({}, first, second);
