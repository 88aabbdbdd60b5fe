/** The step `waitFor`, and the warning about the order of steps. */
import { expect, it } from 'vitest';
import { capsuleOf, playStory, readStory, resolveScenario, runScenario } from '../../api/index.ts';
import { beginReplay } from '../../search/capsule/replay.ts';
import { badIn, missedIn } from '../../scenarios/run/account/account.ts';
import { harmsOf } from '../../scenarios/run/harm/harmsOf.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import { endingIn } from '../../search/added/faults.ts';
import { frameOf } from '../../search/added/frame.ts';
import { actingSteps } from '../../search/shrink/moments.ts';
import { Trace } from '../../sim/index.ts';
import { given } from '../support/given.ts';

const storyOf = (ensemble: string, ...steps: string[]) =>
  readStory(
    `zablab: 3\nensemble: { tickTime: 200, ${ensemble} }\nsteps: [${['at: 0s, start: all', ...steps].map((step) => `{ ${step} }`).join()}]`,
  ).scenario;

/** @returns The result, and when each server was killed, in milliseconds. */
function played(...story: Parameters<typeof storyOf>) {
  const trace = new Trace();
  const result = runScenario(resolveScenario(storyOf(...story)), { trace });
  const kills = [...trace.rows()]
    .filter(({ kind }) => kind === 'kill')
    .map(({ node, t }) => [node, Math.floor(t / 1_000)]);
  return { ...result, kills: Object.fromEntries(kills) as Record<number, number> };
}

const WAIT = 'then: 0s, waitFor: all, atMost: 3s';

it('the next steps, and the ends of their faults, count from the end of the wait', () => {
  const { kills, verdict, servers } = played(
    'servers: 3',
    'at: 1s, kill: 1, for: 2s',
    WAIT,
    'then: 100ms, kill: 2, for: 1s',
    WAIT,
    'then: 0s, kill: 1',
  );
  expect([verdict, servers.map(({ up }) => up)]).toEqual(['passed', [false, true, true]]);
  expect(kills[2]).toBeGreaterThan(3_100);
  expect(kills[2]).toBeLessThan(3_200);
  expect(given(kills[1]) - given(kills[2])).toBeGreaterThan(1_000);
});

const STOPS = ['at: 1s, partition: [[1], [2, 3]]', WAIT, 'then: 0s, kill: 2', 'at: 5s, heal: all'];

it('a wait that reaches its limit fails the story, and calls off the steps that follow it', () => {
  const { kills, account } = played('servers: 3', ...STOPS);
  expect([kills, missedIn(account)]).toEqual([{}, []]);
  expect(badIn(account)).toMatchObject([
    { path: ['steps', 2], atUs: 4e6, because: { params: { down: [], idle: [1] } } },
  ]);
});

it('under added faults the stop is sound, and is counted', () => {
  const { account, failure } = judgeStory(resolveScenario(storyOf('servers: 3', ...STOPS)), { kept: 4 });
  expect([failure, badIn(account), account.filter(({ topic }) => topic === 'stopped').length]).toEqual([
    null,
    [],
    1,
  ]);
});

it.each([
  ['a server that the story has stopped by id is not among all', 'kill: 3', 'all', 'passed'],
  ['nor is one that it has stopped by its role', 'kill: leader', 'all', 'passed'],
  ['one that is down for a time is', 'kill: leader, for: 9s', 'all', 'failed'],
  ['but it is not among those that run', 'kill: leader', 'running', 'passed'],
  ['a removed server is not among all', 'reconfig: { remove: [1] }', 'all', 'passed'],
])('%s', (_, step, whom, verdict) => {
  expect(played('servers: 3', `at: 1s, ${step}`, `then: 0s, waitFor: ${whom}, atMost: 2s`).verdict).toBe(
    verdict,
  );
});

it('waits until a change of members is committed', () => {
  const steps = [
    'at: 1s, slowDisk: all, latency: 50ms',
    'at: 1s, reconfig: { remove: [1] }',
    'then: 0s, waitFor: reconfig, atMost: 3s',
    'then: 0s, kill: 1',
  ];
  const { kills, verdict } = played('servers: 3', ...steps);
  expect([verdict, given(kills[1]) > 1_100]).toEqual(['passed', true]);
  expect(() => played('servers: 3', 'at: 1s, waitFor: reconfig')).toThrow(
    'no step above this one is a reconfig',
  );
});

it('a story that ends during a wait has no verdict', () => {
  const story = { ...storyOf('servers: 3', 'at: 1s, kill: 1, for: 9s', WAIT), until: '2s' };
  expect(runScenario(resolveScenario(story)).verdict).toBe('noVerdict');
});

it.each([
  [['at: 2s, restart: 1', 'after: learnerReady by 1, kill: 2'], false],
  [['at: 1s, kill: 1, for: 2s', WAIT, 'at: 2s, kill: 2'], true],
  [['at: 2s, kill: 1', 'at: 1s, kill: 2'], undefined],
  [['after: 2nd learnerReady by 1, kill: 2', 'at: 1s, restart: 1'], undefined],
])('the order of %j', (steps, hasTime) => {
  const [warning] = played('servers: 3', ...steps).warnings;
  expect((warning?.problem.params as { hasTime?: boolean } | undefined)?.hasTime).toBe(hasTime);
});

it('without its expectations, a procedure keeps its times', () => {
  const story = storyOf('servers: 3', WAIT, 'then: 1s, expect: { leader: any }', 'then: 2s, kill: 1');
  expect(actingSteps(story).at(-1)).toHaveProperty('then', '3s');
});

it('a capsule repeats a run whose procedure has stopped', () => {
  const story = storyOf(
    'servers: 3',
    'at: 500ms, write: { path: /a, value: 1 }',
    ...STOPS,
    'at: 7s, loseDisk: all, part: everything',
  );
  const property = 'nothing answered is lost';
  const { run } = playStory(resolveScenario(story), { property });
  const replay = beginReplay(given(capsuleOf(story, { property })));
  replay.advance(run.world.nowUs);
  expect([replay.judgements.map(({ met, atUs }) => [met, atUs]), replay.world.isUp(2)]).toEqual([
    [[false, 4e6]],
    true,
  ]);
});

it.each([
  ['spare: [4]', 'start: 4', { reconfigEnabled: true }],
  ['spare: [4]', 'start: 4, members: [1, 2, 3, 4]', undefined],
  ['spare: [4], reconfigEnabled: true', 'start: 4', undefined],
])('with %s and %s, zablab assumes %j', (ensemble, step, assumed) => {
  expect(resolveScenario(storyOf(`servers: 3, ${ensemble}`, `at: 1s, ${step}`)).assumed).toEqual(assumed);
});

it('four new hosts with a longer list elect a second leader', () => {
  const { servers, verdict } = played(
    'servers: 3, spare: [4, 5, 6, 7], release: 3.8.0',
    'at: 1s, start: [4, 5, 6, 7], members: [1, 2, 3, 4, 5, 6, 7]',
  );
  expect([verdict, servers.flatMap(({ id, state }) => (state === 'LEADING' ? id : []))]).toEqual([
    'failed',
    [3, 7],
  ]);
});

it('waits for a new observer, too', () => {
  const wait = 'then: 0s, waitFor: reconfig, atMost: 2s';
  const steps = [
    'at: 1s, start: 4',
    'at: 2s, reconfig: { add: [4], observers: [4] }',
    wait,
    'then: 0s, reconfig: { remove: [4] }',
    wait,
  ];
  expect(played('servers: 3, spare: [4]', ...steps).verdict).toBe('passed');
});

it('a server keeps its release and its settings when a later start changes its list', () => {
  const zooCfg = JSON.stringify(
    'tickTime=100\ninitLimit=9\nsyncLimit=5\ndataDir=/d\nclientPort=2181\nserver.1=a:1:2\nserver.2=b:1:2\n',
  );
  const steps = [
    'at: 1s, restart: 1, release: 3.5.7',
    `at: 2s, restart: 1, zooCfg: ${zooCfg}`,
    'at: 3s, restart: 1, members: [1, 2, 3]',
  ];
  expect(
    resolveScenario(storyOf('servers: 3, release: 3.4.14', ...steps)).run.steps.at(-1)?.action,
  ).toMatchObject({
    fault: { argument: { release: '3.5.7', zooCfg: { tickTime: 100, servers: { length: 3 } } } },
  });
});

it('a standalone server loses its data to two new servers that elect a leader without it', () => {
  const steps = [
    'at: 1s, write: { path: /a, value: 1 }',
    'at: 3s, start: [2, 3], members: [1, 2, 3]',
    'at: 4s, restart: 1, members: [1, 2, 3]',
  ];
  expect(badIn(played('servers: 1, standalone: true, spare: [2, 3]', ...steps).account)).toContainEqual(
    expect.objectContaining({ name: 'nothing answered is lost' }),
  );
});

it.each([
  ['kill: 1', 'passed'],
  ['kill: 3', 'failed'],
])('without any outage, %s has %s', (step, verdict) => {
  expect(played('servers: 3', `at: 1s, ${step}`, 'at: 2s, expect: { outage: { atMost: 0s } }').verdict).toBe(
    verdict,
  );
});

it.each([
  ['servers: 1, standalone: true, spare: [2, 3]', ['at: 1s, start: [2, 3], members: [1, 2, 3]'], [1, 3]],
  ['servers: 3', ['at: 1s, restart: 1, zooCfg: "dataDir=/d\\nclientPort=2181"'], [1, 3]],
  // The new list elects server 1 in epoch 2, and 3 still leads 2 in epoch 1.
  [
    'servers: 3, spare: [4, 5]',
    [
      'at: 1s, partition: [[2, 3], [1, 4, 5]]',
      'at: 1s, kill: 1',
      'at: 2s, start: [1, 4, 5], members: [1, 2, 3, 4, 5]',
    ],
    [3, 1],
  ],
  // The leader has not yet noticed that it is alone.
  [
    'servers: 3',
    ['at: 1s, kill: 2', 'then: 0s, restart: 1, zooCfg: "dataDir=/d\\nclientPort=2181"'],
    undefined,
  ],
])('%s, %j: the servers of a split brain are %j', (ensemble, steps, servers) => {
  const [harm] = harmsOf(resolveScenario(storyOf(ensemble, ...steps)));
  expect(harm?.name === 'split-brain' ? harm.leaders.map(({ server }) => server) : undefined).toEqual(
    servers,
  );
  expect(played(ensemble, ...steps).verdict).toBe(servers ? 'failed' : 'passed');
});

// Real servers of 3.4.5 do the same.
it.each([
  ['3.4.5', 3],
  ['3.4.14', 3],
  ['3.5.9', null],
])('on %s, a leader with one follower that it does not list: the leader is %s', (release, leader) => {
  const list = 'members: [1, 2, 3, 4]';
  const result = played(
    `servers: 3, spare: [4], release: ${release}`,
    `at: 2s, restart: 1, ${list}`,
    `at: 5s, restart: 2, ${list}`,
    `at: 8s, start: 4, ${list}`,
    'at: 12s, kill: [1, 2]',
    'at: 15s, write: { path: /x, value: 1, through: 3 }, optional: true',
    `at: 18s, expect: { value: { at: 3, path: /x, is: ${leader === null ? null : 1} } }`,
  );
  expect([result.leader, badIn(result.account)]).toEqual([leader, []]);
});

it.each([
  ['1200ms', 'passed'],
  ['2s', 'failed'],
])('without any outage, a first election that is held up for %s has %s', (time, verdict) => {
  const steps = [`at: 10ms, pause: [2, 3], for: ${time}`, 'at: 5s, expect: { outage: { atMost: 0s } }'];
  expect(played('servers: 3', ...steps).verdict).toBe(verdict);
});

it('a leader whose quorum has left while its last ACK was under way is no split brain', () => {
  const three = 'members: [1, 2, 3]';
  const story = storyOf(
    'servers: 5, initLimit: 100',
    'at: 1s, kill: all',
    'at: 2s, start: 3',
    `at: 2s, start: [1, 2], ${three}`,
    'after: newLeaderAckSent by 1 with epoch 2, cut: [1, 3], for: 8s',
    'at: 20s, kill: 3',
  );
  const { elections } = runScenario(resolveScenario(story));
  expect(elections.slice(1, 3).map(({ leader, epoch }) => [leader, epoch])).toEqual([
    [2, 3],
    [3, 2],
  ]);
  expect(harmsOf(resolveScenario(story))).toEqual([]);
});

it('a spare server that starts early has the list of its own first start', () => {
  const steps = ['at: 5s, start: 4, members: [2, 3, 4]', 'at: 1s, restart: 4'];
  const { servers } = resolveScenario(storyOf('servers: 3, spare: [4]', ...steps)).run.ensemble;
  expect(servers[3]?.zooCfg?.servers?.map(({ id }) => id)).toEqual([2, 3, 4]);
});

it('a search may restart servers in a procedure that stops one after a wait', () => {
  const frame = frameOf(storyOf('servers: 3', 'at: 2s, waitFor: all', 'then: 5s, kill: 1'));
  const restartAt = (server: number, atMs: number) => endingIn(frame, { restart: server }, atMs, 0).length;
  expect([restartAt(1, 3_000), restartAt(1, 8_000), restartAt(2, 8_000)]).toEqual([1, 0, 1]);
});
