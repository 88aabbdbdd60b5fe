import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { pages, slowPages } from '../../tools/generate/docs/pages.ts';
import { isFull } from '../support/amount.ts';

const all = isFull ? { ...pages, ...(await slowPages()) } : pages;

it.each(Object.entries(all))('%s is up to date (`npm run docs` writes it)', (path, text) => {
  expect(readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')).toBe(text);
});
