/** Outages: when no write could succeed, and why. */
import { describe, expect, it } from 'vitest';
import { resolveScenario, type RunResult, runScenario, type Scenario } from '../../api/index.ts';
import { say } from '../../api/message.ts';
import { outageText } from '../../scenarios/run/outages/outageText.ts';
import { always, assertHolds } from '../../cli/entries/test.ts';
import { Trace } from '../../sim/index.ts';

type Steps = Scenario['steps'];

const run = (steps: Steps, until: string, ensemble: Scenario['ensemble'] = { servers: 3 }): RunResult =>
  runScenario(resolveScenario({ zablab: 3, ensemble, network: { partitions: 'stall' }, steps, until }));

/** Seconds, and the reason; without the first election. */
const outages = ({ outages: all }: RunResult): readonly unknown[] =>
  all
    .filter(({ cause }) => cause.kind !== 'firstElection')
    .map((outage) => {
      const seconds = (us: number): number => Math.round(us / 100_000) / 10;
      const until = outage.untilUs === null ? null : seconds(outage.untilUs);
      return [seconds(outage.fromUs), until, say(outageText(outage), 'en')];
    });

describe('outages', () => {
  it('a rolling restart that waits for the process, not for service', () => {
    const steps: Steps = [
      { at: '0s', start: 'all' },
      { at: '60s', restart: 3 },
      { at: '70s', restart: 2 },
      { at: '80s', restart: 1 },
    ];
    expect(outages(run(steps, '150s', { servers: 3, startup: '20s' }))).toEqual([
      [60, 60.3, 'leader 3 stopped'],
      [70, 90.3, 'leader 2 stopped; for 20.0 s too few servers were running and connected'],
    ]);
  });

  it('can be expected to be short, or long', () => {
    const story: Scenario = {
      zablab: 3,
      ensemble: { servers: 3 },
      network: { partitions: 'stall' },
      steps: [
        { at: '0s', start: 'all' },
        { at: '5s', kill: [1, 2], for: '4s' },
      ],
      expect: [
        { outage: { atMost: '5s' } },
        { outage: { atLeast: '4s', atMost: '10s' } },
        { outage: { atMost: '4s' } },
      ],
      until: '15s',
    };
    const { expectations } = runScenario(resolveScenario(story));
    expect(expectations.map(({ met }) => met)).toEqual([true, true, false]);
    const [, both, short] = expectations.map(({ text }) => say(text, 'en'));
    expect(both).toBe('the longest outage lasts at least 4s and at most 10s');
    expect(short).toBe('the longest outage lasts at most 4s');
  });

  it.each<[string, Steps[number], readonly unknown[]]>([
    ['a follower stops', { at: '5s', kill: 1 }, []],
    [
      'a quorum stops, and no leader is left',
      { at: '5s', kill: [1, 2] },
      [
        [
          5,
          null,
          'leader 3 lost its quorum, and was without 1 and 2; too few servers were running and connected',
        ],
      ],
    ],
    [
      'the leader is cut off',
      { at: '5s', partition: [[1, 2], [3]] },
      [[5, 7.8, 'leader 3 lost its quorum, and was without 1 and 2']],
    ],
    ['the leader is paused', { at: '5s', pause: 3 }, [[5, 7.8, 'leader 3 was paused']]],
  ])('%s', (_what, step, expected) => {
    const ensemble = { servers: 3, tickTime: 500, syncLimit: 5 };
    expect(outages(run([{ at: '0s', start: 'all' }, step], '20s', ensemble))).toEqual(expected);
  });

  it('the first election counts from the moment at which a quorum runs', () => {
    const [first] = run([{ at: '0s', start: 'all', apart: '2s' }], '10s').outages;
    expect(first).toMatchObject({ fromUs: 2_000_000, cause: { kind: 'firstElection' } });
    const [never] = run([{ at: '1s', start: 1 }], '10s').outages;
    expect(never).toMatchObject({ fromUs: 1_000_000, untilUs: null, withoutQuorumUs: 9_000_000 });
  });

  it('two servers call themselves leader until the old one notices that it is alone', () => {
    const cutOff: Steps = [
      { at: '0s', start: 'all' },
      { at: '2s', partition: [[1, 2], [3]] },
    ];
    const [rivals, ...others] = run(cutOff, '60s').rivalLeaders;
    expect(rivals).toMatchObject({ leaders: [2, 3] });
    // The old leader checks its followers each tick of two seconds, and gives up after five.
    expect(rivals?.untilUs).toBeGreaterThan(12_000_000);
    expect(rivals?.untilUs).toBeLessThan(14_000_000);
    expect(others).toEqual([]);
  });

  it.each<[Steps, string | null]>([
    [[{ at: '5s', fillDisk: [1, 2], for: '2s' }], 'a full disk stopped 1 and 2 from logging writes'],
    [[{ at: '5s', fillDisk: 'all', for: '2s' }], 'a full disk stopped 1, 2 and 3 from logging writes'],
    [
      [{ at: '5s', hang: [1, 2], thread: 'sync', for: '2s' }],
      'a hung thread stopped 1 and 2 from logging writes',
    ],
    [
      [
        { at: '4s', kill: 1 },
        { at: '5s', failDisk: 3, operations: ['sync'], for: '2s' },
      ],
      'a disk error stopped 3 from logging writes; leader 3 was without 1',
    ],
    [[{ at: '5s', fillDisk: 3, for: '2s' }], null],
  ])('need a quorum that can log: %j', (faults, reason) => {
    const found = outages(run([{ at: '0s', start: 'all' }, ...faults], '9s'));
    expect(found).toEqual(reason === null ? [] : [[5, 7, reason]]);
  });

  it.each<Steps[number]>([
    { at: '1s', fillDisk: [1, 2] },
    { at: '1s', slowDisk: [1, 2], latency: '4s', operations: ['sync'] },
  ])('make `writable` false: %j', (fault) => {
    const write = { at: '2s', write: { path: '/x', value: '1', through: 3 }, optional: true } as const;
    const steps: Steps = [{ at: '0s', start: 'all' }, fault, write];
    const claim = always(({ writable, atMs }) => writable || atMs < 1_000);
    const story: Scenario = { zablab: 3, ensemble: { servers: 3 }, steps, until: '7s' };
    expect(() => assertHolds(story, { claim })).toThrow(/writable.*false/);
  });

  it('are divided by a write whose followers are never in reach together', () => {
    const steps: Steps = [
      { at: '0s', start: 'all' },
      { at: '1s', pause: [1, 2, 3] },
      { at: '2s', write: { path: '/x', value: '1', through: 5 } },
      { at: '3s', pause: 4 },
      { at: '4s', resume: 1 },
    ];
    const anyReason: unknown = expect.any(String);
    expect(outages(run(steps, '6s', { servers: 5 }))).toEqual([
      [1, 4, anyReason],
      [4, null, anyReason],
    ]);
  });

  it('begin when a firewall forgets the connections of a leader', () => {
    const steps: Steps = [
      { at: '0s', start: 'all' },
      { at: '10s', forget: [3, 1] },
      { at: '10s', forget: [3, 2] },
    ];
    const [outage] = outages(run(steps, '60s')) as [number, number, string][];
    expect(outage).toEqual([10, 19.5, 'leader 3 lost its quorum, and was without 1 and 2']);
  });

  it('are long waits for slow disks and held messages, too', () => {
    const write = { at: '2s', write: { path: '/x', value: '1', through: 3 } } as const;
    const waited = 'leader 3 waited for a quorum to acknowledge a write';
    const slow: Steps = [
      { at: '0s', start: 'all' },
      { at: '1s', slowDisk: [1, 2], latency: '8s', operations: ['sync'] },
      write,
    ];
    expect(outages(run(slow, '9s'))).toEqual([[2, null, waited]]);
    const held: Steps = [
      { at: '0s', start: 'all' },
      { at: '1s', hold: [3, 1], message: { type: 'proposal' }, as: 'a' },
      { at: '1s', hold: [3, 2], message: { type: 'proposal' }, as: 'b' },
      write,
      { at: '9s', letGo: 'a' },
    ];
    expect(outages(run(held, '12s'))).toEqual([[2, 9, waited]]);
  });

  it('last as long as a client that writes all the time has to wait', () => {
    const ensemble = { servers: 3, tickTime: 500 };
    const writes = { every: '50ms', from: '1s', times: 300 } as const;
    const steps: Steps = [
      { at: '0s', start: 'all' },
      { at: '5s', kill: 3, for: '8s' },
      { ...writes, write: { path: '/x', value: '1', through: 'leader' } },
    ];
    const scenario = resolveScenario({
      zablab: 3,
      ensemble,
      network: { partitions: 'stall' },
      steps,
      until: '20s',
    });
    const trace = new Trace(0);
    const [, outage] = runScenario(scenario, { trace }).outages;
    const times = [...trace.rows()].filter(({ kind }) => kind === 'committed').map(({ t }) => t);
    const longest = Math.max(...times.slice(1).map((t, index) => t - (times[index] ?? t)));
    const lastedUs = (outage?.untilUs ?? 0) - (outage?.fromUs ?? 0);
    expect(lastedUs).toBeGreaterThan(100_000);
    expect(Math.abs(longest - lastedUs)).toBeLessThan(200_000);
  });
});
