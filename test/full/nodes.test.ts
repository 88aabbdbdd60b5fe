/** Other versions of Node compute the digests that are pinned: those that `.ci/tools` has installed, or else those on npm. */
import { execFile } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Bundle, bundleDigests } from '../determinism/bundle.ts';
import pinned from '../determinism/pinned.json' with { type: 'json' };

const run = promisify(execFile);

let bundle: Bundle;
beforeAll(async () => {
  bundle = await bundleDigests('built');
  const script = `import { computeDigests } from './digests.js';
    console.log(JSON.stringify({ version: process.version, digests: computeDigests() }));`;
  writeFileSync(join(bundle.folder, 'print.mjs'), script);
  writeFileSync(join(bundle.folder, 'package.json'), '{ "type": "module" }');
});
afterAll(() => bundle.remove());

it.each([22, 24])('Node %i computes the pinned digests', async (major) => {
  const installed = resolve(`node_modules/.cache/node-${major}/bin/node`);
  const [node = '', ...words] = existsSync(installed)
    ? [installed]
    : ['npm', 'exec', '--yes', `--package=node@${major}`, '--', 'node'];
  const { stdout } = await run(node, [...words, 'print.mjs'], { cwd: bundle.folder, maxBuffer: 1 << 24 });
  const { version, digests } = JSON.parse(stdout) as { readonly version: string; readonly digests: unknown };
  expect(version).toMatch(new RegExp(`^v${major}\\.`, 'u'));
  expect(digests).toEqual(pinned);
});
