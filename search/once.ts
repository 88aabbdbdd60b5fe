/** @returns A function that calls `make` when it is first called, and keeps the value. */
export function once<Value>(make: () => Value): () => Value {
  let made: Value | undefined;
  return () => (made ??= make());
}
