/** A list that costs nothing until a claim looks at it. Each call of a claim gets its own, which it may sort or keep. */
import { refusingAsync } from '../refusingAsync.ts';

export interface ListSource<Item> {
  /** Called at each look. */
  onLook(): void;
  /** A list that only grows, and how much of it is meant. Its length and single items are read without a copy. */
  readonly shared?: { readonly items: readonly Item[]; readonly length: number };
  copy(): Item[];
}

const INSPECT = Symbol.for('nodejs.util.inspect.custom');

/** They read only a part of the list. */
const PARTIAL = new Set<unknown>(['at', 'slice', 'findLast']);

export function lazyList<Item>(source: ListSource<Item>): readonly Item[] {
  const { shared } = source;
  let copy: Item[] | undefined;
  const whole = (): Item[] => {
    source.onLook();
    return (copy ??= refusingAsync(source.copy()));
  };
  // Node prints the target of a proxy.
  const target = Object.defineProperty([] as Item[], INSPECT, { value: whole, configurable: true });
  const placeOf = (key: string | symbol): number =>
    copy === undefined && shared !== undefined && typeof key === 'string' && /^\d+$/.test(key)
      ? Number(key)
      : -1;
  return new Proxy(target, {
    get(_target, key) {
      if (copy === undefined && shared !== undefined) {
        source.onLook();
        if (key === 'length') return shared.length;
        if (key === 'constructor' || PARTIAL.has(key)) return Reflect.get(target, key) as unknown;
        const place = placeOf(key);
        if (place >= 0) return place < shared.length ? shared.items[place] : undefined;
      }
      const value: unknown = Reflect.get(whole(), key);
      // A method of the list itself is ten times as fast.
      return typeof value === 'function' && key !== 'constructor' ? (value.bind(copy) as unknown) : value;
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
