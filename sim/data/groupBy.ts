/** `Map.groupBy`, with a type that says that no group is empty. @returns The groups in the order of their first values. */
export const groupBy = <Value, Key>(
  values: Iterable<Value>,
  keyOf: (value: Value) => Key,
): ReadonlyMap<Key, readonly [Value, ...Value[]]> =>
  Map.groupBy(values, (value) => keyOf(value)) as Map<Key, [Value, ...Value[]]>;
