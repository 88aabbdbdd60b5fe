/** Writes the documents of `pages.ts`; a test fails when they are out of date. */
import { writeFileSync } from 'node:fs';
import { pages, slowPages } from './pages.ts';

for (const [path, text] of Object.entries({ ...pages, ...(await slowPages()) }))
  writeFileSync(new URL(`../../../${path}`, import.meta.url), text);
