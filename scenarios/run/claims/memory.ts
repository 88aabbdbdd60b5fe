/** A claim that compares with its `memory` often replaces the old value in the same call. Its failure shows that value. */
import type { Looks, Remembered } from '../looks.ts';
import { rangesText, recordBehind, type TransactionView } from '../transactions.ts';
import { messageOf } from '../violation.ts';

/** Node and browsers have it, but it is no part of the language. */
declare const structuredClone: <Value>(value: Value) => Value;
export const cloned = <Value>(value: Value): Value => structuredClone(value);

const EMPTY = [{}, [], new Map(), new Set()];
let prototypes: readonly unknown[] | undefined;

/** In jest, `structuredClone` gives its results other prototypes than those of the test. */
function isCopied(value: object): boolean {
  prototypes ??= [...EMPTY, ...structuredClone(EMPTY)].map((one): unknown => Object.getPrototypeOf(one));
  return prototypes.includes(Object.getPrototypeOf(value));
}

/** For a fork of a run. Servers and writes never change, so the copy shares them. */
export function copyOf(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !isCopied(value)) return value;
  if (Array.isArray(value)) return value.map(copyOf);
  const kind: unknown = Reflect.get(value, Symbol.toStringTag);
  if (kind === 'Set') return new Set(value as Set<unknown>);
  if (kind === 'Map')
    return new Map([...(value as Map<unknown, unknown>)].map(([key, one]) => [key, copyOf(one)]));
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, copyOf(one)]));
}

/** A report cuts off a memory with more keys than this. */
const KEYS_SHOWN = 3;

const watched = new WeakMap<object, object>();

/** @returns A memory that notes its last key in use, and what that key held when the call first used it. */
export function watchedMemory<Memory>(memory: Memory, looks: Looks): Memory {
  if (looks.isPlain || !isRecord(memory)) return memory;
  const note = (key: string | symbol): void => {
    if (typeof key === 'string' && looks.remembered?.key !== key)
      looks.remembered = { key, value: memory[key] };
  };
  const proxy =
    watched.get(memory) ??
    new Proxy(memory, {
      get: (target, key): unknown => (note(key), Reflect.get(target, key)),
      set: (target, key, value) => (note(key), Reflect.set(target, key, value)),
    });
  watched.set(memory, proxy);
  return proxy as Memory;
}

/** The methods of a `Map` refuse a proxy. */
const isRecord = (value: unknown): value is Record<string, unknown> =>
  Object.prototype.toString.call(value) === '[object Object]';

export function memoryValues(memory: object, last: Remembered | null): object {
  if (last === null || !Object.hasOwn(memory, last.key)) return { memory: sendable(memory) };
  const isReplaced = Reflect.get(memory, last.key) !== last.value;
  const isCutOff = Object.keys(memory).length > KEYS_SHOWN;
  const name = `memory[${JSON.stringify(last.key)}]${isReplaced ? ' before' : ''}`;
  return { ...((isReplaced || isCutOff) && { [name]: sendable(last.value) }), memory: sendable(memory) };
}

/** A failure goes to another thread. A server or a log cannot, so it goes as text. */
function sendable(value: unknown): unknown {
  if (isLog(value)) return rangesText([...value]);
  try {
    return cloned(value);
  } catch {
    return messageOf(value);
  }
}

const isLog = (value: unknown): value is readonly TransactionView[] =>
  Array.isArray(value) &&
  value.length > 0 &&
  Array.from<unknown>(value).every((one) => recordBehind(one) !== undefined);
