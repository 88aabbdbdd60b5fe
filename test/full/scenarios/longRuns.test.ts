/** A run that forgets old transactions is the same run, with the same verdicts. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { asServer } from '../../../model/index.ts';
import { beginRun, resolveScenario, type Scenario } from '../../../api/index.ts';
import { resultOf } from '../../../scenarios/run/run.ts';
import { isFull } from '../../support/amount.ts';

function played(story: object, forgets: boolean) {
  const scenario = resolveScenario({ zablab: 3, ...story } as Scenario);
  const run = beginRun(scenario, { forgets });
  let forgotten = 0;
  for (let atUs = 0; atUs <= scenario.run.untilUs; atUs += 500_000) {
    run.advance(atUs);
    for (const id of run.world.ids)
      forgotten = Math.max(forgotten, asServer(run.world.stateOf(id))?.database.tree.history.start ?? 0);
  }
  return { result: resultOf(scenario, run), forgotten };
}

function compared(story: object) {
  const [forgetful, whole] = [played(story, true), played(story, false)];
  expect(forgetful.result).toEqual(whole.result);
  expect(whole.forgotten).toBe(0);
  return forgetful;
}

const WRITES = 2_500;
const ensemble = { servers: 3, tickTime: 500, snapCount: 300 };
const first = [
  { at: '0s', start: 'all' },
  { at: '2s', write: { path: '/a', value: '0', count: WRITES, window: 50, through: 1, session: 'kept' } },
];

describe('a run that forgets', () => {
  const server = fc.integer({ min: 1, max: 3 });
  const fault = fc.oneof(
    server.map((id) => ({ restart: id })),
    fc.constantFrom({ restart: 'leader' }, { restart: 'all' }, { powerOff: 'all', for: '300ms' }),
    server.map((id) => ({ powerOff: id, for: '700ms' })),
    server.map((id) => ({ pause: id, for: '3s' })),
    server.map((id) => ({ partition: [[id], [1, 2, 3].filter((other) => other !== id)], for: '3s' })),
    server.map((id) => ({ failDisk: id, for: '200ms' })),
  );

  it('has the same result under random faults', async () => {
    const release = fc.constantFrom('3.4.14', '3.5.9', '3.6.4', '3.8.0', '3.9.5');
    const faults = fc.array(fc.tuple(fc.integer({ min: 35_000, max: 40_000 }), fault), {
      minLength: 1,
      maxLength: 5,
    });
    const bugs = fc.constantFrom('fixed', 'as-released');
    await fc.assert(
      fc.property(release, bugs, faults, fc.nat(), (name, mode, drawn, seed) => {
        const steps = [
          ...first,
          // By then the snapshots of old releases, which do not sync them, are on the disks.
          { at: '33s', write: { path: '/a', value: '0', count: 900, window: 50 } },
          {
            every: '100ms',
            from: '35s',
            times: 60,
            write: { path: '/a', value: '1', count: 15, window: 15 },
          },
          { every: '100ms', from: '35s', times: 60, set: { path: '/a1', data: 'x' } },
          ...drawn.map(([ms, step]) => ({ at: `${ms}ms`, optional: true, ...step })),
        ];
        const story = {
          seed: String(seed),
          ensemble: { ...ensemble, release: name },
          bugs: mode,
          steps,
          until: '47s',
        };
        expect(compared(story).forgotten).toBeGreaterThan(1_000);
      }),
      { numRuns: isFull ? 40 : 1, endOnFailure: true },
    );
  });

  it('finds a write that is lost late, with the same evidence', () => {
    const acked = `ackSent by 1 with zxid 1.${WRITES + 3}`;
    const answered = `${WRITES + 1}st clientAnswered by 1`;
    const steps = [
      ...first,
      { at: '4s', cut: [2, 3] },
      { at: '4s', slowDisk: 3, latency: '400ms', operations: ['sync'] },
      { at: '4.1s', write: { path: '/x', value: '1', through: 3, session: 'kept' } },
      { after: acked, wait: '1ms', kill: 1 },
      { after: acked, wait: '2ms', start: 1 },
      { after: 'truncated by 1', wait: '2ms', kill: 1 },
      { after: answered, wait: '1ms', powerOff: 3, unsynced: 'lost' },
      { after: answered, wait: '100ms', heal: 'all' },
      { after: answered, wait: '100ms', start: 1 },
    ];
    const story = { ensemble, bugs: 'as-released', network: { partitions: 'stall' }, steps, until: '12s' };
    const { result, forgotten } = compared(story);
    expect(forgotten).toBeGreaterThan(1_000);
    expect(result.properties.find(({ name }) => name === 'nothing answered is lost')?.held).toBe(false);
  });

  it.each([
    ['SNAP', 'tooOld', 300],
    ['DIFF', 'onDisk', 100_000],
  ])('sends a %s to a server that has missed much', (mode, rule, snapCount) => {
    const steps = [...first, { at: '4s', kill: 2 }, { ...first[1], at: '5s' }, { at: '8s', start: 2 }];
    const { result } = compared({ ensemble: { ...ensemble, snapCount }, steps, until: '10s' });
    expect([result.verdict, result.syncs.at(-1)]).toMatchObject(['passed', { mode, rule }]);
  });

  it('does so on a standalone server', () => {
    const steps = [...first, { at: '4s', powerOff: 1, for: '100ms' }, { ...first[1], at: '5s' }];
    expect(compared({ ensemble: { ...ensemble, servers: 1 }, steps, until: '8s' }).forgotten).toBeGreaterThan(
      1_000,
    );
  });

  it.each([
    ['a disk will be lost', { at: '4s', loseDisk: 2 }],
    ['an expectation reads a log', { at: '4s', expect: { log: { 1: { holds: ['1.5'] } } } }],
    ['a server is down', { at: '0.5s', kill: 2 }],
  ])('keeps everything if %s', (_, step) => {
    expect(played({ ensemble, steps: [...first, step], until: '5s' }, true).forgotten).toBe(0);
  });
});

it('a disk without syncs keeps only the operations of the last 30 s', () => {
  const write = { every: '1s', from: '1s', times: 90, write: { path: '/a', value: '0' } };
  const steps = [{ at: '0s', start: 'all' }, write];
  const story = { zablab: 3, ensemble: { servers: 1, forceSync: false }, steps, until: '91s' };
  const run = beginRun(resolveScenario(story));
  run.advance(91_000_000);
  // `diskOf` would write back by itself.
  const { unsynced, durable } = run.world['namedProcess'](1).disk;
  expect([(unsynced.first()?.atUs ?? 0) > 59_000_000, durable.log.length > 50]).toEqual([true, true]);
});

it.each([
  [[], 'passed'],
  [['watch-fires-again'], 'failed'],
])('judges the events of a client that returns after many writes: %j', (variants, verdict) => {
  const steps = [
    { at: '0s', start: 'all' },
    { at: '1s', create: { path: '/b', through: 3 } },
    { at: '1.5s', get: { path: '/b', watch: true, by: 'idle', through: 1 } },
    { at: '2s', write: { path: '/a', value: '0', count: WRITES, window: 50, through: 3 } },
    { at: '5s', kill: 1 },
    { every: '100ms', from: '9s', times: 2, set: { path: '/b', data: 'x' } },
  ];
  const { result } = played({ ensemble: { servers: 3, variants }, steps, until: '10s' }, true);
  const cases = result.properties.find(({ name }) => name === 'events match the reference')?.exercised;
  expect([result.verdict, (cases ?? 0) > 0]).toEqual([verdict, true]);
});

it('judges each event of many watchers, of which a commit concerns only some', () => {
  const trees = ['/a', '/b', '/c', '/d'];
  const steps = trees.flatMap((top, index) => [
    { at: '1s', create: { path: top } },
    { at: '1.1s', create: { path: `${top}/x` } },
    { at: '1.2s', create: { path: `${top}/x/y` } },
    { at: '2s', watch: { path: top, below: true, by: `above${index}` } },
    { at: '2s', watch: { path: `${top}/x/y`, by: `own${index}` } },
    { at: '2s', children: { path: `${top}/x`, watch: true, by: `parent${index}` } },
    { every: '100ms', from: `${3_000 + 20 * index}ms`, times: 10, set: { path: `${top}/x/y`, data: 'v' } },
    { at: '5s', delete: { path: `${top}/x/y` } },
  ]);
  const story = { ensemble: { servers: 3 }, steps: [{ at: '0s', start: 'all' }, ...steps], until: '6s' };
  const { verdict, properties } = played(story, true).result;
  const cases = properties.find(({ name }) => name === 'a watch fires')?.exercised;
  expect([verdict, cases]).toEqual(['passed', trees.length * (11 + 11 + 1)]);
});

it('judges the event of each watcher that has reconnected and asked nothing since', () => {
  const paths = ['/a', '/b', '/c', '/d'];
  const steps = paths.flatMap((path, index) => [
    { at: '1s', exists: { path, watch: true, by: `c${index}` } },
    { at: `${8 + index}s`, create: { path } },
  ]);
  const all = [{ at: '0s', start: 'all' }, { at: '2s', restart: 'leader' }, ...steps];
  const { verdict, properties } = played({ ensemble: { servers: 3 }, steps: all, until: '13s' }, true).result;
  const cases = properties.find(({ name }) => name === 'a watch fires')?.exercised;
  expect([verdict, cases]).toEqual(['passed', paths.length]);
});

it('an earlier fork of a run that has forgotten says that it cannot be continued', () => {
  const steps = [
    { at: '0s', start: 'all' },
    { at: '1s', write: { path: '/x', value: 'v', count: WRITES, window: 50 } },
  ];
  const run = beginRun(resolveScenario({ zablab: 3, ensemble, steps, until: '5s' }), {
    forgets: true,
  });
  run.advance(1_010_000);
  const earlier = run.fork();
  run.advance(5_000_000);
  expect(() => earlier.advance(5_000_000)).toThrow('begin the run without `forgets`');
  expect(() => run.fork().advance(6_000_000)).not.toThrow();
});
