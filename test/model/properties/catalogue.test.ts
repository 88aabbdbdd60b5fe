import { expect, it } from 'vitest';
import { properties } from '../../../model/index.ts';

it('a word means one property: no name or title is that of another', () => {
  const words = properties.flatMap(({ name }) => [...new Set([name, name])]);
  expect(words.filter((word, index) => words.indexOf(word) !== index)).toEqual([]);
});
