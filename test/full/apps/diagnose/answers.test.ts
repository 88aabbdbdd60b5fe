/** A configuration is sound, has a problem, or is not known; and what is passed on has only its simulated values. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { withoutSecrets } from '../../../../scenarios/story/resolve/withoutSecrets.ts';
import { readStory, resolveScenario, runScenario } from '../../../../api/index.ts';
import { folderWith, zablab } from '../../../cli/terminal.ts';

const LIMITS = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n';
const SERVERS = 'server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n';
const SECRETS =
  '# was: hush1\n! hush2\nvendor.key=hush3\nssl.keyStore.location=/hush4\nhush5\ndataLogDir=/log # hush6\n';
const volumesOf = (name: string): string => `volumes: ['d${name}:/data', 'l${name}:/datalog']`;
const compose = (image: string, env: string): string =>
  `services:\n${['a', 'b', 'c'].map((name, at) => `  ${name}: { image: '${image}', ${volumesOf(name)}, environment: { ${env.replace('#', String(at + 1))} } }\n`).join('')}volumes: { da:, db:, dc:, la:, lb:, lc: }\n`;
const LIST = `ZOO_SERVERS: '${SERVERS.trim().replaceAll('\n', ';2181 ')};2181'`;
const story = (...files: string[]): string =>
  JSON.stringify({
    zablab: 3,
    ensemble: { zooCfg: files, myid: ['1', '2', '3'] },
    steps: [
      { at: '0s', start: [2, 3] },
      { at: '5s', start: 1 },
    ],
    until: '30s',
  });
const plain = LIMITS + SERVERS;

const folder = folderWith({
  'sound.yaml': compose('zookeeper:3.9', `ZOO_MY_ID: #, ${LIST}`),
  'no-ids.yaml': compose('zookeeper:3.9', LIST),
  'word.yaml': compose('zookeeper:3.9', `ZOO_MY_ID: #, ${LIST}, ZOO_TICK_TIME: 2s`),
  'variable.yaml': compose('zookeeper:3.9', `ZOO_MY_ID: #, ${LIST}, ZOO_PURGE: 1`),
  'image.yaml': compose('example.org/zookeeper', 'MYID: #'),
  'ports.cfg': plain.replaceAll(/=[bc]:/g, '=a:'),
  'plain.cfg': plain,
  'misspelt.cfg': `${plain}forcesync=no\nzookeeper.snapCount=5\nrequireClientAuthScheme=sasl\n`,
  'secure.cfg': `${plain}secureClientPort=2281\n`,
  'netty.cfg': `${plain}secureClientPort=2281\nserverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n`,
  'marked.cfg': `\uFEFF${plain}`,
  'ported.cfg': plain.replaceAll(':3888', ':3888;2181'),
  'bitnami.yaml': compose(
    'bitnami/zookeeper:3.7.0',
    'ZOO_SERVER_ID: #, ZOO_SERVERS: "a:2888:3888,b:2888:3888,c:2888:3888"',
  ),
  'values.yaml': 'zookeeper:\n  enabled: true\n  replicas: 3\n',
  'secret.cfg': SECRETS + plain,
  'comment.cfg': SECRETS + plain.replace(':3888', ':3888 # hush7'),
  'space.cfg': plain.replace(':3888', ':3888 '),
  'secret.json': story(SECRETS + plain, plain, plain),
  'quorum-port.json': story(plain.replaceAll(/([bc]):2888/g, '$1:2999'), plain, plain),
  'election-port.json': story(plain.replaceAll(/([bc]):2888:3888/g, '$1:2888:3999'), plain, plain),
});
afterAll(() => folder.remove());
const command = (line: string) => zablab(line.split(' '), { directory: folder.path });
const documentOf = async (line: string) =>
  JSON.parse((await command(`${line} --json`)).out) as Record<string, unknown>;
const containing = (text: string): unknown => expect.stringContaining(text);

it.each<[string, number, object]>([
  ['sound.yaml', 0, { answer: 'healthy', sound: true, text: containing('is sound'), fetch: [] }],
  ['no-ids.yaml', 1, { answer: 'problem', sound: false, cause: containing('set ZOO_MY_ID'), faults: [] }],
  ['word.yaml', 1, { answer: 'problem', failures: [containing('"tickTime" needs an integer')] }],
  ['ports.cfg', 1, { answer: 'problem', cause: containing('both use a:2888'), faults: [] }],
  [
    'variable.yaml',
    3,
    { answer: 'unknown', sound: false, unknown: [containing('ZOO_PURGE')], risks: [], faults: [] },
  ],
  ['secure.cfg', 0, { answer: 'healthy' }],
  ['secure.cfg --release 3.9.5', 3, { answer: 'unknown', unknown: [containing('only if it uses Netty')] }],
  ['bitnami.yaml', 1, { cause: containing('ALLOW_ANONYMOUS_LOGIN') }],
  ['ported.cfg --release 3.4.14', 1, { cause: containing('release 3.4 does not start') }],
  ['netty.cfg', 0, { answer: 'healthy' }],
  ['image.yaml', 3, { answer: 'unknown', servers: null, risks: [], fetch: [containing('zoo.cfg and myid')] }],
])('%s exits with %d', async (file, code, expected) => {
  const result = await command(`diagnose ${file} --strict --json`);
  expect(JSON.parse(result.out)).toMatchObject(expected);
  expect(result.code).toBe(code);
});

it.each([
  ['check no-ids.yaml --no-built-in', 1],
  ['check variable.yaml --no-built-in', 3],
  ['fuzz variable.yaml --runs 2 --workers 1', 3],
  ['measure variable.yaml --runs 1 --strict', 3],
  ['check image.yaml', 3],
  ['diagnose image.yaml', 0],
  ['fuzz space.cfg --release 3.4.14 --runs 2 --workers 1', 0],
  ['fuzz space.cfg --release 3.4.14 --exec true --runs 1', 3],
])('%s exits with %d', async (line, code) => {
  expect((await command(line)).code).toBe(code);
});

it('a key that is nearly right is a risk', async () => {
  const { answer, advice } = await documentOf('diagnose misspelt.cfg');
  expect(answer).toBe('problem');
  expect((advice as string[])[0]).toMatch(
    /: write forceSync for forcesync, write snapCount for zookeeper.snapCount$/,
  );
});

it('a byte order mark before a key is named', async () => {
  expect((await command('diagnose marked.cfg')).err).toContain(
    'cannot read a file with this byte order mark',
  );
});

it('the values of a chart get advice for Helm', async () => {
  expect(await command('diagnose values.yaml')).toMatchObject({ code: 2, err: containing('helm template') });
});

it('`measure` says what its figures leave out', async () => {
  expect(await command('measure variable.yaml --runs 1')).toMatchObject({
    code: 0,
    err: containing('ZOO_PURGE'),
  });
});

it('the zoo.cfg of a running server gives the settings, and not the effect of a variable', async () => {
  expect(await documentOf('diagnose image.yaml plain.cfg')).toMatchObject({
    answer: 'unknown',
    servers: 3,
    unknown: [containing('the effect of MYID')],
  });
});

it('release 3.4 trims a space after a server, and later ones do not', async () => {
  expect(await documentOf('diagnose space.cfg --release 3.4.14')).toMatchObject({ sound: true });
  expect((await command('diagnose space.cfg')).err).toMatch(/^space\.cfg:6:10: .*remove the space/);
});

it.each(['quorum-port.json', 'election-port.json'])(
  '%s: the port is the cause, and its file the remedy',
  async (file) => {
    expect(await documentOf(`diagnose ${file}`)).toMatchObject({
      cause: containing('server 2 is not at port'),
      text: 'Correct the address or port in the zoo.cfg of server 1',
      next: null,
    });
  },
);

describe('comments, and values that are not simulated', () => {
  it.each(['measure secret.cfg --runs 1', 'diagnose secret.cfg', 'diagnose secret.json'])(
    'are not in the story of "%s"',
    async (line) => {
      const name = `${line.replaceAll(/\W/g, '')}.yaml`;
      const { out, err } = await command(`${line} --out ${name}`);
      const written = readFileSync(join(folder.path, name), 'utf8');
      expect(written).toContain('tickTime=2000');
      expect(written + out + err).not.toContain('hush');
    },
  );

  it('leave warnings and errors their lines', async () => {
    expect((await command('diagnose secret.cfg')).err).toContain(
      'secret.cfg:3:1: warning: unknown key "vendor.key"',
    );
    expect((await command('diagnose comment.cfg')).err).toMatch(
      /^comment\.cfg:12:10: zoo\.cfg has no comments at the end of a line[^#]*$/,
    );
  });

  it('leave a story its digest', async () => {
    const { scenario } = readStory(readFileSync(join(folder.path, 'secret.json'), 'utf8'));
    expect(await documentOf('run secret.json')).toMatchObject({
      digest: runScenario(resolveScenario(scenario)).digest,
    });
  });

  it.each([
    ['a=b\\\n  hush\ntickTime=1', '\n\ntickTime=1'],
    ['forceSync=no # hush', 'forceSync=no #'],
    ['server.1=a:\\\n  1:2', 'server.1=a:\\\n  1:2'],
    ['dataDir=C:/zk\\\npassword=hush', 'dataDir=C:/zk#\n'],
    ['password=hush\\uZ', '             \\u'],
  ])('%j', (text, kept) => {
    expect(withoutSecrets(text, 'dropped')).toBe(kept);
  });
});
