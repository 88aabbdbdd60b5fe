/** The four harms, and the way to them from a violated rule. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { playStory, readStory, resolveScenario, type Scenario, type Shrunk } from '../../../api/index.ts';
import { bugStories } from '../../../scenarios/story/builtIn/stories.ts';
import { harmWordsIn } from '../../../search/damage/inquiry.ts';
import { harmsOf } from '../../../scenarios/run/harm/harmsOf.ts';
import { ofStories } from '../../../search/subjects/stories.ts';
import type { DifferentData } from '../../../scenarios/run/harm/harm.ts';

const storyOf = (ensemble: object, until: string, ...steps: Scenario['steps']): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3, tickTime: 200, ...ensemble },
  network: { latency: '1ms' },
  disk: { sync: '1ms' },
  steps: [{ at: '0s', start: 'all' }, ...steps],
  until,
});
const harmsIn = (story: Scenario) => harmsOf(resolveScenario(story));
const write = (at: string, value: string, through: number, client = 1) => ({
  at,
  write: { path: '/x', value, through, client },
});

const halves = (variants: string[]) =>
  storyOf(
    { servers: 4, variants, syncLimit: 50 },
    '4s',
    {
      at: '1s',
      partition: [
        [1, 2],
        [3, 4],
      ],
    },
    { at: '1s', restart: [1, 2] },
    write('3s', 'red', 4),
  );

it('a leader that commits what its successor lacks is a split brain, and its answer is lost', () => {
  const story = halves(['half-is-a-quorum']);
  const [split, lost] = harmsIn({
    ...story,
    steps: [{ at: '0s', start: [3, 4] }, { at: '500ms', start: [1, 2] }, ...story.steps.slice(1)],
  });
  expect(split).toMatchObject({
    name: 'split-brain',
    isAtOnce: true,
    leaders: [
      { server: 4, epoch: 1 },
      { server: 2, epoch: 2 },
    ],
  });
  expect(lost).toMatchObject({
    name: 'lost-write',
    write: { path: '/x', data: 'red' },
    through: 4,
    leader: { server: 2 },
    found: null,
  });
});

it('a replaced leader that does not know it, and a follower that lags, harm nothing', () => {
  const steps = [
    { at: '1s', partition: [[1, 2], [3]] },
    { at: '1s', restart: [1, 2] },
    write('2s', 'old', 3),
    write('2s', 'new', 2, 2),
  ];
  expect(harmsIn(storyOf({ syncLimit: 50 }, '5s', ...steps))).toEqual([]);
});

const electsByIds = (second: string) =>
  storyOf(
    { variants: ['vote-ignores-zxid'] },
    '5s',
    write('1s', 'a', 3),
    { at: '1.5s', kill: 2 },
    write('2s', second, 3),
    { at: '2.5s', kill: 3 },
    { at: '2.5s', start: 2 },
  );

it('a write is lost only if a client can tell', () => {
  expect(harmsIn(electsByIds('b'))[0]).toMatchObject({
    name: 'lost-write',
    write: { data: 'b' },
    found: { data: 'a' },
  });
  expect(
    playStory(resolveScenario(electsByIds('a')), { property: 'nothing answered is lost' }).failure,
  ).not.toBeNull();
  expect(harmsIn(electsByIds('a')).map(({ name }) => name)).not.toContain('lost-write');
});

const shrunkOf = (story: Scenario, find: 'any' | 'different-data') => {
  const { failure } = playStory(resolveScenario(story));
  return ofStories().shrink({ story, kept: 0 }, failure?.property ?? '', { find, attemptsMax: 60 }) as Shrunk;
};

it('a story that only violates a rule is continued until it harms', () => {
  const story = bugStories.find(({ name }) => name === 'zookeeper-4712') as Scenario;
  expect(harmsIn(story)).toEqual([]);
  const shrunk = shrunkOf(story, 'different-data');
  expect(shrunk).toMatchObject({ harms: ['different-data'] });
  expect(shrunk.continuations).toBeGreaterThan(0);
  expect(harmsIn(shrunk.story).map(({ name }) => name)).toContain('different-data');
  expect(shrunk.story.breaks?.[0]).toBe('history consistency');
});

it('a violation from which no harm follows says how often that was tried', () => {
  const shrunk = shrunkOf(
    storyOf(
      { variants: ['learners-expire'] },
      '8s',
      { at: '1s', create: { path: '/x', through: 1, timeout: '400ms' } },
      { at: '1.2s', killClient: { by: 1 } },
    ),
    'any',
  );
  expect(shrunk.harms).toEqual([]);
  expect(shrunk.continuations).toBeGreaterThan(50);
});

it('a story is made longer for a harm that comes after its end', () => {
  const story = readStory(readFileSync('test/search/gapInDiff.yaml', 'utf8')).scenario;
  const shrunk = shrunkOf(story, 'any');
  expect(shrunk.harms).toEqual(['different-data']);
  expect(harmsIn(shrunk.story).map(({ name }) => name)).toEqual(['different-data']);
});

it.each(['ack-before-sync', 'own-ack-at-proposal'])(
  'a write that %s leaves on too few disks is lost',
  (bug) => {
    const story = { ...storyOf({ variants: [bug] }, '2s', write('1s', 'a', 3)), disk: { sync: '1ms..9ms' } };
    expect(harmsIn(story)).toEqual([]);
    const shrunk = shrunkOf(story, 'any');
    expect(harmsIn(shrunk.story)[0]).toMatchObject({ name: 'lost-write', found: null });
  },
);

it('a stat that differs is different data', () => {
  const story = bugStories.find(({ name }) => name === 'zookeeper-3125') as Scenario;
  const [harm] = harmsIn({ ...story, until: '20s' });
  expect(harmWordsIn('en').differentData(harm as DifferentData)).toMatch(
    /the pzxid of \/\w* is 1\.\d+ on server \d and 1\.\d+ on server \d/,
  );
});
