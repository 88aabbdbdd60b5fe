/** The rollout job of the guide: what the manual and the reports advise is green, and what they warn of is not. */
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { folderWith, zablab } from '../../cli/terminal.ts';

const guide = readFileSync('docs/guides/ci.md', 'utf8');
const [, story = ''] = /<!-- file: rollout.yaml -->\n```yml\n([^`]*)```/.exec(guide) ?? [];
const [, job = ''] = /zablab (check rollout.yaml .*--fuzz.*)/.exec(guide) ?? [];

const cfg = (ids: readonly number[], more = ''): string =>
  `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n${ids.map((id) => `server.${id}=zk${id}:2888:3888\n`).join('')}${more}\n`;

const THREE = [1, 2, 3];

async function checked(old: string, next: string, text = story, line = job) {
  const folder = folderWith({
    'old.cfg': old,
    'zoo.cfg': next,
    'rollout.yaml': text.replace('conf/zoo.cfg', 'zoo.cfg'),
  });
  onTestFinished(() => folder.remove());
  return await zablab([...line.split(' '), '--workers', '1'], { directory: folder.path, columns: 400 });
}

it.each([
  ['adds a fourth server', cfg(THREE), cfg([1, 2, 3, 4])],
  ['adds a sixth server', cfg([1, 2, 3, 4, 5]), cfg([1, 2, 3, 4, 5, 6])],
  ['removes one server', cfg([1, 2, 3, 4]), cfg([2, 3, 4])],
])('a commit that %s passes', async (_, old, next) => {
  const { code, out } = await checked(old, next);
  expect([code, out]).toEqual([0, expect.stringContaining('the roll assumes any order and gate: port')]);
});

it('the commit that repairs forceSync=no passes, and one that keeps it does not', async () => {
  const repaired = await checked(cfg(THREE, 'forceSync=no'), cfg(THREE));
  expect([repaired.code, repaired.out]).toEqual([
    0,
    expect.stringContaining('forceSync=true from the start'),
  ]);
  const line = job.replace('--fuzz 50', '--fuzz 10');
  const kept = await checked(
    cfg(THREE, 'forceSync=no'),
    cfg(THREE, 'forceSync=no\nsnapCount=9000'),
    story,
    line,
  );
  expect([kept.code, kept.out]).toEqual([1, expect.stringMatching(/are LOST · forceSync=no.*zoo.cfg:9/)]);
});

const withPorts = (port: number): string => cfg(THREE).replaceAll(':3888', `:3888;${port}`);
const NETTY = 'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory';

it.each([
  [3, /changes admin.serverPort.*the AdminServer does not start/s, cfg(THREE, 'admin.serverPort=2181')],
  [3, /changes clientPortAddress/, cfg(THREE, 'clientPortAddress=10.0.0.1')],
  [3, /changes server.1,/, cfg(THREE).replace('zk1', '0.0.0.0')],
  [1, /serves no client with this value of serverCnxnFactory/, cfg(THREE, NETTY.replace('Netty', 'Nety'))],
  [2, /2181.*2182/, withPorts(2182)],
  [0, /2 passed\n$/, `${withPorts(2181)}clientPortAddress=0.0.0.0\nadmin.serverPort=8081\n${NETTY}`],
  [0, /^(?!.*did not recover).*2 passed\n$/s, cfg(THREE, 'leaderServes=no')],
])('a commit gets exit code %i and %s', async (wanted, text, next) => {
  const { code, out, err } = await checked(cfg(THREE), next, story, job.replace('--fuzz 50', '--fuzz 3'));
  expect([code, out + err]).toEqual([wanted, expect.stringMatching(text)]);
});

it('adding two servers is a split brain without any fault', async () => {
  const { code, out } = await checked(
    cfg(THREE),
    cfg([1, 2, 3, 4, 5]),
    story,
    'check rollout.yaml --no-built-in --fuzz 1',
  );
  expect([code, out]).toEqual([1, expect.stringMatching(/^✗ rollout.yaml +roll [\w ]+ · Split brain/)]);
});

it('a careful roll that an added fault stops is green, and the report says how to go on', async () => {
  const careful = story.replace('gate: port, ', '').replace('forEach: order\n', '');
  const { code, out } = await checked(cfg(THREE), cfg([1, 2, 3, 4]), careful);
  expect([code, out]).toEqual([
    0,
    expect.stringContaining('all servers serve again if you go on with the next step'),
  ]);
});

it('a careful roll that stops in some orders is told the order with which it passes', async () => {
  const { code, out } = await checked(
    cfg(THREE),
    cfg([1, 2, 3, 4]),
    story.replace('gate: port, ', ''),
    'check rollout.yaml --no-built-in --fuzz 1',
  );
  expect([code, out]).toEqual([1, expect.stringContaining('passes if the roll has order: followers first')]);
});
