/** Shapes of recorded values for the validator of stories, each with the type of what passes it. */
import type { Path } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { checkShape } from '../../../scenarios/story/shape/checkShape.ts';
import * as shape from '../../../scenarios/story/shape/shape.ts';

/** `value` exists only for the compiler. */
type Typed<Value> = shape.Shape & { readonly value?: Value };
export type Fields<Value> = { readonly [Key in keyof Value]: Typed<Value[Key]> };
export type ValueOf<Shape> = Shape extends { readonly value?: infer Value } ? Value : never;
export type Keyed = Readonly<Record<string, unknown>>;

export const text: Typed<string> = { kind: 'anyText' };
export const anything: Typed<unknown> = { kind: 'anything' };
export const boolean: Typed<boolean> = { kind: 'boolean' };
export const integer: (min: number, max?: number) => Typed<number> = shape.integer;
/** At most an hour. */
export const seconds: Typed<number> = { kind: 'number', min: 0, max: 3_600 };
export const word = <Word extends string>(...words: readonly Word[]): Typed<Word> =>
  shape.word('word', words);
export const orNull = <Value>(of: Typed<Value>): Typed<Value | null> => shape.either(of, shape.nothing);
export const listOf = <Value>(of: Typed<Value>, min = 0, max = 1_000_000): Typed<readonly Value[]> =>
  shape.listOf(of, min, max);
export const byKey = <Value>(others: Typed<Value>): Typed<Readonly<Record<string, Value>>> =>
  shape.record({}, [], { others });

/** Other keys are allowed: a recording has more than is compared. */
export const object = <Required, Optional = object>(
  required: Fields<Required>,
  optional?: Fields<Optional>,
): Typed<Required & Partial<Optional>> =>
  shape.record({ ...required, ...optional }, Object.keys(required), { others: anything });

/** @throws ScenarioError at the first mistake. */
export function checked<Value>(expected: Typed<Value>, value: unknown, path: Path = []): Value {
  checkShape(expected, value, path);
  return value as Value;
}

export const secondsToUs = (time: number): number => Math.round(time * 1_000_000);
