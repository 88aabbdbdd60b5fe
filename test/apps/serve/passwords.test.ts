/** No password of a client reaches a file or a link, and a replay has the same replies. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { connectRequestFrame, requestFrame } from '../../../model/index.ts';
import { resolveScenario, runScenario, type Scenario } from '../../../api/index.ts';
import { readRecorded } from '../../../clients/host/readRecorded.ts';
import { storyFromLink } from '../../../scenarios/story/link/storyLink.ts';
import { Host } from '../../../clients/host/host.ts';
import { servingStory } from '../../../clients/host/servingStory.ts';
import { RunRecorder, storyOfRun } from '../../../search/programs/runRecorder.ts';
import { answerOf, builtProgram, folderWith } from '../../cli/host.ts';

const SECRET = 'hunter2';
const digestOf = (credentials: string): string => createHash('sha1').update(credentials).digest('base64');
const ANN = `ann:${digestOf(`ann:${SECRET}`)}`;

const folder = folderWith({});
afterAll(() => folder.remove());
const program = await builtProgram();
const type = (line: string) =>
  answerOf(program, line.split(' '), {
    directory: folder.path,
    env: { ZABLAB_PAGE: 'http://127.0.0.1:4173/' },
  });

const sentIn = ({ recorded = [] }: Scenario): string =>
  recorded
    .map((input) => ('bytes' in input ? Buffer.from(input.bytes, 'base64url').toString() : ''))
    .join('');

const handshake = connectRequestFrame({
  lastZxidSeen: 0,
  timeoutMs: 6_000,
  session: '0x0',
  password: '',
  readOnly: null,
});
const auth = (scheme: string, credentials: string) =>
  requestFrame(-4, { type: 'auth', scheme, auth: credentials });
const login = auth('digest', `ann:${SECRET}`);
const entry = (id: string) => ({ perms: 31, scheme: 'auth', id });
const creation = { type: 'create', path: '/a', data: '', acl: [entry(`ann:${SECRET}`)], flags: 0 } as const;
const getAcl = requestFrame(9, { type: 'getACL', path: '/a' });

/** Sends the pieces after a handshake, and checks the recording. @returns What the client has received. */
function exchange(pieces: readonly Uint8Array[], first = handshake): string {
  const recorder = new RunRecorder();
  const host = new Host(servingStory({ servers: 1 }), { recorder }).start();
  let received = '';
  const listener = {
    opened: () => {},
    closed: () => {},
    received: (bytes: Uint8Array) => {
      received += Buffer.from(bytes).toString();
    },
  };
  const connection = host.connect('1', listener);
  for (const piece of [first, ...pieces]) {
    connection.send(piece);
    host.tick(10_000);
  }
  host.end();
  if (recorder.run === null) throw new Error('nothing was recorded');
  const story = storyOfRun(recorder.run);
  expect(sentIn(story)).not.toContain(SECRET.slice(0, 4));
  expect(runScenario(resolveScenario(story)).digest).toBe(recorder.run.end.digest);
  return received;
}

it.each([
  ['whole', [login]],
  ['byte by byte', Array.from(login, (byte) => Uint8Array.of(byte))],
  ['with another request', [Buffer.concat([login, requestFrame(-2, { type: 'ping' })])]],
])('a password that arrives %s proves the identity that ZooKeeper derives', (_how, pieces) => {
  expect(exchange([...pieces, requestFrame(1, creation), getAcl])).toContain(ANN);
});

it('a digest is no password', () => {
  const received = exchange([auth('digest', ANN), requestFrame(1, creation), getAcl]);
  expect(received).toContain(`ann:${digestOf(ANN)}`);
});

it('entries of the scheme auth lose their ids, and those that differed still count twice', () => {
  const acl = [entry(SECRET), entry(SECRET), entry(`bob:${SECRET}`)];
  const multi = requestFrame(1, { type: 'multi', parts: [creation] });
  const received = exchange([
    login,
    multi,
    requestFrame(2, { type: 'setACL', path: '/a', acl, version: -1 }),
    getAcl,
  ]);
  expect(received.split(ANN)).toHaveLength(3);
});

const changed = (frame: Uint8Array, at: number, value: number): Buffer => {
  const copy = Buffer.from(frame);
  copy.writeInt32BE(value, at);
  return copy;
};

it.each([
  ['of another scheme', auth('token', SECRET)],
  ['that is cut off', login.subarray(0, -1)],
  ['that is too long', changed(login, 0, 2_000_000)],
  ['that cannot be read', changed(login, 16, 1_000)],
  ['of SASL', changed(login, 8, 102)],
])('a packet %s is not kept', (_what, packet) => {
  expect(exchange([packet])).not.toContain('ann');
});

it('a password in place of a handshake is not kept', () => {
  expect(exchange([], login)).toBe('');
});

it('the recording of the shell, its trace and its link have the digest only', async () => {
  await type(`shell --record shell.ndjson addauth digest ann:${SECRET}`);
  const link = await type('view shell.ndjson');
  const sent = sentIn(storyFromLink(link.out.trim().split('#file=')[1] ?? ''));
  expect(sent).toContain(ANN);
  expect(sent).not.toContain(SECRET);
  expect(await type('run shell.ndjson --trace trace.ndjson')).toMatchObject({ code: 0, err: '' });
  const trace = readFileSync(join(folder.path, 'trace.ndjson'), 'utf8');
  expect(trace).toContain(ANN);
  expect(trace + link.err).not.toContain(SECRET);
});

it('the files of a program that fails have no password', async () => {
  writeFileSync(
    join(folder.path, 'p.mjs'),
    `export default async (client) => {
      await (await client.connect()).addAuth('digest', 'ann:${SECRET}');
      throw new Error('the end');
    };`,
  );
  const { code, out } = await type(
    'run p.mjs --record out/r.ndjson --history out/h.ndjson --junit out/j.xml --json',
  );
  expect(code).toBe(1);
  const textOf = (name: string): string => readFileSync(join(folder.path, 'out', name), 'utf8');
  const sent = sentIn(readRecorded(textOf('r.ndjson')).story);
  expect(sent).toContain(ANN);
  expect([out, sent, ...readdirSync(join(folder.path, 'out')).map(textOf)].join()).not.toContain(SECRET);
});

it('a recording of format 2 replays with the same identity, and neither its link nor its trace has the password', async () => {
  const story = { ...servingStory({ servers: 1 }), recording: 2 };
  const frames = [handshake, login, requestFrame(1, creation), getAcl];
  const lines = [
    { recording: 2, zablab: '0.2.0', startedAt: '2026-01-01', story },
    ...frames.map((frame, index) => ({
      t: 1_000_000 + index * 10_000,
      connection: 1,
      server: 1,
      bytes: Buffer.from(frame).toString('base64url'),
    })),
    { t: 1_040_000, tick: 0 },
  ];
  writeFileSync(join(folder.path, 'old.ndjson'), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  const { out } = await type('run old.ndjson --json --trace old-trace.ndjson');
  expect(JSON.parse(out)).toMatchObject({ verdict: 'passed', servers: [{ lastProcessedZxid: '0x2' }] });
  const trace = readFileSync(join(folder.path, 'old-trace.ndjson'), 'utf8');
  const { scenario } = JSON.parse(trace.slice(0, trace.indexOf('\n'))) as { scenario: Scenario };
  expect(trace).toContain(ANN);
  expect(trace + sentIn(scenario)).not.toContain(SECRET);
  const link = await type('view old.ndjson');
  expect(sentIn(storyFromLink(link.out.trim().split('#file=')[1] ?? ''))).toBe(sentIn(scenario));
});
