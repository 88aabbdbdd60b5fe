/** `zablab serve`, with its input and its two outputs. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { PassThrough } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { serve, type ServeCommandOptions } from '../../cli/commands/serve.ts';
import { contextOf } from '../../cli/context.ts';
import { folderWith, zablab } from '../cli/terminal.ts';

const outputOf = (written: string[]) => ({
  isTTY: false,
  columns: 80,
  write: (text: string): void => {
    written.push(text);
  },
});

function served(options: ServeCommandOptions, directory = '.') {
  const [out, err]: [string[], string[]] = [[], []];
  const io = {
    stdout: outputOf(out),
    stderr: outputOf(err),
    env: {},
    directory,
    onInterrupt: () => () => {},
  };
  const input = new PassThrough();
  return { out, err, input, ended: serve({ port: '0', ...options }, contextOf(io, 'en'), input) };
}

it('answers each verb with one line, and reports a new leader elsewhere', async () => {
  const { out, err, input, ended } = served({});
  input.end(['kill 3', 'tick 5s', 'nonsense', '', 'quit', 'kill 1', ''].join('\r\n'));
  expect(await ended).toBe(0);
  const address = String.raw`127\.0\.0\.1:\d+`;
  expect(out.shift()).toMatch(new RegExp(`^${address},${address},${address}\n$`));
  expect(out).toEqual(['ok kill 3\n', 'ok tick 5s\n', expect.stringMatching(/^error: unknown verb .*\n$/)]);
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
