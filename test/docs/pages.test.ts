import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { pages } from '../../tools/generate/docs/pages.ts';

it.each(Object.entries(pages))('%s is up to date (`npm run docs` writes it)', (path, text) => {
  expect(readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')).toBe(text);
});
