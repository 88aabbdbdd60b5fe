/**
 * Tuned: once V8 has optimized a function, `map` in it returns lists of another internal kind. All compiled code that reads such a list
 * is then discarded, for some lists dozens of functions. Use this for lists that a run keeps.
 *
 * @returns The same as `list.map(change)`.
 */
export function mapped<From, To>(list: readonly From[], change: (element: From) => To): To[] {
  const changed: To[] = [];
  for (let index = 0; index < list.length; index++) changed.push(change(list[index] as From));
  return changed;
}
