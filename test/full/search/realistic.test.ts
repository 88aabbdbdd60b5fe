/** The story of a named harm could happen to an operator. */
import { expect, it } from 'vitest';
import {
  type Failure,
  playStory,
  readStory,
  resolveScenario,
  type Scenario,
  type Shrunk,
} from '../../../api/index.ts';
import { harmsOf } from '../../../scenarios/run/harm/harmsOf.ts';
import { inquire } from '../../../search/damage/inquiry.ts';
import { missingVoters } from '../../../search/shrink/complexity.ts';
import { ofStories } from '../../../search/subjects/stories.ts';

const storyOf = (text: string): Scenario => readStory(`zablab: 3\nbugs: as-released${text}`).scenario;

const shrunk = (story: Scenario, kept: number, property: string): Scenario =>
  (ofStories().shrink({ story, kept }, property, { find: 'split-brain' }) as Shrunk).story;

const harmsWith = (story: Scenario, seed: string) =>
  harmsOf(resolveScenario({ ...story, seed })).map(({ name }) => name);

function inquiryOf(story: Scenario) {
  const resolved = resolveScenario(story);
  return inquire(resolved, playStory(resolved).failure as Failure, { depth: 'mistake' });
}

it('ties a race to its event, and gives the other added steps round times, in order', () => {
  const found = storyOf(`
ensemble: { servers: 3, spare: [4, 5], clients: 4 }
seed: a
until: 90s
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: [4, 5] }
  - { at: 20s, reconfig: { add: [4, 5] } }
  - { at: 33022294us, restart: [1, 2] }
  - { at: 20022294us, partition: [[1, 2], [3, 4, 5]], for: 65s }
  - { at: 46022294us, restart: [1, 2] }
  - { at: 58022294us, write: { through: 3, path: /x, value: "1" } }`);
  const story = shrunk(found, 3, 'one elected leader per round');
  expect(story.steps).toMatchObject([
    ...found.steps.slice(0, 3),
    { after: 'committed with zxid 1.2' },
    { at: '40s', restart: [1, 2] },
    { at: '50s', restart: [1, 2] },
    { at: '60s', write: { through: 3 } },
  ]);
  for (const seed of ['x', 'y']) expect(harmsWith(story, seed)).toEqual(['split-brain', 'lost-write']);
});

it('gives a drawn story default delays and timeouts, ids from 1, and no needless server', () => {
  const found = storyOf(`
ensemble: { servers: [2, 3, 4], spare: [5, 6, 7], tickTime: 200 }
network: { latency: 1ms }
disk: { sync: 1ms }
steps:
  - { at: 0s, start: [2, 3, 4, 5, 6, 7] }
  - { at: 730ms, reconfig: { add: [6, 7], through: 4 } }
  - { after: 2nd committed, partition: [[2, 3], [4, 5, 6, 7]] }
  - { at: 810ms, restart: [2, 3] }
  - { at: 890ms, restart: [2, 3] }
  - { at: 2s, write: { through: 4, path: /x, value: "1" } }`);
  const story = shrunk(found, 0, 'one elected leader per round');
  expect(story.ensemble).toEqual({ servers: 3, spare: [4, 5] });
  expect([story.network, story.disk]).toEqual([undefined, undefined]);
  expect(harmsWith(story, 'x')).toContain('split-brain');
});

it('counts the voters after each change', () => {
  const text = `
ensemble: { servers: 4, observers: [4] }
steps:
  - { at: 0s, start: all }
  - { at: 1s, reconfig: { remove: [1], observers: [2] } }
  - { at: 2s, reconfig: { add: [1, 2] } }`;
  expect(missingVoters(storyOf(text))).toBe(2);
});

it('blames and marks the bug of the first violation, and not one that only shifts the timing', () => {
  const { mistake, explanation } = inquiryOf(
    storyOf(`
ensemble: { servers: 3, spare: [ 4, 5 ] }
steps:
  - { at: 0s, start: all }
  - { at: 10s, start: [ 4, 5 ] }
  - { at: 20s, reconfig: { add: [ 4, 5 ] } }
  - { at: 20s, write: { path: /x, value: 1, through: 3, count: 2 } }
  - { at: 20s, cut: [ 3, 5 ], for: 10ms }
  - { at: 20s, hold: [ 3, 1 ], message: { type: upToDate }, for: 10s }
  - { after: configurationWritten by 3, cut: [ 3, 2 ], for: 10s }
  - { after: configurationWritten by 3, cut: [ 3, 4 ], for: 10s }
  - { at: 20.1s, reset: [ 1, 3 ] }
  - { at: 30s, powerOff: 3, for: 1s }
until: 36s`),
  );
  expect(mistake?.known?.names).toEqual(['ack-outlives-log']);
  expect(explanation.bug?.acts.atUs).toBeLessThan(21_000_000);
});

it('marks a bug whose fix leaves the servers voting without end', () => {
  const { explanation } = inquiryOf(
    storyOf(`
ensemble: { servers: [3, 4], observers: [4], spare: [5, 6] }
network: { latency: 1ms }
disk: { sync: 10ms }
until: 14s
steps:
  - { at: 0s, start: [3, 6] }
  - { at: 430ms, reconfig: { add: [4, 6], observers: [5], through: 3, by: 2 } }
  - { at: 450ms, failDisk: 3, operations: [write], failures: 1 }
  - { at: 500ms, partition: [[3], [4, 5, 6]] }
  - { at: 500ms, restart: 3 }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }
  - { at: 1s, start: 4 }`),
  );
  expect(explanation.bug?.withFix?.line.params).toMatchObject({ process: 3, reason: 'configNotWritten' });
});

it('a short story keeps constant delays only if it needs them', () => {
  const delaysOf = (text: string) => {
    const { scenario: story } = readStory(`zablab: 3${text}`);
    const { property } = playStory(resolveScenario(story)).failure as Failure;
    const short = (ofStories().shrink({ story, kept: 0 }, property, { find: 'any' }) as Shrunk).story;
    expect(playStory(resolveScenario(short), { property }).failure).not.toBeNull();
    return [short.network?.latency, short.disk?.sync, short.seed].filter((one) => one !== undefined);
  };
  expect(
    delaysOf(`
ensemble: { servers: 2, variants: [half-is-a-quorum] }
network: { latency: 1ms }
disk: { sync: 1ms }
steps: [{ at: 0s, start: 1 }]`),
  ).toEqual([]);
  expect(
    delaysOf(`
ensemble: { servers: 3, variants: [ZOOKEEPER-4394] }
network: { partitions: stall, latency: 100us }
disk: { sync: 100ms }
steps:
  - { at: 0s, start: all }
  - { at: 400ms, flap: [2, 3], down: 700ms, up: 1ms }
  - { at: 1s, write: { through: 3, path: /x, value: "1" } }`),
  ).toContain('100ms');
});
