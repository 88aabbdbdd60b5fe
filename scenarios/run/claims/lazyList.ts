/**
 * The lists of a view. Each call of a claim gets its own, which it may sort or keep, and which costs nothing until the claim looks at it. It refuses
 * a field that it lacks, and a callback that cannot say what it has found.
 */
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { refuse } from '../unknownFields.ts';
import { requireNoPromise } from '../refusingAsync.ts';

export interface ListSource<Item> {
  /** Called at each look. */
  readonly onLook?: () => void;
  /** A list that only grows, and how much of it is meant. Its length and single items are read without a copy. */
  readonly shared?: { readonly items: Pick<Item[], 'at'>; readonly length: number };
  readonly copy: () => Item[];
}

const INSPECT = Symbol.for('nodejs.util.inspect.custom');

/** They read only a part of the list. */
const PARTIAL = new Set<unknown>(['at', 'slice', 'findLast']);

/** The callbacks of these are asked for true or false. */
const ASKING = new Set(['every', 'some', 'filter', 'find', 'findLast', 'findIndex']);
const CALLING = new Set([...ASKING, 'map', 'flatMap', 'forEach']);

type OnItem = (item: unknown) => void;
type Method = (...values: unknown[]) => unknown;

const lacksReturn = (source: string): boolean =>
  source.endsWith('}') && !/\breturn\b/.test(source) && /(?:=>|\))\s*\{/.test(source);

/** A promise counts as true, and a block without `return` as false, whatever they find. */
const checking =
  (name: string, method: Method, list: unknown[], onItem: OnItem | undefined): Method =>
  (callback, self) => {
    const checked: Method = (item, index) => {
      onItem?.(item);
      const result: unknown = (callback as Method).call(self, item, index, list);
      if (typeof result === 'boolean') return result;
      requireNoPromise(name, result);
      if (result === undefined && ASKING.has(name) && lacksReturn(String(callback)))
        throw new ScenarioError([], { id: 'option.claimResult', params: { form: name, found: 'undefined' } });
      return result;
    };
    const result = method.call(list, typeof callback === 'function' ? checked : callback);
    return name === 'filter' || name === 'map' ? lazyList({ copy: () => result as unknown[] }) : result;
  };

/** @param onItem - Called with each item that a callback gets. */
export function lazyList<Item>(
  { onLook, shared, copy: copyOf }: ListSource<Item>,
  onItem?: OnItem,
): readonly Item[] {
  let copy: Item[] | undefined;
  const whole = (): Item[] => {
    onLook?.();
    return (copy ??= copyOf());
  };
  // Node prints the target of a proxy.
  const target = Object.assign([] as Item[], { [INSPECT]: whole });
  const placeOf = (key: string | symbol): number =>
    copy === undefined && shared !== undefined && typeof key === 'string' && /^\d+$/.test(key)
      ? Number(key)
      : -1;
  return new Proxy(target, {
    get(_target, key) {
      if (copy === undefined && shared !== undefined) {
        onLook?.();
        if (key === 'length') return shared.length;
        if (key === 'constructor' || PARTIAL.has(key)) return Reflect.get(target, key) as unknown;
        const place = placeOf(key);
        if (place >= 0) return place < shared.length ? shared.items.at(place) : undefined;
      }
      const list = whole();
      const value: unknown = Reflect.get(list, key);
      if (value === undefined && typeof key === 'string') refuse(key, ['length']);
      if (typeof value !== 'function' || key === 'constructor') return value;
      // A method of the list itself is ten times as fast.
      return typeof key === 'string' && CALLING.has(key)
        ? checking(key, value as Method, list, onItem)
        : (value.bind(list) as unknown);
    },
    has: (_target, key) => (placeOf(key) >= 0 ? placeOf(key) < (shared?.length ?? 0) : key in whole()),
    set: (_target, key, value) => Reflect.set(whole(), key, value),
    deleteProperty: (_target, key) => Reflect.deleteProperty(whole(), key),
    ownKeys: () => Reflect.ownKeys(whole()),
    getOwnPropertyDescriptor(_target, key) {
      target.length = whole().length;
      return Reflect.getOwnPropertyDescriptor(whole(), key);
    },
  });
}
