import { expect, it } from 'vitest';
import { properties, propertyTitle } from '../../../model/index.ts';

it('a word means one property: no name or title is that of another', () => {
  const words = properties.flatMap(({ name }) => [...new Set([name, propertyTitle(name)])]);
  expect(words.filter((word, index) => words.indexOf(word) !== index)).toEqual([]);
});
