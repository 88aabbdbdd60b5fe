/** What a report says of real servers, and how the search and the shrinker use it. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { beginRun, resolveScenario, type Scenario } from '../../api/index.ts';
import { raceBehind } from '../../apps/conform/lockstep/otherOrders.ts';
import { scriptOf } from '../../apps/conform/lockstep/script.ts';
import { fidelityOf } from '../../scenarios/run/real/fidelity.ts';
import { playPreferringExact } from '../../search/preferExact.ts';
import { numberIn } from '../../search/subject.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
import { given } from '../support/given.ts';

const storyOf = (ensemble: object, until: string, ...steps: readonly object[]) =>
  ({
    zablab: 3,
    ensemble: { servers: 3, tickTime: 500, ...ensemble },
    steps: [{ at: '0s', start: 'all' }, ...steps],
    until,
  }) as Scenario;
const write = (at: string, through = 3) => ({
  at,
  write: { through, path: '/x', value: at },
  optional: true,
});

const kept = (at: string) => ({ at, write: { through: 3, path: '/a', value: '1', session: 'kept' } });

function fidelityAtEnd(story: Scenario) {
  const { run } = resolveScenario(story);
  return fidelityOf(run, { property: 'agreement', event: 0, atUs: run.untilUs, message: null });
}

const hungWriter = storyOf({}, '8s', { at: '1s', hang: 1, thread: 'sync' }, { at: '2s', kill: 3 });

it.each([
  ['a restart', storyOf({}, '3s', { at: '1s', restart: 3 }), [], []],
  ['a failing disk', storyOf({}, '3s', { at: '1s', failDisk: 1, failures: 1 }, write('2s')), [], []],
  ['another zoo.cfg', storyOf({}, '3s', { at: '1s', restart: 1, members: [1, 2] }), [], []],
  ['an old release', storyOf({ release: '3.5.9' }, '1s'), ['oldRelease'], []],
  ['a hung log writer that loses its leader', hungWriter, ['hungThreads'], ['hungLogWriter']],
  ['one that keeps it', storyOf({}, '2s', { at: '1s', hang: 1, thread: 'sync' }), ['hungThreads'], []],
])('the obstacles and approximations of %s', (_name, story, obstacles, approximations) => {
  expect(fidelityAtEnd(story)).toEqual({ obstacles, approximations });
});

it.each([
  ['exact', 1],
  ['approximate', undefined],
])('after an approximate harm, a search that meets an %s one', async (next, taken) => {
  const stories = [hungWriter, next === 'exact' ? storyOf({}, '1s') : hungWriter];
  const failure = { property: 'agreement', event: 1, atUs: 0, message: null };
  const subject = {
    draw: (seed: string) => ({ story: stories[Math.min(1, numberIn(seed))], kept: numberIn(seed) }),
    play: () => ({ failure, harm: 'lost-write', events: 10 }),
  };
  const { failed, events } = await playPreferringExact(subject as never, '1', 0);
  expect([failed?.kept, events]).toEqual([taken, taken ? 20 : 260]);
});

it.each([
  [{}, /^real +zablab conform story\.json --real \S+$/m],
  [{ release: '3.5.9' }, /^real +cannot run on real servers: .*from 3\.6 on/ms],
])('the report of a lost write with %j says whether real servers can play it', async (ensemble, line) => {
  const steps = [
    { at: '1s', kill: 1 },
    write('2s'),
    { at: '3s', kill: [2, 3] },
    { at: '3s', loseDisk: 2 },
    { at: '4s', start: [1, 2] },
  ];
  const folder = folderWith({ 'story.json': JSON.stringify(storyOf(ensemble, '6s', ...steps)) });
  onTestFinished(() => folder.remove());
  expect((await zablab(['explain', 'story.json'], { directory: folder.path })).out).toMatch(line);
});

describe('the snapshot for 1 waits in the leader while a write is committed', () => {
  const scenario = resolveScenario({
    ...storyOf({}, '2s', { at: '1ms', kill: 1, for: '600ms' }, kept('450ms'), {
      after: 'syncDecided with learner 1',
      write: kept('').write,
    }),
    decisions: ['queue 3 toLearner→1 #1: 20ms'],
  });
  const script = scriptOf(scenario, beginRun(scenario));
  const { atUs, key } = given(
    script.cues.findLast((cue) => cue.do === 'send' && cue.key.startsWith('SNAP')),
  ) as never;
  const packet = {
    about: 'packet',
    field: 'packet',
    server: 3,
    peer: 1,
    index: 1,
    atUs,
    simulated: key,
  } as const;

  it.each([
    ['SNAP 1.2', true],
    ['SNAP 1.1', false],
    ['DIFF 1.2', false],
  ])('whether a real %s is a race: %s', (recorded, isRace) => {
    expect(key).toBe('SNAP 1.3');
    expect(raceBehind({ ...packet, recorded }, scenario.run, script) !== null).toBe(isRace);
  });
});

it.each([
  [['zookeeper-4925'], 'apache-zookeeper-3.9.3-bin'],
  [['ack-outlives-log', '--bugs', 'as-released', '--set', 'variants='], '/usr/share/java/zookeeper.jar'],
])('the report of %j names servers that have its bug', async (words, path) => {
  const { out } = await zablab(['explain', ...words, '--json']);
  expect(out).toContain(`--real ${path}"`);
});
