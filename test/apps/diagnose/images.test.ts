/** What an image refuses or adds, where its data end, and what the readers of configurations assume. */
import { describe, expect, it } from 'vitest';
import { readConfiguration } from '../../../apps/diagnose/configuration/readConfiguration.ts';

type Fields = Record<string, unknown>;
type Files = Record<string, string>;

function read(passed: Files, beside: Files = {}) {
  const files = Object.entries(passed).map(([name, text]) => ({ name, text }));
  const { named, notices } = readConfiguration(files, (_, name) =>
    beside[name] === undefined ? null : { name, text: beside[name] },
  );
  return {
    found: [
      ...new Set(notices.filter(({ id }) => id !== 'containers').map(({ kind, id }) => `${kind} ${id}`)),
    ],
    said: notices.map(({ en }) => en).join('\n'),
    lines: [named?.zooCfg ?? []].flat().flatMap((text) => text.split('\n')),
  };
}

const IDS = [1, 2, 3];
const LIST = IDS.map((id) => `server.${id}=n${id}:2888:3888;2181`);
const compose = (service: (id: number) => Fields): Files => ({
  'compose.yaml': JSON.stringify({ services: Object.fromEntries(IDS.map((id) => [`n${id}`, service(id)])) }),
});
const bitnami = (tag: string, env: Fields = {}, mounts: readonly string[] = [], more: Fields = {}): Files =>
  compose((id) => ({
    image: `bitnami/zookeeper:${tag}`,
    volumes: [`./${id}/data:/bitnami/zookeeper`, ...mounts],
    environment: {
      ALLOW_ANONYMOUS_LOGIN: 'yes',
      ZOO_SERVER_ID: id,
      ZOO_SERVERS: 'n1:2888:3888,n2:2888:3888,n3:2888:3888',
      ...env,
    },
    ...more,
  }));
const official = (more: (id: number) => Fields = () => ({}), env: Fields = {}): Files =>
  compose((id) => ({
    image: 'zookeeper:3.9.3',
    volumes: [`./${id}/data:/data`, `./${id}/log:/datalog`],
    environment: { ZOO_MY_ID: id, ZOO_SERVERS: LIST.join(' '), ...env },
    ...more(id),
  }));

const LIMITS = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/bitnami/zookeeper/data\n';
const CONF = '/opt/bitnami/zookeeper/conf';
const OWN_FILE = { './zoo.cfg': LIMITS + LIST.join('\n') };
const MOUNT = [`./zoo.cfg:${CONF}/zoo.cfg`];

describe("Bitnami's image", () => {
  const auth = { ZOO_ENABLE_AUTH: 'yes' };
  const closed = { ALLOW_ANONYMOUS_LOGIN: undefined };
  const SOME = ['doubt someBuilds'];

  it.each<[string, Fields, string[]]>([
    ['3.9.3', {}, []],
    ['3.8.4', closed, ['failure variableMissing']],
    ['3.9.3', closed, SOME],
    ['latest', {}, SOME],
    ['latest', { ALLOW_EMPTY_PASSWORD: 'yes' }, []],
    ['3.9.5', { ...closed, ALLOW_EMPTY_PASSWORD: 'yes' }, []],
    ['3.10.0', { ...closed, ALLOW_EMPTY_PASSWORD: 'yes' }, []],
    ['3.10.0', auth, ['failure variableMissing']],
    ['3.9.2', auth, []],
    ['3.9.3', auth, SOME],
    ['3.9.5', auth, ['failure variableMissing']],
    ['3.9.5', { ...auth, ZOO_FIPS_MODE: 'no' }, []],
    ['3.8.4', { ...auth, ZOO_SERVER_USERS: 'a', ZOO_SERVER_PASSWORDS: 'b' }, SOME],
    ['3.8.4', { ZOO_SERVER_USERS: 'a,b', ZOO_SERVER_PASSWORDS: 'c' }, ['failure unpaired']],
    ['3.8.4', { ZOO_SERVER_USERS: 'a', ZOO_SERVER_PASSWORDS: '${SECRET}' }, ['unsimulated unknownValue']],
    ['3.8.4', { ZOO_PORT_NUMBER: 7000 }, ['failure samePorts']],
    ['3.5.5', { ZOO_PORT_NUMBER: 7000 }, SOME],
    ['3.8.4', { ZOO_PORT_NUMBER: 7000, ZOO_PROMETHEUS_METRICS_PORT_NUMBER: 7001 }, []],
    ['3.8.4', { ZOO_PORT_NUMBER: 8080 }, SOME],
    ['3.8.4', { ZOO_PORT_NUMBER: 8080, ZOO_ENABLE_ADMIN_SERVER: 'yes' }, ['failure samePorts']],
    ['3.8.4', { ZOO_PORT_NUMBER: 8080, ZOO_ENABLE_ADMIN_SERVER: 'no' }, []],
    ['3.8.4', { ZOO_PORT_NUMBER: 181 }, ['failure valueRefused']],
    ['3.8.4', { ZOO_TLS_CLIENT_AUTH: 'required' }, ['failure valueRefused']],
    ['3.8.4', { ZOO_PEER_TYPE: 'Observer' }, ['failure valueRefused']],
    ['3.8.4', { ZOO_HEAP_SIZE: '512m' }, ['failure valueRefused']],
    ['3.8.4', { ZOO_HEAP_SIZE: '512m', JVMFLAGS: '-Xms1g -Xmx1g' }, []],
    ['3.8.4', { ZOO_TLS_CLIENT_ENABLE: 'true' }, ['failure variableMissing']],
    ['3.8.4', { ZOO_CFG_forceSync: '' }, ['failure variableMissing']],
    ['3.8.4', { ZOO_CFG_dataDir: '/bitnami/zookeeper/other' }, ['unread unknownId']],
    ['3.8.4', { ZOO_SERVERS_FILE: '/run/secrets/list' }, ['unread unknownValue']],
    ['3.8.4', { JVMFLAGS_FILE: '/run/secrets/flags' }, ['unread unknownValue', 'unsimulated javaNotJudged']],
    ['3.8.4', { ZOO_ENABLE_AUTH_FILE: '/run/secrets/auth' }, ['unsimulated unknownValue']],
    ['3.8.4', { ZOO_LOG_LEVEL_FILE: '/run/secrets/level' }, []],
    ['3.6.1', { ZOO_CFG_forceSync: 'no' }, ['doubt unknownVariables']],
    ['3.6.1', { ZOO_AUTOPURGE_INTERVAL: 1 }, []],
    ['3.5.5', { ZOO_AUTOPURGE_INTERVAL: 1 }, ['doubt unknownVariables']],
    ['3.8.0', {}, ['note bindRetry']],
  ])('%s with %o', (tag, env, found) => {
    expect(read(bitnami(tag, env)).found).toEqual(found);
  });

  it('retries its election port for ever, but only with a zoo.cfg that it writes', () => {
    const retries = (files: Files) => read(files, OWN_FILE).lines.includes('electionPortBindRetry=0');
    expect(retries(bitnami('3.9.3'))).toBe(true);
    expect(retries(bitnami('3.9.3', { JVMFLAGS: '-Dzookeeper.electionPortBindRetry=5' }))).toBe(true);
    expect(retries(bitnami('3.9.3', { ZOO_CFG_electionPortBindRetry: 5 }))).toBe(false);
    expect(retries(bitnami('3.9.3', {}, MOUNT))).toBe(false);
    expect(retries(bitnami('3.6.1'))).toBe(false);
  });

  it('checks its variables beside a mounted zoo.cfg, too', () => {
    expect(read(bitnami('3.8.4', {}, MOUNT), OWN_FILE).found).toEqual([]);
    expect(read(bitnami('3.8.4', closed, MOUNT), OWN_FILE).found).toEqual(['failure variableMissing']);
  });

  it('writes nothing for a command other than run.sh', () => {
    const files = bitnami('3.8.4', {}, [], { command: 'zkServer.sh start-foreground' });
    expect(read(files).found).toContain('unread noStart');
  });

  it('lists its own client port, whatever clientPort is', () => {
    expect(read(bitnami('3.8.4', { ZOO_CFG_clientPort: 2182 })).lines).toContain(
      'server.1=n1:2888:3888;2181',
    );
  });
});

const cluster = (spec: Fields): Files => ({
  'zk.yaml': JSON.stringify({ apiVersion: 'zookeeper.pravega.io/v1beta1', kind: 'ZookeeperCluster', spec }),
});
const flags = (mountPath: string, more: Fields = {}): Files => ({
  'zk.yaml': JSON.stringify({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'zk' },
    spec: {
      replicas: 3,
      serviceName: 'peers',
      volumeClaimTemplates: [{ metadata: { name: 'kept' } }],
      template: {
        spec: {
          containers: [
            {
              image: 'example.org/kubernetes-zookeeper',
              command: ['start-zookeeper', '--servers=3'],
              volumeMounts: [{ name: 'kept', mountPath }],
              ...more,
            },
          ],
        },
      },
    },
  }),
});
const observing = LIST.join(' ').replace('3888', '3888:observer');

it.each<[string, Files, string[]]>([
  ['both on volumes', official(), []],
  ['no volume for the log', official((id) => ({ volumes: [`./${id}:/data`] })), ['loss notKept']],
  ["Bitnami's log", bitnami('3.9.3', { ZOO_DATA_LOG_DIR: '/log' }), ['loss notKept']],
  [
    'an observer before the voters',
    official(() => ({ volumes: [] }), { ZOO_SERVERS: observing }),
    ['risk notKept', 'loss notKept'],
  ],
  [
    'a volume at a path that is not known',
    official((id) => ({ volumes: [`./${id}/data:/data`, `./${id}/log:$LOG`] })),
    ['unsimulated placeNotShown'],
  ],
  ['both folders of start-zookeeper', flags('/var/lib/zookeeper'), ['note assumedService']],
  ['only its data', flags('/var/lib/zookeeper/data'), ['note assumedService', 'loss dataWithoutVolume']],
  ["an operator's emptyDir", cluster({ storageType: 'ephemeral' }), ['loss ephemeralData']],
  [
    "an operator's log",
    cluster({ config: { additionalConfig: { dataLogDir: '/log' } } }),
    ['loss dataWithoutVolume'],
  ],
])('the place of the data: %s', (_name, files, found) => {
  expect(read(files).found).toEqual(found);
});

describe('what is assumed or left out is said', () => {
  const local = IDS.map((id) => `server.${id}=localhost:288${id}:388${id}`).join('\n');
  const file = LIMITS + LIST.join('\n');

  it.each<[Files, string]>([
    [official((id) => (id === 3 ? { image: 'zookeeper:3.8.4' } : {})), 'release, not zookeeper:3.8.4'],
    [official(() => ({ build: '.' })), 'does not follow build'],
    [official(undefined, { ZOO_TICK_TIME: '${TICK:-2000}' }), 'assumed for TICK'],
    [official(undefined, { JVMFLAGS: '-Dreadonlymode.enabled=true' }), 'effect of -Dreadonlymode.enabled'],
    [flags('/var', { resources: { limits: { memory: '1Gi' } } }), 'The heap of 2G'],
    [cluster({ ports: [{ name: 'client', containerPort: 2888 }] }), 'does not follow ports'],
    [cluster({ pod: { env: [{ name: 'JVMFLAGS', valueFrom: {} }] } }), 'effect of JVMFLAGS'],
    [{ 'zoo.cfg': `${LIMITS}clientPort=2181\n${local}` }, 'other values of clientPort'],
    [{ 'zoo1.cfg': file, 'zoo2.cfg': file }, 'Server 3: a copy'],
  ])('%#', (files, sentence) => {
    expect(read(files).said).toContain(sentence);
  });

  it('one zoo.cfg for all servers needs no note', () => {
    expect(read({ 'zoo.cfg': file }).found).toEqual([]);
  });

  it('an override file that was not passed', () => {
    const override = { 'compose.override.yaml': 'services: { n1: { restart: always } }' };
    expect(read(official(), override).found).toEqual(['unsimulated overridden']);
    expect(read({ ...official(), ...override }, override).found).toEqual([]);
  });

  it('the env_file of a service counts beside that of its override', () => {
    const override = { 'more.yaml': 'services: { n1: { env_file: b.env } }' };
    const beside = { 'a.env': 'ZOO_SYNC_LIMIT=7', 'b.env': 'ZOO_INIT_LIMIT=9' };
    const { lines } = read({ ...official(() => ({ env_file: 'a.env' })), ...override }, beside);
    expect(lines.filter((line) => line === 'syncLimit=7')).toHaveLength(3);
  });

  it('a property of Java is named like a key that is not simulated', () => {
    const files = official(undefined, { JVMFLAGS: '-Dzookeeper.superUser=hush' });
    expect(read(files).lines).toContain('superUser=');
  });

  it('the operator overwrites an additional key that is one of its own', () => {
    const { lines } = read(cluster({ config: { additionalConfig: { quorumListenOnAllIPs: 'true' } } }));
    expect(lines).not.toContain('quorumListenOnAllIPs=true');
  });

  it.each<[Files, RegExp]>([
    [official(() => ({ deploy: { replicas: '${COUNT}' } })), /docker compose config/],
    [{ 'values.yaml': 'zookeeper: { image: zookeeper, replicaCount: 3 }' }, /helm template/],
  ])('is refused: %#', (files, advice) => {
    expect(() => read(files)).toThrow(advice);
  });
});
