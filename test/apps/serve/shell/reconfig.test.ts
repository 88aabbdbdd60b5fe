/** `reconfig` with the options of zkCli. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { usagesOf } from '../../../../scenarios/story/intervention/frontEnds.ts';
import { folderWith } from '../../../cli/terminal.ts';
import { typed } from './typed.ts';

const AUTH = 'addauth digest super:test';
const folder = folderWith({
  'new.cfg':
    '\ufeff# Two voters\r\nserver.3=localhost:2890:3890;2183\r\nserver.1=localhost:2888:3888;2181\r\n',
  'zoo.cfg': 'tickTime=2000\nserver.1=localhost:2888:3888\n',
});
afterAll(() => folder.remove());

it('takes the members from a file', async () => {
  expect(await typed([AUTH, `reconfig -file "${join(folder.path, 'new.cfg')}"`])).toEqual({
    code: 0,
    text: [
      'Committed new configuration:',
      'server.1=localhost:2888:3888:participant;0.0.0.0:2181',
      'server.3=localhost:2890:3890:participant;0.0.0.0:2183',
      'version=100000002\n',
    ].join('\n'),
  });
});

it('changes nothing after a bad file, mixed forms or a repeated option', async () => {
  const { text, code } = await typed([
    AUTH,
    `reconfig -file "${join(folder.path, 'zoo.cfg')}"`,
    'reconfig -file missing.cfg',
    'reconfig -file new.cfg -remove 1',
    'reconfig -file new.cfg -members x',
    'reconfig -remove 1 -remove 2',
    'config -c',
  ]);
  expect(text.split('\n').slice(0, 6)).toEqual([
    expect.stringMatching(/^Error processing .*zoo\.cfg: expected only valid server/),
    expect.stringContaining('missing.cfg'),
    expect.stringContaining("Can't use -file or -members together with -add or -remove"),
    expect.stringContaining("Can't use -file and -members together"),
    expect.stringContaining('unexpected "-remove"'),
    '100000000 ',
  ]);
  expect(code).toBe(1);
});

it('prints why a removed server does not start', async () => {
  const { text } = await typed([AUTH, 'reconfig -remove 2', 'tick 1s', 'kill 2', 'start 2', 'status']);
  expect(text).toContain('server 2 exits: its configuration does not list it');
  expect(text).toContain('2 down');
});

it('lists -file only where it works', () => {
  expect(usagesOf('reconfig', 'shell').join()).toContain('[-file path]');
  expect(usagesOf('reconfig', 'serve').join()).toContain('[-v version] [-members id=host:port1:port2;');
});
