/** The tutorials and the guides work as they are written. `install.test.ts` follows tutorials with installed packages. */
import { chmodSync, mkdirSync, symlinkSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { folderWith } from '../../cli/terminal.ts';
import { pagesIn } from '../../docs/manual.ts';
import { followTutorial, tutorials } from '../../docs/tutorial.ts';
import { isFull, oneIn } from '../../support/amount.ts';

const command = `"${process.execPath}" "${resolve('dist/bin/main.cjs')}"`;
const bin = folderWith({ zablab: `#!/bin/sh\nexec ${command} "$@"\n`, 'zablab.cmd': `@${command} %*\n` });
chmodSync(join(bin.path, 'zablab'), 0o755);
afterAll(() => bin.remove());

const env = { ...process.env, PATH: `${bin.path}${delimiter}${process.env['PATH']}` };

function newFolder(files: Record<string, string> = {}): string {
  const folder = folderWith(files);
  onTestFinished(() => folder.remove());
  return folder.path;
}

/** A project in which the packages that the guides name are installed. */
function newProject(): string {
  const path = newFolder({ 'package.json': '{ "type": "module" }' });
  const modules = join(path, 'node_modules');
  mkdirSync(join(modules, '.bin'), { recursive: true });
  symlinkSync(resolve('.'), join(modules, 'zablab'), 'junction');
  for (const name of ['fast-check', 'node-zookeeper-client', 'vitest'])
    symlinkSync(resolve('node_modules', name), join(modules, name), 'junction');
  symlinkSync('../vitest/vitest.mjs', join(modules, '.bin/vitest'));
  return path;
}

it.each(oneIn(2, tutorials))('%s', (page) => {
  expect(followTutorial(page, newFolder(), env)).toBeGreaterThan(2);
});

/** Their searches are long, and the tutorials type the same commands. */
const NIGHTLY_GUIDES = ['docs/guides/fuzzing.md', 'docs/guides/invariants.md'];

it.each(pagesIn('guides').filter((page) => isFull || !NIGHTLY_GUIDES.includes(page)))('%s', (page) => {
  // Where the page is served elsewhere, `zablab view` prints its link and ends.
  followTutorial(page, newProject(), { ...env, ZABLAB_PAGE: 'https://example.org/' });
});

const block = (kind: string, text: string): string => `\`\`\`${kind}\n${text}\n\`\`\`\n`;
const prints = block('sh', 'echo one two');

it.each([
  ['another output', prints + block('text', 'three'), 'but zablab prints'],
  ['lines in another order', prints + block('text', 'two\n…\none'), 'but zablab prints'],
  ['a part that is printed only once', prints + block('text', 'one … one'), 'but zablab prints'],
  ['output of no command', block('text', 'one'), 'but zablab prints'],
  ['another exit code', block('sh', 'echo one # exits with 1 or 3'), 'exits with 0'],
  ['a failing command in a comment', '<!-- type: exit 2 -->\n', 'exits with 2'],
  [
    'a long search that is refused',
    `<!-- long search -->\n${block('sh', 'zablab fuzz --no-such')}`,
    'exits with 2',
  ],
  ['a file without a name', block('yaml', 'zablab: 3'), 'neither saved nor typed'],
  ['a block without a language', block('', 'zablab run'), 'neither saved nor typed'],
  ['no reason not to type a block', `<!-- not typed: -->\n${block('sh', 'exit 1')}`, 'exits with 1'],
  [
    'two outputs of a block that is not typed',
    `<!-- not typed: why -->\n${prints}${block('text', 'one')}${block('text', 'two')}`,
    'but zablab prints',
  ],
  [
    'a test that does not follow it',
    '<!-- followed by test/full/install.test.ts: why -->\n',
    'does not name',
  ],
])('a page with %s fails', (_, text, message) => {
  const folder = newFolder({ 'wrong.md': text });
  expect(() => followTutorial(join(folder, 'wrong.md'), folder, env)).toThrow(message);
});
