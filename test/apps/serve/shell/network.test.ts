/** The shell as a client over TCP. */
import { type AddressInfo, createServer } from 'node:net';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Ensemble, serve } from '../../../../cli/entries/serve.ts';
import { zablab } from '../../../cli/terminal.ts';
import { typed } from './typed.ts';

let ensemble: Ensemble;
beforeEach(async () => {
  ensemble = await serve({ servers: 3 });
});
afterEach(async () => {
  await ensemble.close();
});

it('reads and writes, with a path as its root', async () => {
  const connect = ensemble.connectString;
  expect((await typed(['create /app', 'create /app/a x', 'getEphemerals'], { connect })).text).toBe(
    'Created /app\nCreated /app/a\n[]\n',
  );
  const inside = await typed(
    ['ls /', 'get -w /a', 'set /a y', 'create -e /mine', 'getEphemerals', 'ls -R /', 'get /none', 'kill 3'],
    { connect: `${connect}/app` },
  );
  expect(inside.text.replace(/zxid: \d+/, 'zxid: …')).toBe(
    [
      '[a]\nx\n\nWATCHER::\n\nWatchedEvent state:SyncConnected type:NodeDataChanged path:/a zxid: …\n',
      'Created /mine\n[/mine]\n/\n/a\n/mine\nNode does not exist: /none\n',
      'kill: only for simulated servers (zablab shell --servers 3)\n',
    ].join(''),
  );
  expect(inside.code).toBe(1);
});

it('runs one command of the command line', async () => {
  const answer = await zablab([
    'shell',
    '--connect',
    ensemble.connectString,
    'create',
    '-s',
    '/a-',
    'two words',
  ]);
  expect(answer).toEqual({ code: 0, out: '', err: 'Created /a-0000000000\n' });
  const read = await zablab(['shell', '--connect', ensemble.connectString, 'get /a-0000000000']);
  expect(read).toEqual({ code: 0, out: 'two words\n', err: '' });
});

it('says that could not connect to any server', async () => {
  const refusing = createServer((socket) => socket.destroy());
  await new Promise<void>((listening) => {
    refusing.listen(0, '127.0.0.1', listening);
  });
  const server = `127.0.0.1:${(refusing.address() as AddressInfo).port}`;
  const { code, err } = await zablab(['shell', '--connect', server, 'ls', '/']);
  refusing.close();
  expect(err).toMatch(
    /^zablab: --connect 127\.0\.0\.1:\d+: could not connect to any server(?: \(ECONNRESET\))?\n$/,
  );
  expect(code).toBe(2);
});
