/** The fixtures and their examples pass, with the clients that Debian has. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { binary, repository } from '../cli/terminal.ts';
import { QUICK_JAVA } from './java.ts';

const JARS = '/usr/share/java/*';
const env = {
  ...process.env,
  ZABLAB: undefined,
  ZOOKEEPER: undefined,
  GO111MODULE: 'off',
  GOPATH: '/usr/share/gocode',
  GOCACHE: join(tmpdir(), 'zablab-gocache'),
};

const fixtures = [
  {
    name: 'pytest',
    packages: 'python3-kazoo python3-pytest',
    // Another Python may come first on the path.
    commands: [['/usr/bin/python3', '-m', 'pytest', '-W', 'error::pytest.PytestUnknownMarkWarning']],
    processes: ['serve --port 0', 'serve --port 0 --servers 1'],
  },
  {
    name: 'junit',
    packages: 'default-jdk-headless libcurator-framework-java junit5',
    commands: [
      ['javac', ...QUICK_JAVA.map((option) => `-J${option}`), '-cp', JARS, 'Zablab.java', 'ExampleTest.java'],
      [
        'java',
        ...QUICK_JAVA,
        '-cp',
        `.:${JARS}`,
        'org.junit.platform.console.ConsoleLauncher',
        '-c',
        'ExampleTest',
      ],
    ],
    processes: ['serve --port 0'],
  },
  {
    name: 'go',
    packages: 'golang-go golang-github-samuel-go-zookeeper-dev',
    commands: [['go', 'test', '-count=1', 'zablab_test.go', 'example_test.go']],
    processes: ['serve --port 0'],
  },
];

/** A project whose zablab notes each start. */
let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'zablab-clients-'));
  cpSync(join(repository, 'fixtures'), folder, { recursive: true });
  mkdirSync(join(folder, 'node_modules/.bin'), { recursive: true });
  const script = `#!/bin/sh\necho "$@" >> starts.txt\nexec "${process.execPath}" "${binary}" "$@"\n`;
  writeFileSync(join(folder, 'node_modules/.bin/zablab'), script, { mode: 0o755 });
  // Debian has the Go client under its older name.
  const example = join(folder, 'go/example_test.go');
  writeFileSync(example, readFileSync(example, 'utf8').replace('go-zookeeper/zk', 'samuel/go-zookeeper/zk'));
});
afterAll(() => rmSync(folder, { recursive: true }));

describe.each(fixtures)('the fixture for $name', ({ name, packages, commands, processes }) => {
  const run = ([command = '', ...words]: readonly string[], more = {}) => {
    const options = {
      cwd: join(folder, name),
      env: { ...env, ...more },
      encoding: 'utf8',
      timeout: 600_000,
    } as const;
    const { status, error, stdout, stderr } = spawnSync(command, words, options);
    return { status, output: `${error?.message ?? ''}${stdout}${stderr}` };
  };

  it('runs its example, with one process for each set of options', () => {
    for (const command of commands) {
      const { status, output } = run(command);
      expect(status, `${output}\nThis needs: apt-get install ${packages}`).toBe(0);
    }
    expect(
      readFileSync(join(folder, name, 'starts.txt'), 'utf8')
        .trim()
        .split('\n'),
    ).toEqual(processes);
  });

  it('fails a test during which the servers violate a property', () => {
    const buggy = join(folder, 'buggy');
    writeFileSync(
      buggy,
      `#!/bin/sh\nexec "${process.execPath}" "${binary}" "$@" --set variants=ack-before-sync\n`,
      { mode: 0o755 },
    );
    const { status, output } = run(commands.at(-1) ?? [], { ZABLAB: buggy });
    expect(status).not.toBe(0);
    expect(output).toContain('zablab: failed: "proposals are synced before their ACK" is violated');
  });

  it('fails a test that has no verdict', () => {
    const story =
      'zablab: 3\nensemble: { servers: 3 }\nsteps: [{ at: 0s, start: all }, { at: 9h, pause: 1 }]\n';
    writeFileSync(join(folder, 'late.yaml'), story);
    const late = join(folder, 'late');
    const script = `#!/bin/sh\nexec "${process.execPath}" "${binary}" serve --port 0 "${join(folder, 'late.yaml')}"\n`;
    writeFileSync(late, script, { mode: 0o755 });
    const { status, output } = run(commands.at(-1) ?? [], { ZABLAB: late });
    expect(status).not.toBe(0);
    expect(output).toMatch(/zablab: no verdict: .*never happened/);
  });

  it('resets the ensemble of fuzz --exec, and sends it verbs', () => {
    const command = (commands.at(-1) ?? []).map((word) => `'${word}'`).join(' ');
    const { status, output } = run([
      process.execPath,
      binary,
      'fuzz',
      '--exec',
      command,
      '--do',
      'lag all 1ms',
    ]);
    expect(status, output).toBe(0);
  });

  it('says so if zablab is not installed', () => {
    const { status, output } = run(commands.at(-1) ?? [], { ZABLAB: join(folder, 'nothing') });
    expect(status).not.toBe(0);
    expect(output).toContain('zablab is not installed: not found in ZABLAB=');
  });
});
