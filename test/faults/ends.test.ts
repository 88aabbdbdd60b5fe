/** The end of a fault undoes only what that fault did. */
import { expect, it } from 'vitest';
import { beginRun, readStory, resolveScenario, runScenario } from '../../api/index.ts';
import { asServer } from '../../model/index.ts';
import { kernelOf } from '../../scenarios/run/waiting/obstacles.ts';
import { zablab } from '../cli/terminal.ts';

function storyOf(steps: readonly string[], ensemble = 'servers: 3', format = 3, more = 'until: 40s') {
  const list = steps.map((step) => `{ ${step} }`).join(', ');
  return resolveScenario(
    readStory(`zablab: ${format}\nensemble: { ${ensemble} }\nsteps: [${list}]\n${more}`).scenario,
  );
}

function worldAt(second: number, story: ReturnType<typeof storyOf>) {
  const run = beginRun(story);
  run.advance(second * 1_000_000);
  return run.world;
}

const runningAt = (second: number, story: ReturnType<typeof storyOf>) => {
  const world = worldAt(second, story);
  return world.servers.filter((id) => world.isUp(id));
};

const ALL = 'at: 0s, start: all';
const TWO = 'at: 0s, start: [1, 2]';
/** A wrong `myid` makes a server exit. */
const exitAt = (time: string): string => `at: ${time}, restart: 3, myid: 9`;

it.each([1, 2, 3])('in format %i, a power failure gives no quorum by a server that never ran', (format) => {
  const steps = [
    TWO,
    'at: 5s, powerOff: all, for: 2s',
    'at: 10s, kill: 2',
    "at: 12s, write: { path: /x, value: '1' }",
  ];
  const { verdict, expectations } = runScenario(
    storyOf(steps, 'servers: 3', format, 'expect: [{ answered: all }]'),
  );
  expect([verdict, expectations.map(({ met }) => met)]).toEqual(['failed', [false]]);
});

it.each(['kill', 'powerOff'])('%s with `for` starts only the servers that it has stopped', (verb) => {
  const fault = `at: 5s, ${verb}: all, for: 4s`;
  const before = {
    'never ran': [TWO],
    'was killed': [ALL, 'at: 2s, kill: 3'],
    'has exited': [ALL, exitAt('2s')],
    'was started early, and has exited': [ALL, exitAt('6s')],
    'has been killed since': [ALL, 'at: 6s, restart: 3', 'at: 7s, kill: 3'],
    'is held down for longer': [ALL, 'at: 4s, powerOff: 3, for: 20s'],
    'never ran, within a longer fault': [TWO, 'at: 4s, powerOff: 3, for: 6s'],
    'never ran, after a shorter fault': [TWO, 'at: 4s, kill: 3, for: 2s'],
  };
  for (const [name, steps] of Object.entries(before)) {
    const story = storyOf([...steps, fault], 'servers: 3, spare: [4]');
    const run = beginRun(story);
    run.advance(8_000_000);
    const lives = () => [3, 4].map((id) => kernelOf(run.world).processes[id]?.incarnation);
    const livesBefore = lives();
    run.advance(12_000_000);
    expect([run.world.isUp(1), run.world.isUp(2), lives()], name).toEqual([true, true, livesBefore]);
  }
});

it.each([
  ['kill', 'powerOff'],
  ['powerOff', 'kill'],
])('a server that %s has stopped, and %s has kept down, starts when both are over', (first, second) => {
  const story = storyOf([ALL, `at: 2s, ${first}: 3, for: 4s`, `at: 4s, ${second}: 3, for: 6s`]);
  expect([runningAt(8, story), runningAt(11, story)]).toEqual([
    [1, 2],
    [1, 2, 3],
  ]);
});

it('the machine of a server that stays down has power again', () => {
  expect(worldAt(8, storyOf([TWO, 'at: 5s, powerOff: all, for: 2s'])).isLinked(1, 3)).toBe(true);
});

it('the end of a lag leaves the lag of the ensemble', () => {
  const story = storyOf([ALL, 'at: 2s, lag: 1, upTo: 1s, for: 2s'], 'servers: 3, followerLag: 200ms');
  expect([3, 5].map((second) => asServer(worldAt(second, story).stateOf(1))?.lagUs)).toEqual([
    1_000_000, 200_000,
  ]);
});

it('each repetition of a fault finds its own server, and ends there', () => {
  const story = storyOf([ALL, 'every: 10s, times: 2, kill: leader, for: 15s'], 'servers: 5');
  expect([11, 21, 26, 36].map((second) => runningAt(second, story).join(''))).toEqual([
    '1234',
    '123',
    '1235',
    '12345',
  ]);
});

it.each(['[[3]]', '[[3], [the rest]]'])(
  'a spare server that starts during the partition %s is no bridge',
  (sides) => {
    const steps = [ALL, `at: 2s, partition: ${sides}, for: 10s`, 'at: 4s, start: 4'];
    const world = worldAt(5, storyOf(steps, 'servers: 3, spare: [4]'));
    expect([world.isLinked(4, 1), world.isLinked(4, 3)]).toEqual([true, false]);
  },
);

it('`run` says why a server stays down after an added step', async () => {
  const { out } = await zablab(
    ['run', '--do', '0s start 1,2', '--do', '5s powerOff all for 2s', '--servers', '3', '--long'],
    { columns: 200 },
  );
  expect(out).toMatch(/"powerOff 3[^"]*" from 5s ends; the server stays down/);
  expect(out).not.toMatch(/3 (?:re)?starts/);
});
