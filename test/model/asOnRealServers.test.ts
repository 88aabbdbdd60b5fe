/** Stories in which unmodified servers did what the model once did not. Each expects what they did. */
import { describe, expect, it } from 'vitest';
import { given } from '../support/given.ts';
import { recordOf } from '../../model/server/database/record.ts';
import { dataOf } from '../../model/server/configZnode.ts';
import { emptyTree, withTransaction, znodesOf } from '../../model/server/database/tree.ts';
import type { TransactionBody } from '../../model/znodes/tree/transaction.ts';
import { resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { named, played, storyOf, write } from './playedAsReal.ts';

describe('a follower that loses its leader during a sync of its log', () => {
  it.each(['3.7.2', '3.8.0', '3.8.6'])('never logs its queue in %s (ZOOKEEPER-4409)', (release) => {
    const { unmet, logOf } = played(named('zookeeper-4409'), { release });
    expect([unmet, logOf(1)]).toEqual([0, ['1.1', '1.2', '1.3', '1.6']]);
  });

  it.each(['3.6.4', '3.9.3', '3.9.5'])('logs it in %s', (release) => {
    const { violated, logOf } = played(named('zookeeper-4409'), { release });
    expect([violated, logOf(1)]).toEqual([[], ['1.1', '1.2', '1.3', '1.4', '1.5', '1.6']]);
  });
});

it.each(['3.4.14', '3.8.0', '3.9.5'])('%s commits a forwarded write whose follower is gone', (release) => {
  expect(played(named('request-outlives-learner'), { release })).toMatchObject({ unmet: 0, violated: [] });
});

it('a new file of the log replaces one of the same name', () => {
  expect(played(named('log-file-replaced')).logOf(2)).toEqual(['1.1', '1.2']);
});

describe('a write of the log that fails', () => {
  const full = (lasting: string) =>
    storyOf(
      {},
      '5s',
      write('1s', '/a'),
      { at: '1.5s', slowDisk: 1, latency: '20ms', operations: ['append'], for: '600ms' },
      { at: '2s', fillDisk: 1, for: lasting },
      write('2s', '/x'),
      write('3s', '/b'),
      { at: '4s', restart: 1 },
    );
  const whole = ['1.1', '1.2', '1.3', '1.4'];

  it.each(['as-released', 'fixed'])('is tried again when the role ends, with bugs %s', (bugs) => {
    const { violated, logOf, of } = played(full('50ms'), { bugs });
    expect([violated, logOf(1), of('startRefused', 1)]).toEqual([[], whole, []]);
  });

  it('is written with the next record if the release does not stop its log writer', () => {
    expect(played(full('50ms'), { release: '3.8.0' }).logOf(1)).toEqual(whole);
  });

  it('is written once if the second try fails, too', () => {
    for (const bugs of ['as-released', 'fixed'])
      expect(played(full('500ms'), { bugs }).logOf(1)).toEqual(whole);
  });

  it('loses what was queued after it', () => {
    const { logOf, of } = played(named('full-disk-leaves-gap'));
    expect(logOf(1)).toEqual(['1.1', '1.2', '1.3', '1.5']);
    expect(of('startRefused', 1)).toMatchObject([{ reason: 'logGap' }]);
  });

  it.each([
    ['3.4.5', 11],
    ['3.4.14', 0],
    ['3.8.0', 0],
    ['3.9.5', 0],
  ])('ends a standalone server of %s with code %i', (release, code) => {
    const story = storyOf(
      { servers: 1, standalone: true, release },
      '3s',
      { at: '1s', fillDisk: 1 },
      write('2s', '/q', 1),
    );
    expect(played(story).of('exit', 1)).toMatchObject([{ code }]);
  });
});

describe('an empty file of the log', () => {
  it.each(['3.4.14', '3.8.0', '3.8.6'])('stops %s, also after a restart (ZOOKEEPER-2332)', (release) => {
    const { of } = played(named('empty-log-after-full-disk'), { release });
    expect(of('logUnreadable', 1)).toHaveLength(1);
    expect(of('learnerReady', 1)).toHaveLength(1);
    expect(of('startRefused', 1)).toMatchObject([{ reason: 'logEmpty' }]);
  });

  it('does not stop 3.9.3', () => {
    const { of } = played(named('empty-log-after-full-disk'), { release: '3.9.3' });
    expect([of('logUnreadable', 1), of('startRefused', 1)]).toEqual([[], []]);
  });

  it('is deleted by an upgrade', () => {
    const story = named('empty-log-after-full-disk');
    const upgraded = {
      ...story,
      steps: [...story.steps, { at: '3s', start: 1, release: '3.9.5' }],
    } as Scenario;
    expect(played(upgraded).of('learnerReady', 1)).toHaveLength(2);
  });
});

describe('a file that is renamed into place', () => {
  const slow = (at: string, server: number) => ({
    at,
    slowDisk: server,
    latency: '100ms',
    operations: ['sync'],
  });
  const removal = { at: '1.5s', reconfig: { remove: [2], through: 3, by: 2 } };

  it.each(['kill', 'powerOff'])('has the old epoch after a %s during its sync', (fault) => {
    const crash = [slow('0.1s', 2), { at: '0.25s', [fault]: 2 }, { at: '0.26s', start: 2 }];
    const { of } = played(storyOf({}, '2s', ...crash));
    expect(of('epochProposed', 3)[0]?.t).toBeLessThan(250_000);
    expect(of('diskLoaded', 2).at(-1)).toMatchObject({ t: 260_000, acceptedEpoch: 0 });
  });

  it('has the old configuration after a kill during its sync', () => {
    const restart = { after: 'configurationWritten by 1 with file zooCfg', wait: '50ms', restart: 1 };
    const { of } = played(storyOf({ servers: 4 }, '3s', slow('1s', 1), removal, restart));
    const [first, second] = of('configurationLoaded', 1) as readonly { readonly version?: number }[];
    expect(second?.version).toBe(given(first).version);
  });

  it.each([
    ['3.5.9', [{ reason: 'epochsInconsistent' }]],
    ['3.8.0', []],
  ])('leaves a snapshot ahead of the epoch, at which %s refuses %j (ZOOKEEPER-4269)', (release, refusals) => {
    const story = storyOf({ release }, '4s', { at: '0.1s', kill: 1 }, { at: '2s', start: 1 }, slow('2s', 1), {
      after: 'snapshotTaken by 1',
      wait: release === '3.5.9' ? '50ms' : '150ms',
      restart: 1,
    });
    const { of } = played(story);
    expect(of('startRefused', 1)).toMatchObject(refusals);
    expect(of('diskLoaded', 1).at(-1)).toMatchObject({ currentEpoch: refusals.length === 0 ? 1 : 0 });
  });

  it('keeps a leader from pinging while it is a configuration, so that its followers leave', () => {
    const stalled = { ...slow('1.5s', 3), latency: '3s' };
    const opened = { at: '1.1s', exists: { path: '/', through: 3, by: 2 } };
    const { of, violated } = played(storyOf({}, '4.4s', opened, stalled, removal));
    expect(of('leaderLost', 1)).toMatchObject([{ reason: 'timeout' }]);
    expect(violated).toEqual([]);
  });

  it('keeps a leader from committing while it is the pending configuration', () => {
    const late = { at: '1.4s', slowDisk: [1, 2], latency: '20ms', operations: ['sync'] };
    const opened = { at: '1.1s', exists: { path: '/', through: 3, by: 2 } };
    const steps = [write('1s', '/a'), opened, late, slow('1.4s', 3), write('1.499s', '/x'), removal];
    const { of } = played(storyOf({}, '3s', ...steps));
    const [, proposed] = of('proposed', 3).filter(({ t }) => t >= 1_499_000);
    const [committed] = of('committed', 3).filter(({ t }) => t >= 1_499_000);
    expect(proposed?.t).toBeGreaterThan(1_600_000);
    expect(committed?.t).toBe(proposed?.t);
  });

  it('keeps a leader from proposing while it is the configuration that is committed', () => {
    const added = { at: '1s', reconfig: { add: [4], through: 3, by: 3 } };
    const steps = [
      write('800ms', '/a'),
      { at: '1s', slowDisk: 3, latency: '20ms' },
      added,
      write('1.15s', '/b'),
    ];
    const { of } = played(storyOf({ spare: [4] }, '2s', ...steps));
    const [activated] = of('configurationActivated', 3).filter(({ t }) => t > 1_150_000);
    expect(of('proposed', 3).at(-1)?.t).toBeGreaterThan(given(activated).t);
  });

  it('keeps a leader from answering a vote while it is the pending configuration', () => {
    const opened = { at: '1.2s', exists: { path: '/', through: 3, by: 2 } };
    const steps = [{ at: '0s', kill: 4 }, opened, slow('1.4s', 3), removal, { at: '1.52s', start: 4 }];
    const { of } = played(storyOf({ servers: 4 }, '3s', ...steps));
    const joined = of('stateChanged', 4).filter(({ t }) => t > 1_520_000);
    expect(joined[0]?.t).toBeGreaterThan(1_600_000);
  });
});

it('containers are checked a minute after the leader began to serve', () => {
  const { of } = played(named('containers'));
  const sinceUs = given(of('leaderEstablished', 3)[0]).t;
  const deletion = given(of('proposed', 3).find(({ t }) => t > 55_000_000));
  expect(deletion.t - sinceUs).toBeGreaterThanOrEqual(60_000_000);
  expect(deletion.t - sinceUs).toBeLessThan(60_001_000);
});

describe('a write on a server whose znodes differ from those of the leader', () => {
  const creation = {
    type: 'create',
    path: '/x',
    data: 'new',
    acl: [],
    parentCreations: 1,
    isEphemeral: false,
  } as const;
  const record = (zxid: number, value: string, body?: TransactionBody) =>
    recordOf(zxid, 0, { type: 'set', session: '', path: '/x', value, ...(body && { body }) });

  it('does not replace a znode that it is to create', () => {
    const kept = withTransaction(emptyTree(), record(1, 'old'));
    const tree = withTransaction(kept, record(2, 'new', creation));
    expect([dataOf(znodesOf(tree).nodes.get('/x')), tree.hash]).toEqual(['old', kept.hash]);
  });

  it('does not create a znode that it is to set', () => {
    const set = { type: 'setData', path: '/x', data: 'new', version: 1 } as const;
    expect(znodesOf(withTransaction(emptyTree(), record(2, 'new', set))).nodes.get('/x')).toBeUndefined();
  });
});

describe('a server whose log writer has failed', () => {
  const fails = (server: number) => ({ at: '1.9s', failDisk: server, operations: ['append'], for: '200ms' });
  const own = (at: string, through: number) => ({
    at,
    write: { path: '/x', value: '1', through },
    optional: true,
  });

  it('closes the connection of a client, and does not propose its write', () => {
    const { of } = played(storyOf({ tickTime: 2_000 }, '2.1s', fails(3), own('2s', 3)));
    expect(of('clientTurnedAway', 3)).toMatchObject([{ reason: 'internalError' }]);
    expect(of('proposed', 3)).toHaveLength(1);
  });

  it.each([
    ['3.9.5', true],
    ['3.8.0', false],
  ])('writes to a deleted log only if its release deletes one: %s', (release, isLost) => {
    const { ensemble, ...story } = named('deleted-log-stays-open');
    const fixes = release === '3.8.0' ? { fixes: ['ZOOKEEPER-2332'] } : {};
    const { violated } = played({
      ...story,
      ensemble: { ...ensemble, release, ...fixes },
    } as Scenario);
    expect(violated.includes('proposals are synced before their ACK')).toBe(isLost);
  });
});

it('a slow snapshot does not hold up the log', () => {
  const slow = { at: '1s', slowDisk: 'all', latency: '8s', operations: ['save'] };
  const writes = { at: '2s', write: { path: '/w', value: '1', through: 3, count: 30 } };
  const { of } = played(storyOf({ snapCount: 20 }, '3s', slow, writes));
  expect(of('snapshotTaken', 3).filter(({ t }) => t > 2_000_000)).toHaveLength(1);
  expect(of('committed', 3)).toHaveLength(32);
});

it('a follower of 3.8.0 syncs a whole DIFF at once', () => {
  const servers = [1, 2, 3].map((id) => ({ id, zxid: id === 1 ? '1.1' : '1.5' }));
  for (const seed of ['1', '2', '3', '4']) {
    const { of } = played({ ...storyOf({ servers, release: '3.8.0' }, '1s'), seed });
    expect(of('logSynced', 1)).toMatchObject([{ count: 4 }]);
  }
});

it('a server that has missed a pending change and the new voter do not answer each other for ever', () => {
  const story = {
    zablab: 3,
    ensemble: { servers: 2, spare: [3, 4], standaloneEnabled: false },
    steps: [
      { at: '0s', start: [1, 2, 4] },
      { at: '1s', reconfig: { remove: [1], through: 2, by: 2 } },
      { at: '2s', reconfig: { add: [1, 4], observers: [2], through: 2, by: 2 }, optional: true },
      { at: '2s', cut: [1, 2] },
    ],
    until: '30s',
  } as Scenario;
  expect(runScenario(resolveScenario(story)).events).toBeLessThan(2_000);
});

it('a new server whose disk is full does not start', () => {
  const steps = [
    { at: '1s', kill: 1 },
    { at: '1s', loseDisk: 1 },
    { at: '1s', fillDisk: 1 },
    { at: '2s', start: 1 },
  ];
  const { of } = played(storyOf({}, '3s', ...steps));
  expect(of('exit', 1)).toMatchObject([{ code: 1, reason: 'startNotWritten' }]);
});

it('a leader that has stepped down keeps its followers until its log is written, and commits with them', () => {
  const slow = { at: '1s', slowDisk: 3, latency: '100ms' };
  const full = { at: '2s', fillDisk: 3, for: '50ms' };
  const story = storyOf({ release: '3.8.0', variants: ['ZOOKEEPER-4882'] }, '4s', write('500ms', '/a', 1));
  const steps = [...story.steps, slow, { at: '1s', slowDisk: 2, latency: '5s' }, full, write('2s', '/x', 1)];
  const { of } = played({ ...story, steps } as Scenario);
  const [ended, committed, dropped] = [
    of('steppedDown', 3)[0],
    of('committed', 3).at(-1),
    of('learnerDropped', 3)[0],
  ].map((row) => given(row).t) as [number, number, number];
  expect(committed).toBeGreaterThan(ended);
  expect(dropped).toBeGreaterThanOrEqual(committed);
});
