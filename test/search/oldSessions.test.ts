/** Sessions in old releases. */
import { expect, it } from 'vitest';
import { storedCase } from './storedCases.ts';

it('a client leaves a server whose refusal of an unknown request overtakes other answers', () => {
  expect(storedCase('a refusal overtakes').played.failure).toBeNull();
});

it('a server that starts with its clock set back gives out valid session ids', () => {
  expect(storedCase('a clock is set back').played.failure).toBeNull();
});
