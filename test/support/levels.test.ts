import { globSync } from 'node:fs';
import { expect, it } from 'vitest';
import { NIGHTLY, SLOW } from './levels.ts';

it('each entry of the lists names a file that exists', () => {
  expect([...SLOW, ...NIGHTLY].filter((pattern) => globSync(pattern).length === 0)).toEqual([]);
});
