/** How stories name properties: by the name in the catalogue, or by the title that people read. */
import { propertyCatalogue, propertyTitle } from '../../../model/index.ts';

const all = Object.keys(propertyCatalogue);
const namesByTitle = new Map(all.map((name) => [propertyTitle(name), name]));

/** Names come first; a title that is also the name is not repeated. */
const withTitles = (names: readonly string[]): readonly string[] => [
  ...new Set([...names, ...names.map(propertyTitle)]),
];

/** What must be true, now or in the end. */
export const propertyNames: readonly string[] = all.filter(
  (name) => propertyCatalogue[name]?.mood !== 'sometimes',
);

/** What a story may expect to break, or to hold. */
export const propertyWords: readonly string[] = withTitles(propertyNames);

/** What may happen in a run. It cannot be broken. */
export const situationWords: readonly string[] = withTitles(
  all.filter((name) => propertyCatalogue[name]?.mood === 'sometimes'),
);

/** @returns The name in the catalogue for a name or a title. */
export const propertyNamed = (word: string): string => namesByTitle.get(word) ?? word;
