/** What a story costs at ten times its size, and what a long one keeps. */
import { beginRun, resolveScenario, runScenario } from '../../api/runs.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { keptBytes, measureInTurns, ratios, type Subject } from '../measure.ts';
import { atMost, type Row, row } from '../row.ts';
import { scaled } from '../scale.ts';

const ROUNDS = scaled(3);
/** In each second of a long story. */
const WRITES = scaled(1_000);

const storyOf = (steps: readonly object[], seconds: number, settings: object = {}) =>
  resolveScenario({
    zablab: 3,
    ensemble: { servers: 3, ...settings },
    steps: [{ at: '0s', start: 'all' }, ...steps],
    until: `${seconds}s`,
  } as Scenario);

const restarts = (times: number) =>
  storyOf([{ every: '2s', from: '1s', times, restart: 'leader' }], 2 * times + 2);

/** It takes no snapshot, so each start has more to replay. */
const followerRestarts = (times: number) =>
  storyOf(
    [
      { every: '2s', from: '1s', times, restart: 1 },
      { every: '2s', from: '2s', times, write: { path: '/x', value: 'v', through: 'leader' } },
    ],
    2 * times + 2,
  );

/** Each has an ephemeral and a watch, keeps its session over a restart of the leader, and then writes. */
const clients = (length: number) =>
  storyOf(
    [
      ...Array.from({ length }, (_, client) => {
        const [path, by] = [`/a${client}`, `c${client}`];
        return [
          { at: '1s', create: { path, ephemeral: true, by } },
          { at: '2s', get: { path, watch: true, by } },
          { at: '8s', set: { path, data: 'v', by } },
        ];
      }).flat(),
      { at: '4s', restart: 'leader' },
    ],
    10,
  );

const expiringClients = (length: number) =>
  storyOf(
    Array.from({ length }, (_, client) => [
      { at: '1s', create: { path: `/a${client}`, ephemeral: true, by: `c${client}` } },
      { at: '3s', killClient: { by: `c${client}` } },
    ]).flat(),
    12,
  );

const underWay = (window: number) =>
  storyOf([{ at: '1s', write: { path: '/x', value: 'v', count: 2 * window, window } }], 30);

const watchers = (length: number) =>
  storyOf(
    [
      { at: '1s', create: { path: '/a' } },
      ...Array.from({ length }, (_, client) => ({ at: '2s', watch: { path: '/a', by: `c${client}` } })),
      { every: '20ms', from: '3s', times: scaled(500), set: { path: '/a', data: 'v' } },
    ],
    15,
  );

const watchersApart = (length: number) =>
  storyOf(
    Array.from({ length }, (_, client) => [
      { at: '1s', create: { path: `/a${client}` } },
      { at: '2s', watch: { path: `/a${client}`, by: `c${client}` } },
      { every: '200ms', from: '3s', times: scaled(50), set: { path: `/a${client}`, data: 'v' } },
    ]).flat(),
    15,
  );

function tenTimes(what: string, story: typeof restarts, fullSize: number): Row {
  const size = scaled(fullSize);
  const subject = (of: number, count: number): Subject => ({
    count,
    prepare() {
      const scenario = story(of);
      return () => {
        for (let played = 0; played < count; played++) runScenario(scenario);
      };
    },
  });
  // Both take about as long, so the compiler weighs the same in both.
  const { small, large } = measureInTurns({ small: subject(size, 10), large: subject(10 * size, 1) }, ROUNDS);
  return row(
    `${(10 * fullSize).toLocaleString('en')} ${what}, against a tenth`,
    '×',
    ratios(small, large),
    atMost(12),
  );
}

export const growthOfStories = (): readonly Row[] => [
  tenTimes('clients, with a restart of the leader', clients, 300),
  tenTimes('clients whose sessions expire', expiringClients, 300),
  tenTimes('restarts of the leader', restarts, 400),
  tenTimes('restarts of a follower, with writes between', followerRestarts, 100),
  tenTimes('writes under way', underWay, 1_000),
  tenTimes('watchers of a znode', watchers, 25),
  tenTimes('watchers, each of its own znode', watchersApart, 25),
];

/** Frequent snapshots keep the share of what is not yet forgotten small. @returns Bytes for each write of the last 100,000. */
function keptByWrite(pathOf: (second: number) => string): number {
  const steps = Array.from({ length: 120 }, (_, second) => ({
    at: `${second + 1}s`,
    write: { path: pathOf(second), value: 'v', count: WRITES, window: 100 },
  }));
  const run = beginRun(storyOf(steps, 121, { snapCount: 2_000 }), { forgets: true });
  run.advance(20_999_999);
  const before = keptBytes();
  run.advance(121_000_000);
  const bytes = (keptBytes() - before) / (100 * WRITES);
  if (run.breachCount > 0) throw new Error('a property is violated');
  return bytes;
}

export const memoryOfStories = (): readonly Row[] => [
  row('a write to a znode that exists', 'bytes', [keptByWrite(() => '/x')]),
  row('a new znode', 'bytes', [keptByWrite((second) => `/x${second}-`)], atMost(1_000)),
];
