/** `diagnose` says of files and of remedies only what it has checked. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { zablab } from '../../../cli/terminal.ts';

const directory = mkdtempSync(join(tmpdir(), 'zablab-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** @returns The screen, on one line. */
async function diagnosed(files: Readonly<Record<string, unknown>>, ...options: string[]): Promise<string> {
  for (const [name, value] of Object.entries(files))
    writeFileSync(join(directory, name), typeof value === 'string' ? value : JSON.stringify(value, null, 1));
  const { out, err } = await zablab(['diagnose', ...Object.keys(files), ...options], { directory });
  return (out || err).replaceAll(/\s+/g, ' ');
}

const zooCfg = (...more: string[]): string =>
  [
    'tickTime=2000\ninitLimit=10\nsyncLimit=5\nclientPort=2181\nautopurge.purgeInterval=1\ndataDir=/kept/data',
    ...[1, 2, 3].map((id) => `server.${id}=zk-${id - 1}.zk:2888:3888`),
    ...more,
  ].join('\n');

const statefulSet = (replicas: number, env: readonly object[] = [], more: object = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'zk' },
  spec: {
    serviceName: 'zk',
    replicas,
    template: {
      spec: {
        containers: [
          {
            name: 'zk',
            image: 'example/own:1',
            env,
            volumeMounts: [{ name: 'data', mountPath: '/kept' }],
            ...more,
          },
        ],
      },
    },
    volumeClaimTemplates: [{ metadata: { name: 'data' } }],
  },
});

describe('a manifest with an unknown image, beside a zoo.cfg', () => {
  const forceSync = [{ name: 'JVMFLAGS', value: '-Dzookeeper.forceSync=no' }];

  it.each([
    ['all on a volume', statefulSet(3), zooCfg(), /^This configuration is sound .*no answered write is lost/],
    [
      'the log on none',
      statefulSet(3),
      zooCfg('dataLogDir=/log'),
      /dataLogDir \(\/log\) is on no volume.*LOST/,
    ],
    [
      'a relative path',
      statefulSet(3),
      zooCfg('dataLogDir=log'),
      /^It is not known .*where dataLogDir \(log\) is kept/,
    ],
    [
      'a path that leaves the volume',
      statefulSet(3),
      zooCfg('dataLogDir=/kept/../log'),
      /is on no volume.*LOST/,
    ],
    ['too few pods', statefulSet(1), zooCfg(), /3 servers are listed, and only 1 started/],
    ['too many pods', statefulSet(5), zooCfg(), /^It is not known .*containers here is 5/],
    ['an option of Java', statefulSet(3, forceSync), zooCfg(), /forceSync=no: a power failure can lose/],
  ])('%s', async (_, manifest, cfg, said) => {
    expect(await diagnosed({ 'zk.yaml': manifest, 'zoo.cfg': cfg })).toMatch(said);
  });

  it.each([
    ['beyond "java"', { command: ['java', '-Dzookeeper.forceSync=no', 'QuorumPeerMain'] }],
    ['beyond "rm"', { command: ['sh', '-c', 'rm -rf /kept/data; exec zkServer.sh start-foreground'] }],
    ['reads ConfigMap more', { envFrom: [{ configMapRef: { name: 'more' } }] }],
  ])('stays not known: %s', async (why, more) => {
    const said = await diagnosed({ 'zk.yaml': statefulSet(3, [], more), 'zoo.cfg': zooCfg() });
    expect(said).toMatch(new RegExp(`^It is not known .*${why}`));
    expect(said).not.toContain('no answered write is lost');
  });
});

const service = (id: number, volumes: readonly string[]) => ({
  image: 'zookeeper:3.9.3',
  environment: {
    ZOO_MY_ID: id,
    ZOO_SERVERS: [1, 2, 3].map((one) => `server.${one}=zk${one}:2888:3888;2181`).join(' '),
  },
  volumes,
});
const confluent = (id: number) => ({
  image: 'confluentinc/cp-zookeeper:7.5.0',
  environment: {
    ZOOKEEPER_SERVER_ID: id,
    ZOOKEEPER_CLIENT_PORT: 2181,
    ZOOKEEPER_SERVERS: 'zk1:2888:3888;zk2:2888:3888;zk3:2888:3888',
  },
  volumes: [`./${id}:/var/lib/zookeeper`],
});
const below = (folder: string) => [`${folder}/d:/data`, `${folder}/l:/datalog`];

it.each([
  ['(/data) of zk2 and zk3 has no named volume', (id: number) => service(id, id === 1 ? below('.') : [])],
  ['(/datalog) of zk1, zk2 and zk3 has no named volume', (id: number) => service(id, [`./${id}:/data`])],
  ['dataDir is a temporary directory', (id: number) => service(id, below(`/var/tmp/${id}`))],
  ['(/var/lib/zookeeper/data) of zk1, zk2 and zk3 has no named volume', confluent],
  ['(/data) of zk1, zk2 and zk3 has no named volume', (id: number) => service(id, [])],
])('Compose, without a promise: %s', async (why, serviceOf) => {
  const services = Object.fromEntries([1, 2, 3].map((id) => [`zk${id}`, serviceOf(id)]));
  const said = await diagnosed({ 'compose.yaml': { services } });
  expect(said).toContain(why);
  expect(said).not.toContain('no answered write is lost');
});

it('a zoo.cfg alone does not show that its data last', async () => {
  const said = await diagnosed({ 'zoo.cfg': zooCfg() });
  expect(said).toContain('only if dataDir and dataLogDir are on a disk that lasts');
  expect(said).not.toContain('no answered write is lost');
});

it.each([
  ['3.5.6', /meets ZOOKEEPER-2164: .* fixed in 3\.5\.8, 3\.6\.1 and 3\.7\.0/],
  ['3.5.9', /^This configuration is sound/],
  ['~3.6.0', /meets ZOOKEEPER-2164: .* 3\.6\.0 has ZOOKEEPER-3758/],
  ['~3.6.1', /^This configuration is sound/],
])('servers of %s that list themselves as 0.0.0.0', async (release, said) => {
  const cfg = zooCfg().replace('zk-0.zk', '0.0.0.0');
  expect(await diagnosed({ 'zoo.cfg': cfg }, '--release', release)).toMatch(said);
});

const story = (servers: unknown, ...steps: object[]) => ({
  'story.json': { zablab: 3, ensemble: { servers }, steps, until: '60s' },
});

it('of servers that have diverged, a merge keeps the data of one', async () => {
  const said = await diagnosed(
    story(
      [1, 2, 3].map((id) => ({ id, members: [id] })),
      { at: '0s', start: 'all' },
      { at: '2s', create: { path: '/of-a', by: 'a', through: 1 } },
      { at: '3s', create: { path: '/of-b', by: 'b', through: 2 } },
    ),
  );
  expect(said).toMatch(/ data \/of-a: a write was answered, and is only on 1 \/of-b: .* only on 2 /);
  expect(said).toContain(
    'prevention Give all servers the same list of servers: with this change from the start',
  );
  expect(said).toContain(
    'procedure keeps only the data of 2, and undoes the writes to /of-a. Stop all servers and copy all data directories',
  );
  expect(said).toContain('empty version-2 in dataDir and dataLogDir, and keep myid');
});

it('a merge keeps the side that loses least, and a deletion is called one', async () => {
  const said = await diagnosed(
    story(
      3,
      { at: '0s', start: 'all' },
      { at: '2s', create: { path: '/old', by: 'a', through: 2 } },
      { at: '4s', restart: 1, members: [1] },
      { at: '8s', create: { path: '/one', by: 'b', through: 1 } },
      { at: '9s', delete: { path: '/old', by: 'a' } },
      { at: '10s', create: { path: '/two', by: 'a' } },
    ),
  );
  expect(said).toContain('cause The lists of servers differ: 1 lists 1; 2 and 3 list 1, 2, 3');
  expect(said).toContain('/old: a deletion was answered, and has happened only on 2 and 3');
  expect(said).toContain('keeps only the data of 3, and undoes the writes to /one.');
});

describe('two sides with different lists', () => {
  const sides = [
    [1, 2],
    [3, 4, 5],
  ];
  const split = (...steps: object[]) =>
    story(
      [1, 2, 3, 4, 5].map((id) => (id < 3 ? { id, members: [1, 2, 3] } : id)),
      { at: '0s', start: 'all' },
      { at: '0s', partition: sides },
      { at: '10s', write: { path: '/cfg', value: 'x', through: 1 } },
      ...steps,
    );

  it('are merged while the partition lasts, without a quorum of empty servers; both values are named', async () => {
    const said = await diagnosed(
      split({ at: '11s', write: { path: '/cfg', value: 'y', through: 4, client: 2 } }),
    );
    expect(said).toMatch(/ data \/cfg = x: [^/]* only on 1 and 2 \/cfg = y: [^/]* only on 3, 4 and 5 /);
    expect(said).toContain('keeps only the data of 5, and undoes the writes to /cfg = x. Stop all');
    expect(said).toContain('Then start only 1 and 2. Start any others only when 5 leads');
  });

  it('are prevented by equal lists, although the minority then answers no write', async () => {
    expect(await diagnosed(split())).toContain('prevention Give all servers the same list of servers');
  });
});

it('lists that differ after a restart are the cause', async () => {
  const said = await diagnosed(
    story(
      5,
      { at: '0s', start: [1, 2, 3], members: [1, 2, 3] },
      {
        at: '4s',
        partition: [
          [1, 2],
          [3, 4, 5],
        ],
      },
      { at: '5s', restart: [3, 4, 5], members: [1, 2, 3, 4, 5] },
      { at: '25s', create: { path: '/left', by: 'a', through: 1 } },
      { at: '26s', create: { path: '/right', by: 'b', through: 4 } },
    ),
  );
  expect(said).toContain(
    'cause The lists of servers differ: 1 and 2 list 1, 2, 3; 3, 4 and 5 list 1, 2, 3, 4, 5',
  );
});

it('lists that were made equal are not the cause of a later outage', async () => {
  const said = await diagnosed(
    story(
      3,
      { at: '0s', start: [1, 2], members: [1, 2] },
      { at: '1s', start: 3 },
      { at: '3s', restart: [1, 2], members: [1, 2, 3] },
      { at: '20s', powerOff: 'leader' },
    ),
  );
  expect(said).toMatch(/cause \d loses power/);
});

describe('files with different lists', () => {
  const withFirst = (first: string) => ({ 'zk1.cfg': first, 'zk2.cfg': zooCfg(), 'zk3.cfg': zooCfg() });
  const short = zooCfg().replace(/server\.3.*/, '');

  it.each([
    [short, /cause The lists of servers differ: 1 lists 1, 2; 2 and 3 list 1, 2, 3/],
    [
      zooCfg().replace('zk-1.zk:2888:3888', '$&:observer'),
      /cause The lists .*: 1 lists 1, 2 \(observer\), 3;/,
    ],
    [zooCfg().replaceAll(/server\..*/g, ''), /^This configuration has 1 risk .*zk1.cfg has no voters/],
  ])('are named: %#', async (first, said) => {
    expect(await diagnosed(withFirst(first))).toMatch(said);
  });

  it('are named beside logs', async () => {
    const log =
      '2024-05-06 09:00:00,000 [myid:1] - INFO  [t:C@1] - New election. My id = 1, proposed zxid=0x0\n';
    expect(await diagnosed({ 'zk1.log': log, ...withFirst(short) })).toMatch(
      /^The lists of servers differ: zk1.cfg has the voters 1, 2; zk2.cfg has the voters 1, 2, 3.*shown: zk2.cfg:7/,
    );
  });
});

it('a stopped server that had a lost write is named', async () => {
  const said = await diagnosed(
    story(
      3,
      { at: '0s', start: 'all' },
      { at: '6s', create: { path: '/order', by: 'a', through: 1 } },
      { at: '8s', kill: 'all' },
      { at: '9s', restoreDisk: [1, 2], asOf: '4s' },
      { at: '10s', start: [1, 2] },
    ),
  );
  expect(said).toContain('no running server has it. 3 had it before stopping');
});

it('a remedy that keeps a lost write may cost an outage', async () => {
  const said = await diagnosed(
    story(
      3,
      { at: '0s', start: 'all' },
      { at: '2s', kill: 1 },
      { at: '3s', create: { path: '/order', by: 'a', through: 3 } },
      { at: '5s', kill: [2, 3] },
      { at: '5s', loseDisk: 2 },
      { at: '6s', start: [1, 2] },
      { at: '10s', create: { path: '/later', by: 'b', through: 1 } },
      { at: '30s', start: 3 },
    ),
    '--json',
  );
  expect(JSON.parse(said)).toMatchObject({
    data: ['/order: a write was answered, and is LOST: no running server has it'],
    remedy: { setting: 'dbAutocreate', better: false, use: 'prevention' },
    repair: expect.stringMatching(/^No setting brings lost data back\. Copy all/) as unknown,
  });
});

it('a setting is also tried from the outage in which a run ends', async () => {
  const said = await diagnosed(
    story(
      [1, 2, 3].map((id) => ({ id, log: id === 1 ? '7.1-7.10' : '7.1-7.20' })),
      { at: '0s', start: [1, 2] },
      { at: '0s', slowDisk: 1, latency: '24s', operations: ['save'] },
    ),
    '--set',
    'release=3.4.5',
    '--until',
    '120s',
  );
  expect(said).toMatch(/prevention Change initLimit .* repair Restart all servers with that change/);
});
