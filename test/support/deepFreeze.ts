/**
 * Freezes what a handler must not edit: everything below the first level of a state. The first level stays open, because handlers assign to
 * it, and so do the lists that each copy of a server has for itself: `contacts`, `clients`, and the outstanding proposals. Instances of classes, such as
 * `SharedLog`, are exempt: their versions share storage that grows beyond every version's own end.
 */
export function freezeBelow(state: object): void {
  const own = (state as { role?: { proposals?: { outstanding?: unknown } } }).role?.proposals?.outstanding;
  for (const [field, value] of Object.entries(state))
    if (field !== 'contacts') deepFreeze(value, field === 'clients' ? value : own);
}

/** Freezes a plain value with all it holds. */
function deepFreeze(value: unknown, open: unknown): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== Array.prototype && prototype !== null) return;
  if (value !== open) Object.freeze(value);
  for (const below of Object.values(value)) deepFreeze(below, open);
}
