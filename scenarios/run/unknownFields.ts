/** Tests run without a type check, and a comparison with the `undefined` of a field that does not exist may hold in each run. */
import type { SeenObservation } from '../../sim/index.ts';
import { optionalFieldsOf } from '../story/words/events.ts';
import { ScenarioError } from '../text/mistakes/scenarioError.ts';
import { suggest } from '../text/suggest.ts';

/** The language itself asks each object for these. */
const PROBED = ['then', 'toJSON'];

/** Assertions and printers probe objects for many fields. They are in packages, or in Node. */
function isReadByLibrary(): boolean {
  const frames = (new Error('who').stack ?? '').split('\n').slice(4);
  const reader = frames.find((frame) => !/\((?:<anonymous>|native)\)$/.test(frame)) ?? '';
  return /[\\/]node_modules[\\/]|[( ]node:/.test(reader);
}

/** Call it from the trap of a proxy. @throws ScenarioError if code of the user reads the field. */
export function refuse(key: string, known: readonly string[]): void {
  if (!/^[a-z]\w*$/i.test(key) || PROBED.includes(key) || isReadByLibrary()) return;
  throw new ScenarioError([], {
    id: 'option.unknownField',
    params: { key, suggestion: suggest(key, known), known },
  });
}

/** @returns A prototype whose objects refuse each field that they lack. */
export const refusingOthers = (known: readonly string[]): object =>
  new Proxy(
    {},
    {
      get(plain, key, receiver): unknown {
        if (typeof key === 'string' && !(key in plain)) refuse(key, known);
        return Reflect.get(plain, key, receiver);
      },
    },
  );

const OF_LIST: ProxyHandler<readonly unknown[]> = {
  get(list, key): unknown {
    if (typeof key === 'string' && !(key in list)) refuse(key, ['length']);
    return Reflect.get(list, key);
  },
};

export const guardedList = <Item>(items: readonly Item[]): readonly Item[] =>
  new Proxy<readonly Item[]>(items, OF_LIST);

const isPlain = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

const guardedParts = new WeakMap<object, object>();

/**
 * @param known - The fields that it may lack. Null for a part of an event. Its fields differ with its type, as those of a transaction do, so it refuses only a word that is
 *   nearly one of them.
 */
function guarded(data: object, known: readonly string[] | null, isDeep: boolean): object {
  return new Proxy(
    { ...data },
    {
      get(copy, key): unknown {
        const value: unknown = Reflect.get(copy, key);
        if (typeof key === 'string' && !(key in copy)) {
          const own = Object.keys(copy);
          const isLacking = known === null ? isNear(key, own) : !known.includes(key);
          if (isLacking) refuse(key, [...own, ...(known ?? [])]);
        }
        if (!isDeep || !isPlain(value)) return value;
        if (!guardedParts.has(value)) guardedParts.set(value, guarded(value, null, true));
        return guardedParts.get(value);
      },
    },
  );
}

/** `path` and `parts`, or `zxid` and `cxid`, are fields of different types. */
const isNear = (key: string, own: readonly string[]): boolean =>
  suggest(key, own) !== null &&
  !/^(?:\w?xid|pa(?:th|rt)s?|bod(?:y|ies)|results?|stat|state|data|type)$/.test(key);

const EVENT_FIELDS = ['kind', 'by', 'process', 'atMs', 'atUs', 'row', 'data'];

/**
 * @param kinds - All that are watched.
 * @param guard - How much of its data refuses the fields that it lacks.
 */
export function eventFor<Seen extends SeenObservation>(
  seen: Seen,
  kinds: readonly string[],
  guard: 'none' | 'fields' | 'deep',
): Seen & { atMs: number } {
  const declared = kinds.map(optionalFieldsOf);
  const { data } = seen;
  // Of several kinds, a field of one may rightly be missing in another.
  const known = declared.length > 1 ? null : (declared[0] ?? null);
  const isGuarded = guard !== 'none' && typeof data === 'object' && data !== null;
  const event = {
    ...seen,
    atMs: seen.atUs / 1_000,
    data: isGuarded ? guarded(data, known, guard === 'deep') : data,
  };
  return Object.setPrototypeOf(event, 'by' in seen ? OF_CLAIM : OF_PROPERTY) as typeof event;
}

const OF_CLAIM = refusingOthers(EVENT_FIELDS);
const OF_PROPERTY = refusingOthers(EVENT_FIELDS.filter((name) => name !== 'by'));
