/** Volumes, ports, networks and other keys that keep a correct `zoo.cfg` from working. */
import { afterAll, expect, it } from 'vitest';
import { readConfiguration } from '../../../../apps/diagnose/configuration/readConfiguration.ts';
import { folderWith, zablab } from '../../../cli/terminal.ts';

type Fields = Record<string, unknown>;
type Case = [name: string, text: string, found: string[]];

const noticesIn = (text: string) =>
  readConfiguration([{ name: 'file', text }], () => null).notices.filter(
    ({ id }) => id !== 'notKept' && id !== 'copiedFile',
  );
function expectFound(_name: string, text: string, found: string[]): void {
  expect([...new Set(noticesIn(text).map(({ kind, id }) => `${kind} ${id}`))]).toEqual(found);
}

const IDS = [1, 2, 3];
const listOf = (host: (id: number) => string): string =>
  IDS.map((id) => `server.${id}=${host(id)}:2888:3888;2181`).join(' ');
const declared = (names: string): Fields => Object.fromEntries(names.split(' ').map((name) => [name, null]));
const withJava = (JVMFLAGS: string, more: Fields = {}): string =>
  compose((id) => ({
    environment: { ZOO_MY_ID: id, ZOO_SERVERS: listOf((one) => `n${one}`), JVMFLAGS },
    ...more,
  }));
const compose = (more: (id: number) => Fields, root: Fields = {}, others: Fields = {}): string => {
  const services = IDS.map((id): [string, Fields] => [
    `n${id}`,
    {
      image: 'zookeeper:3.9',
      environment: { ZOO_MY_ID: id, ZOO_SERVERS: listOf((one) => `n${one}`) },
      ...more(id),
    },
  ]);
  return JSON.stringify({
    services: { ...Object.fromEntries(services), ...others },
    volumes: declared('d d1 d2 d3 l1 l2 l3 log'),
    networks: declared('a b1 b2 b3'),
    ...root,
  });
};
const each = (more: Fields): string => compose(() => more);
const OPEN = ['unsimulated unknownKeys'];

it.each<Case>([
  [
    'ordinary keys',
    compose((id) => ({
      restart: 'always',
      mem_limit: '1g',
      ports: [`218${id}:2181`, 8080],
      volumes: [`d${id}:/data`, `l${id}:/datalog`, './logs:/logs'],
      tmpfs: '/tmp',
      networks: ['a', `b${id}`],
      'x-note': 1,
    })),
    [],
  ],
  [
    'a volume that is not declared',
    compose((id) => ({ volumes: [`other${id}:/logs`] })),
    ['failure notDeclared'],
  ],
  ['a network that is not declared', each({ networks: ['other'] }), ['failure notDeclared']],
  ['one container_name', each({ container_name: 'zk' }), ['failure sameName']],
  [
    'a port on which it does not listen',
    compose((id) => ({ ports: [`218${id}:218${id}`] })),
    ['risk publishedInVain'],
  ],
  ['a heap that fits', withJava('-Xms512m -Xmx1G', { mem_limit: '2g' }), []],
  ['a first heap above the default of zkEnv.sh', withJava('-Xms2g'), ['failure heapOrder']],
  [
    'that heap in 3.4, which has no default',
    withJava('-Xms2g', { image: 'zookeeper:3.4.14' }).replaceAll(';2181', ''),
    [],
  ],
  ['a first heap below the default', withJava('-Xms512m -Dother=1'), []],
  [
    'a first heap below ZK_SERVER_HEAP',
    withJava('-Xms2g').replaceAll('"JVMFLAGS"', '"ZK_SERVER_HEAP":4096,"JVMFLAGS"'),
    [],
  ],
  [
    'a heap that JVMFLAGS replaces',
    withJava('-Xmx4g').replaceAll('"JVMFLAGS"', '"SERVER_JVMFLAGS":"-Xms2g -Xmx1g","JVMFLAGS"'),
    [],
  ],
  [
    'a heap that the default replaces',
    withJava('-Xms2g -Xmx2g').replaceAll('JVMFLAGS', 'JAVA_TOOL_OPTIONS'),
    ['failure heapOrder'],
  ],
  ['the default heap above the limit', each({ mem_limit: '256m' }), ['risk heapOverLimit']],
  ['an option that is not checked', withJava('-XX:+UseConcMarkSweepGC'), ['unsimulated javaNotJudged']],
  ['a size that Java does not read', withJava('-Xmx2gb'), ['unsimulated javaNotJudged']],
  ['a heap without a unit', withJava('-Xmx1024'), ['failure heapTooSmall']],
  ['a first heap above the largest', withJava('-Xms2g -Xmx1g'), ['failure heapOrder']],
  ['a heap above the limit', withJava('-Xmx4g', { mem_limit: '256m' }), ['risk heapOverLimit']],
  [
    'clients on the loopback address',
    compose((id) => ({
      environment: { ZOO_MY_ID: id, ZOO_SERVERS: listOf((one) => `n${one}`).replaceAll(';', ';localhost:') },
    })),
    ['risk localClients'],
  ],
  ['tmpfs', each({ tmpfs: '/datalog:size=1g' }), ['loss dataInMemory']],
  ['tmpfs as a volume', each({ volumes: [{ type: 'tmpfs', target: '/data' }] }), ['loss dataInMemory']],
  [
    'one folder',
    compose((id) => ({ volumes: [id === 1 ? './d/:/data' : './d:/data', `l${id}:/datalog`] })),
    ['failure sharedData'],
  ],
  [
    'one volume for the logs',
    compose((id) => ({ volumes: [`d${id}:/data`, 'log:/datalog'] })),
    ['failure sharedData'],
  ],
  [
    'one volume on each machine',
    each({ volumes: ['d:/data', 'log:/datalog'], deploy: { placement: { constraints: ['a'] } } }),
    [],
  ],
  [
    'read-only data',
    compose((id) => ({ volumes: [`d${id}:/data:ro,z`, `l${id}:/datalog`] })),
    ['failure readOnlyData'],
  ],
  ['one published port', each({ ports: [{ published: 2181, target: 2181 }] }), ['failure publishedTwice']],
  ['one port of three addresses', compose((id) => ({ ports: [`127.0.0.${id}:2181:2181`] })), []],
  ['a range to choose from', each({ ports: ['2181-2183:2181'] }), []],
  [
    'the port of another service',
    compose((id) => ({ ports: [`808${id}:8080`] }), {}, { web: { image: 'nginx', ports: ['8081:80'] } }),
    ['failure publishedTwice'],
  ],
  [
    'one server in another network',
    compose((id) => (id === 3 ? { networks: ['a'] } : {})),
    ['failure noCommonNetwork'],
  ],
  [
    'three keys for one network',
    compose((id) => ({ networks: [`a${id}`] }), {
      networks: { a1: { name: 'a' }, a2: { name: 'a' }, a3: { name: 'a' } },
    }),
    [],
  ],
  ["Docker's own bridge", each({ network_mode: 'bridge' }), ['failure noCommonNetwork']],
  ['no network', each({ network_mode: 'none' }), [...OPEN, 'failure noCommonNetwork']],
  ["names in the host's network", each({ network_mode: 'host' }), ['unsimulated unknownHost']],
  ['a profile', compose((id) => (id === 3 ? { profiles: ['all'] } : {})), ['unsimulated behindProfile']],
  ['a read-only root', each({ read_only: true }), OPEN],
  ['little memory', each({ mem_limit: '16m' }), ['risk heapOverLimit', ...OPEN]],
  [
    'waiting for a healthy server',
    compose((id) => (id > 1 ? { depends_on: { n1: { condition: 'service_healthy' } } } : {})),
    OPEN,
  ],
])('Compose: %s', expectFound);

it('lists the keys that are not followed', () => {
  expect(noticesIn(each({ volumes_from: ['x'], restart: 'always', pids_limit: 5 }))).toMatchObject([
    { en: expect.stringContaining('volumes_from, pids_limit,') as unknown },
  ]);
});

const mounts = (name: string, more: Fields = {}) => ({
  volumeMounts: ['data', 'datalog'].map((one) => ({ name, mountPath: `/${one}`, subPath: one, ...more })),
});
function pods(container: Fields = {}, spec: Fields = {}, service: Fields = {}): string {
  const own = {
    image: 'zookeeper:3.9',
    command: [
      'bash',
      '-c',
      'ZOO_MY_ID=$((${HOSTNAME##*-}+1)) /docker-entrypoint.sh zkServer.sh start-foreground',
    ],
    env: [
      { name: 'ZOO_SERVERS', value: listOf((id) => `zk-${id - 1}.peers`) },
      { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    ],
    ...mounts('kept'),
    ...container,
  };
  const template = { metadata: { labels: { app: 'zk' } }, spec: { containers: [own], ...spec } };
  const claims = [{ metadata: { name: 'kept' } }];
  return [
    {
      kind: 'Service',
      metadata: { name: 'peers' },
      spec: { clusterIP: 'None', selector: { app: 'zk' }, ...service },
    },
    {
      kind: 'StatefulSet',
      metadata: { name: 'zk' },
      spec: { replicas: 3, serviceName: 'peers', template, volumeClaimTemplates: claims },
    },
  ]
    .map((one) => JSON.stringify({ apiVersion: 'v1', ...one }))
    .join('\n---\n');
}
const claim = { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'one' } }] };
const probe = (line: string) => ({ readinessProbe: { exec: { command: ['sh', '-c', line] } } });

it.each<Case>([
  [
    'ordinary keys',
    pods(
      { resources: { limits: { memory: '1Gi' } }, livenessProbe: { tcpSocket: { port: 2181 } } },
      { securityContext: { fsGroup: 1000 }, affinity: { podAntiAffinity: {} }, hostNetwork: false },
    ),
    [],
  ],
  [
    'a volume beside the data',
    pods({ volumeMounts: [{ name: 'kept', mountPath: '/dat' }] }),
    ['loss dataWithoutVolume'],
  ],
  [
    'no volume for the logs',
    pods({ volumeMounts: [{ name: 'kept', mountPath: '/data' }] }),
    ['loss dataWithoutVolume'],
  ],
  [
    'memory',
    pods(mounts('v'), { volumes: [{ name: 'v', emptyDir: { medium: 'Memory' } }] }),
    ['loss dataInMemory'],
  ],
  [
    'memory in thousandths of a byte',
    pods({ ...mounts('kept'), resources: { limits: { memory: '512m' } } }),
    ['risk heapOverLimit', 'failure milliBytes'],
  ],
  ['one claim', pods(mounts('v'), claim), ['failure sharedData']],
  [
    'a folder of it for each pod',
    pods(mounts('v', { subPath: undefined, subPathExpr: '$(POD)' }), claim),
    [],
  ],
  ['read-only data', pods(mounts('kept', { readOnly: true })), ['failure readOnlyData']],
  ['a volume that does not exist', pods(mounts('v')), OPEN],
  ['a selector of other pods', pods({}, {}, { selector: { app: 'other' } }), ['failure notSelected']],
  ['a Service with an address', pods({}, {}, { clusterIP: undefined }), ['unsimulated noHeadlessService']],
  ["the node's DNS", pods({}, { dnsPolicy: 'Default' }), OPEN],
  [
    'a probe that needs a quorum',
    pods(probe('zkServer.sh status')),
    ['failure orderedDeadlock', 'failure unreadyDeadlock'],
  ],
  ['a probe that the server refuses', pods(probe('echo ruok | nc localhost 2181')), OPEN],
  ['a key that is not known', pods({}, { activeDeadlineSeconds: 60 }), OPEN],
])('Kubernetes: %s', expectFound);

const ALONE = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n';
const THREE = `${ALONE}server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n`;

it.each<Case>([
  ['clients on the quorum port', THREE.replace('2181', '2888'), ['failure portTwice']],
  ['the same on another address', `${THREE.replace('2181', '2888')}clientPortAddress=10.0.0.1`, []],
  [
    'clients on the election port',
    THREE.replace('clientPort=2181', '').replaceAll('3888', '3888;3888'),
    ['failure portTwice'],
  ],
  ['the client port in both places', THREE.replaceAll('3888', '3888;2181'), []],
  ['the AdminServer on the client port', `${THREE}admin.serverPort=2181`, ['risk adminPort']],
  ['the same, turned off', `${THREE}admin.serverPort=2181\nadmin.enableServer=false`, []],
  ['the same, standalone', `${ALONE}admin.serverPort=2181`, ['failure portTwice']],
  ['the AdminServer on the election port', `${THREE}admin.serverPort=3888`, ['failure portTwice']],
])('ports: %s', expectFound);

const onVolumes = (id: number): Fields => ({ volumes: [`d${id}:/data`, `l${id}:/datalog`] });
const purging = (id: number, role = ''): Fields => ({
  environment: {
    ZOO_MY_ID: id,
    ZOO_SERVERS: listOf((one) => `n${one}`).replace('n3:2888:3888', `$&${role}`),
    ZOO_AUTOPURGE_PURGEINTERVAL: 1,
  },
});
const inMemory = (id: number): Fields => (id === 3 ? { tmpfs: ['/data', '/datalog'] } : onVolumes(id));
const folder = folderWith({
  'memory.yaml': each({ tmpfs: ['/data', '/datalog'] }),
  'one.yaml': compose(inMemory),
  'shm.cfg': `${THREE}dataLogDir=/dev/shm/log`,
  'none.yaml': compose((id) => purging(id)),
  'half.yaml': compose((id) => ({ ...purging(id), volumes: [`d${id}:/data`] })),
  'anonymous.yaml': compose((id) => ({ ...purging(id), volumes: ['/data', '/datalog'] })),
  'variable.yaml': compose((id) => ({ ...purging(id), volumes: [`d${id}:/data`, `$LOGS/${id}:/datalog`] })),
  'java.yaml': compose((id) => ({
    environment: { ...(purging(id).environment as Fields), JVMFLAGS: '-XX:+Old -javaagent:a.jar=secret' },
    ...onVolumes(id),
  })),
  'user.yaml': compose((id) => ({ ...purging(id), ...onVolumes(id), user: '1234' })),
  'five.cfg': `${THREE}server.4=d:2888:3888\nserver.5=e:2888:3888\n`,
  'three.cfg': THREE,
  'kept.yaml': compose((id) => ({ ...purging(id), ...onVolumes(id) })),
});
afterAll(() => folder.remove());

it('no answered write rests on the memory of an observer', () => {
  const text = compose((id) => ({ ...inMemory(id), ...purging(id, ':observer') }));
  expectFound('', text, ['risk dataInMemory']);
});

it('data that do not persist are not said to survive a power failure', async () => {
  const { out } = await zablab(['diagnose', 'memory.yaml'], { directory: folder.path });
  expect(out).toContain('answered writes can be LOST');
  expect(out).not.toMatch(/is sound|no answered write is lost/);
});

it.each([
  ['memory.yaml', 1, 'problem', 'dataInMemory'],
  ['one.yaml', 1, 'problem', 'dataInMemory'],
  ['shm.cfg', 1, 'problem', 'dataInMemory'],
  ['none.yaml', 1, 'problem', 'notKept'],
  ['half.yaml', 1, 'problem', 'notKept'],
  ['anonymous.yaml', 1, 'problem', 'notKept'],
  ['variable.yaml', 3, 'unknown', undefined],
  ['kept.yaml', 0, 'healthy', undefined],
])('the place of the data in %s: --strict exits %i', async (file, ...expected) => {
  const { code, out } = await zablab(['diagnose', file, '--strict', '--json'], { directory: folder.path });
  const { answer, risks } = JSON.parse(out) as { answer: string; risks: { id: string }[] };
  expect([code, answer, risks[0]?.id]).toEqual(expected);
  expect(out.includes('no answered write is lost')).toBe(file === 'kept.yaml');
});

it('check fails a log on no volume, and names it', async () => {
  const { code, out } = await zablab(['check', 'half.yaml', '--no-built-in'], { directory: folder.path });
  expect([code, out]).toEqual([1, expect.stringContaining('dataLogDir (/datalog)')]);
});

const CUT_OFF = 'so their sessions of up to about 10s can expire';

it.each([
  ['java.yaml', 'It is not known whether this configuration is sound'],
  ['java.yaml', 'the Java options -XX:+Old, -javaagent (java.yaml:1)'],
  ['user.yaml', 'not checked, since not all of the manifest is understood'],
  ['variable.yaml', 'on a disk that lasts, which these files do not show'],
  ['three.cfg', CUT_OFF],
  ['five.cfg', CUT_OFF],
])('of %s it says "%s"', async (file, sentence) => {
  expect((await zablab(['diagnose', file, '--json'], { directory: folder.path })).out).toContain(sentence);
});
