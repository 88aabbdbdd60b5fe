/** The tutorials work as they are written, from an empty folder. `install.test.ts` follows them with installed packages. */
import { chmodSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { folderWith } from '../../cli/terminal.ts';
import { followTutorial, tutorials } from '../../docs/tutorial.ts';
import { oneIn } from '../../support/amount.ts';

const command = `"${process.execPath}" "${resolve('dist/bin/main.cjs')}"`;
const bin = folderWith({ zablab: `#!/bin/sh\nexec ${command} "$@"\n`, 'zablab.cmd': `@${command} %*\n` });
chmodSync(join(bin.path, 'zablab'), 0o755);
afterAll(() => bin.remove());

const env = { ...process.env, PATH: `${bin.path}${delimiter}${process.env['PATH']}` };

it.each(oneIn(2, tutorials))('%s', (page) => {
  const folder = folderWith({});
  onTestFinished(() => folder.remove());
  expect(followTutorial(page, folder.path, env)).toBeGreaterThan(2);
});

it.each([
  ['another output', '```sh\nzablab run fresh-five\n```\n```text\n5 is LEADING\n```\n', 'but zablab prints'],
  [
    'lines in another order',
    '```sh\nzablab run fresh-five\n```\n```text\n5 starts\n…\n1 starts\n```\n',
    'but zablab prints',
  ],
  ['another exit code', '```sh\nzablab run fresh-five # exits with 1\n```\n', 'expected +0 to be 1'],
])('a tutorial with %s fails', (_, text, message) => {
  const folder = folderWith({ 'wrong.md': text });
  onTestFinished(() => folder.remove());
  expect(() => followTutorial(join(folder.path, 'wrong.md'), folder.path, env)).toThrow(message);
});
