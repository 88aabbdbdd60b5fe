/** Settings of `zoo.cfg` that are on or off do what they do in ZooKeeper. */
import { describe, expect, it } from 'vitest';
import {
  applySettings,
  readStory,
  resolveScenario,
  type RunResult,
  runScenario,
  type Scenario,
} from '../../api/index.ts';
import { diagnose } from '../../apps/diagnose/remedies/diagnose.ts';

const storyOf = (story: object): Scenario =>
  readStory(JSON.stringify({ zablab: 3, until: '20s', ...story })).scenario;

const run = (story: object, ...settings: readonly string[]): RunResult =>
  runScenario(resolveScenario(applySettings(storyOf(story), settings)));

const broken = ({ properties }: RunResult): readonly string[] =>
  properties.flatMap(({ name, mood, held }) => (mood === 'always' && !held ? [name] : []));

const zooCfg = (...lines: readonly string[]): string =>
  [
    'tickTime=2000',
    'initLimit=5',
    'syncLimit=2',
    'dataDir=/data',
    'clientPort=2181',
    ...[1, 2, 3].map((id) => `server.${id}=zoo${id}:2888:3888`),
    ...lines,
  ].join('\n');

describe('forceSync=no', () => {
  const story = {
    ensemble: { zooCfg: zooCfg() },
    steps: [
      { at: '0s', start: 'all' },
      { at: '2s', write: { path: '/x', value: '1', through: 3 } },
      { at: '3s', powerOff: 'all' },
      { at: '5s', start: 'all' },
    ],
  };

  it('loses what was answered if the power of all servers fails', () => {
    expect(broken(run(story))).toEqual([]);
    const lost = run(story, 'forceSync=no');
    expect(broken(lost)).toContain('nothing answered is lost');
    expect(broken(lost)).not.toContain('proposals are synced before their ACK');
  });

  it('loses nothing that is older than 30 s', () => {
    const steps = story.steps.map((step) => ('powerOff' in step ? { ...step, at: '33s' } : step));
    const later = { ...story, steps: [...steps.slice(0, 3), { at: '35s', start: 'all' }], until: '50s' };
    expect(broken(run(later, 'forceSync=no'))).toEqual([]);
  });
});

describe('db.autocreate=false', () => {
  const steps = [
    { at: '0s', start: 'all' },
    { at: '2s', write: { path: '/x', value: '1', through: 3 } },
    { at: '4s', kill: 'all' },
    { at: '4s', loseDisk: [1, 2] },
    { at: '5s', start: [1, 2] },
  ];

  it('keeps servers that have lost their disks from electing a leader without data', () => {
    const story = { ensemble: { zooCfg: zooCfg() }, steps };
    expect(run(story).leader).toBe(2);
    expect(run(story, 'db.autocreate=false').leader).toBeNull();
    expect(run(story, 'db.autocreate=false', 'start.3=6s').leader).toBeNull();
  });

  it('keeps two empty servers from electing a leader beside one with data, and is the remedy', () => {
    const story = {
      ensemble: { servers: [{ id: 1, log: '0.1-0.5' }, 2, 3] },
      steps: [
        { at: '0s', start: [2, 3] },
        { at: '10s', start: 1 },
      ],
    };
    expect(broken(run(story))).toContain('nothing answered is lost');
    expect(broken(run(story, 'db.autocreate=false'))).toEqual([]);
    const diagnosis = diagnose(storyOf(story), 40_000, {
      isQuick: true,
      matters: (problem) => problem === 'safety',
    });
    expect(diagnosis?.remedy ?? diagnosis?.declined).toMatchObject({
      key: 'dbAutocreate',
      better: false,
    });
  });

  it('lets a new ensemble begin', () => {
    expect(run({ ensemble: { servers: 3, dbAutocreate: false }, steps: [steps[0]] }).leader).toBe(3);
  });
});

it('leaderServes=no: the leader turns clients away, the followers do not', () => {
  const story = {
    ensemble: { servers: 3 },
    steps: [
      { at: '0s', start: 'all' },
      { at: '2s', write: { path: '/x', value: '1', through: 3 } },
      { at: '2s', write: { path: '/y', value: '1', through: 2 } },
    ],
    expect: [{ answered: ['/x'] }, { answered: ['/y'] }],
  };
  const metWith = (value: string) => run(story, `leaderServes=${value}`).expectations.map(({ met }) => met);
  expect(metWith('yes')).toEqual([true, true]);
  expect(metWith('no')).toEqual([false, true]);
});

describe('snapshot.trust.empty=true', () => {
  const story = (release: string) => ({
    ensemble: { servers: 3, release: '3.4.9' },
    steps: [
      { at: '0s', start: 'all' },
      { at: '2s', write: { path: '/x', value: '1', through: 3 } },
      { at: '4s', restart: 3, release },
      { at: '10s', restart: 3, release },
    ],
  });
  const stateOf3 = (release: string, setting: string) =>
    run(story(release), `snapshot.trust.empty=${setting}`).servers.find(({ id }) => id === 3)?.state ??
    'down';

  it('lets a server start with a log and no snapshot, since 3.5.6', () => {
    expect(stateOf3('3.5.9', 'false')).toBe('down');
    expect(stateOf3('3.5.9', 'true')).not.toBe('down');
    expect(stateOf3('3.5.5', 'true')).toBe('down');
  });
});
