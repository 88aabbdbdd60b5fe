/** Disks that lose a part, go back or lie, and threads that hang: what the servers then do, and what a run says of it. */
import { describe, expect, it } from 'vitest';
import { beginRun, readIntervention, resolveScenario, runScenario } from '../../api/index.ts';
import { knownBugBehind } from '../../scenarios/run/knownBug.ts';
import { asServer } from '../../model/index.ts';
import { missedIn } from '../../scenarios/run/account/account.ts';
import { Trace } from '../../sim/index.ts';
import { isFull } from '../support/amount.ts';

/** Server 3 leads. A write takes three zxids, with the opening and the closing of its session. */
const storyOf = (lines: readonly string[], ensemble: object = {}, until = '4s') =>
  resolveScenario({
    zablab: 3,
    ensemble: { servers: 3, ...ensemble },
    steps: [{ at: '0s', start: 'all' }, ...['1s write 2 /x=1', ...lines].map(readIntervention)],
    until,
  });

function played(...story: Parameters<typeof storyOf>) {
  const trace = new Trace();
  const result = runScenario(storyOf(...story), { trace });
  return {
    result,
    violated: result.properties.flatMap(({ name, mood, held }) =>
      held || mood === 'sometimes' ? [] : [name],
    ),
    missed: missedIn(result.account).flatMap(({ kind, text }) =>
      kind === 'step' && 'params' in text ? [text.params] : [],
    ),
    /** The events of this kind from 2 s on. */
    seen: (kind: string, server?: number) =>
      [...trace.rows()]
        .filter((row) => row.kind === kind && row.t >= 2_000_000 && row.node === (server ?? row.node))
        .map(({ t, data }) => ({ atMs: Math.floor(t / 1_000), ...(data as object) })),
  };
}

const zxid = (epoch: number, counter: number): number => epoch * 2 ** 32 + counter;
const LOST = 'nothing answered is lost';

describe('a part of a disk is lost', () => {
  it.each([
    ['log', {}, { zxid: 0, currentEpoch: 1, replayed: 0 }],
    ['epochs', {}, { zxid: zxid(1, 3), currentEpoch: 1, acceptedEpoch: 1 }],
    ['everything', {}, { zxid: 0, currentEpoch: 0 }],
    ['snapshots', { release: '3.4.5' }, { zxid: zxid(1, 3), snapshot: null }],
    ['snapshots', { snapshotTrustEmpty: true }, { zxid: zxid(1, 3), snapshot: null, currentEpoch: 1 }],
  ])('without %s, and with %o, the leader starts with %o', (part, ensemble, found) => {
    const { seen, violated } = played([`2s loseDisk leader ${part}`], ensemble);
    expect(seen('diskLoaded', 3)).toMatchObject([found]);
    expect(violated).toEqual([]);
  });

  it('without snapshots, a new release refuses to start', () => {
    expect(played(['2s loseDisk 1 snapshots']).seen('startRefused', 1)).toMatchObject([
      { reason: 'logWithoutSnapshot' },
    ]);
  });

  it('leaves a stopped server stopped, and does nothing where the part is empty', () => {
    const { seen, missed } = played(['2s kill 1', '2.1s loseDisk 1 log', '2.2s loseDisk 1 log']);
    expect(seen('start')).toEqual([]);
    expect(seen('diskFault')).toMatchObject([{ atMs: 2_100, part: 'log' }]);
    expect(missed).toMatchObject([{ why: 'unread' }, { why: 'idle' }]);
  });
});

describe('an earlier disk is restored', () => {
  const writes = ['2s write 2 /y=1', '2.5s write 2 /z=1'];

  it.each([
    ['500ms', 500_000, 0],
    ['2s', 2_000_000, zxid(1, 3)],
    ['2.19s', 2_100_000, zxid(1, 6)],
    ['-700ms', 2_300_000, zxid(1, 6)],
    ['-1m', 0, 0],
  ])('as of %s', (asOf, asOfUs, last) => {
    const { seen, violated } = played([...writes, `3s restoreDisk leader ${asOf}`]);
    expect(seen('diskFault', 3)).toMatchObject([{ kind: 'restore', asOfUs }]);
    expect(seen('diskLoaded', 3)).toMatchObject([{ zxid: last }]);
    expect(violated).toEqual([]);
  });

  it('brings back what a later fault has taken', () => {
    const { seen, violated } = played([
      '2s kill all',
      '2s loseDisk all',
      '2.5s restoreDisk all 2s',
      '3s start all',
    ]);
    expect(seen('diskLoaded', 1)).toMatchObject([{ zxid: zxid(1, 3) }]);
    expect(violated).toEqual([]);
  });

  it('refuses a backup from the future, and does nothing if the disk has not changed', () => {
    expect(() => storyOf(['2s restoreDisk 1 2s'])).toThrow('the backup must be older than the step at 2s');
    expect(played(['2s restoreDisk 1 1.5s']).missed).toMatchObject([{ why: 'idle' }]);
  });

  // The longer run forgets its first transactions.
  it.each([isFull ? ([3_000, 'SNAP'] as const) : ([400, 'DIFF'] as const)])(
    'has the backup after %i writes, and gets a %s',
    (count, mode) => {
      const scenario = resolveScenario({
        zablab: 3,
        ensemble: { servers: 3, snapCount: 200 },
        steps: [
          { at: '0s', start: 'all' },
          { at: '1s', write: { path: '/x', value: '1', through: 2, count, window: 10 } },
          { at: '20s', restoreDisk: 1, asOf: '1.1s' },
        ],
        expect: [{ value: { at: 1, path: `/x${count - 1}`, is: '1' } }, { sync: { learner: 1, mode } }],
        until: '22s',
      });
      expect(runScenario(scenario).verdict).toBe('passed');
    },
  );

  it('gives each fork its own past', () => {
    const run = beginRun(storyOf(writes));
    run.advance(1_500_000);
    const fork = run.world.fork();
    run.advance(3_000_000);
    while (fork.step(3_000_000));
    const lengths = [run.world, fork].map((world) => {
      world.inject({ kind: 'disk', process: 1, disk: { kind: 'restore', asOfUs: 2_200_000 } });
      return world.diskOf(1).durable.log.length;
    });
    expect(lengths).toEqual([6, 3]);
  });
});

describe('disks lie about fsync', () => {
  const lie = '500ms ignoreSyncs all';

  it.each([
    ['all lose power', true, [lie, '2s powerOff all for 1s']],
    ['all lose power 29 s after the write', true, [lie, '30s powerOff all for 1s']],
    ['all lose power 31 s after the write', false, [lie, '32s powerOff all for 1s']],
    ['all crash', false, [lie, '2s kill all for 1s']],
    ['one loses power', false, [lie, '2s powerOff leader for 1s']],
    ['the lie is over', false, [`${lie} for 1s`, '2s powerOff all for 1s']],
    ['the lie begins later', false, ['1.5s ignoreSyncs all', '2s powerOff all for 1s']],
  ])('if %s, the loss of the write is %s', (_when, isLost, lines) => {
    const { violated, missed } = played(lines, {}, '35s');
    expect(violated.includes(LOST)).toBe(isLost);
    expect(violated.length > 0).toBe(isLost);
    expect(missed).toEqual([]);
  });

  it('has not happened without a sync', () => {
    expect(played(['2s ignoreSyncs 1']).missed).toMatchObject([{ why: 'noFailure' }]);
  });
});

// With these seeds the fix of an unrelated bug changes the timing so that server 3 is back in time.
it.each([
  ['3.4.14', '2', ['2s kill 3 for 400ms', '2s restoreDisk 1,2 500ms']],
  ['3.5.9', '3', ['500ms ignoreSyncs 1,2', '2s powerOff 1,2 for 100ms', '2s kill 3 for 305ms']],
])('no bug of %s is blamed for what the disks have lost', (release, seed, lines) => {
  const written = storyOf(lines, { release }, '8s');
  const story = { ...written, run: { ...written.run, seed } };
  expect(runScenario(story).properties.find(({ name }) => name === LOST)?.held).toBe(false);
  expect(knownBugBehind(story, LOST)).toBeNull();
});

describe('a thread hangs', () => {
  const write = '2.5s write 2 /y=1';

  it('by default that of a leader which proposes: it stays leader, and commits nothing until the thread continues', () => {
    const { seen, result, violated } = played(['2s hang leader for 20s', write], {}, '23s');
    expect(seen('hang', 3)).toMatchObject([
      { thread: 'prep', isOver: false },
      { atMs: 22_000, isOver: true },
    ]);
    expect(seen('stateChanged')).toEqual([]);
    expect(seen('committed')[0]?.atMs).toBeGreaterThanOrEqual(22_000);
    expect(result.outages.at(-1)).toMatchObject({
      fromUs: 2_000_000,
      untilUs: 22_000_000,
      cause: { kind: 'writesWait', isHung: true },
    });
    expect(violated).toEqual([]);
  });

  it('by default the main thread of a follower: it is dropped, and does not notice', () => {
    const { seen, violated } = played(['2s hang 1', write], {}, '60s');
    expect(seen('learnerDropped', 3)).toMatchObject([{ learner: 1 }]);
    expect([...seen('stateChanged', 1), ...seen('applied', 1)]).toEqual([]);
    expect(violated).toEqual([]);
  });

  it('the main thread of a leader: without pings, the others elect one of themselves', () => {
    const { seen } = played(['2s hang 3 main'], {}, '30s');
    expect([seen('leaderEstablished', 2).length, seen('stateChanged', 3).length]).toEqual([1, 0]);
  });

  it.each([
    ['3.9.5', [{ reason: 'proposalTimeout' }]],
    ['3.4.9', [{ reason: 'proposalTimeout' }]],
    ['3.4.5', []],
  ])('the log writer of a follower: a leader of %s drops %j', (release, dropped) => {
    const { seen, violated } = played(['2s hang 1 sync', write], { release }, '20s');
    expect(seen('learnerDropped', 3).slice(0, 1)).toMatchObject(dropped);
    expect(violated).toEqual([]);
  });

  it('the log writer of a leader: its followers are a quorum without it', () => {
    const { seen, result } = played(['2s hang leader sync', write]);
    expect(seen('committed').at(-1)).toMatchObject({
      zxid: zxid(1, 6),
      voters: expect.not.arrayContaining([3]) as unknown,
    });
    expect(result.outages).toHaveLength(1);
  });

  it.each(['resume 1', 'restart 1', 'settle all'])('until %s', (end) => {
    const run = beginRun(storyOf(['2s hang 1 commit', write, `3s ${end}`]));
    const applied = (atUs: number) => {
      run.advance(atUs);
      return asServer(run.world.stateOf(1))?.database.lastProcessedZxid;
    };
    expect([applied(2_900_000), applied(4_000_000)]).toEqual([zxid(1, 3), zxid(1, 6)]);
  });

  it('outlasts a pause, and the end of the hang of another thread', () => {
    const { seen } = played(['2s hang 1 commit', '2s hang 1 sync for 1s', '2s pause 1 for 100ms', write]);
    expect(seen('hang').slice(2)).toMatchObject([{ thread: 'sync', isOver: true }]);
  });

  it('has not happened if the thread gets no work', () => {
    expect(played(['2s hang leader for 1s']).missed).toMatchObject([{ why: 'noWork' }]);
  });
});
