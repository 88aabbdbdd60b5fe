/** The examples of docs/serve.md in other languages pass, with the clients that Debian has. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { binary } from '../cli/terminal.ts';
import { codeOf } from '../docs/codeOf.ts';

const JARS = '/usr/share/java/*';

interface Example {
  readonly language: string;
  readonly file: string;
  /** Installs what it needs. */
  readonly packages: string;
  readonly commands: readonly (readonly string[])[];
  readonly env?: NodeJS.ProcessEnv;
  /** How the code differs with Debian's client. */
  readonly adapted?: (code: string) => string;
}

const examples: readonly Example[] = [
  {
    language: 'python',
    file: 'test_crash.py',
    packages: 'python3-kazoo python3-pytest',
    // Another Python may come first on the path.
    commands: [['/usr/bin/python3', '-m', 'pytest', '-p', 'no:cacheprovider', 'test_crash.py']],
  },
  {
    language: 'java',
    file: 'CrashTest.java',
    packages: 'default-jdk-headless libcurator-framework-java junit5',
    commands: [
      ['javac', '-cp', JARS, 'CrashTest.java'],
      ['java', '-cp', `.:${JARS}`, 'org.junit.platform.console.ConsoleLauncher', '-c', 'CrashTest'],
    ],
  },
  {
    language: 'go',
    file: 'locks_test.go',
    packages: 'golang-go golang-github-samuel-go-zookeeper-dev',
    commands: [['go', 'test', 'locks_test.go']],
    env: { GO111MODULE: 'off', GOPATH: '/usr/share/gocode', GOCACHE: join(tmpdir(), 'zablab-gocache') },
    // Its older name.
    adapted: (code) => code.replace('github.com/go-zookeeper/zk', 'github.com/samuel/go-zookeeper/zk'),
  },
];

/** A project that has zablab installed. */
let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'zablab-clients-'));
  mkdirSync(join(folder, 'node_modules/.bin'), { recursive: true });
  symlinkSync(binary, join(folder, 'node_modules/.bin/zablab'));
  writeFileSync(join(folder, 'package.json'), '{}');
});
afterAll(() => rmSync(folder, { recursive: true }));

it.each(examples)('the example in $language passes', (example) => {
  const { language, file, packages, commands, env = {}, adapted = (code) => code } = example;
  writeFileSync(join(folder, file), adapted(codeOf('docs/serve.md', language)));
  for (const [command = '', ...words] of commands) {
    const run = spawnSync(command, words, {
      cwd: folder,
      env: { ...process.env, ...env },
      encoding: 'utf8',
      timeout: 120_000,
    });
    const output = `${run.error?.message ?? ''}${run.stdout}${run.stderr}`;
    expect(run.status, `${output}\nThis needs: apt-get install ${packages}`).toBe(0);
  }
});
