/** Debian's ZooKeeper with other properties than the model has, which stands for a changed build. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { folderWith } from '../../../../cli/terminal.ts';
import { javac } from '../../../java.ts';
import { played } from './played.ts';
import { oneIn } from '../../../../support/amount.ts';

const story = (head: string, ...steps: readonly string[]): string =>
  `zablab: 3\n${head}\nsteps:\n${['at: 0s, start: all', ...steps].map((step) => `  - { ${step} }\n`).join('')}`;

const write = (at: string, path: string): string =>
  `at: ${at}, write: { path: ${path}, value: '1', through: 3, session: kept }`;

const folder = folderWith({
  'power.yaml': story(
    'ensemble: { servers: 3, tickTime: 500 }\ndisk: { sync: 100ms }\nuntil: 6s',
    write('2s', '/x'),
    'at: 3s, powerOff: all, unsynced: lost, for: 500ms',
  ),
  // The folder of a server has its id as its name.
  'OnlyOne.java': `public class OnlyOne { public static void premain(String words) {
    String[] parts = words.split(":");
    if (System.getProperty("user.dir").endsWith("/" + parts[0])) System.setProperty("zookeeper." + parts[1], parts[2]); } }`,
  manifest: 'Premain-Class: OnlyOne\n',
  // Server 1 has not noticed yet that its leader is gone.
  'stale.yaml': story(
    'ensemble: { servers: 3 }\nuntil: 3s',
    'at: 1s, powerOff: [2, 3], for: 200ms',
    write('2.5s', '/a'),
  ),
  'minority.yaml': story('ensemble: { servers: 5 }\nuntil: 3s', 'at: 1s, powerOff: [2, 3, 4], for: 200ms'),
  'later-pause.yaml': story(
    'ensemble: { servers: 3 }\nuntil: 3s',
    write('2s', '/x'),
    'at: 2.05s, pause: 3, for: 500ms',
  ),
  'idle.yaml': story('ensemble: { servers: 3 }\nuntil: 1s'),
  'paused.yaml': story('ensemble: { servers: 3 }\nuntil: 2s', 'at: 50ms, pause: all', write('1s', '/x')),
  // Server 1 comes back with the epochs -1.
  'untrusted.yaml': story(
    'ensemble: { servers: 3, tickTime: 500, dbAutocreate: false }\nuntil: 3s',
    write('1s', '/x'),
    'at: 1.5s, kill: 1',
    'at: 1.6s, loseDisk: 1',
    'at: 1.7s, repairDisk: 1',
    'at: 1.8s, start: 1',
  ),
  // The snapshot is larger than a file of the player's log, and the leader has no committed log after its restart.
  'large.yaml': story(
    "ensemble: { servers: [{ id: 1, zxid: '1.499' }, { id: 2, zxid: '1.499' }, { id: 3, zxid: '1.499' }], tickTime: 500, snapshotSizeFactor: 1 }\nuntil: 6s",
    write('1s', '/x'),
    'at: 1.5s, kill: 1',
    'at: 1.6s, restart: [2, 3]',
    write('2.5s', '/y'),
    'at: 3s, restart: [2, 3]',
    write('4s', '/z'),
    'at: 5s, start: 1',
  ),
  // Servers 1 and 2 begin logs that stay empty, and then fail to read them again and again.
  'loop.yaml': story(
    'ensemble: { servers: 3 }\nuntil: 3s',
    'at: 1s, fillDisk: [1, 2], for: 100ms',
    write('1001ms', '/x'),
  ),
  'promoted.yaml': story(
    'ensemble: { servers: 4, observers: [4], reconfigEnabled: true, tickTime: 500 }\nuntil: 4s',
    'at: 1s, reconfig: { add: [4], through: 3 }',
  ),
});
afterAll(() => folder.remove());

async function withProperties(name: string, properties: readonly string[], ...words: readonly string[]) {
  const options = properties.map((property) => `--java=-Dzookeeper.${property}`);
  const { code, stories } = await played([name, ...options, ...words], folder.path);
  return { code, ...stories[0], harms: stories[0]?.harms.map((harm) => harm.name) };
}

it('a build that never syncs its log differs, loses the write, and gets a report', async () => {
  expect(await withProperties('power.yaml', ['forceSync=no'], '--out', 'out')).toMatchObject({
    code: 1,
    difference: { about: 'sync', field: 'log' },
    harms: ['lost-write'],
  });
  expect(readFileSync(join(folder.path, 'out/power/README.md'), 'utf8')).toMatch(
    /the model: log up to 0x100000001\n[^]*\/x = 1 was answered and is gone[^]*set \/x = 1[^]*\/x = 1 written[^]*loses power[^]*--java=-Dzookeeper.forceSync=no/,
  );
});

it('a harm that only the real servers have is a difference', async () => {
  const properties = ['enforce.auth.enabled=true', 'enforce.auth.schemes=digest'];
  expect(await withProperties('idle.yaml', properties)).toMatchObject({
    code: 1,
    difference: { about: 'harm', field: 'outage' },
    error: expect.stringContaining('authentication scheme') as unknown,
  });
});

/** @returns An option with which only this server has a property. */
function onlyOn(server: number, key: string, value: string): string {
  const agent = join(folder.path, 'agent.jar');
  if (!existsSync(agent)) {
    javac(join(folder.path, 'OnlyOne.java'));
    execFileSync('jar', ['cfm', agent, 'manifest', 'OnlyOne.class'], { cwd: folder.path });
  }
  return `--java=-javaagent:${agent}=${server}:${key}:${value}`;
}

const closingOne = (): string => onlyOn(1, 'enforce.auth.enabled', 'true');

// A delay of a thread can put off a sync or a reply, but none of these is a race.
it.each([
  ['one follower never syncs', 'one-write', 'sync', () => [onlyOn(1, 'forceSync', 'no')]],
  ['the leader never syncs', 'power.yaml', 'sync', () => [onlyOn(3, 'forceSync', 'no')]],
  ['no server syncs before a pause', 'later-pause.yaml', 'sync', () => ['--java=-Dzookeeper.forceSync=no']],
  ['no server syncs', 'one-write', 'sync', () => ['--java=-Dzookeeper.forceSync=no']],
  [
    'a server refuses its client',
    'power.yaml',
    'packet',
    () => [onlyOn(3, 'enforce.auth.enabled', 'true'), '--java=-Dzookeeper.enforce.auth.schemes=digest'],
  ],
])('real servers differ if %s', async (_, name, about, options) => {
  expect(await withProperties(name, [], ...options())).toMatchObject({
    code: 1,
    answer: 'differs',
    difference: { about },
    race: null,
  });
});

it('a server that opens no session at the end is a difference', async () => {
  expect(await withProperties('idle.yaml', ['enforce.auth.schemes=digest'], closingOne())).toMatchObject({
    code: 1,
    difference: { about: 'session', server: 1 },
  });
});

it.each(
  oneIn(4, [
    ['paused.yaml', 3],
    ['promoted.yaml', 0],
    ['power.yaml', 0],
    ['stale.yaml', 0],
    ['minority.yaml', 0],
    ['untrusted.yaml', 0],
    ['large.yaml', 0],
  ]),
)('the unchanged build ends %s with %i', async (name, code) => {
  expect(await withProperties(name, [])).toMatchObject({ code, difference: null });
});

it('a change that does not touch the bug leaves its harm', async () => {
  expect(await withProperties('restart-forgets-pending', ['forceSnapshotSync=true'])).toMatchObject({
    code: 1,
    difference: { recorded: 'SNAP 0.0' },
    harmVerdict: 'present',
  });
});

it('a harm has no verdict if a step waits for a packet that never comes', async () => {
  const found = await withProperties('ack-outlives-log', ['forceSnapshotSync=true']);
  expect(found).toMatchObject({ code: 1, harmVerdict: 'unknown', harms: [] });
});

it('a build that syncs has rid a story of the harm of forceSync=no', async () => {
  const found = await withProperties('force-sync-off', ['forceSync=yes'], '--summary', 'gone.md');
  expect(found).toMatchObject({ code: 1, harmVerdict: 'gone', harms: [] });
  expect(readFileSync(join(folder.path, 'gone.md'), 'utf8')).toMatch(/The harm is gone: .* no lost-write/);
});

it('but not if a server cannot be read', async () => {
  const found = await withProperties(
    'force-sync-off',
    ['forceSync=yes', 'enforce.auth.schemes=digest'],
    closingOne(),
  );
  expect(found).toMatchObject({ code: 1, harmVerdict: 'unknown', harms: [] });
});

it('an outage is judged with the servers that were in a loop', async () => {
  const [found] = (await played(['loop.yaml'], folder.path)).stories;
  expect(found?.helps.filter(({ kind }) => kind === 'spinEnded')).toHaveLength(2);
  expect(found?.harms).toMatchObject([{ name: 'outage', servers: [1, 2, 3] }]);
});

it('names a race', async () => {
  const { code, stories } = await played(['zookeeper-3104', '--set', 'variants=']);
  expect([code, stories[0]?.race?.thread]).toEqual([3, 'LearnerHandler']);
});
