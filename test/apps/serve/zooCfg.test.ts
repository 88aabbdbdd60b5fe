/** Given a `zoo.cfg`, a live ensemble allows its clients what ZooKeeper allows them with that file. */
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { resolveScenario, runScenario } from '../../../api/index.ts';
import { RawConnection } from '../../../tools/captures/service/rawConnection.ts';
import { doVerb } from '../../../apps/serve/doVerb.ts';
import { liveStory } from '../../../cli/live/liveStory.ts';
import { EnsembleServer } from '../../../cli/live/serve/ensembleServer.ts';
import { contextOf } from '../../../cli/terminal/context.ts';
import { Host } from '../../../clients/host/host.ts';
import { digestId } from '../../../model/znodes/requests/authentication.ts';
import { RunRecorder } from '../../../search/programs/runRecorder.ts';
import { folderWith } from '../../cli/terminal.ts';
import { anyone } from './testClient.ts';

const PLAIN = `tickTime=2000
initLimit=10
syncLimit=5
dataDir=/var/lib/zk
clientPort=2181
${[1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888`).join('\n')}
`;
const SECRET = digestId('root:x');
const OPEN = `${PLAIN}maxClientCnxns=0
extendedTypesEnabled=true
reconfigEnabled=true
4lw.commands.whitelist=mntr, conf
DigestAuthenticationProvider.superDigest=${SECRET}
`;

const storyWith = (ensemble: object): string =>
  JSON.stringify({ zablab: 3, ensemble, steps: [{ at: '0s', start: 'all' }] });

async function read(file: string, zooCfg: string, set: readonly string[] = [], others = {}) {
  const folder = folderWith({
    ...others,
    'zoo.cfg': zooCfg,
    'inline.yaml': storyWith({ zooCfg }),
    'named.yaml': storyWith({ zooCfgFile: 'zoo.cfg' }),
  });
  onTestFinished(() => folder.remove());
  const output = { isTTY: false, columns: 80, write: () => {} };
  const io = { stdout: output, stderr: output, env: {}, directory: folder.path, onInterrupt: () => () => {} };
  const warnings: string[] = [];
  return {
    ...(await liveStory(file, { set }, contextOf(io, 'en'), (line) => warnings.push(line))),
    warnings,
  };
}

async function answersTo(words: readonly string[], ...given: Parameters<typeof read>) {
  const { scenario, access } = await read(...given);
  const server = await EnsembleServer.start(scenario, { port: 0, host: '127.0.0.1', ...access });
  onTestFinished(() => server.close());
  const port = Number(server.connectString.split(':').at(-1));
  return await Promise.all(words.map((word) => text(connect(port, '127.0.0.1').end(word))));
}

const refusal = (word: string): string => `${word} is not executed because it is not in the whitelist.\n`;

function allowedBy(host: Host) {
  const client = new RawConnection(host, 1, {});
  const create = { data: '', acl: anyone, flags: 0 };
  const isSuperuser = (auth: string): boolean => {
    client.request({ type: 'auth', scheme: 'digest', auth });
    return client.request({ type: 'create', path: '/zookeeper/config/a', ...create })?.error === 'OK';
  };
  const others = Array.from({ length: 69 }, () => new RawConnection(host, 1, {}));
  return {
    connections: 1 + others.filter(({ granted }) => granted !== null).length,
    ttl: client.request({ type: 'createTTL', path: '/t', ...create, flags: 5, ttlMs: 9 })?.error,
    superusers: ['super:test', 'super:zoo.cfg', 'root:x'].filter(isSuperuser),
    reconfig: host.ensemble.config.reconfigEnabled,
  };
}

function statusWithoutQuorum(host: Host): string {
  for (const verb of ['kill 2,3', 'tick 30s']) doVerb(verb, host);
  return doVerb('status', host);
}

describe.each(['zoo.cfg', 'inline.yaml', 'named.yaml'])('%s', (file) => {
  it('has the defaults of ZooKeeper', async () => {
    const { scenario, access } = await read(file, PLAIN);
    const host = new Host(scenario, access).start();
    expect(allowedBy(host)).toEqual({
      connections: 60,
      ttl: 'UNIMPLEMENTED',
      superusers: [],
      reconfig: false,
    });
    expect(statusWithoutQuorum(host)).toContain('1 looking');
  });

  it('has what the file switches on, and records that without the secret', async () => {
    const { scenario, access } = await read(file, OPEN, ['readonlymode.enabled=true']);
    const recorder = new RunRecorder();
    const host = new Host(scenario, { ...access, recorder }).start();
    expect(allowedBy(host)).toEqual({ connections: 70, ttl: 'OK', superusers: ['root:x'], reconfig: true });
    expect(statusWithoutQuorum(host)).toContain('1 read-only');
    host.end();
    const { story = scenario, inputs = [], end } = recorder.run ?? {};
    expect(JSON.stringify(story)).not.toContain(SECRET);
    const replay = runScenario(resolveScenario({ ...story, recorded: inputs, until: `${end?.t}us` }));
    expect(replay.digest).toBe(end?.digest);
  });

  it('answers the words of its whitelist', async () => {
    const answers = await answersTo(['mntr', 'srvr', 'ruok'], file, OPEN);
    expect(answers).toEqual([
      expect.stringContaining('zk_version'),
      expect.stringContaining('Mode:'),
      refusal('ruok'),
    ]);
  });
});

it.each([
  [[], [refusal('ruok'), refusal('isro'), refusal('wchc')]],
  [['4lw.commands.whitelist=*'], ['imok', 'rw', '\n']],
  [['readOnlyMode=true'], [refusal('ruok'), 'rw', refusal('wchc')]],
  [['release=3.4.14'], ['imok', 'rw', refusal('wchc')]],
  [['release=3.4.6'], ['imok', 'rw', '\n']],
])('answers four-letter words with --set %j', async (set, answers) => {
  expect(await answersTo(['ruok', 'isro', 'wchc'], 'zoo.cfg', PLAIN, set)).toEqual(answers);
});

const FLAGS = `-Dreadonlymode.enabled=true -Dzookeeper.extendedTypesEnabled=true -Dzookeeper.DigestAuthenticationProvider.superDigest=${SECRET}`;
const ZOO_SERVERS = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888;2181`).join(' ');
const service = (id: number): string => `  zk${id}:
    image: zookeeper:3.9.5
    environment: { ZOO_MY_ID: ${id}, ZOO_SERVERS: "${ZOO_SERVERS}", ZOO_4LW_COMMANDS_WHITELIST: ruok, JVMFLAGS: "${FLAGS}" }
`;

it.each(['zoo.cfg', 'named.yaml', 'compose.yaml'])('follows the system properties of %s', async (file) => {
  const others = {
    'java.env': `SERVER_JVMFLAGS="${FLAGS} -Dzookeeper.4lw.commands.whitelist=ruok"\n`,
    'compose.yaml': `services:\n${[1, 2, 3].map(service).join('')}`,
  };
  const { scenario, access, warnings } = await read(file, PLAIN, [], others);
  const host = new Host(scenario, access).start();
  expect(allowedBy(host)).toEqual({ connections: 60, ttl: 'OK', superusers: ['root:x'], reconfig: false });
  expect(statusWithoutQuorum(host)).toContain('1 read-only');
  expect(access.whitelist).toBe('ruok');
  expect(warnings.join()).not.toMatch(/readonlymode|extendedTypes|superDigest|whitelist/);
});

it('replays a stored recording with the defaults that it was made with', async () => {
  const { scenario } = await read('zoo.cfg', PLAIN);
  const { service } = resolveScenario({ ...scenario, recording: 3, recorded: [] }).run.ensemble;
  expect(service).toMatchObject({ readOnlyMode: true, superDigest: digestId('super:test') });
});
