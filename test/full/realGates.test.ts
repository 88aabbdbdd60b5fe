/** What the client port of Debian's ZooKeeper answers in each state. test/scenarios/gates.test.ts holds the model to the same table. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { newSessionFrame } from '../../apps/conform/lockstep/clients.ts';
import { requestFrame } from '../../model/znodes/wire/requestFrame.ts';
import { folderWith } from '../cli/terminal.ts';
import { freePort } from '../support/freePort.ts';
import { type PortState, portStates, probes } from '../support/portStates.ts';

const HOST = '127.0.0.1';
const CLASSES = '/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-nop.jar';
const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests\n';
const SILENCE_MS = 1_000;
const PATIENCE = { timeout: 90_000, interval: 200 };

const folder = folderWith({});
afterAll(() => folder.remove());

/** @param pipe - A data file that is a named pipe, so that loading lasts until the test writes it. */
function start(id: number, port: number, settings: readonly string[], { pipe = '', readOnly = false } = {}) {
  const data = join(folder.path, String(port));
  mkdirSync(join(data, 'version-2'), { recursive: true });
  writeFileSync(join(data, 'myid'), String(id));
  const own = [`dataDir=${data}`, `clientPort=${port}`, `clientPortAddress=${HOST}`];
  const common = [
    'tickTime=2000',
    'initLimit=10',
    'syncLimit=10',
    'admin.enableServer=false',
    '4lw.commands.whitelist=ruok',
  ];
  writeFileSync(join(data, 'zoo.cfg'), [...own, ...common, ...settings].join('\n'));
  if (pipe !== '') execFileSync('mkfifo', [join(data, 'version-2', pipe)]);
  const options = [
    '-Xmx128m',
    '-XX:TieredStopAtLevel=1',
    '-XX:+UseSerialGC',
    `-Dreadonlymode.enabled=${readOnly}`,
  ];
  const main = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
  const java = spawn('java', [...options, '-cp', CLASSES, main, join(data, 'zoo.cfg')], { stdio: 'ignore' });
  const ended = once(java, 'exit');
  const kill = async (): Promise<void> => {
    java.kill('SIGKILL');
    await ended;
  };
  onTestFinished(kill);
  return { kill, pause: () => java.kill('SIGSTOP'), pipe: join(data, 'version-2', pipe) };
}

/** Sends each message after the answer to the one before. @returns The last answer, which may be empty; null if the port refuses. */
function ask(port: number, ...messages: readonly (string | Uint8Array)[]): Promise<Buffer | null> {
  return new Promise((resolve) => {
    const unsent = [...messages];
    let answer: Buffer | null = null;
    const socket = connect(port, HOST).setTimeout(SILENCE_MS, () => socket.destroy());
    const onward = (bytes: Buffer = Buffer.alloc(0)): void => {
      const next = unsent.shift();
      answer = next === undefined ? Buffer.concat([answer ?? Buffer.alloc(0), bytes]) : Buffer.alloc(0);
      if (next !== undefined) socket.write(next);
    };
    socket
      .on('connect', onward)
      .on('data', onward)
      .on('error', () => socket.destroy());
    socket.on('close', () => resolve(answer));
  });
}

async function answersAt(port: number) {
  const write = requestFrame(1, { type: 'setData', path: '/', data: '', version: -1 });
  const [ruok, srvr, reply] = await Promise.all([
    ask(port, 'ruok'),
    ask(port, 'srvr'),
    ask(port, newSessionFrame(), write),
  ]);
  const mode = /Mode: .*/.exec(String(srvr))?.[0];
  // A reply has its length, the xid, the zxid and the error code.
  const takesWrite = reply !== null && reply.length >= 20 && reply.readInt32BE(16) === 0;
  return { ruok: ruok?.toString() ?? null, srvr: mode ?? srvr?.toString() ?? null, takesWrite };
}

/** @param writePort - Where a client would write. */
async function expectState(state: PortState, port: number, words: object, writePort = port): Promise<void> {
  await vi.waitFor(async () => {
    const { ruok, srvr, takesWrite } = await answersAt(port);
    expect({ ruok, srvr }, state).toEqual(words);
    const serving = writePort === port ? takesWrite : !takesWrite && (await answersAt(writePort)).takesWrite;
    const passes = { port: ruok !== null, ruok: ruok === 'imok', srvr: srvr?.startsWith('Mode: '), serving };
    expect(
      probes.filter((gate) => passes[gate]),
      state,
    ).toEqual(portStates[state].passes);
  }, PATIENCE);
}

it('the members of an ensemble answer as the gates assume', async () => {
  const port = await freePort();
  const members = [1, 2, 3].map((id) => `server.${id}=${HOST}:${port + 2 * id}:${port + 2 * id + 1}`);
  const settings = [...members, 'leaderServes=no'];
  const first = start(1, port, settings, { pipe: 'currentEpoch' });
  // The pipe opens when the server has come to this file.
  const epoch = await open(first.pipe, 'w');
  await expectState('loading', port, { ruok: '', srvr: '' });
  await epoch.writeFile('0');
  await epoch.close();
  await expectState('without a quorum', port, { ruok: 'imok', srvr: NOT_SERVING });
  start(2, port + 1, settings, { readOnly: true });
  await expectState('following', port, { ruok: 'imok', srvr: 'Mode: follower' });
  await expectState('leading with leaderServes=no', port + 1, { ruok: 'imok', srvr: NOT_SERVING }, port);
  first.pause();
  await expectState('paused', port, { ruok: '', srvr: '' });
  await first.kill();
  await expectState('down', port, { ruok: null, srvr: null });
  await expectState('read-only', port + 1, { ruok: 'imok', srvr: 'Mode: read-only' });
}, 300_000);

it('a standalone server answers ruok while it loads', async () => {
  const port = await freePort();
  // Nothing ever writes this snapshot.
  start(1, port, [], { pipe: 'snapshot.0' });
  const words = { ruok: 'imok', srvr: NOT_SERVING };
  await expectState('standalone, loading', port, words);
  // A server that has skipped the snapshot would serve by now.
  await setTimeout(2 * SILENCE_MS);
  expect(await answersAt(port)).toMatchObject(words);
}, 300_000);
