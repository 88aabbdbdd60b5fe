/** An event as code of the user gets it: at each depth, it refuses the fields that its type does not declare. */
import type { LogRecord } from '../../../model/index.ts';
import type { SeenObservation } from '../../../sim/index.ts';
import { eventTransactionOf } from '../transactions.ts';
import { guardedList, refuse, refusingOthers } from '../unknownFields.ts';
import {
  canBe,
  fieldOf,
  itemsOf,
  type Types,
  typesOfEvents,
  variantsFitting,
  variantsOf,
} from './types/types.ts';

/** `clonable`: without proxies, which `structuredClone` refuses. */
type Form = 'lazy' | 'clonable';

const isPlain = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

const fieldsOf = (object: object, types: Types): readonly string[] => [
  ...new Set([object, ...variantsFitting(object, types)].flatMap((fields) => Object.keys(fields))),
];

/** Each event would look up the same types again. */
const typesInside = new WeakMap<Types, Map<string, Types>>();
const typesOfData = new Map<string, Types>();

function typesIn(types: Types, key: string): Types {
  const known = typesInside.get(types) ?? new Map<string, Types>();
  const found = known.get(key) ?? fieldOf(variantsOf(types), key);
  typesInside.set(types, known.set(key, found));
  return found;
}

/** A part that two events share stays one object. */
const guardedParts = new WeakMap<object, unknown>();

function guarded(value: unknown, types: Types, form: Form): unknown {
  if (isPlain(value) && value['type'] === 'record')
    return transactionOf(value as unknown as LogRecord, types, form);
  if (!(isPlain(value) || Array.isArray(value)) || canBe(types, 'unknown')) return value;
  if (form === 'clonable')
    return isPlain(value) ? clonableObject(value, types) : guardedItems(value, types, form);
  if (!guardedParts.has(value))
    guardedParts.set(
      value,
      isPlain(value) ? lazyObject(value, types) : guardedList(guardedItems(value, types, form)),
    );
  return guardedParts.get(value);
}

function transactionOf(record: LogRecord, types: Types, form: Form): unknown {
  const view = eventTransactionOf(record, guarded(record.txn, typesIn(types, 'txn'), form));
  if (form === 'lazy') guardedParts.set(record, view);
  return view;
}

function guardedItems(list: readonly unknown[], types: Types, form: Form): readonly unknown[] {
  const ofItems = itemsOf(types);
  return list.map((item) => guarded(item, ofItems, form));
}

const lazyObject = (object: object, types: Types): object =>
  new Proxy(
    { ...object },
    {
      get(copy, key): unknown {
        const value: unknown = Reflect.get(copy, key);
        if (typeof key !== 'string') return value;
        if (typeof value === 'object' && value !== null)
          return guardedParts.get(value) ?? guarded(value, typesIn(types, key), 'lazy');
        if (key in copy) return value;
        const known = fieldsOf(copy, types);
        return known.includes(key) ? undefined : refuse(key, known);
      },
    },
  );

function clonableObject(object: object, types: Types): object {
  const known = fieldsOf(object, types);
  const absent = Object.fromEntries(known.map((key) => [key, undefined]));
  const fields = Object.entries(object).map(([key, value]): [string, unknown] => [
    key,
    guarded(value, typesIn(types, key), 'clonable'),
  ]);
  const prototype = Object.setPrototypeOf(absent, refusingOthers(known)) as object;
  return { __proto__: prototype, ...Object.fromEntries(fields) };
}

const OF_EVENT = refusingOthers(['kind', 'process', 'atMs', 'atUs', 'row', 'data', 'by']);

/** @param seen - Its `kind` is the word by which the user has asked for it. */
export function eventFor<Seen extends SeenObservation>(seen: Seen, form: Form): Seen & { atMs: number } {
  const fields = seen.data ?? {};
  const types = typesOfData.get(seen.kind) ?? typesIn(typesOfEvents([seen.kind]), 'data');
  typesOfData.set(seen.kind, types);
  const data = form === 'lazy' ? lazyObject(fields, types) : clonableObject(fields, types);
  const event = { ...seen, atMs: seen.atUs / 1_000, data };
  return Object.setPrototypeOf(event, OF_EVENT) as typeof event;
}
