/** Shapes of the values in files and links, each with the type of what passes it. */
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { checkShape } from './checkShape.ts';
import * as shape from './shape.ts';
import { accepts, thingOf } from './valueKind.ts';
import { throws } from '../../../sim/data/thrown.ts';

/** `value` exists only for the compiler. */
export type Typed<Value> = shape.Shape & { readonly value?: Value };
export type Fields<Value> = { readonly [Key in keyof Value]: Typed<Value[Key]> };
export type ValueOf<Shape> = Shape extends { readonly value?: infer Value } ? Value : never;
export type Keyed = Readonly<Record<string, unknown>>;

export const text: Typed<string> = { kind: 'anyText' };
export const anything: Typed<unknown> = { kind: 'anything' };
export const boolean: Typed<boolean> = { kind: 'boolean' };
export const integer: (min: number, max?: number) => Typed<number> = shape.integer;
export const count = integer(0);
export const number = (min = -Infinity, max = Infinity): Typed<number> => ({ kind: 'number', min, max });
export const word = <Word extends string>(...words: readonly Word[]): Typed<Word> =>
  shape.word('word', words);
export const either: <One, Other>(one: Typed<One>, other: Typed<Other>) => Typed<One | Other> = shape.either;
export const orNull = <Value>(of: Typed<Value>): Typed<Value | null> => shape.either(of, shape.nothing);
export const keyOf = (table: object): Typed<string> => word(...Object.keys(table));
export const listOf = <Value>(of: Typed<Value>, min = 0, max = 1_000_000): Typed<readonly Value[]> =>
  shape.listOf(of, min, max);
export const byKey = <Value>(others: Typed<Value>): Typed<Readonly<Record<string, Value>>> =>
  shape.record({}, [], { others });

/** Other keys are allowed: a file may have more than its reader needs. */
export const object = <Required, Optional = object>(
  required: Fields<Required>,
  optional?: Fields<Optional>,
): Typed<Required & Partial<Optional>> =>
  shape.record({ ...required, ...optional }, Object.keys(required), { others: anything });

/** For what people write, where another key is a typing error. */
export const exactly: typeof object = (required, optional) =>
  shape.record({ ...required, ...optional }, Object.keys(required));

export const inBothLanguages = object({ en: text, 'zh-CN': text });

/** @throws ScenarioError at the first mistake. */
export function checked<Value>(expected: Typed<Value>, value: unknown, path: Path = []): Value {
  checkShape(expected, value, path);
  return value as Value;
}

type Test = (value: unknown) => boolean;
const tests = new WeakMap<shape.Shape, Test>();

/** As `checked`, without the mistake. Fast enough for each line of a large file. */
export function fits<Value>(expected: Typed<Value>, value: unknown): value is Value {
  const test = tests.get(expected) ?? testOf(expected);
  tests.set(expected, test);
  return test(value);
}

const isCount: Test = (value) => Number.isSafeInteger(value) && Number(value) >= 0;

function hasOnlyCounts(value: Keyed): boolean {
  for (const key in value) if (!isCount(value[key])) return false;
  return true;
}

/** Without paths and the order of keys, the shapes of this file need a fraction of the time. */
function testOf(expected: shape.Shape): Test {
  if (expected === text) return (value) => typeof value === 'string';
  if (expected === count) return isCount;
  if (expected.kind === 'either') {
    const all = expected.shapes.map((one) => [accepts(one), testOf(one)] as const);
    return (value) => all.find(([things]) => things.includes(thingOf(value)))?.[1](value) ?? false;
  }
  if (expected.kind === 'list') {
    const [{ min, max }, test] = [expected, testOf(expected.of)];
    return (value) => Array.isArray(value) && value.length >= min && value.length <= max && value.every(test);
  }
  if (expected.kind === 'record' && expected.others === count)
    return (value) => thingOf(value) === 'object' && hasOnlyCounts(value as Keyed);
  if (expected.kind === 'record' && expected.others === anything) {
    const fields = Object.entries(expected.keys).map(([key, of]) => {
      const [test, isOptional] = [testOf(of), !expected.required.includes(key)];
      return ({ [key]: inner }: Keyed) => (inner === undefined ? isOptional : test(inner));
    });
    return (value) => thingOf(value) === 'object' && fields.every((test) => test(value as Keyed));
  }
  return (value) => !throws(ScenarioError, () => checkShape(expected, value, []));
}
