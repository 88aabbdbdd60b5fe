/** The bad commits of the guide "Run in CI", in its example. `install.test.ts` runs the whole job on the good one. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

const EXAMPLE = 'docs/examples/team';
const guide = readFileSync('docs/guides/ci.md', 'utf8');

function checked(commit: (zooCfg: string) => string) {
  const cwd = mkdtempSync(join(tmpdir(), 'team-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  cpSync(EXAMPLE, cwd, { recursive: true });
  const file = join(cwd, 'conf/zoo.cfg');
  writeFileSync(file, commit(readFileSync(file, 'utf8')));
  const words = [resolve('dist/bin/main.js'), 'check', 'checks', '--no-built-in'];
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
