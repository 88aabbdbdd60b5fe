/** Compose files and manifests are read by the rules of their image, and of their start scripts. */
import { describe, expect, it } from 'vitest';
import { readConfiguration } from '../../../apps/diagnose/configuration/readConfiguration.ts';

type Fields = Record<string, unknown>;

function read(texts: string | readonly string[], beside: Record<string, string> = {}) {
  const files = [texts].flat().map((text, index) => ({ name: `file${index}.yaml`, text }));
  const { ensemble, notices, release } = readConfiguration(files, (_, name) =>
    beside[name] === undefined ? null : { name, text: beside[name] },
  );
  // These cases are not about volumes, and most have none.
  const others = notices.filter(({ kind, id }) => kind !== 'note' && id !== 'notKept');
  return {
    found: [...new Set(others.map(({ kind, id }) => `${kind} ${id}`))],
    said: notices.map(({ en }) => en).join('\n'),
    lines: [ensemble?.zooCfg ?? []].flat().flatMap((text) => text.split('\n')),
    notices,
    release,
  };
}

const IDS = [1, 2, 3];
const OFFICIAL = 'server.1=n1:2888:3888;2181 server.2=n2:2888:3888;2181 server.3=n3:2888:3888;2181';
const PLAIN = 'n1:2888:3888;n2:2888:3888;n3:2888:3888';

const compose = (service: (id: number) => Fields, ids = IDS): string =>
  JSON.stringify({ services: Object.fromEntries(ids.map((id) => [`n${id}`, service(id)])) }, null, 1);
const withImage =
  (image: string, base: (id: number) => Fields) =>
  (env: (id: number) => Fields = () => ({}), more: Fields = {}, ids = IDS): string =>
    compose((id) => ({ image, environment: { ...base(id), ...env(id) }, ...more }), ids);
const official = withImage('zookeeper:3.9', (id) => ({ ZOO_MY_ID: id, ZOO_SERVERS: OFFICIAL }));
const bitnami = withImage('docker.io/bitnami/zookeeper:3.9.3', (id) => ({
  ALLOW_ANONYMOUS_LOGIN: 'yes',
  ZOO_SERVER_ID: id,
  ZOO_SERVERS: PLAIN,
}));
const confluent = withImage('confluentinc/cp-zookeeper:7.4.0', (id) => ({
  ZOOKEEPER_SERVER_ID: id,
  ZOOKEEPER_CLIENT_PORT: 2181,
  ZOOKEEPER_SERVERS: PLAIN,
}));
const listed = (list: string) => () => ({ ZOO_SERVERS: list });
const LOCAL = 'server.1=localhost:1:2;3 server.2=localhost:4:5;6 server.3=localhost:7:8;9';
const AT_HOST = LOCAL.replaceAll('localhost', '192.0.2.10');

describe('Compose', () => {
  it.each<[string, string | string[], string[]]>([
    ['the official image', official(), []],
    ['Bitnami, with semicolons', bitnami(), []],
    ['Confluent', confluent(), []],
    ['variables that the image has no use for', official(() => ({ TZ: 'UTC', ZOO_LOG4J_PROP: 'WARN' })), []],
    ['the address of the host', official(listed(AT_HOST)), ['failure sharedAddress']],
    ['that address in the network of the host', official(listed(AT_HOST), { network_mode: 'host' }), []],
    [
      'that address, not bound',
      official(() => ({ ZOO_SERVERS: AT_HOST, ZOO_CFG_EXTRA: 'quorumListenOnAllIPs=true' })),
      ['unread unknownHost'],
    ],
    ['no ids', official(() => ({ ZOO_MY_ID: undefined })), ['failure sameId']],
    ['one id twice', bitnami((id) => ({ ZOO_SERVER_ID: Math.min(id, 2) })), ['failure sameId']],
    ['an id that is not listed', official((id) => ({ ZOO_MY_ID: id - 1 })), ['failure idNotListed']],
    ['swapped ids', official((id) => ({ ZOO_MY_ID: 4 - id })), ['failure otherContainer']],
    [
      "another image's id",
      bitnami((id) => ({ ZOO_SERVER_ID: undefined, ZOO_MY_ID: id })),
      ['doubt unusedVariables', 'failure sameId'],
    ],
    ['a misspelt variable', official(() => ({ ZOO_SYNCLIMIT: 9 })), ['doubt unusedVariables']],
    ['no client port', official(listed(OFFICIAL.replaceAll(';2181', ''))), ['failure noClientPort']],
    [
      'a client port among the extra lines',
      official(() => ({ ZOO_SERVERS: OFFICIAL.replaceAll(';2181', ''), ZOO_CFG_EXTRA: 'clientPort=2181' })),
      [],
    ],
    [
      '3.4 has a client port',
      official(listed(OFFICIAL.replaceAll(';2181', '')), { image: 'zookeeper:3.4.14' }),
      [],
    ],
    [
      '3.4 takes none in the list',
      official(undefined, { image: 'zookeeper:3.4' }),
      ['failure portInOldList'],
    ],
    [
      'commas for the official image',
      official(listed(OFFICIAL.replaceAll(' ', ','))),
      ['failure listSyntax'],
    ],
    ['no keys for the official image', official(listed(PLAIN.replaceAll(';', ' '))), ['failure listSyntax']],
    ['keys for Bitnami', bitnami(listed(OFFICIAL)), ['failure listSyntax']],
    ['ids on some entries for Bitnami', bitnami(listed(`${PLAIN}::3`)), ['failure listSyntax']],
    [
      'commas for Confluent',
      confluent(() => ({ ZOOKEEPER_SERVERS: PLAIN.replaceAll(';', ',') })),
      ['failure listSyntax'],
    ],
    [
      'Confluent without a port',
      confluent(() => ({ ZOOKEEPER_CLIENT_PORT: undefined })),
      ['failure variableMissing'],
    ],
    ['a misspelt host', official(listed(OFFICIAL.replace('n3', 'm3'))), ['failure noSuchHost']],
    [
      'a host that may be an alias',
      official(listed(OFFICIAL.replace('n3', 'n3.example.org'))),
      ['unread unknownHost'],
    ],
    ['localhost in each container', official(listed(LOCAL)), ['failure ownContainer']],
    ["localhost in the host's network", official(listed(LOCAL), { network_mode: 'host' }), []],
    ['the only service is alone', official(undefined, {}, [1]), ['failure tooFewServers']],
    ['the only service publishes its election port', official(undefined, { ports: ['3888:3888'] }, [1]), []],
    ['a service is missing', official(undefined, {}, [1, 2]), ['failure tooFewServers']],
    [
      'one has no list',
      official((id) => (id === 3 ? { ZOO_SERVERS: undefined } : {})),
      ['failure runsAlone', 'failure tooFewServers'],
    ],
    ['none has a list', official(() => ({ ZOO_SERVERS: undefined })), ['risk eachAlone']],
    [
      'the file of one machine',
      official(listed(OFFICIAL.replace('n1', '0.0.0.0').replaceAll('=n', '=10.0.0.')), {}, [1]),
      [],
    ],
    [
      'an image of ones own',
      official(undefined, { image: 'registry.example/zookeeper:3.9' }),
      ['unread unknownImage'],
    ],
    [
      'an id from the shell',
      official(() => ({ ZOO_MY_ID: null })),
      ['unread unknownValue', 'unread unknownId'],
    ],
    [
      'an id in a folder that is not here',
      official(() => ({ ZOO_MY_ID: undefined }), { volumes: ['./d:/data'] }),
      ['unread unknownId'],
    ],
    [
      'a zoo.cfg where the image does not look',
      official(undefined, { volumes: ['./zoo.cfg:/etc/zoo.cfg'] }),
      ['unread mountNotRead'],
    ],
    ['a command that is not known', official(undefined, { entrypoint: '/mine' }), ['unread script']],
    [
      '0.0.0.0 with reconfiguration',
      bitnami((id) => ({ ZOO_RECONFIG_ENABLED: 'yes', ZOO_SERVERS: PLAIN.replace(`n${id}`, '0.0.0.0') })),
      ['unsimulated wildcardReconfig'],
    ],
    [
      'ids in a second file',
      [official(() => ({ ZOO_MY_ID: undefined })), compose((id) => ({ environment: { ZOO_MY_ID: id } }))],
      [],
    ],
  ])('%s', (_name, text, found) => {
    expect(read(text).found).toEqual(found);
  });

  it.each<[string, string]>([
    ['forceSync=no', bitnami(() => ({ ZOO_CFG_forceSync: 'no' }))],
    ['autopurge.purgeInterval=4', bitnami(() => ({ ZOO_CFG_autopurge_purgeInterval: 4 }))],
    ['peerType=observer', bitnami((id) => (id === 3 ? { ZOO_PEER_TYPE: 'observer' } : {}))],
    [
      'server.7=n1:1:2',
      bitnami((id) => ({ ZOO_SERVER_ID: id + 6, ZOO_SERVERS: 'n1:1:2::7 n2:1:2::8 n3:1:2::9' })),
    ],
    ['forceSync=no', confluent(() => ({ KAFKA_OPTS: '-Xmx1g -Dzookeeper.forceSync=no' }))],
    ['tickTime=2000', official(() => ({ JVMFLAGS: '-Dzookeeper.tickTime=1' }))],
    ['autopurge.purgeInterval=1', compose(() => ({ image: 'wurstmeister/zookeeper' }), [1])],
  ])('%s reaches zoo.cfg: %#', (line, text) => {
    expect(read(text).lines).toContain(line);
  });

  it('names the variable that this image reads instead', () => {
    expect(read(official(() => ({ ZOO_AUTOPURGE_INTERVAL: 1 }))).said).toContain(
      'ZOO_AUTOPURGE_INTERVAL (→ ZOO_AUTOPURGE_PURGEINTERVAL)',
    );
  });
});

const withClaim = (container: Fields): Fields => ({
  ...container,
  volumeMounts: [
    container['volumeMounts'] ?? { name: 'kept', mountPath: '/data' },
    ...['/bitnami', '/var/lib'].map((mountPath) => ({ name: 'kept', mountPath })),
  ].flat(),
});
const statefulSet = (replicas: number, container: Fields, spec: Fields = {}): string =>
  JSON.stringify({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'zk' },
    spec: {
      replicas,
      serviceName: 'peers',
      template: { spec: { containers: [withClaim(container)], ...spec } },
      volumeClaimTemplates: [{ metadata: { name: 'kept' } }],
    },
  });
const configMap = (data: Fields): string =>
  JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'c' }, data });
const env = (values: Fields) => Object.entries(values).map(([name, value]) => ({ name, value }));
const PODS = 'zk-0.peers:2888:3888,zk-1.peers:2888:3888,zk-2.peers:2888:3888';
const OF_PODS = { ZOO_SERVERS: PODS, ALLOW_ANONYMOUS_LOGIN: 'yes' };
const LIMITS = 'tickTime=1500\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181';
const scripted = (script: string, replicas = 3): string =>
  statefulSet(replicas, {
    image: 'zookeeper:3.8.4',
    command: ['bash', '-ec', `${script}\nexec zkServer.sh start-foreground`],
  });
const WRITES = `cat > /conf/zoo.cfg <<END\n${LIMITS}\nEND\n`;
const LISTS =
  'for n in 1 2 3; do echo "server.$n=zk-$((n-1)).$(hostname -d):2888:3888" >> "$ZOO_CONF_DIR/zoo.cfg"; done\n';
const NUMBERS = 'echo $((${HOSTNAME##*-} + 1)) > /data/myid';
const mounted = { volumes: [{ name: 'v', configMap: { name: 'c' } }] };
const flags = (line: string, replicas = 3): string =>
  statefulSet(replicas, {
    image: 'example.org/kubernetes-zookeeper:1.0-3.4.14',
    command: ['sh', '-c', `start-zookeeper \\\n ${line}`],
  });
const ofBitnami = (replicas: number, more: Fields = {}, spec: Fields = {}): string =>
  statefulSet(replicas, { image: 'bitnami/zookeeper:3.9.3', env: env(OF_PODS), ...more }, spec);
const chart = ofBitnami(
  3,
  { command: ['/s/go.sh'], volumeMounts: [{ name: 'v', mountPath: '/s/go.sh', subPath: 'go.sh' }] },
  mounted,
);
const cluster = (spec: Fields): string =>
  JSON.stringify({ apiVersion: 'zookeeper.pravega.io/v1beta1', kind: 'ZookeeperCluster', spec });

describe('Kubernetes', () => {
  it.each<[string, string | string[], string[]]>([
    ['fewer pods than servers', ofBitnami(1), ['failure tooFewServers']],
    ['pods that all have the default id', ofBitnami(3), ['failure sameId']],
    [
      'a script in a ConfigMap that gives the id',
      [
        chart,
        configMap({
          'go.sh':
            'if [[ "$(hostname -s)" =~ ^(.+)-([0-9]+)$ ]]; then\n export ZOO_SERVER_ID=$((BASH + ${BASH_REMATCH[2]} + 1))\nelse exit 1; fi\nexec /entrypoint.sh /run.sh',
        }),
      ],
      [],
    ],
    ['that ConfigMap is missing', chart, ['unread script']],
    ['a script that writes both files', scripted(WRITES + LISTS + NUMBERS), []],
    [
      'it counts from 0',
      scripted(`${WRITES}${LISTS}echo \${HOSTNAME##*-} > /data/myid`),
      ['failure idNotListed'],
    ],
    ['it forgets myid', scripted(WRITES + LISTS), ['failure noId']],
    ['it lists too few', scripted(WRITES + LISTS + NUMBERS, 5), ['failure idNotListed']],
    ['it fetches something', scripted(`${WRITES}${LISTS}${NUMBERS}; curl -O x`), ['unread script']],
    [
      'it asks the network',
      scripted(`${WRITES}${NUMBERS}; if nslookup x; then ${LISTS} fi`),
      ['unread unknownValue'],
    ],
    ['it never ends', scripted('while true; do :; done'), ['unread script']],
    ['it calls itself', scripted('f() { f; }; f'), ['unread script']],
    ['it is not a script', scripted('if "'), ['unread script']],
    [
      'an init container writes the id',
      [
        statefulSet(
          3,
          {
            image: 'zookeeper',
            volumeMounts: [
              { name: 'v', mountPath: '/conf' },
              { name: 'd', mountPath: '/data' },
            ],
          },
          {
            initContainers: [
              {
                image: 'busybox',
                command: ['sh', '-c', 'expr $(hostname | rev | cut -d- -f1 | rev) + 1 > /mnt/myid'],
                volumeMounts: [{ name: 'd', mountPath: '/mnt' }],
              },
            ],
            volumes: [...mounted.volumes, { name: 'd', emptyDir: {} }],
          },
        ),
        configMap({
          'zoo.cfg': `${LIMITS}\n${PODS.split(',')
            .map((pod, at) => `server.${at + 1}=${pod}`)
            .join('\n')}`,
        }),
      ],
      ['loss ephemeralData'],
    ],
    ['a ConfigMap without servers or pods', configMap({ 'zoo.cfg': LIMITS }), ['unread noWorkload']],
    [
      'variables of a ConfigMap that is missing',
      ofBitnami(3, { envFrom: [{ configMapRef: { name: 'c' } }] }),
      ['unread notPassed'],
    ],
    ['flags', flags('--servers=3 --heap=1G'), []],
    ['flags for more servers', flags('--servers=5', 2), ['failure tooFewServers']],
    ['flags for one server', flags('--tick_time=2000'), ['risk eachAlone']],
    ['a flag that is not known', flags('--servers=3 --fast=1'), ['doubt unknownVariables']],
    ["Pravega's operator", cluster({ replicas: 5 }), []],
    ['a key that it does not have', cluster({ config: { synclimit: 3 } }), ['doubt unknownVariables']],
    [
      'another operator',
      JSON.stringify({ apiVersion: 'example.org/v1', kind: 'Kafka', spec: { zookeeper: { replicas: 3 } } }),
      ['unread unknownOperator'],
    ],
  ])('%s', (_name, text, found) => {
    expect(read(text).found).toEqual(found);
  });

  it.each([
    ['syncLimit=7', flags('--servers=3 --sync_limit=7')],
    [
      'server.2=0.0.0.0:2888:3888',
      ofBitnami(3, {
        command: [
          'sh',
          '-c',
          'ZOO_SERVER_ID=$((1 + ${HOSTNAME#zk-})) ZOO_SERVERS=$(echo $ZOO_SERVERS | sed "s|$HOSTNAME[^:]*|0.0.0.0|") /entrypoint.sh /run.sh',
        ],
      }),
    ],
    ['syncLimit=2', cluster({ config: { syncLimit: 0, additionalConfig: { syncLimit: '9' } } })],
    ['forceSync=no', cluster({ config: { additionalConfig: { forceSync: 'no' } } })],
    ['server.3=zk-2.peers.default.svc.cluster.local:2888:3888', scripted(WRITES + LISTS + NUMBERS)],
    [
      'syncLimit=8',
      scripted(`${WRITES}${LISTS}${NUMBERS}; sed -i 's/^syncLimit=.*/syncLimit=8/' /conf/zoo.cfg`),
    ],
    [
      'weight.2=20',
      scripted(
        `${WRITES}${LISTS}${NUMBERS}; for ((i=1; i<=3; i++)); do printf 'weight.%d=%s\\n' $i \${i}0; done | tee -a /conf/zoo.cfg`,
      ),
    ],
  ])('%s reaches zoo.cfg: %#', (line, text) => {
    expect(read(text).lines).toContain(line);
  });

  it('names the ConfigMap that has the value of a variable', () => {
    const list = { name: 'ZOO_SERVERS', valueFrom: { configMapKeyRef: { name: 'other', key: 'list' } } };
    expect(read(ofBitnami(3, { env: [list] })).said).toContain('reads ConfigMap other, which is not here');
  });

  it('takes the release from the end of a tag', () => {
    expect(read(flags('--servers=3')).release).toBe('3.4.14');
  });

  it('names the line of a script', () => {
    const text =
      'apiVersion: v1\nkind: Pod\nspec:\n  containers:\n    - image: zookeeper\n      command:\n        - sh\n        - -c\n        - |\n          mkdir /x\n          render-it\n';
    expect(read(text).notices).toMatchObject([
      { place: { line: 11 }, en: expect.stringContaining('"render-it"') as unknown },
    ]);
  });
});

it.each([
  ['pods', ofBitnami(51)],
  ['pods of an operator', cluster({ replicas: 1_000_000_000 })],
  ['a flag', flags('--servers=1000000000')],
  ['replicas of a service', official(undefined, { deploy: { replicas: 1_000_000 } })],
  ['a variable', bitnami(listed('n:1:2,'.repeat(5_000)))],
  [
    'a zoo.cfg',
    `${LIMITS}\n${Array.from({ length: 20_000 }, (_, id) => `server.${id}=h${id}:1:2`).join('\n')}`,
  ],
])('too many servers are refused: %s', (_name, text) => {
  expect(() => read(text)).toThrow(/servers are too many/);
});

it.each([
  ['tickTime={{ zk_tick }}', /Ansible/],
  ['tickTime=<%= @tick %>', /Puppet or Chef/],
  ['tickTime={{ .Values.tick }}', /helm template/],
  ['tickTime={{ getv "/tick" }}', /confd/],
  ['tickTime=${TICK}', /envsubst/],
  ['%{ for host in hosts ~}', /terraform/],
  ['services:\n  zk:\n    image: {{ zk_image }}', /Ansible/],
  [official(() => ({ ZOO_TICK_TIME: '${TICK}' })), /docker compose config/],
])('a template gets advice for its tool: %#', (text, advice) => {
  expect(() => read(text)).toThrow(advice);
});
