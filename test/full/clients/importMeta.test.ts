/** `import.meta` in a program is what Node gives it. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { answerOf, builtProgram, folderWith } from '../../cli/host.ts';

const files = {
  'node_modules/dual/package.json': '{ "exports": { "import": "./a.mjs", "require": "./a.cjs" } }',
  'node_modules/dual/a.mjs': '',
  'node_modules/dual/a.cjs': '',
  'node_modules/plain/index.js': '',
  'lib/other.mjs': 'export const meta = import.meta;',
  'values.mjs': `#!/usr/bin/env node
import { meta } from './lib/other.mjs';
const { url, dirname, resolve } = import.meta;
export const values = [
  url, dirname, import.meta['filename'], meta.url, meta.resolve('../a.json'),
  resolve('./a.json'), resolve('fs'), import.meta.resolve('dual'), resolve(['pl', 'ain'].join('')),
].join(' ');`,
  'node.mjs': "import { values } from './values.mjs'; console.log(values);",
  'program.mjs': `import { values } from './values.mjs';
export default async (client) => { await client.connect(); console.log(values); };`,
};

it('as a whole, in parts, and in each file', async () => {
  const folder = folderWith({});
  onTestFinished(() => folder.remove());
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder.path, name)), { recursive: true });
    writeFileSync(join(folder.path, name), text);
  }
  const expected = execFileSync(process.execPath, ['node.mjs'], { cwd: folder.path, encoding: 'utf8' });
  const { code, out, err } = await answerOf(await builtProgram(), ['run', 'program.mjs'], {
    directory: folder.path,
  });
  expect(out + err).toContain(expected);
  expect(code).toBe(0);
});
