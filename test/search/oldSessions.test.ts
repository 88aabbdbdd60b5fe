/** Sessions in old releases. */
import { expect, it } from 'vitest';
import { fuzzCase } from '../../api/index.ts';

it('a client leaves a server whose refusal of an unknown request overtakes other answers', () => {
  expect(fuzzCase({ profile: 'sessions', release: '3.5.9' }, 'try/0').played.failure).toBeNull();
});

it('a server that starts with its clock set back gives out valid session ids', () => {
  expect(
    fuzzCase({ profile: 'sessions', release: '3.4.9', stopsEarly: true }, 'try/90').played.failure,
  ).toBeNull();
});
