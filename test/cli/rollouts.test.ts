/** A roll works as the user's tool does, and has no verdict on what is not simulated. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readStory, resolveScenario, runScenario } from '../../api/index.ts';
import { changedKeys } from '../../scenarios/story/resolve/changedKeys.ts';
import { passingRounds } from '../../search/fewest/rounds.ts';
import { folderWith, zablab } from './terminal.ts';

const folder = folderWith({});
afterAll(() => folder.remove());

const storyOf = (ensemble: string, steps: readonly string[], more = ''): string =>
  `zablab: 3\nensemble: { ${ensemble} }\nsteps:\n${['at: 0s, start: all', ...steps].map((step) => `  - { ${step} }\n`).join('')}${more}\n`;

async function typed(command: string, story: string) {
  writeFileSync(join(folder.path, 's.yaml'), story);
  const [verb = '', ...rest] = command.split(' ');
  const { code, out, err } = await zablab([verb, 's.yaml', ...rest], {
    directory: folder.path,
    columns: 400,
  });
  return { code, text: out + err };
}

const verdictOf = (story: string) => runScenario(resolveScenario(readStory(story).scenario)).verdict;
const LIMIT = 'expect: [{ outage: { atMost: 15s } }]';

it.each([
  ['serving', 'passed'],
  ['srvr', 'passed'],
  ['ruok', 'passed'],
  ['port', 'failed'],
  ['none', 'failed'],
])('servers that load their data for 30 s, with gate: %s', (gate, verdict) => {
  expect(verdictOf(storyOf('servers: 3', [`at: 5s, roll: all, startup: 30s, gate: ${gate}`], LIMIT))).toBe(
    verdict,
  );
});

it.each([
  ['startup: 30s', /assumes order: by id and gate: serving; the pass depends on that health check/],
  ['order: highest first, gate: srvr', /assumes order: highest first and gate: srvr\n/],
])('the pass of a roll with %s says what it assumes', async (keys, line) => {
  const { code, text } = await typed('run', storyOf('servers: 3', [`at: 5s, roll: all, ${keys}`], LIMIT));
  expect([code, text]).toEqual([0, expect.stringMatching(line)]);
});

it.each([
  [
    'leaderServes: false',
    'srvr',
    '3 answers "not currently serving requests", as a leader with leaderServes=no',
  ],
  ['startup: 60s', 'ruok', '1, 2 and 3 are still loading data'],
])('with %s, a wait with gate: %s says what the port answers', async (setting, gate, found) => {
  const wait = `at: 5s, waitFor: all, gate: ${gate}, atMost: 30s`;
  const { code, text } = await typed('run', storyOf(`servers: 3, release: 3.8.0, ${setting}`, [wait]));
  expect([code, text.replaceAll(/\s+/g, ' ')]).toEqual([1, expect.stringContaining(`found: ${found}`)]);
  expect(text).not.toContain('no write can succeed through');
});

it('a roll that does not look at the servers does not say that they start', async () => {
  const { text } = await typed('run --long', storyOf('servers: 3', ['at: 5s, roll: all, gate: port']));
  expect(text).toMatch(/5\.000 s +The procedure goes on: no health check is made/);
});

const fileWith = (more: string, third = 'c'): string =>
  JSON.stringify(
    `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\n${['a', 'b', third].map((host, at) => `server.${at + 1}=${host}:2888:3888\n`).join('')}${more}`,
  );

it.each([
  ['4lw.commands.whitelist=srvr, ruok', '3.9.5', 'passed'],
  ['4lw.commands.whitelist=*', '3.9.5', 'passed'],
  ['4lw.commands.whitelist=srvr, mntr', '3.9.5', 'failed'],
  ['', '3.9.5', 'failed'],
  ['', '3.4.14', 'passed'],
])('a wait for ruok, after a restart with "%s" on %s, has %s', (line, release, verdict) => {
  const ensemble = `zooCfg: ${fileWith('4lw.commands.whitelist=ruok')}, release: ${release}`;
  const steps = [`at: 5s, restart: 1, zooCfg: ${fileWith(line)}`, 'then: 0s, waitFor: all, gate: ruok'];
  expect(verdictOf(storyOf(ensemble, steps))).toBe(verdict);
});

it.each([
  ['srvr,ruok', 0],
  ['srvr', 1],
])('a roll with gate: ruok, whose file has the whitelist %s, exits with %i', async (words, exit) => {
  writeFileSync(
    join(folder.path, 'words.cfg'),
    JSON.parse(fileWith(`4lw.commands.whitelist=${words}`)) as string,
  );
  const story = storyOf('zooCfgFile: words.cfg', ['at: 5s, roll: all, gate: ruok']);
  expect((await typed('run', story)).code).toBe(exit);
});

it.each([
  ['', 'noVerdict'],
  ['notSimulated: [server.3]', 'passed'],
])('a roll that gives a server another host, with "%s": %s', (more, verdict) => {
  const roll = `at: 5s, roll: all, zooCfg: ${fileWith('', 'new')}`;
  expect(verdictOf(storyOf(`zooCfg: ${fileWith('')}`, [roll], more))).toBe(verdict);
});

const DOWN_FOR_A_MINUTE = 'at: 5s, kill: 1, for: 60s';
const STATEFUL_SET = 'at: 10s, roll: all, order: highest first, for: 20s';

it.each([
  ['gate: srvr', 1, 'passes if the roll has waitForAll: true'],
  ['gate: srvr, waitForAll: true', 0, 'gate: srvr for all servers\n'],
  ['gate: none, waitForAll: true', 0, 'gate: none for all servers\n'],
])('while a server is down, a roll with %s exits with %i', async (keys, exit, line) => {
  const story = storyOf('servers: 3, release: 3.9.5', [DOWN_FOR_A_MINUTE, `${STATEFUL_SET}, ${keys}`], LIMIT);
  const { code, text } = await typed('run', story);
  expect([code, text]).toEqual([exit, expect.stringContaining(line)]);
});

it.each([
  ['has stopped for good', 'at: 5s, kill: 1', 'failed'],
  ['has stopped by its role', 'at: 5s, kill: a follower', 'failed'],
  ['has dropped from the list', 'at: 5s, roll: all, members: [1, 2, 3, 4]', 'passed'],
])('a roll that waits for all, after a step %s a server', (_what, step, verdict) => {
  const roll = 'then: 5s, roll: all, gate: ruok, waitForAll: true, atMost: 20s';
  expect(verdictOf(storyOf('servers: 5, spare: [6]', [step, roll]))).toBe(verdict);
});

it.each([
  ['order: highest first', '-2 -1 +6 +7 -5 -4 -3'],
  ['addFirst: true', '+6 +7 -1 -2 -3 -4 -5'],
])('a roll with %s takes the servers in its order', (keys, order) => {
  const { steps } = readStory(
    storyOf('servers: 5', [`at: 5s, roll: all, members: [3, 4, 5, 6, 7], ${keys}`]),
  ).scenario;
  const taken = steps
    .slice(1)
    .flatMap((step) =>
      'kill' in step ? `-${String(step.kill)}` : 'start' in step ? `+${String(step.start)}` : [],
    );
  expect(taken.join(' ')).toBe(order);
});

it('a roll that stops before a split brain says not to go on', async () => {
  const members = 'members: [1, 2, 3, 4, 5, 6]';
  const steps = [
    `at: 10s, start: [4, 5, 6], ${members}, apart: 5s`,
    `then: 30s, roll: [1, 2, 3], ${members}`,
  ];
  const { code, text } = await typed('run', storyOf('servers: 3, spare: [4, 5, 6], release: 3.4.14', steps));
  expect([code, text]).toEqual([1, expect.stringContaining('Do not go on without waiting')]);
});

it.each([
  ['is added again', ['at: 2s, reconfig: { remove: [3] }', 'then: 2s, reconfig: { add: [3] }'], 'failed'],
  [
    'stays a member, since its removal fails',
    ['at: 2s, reconfig: { remove: [3], version: "1" }, optional: true'],
    'failed',
  ],
  ['is removed', ['at: 2s, reconfig: { remove: [3] }'], 'passed'],
])('a wait for all, while a server is cut off that %s', (_, steps, verdict) => {
  const cut = ['then: 2s, partition: [[1, 2], [3]]', 'then: 20s, waitFor: all, atMost: 5s'];
  expect(verdictOf(storyOf('servers: 3', [...steps, ...cut]))).toBe(verdict);
});

it('a lone voter can get an observer', () => {
  expect(
    verdictOf(
      storyOf('servers: 1, spare: [2]', [
        'at: 2s, reconfig: { add: [2], observers: [2] }',
        'then: 2s, start: 2',
      ]),
    ),
  ).toBe('passed');
});

it.each([
  ['', 'multiAddress.enabled=true', ['multiAddress.enabled']],
  ['', 'dataLogDir=/log', ['dataLogDir']],
  ['ssl.quorum.keyStore.location=/a', 'ssl.quorum.keyStore.location=/b', ['ssl.quorum.keyStore.location']],
  ['portUnification=true', '', ['portUnification']],
  [
    '',
    'metricsProvider.className=org.apache.zookeeper.metrics.PrometheusMetricsProvider',
    ['metricsProvider.className'],
  ],
  ['', 'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider', []],
  ['', 'keyOfNextRelease=1', ['keyOfNextRelease']],
  ['sslQuorum=true', 'sslQuorum=True\ntickTime=1000', []],
  ['', 'sslQuorum=false\ndataLogDir=/data/', []],
  [
    'autopurge.purgeInterval=1',
    '4lw.commands.whitelist=*\nmetricsProvider.httpPort=7000\naudit.enable=true',
    [],
  ],
])('from "%s" to "%s", these keys are not simulated: %j', (before, after, keys) => {
  expect(changedKeys({ zooCfg: `dataDir=/data\n${before}` }, { zooCfg: `dataDir=/data\n${after}` })).toEqual(
    keys,
  );
});

it('the command and the library give such a change no verdict, until the story lists its key', async () => {
  const file = (more = ''): string =>
    `zooCfg: "tickTime=200\\ninitLimit=5\\nsyncLimit=2\\ndataDir=/d\\nclientPort=2181\\n${[1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\\n`).join('')}${more}"`;
  const story = storyOf(file(), [`at: 2s, roll: all, ${file('dataLogDir=/log')}`]);
  expect(verdictOf(story)).toBe('noVerdict');
  const open = await typed('run', story);
  expect([open.code, open.text]).toEqual([3, expect.stringContaining('changes dataLogDir')]);
  const listed = await typed('run', `${story}notSimulated: [dataLog*]`);
  expect([listed.code, listed.text]).toEqual([0, expect.stringContaining('dataLogDir was not simulated')]);
});

it.each([
  ['apart: 25s', { gapUs: 30_000_000, isLeaderLast: false }],
  ['order: highest first', { gapUs: 10_000_000, isLeaderLast: true }],
])('rounds are tried with the gaps and the order of a roll with %s', (keys, rounds) => {
  const { scenario } = readStory(
    storyOf('servers: 3', [`at: 5s, roll: all, members: [1, 2, 3, 4, 5], ${keys}`]),
  );
  expect(passingRounds(scenario)).toMatchObject(rounds);
});

it.each([
  [
    'ZOOKEEPER-1653',
    'release: 3.9.5',
    [
      'at: 2s, write: { path: /x, value: 1 }',
      'at: 5s, kill: 1',
      'at: 6s, loseDisk: 1',
      'at: 8s, start: 1',
      'after: snapshotTaken by 1 with reason newLeader, kill: 1, for: 2s',
    ],
  ],
  [
    'ZOOKEEPER-3991',
    'release: 3.6.2, electionPortBindRetry: 0',
    ['at: 5s, kill: 2', 'at: 6s, loseName: 2, for: 8s', 'at: 7s, start: 2'],
  ],
])('run names %s, which keeps a healthy server out', async (bug, ensemble, steps) => {
  const { text } = await typed('run', storyOf(`servers: 3, ${ensemble}`, steps, 'until: 60s'));
  expect(text).toMatch(new RegExp(`known bug +${bug}`));
});

it('no bug is named for a server that is cut off', async () => {
  const { text } = await typed(
    'run',
    storyOf('servers: 3, release: 3.6.2', ['at: 5s, partition: [[1], [2, 3]]'], 'until: 60s'),
  );
  expect(text).not.toMatch(/^known bug/m);
});

it.each([
  ['servers: 3', 'startup: 30s, gate: port', 'passes if the roll has gate: srvr'],
  [
    'servers: 5, reconfigEnabled: true',
    'members: [1, 2, 3, 4], atMost: 9s',
    'Only a reconfig changes the members',
  ],
])('a roll of %s with %s is told what it lacks', async (ensemble, keys, line) => {
  const { code, text } = await typed('run', storyOf(ensemble, [`at: 5s, roll: all, ${keys}`], LIMIT));
  expect([code, text]).toEqual([1, expect.stringContaining(line)]);
});

it.each([
  ['zk1', '', 'passed'],
  ['other', '', 'noVerdict'],
  ['other', 'notSimulated: [server.1]', 'passed'],
])('a reconfig that gives server 1 the host %s, with "%s": %s', (host, more, verdict) => {
  const servers = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888;2181`);
  const lines = [
    'tickTime=200',
    'initLimit=10',
    'syncLimit=5',
    'dataDir=/d',
    'reconfigEnabled=true',
    ...servers,
  ];
  const step = `at: 2s, reconfig: { add: ['server.1=${host}:2888:3888;2182'] }`;
  expect(verdictOf(storyOf(`zooCfg: ${JSON.stringify(lines.join('\n'))}`, [step], more))).toBe(verdict);
});

it('a roll that allows ruok cannot wait for all servers to answer it', async () => {
  writeFileSync(join(folder.path, 'before.cfg'), JSON.parse(fileWith('')) as string);
  writeFileSync(
    join(folder.path, 'after.cfg'),
    JSON.parse(fileWith('4lw.commands.whitelist=ruok')) as string,
  );
  const roll = 'at: 5s, roll: all, gate: ruok, waitForAll: true, zooCfgFile: after.cfg';
  const { code, text } = await typed('check --no-built-in', storyOf('zooCfgFile: before.cfg', [roll]));
  expect([code, text]).toEqual([1, expect.stringContaining('its old zoo.cfg does not allow that word')]);
});

it.each([
  ['clientPort=2181', 'clientPort=2182', ['clientPort']],
  ['server.1=a:1:2;2181', 'server.1=a:1:2;0.0.0.0:2182', ['clientPort']],
  ['clientPort=2181\nserver.1=a:1:2', 'server.1=a:1:2;2181', []],
])('a rollout from %j to %j changes %j', (before, after, keys) => {
  expect(changedKeys({ zooCfg: before }, { zooCfg: after })).toEqual(keys);
});

it.each([
  ['1\r\n', 0, '✓'],
  ['\uFEFF1\r\n', 1, 'byte order mark'],
])('a myid that is saved as %j exits with %i', async (myid, exit, text) => {
  const server = folderWith({ 'zoo.cfg': JSON.parse(fileWith('')) as string, myid });
  const { code, out } = await zablab(['check', 'zoo.cfg', '--no-built-in'], {
    directory: server.path,
    columns: 400,
  });
  server.remove();
  expect([code, out]).toEqual([exit, expect.stringContaining(text)]);
});
