/** Verdicts on second acts: which servers recover, and why others do not. */
import { describe, expect, it } from 'vitest';
import { type AuthoredStep, beginRun, resolveScenario, type Scenario } from '../../../api/index.ts';
import { say } from '../../../api/message.ts';
import { type Convergence, convergenceOf, hasConverged } from '../../../search/fuzz/convergence.ts';

const BUSY_MS = 5_000;
const all = [1, 2, 3];

const settled = (core: readonly number[]): readonly AuthoredStep[] => [
  { at: '5s', settle: core },
  { every: '1s', from: '5.2s', times: 10, write: { path: '/fresh', value: 1, through: 'leader' } },
];

/** Runs the steps, and then these servers without faults. */
function verdictOf(
  steps: readonly AuthoredStep[],
  {
    core = all,
    ensemble = {},
    until = '40s',
  }: {
    readonly until?: string;
    readonly core?: readonly number[];
    readonly ensemble?: Partial<Scenario['ensemble']>;
  } = {},
): Convergence {
  const story = {
    zablab: 3,
    ensemble: {
      servers: 3,
      tickTime: 100,
      maxNotificationInterval: 400,
      ...ensemble,
    } as Scenario['ensemble'],
    network: { partitions: 'stall' },
    steps: [...steps, ...settled(core)],
    until,
  } as const;
  const { run } = resolveScenario(story);
  const running = beginRun({ run });
  running.advance(BUSY_MS * 1_000);
  expect(hasConverged(running, { busyMs: BUSY_MS, core })).toBe(false);
  running.advance(run.untilUs);
  return convergenceOf(running, { busyMs: BUSY_MS, core });
}

const reasonOf = (verdict: Convergence): string =>
  verdict.kind === 'recoverable' ? verdict.kind : say(verdict.because, 'en');

const start: AuthoredStep = { at: '0s', start: 'all' };
const withDamagedEpochs: readonly AuthoredStep[] = [
  start,
  { at: '2s', kill: [1, 2] },
  { at: '2.1s', flipByte: [1, 2], of: { cell: 'acceptedEpoch' } },
];

describe('in the second act servers', () => {
  it('recover from partitions, a power failure, a full disk', () => {
    const steps: readonly AuthoredStep[] = [
      start,
      { at: '2s', partition: [[1], [2], [3]] },
      { at: '3s', powerOff: 2 },
      { at: '3s', fillDisk: 1 },
      { at: '4s', pause: 3 },
    ];
    expect(verdictOf(steps).kind).toBe('recoverable');
    expect(verdictOf(steps, { core: [1, 3] }).kind).toBe('recoverable');
  });

  it('do not recover while they listen on loopback', () => {
    expect(reasonOf(verdictOf([{ at: '0s', ownAddress: 'all', is: 'loopback' }, start]))).toBe(
      'a server keeps a bad own address until it is restarted',
    );
  });

  it('do not recover if a quorum refuses to start', () => {
    const verdict = verdictOf(withDamagedEpochs);
    expect(reasonOf(verdict)).toBe(
      '1 refuses to start: an epoch file cannot be read and 2 refuses to start: an epoch file cannot be read',
    );
  });

  it('do not recover if a quorum does not trust its empty databases', () => {
    const servers = [{ id: 1, zxid: -1 }, { id: 2, zxid: -1 }, 3];
    expect(reasonOf(verdictOf([start], { ensemble: { servers } }))).toBe(
      'the empty databases of 1 and 2 are not trusted, and the other servers are not a quorum',
    );
  });

  it('do not recover if one has promised a later epoch than its leader: it waits for another election', () => {
    const servers = [1, 2, { id: 3, acceptedEpoch: 9 }];
    // 3 tries again without a pause, so a short run is enough.
    expect(reasonOf(verdictOf([{ at: '0s', start: [1, 2] }], { ensemble: { servers }, until: '15s' }))).toBe(
      '3 has promised epoch 9 and refuses 2, the leader of epoch 1: it can join only after another election',
    );
  });

  it('do not recover if they have ended themselves: nothing starts them again', () => {
    const verdict = verdictOf([
      start,
      { at: '5.01s', failDisk: [2, 3], operations: ['save'] },
      { at: '5.02s', reset: [1, 3] },
      { at: '5.02s', reset: [2, 3] },
    ]);
    expect(reasonOf(verdict)).toBe('2 and 3 exited and are not restarted');
  });

  it('do not recover if all but the leader are gone and the leader has not noticed', () => {
    const { run } = resolveScenario({
      zablab: 3,
      ensemble: { servers: 3, tickTime: 100, maxNotificationInterval: 400 },
      network: { partitions: 'stall' },
      steps: [start, ...settled(all)],
      until: '40s',
    });
    const running = beginRun({ run });
    running.advance(12_000_000);
    expect(hasConverged(running, { busyMs: BUSY_MS, core: all })).toBe(true);
    for (const process of [1, 2]) running.inject({ kind: 'kill', process });
    expect(hasConverged(running, { busyMs: BUSY_MS, core: all })).toBe(false);
  });

  it('have a sentence for each reason, in both languages', () => {
    const verdict = verdictOf(withDamagedEpochs);
    const because = verdict.kind === 'unrecoverable' ? verdict.because : null;
    expect(because && say(because, 'zh-CN')).toMatch(/^服务器 .*拒绝启动/);
  });
});
