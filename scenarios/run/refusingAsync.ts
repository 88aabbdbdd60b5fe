/** A promise counts as true, so `servers.every(async …)` holds whatever its function finds. */
import { ScenarioError } from '../text/mistakes/scenarioError.ts';

type Callback = (item: unknown, index: number, list: unknown) => unknown;
type Method = (this: unknown, callback: unknown) => unknown;

/** @throws ScenarioError if a function has returned a promise: its result would come after the run. */
export function requireNoPromise(key: string, result: unknown): void {
  if (!(result instanceof Promise)) return;
  result.catch(() => {});
  throw new ScenarioError([], { id: 'option.async', params: { key } });
}

function checking(name: string): PropertyDescriptor {
  const method = Reflect.get(Array.prototype, name) as Method;
  function value(this: unknown, callback: Callback, self?: unknown): unknown {
    const checked: Callback = (item, index, list) => {
      const result = callback.call(self, item, index, list);
      requireNoPromise(name, result);
      return result;
    };
    const result = method.call(this, typeof callback === 'function' ? checked : callback);
    return name === 'filter' || name === 'map' ? refusingAsync(result as unknown[]) : result;
  }
  return { value, writable: true, configurable: true };
}

const methods = ['every', 'some', 'filter', 'map', 'flatMap', 'find', 'findLast', 'findIndex', 'forEach'].map(
  (name) => [name, checking(name)] as const,
);

/**
 * The methods are hidden fields of the list itself: assertions compare prototypes, and `structuredClone` refuses a proxy.
 *
 * @returns The same list. It and what its `filter` and `map` return refuse a function that returns a promise.
 */
export function refusingAsync<Item>(list: Item[]): Item[] {
  for (const [name, method] of methods) Object.defineProperty(list, name, method);
  return list;
}
