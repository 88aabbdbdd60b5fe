/** Rare runs of searches, stored as they were drawn. Their seeds draw other stories once a fault verb is added. */
import { readFileSync } from 'node:fs';
import { type FuzzCase, playDrawn } from '../../search/fuzz/fuzzCase.ts';
import { given } from '../support/given.ts';

type Stored = Pick<FuzzCase, 'seed' | 'swarm' | 'story'> & { readonly name: string };

const stored = readFileSync(new URL('storedCases.ndjson', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Stored);

/** Runs and judges a stored case as `fuzzCase` does. */
export const storedCase = (name: string, options: Parameters<typeof playDrawn>[1] = {}): FuzzCase =>
  playDrawn(given(stored.find((one) => one.name === name)), options, {});
