/**
 * The cells and the files of a disk: records that are replaced, never edited.
 *
 * Tuned: V8 copies a record with thousands of names a hundred times more slowly than two lists, and each restart can leave a snapshot. So a large
 * record is kept as two lists, and is filled from them when somebody first looks at it.
 */
import { SharedMap } from '../data/sharedMap.ts';

type Entries<T> = Readonly<Record<string, T>>;

interface Lists<T> {
  readonly names: readonly string[];
  readonly values: readonly T[];
}

const PLAIN_MAX = 64;

const listsOfLarge = new WeakMap<object, Lists<unknown>>();
/** By a list of names: the place of each. */
const placesIn = new WeakMap<readonly string[], SharedMap<number>>();

/** @returns The same as `Object.keys` and `Object.values`. */
export const listsOf = <T>(record: Entries<T>): Lists<T> =>
  (listsOfLarge.get(record) as Lists<T> | undefined) ?? {
    names: Object.keys(record),
    values: Object.values(record),
  };

export function withoutEntry<T>(record: Entries<T>, name: string): Entries<T> {
  if (!Object.hasOwn(record, name)) return record;
  const { [name]: _removed, ...others } = record;
  return others;
}

/** Tuned: a literal with a spread and a computed name is slow. Only `__proto__` needs one: it cannot be assigned. */
export function withEntry<T>(record: Entries<T>, name: string, value: T): Entries<T> {
  if (name === '__proto__' || Object.hasOwn(record, '__proto__')) return { ...record, [name]: value };
  const copy: Record<string, T> = Object.assign({}, record);
  copy[name] = value;
  return copy;
}

/** As `withEntry`, of a record that can become large. */
export function withOneOfMany<T>(record: Entries<T>, name: string, value: T): Entries<T> {
  const { names, values } = listsOf(record);
  if (names.length < PLAIN_MAX) return withEntry(record, name, value);
  const places =
    placesIn.get(names) ?? names.reduce((map, one, index) => map.set(one, index), SharedMap.empty<number>());
  const place = places.get(name);
  if (place !== undefined) return recordOf({ names, values: values.with(place, value) });
  const longer = names.concat([name]);
  placesIn.set(longer, places.set(name, names.length));
  return recordOf({ names: longer, values: values.concat([value]) });
}

function recordOf<T>(lists: Lists<T>): Entries<T> {
  let isFilled = false;
  function filled(record: object): object {
    if (!isFilled)
      for (const [place, name] of lists.names.entries())
        Object.defineProperty(record, name, {
          value: lists.values[place],
          enumerable: true,
          configurable: true,
        });
    isFilled = true;
    return record;
  }
  const record = new Proxy<Entries<T>>(
    {},
    {
      get: (target, name): unknown => Reflect.get(filled(target), name),
      has: (target, name) => Reflect.has(filled(target), name),
      ownKeys: (target) => Reflect.ownKeys(filled(target)),
      getOwnPropertyDescriptor: (target, name) => Reflect.getOwnPropertyDescriptor(filled(target), name),
      preventExtensions: (target) => Reflect.preventExtensions(filled(target)),
    },
  );
  listsOfLarge.set(record, lists);
  return record;
}
