/** Which build of the model this is. The version does not say: many builds have the same. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

/** @returns The hash of the sources that decide the results of a search, as `tools/build/build.mjs` wrote it. */
export function ownBuild(): string {
  const root = dirname(createRequire(import.meta.url).resolve('zablab/package.json'));
  return readFileSync(join(root, 'dist/bin/model.hash'), 'utf8').trim();
}
