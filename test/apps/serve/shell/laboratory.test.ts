/** The verbs of the laboratory beside the commands of zkCli, and a client that lives in virtual time. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderWith, zablab } from '../../../cli/terminal.ts';
import { typed } from './typed.ts';

const event = (state: string): string =>
  `\nWATCHER::\n\nWatchedEvent state:${state} type:None path:null zxid: -1\n`;

it('continues with another server when its own is killed, in the same session', async () => {
  const { text, code } = await typed(['create -e /mine', 'kill 1', 'ls /', 'getEphemerals', 'status']);
  expect(text).toBe(
    [
      'Created /mine\n',
      `${event('Disconnected')}ok kill 1\n`,
      `${event('SyncConnected')}[mine, zookeeper]\n[/mine]\n`,
      '1 down, 2 follower, 3 leader; 1 client\n',
    ].join(''),
  );
  expect(code).toBe(0);
});

it('has no answer while there is no quorum, and its session outlives the outage', async () => {
  const { text, code } = await typed(['create -e /mine', 'kill 2,3', 'get /mine', 'start 2', 'ls /']);
  expect(text).toContain('KeeperErrorCode = ConnectionLoss for /mine\n');
  expect(text).toMatch(/\[mine, zookeeper\]\n$/);
  expect(code).toBe(1);
});

it('loses its session only when it is expired: pings continue while time passes', async () => {
  const { text } = await typed([
    'create -e /mine',
    'tick 90s',
    'ls /',
    'expire all',
    'ls /',
    'ls /',
    'connect',
    'ls /',
  ]);
  expect(text).toBe(
    [
      'Created /mine\nok tick 90s\n[mine, zookeeper]\n',
      `${event('Disconnected')}ok 1 expired\n`,
      `${event('Expired')}KeeperErrorCode = Session expired for /\n`,
      'Not connected\n[zookeeper]\n',
    ].join(''),
  );
});

it('reads old data from a server that is cut off, until that server notices', async () => {
  const { text } = await typed([
    'create /a old',
    'client 2 3',
    'partition 1|2,3',
    'set /a new',
    'client 1',
    'get /a',
    'tick 30s',
    'get /a',
  ]);
  expect(text.replaceAll(/\nWATCHER::\n\n.*\n/g, '')).toBe(
    'Created /a\nok partition 1|2,3\nold\nok tick 30s\nnew\n',
  );
});

it('continues with new servers after a reset', async () => {
  const { text, code } = await typed(['create /a', 'reset', 'ls /', 'config']);
  expect(text).toMatch(/ok reset\n\[zookeeper\]\nserver\.1=localhost:2888:3888:participant\n/);
  expect(code).toBe(0);
});

it('leaves a server that does not answer', async () => {
  expect((await typed(['create /a', 'pause 1'])).text).toBe('Created /a\nok pause 1\n');
});

it('records what was typed, so that the run can be repeated', async () => {
  const folder = folderWith({});
  try {
    await typed(['create /a x', 'kill 3', 'set /a y'], { record: join(folder.path, 'typed.ndjson') });
    const { code, out } = await zablab(['run', 'typed.ndjson'], { directory: folder.path });
    expect(code).toBe(0);
    expect(out).toContain('set /a = "y"');
  } finally {
    folder.remove();
  }
});

it('prints the same for the same script', async () => {
  const script = [
    'create -s /a/b',
    'create -s /a-',
    'stat /a-0000000000',
    'kill 3',
    'stat /',
    'expire all',
    'ls /',
  ];
  expect(await typed(script)).toEqual(await typed(script));
});

it('explains a command, and lists the verbs', async () => {
  const { text } = await typed(['help delete', 'help kill']);
  expect(text).toMatch(/^\tdelete \[-v version\] path\nDeletes a znode without children\./);
  expect(text).toContain('kill 3, start 3');
  expect(text).not.toContain('getAllChildrenNumber');
});

it.each([
  ['foo', 'Command not found: foo ("help" lists the commands)'],
  ['gett /', 'Command not found: gett: did you mean "get"?'],
  ['kill 9', 'server 9'],
  ['ls -z /', 'Unrecognized option: -z\nls [-s] [-w] [-R] path'],
])('says what is wrong with "%s"', async (line, expected) => {
  const { text, code } = await typed([line]);
  expect(text).toContain(expected);
  expect(code).toBe(1);
});
