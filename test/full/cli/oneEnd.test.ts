/** Stories that stop, loop or are long get the same answer from each command. */
import { afterAll, expect, it } from 'vitest';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { capsuleOf, resolveScenario, runScenario, writeCapsule } from '../../../api/index.ts';
import { given } from '../../support/given.ts';
import { storedFailure } from '../../../tools/generate/pins/storedFailures.ts';

const story = (ensemble: string, ...steps: string[]): string =>
  `zablab: 3\nensemble: { ${ensemble} }\nsteps:\n${['at: 0s, start: all', ...steps].map((step) => `  - { ${step} }\n`).join('')}`;
const write = 'at: 5s, write: { path: /a, value: x }';

const folder = folderWith({
  'loop.yaml': story('servers: 3, release: 3.8.4', write, 'at: 8s, fillDisk: 1', 'at: 10s, roll: all'),
  'blocked.yaml': story(
    'servers: 3',
    write,
    'at: 7s, pause: 1, for: 1s',
    'at: 10s, roll: all',
    'at: 18s, blockPort: 2, port: election',
  ),
  'long.yaml': `${story(
    'servers: 5, release: 3.6.0',
    'at: 1s, write: { path: /x, value: v, through: 1, count: 3000, window: 100 }',
    'at: 10s, kill: 5',
    'at: 11s, partition: [[1, 2, 3, 4], [5]]',
    'at: 60s, kill: 4',
    'at: 64s, expect: { leader: any }',
  )}until: 70s`,
  'open.yaml': story('servers: 3', write, 'at: 9s, fillDisk: 1', 'at: 10s, restart: 1'),
  'exit.yaml': story(
    'servers: 3',
    'at: 5s, kill: 1',
    'at: 6s, fillDisk: 1',
    'at: 7s, write: { path: /a, value: x, through: 2 }',
    'at: 10s, start: 1',
    'then: 0s, waitFor: 1',
  ),
  'roll.yaml': story('servers: 3, tickTime: 200', 'at: 1s, roll: all'),
});
afterAll(() => folder.remove());
async function typed(...words: string[]) {
  const answer = await zablab(words, { directory: folder.path, columns: 300 });
  return { ...answer, out: answer.out.replaceAll(/\s+/g, ' ') };
}

it('a retry loop is named, and is no pass', async () => {
  const { code, out } = await typed('run', 'loop.yaml', '--json');
  expect([code, JSON.parse(out)]).toMatchObject([3, { events: 114_688 }]);
  expect(out).toContain('1 takes a role and loses it again');
});

it('a story without an end does not end in a retry loop, as if that were a pass', async () => {
  const { code, out } = await typed('run', 'open.yaml');
  expect([code, out]).toEqual([3, expect.stringContaining('the disk is full on 1')]);
});

it('a server that has exited is not shrunk to one that was killed', async () => {
  expect((await typed('shrink', 'exit.yaml')).out).toContain('fillDisk: 1');
});

it('a long story fails by a bug of a release that is not modelled', async () => {
  const { code, out } = await typed('run', 'long.yaml');
  expect([code, out]).toEqual([1, expect.stringContaining('ZooKeeper 3.6.0')]);
});

it('a stopped procedure is explained, and shrunk with its reason', async () => {
  const reason = '3 cannot reach 2 on the election port';
  const explained = await typed('explain', 'blocked.yaml');
  expect([explained.code, explained.out]).toEqual([0, expect.stringContaining(reason)]);
  expect(explained.out).toContain('- { at: 10s, roll: all }');
  const shrunk = await typed('shrink', 'blocked.yaml');
  expect(shrunk.out).toContain(reason);
  expect(shrunk.out).not.toContain('pause');
  expect((await typed('replay', 'blocked.short.zsim')).code).toBe(0);
  expect((await typed('run', 'blocked.short.zsim')).code).toBe(1);
});

it('a roll takes the servers that an option adds', async () => {
  const { out } = await typed('run', 'roll.yaml', '--servers', '5', '--long');
  expect(out.match(/\d(?= is killed)/g)?.join('')).toBe('12345');
});

it('--do says where a roll is written', async () => {
  expect((await typed('run', '--do', '9s roll all')).err).toContain('a step of a story file');
});

it('each command says that an old capsule no longer fails', async () => {
  const failing = given(storedFailure('ack-before-sync'));
  const [property = ''] = runScenario(resolveScenario(failing)).properties.flatMap(({ name, mood, held }) =>
    held || mood === 'sometimes' ? [] : name,
  );
  const capsule = given(capsuleOf(failing, { property }));
  const fixed = { ...capsule.story, ensemble: { ...capsule.story.ensemble, variants: [] } };
  const old = folderWith({ 'old.zsim': writeCapsule({ ...capsule, build: '0123456789ab', story: fixed }) });
  for (const command of [['run'], ['explain'], ['shrink'], ['diagnose'], ['diff', 'old.zsim']]) {
    const { err } = await zablab([...command, 'old.zsim'], { directory: old.path });
    expect([
      command,
      err.match(/\(0123456789ab\) recorded this failure.* no longer violates/g)?.length,
    ]).toEqual([command, 1]);
  }
  old.remove();
});
