/** `conform --real` as a command: its reports, what it keeps, and that it leaves nothing behind. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { binary, folderWith, repository, zablab } from '../../../../cli/terminal.ts';
import { DEBIAN, played, quickStart } from './played.ts';

const folder = folderWith({ 'zookeeper.tar.gz': '', 'pom.xml': '' });
afterAll(() => folder.remove());
const textOf = (path: string): string => readFileSync(join(folder.path, path), 'utf8');

it('shim.c compiles without a warning', () => {
  const words = [
    '-Wall',
    '-Wextra',
    '-Werror',
    '-O2',
    '-shared',
    '-fPIC',
    '-o',
    join(folder.path, 'shim.so'),
  ];
  const { status, stderr } = spawnSync('cc', [...words, join(repository, 'cli/real/shim.c')], {
    encoding: 'utf8',
  });
  expect([status, stderr]).toEqual([0, '']);
});

it('keeps the story, the packets, the logs and the disks, and writes JUnit', async () => {
  const { code, stories } = await played(
    ['one-write', 'rolling-upgrade', '--out', 'kept', '--junit', 'j.xml'],
    folder.path,
  );
  expect([code, ...stories.map(({ answer }) => answer)]).toEqual([3, 'agrees', 'unplayed']);
  expect(textOf('kept/one-write/packets.txt')).toMatch(/real +3→1 PROPOSAL 1\.2 create/);
  expect(textOf('kept/one-write/3/zookeeper.log')).toContain('Have quorum of supporters');
  expect(textOf('kept/one-write/story.yaml')).toContain('3.8.0');
  expect(textOf('kept/one-write/README.md')).toMatch(
    /Java \d+[^]*agrees in[^]*3 starts[^]*zablab conform story\.yaml --real \/usr/,
  );
  expect(textOf('j.xml')).toMatch(/agrees in \d+ votes[^]*different releases/);
  const disks = await zablab(['diagnose', '1', '2', '3', '--release', '3.8.0'], {
    directory: join(folder.path, 'kept/one-write'),
  });
  expect(disks.code).toBe(0);
});

it.each([
  ['Java', { PATH: '/nowhere' }, DEBIAN, 'needs Java'],
  ['a compiler', { ...process.env, CC: '/nowhere/cc' }, DEBIAN, 'needs a C compiler'],
  ['ZooKeeper', process.env, 'pom.xml', 'pass the folder of an installation'],
  ['an unpacked archive', process.env, 'zookeeper.tar.gz', 'unpack it'],
  ['a built source tree', process.env, '.', 'no ZooKeeper was found in .: build it'],
  // It compiles to an object file, which cannot be loaded.
  ['a library that loads', { ...process.env, CC: 'cc -c' }, DEBIAN, 'cannot load a library'],
  ['clocks that obey', { ...process.env, CC: 'cc -Dclock_gettime=other' }, DEBIAN, 'cannot stop the clocks'],
])('without %s, one line says so', async (_, env, real, line) => {
  const { code, out, err } = await zablab(['conform', 'one-write', '--real', real, '--lang', 'en'], {
    directory: folder.path,
    env,
  });
  expect([code, out, err.split('\n')]).toEqual([2, '', [expect.stringContaining(line), '']]);
});

it('a Java that ignores the clocks, and then never starts, gets the same line', async () => {
  const home = join(folder.path, 'stuck');
  const script = `#!/bin/sh
case "$*" in
  *-Xlog*) echo '[1799052498865ms][1473258183599ns] Using Serial'; read never ;;
  *) printf 'java.home = %s\\njava.version = 17\\n' "$JAVA_HOME" >&2; echo 3.8.0 ;;
esac`;
  mkdirSync(join(home, 'bin'), { recursive: true });
  writeFileSync(join(home, 'bin/java'), script, { mode: 0o755 });
  const { code, err } = await zablab(['conform', 'one-write', '--real', DEBIAN, '--lang', 'en'], {
    directory: folder.path,
    env: { ...process.env, JAVA_HOME: home },
  });
  expect([code, err]).toEqual([2, expect.stringContaining('cannot stop the clocks of Java 17')]);
});

const processesIn = (path: string): readonly string[] =>
  readdirSync('/proc').filter((id) => {
    try {
      return readlinkSync(`/proc/${id}/cwd`).startsWith(`${path}/`);
    } catch {
      return false;
    }
  });

it.each(['SIGINT', 'SIGKILL'] as const)('no server outlives %s', async (signal) => {
  const temporary = join(folder.path, signal);
  mkdirSync(temporary);
  const child = spawn(
    process.execPath,
    [binary, 'conform', 'five-elections', 'fresh-five', '--real', DEBIAN, '--junit', `${signal}.xml`],
    {
      cwd: folder.path,
      env: { ...process.env, TMPDIR: temporary, NODE_DISABLE_COMPILE_CACHE: '1' },
      stdio: 'ignore',
    },
  );
  const exited = once(child, 'exit');
  await expect.poll(() => processesIn(temporary).length).toBeGreaterThan(2);
  child.kill(signal);
  const [code] = (await exited) as [number | null];
  await expect.poll(() => processesIn(temporary)).toEqual([]);
  expect(existsSync(join(folder.path, `${signal}.xml`))).toBe(signal === 'SIGINT');
  expect([code, readdirSync(temporary).length]).toEqual(signal === 'SIGINT' ? [130, 0] : [null, 1]);
});

it('Ctrl-C keeps the results so far', async () => {
  const words = ['conform', 'one-write', 'five-elections', '--real', DEBIAN, '--json', '--lang', 'en'];
  const child = spawn(process.execPath, [binary, ...words], { stdio: ['ignore', 'pipe', 'pipe'] });
  let out = '';
  child.stdout.on('data', (text) => (out += String(text)));
  child.stderr.on('data', (text) => String(text).includes('agrees in') && child.kill('SIGINT'));
  const [code] = (await once(child, 'close')) as [number];
  expect([code, JSON.parse(out)]).toMatchObject([
    130,
    { interrupted: true, stories: [{ answer: 'agrees' }] },
  ]);
});

it('no folder outlives a Ctrl-C that is held down', async () => {
  const temporary = join(folder.path, 'held');
  mkdirSync(temporary);
  const env = { ...process.env, TMPDIR: temporary, NODE_DISABLE_COMPILE_CACHE: '1' };
  const child = spawn(process.execPath, [binary, 'conform', 'five-elections', '--real', DEBIAN], {
    env,
    stdio: 'ignore',
  });
  const exited = once(child, 'exit');
  await expect.poll(() => processesIn(temporary).length).toBeGreaterThan(2);
  const held = setInterval(() => child.kill('SIGINT'), 2);
  await exited.finally(() => clearInterval(held));
  expect(readdirSync(temporary)).toEqual([]);
});

it.each([
  ['data on the root', '', 'set: { path: /, data: root }', 'agrees in'],
  [
    'a leader that serves no clients',
    ', leaderServes: false',
    "write: { path: /x, value: '1', through: 1 }",
    'log of 2 servers',
  ],
  ['a write with parents', '', "write: { path: /a/b, value: '1' }", 'and the znodes of 3'],
  ['an ACL with an address', '', "create: { path: /a, acl: 'ip:127.0.0.1:cdrwa' }", 'names an IP address'],
  [
    'requests that a follower forwards between its ACKs',
    '',
    "write: { path: /x, value: '1', count: 400, window: 20, through: 2 }",
    'and the znodes of 3',
  ],
  [
    'a server that lags at the end',
    '',
    "lag: 2, upTo: 3s }\n  - { at: 3s, write: { path: /y, value: '2', through: 3 } }\nuntil: 3.1s\n#",
    'a race in server 2. It differs at 3.100 s in server 2 at the end, in its last zxid',
  ],
  ['a forced expiry', '', 'expire: all', 'an "expire" step'],
])('%s is neither a difference nor a harm', async (_, settings, step, text) => {
  const story = `zablab: 3\nensemble: { servers: 3${settings} }\nsteps:\n  - { at: 0s, start: all }\n  - { at: 2s, ${step} }\n`;
  const own = folderWith({ 'story.yaml': story });
  onTestFinished(() => own.remove());
  const { stories } = await played(['story.yaml'], own.path);
  expect(stories[0]?.text).toContain(text);
  expect(stories[0]?.harms).toEqual([]);
});

it('names the violation of a story that harms no client', async () => {
  const { stories } = await played(['config-write-fails']);
  expect(stories[0]).toMatchObject({
    answer: 'agrees',
    harms: [],
    violated: ['configuration never goes back'],
  });
});

const playedText = async (story: string) => {
  const own = folderWith({ 'story.yaml': `zablab: 3\nnetwork: { latency: 1ms }\n${story}` });
  onTestFinished(() => own.remove());
  const words = ['conform', 'story.yaml', '--real', DEBIAN, await quickStart(), '--lang', 'en'];
  const { code, out } = await zablab(words, { directory: own.path, env: process.env });
  return { code, text: out.replaceAll(/\s+/g, ' ') };
};

it('confirms an outage that begins while the leader writes a configuration', async () => {
  const { code, text } = await playedText(`
ensemble: { servers: 3, spare: [5, 6], reconfigEnabled: true, tickTime: 200, maxNotificationInterval: 400 }
disk: { sync: 10ms }
steps:
  - { at: 0s, start: all }
  - { at: 250ms, restart: [2, 5] }
  - { at: 400ms, reconfig: { add: [5], remove: [2], through: 3, by: 3 } }
  - { at: 450ms, partition: [[3], [1, 2, 5, 6]] }
until: 4s
`);
  expect(text).toContain('no write could succeed');
  expect(code).toBe(0);
});

it('agrees that followers leave a leader whose disk stalls on a configuration', async () => {
  const { code } = await playedText(`
ensemble: { servers: 3, tickTime: 500 }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1.1s, exists: { path: /, through: 3, by: 2 } }
  - { at: 1.5s, slowDisk: 3, latency: 3s, operations: [sync] }
  - { at: 1.5s, reconfig: { remove: [2], through: 3, by: 2 } }
until: 4.4s
`);
  expect(code).toBe(0);
});

it('does not say "no harm" if no znode could be read', async () => {
  const { text } = await playedText(`
ensemble: { servers: 4, tickTime: 500 }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: all }
  - { at: 1s, failDisk: 1, operations: [write], for: 500ms }
  - { at: 1s, reconfig: { remove: [2], through: 4, by: 2 } }
  - { at: 2s, restart: 1 }
  - { at: 2.9s, kill: all }
breaks: [configuration never goes back]
until: 3s
`);
  expect(text).toContain('the harm is not known');
});
