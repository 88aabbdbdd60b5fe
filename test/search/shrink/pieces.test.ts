/** The parts of the shrinker. */
import { describe, expect, it } from 'vitest';
import type { AuthoredStep, Scenario } from '../../../api/index.ts';
import { playStory, resolveScenario } from '../../../api/index.ts';
import { complexityOf } from '../../../search/shrink/complexity.ts';
import { canonicalText } from '../../../search/shrink/canonical.ts';
import { withServers } from '../../../search/shrink/configuration.ts';
import { withoutThens } from '../../../search/shrink/moments.ts';
import { roundedTimes, smaller } from '../../../search/shrink/roundNumbers.ts';
import { removeContradictions } from '../../../search/shrink/removeContradictions.ts';
import { observeRun } from '../../../search/shrink/observedRun.ts';
import { keepFewDelays } from '../../../search/shrink/keptDelays.ts';
import type { Search } from '../../../search/shrink/search.ts';
import { simplerFaults } from '../../../search/shrink/simplerFaults.ts';

const story = (steps: readonly AuthoredStep[], more: Partial<Scenario> = {}): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3, clientExpiry: false },
  network: { partitions: 'stall' },
  steps: [{ at: '0s', start: 'all' }, ...steps],
  until: '20s',
  ...more,
});

/** This long after the step before. */
const thenAfter = (time: string, action: object): AuthoredStep =>
  // oxlint-disable-next-line unicorn/no-thenable -- a word of the format: text, never a function
  ({ then: time, ...action }) as AuthoredStep;

it('steps with their own times happen at the same times as steps that follow others', () => {
  const chained = story([
    { at: '1s', kill: 3 },
    thenAfter('2s', { start: 3 }),
    { every: '300ms', times: 3, write: { path: '/a', value: 'v', through: 1 } },
    thenAfter('5s', { pause: 2, for: '1s' }),
    { after: 'leaderEstablished with epoch 2', kill: 1 },
    thenAfter('100ms', { start: [1], apart: '10ms' }),
    thenAfter('1s', { kill: 2 }),
  ]);
  const apart = withoutThens(chained);
  expect(apart.steps.some((step) => 'then' in step)).toBe(false);
  const [one, other] = [chained, apart].map((each) => playStory(resolveScenario(each)).run.world);
  expect(other?.eventCount).toBe(one?.eventCount);
  expect(one?.eventCount).toBeGreaterThan(500);
});

describe('removing a server', () => {
  const fewer = withServers(
    story(
      [
        { at: '1s', kill: [1, 2] },
        { at: '1s', cut: [2, 3] },
        { at: '1s', cut: [3, 4] },
        { at: '1s', partition: [[2], [1, 3, 4]] },
        {
          at: '1s',
          partition: [
            [1, 2],
            [3, 4],
          ],
        },
        { after: '2nd stateChanged by 3 with leader 4', pause: 'all' },
        { after: 'appended by 2', pause: 1 },
        { at: '2s', write: { path: '/a', value: '1', through: 2 } },
        { at: '2s', hold: [3, 4], message: { type: 'followerInfo', sid: 3 } },
      ],
      { ensemble: { servers: 4, observers: [2, 4], groups: [[1, 2], [3]], weights: { 2: 1, 3: 5 } } },
    ),
    (id) => (id === 2 ? null : id > 2 ? id - 1 : id),
    3,
  );

  it('keeps steps about other servers, with their new ids', () => {
    expect(fewer.steps).toEqual([
      { at: '0s', start: 'all' },
      { at: '1s', kill: 1 },
      { at: '1s', cut: [2, 3] },
      { at: '1s', partition: [[1], [2, 3]] },
      { after: '2nd stateChanged by 2 with leader 3', pause: 'all' },
      { at: '2s', write: { path: '/a', value: '1', through: 3 } },
      { at: '2s', hold: [2, 3], message: { type: 'followerInfo', sid: 2 } },
    ]);
  });

  it('removes it from the ensemble', () => {
    expect(fewer.ensemble).toEqual({ servers: 3, observers: [3], groups: [[1], [2]], weights: { 2: 5 } });
  });
});

it('impossible steps are removed from a candidate, and no others', () => {
  const torn = story([
    { at: '1s', start: 3 },
    { at: '2s', letGo: 'nothing' },
    { at: '3s', kill: 1 },
  ]);
  expect(removeContradictions(torn)?.story.steps).toEqual([
    { at: '0s', start: 'all' },
    { at: '3s', kill: 1 },
  ]);
  expect(removeContradictions({ ...torn, ensemble: { servers: 3, weights: { 1: 0 } } })).toBeNull();
});

it('an observed run has the time of each step, and the servers that its words meant', () => {
  const { steps } = observeRun(
    story(
      [
        { at: '1s', kill: 'leader' },
        { after: 'leaderEstablished with epoch 2', pause: 'leader' },
        { at: '30s', kill: 1 },
      ],
      {
        until: '40s',
      },
    ),
    'integrity',
    10_000_000,
  );
  expect(steps[0]?.map(({ fault }) => fault)).toMatchObject(
    [1, 2, 3].map((process) => ({ kind: 'start', process })),
  );
  expect(steps[1]).toMatchObject([{ atUs: 1_000_000, fault: { kind: 'kill', process: 3 } }]);
  expect(steps[2]).toMatchObject([{ fault: { kind: 'pause', process: 2 } }]);
  expect(steps[3]).toEqual([]);
});

/** Each has a lower complexity than the one before it. */
const lighter: Readonly<Record<string, readonly Scenario[]>> = {
  times: ['13.274s', '13.27s', '13.2s', '13s', '10s', '5s', '0s'].map((at) => story([{ at, kill: 1 }])),
  moments: [
    story([{ at: '1.234567s', kill: 1 }]),
    story([{ after: '3rd appended by 2 with zxid 1.4', kill: 1, wait: '13ms' }]),
    story([{ after: '3rd appended by 2', kill: 1, wait: '13ms' }]),
    story([{ after: '3rd appended by 2', kill: 1 }]),
    story([{ after: 'appended', kill: 1 }]),
    story([{ at: '1.5s', kill: 1 }]),
  ],
  faults: [
    story([{ at: '1s', flap: [1, 2], down: '1s', up: '1s' }]),
    story([{ at: '1s', majoritiesRing: 'all' }]),
    story([{ at: '1s', partition: [[1], [2, 3]] }]),
    story([{ at: '1s', cut: [1, 2], ways: 'one' }]),
    story([{ at: '1s', cut: [1, 2] }]),
    story([{ at: '1s', kill: 1 }]),
  ],
  'power failures': [
    ...(['torn', 'prefix', 'lost'] as const).map((unsynced) => story([{ at: '1s', powerOff: 1, unsynced }])),
    story([{ at: '1s', powerOff: 1 }]),
    story([{ at: '1s', kill: 'leader' }]),
    story([{ at: '1s', kill: 1 }]),
  ],
  worlds: [
    story([], { network: { latency: { heavyTailed: '1ms' } }, disk: { sync: '1ms' }, seed: '2' }),
    story([], { network: { latency: '500us..2ms' }, disk: { sync: '1ms' } }),
    story([], { network: { latency: '1ms' }, disk: { sync: '1ms' }, decisions: ['1→3 PROPOSAL #2: 676us'] }),
    story([], { network: { latency: '1ms' }, disk: { sync: '1ms' }, decisions: ['1→3 PROPOSAL #2: 40ms'] }),
    story([], { network: { latency: '1ms' }, disk: { sync: '1ms' } }),
  ],
  ensembles: [
    story([], { ensemble: { servers: 5, observers: [5], tickTime: 500 } }),
    story([], { ensemble: { servers: 5, tickTime: 500 } }),
    story([], { ensemble: { servers: 5 } }),
    story([], { ensemble: { servers: [1, 2, 4] } }),
    story([], { ensemble: { servers: 3 } }),
  ],
};

it.each(Object.entries(lighter))('of two %s the simpler one has the lower complexity', (_name, stories) => {
  const complexities = stories.map(complexityOf);
  expect(complexities).toEqual(complexities.toSorted((a, b) => b - a));
  expect(new Set(complexities).size).toBe(complexities.length);
});

it('an additional step outweighs any change within one', () => {
  const much = story([
    {
      after: '37th applied by 2 with zxid 1.4',
      wait: '13.274ms',
      flap: [1, 2],
      down: '17ms',
      up: '31ms',
      for: '1.234s',
    },
  ]);
  const many = story([
    { at: '1s', kill: 1 },
    { at: '1s', kill: 2 },
  ]);
  expect(complexityOf(much)).toBeLessThan(complexityOf(many));
});

it('stories that differ only in the order of keys have the same text', () => {
  const one = story([{ at: '1s', write: { path: '/a', value: '1', through: 1 } }]);
  const other = {
    ...one,
    steps: [one.steps[0], { write: { through: 1, value: '1', path: '/a' }, at: '1s' }],
  };
  expect(canonicalText(other as Scenario)).toBe(canonicalText(one));
  expect(canonicalText(story([]))).not.toBe(canonicalText(one));
});

it('numbers get rounder and smaller', () => {
  expect(roundedTimes(13_274_000).slice(0, 4)).toEqual([10_000_000, 15_000_000, 13_000_000, 14_000_000]);
  expect(roundedTimes(13_274_000)).not.toContain(13_274_000);
  expect([...smaller(13)]).toEqual([1, 2, 4, 8, 10, 12]);
});

it('a znode with a TTL may become a plain one, and a container stays one', () => {
  const simpler = (create: object) => [...simplerFaults({ at: '1s', create } as AuthoredStep, [], [1, 2, 3])];
  const plain = [{ at: '1s', create: { path: '/x' } }];
  expect(simpler({ path: '/x', ttl: '1s' })).toContainEqual(plain);
  expect(simpler({ path: '/x', container: true })).not.toContainEqual(plain);
});

describe('of random delays', () => {
  const random = story([], { until: '1s', ensemble: { servers: 5 }, breaks: [] });
  const constants = ['1ms', '2ms', '3ms', '4ms', '5ms'].map((latency) => ({
    ...random,
    network: { latency },
  }));
  /** The story fails while it has each `nth` of its first 100 delays. */
  function keptIfNeeded(nth: number) {
    let needed: readonly string[] | undefined;
    const result = { runs: 0, kept: undefined as number | undefined };
    const search = {
      story: random,
      property: 'agreement',
      harms: [],
      *failureOf({ decisions = [] }: Scenario) {
        yield;
        result.runs++;
        needed ??= decisions.slice(0, 100).filter((_, index) => index % nth === 0);
        return needed.every((line) => decisions.includes(line));
      },
      *take({ decisions }: Scenario) {
        yield;
        result.kept = decisions?.length;
        return true;
      },
    };
    Array.from(keepFewDelays(search as unknown as Search, constants));
    return result;
  }

  it('the few that are needed stay', () => expect(keptIfNeeded(10).kept).toBe(10));

  it('many are given up soon', () => {
    const { runs, kept } = keptIfNeeded(2);
    expect(kept).toBeUndefined();
    expect(runs).toBeLessThan(200);
  });
});
