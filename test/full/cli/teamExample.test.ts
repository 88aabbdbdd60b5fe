/** The bad commits of the guide "Run in CI", in its example. `install.test.ts` runs the whole job on the good one. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

const EXAMPLE = 'docs/examples/team';
const guide = readFileSync('docs/guides/ci.md', 'utf8');

const limit = `import { within } from 'zablab/test';
export const claim = within('5s', ({ writable }) => writable, { excuse: 'added' });
export const story = { zablab: 3, ensemble: { zooCfgFile: 'conf/zoo.cfg' }, steps: [{ at: '0s', start: 'all' }, { at: '2s', kill: [1, 2], for: '9s' }] };`;

function checked(commit: (zooCfg: string) => string, more: readonly string[] = ['checks'], story = '') {
  const cwd = mkdtempSync(join(tmpdir(), 'team-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  cpSync(EXAMPLE, cwd, { recursive: true });
  const file = join(cwd, 'conf/zoo.cfg');
  writeFileSync(file, commit(readFileSync(file, 'utf8')));
  writeFileSync(join(cwd, 'own.yaml'), `zablab: 3\n${story}`);
  writeFileSync(join(cwd, 'own.mjs'), limit);
  const words = [resolve('dist/bin/main.js'), 'check', '--no-built-in', ...more];
  return spawnSync(process.execPath, words, { cwd, encoding: 'utf8' });
}

it.each(['checks/site-loss.yaml', '.github/workflows/zookeeper.yml'])('the guide shows %s', (file) => {
  expect(guide).toContain(readFileSync(join(EXAMPLE, file), 'utf8'));
});

it.each([
  ['zk3.west', 0, /^✓.*/m],
  ['zk3.east', 1, /^✗[^…]*/m],
])('with %s, the job prints what the guide shows', (host, code, shown) => {
  const { status, stdout } = checked((text) => text.replace('zk3.west', host));
  expect(status).toBe(code);
  expect(stdout).toContain(shown.exec(guide)?.[0]);
});

it('names forceSync in its first five lines', () => {
  const { status, stdout } = checked((text) => `${text}forceSync=no\n`);
  expect([status, stdout.split('\n', 5).join('')]).toEqual([
    1,
    expect.stringMatching(/Lost write.*forceSync/),
  ]);
});

it.each([
  [
    'syncLimit=5',
    'syncLimit=20',
    'with the default in place of syncLimit=20; or without the step { at: 10s, powerOff:',
  ],
  ['north.example:2888:3888', '$&:observer', 'with a voter in place of server.5='],
])('names the line %s, once it has changed', (line, changed, cause) => {
  expect(checked((text) => text.replace(line, changed), ['checks/site-loss.yaml']).stdout).toContain(
    `The failure goes away ${cause}`,
  );
});

it('accepts a story that fails as it is written only by the name of its bug', () => {
  const upgrade = `ensemble: { servers: 3, release: 3.4.14 }
steps: [{ at: 0s, start: all }, { at: 3s, write: { path: /a, value: x } }, { at: 5s, restart: all, release: 3.6.4 }]`;
  const accepting = (bugs: string) => checked(String, ['own.yaml', '--fuzz', '3', '--accept', bugs], upgrade);
  const { status, stdout } = accepting('all');
  expect([status, stdout]).toEqual([
    1,
    expect.stringMatching(/to the command +--accept all,startsWithSnapshot/),
  ]);
  expect(accepting('all,startsWithSnapshot').status).toBe(0);
});

it('the search of a claim names the voters, and the step that its failure needs', () => {
  const { stdout } = checked((text) => text.replace(/server.5.*/, ''), ['own.mjs', '--fuzz', '3']);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(
    'A quorum was 3 of 4 voters (1, 2, 3, 4) · The failure goes away without the step { at: 2s, kill:',
  );
});
