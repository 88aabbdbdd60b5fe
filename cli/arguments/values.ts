/** What follows from the declaration of an option: its value, its refusals, and its place in printed commands. */
import { suggest } from '../../scenarios/text/suggest.ts';
import { readTime } from '../../scenarios/story/syntax/time.ts';
import { numberOf } from '../files/changes.ts';
import { InputError } from '../terminal/errors.ts';
import { optionName, type Options, type Reader, type Rules } from './declaration.ts';

export const integer =
  (min: number, max: number): Reader<number> =>
  (word, option) =>
    numberOf(option, word, min, max) ?? min;

export const port = integer(0, 65_535);

export const oneOf =
  <const Word extends string>(known: readonly Word[]): Reader<Word> =>
  (word, option) => {
    const found = known.find((name) => name === word);
    if (found !== undefined) return found;
    throw new InputError({
      id: 'wrong.word',
      params: { option, word, known, suggestion: suggest(word, known) },
    });
  };

export const listOf =
  <Value>(read: Reader<Value>): Reader<readonly Value[]> =>
  (words, option) =>
    words.split(',').map((word) => read(word.trim(), option));

/** A month: Node's timers overflow with longer times. */
const WALL_MS_MAX = 30 * 24 * 3_600_000;

/** @returns Milliseconds of a time such as `500ms`, `5m` or `2h`; null if it is not such a time. */
export function wallTime(word: string): number | null {
  const us = readTime(word);
  const ms = typeof us === 'number' ? Math.round(us / 1_000) : 0;
  return ms > 0 && ms <= WALL_MS_MAX ? ms : null;
}

export const milliseconds: Reader<number> = (word, option) => {
  const ms = wallTime(word);
  if (ms === null) throw new InputError({ id: 'wrong.wallTime', params: { option, word } });
  return ms;
};

export const conflict = (one: string, other: string): InputError =>
  new InputError({ id: 'wrong.together', params: { one, other } });

type Typed = Readonly<Record<string, boolean | string | readonly string[] | undefined>>;

type Read<Option> = Option extends { readonly read: Reader<infer Value> } ? Value : string;

export type ReadValues<Declared extends Options> = {
  readonly [Key in keyof Declared]?: {
    flag: boolean;
    valued: Read<Declared[Key]>;
    repeated: readonly Read<Declared[Key]>[];
  }[Declared[Key]['kind']];
};

const given = (declared: Options, typed: Typed) =>
  Object.entries(declared).filter(([key]) => typed[key] !== undefined);

/** @throws InputError about the first option that has a wrong value, lacks another option, or excludes one. */
export function valuesOf<Declared extends Options>(declared: Declared, typed: Typed): ReadValues<Declared> {
  const values = given(declared, typed).map(([key, { read = String, needs, excludes = [] }]) => {
    const [option, value] = [optionName(key), typed[key]];
    const other = excludes.find((one) => typed[one] !== undefined);
    if (other !== undefined) throw conflict(option, optionName(other));
    if (needs !== undefined && typed[needs] === undefined) {
      const needed = [optionName(needs), declared[needs]?.value ?? []].flat().join(' ');
      throw new InputError({ id: 'wrong.needs', params: { option, needed } });
    }
    if (typeof value === 'object') return [key, value.map((word) => read(word, option))] as const;
    return [key, typeof value === 'string' ? read(value, option) : value] as const;
  });
  return Object.fromEntries(values) as ReadValues<Declared>;
}

/** @throws The refusal of the first option that this kind of input does not take. */
export function requireTaken(
  declared: Options,
  typed: Typed,
  input: NonNullable<Rules['inputs']>[number],
  refusal: (option: string) => InputError,
): void {
  const [key] = given(declared, typed).find(([, { inputs }]) => inputs?.includes(input) === false) ?? [];
  if (key !== undefined) throw refusal(optionName(key));
}

/** @returns The options that determine a run, or a search, as they are typed. */
export const wordsFor = (
  what: NonNullable<Rules['determines']>,
  declared: Options,
  typed: Typed,
): readonly string[] =>
  given(declared, typed).flatMap(([key, { determines }]) =>
    [determines === what ? typed[key] : []]
      .flat()
      .flatMap((value) => [optionName(key), ...(typeof value === 'string' ? [value] : [])]),
  );
