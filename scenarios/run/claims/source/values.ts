/** What is known of a value in the source of a claim, before any run. */
import type { Function as FunctionNode } from 'acorn';
import { ifPossible } from '../../../../sim/data/thrown.ts';
import { canBe, fieldOf, itemsOf, kindsOf, type Types, variantsOf, wordsOf } from '../types/types.ts';
import type { Syntax } from './syntax.ts';

export type Value =
  | { readonly is: 'unknown' }
  | Given
  /** A list or a set that the claim has made. */
  | { readonly is: 'list' | 'set'; readonly item: Value }
  | { readonly is: 'object'; readonly fields: ReadonlyMap<string | null, Value> }
  /** A literal, or the value of a variable around the function. */
  | { readonly is: 'constant'; readonly value: unknown }
  | { readonly is: 'function'; readonly node: FunctionNode; readonly scope: Scope }
  /** What `expect(actual)` returns. */
  | { readonly is: 'expectation'; readonly actual: Value };

/** A part of the arguments of the claim. `name` is the field that it was read from. */
export interface Given {
  readonly is: 'given';
  readonly types: Types;
  readonly name: string;
}

export interface Scope {
  readonly variables: Map<string, Value>;
  readonly parent: Scope | null;
  /** Of the outermost function. */
  readonly syntax: Syntax;
  readonly outer: readonly object[];
  readonly isHelper: boolean;
}

export const UNKNOWN: Value = { is: 'unknown' };

export const constant = (value: unknown): Value => ({ is: 'constant', value });

export const given = (types: Types, name = ''): Value =>
  types.length === 0 || canBe(types, 'unknown') ? UNKNOWN : { is: 'given', types, name };

export const BOOLEAN = given([{ plain: ['boolean'] }]);

export const isBoolean = (value: Value): boolean =>
  value.is === 'given' && kindsOf(value.types).join() === 'boolean';

/** What is the same in each run, but is not worth computing. */
export const SETTLED = constant(Symbol('settled'));

/** The type of a known value is the same in each run. */
export const testOfType = (value: Value): Value => (value.is === 'unknown' ? UNKNOWN : SETTLED);

export const isCallable = (value: Value): boolean =>
  value.is === 'function' || (value.is === 'constant' && typeof value.value === 'function');

export const withWords = ({ types }: Given, change: (word: string) => string): Value =>
  types.every((type) => type.words && !type.plain) ? given([{ words: wordsOf(types).map(change) }]) : UNKNOWN;

/** A longer list is data. */
const WORDS_MAX = 20;

/** @returns The texts of a constant list. */
export function wordsIn(list: Value): readonly Value[] {
  const items: unknown[] = list.is === 'constant' && Array.isArray(list.value) ? list.value : [];
  return items.length <= WORDS_MAX && items.every((item) => typeof item === 'string')
    ? items.map(constant)
    : [];
}

export const orUndefined = (value: Value): Value => either(value, constant(undefined));

export function either(first: Value, second: Value): Value {
  if (first.is === 'constant' && second.is === 'constant')
    return first.value === second.value ? first : UNKNOWN;
  if (first.is === 'list' && second.is === 'list')
    return { is: 'list', item: either(first.item, second.item) };
  if (first.is !== 'given') return second.is === 'given' ? either(second, first) : UNKNOWN;
  if (second.is === 'given')
    return given([...first.types, ...second.types], first.name === second.name ? first.name : '');
  if (second.is !== 'constant' || (second.value ?? null) !== null) return UNKNOWN;
  return given([...first.types, { plain: [second.value === null ? 'null' : 'undefined'] }], first.name);
}

export const anyOf = (values: readonly Value[]): Value =>
  values.length === 0 ? UNKNOWN : values.reduce(either);

/** @returns Null unless it is known to be a list or a set. */
export function itemOf(list: Value): Value | null {
  if (list.is === 'list' || list.is === 'set') return list.item;
  return list.is === 'given' && itemsOf(list.types).length > 0 ? given(itemsOf(list.types), list.name) : null;
}

/** @param key - Null if it is computed. */
export function memberOf(object: Value, key: string | null): Value {
  if (object.is === 'expectation') return object;
  if (object.is === 'object') return object.fields.get(key) ?? UNKNOWN;
  if (object.is === 'constant') {
    // A variable that is not initialised yet throws, and so may a getter.
    const read = (name: string) =>
      ifPossible(() => constant(Reflect.get(Object(object.value) as object, name)));
    return key === null ? UNKNOWN : (read(key) ?? UNKNOWN);
  }
  const item = itemOf(object);
  if (item !== null && (key === null || /^\d+$/.test(key))) return orUndefined(item);
  if (item !== null && key === 'length') return given([{ plain: ['number'] }], key);
  return object.is === 'given' && key !== null ? given(fieldOf(variantsOf(object.types), key), key) : UNKNOWN;
}

/** @returns What a method of a list gives. @param call - Calls its first argument. */
export function resultOfListMethod(name: string, item: Value, call: (...values: Value[]) => Value): Value {
  const list = { is: 'list', item } as const;
  if (/^(?:reduce|reduceRight)$/.test(name)) call(UNKNOWN, item);
  else if (/^(?:sort|toSorted)$/.test(name)) call(item, item);
  else {
    const result = call(item, UNKNOWN, list);
    // It drops what its callback finds.
    if (name === 'forEach') return result;
    if (name === 'map') return { is: 'list', item: result };
    if (name === 'flatMap')
      return { is: 'list', item: itemOf(result) ?? (result.is === 'given' ? result : UNKNOWN) };
  }
  if (/^(?:filter|slice|sort|toSorted|reverse|toReversed)$/.test(name)) return list;
  if (/^(?:find|findLast|at|pop|shift)$/.test(name)) return orUndefined(item);
  return /^(?:every|some|includes|has)$/.test(name) ? BOOLEAN : UNKNOWN;
}
