/** `zablab diagnose` of configuration files as people have them. */
import { afterAll, describe, expect, it } from 'vitest';
import { objectionsTo } from '../../../../apps/diagnose/configuration/judgeConfiguration.ts';
import { readConfiguration } from '../../../../apps/diagnose/configuration/readConfiguration.ts';
import { resolveScenario } from '../../../../api/index.ts';
import { remarkText } from '../../../../api/message.ts';
import { badIn } from '../../../../scenarios/run/account/account.ts';
import { folderWith, zablab } from '../../../cli/terminal.ts';

const limits =
  'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\nautopurge.purgeInterval=1\n';
const servers = (hosts = ['a', 'b', 'c']) =>
  hosts.map((host, index) => `server.${index + 1}=${host}:${2888 + index}:${3888 + index}\n`).join('');
const plain = limits + servers();
const indented = (text: string) => text.replaceAll(/^(?=.)/gm, '    ');
const compose = (image: string, env: (id: number) => string) =>
  `services:\n${[1, 2, 3].map((id) => `  k${id}:\n    image: ${image}\n    environment: ${env(id)}\n`).join('')}  kafka: { image: kafka }\n`;

function ensembleIn(...input: Parameters<typeof readConfiguration>) {
  const { ensemble } = readConfiguration(...input);
  if (ensemble === null) throw new Error('not known');
  return ensemble;
}

const folder = folderWith({
  'zookeeper.properties': `${plain}maxClientCnxns=60\nadmin.enableServer=false\n`,
  'risky.cfg': `${plain.replace('/data', '/tmp/zk').replace('Interval=1', 'Interval=0').replace('initLimit=10', 'initLimit=30000')}forceSync=no\n`,
  'alone.cfg': 'tickTime=2000\ndataDir=/data\nclientPort=2181\n',
  'static.cfg': `${limits}dynamicConfigFile=/elsewhere/zoo.cfg.dynamic\n`,
  'zoo.cfg.dynamic': `${servers()}version=100000000\n`,
  'both.cfg': `${limits}dynamicConfigFile=zoo.cfg.dynamic\n${servers()}`,
  'mixed.cfg': `${limits}dynamicConfigFile=mixed.dynamic\n`,
  'mixed.dynamic': `${servers()}syncLimit=2\n`,
  'lost.cfg': `${limits}dynamicConfigFile=gone\n`,
  'zoo.cfg.j2': `${limits}{% for host in hosts %}\n`,
  'values.yaml': 'replicaCount: 3\ntickTime: 2000\n',
  'map.yaml': `apiVersion: v1\nkind: ConfigMap\ndata:\n  zoo.cfg: |\n${indented(plain.replace('=10', '=ten'))}`,
});
afterAll(() => folder.remove());
const diagnosed = (...argv: string[]) => zablab(['diagnose', ...argv], { directory: folder.path });
const documentOf = async (file: string) =>
  JSON.parse((await diagnosed(file, '--json')).out) as Record<string, unknown>;

it('a sound file is called sound, with what it survives', async () => {
  const { out, err } = await diagnosed('zookeeper.properties');
  expect(out).toMatch(/^This configuration is sound\n/);
  expect(out).toMatch(/the machine of the leader is lost: 9\.\ds without writes/);
  expect(out).not.toContain('remedy');
  expect(err).toBe('zookeeper.properties: not simulated: admin.enableServer\n');
});

it('risks are named with their lines', async () => {
  expect(await documentOf('risky.cfg')).toMatchObject({
    sound: false,
    risks: [
      { id: 'forceSync', line: 10 },
      { id: 'temporaryData', line: 4 },
      { id: 'longInitLimit' },
      { id: 'noPurging' },
    ],
    faults: expect.arrayContaining([
      expect.objectContaining({ fault: 'powerFailure', losesWrites: true }),
    ]) as unknown,
  });
});

it('one server has an outage, and is told to become three', async () => {
  expect(await documentOf('alone.cfg')).toMatchObject({
    outages: [{}, { lastedMs: 60_000 }],
    advice: expect.arrayContaining([expect.stringMatching(/^Run three servers/)]) as unknown,
  });
});

it.each([
  ['server 1 does not serve', [plain.replace('=c:', '=localhost:'), plain, plain]],
  [
    'a lost leader is not replaced',
    [plain.replace('b:2889', 'b:2999'), plain.replace('a:2888', 'a:2999'), plain],
  ],
  ['leaders do not last', [plain.replace(/tickTime=\d+/, 'tickTime=2')]],
  ['all servers together are not a quorum', [`${plain}group.1=1:2:3\nweight.1=0\nweight.2=0\nweight.3=0\n`]],
])('a configuration fails: %s', (sentence, texts) => {
  const files = texts.map((text, at) => ({ name: `zoo${at + 1}.cfg`, text }));
  const ensemble = ensembleIn(files, () => null);
  const bad = badIn(objectionsTo({ zablab: 3, ensemble, steps: [] }));
  expect(bad.map((remark) => remarkText(remark, 'en'))).toContainEqual(expect.stringContaining(sentence));
});

it('a dynamic file is found beside zoo.cfg', async () => {
  expect(await documentOf('static.cfg')).toMatchObject({ sound: true, servers: 3, remedy: null });
});

it.each([
  ['lost.cfg', /^zablab: lost\.cfg:7: the servers are listed in "gone", which is not here/],
  [
    'both.cfg',
    /^zablab: both\.cfg:8: the server does not start: with "dynamicConfigFile", "server.1" must be/,
  ],
  ['mixed.cfg', /^zablab: mixed\.dynamic:4: the server does not start: .* move "syncLimit" to zoo.cfg/],
  ['zoo.cfg.j2', /^zablab: zoo\.cfg\.j2:7: this is a template.*pass the file that Ansible/],
  ['values.yaml', /values of a Helm chart: pass the output of "helm template"/],
  ['map.yaml', /^map\.yaml:6:15: "initLimit" needs an integer/],
])('%s is refused in one line', async (file, line) => {
  expect(await diagnosed(file)).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringMatching(line) as unknown,
  });
});

describe('three servers without a warning', () => {
  const list = 'k1:2888:3888,k2:2888:3888,k3:2888:3888';
  const named = 'server.1=k1:2888:3888;2181 server.2=k2:2888:3888;2181 server.3=k3:2888:3888;2181';
  const pods = `apiVersion: apps/v1\nkind: StatefulSet\nspec:\n  replicas: 3\n  template: { spec: { containers: [{ image: 'zookeeper:3.6.4' }] } }\n---\n`;

  it.each<[string, string[], object]>([
    ["one server's file", [limits + servers(['0.0.0.0', 'b', 'c'])], {}],
    ['one machine', [limits + servers(['localhost', 'localhost', 'localhost'])], {}],
    [
      "an observer's file",
      [`${plain.replace(':3890', ':3890:observer')}server.4=d:1:2\npeerType=observer\n`],
      { servers: { length: 4 } },
    ],
    ['a file for each', [0, 1, 2].map((own) => limits + servers(['a', 'b', 'c'].with(own, '0.0.0.0'))), {}],
    ['a dynamic file alone', [servers()], { syncLimit: 5 }],
    [
      'the official image',
      [compose('zookeeper:3.8.4', (id) => `{ ZOO_MY_ID: ${id}, ZOO_SERVERS: "${named}" }`)],
      { syncLimit: 2, release: '3.8.4' },
    ],
    [
      'Bitnami',
      [
        compose(
          'bitnami/zookeeper:3.8',
          (id) => `["ZOO_SERVER_ID=${id}", "ZOO_SERVERS=${list}", "ZOO_SYNC_LIMIT=\${S:-7}"]`,
        ),
      ],
      { syncLimit: 7, release: '3.8.8' },
    ],
    [
      'Confluent',
      [
        compose(
          'confluentinc/cp-zookeeper:7.4.0',
          (id) => `{ ZOOKEEPER_SERVER_ID: ${id}, ZOOKEEPER_SERVERS: "${list.replaceAll(',', ';')}" }`,
        ),
      ],
      { tickTime: 3_000 },
    ],
    [
      'a ConfigMap for the pods of a StatefulSet',
      [`${pods}apiVersion: v1\nkind: ConfigMap\ndata:\n  zoo.cfg: |\n${indented(limits)}`],
      { release: '3.6.4' },
    ],
  ])('%s', (_name, texts, expected) => {
    const ensemble = ensembleIn(
      texts.map((text) => ({ name: 'file', text })),
      () => null,
    );
    const { run, warnings } = resolveScenario({ zablab: 3, ensemble, steps: [] });
    expect(run.ensemble).toMatchObject({ servers: { length: 3 }, ...expected });
    expect(warnings.filter(({ problem }) => problem.id !== 'zooCfg.keyIgnored')).toEqual([]);
  });
});

describe('what a manifest refers to', () => {
  const list = 'k1:2888:3888;k2:2888:3888;k3:2888:3888';
  const files: Record<string, string> = {
    '.env': 'SYNC="7" # ticks\n',
    'zk.env': `ZOOKEEPER_SERVERS=${list}\r\nZOOKEEPER_SYNC_LIMIT=7\r\n`,
    './conf/zoo.cfg': plain.replace('syncLimit=5', 'syncLimit=7'),
  };
  const ensembleOf = (text: string) =>
    ensembleIn([{ name: 'file', text }], (_, name) =>
      files[name] === undefined ? null : { name, text: files[name] },
    );
  const official = (more: string) => compose('zookeeper', (id) => `{ ZOO_MY_ID: ${id} }\n    ${more}`);
  const confluent = (more: (id: number) => string) =>
    compose('cp-zookeeper', (id) => `{ ZOOKEEPER_SERVER_ID: ${id}, ${more(id)} }`);
  const pod = `apiVersion: v1\nkind: Pod\nspec: { containers: [{ image: cp-zookeeper, env: [{ name: ZOOKEEPER_SERVERS, valueFrom: { configMapKeyRef: { key: list } } }, { name: ZOOKEEPER_SYNC_LIMIT, value: 7 }] }] }\n`;

  it.each([
    ['.env', confluent(() => `ZOOKEEPER_SERVERS: "${list}", ZOOKEEPER_SYNC_LIMIT: "\${SYNC:-3}"`)],
    ['env_file', compose('cp-zookeeper', (id) => `{ ZOOKEEPER_SERVER_ID: ${id} }\n    env_file: zk.env`)],
    ['a mounted folder', official('volumes: ["./conf:/conf:ro"]')],
    [
      'a config',
      `${official('configs: [{ source: c, target: /conf/zoo.cfg }]')}configs: { c: { file: ./conf/zoo.cfg } }\n`,
    ],
    ['a key of a ConfigMap', `${pod}---\napiVersion: v1\nkind: ConfigMap\ndata: { list: "${list}" }\n`],
    [
      'client ports on one host, and a client',
      `${confluent((id) => `ZOOKEEPER_SERVERS: "localhost:1:2;localhost:3:4;localhost:5:6", ZOOKEEPER_SYNC_LIMIT: 7, ZOOKEEPER_CLIENT_PORT: ${id}2181`)}  app: { environment: { ZOOKEEPER_SERVERS: "k1:2181" } }\n`,
    ],
  ])('%s', (_name, text) => {
    const { run, warnings } = resolveScenario({ zablab: 3, ensemble: ensembleOf(text), steps: [] });
    expect(run.ensemble).toMatchObject({ servers: { length: 3 }, syncLimit: 7 });
    expect(warnings.filter(({ problem }) => problem.id !== 'zooCfg.keyIgnored')).toEqual([]);
  });

  it.each([official('volumes: ["./gone:/conf"]'), official('extends: base')])(
    'is refused if it is missing: %#',
    (text) => {
      expect(() => ensembleOf(text)).toThrow(/pass th/);
    },
  );

  it("has Confluent's groups", () => {
    const text = confluent(() => `ZOOKEEPER_SERVERS: "${list}", ZOOKEEPER_GROUPS: "1:2;3"`);
    expect(ensembleOf(text).zooCfg).toContain('group.1=1:2\ngroup.2=3');
  });

  it('leaves out passwords and the digest of the superuser', () => {
    const text = `${plain}DigestAuthenticationProvider.superDigest=super:hush\nssl.keyStore.password=hush\n`;
    expect(JSON.stringify(ensembleOf(text))).not.toContain('hush');
  });
});

it('`measure` takes several files, and says why the outage of one server has no end', async () => {
  const measured = (...argv: string[]) =>
    zablab(['measure', ...argv, '--runs', '1'], { directory: folder.path });
  expect((await measured('lost.cfg', 'zoo.cfg.dynamic')).out).toContain('\n3 servers');
  expect((await measured('alone.cfg')).out).toContain('With 1 server no other can take over');
  expect(await measured('alone.cfg', 'paused-leader')).toMatchObject({ code: 2 });
});
