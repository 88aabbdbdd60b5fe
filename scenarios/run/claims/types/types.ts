/** What TypeScript knows about the arguments of a claim, for claims that no compiler has checked. */
import type { DeclaredType, Plain, Variant } from './declaredType.ts';
import { EVENTS, TYPES, VIEW } from './table.ts';

/** A union. */
export type Types = readonly DeclaredType[];

const typesAt = (places: readonly (number | undefined)[]): Types =>
  [...new Set(places)].flatMap((place) => (place === undefined ? [] : (TYPES[place] ?? [])));

export const typesOfView = (): Types => typesAt([VIEW]);
export const typesOfEvents = (words: readonly string[]): Types => typesAt(words.map((word) => EVENTS[word]));

export const variantsOf = (types: Types): readonly Variant[] => types.flatMap((type) => type.variants ?? []);
export const wordsOf = (types: Types): readonly string[] => [
  ...new Set(types.flatMap((type) => type.words ?? [])),
];
export const itemsOf = (types: Types): Types => typesAt(types.flatMap((type) => type.items ?? []));
export const resultsOf = (types: Types): Types => typesAt(types.flatMap((type) => type.results ?? []));

/** @returns No type if none of the variants has the field. */
export const fieldOf = (variants: readonly Variant[], name: string): Types =>
  typesAt(variants.map((variant) => (Object.hasOwn(variant, name) ? variant[name] : undefined)));

export const canBe = (types: Types, plain: Plain): boolean =>
  types.some((type) => type.plain?.includes(plain) === true);

/** @returns What `typeof` can say of a value of these types, other than of null and undefined. */
export function kindsOf(types: Types): readonly string[] {
  const kinds = types.flatMap((type) => [
    ...(type.plain ?? []),
    ...(type.words ? ['string'] : []),
    ...((type.items ?? type.variants) ? ['object'] : []),
    ...(type.results ? ['function'] : []),
  ]);
  return [...new Set(kinds)].filter((kind) => kind !== 'null' && kind !== 'undefined');
}

/** @returns The variants that fit the words of an object, such as its `type`. */
export const variantsFitting = (object: object, types: Types): readonly Variant[] =>
  variantsOf(types).filter((variant) =>
    Object.entries(variant).every(([name, place]) => {
      const { words, plain = [] } = TYPES[place] ?? {};
      const value: unknown = Reflect.get(object, name);
      return words === undefined || plain.length > 0 || typeof value !== 'string' || words.includes(value);
    }),
  );

/** @returns Whether a wider type has the word, as transactions have more types than answered writes. */
export const isOfWiderType = (word: string, words: readonly string[]): boolean =>
  TYPES.some((type) => [word, ...words].every((wanted) => type.words?.includes(wanted) === true));
