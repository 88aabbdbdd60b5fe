import { describe, expect, it } from 'vitest';
import { makeZxid } from '../../model/index.ts';
import {
  applySettings,
  readStory,
  resolveScenario,
  type RunResult,
  runScenario,
  type Scenario,
  type Story,
  storyNamed,
} from '../../api/index.ts';
import { say } from '../../api/message.ts';
import { badIn, missedIn, verdictOf } from '../../scenarios/run/account/account.ts';
import { loadStory, storyTitles } from '../../scenarios/story/builtIn/load.ts';
import { stories } from '../../scenarios/story/builtIn/stories.ts';
import { checkScenario } from '../../scenarios/story/shape/checkScenario.ts';
import { isFull, oneIn } from '../support/amount.ts';

const run = (story: Scenario, ...settings: readonly string[]): RunResult =>
  runScenario(resolveScenario(applySettings(story, settings)));

const named = (name: string): Story => {
  const story = storyNamed(name);
  if (story === undefined) throw new Error(`there is no story ${name}`);
  return story;
};

const freshFive = named('fresh-five');

/** Every expectation that says something about this run is met, and no property is broken unexpectedly. */
const complaints = ({ expectations, properties, isOk }: RunResult): readonly string[] => [
  ...expectations.filter(({ met }) => !met).map(({ text }) => say(text, 'en')),
  ...properties.filter(({ mood, held }) => mood !== 'sometimes' && !held).map(({ name }) => name),
  ...(isOk ? [] : ['not ok']),
];

const seeds = Array.from({ length: isFull ? 20 : 1 }, (_, index) => `seed=${index + 1}`);

const times = (fromMs: number, toMs: number, apartMs: number): readonly number[] =>
  Array.from({ length: Math.floor((toMs - fromMs) / apartMs) + 1 }, (_, index) => fromMs + index * apartMs);

/** With one seed in ten, 1 has synced its truncation before it is killed. */
const sometimesViolated: Readonly<Record<string, string>> = {
  'ack-outlives-log': 'committed is on a quorum of disks',
};

describe('every story', () => {
  it('is plain data: written down as JSON and read again it is the same story', () => {
    for (const story of stories) {
      expect(readStory(JSON.stringify(story)).scenario).toEqual(story);
      expect(checkScenario(story)).toBe(story);
    }
  });

  it('has a name of its own', () => {
    expect(new Set(stories.map(({ name }) => name)).size).toBe(stories.length);
  });

  for (const story of stories) {
    it(`${story.name} keeps what it promises, whatever the seed`, () => {
      for (const seed of seeds) {
        const result = run(story, seed);
        const remarks = [...badIn(result.account), ...missedIn(result.account)].map(({ name }) => name);
        expect(
          remarks.filter((name) => name !== sometimesViolated[story.name]),
          seed,
        ).toEqual([]);
        expect(
          result.expectations.filter(({ met, unjudged }) => !met || unjudged !== null),
          seed,
        ).toEqual([]);
      }
    });
  }

  it('gives the same result twice, and another digest with another seed', () => {
    for (const story of oneIn(30, stories)) {
      const first = run(story);
      expect(run(story)).toEqual(first);
      expect(first.digest).not.toBe(run(story, 'seed=another').digest);
    }
  });
});

describe('a list of the stories', () => {
  it('has their names, groups and titles, in their order', () => {
    expect(storyTitles).toEqual(stories.map(({ name, group, title }) => ({ name, group, title })));
  });

  it('loads each by its name, and nothing by another', async () => {
    const loaded = await Promise.all(stories.map(({ name }) => loadStory(name)));
    expect(loaded).toEqual(stories);
    expect(await loadStory('ZOOKEEPER-1549')).toBe(named('zookeeper-1549'));
    expect(await Promise.all(['', 'toString', 'freshFive'].map(loadStory))).toEqual([null, null, null]);
  });
});

/** A setting may leave an expectation with nothing to judge. Nothing else may be missed. */
const falseAlarms = (result: RunResult): readonly string[] =>
  complaints({
    ...result,
    isOk:
      verdictOf(
        result.account.filter(({ kind, outcome }) => kind !== 'expectation' || outcome !== 'missed'),
      ) === 'passed',
  });

describe('fresh-five, changed', () => {
  it('with seven servers 4 leads: the quorum is one larger', () => {
    const result = run(freshFive, 'servers=7');
    expect(result.leader).toBe(4);
    expect(falseAlarms(result)).toEqual([]);
  });

  it('with 4 half a second after 1, 4 leads; what was expected of 1 and 2 alone is not checked', () => {
    const result = run(freshFive, 'start.4=0.5s');
    expect(result.leader).toBe(4);
    expect(falseAlarms(result)).toEqual([]);
    expect(result.expectations[0]?.unjudged).toEqual({
      id: 'unjudged.quorumStarted',
      params: { quorum: [1, 2, 4] },
    });
  });

  it('never fails falsely, whatever the start times: it is right, or it does not apply', () => {
    for (let id = 1; id <= 5; id++) {
      for (const ms of oneIn(12, times(0, 4_500, 130), id)) {
        expect(falseAlarms(run(freshFive, `start.${id}=${ms}ms`)), `start.${id}=${ms}ms`).toEqual([]);
      }
    }
  });

  it('nor with any number of servers, nor on any network', () => {
    for (const servers of oneIn(3, [1, 2, 3, 4, 6, 8, 9, 12, 21])) {
      expect(falseAlarms(run(freshFive, `servers=${servers}`)), `servers=${servers}`).toEqual([]);
    }
    for (const latency of ['0s', '10us', '20ms', '1ms..80ms', '150ms']) {
      for (const seed of seeds.slice(0, 5))
        expect(falseAlarms(run(freshFive, `latency=${latency}`, seed)), latency).toEqual([]);
    }
  });
});

describe('late-better-id, changed', () => {
  it('at 2.18 s 4 is in time and leads; at 2.9 s it is too late and follows 3', () => {
    expect(run(named('late-better-id')).leader).toBe(4);
    expect(run(named('late-better-id'), 'start.4=2.9s').leader).toBe(3);
  });

  it('in between it is a race, and the story says so instead of guessing', () => {
    const races = [];
    for (const ms of oneIn(8, times(2_100, 2_900, 7))) {
      const result = run(named('late-better-id'), `start.4=${ms}ms`, `seed=${ms}`);
      expect(falseAlarms(result), `start.4=${ms}ms`).toEqual([]);
      if (result.expectations[0]?.unjudged !== null) races.push(ms);
    }
    expect(races.length).toBeGreaterThan(0);
    expect(Math.min(...races)).toBeGreaterThan(2_180);
    expect(Math.max(...races)).toBeLessThan(2_700);
  });
});

describe('what a run comes to', () => {
  it('names who leads, and every server with its state', () => {
    const { scenario, leader, servers, endedAtUs } = run(freshFive, 'start.5=3s');
    expect({ scenario, leader, endedAtUs }).toEqual({
      scenario: 'fresh-five',
      leader: 3,
      endedAtUs: 8_000_000,
    });
    expect(servers[2]).toEqual({
      id: 3,
      up: true,
      paused: false,
      state: 'LEADING',
      mode: 'leader',
      phase: 'broadcast',
      acceptedEpoch: 1,
      currentEpoch: 1,
      lastProcessedZxid: makeZxid(1, 0),
      lastLoggedZxid: 0,
    });
    expect(run(named('recovery-by-epoch')).servers[3]).toEqual({
      id: 4,
      up: false,
      paused: false,
      state: null,
      mode: null,
      phase: null,
      acceptedEpoch: null,
      currentEpoch: null,
      lastProcessedZxid: null,
      lastLoggedZxid: null,
    });
  });

  it('is not ok when an expectation is not met', () => {
    const result = run({ ...freshFive, expect: [{ leader: 5 }] });
    expect(result.isOk).toBe(false);
    expect(result.expectations.at(-1)).toMatchObject({
      text: { id: 'expect.leader', params: { leader: 5 } },
      met: false,
    });
  });

  it('is not ok when the moment of an expectation never comes', () => {
    const steps: Scenario['steps'] = [
      ...freshFive.steps,
      { when: { event: 'stateChanged', to: 'OBSERVING' }, expect: { leader: 3 } },
    ];
    const result = run({ ...freshFive, steps });
    expect(result.isOk).toBe(false);
    expect(complaints(result)).toContain('3 leads');
  });

  it('is not ok when a property breaks that the story did not name', () => {
    const story = named('half-is-a-quorum');
    expect(run(story).isOk).toBe(true);
    expect(run({ ...story, breaks: [] }).isOk).toBe(false);
  });

  it('is not ok when a property does not break that the story named', () => {
    const result = run(named('half-is-a-quorum'), 'variants=');
    expect(result.isOk).toBe(false);
    expect(complaints(result)).toContain('"leadership uniqueness" is violated');
  });
});
