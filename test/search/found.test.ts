/** Failures that campaigns found, each as a story of a few steps, with its reason and its result today. */
import { describe, expect, it } from 'vitest';
import { beginRun, playStory, resolveScenario, type Scenario, thenAfter } from '../../api/index.ts';
import { failureOf } from '../../scenarios/run/failure.ts';
import type { ZabObservation } from '../../model/index.ts';
import { Trace } from '../../sim/index.ts';

const story = (changes: Pick<Scenario, 'ensemble' | 'steps'> & Partial<Scenario>): Scenario => ({
  zablab: 3,
  bugs: 'fixed',
  until: '20s',
  ...changes,
});

/** Runs a story. @returns What broke, and the observations of one server of some kinds. */
function played(one: Scenario, server: number, ...kinds: readonly ZabObservation['kind'][]) {
  const { run } = resolveScenario(one);
  const running = beginRun({ run });
  const trace = new Trace();
  running.world.trace = trace;
  running.advance(run.untilUs);
  const seen: ZabObservation[] = [];
  for (let index = 0; index < trace.length; index++) {
    const row = trace.row(index);
    if (row?.node === server && kinds.some((kind) => kind === row.kind))
      seen.push(row.data as ZabObservation);
  }
  return { broken: failureOf(running)?.property ?? null, seen };
}

describe('found by fuzzing', () => {
  it('a promised epoch that was not synced before a kill is not on disk; it is promised again, and then survives the power', () => {
    const promise = story({
      ensemble: { servers: 3, tickTime: 200 },
      disk: { sync: '30ms' },
      steps: [
        { at: '0s', start: 'all' },
        { after: 'epochProposed by 3', kill: 'all' },
        thenAfter('100ms', { start: [2, 1] }),
        thenAfter('800ms', { start: 3 }),
        { after: 'ackEpochSent by 3', powerOff: 3 },
        thenAfter('500ms', { start: 3 }),
      ],
    });
    const { broken, seen } = played(promise, 3, 'diskLoaded', 'ackEpochSent');
    expect(broken).toBeNull();
    expect(seen.slice(0, 4)).toMatchObject([
      { kind: 'diskLoaded', acceptedEpoch: 0 },
      { kind: 'diskLoaded', acceptedEpoch: 0 },
      { kind: 'ackEpochSent', epoch: 1, currentEpoch: 0 },
      { kind: 'diskLoaded', acceptedEpoch: 1 },
    ]);
  });

  it('a snapshot from a leader whose epoch could not be written cannot be truncated: the server exits and does not start again', () => {
    const foreign = story({
      ensemble: {
        servers: [{ id: 1, zxid: '1.3' }, { id: 2, zxid: '1.4' }, 3],
        tickTime: 200,
        snapshotSizeFactor: -1,
        variants: ['trunc-after-snap'],
      },
      steps: [
        { at: '0s', start: [2, 3] },
        { after: 'snapshotTaken by 3 with reason newLeader', fillDisk: 3 },
        { after: 'leaderLost by 3', kill: 2 },
        thenAfter('10ms', { start: 1 }),
        thenAfter('0s', { freeDisk: 3 }),
        { after: 'protocolViolation by 3', wait: '1s', start: 3 },
      ],
    });
    const { broken, seen } = played(foreign, 3, 'protocolViolation', 'startRefused');
    expect(broken).toBe('no protocol violation');
    expect(seen).toMatchObject([
      { kind: 'protocolViolation', what: 'truncToUnknown' },
      { kind: 'startRefused', reason: 'epochsInconsistent' },
    ]);
  });

  it('the same without a transaction of the later epoch: the server starts and exits repeatedly', () => {
    // 1 has led epoch 2, and only 3 knew.
    const foreign = story({
      ensemble: {
        servers: [
          { id: 1, zxid: '1.7', currentEpoch: 2, acceptedEpoch: 2 },
          { id: 2, zxid: '1.9' },
          { id: 3, currentEpoch: 1, acceptedEpoch: 2 },
        ],
        tickTime: 200,
        snapshotSizeFactor: -1,
        variants: ['trunc-after-snap'],
      },
      steps: [
        { at: '0s', start: [2, 3] },
        { after: 'snapshotTaken by 3 with reason newLeader', fillDisk: 3 },
        { after: 'leaderLost by 3', kill: 2 },
        thenAfter('10ms', { start: 1 }),
        thenAfter('0s', { freeDisk: 3 }),
        { after: 'protocolViolation by 3', wait: '1s', start: 3 },
      ],
    });
    const { broken, seen } = played(foreign, 3, 'protocolViolation', 'startRefused');
    expect(broken).toBe('no protocol violation');
    expect(seen).toMatchObject([1, 2].map(() => ({ kind: 'protocolViolation', what: 'truncToUnknown' })));
    const fixed = { ...foreign, ensemble: { ...foreign.ensemble, variants: [] } };
    expect(played(fixed, 3, 'syncReceived', 'learnerReady')).toMatchObject({
      broken: null,
      seen: [{ mode: 'SNAP' }, { mode: 'TRUNC' }, { mode: 'SNAP' }, { kind: 'learnerReady' }],
    });
  });

  it('no leader is expected if a quorum does not trust its empty databases', () => {
    const untrusted = story({
      ensemble: {
        servers: [{ id: 1, zxid: -1 }, 2, { id: 3, zxid: -1 }],
        tickTime: 100,
        maxNotificationInterval: 400,
      },
      steps: [{ at: '0s', start: 'all' }],
    });
    expect(played(untrusted, 1).broken).toBeNull();
  });

  it('a server that lost power briefly while a peer connected is reachable again after a cut', () => {
    const dialled = story({
      ensemble: { servers: 3, tickTime: 400, maxNotificationInterval: 400 },
      network: { latency: '1ms' },
      disk: { sync: '1ms' },
      decisions: ['queue 3 sender #1: 2ms', 'queue 1 sender #4: 3ms'],
      steps: [
        { at: '0s', start: 'all' },
        { at: '3ms', powerOff: 1, for: '1ms' },
        { at: '1s', write: { through: 3, path: '/x', value: '1' } },
        { at: '1s', cut: [1, 3], for: '2s' },
      ],
      until: '5s',
    });
    const { broken, seen } = played(dialled, 1, 'leaderLost', 'learnerReady');
    expect(broken).toBeNull();
    expect(seen.map(({ kind }) => kind)).toEqual(['learnerReady', 'leaderLost', 'learnerReady']);
  });

  it('a server that truncated all transactions of an epoch needs none of them: 1.0 is not a transaction', () => {
    const cut = story({
      ensemble: { servers: [2, 5, 7] },
      network: { latency: '100us' },
      disk: { sync: '1ms' },
      decisions: ['disk 7 sync #3: 20ms', 'disk 2 sync #4: 20ms', 'disk 5 sync #4: 30ms'],
      steps: [
        { at: '0s', start: 'all' },
        { at: '500ms', write: { through: 7, path: '/x', value: '1' } },
        { at: '510ms', restart: 5 },
        { at: '520ms', restart: 5 },
      ],
    });
    const { broken, seen } = played(cut, 5, 'ackSent', 'truncated', 'diskLoaded');
    expect(broken).toBeNull();
    expect(seen.map(({ kind }) => kind)).toEqual([
      'diskLoaded',
      'ackSent',
      'diskLoaded',
      'truncated',
      'diskLoaded',
      'ackSent',
      'ackSent',
    ]);
  });

  it('a failed sync truncates nothing, so a server whose disk cannot truncate continues', () => {
    const uncut = story({
      ensemble: { servers: 3 },
      network: { latency: '1ms' },
      disk: { sync: '1ms' },
      steps: [
        { at: '0s', start: 'all' },
        { at: '1ms', failDisk: 3, operations: ['truncate'] },
        { at: '2ms', cut: [1, 3], for: '2s' },
        { at: '1s', failDisk: 3, operations: ['sync'], failures: 1 },
        { at: '1s', write: { through: 2, path: '/x', value: '1' } },
        { at: '3s', write: { through: 1, path: '/x', value: '1' } },
      ],
    });
    const { broken, seen } = played(uncut, 3, 'appended', 'logSynced', 'diskLoaded');
    expect(broken).toBeNull();
    expect(seen.filter(({ kind }) => kind === 'diskLoaded')).toHaveLength(1);
    expect(seen.at(-1)?.kind).toBe('logSynced');
  });
});

it.each(['pause', 'powerOff'])(
  'what a cut has held up may arrive after a %s, and restarts the timeout',
  (verb) => {
    const steps = [
      { at: '0s', start: 'all' },
      { at: '1s', write: { path: '/x', value: '1', through: 2 } },
      { at: '1s', cut: [2, 3], for: '2s' },
      { at: '3s', [verb]: 2 },
    ];
    const story = { zablab: 3, ensemble: { servers: 3 }, network: { latency: '1ms' }, steps, until: '20s' };
    const { run, failure } = playStory(resolveScenario(story as Scenario));
    expect(failure).toBeNull();
    expect(run.verdicts().find(({ name }) => name === 'timeouts are kept')?.exercised).toBeGreaterThan(0);
  },
);
