/**
 * Tuned: rules change a field or two of a record at a time. A spread of records of many shapes is ten times slower than a copy by a
 * literal, and so is asking the changes for each field that they may have.
 *
 * @param copy - A new record, which nothing else refers to.
 */
export function withChanges<T extends object>(copy: T, changes: Partial<T>): T {
  for (const field in changes) copy[field] = changes[field] as T[typeof field];
  return copy;
}
