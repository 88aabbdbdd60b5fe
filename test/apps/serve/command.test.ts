/** `zablab serve`, with its input and its two outputs. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { PassThrough } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { serve, type ServeCommandOptions } from '../../../cli/commands/serve/serve.ts';
import { contextOf } from '../../../cli/terminal/context.ts';
import { serve as serveHere } from '../../../cli/entries/serve.ts';
import { anyone, TestClient } from './testClient.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

const outputOf = (written: string[]) => ({
  isTTY: false,
  columns: 80,
  write: (text: string): void => {
    written.push(text);
  },
});

function served(options: ServeCommandOptions, directory = '.') {
  const [out, err]: [string[], string[]] = [[], []];
  const listeners: (() => void)[] = [];
  const io = {
    stdout: outputOf(out),
    stderr: outputOf(err),
    env: {},
    directory,
    onInterrupt: (listener: () => void) => {
      expect(out).toEqual([]);
      listeners.push(listener);
      return () => {};
    },
  };
  const input = new PassThrough();
  return {
    out,
    err,
    input,
    interrupt: () => listeners[0]?.(),
    ended: serve([], { port: '0', ...options }, contextOf(io, 'en'), input),
  };
}

it('answers each verb with one line, and reports a new leader elsewhere', async () => {
  const { out, err, input, ended } = served({});
  input.end(['kill 3', 'tick 5s', 'nonsense', '', 'quit', 'kill 1', ''].join('\r\n'));
  expect(await ended).toBe(0);
  const address = String.raw`127\.0\.0\.1:\d+`;
  expect(out.shift()).toMatch(new RegExp(`^${address},${address},${address}\n$`));
  expect(out).toEqual([
    'ok kill 3\n',
    'ok tick 5s\n',
    'error: unknown verb "nonsense" (help lists the verbs)\n',
    'ok quit\n',
  ]);
  expect(err.join('')).toMatch(/^no server leads: writes wait for a quorum\nserver [12] leads\n$/);
});

it('a recording of verbs with the line ends of Windows can be played', async () => {
  const folder = folderWith({});
  onTestFinished(() => folder.remove());
  const { input, ended } = served({ record: 'test.ndjson' }, folder.path);
  input.end('kill 3\r\ntick 5s\r\n');
  await ended;
  const { code, out } = await zablab(['run', 'test.ndjson'], { directory: folder.path });
  expect(code).toBe(0);
  expect(out).toContain('3 is killed');
});

it('prints a control port that it has chosen, and why it closes a connection', async () => {
  const { out, err, input, ended } = served({ servers: '1', control: '0' });
  await expect.poll(() => out.length, { timeout: 10_000 }).toBe(1);
  const socket = connect(Number(out[0]?.split(':')[1]), '127.0.0.1');
  socket.resume().write(Uint8Array.of(0, 0x20, 0, 0));
  await once(socket, 'close');
  input.end();
  await ended;
  expect(err).toEqual([
    expect.stringMatching(/^control port: http:\/\/127\.0\.0\.1:[1-9]\d+\n$/),
    'server 1 closes a connection: its packet has 2097152 bytes, and jute.maxbuffer is 1048575\n',
  ]);
});

async function answersTo(options: ServeCommandOptions, ...verbs: readonly string[]) {
  const { out, input, ended } = served(options);
  input.end(verbs.join('\n'));
  await ended;
  return out.slice(1).map((line) => line.trim());
}

it.each([
  [['kill 1,2', 'start 1 2', 'status'], /^ok 1 (leader|follower), 2 (leader|follower)/],
  [['kill 1', 'start 1,19'], /^error: .*19/],
  [['slow 9 1s'], /^error: .*9/],
  [['kill 1', 'reset 2-3', 'status'], /^ok 1 down/],
  [['pause 2', 'status'], /2 follower \(paused\)/],
  [['stauts'], /did you mean "status"/],
  [['tick 2h'], /^ok tick 2h$/],
])('the last answer to %j is %s', async (verbs, answer) => {
  expect((await answersTo({}, ...verbs)).at(-1)).toMatch(answer);
});

it('reports news as JSON, and ends on quit over HTTP', async () => {
  const { out, err, ended } = served({ control: '0', json: true });
  await expect.poll(() => out.length).toBe(1);
  const post = async (body: string) =>
    (
      await fetch(`http://127.0.0.1:${(JSON.parse(out[0] ?? '') as { control: number }).control}`, {
        method: 'POST',
        body,
      })
    ).text();
  await post('kill 3');
  expect([await post('quit'), await ended]).toEqual(['ok quit\n', 0]);
  expect(JSON.parse(err[0] ?? '')).toEqual({ kind: 'leader', server: null });
});

it('ends on a signal during a long tick', async () => {
  const { out, input, interrupt, ended } = served({});
  input.write('status\ntick 900h\n');
  await expect.poll(() => out.length).toBe(2);
  interrupt();
  expect(await ended).toBe(0);
  expect(out).not.toContain('ok tick 900h\n');
});

it('in Node each verb is a method, and errors are sentences', async () => {
  const ensemble = await serveHere();
  ensemble.slow(1, '200ms');
  expect(ensemble.status()).toBe('1 follower, 2 follower, 3 leader; 0 clients');
  await ensemble.quit();
  expect(() => ensemble.heal()).toThrow('the ensemble is closed');
  await expect(serveHere({ servers: 0 })).rejects.toThrow(/^ensemble\.servers: [^{]+$/);
});

it('clients can create TTL znodes', async () => {
  const ensemble = await serveHere({ servers: 1 });
  onTestFinished(() => ensemble.close());
  const client = new TestClient(ensemble.connectString);
  await client.open();
  const create = { type: 'createTTL', path: '/t', data: null, acl: anyone, flags: 5, ttlMs: 500 } as const;
  expect(await client.ask(create)).toMatchObject({ reply: { error: 'OK' } });
});
