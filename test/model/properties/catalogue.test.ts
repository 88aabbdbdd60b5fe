import { expect, it } from 'vitest';
import { properties, propertyCatalogue, propertyTitle } from '../../../model/index.ts';

it('each property of the catalogue has a check of its mood, in the same order (`npm run properties`)', () => {
  expect(properties.map(({ name, mood }) => [name, mood])).toEqual(
    Object.entries(propertyCatalogue).map(([name, { mood }]) => [name, mood]),
  );
});

it('the titles are those of the catalogue (`npm run properties`)', () => {
  expect(Object.keys(propertyCatalogue).map(propertyTitle)).toEqual(
    Object.entries(propertyCatalogue).map(([name, { title = name }]) => title),
  );
});

it('a word means one property: no title is the name or the title of another', () => {
  const words = Object.keys(propertyCatalogue).flatMap((name) => [...new Set([name, propertyTitle(name)])]);
  expect(words.filter((word, index) => words.indexOf(word) !== index)).toEqual([]);
});
