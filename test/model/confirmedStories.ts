/** Stories of damaged files and of a session that moves. The model and real servers play the same ones. */
import type { Scenario } from '../../api/index.ts';

export const storyOf = (ensemble: object, until: string, ...steps: readonly object[]): Scenario =>
  ({
    zablab: 3,
    ensemble: { servers: 3, ...ensemble },
    steps: [{ at: '0s', start: 'all' }, ...steps],
    until,
  }) as Scenario;

export const writes = (at: string, through = 3, count = 5) => ({
  at,
  write: { path: `/at${at}`, value: '1', count, through },
});

export const flip = (at: string, flipByte: number | readonly number[], record: number) => ({
  at,
  flipByte,
  of: { record },
});

export const damagedFollowers = (ensemble: object = {}): Scenario =>
  storyOf(ensemble, '5s', writes('1s'), flip('2s', [1, 2], 3), { at: '3s', kill: 3 });

export const damagedLastRecord = storyOf({}, '4s', writes('1s'), { at: '2s', kill: 1 }, flip('2.1s', 1, 0), {
  at: '3s',
  start: 1,
});

/** 2 has seven records in its first file, and seven in its second. It writes a snapshot as it begins to lead, and is started again. */
export const damagedOldFile = (record: number): Scenario =>
  storyOf(
    {},
    '7s',
    writes('1s'),
    { at: '2s', restart: 2 },
    writes('2.5s'),
    { at: '3s', kill: 3 },
    flip('4.5s', 2, record),
    { at: '5s', restart: 2 },
  );

/** 1 lacks more than the leader keeps in memory. */
export const damagedLeader = (ensemble: object = {}): Scenario =>
  storyOf(ensemble, '9s', writes('1s'), { at: '2s', kill: 1 }, writes('2.5s', 3, 520), flip('7s', 3, 515), {
    at: '8s',
    start: 1,
  });

/** 3 has logged 1.9 alone. Its log is damaged after its role has ended, and before it is told to cut that record. */
export const damagedBeforeTrunc = (record: number, ensemble: object = {}): Scenario => ({
  ...storyOf(
    { tickTime: 200, ...ensemble },
    '8s',
    writes('1s'),
    { at: '1.5s', open: { through: 3 } },
    { at: '2s', partition: [[1, 2], [3]] },
    { at: '2.1s', write: { path: '/lost', value: '1', through: 3, session: 'kept' } },
    flip('5s', 3, record),
    { at: '6s', heal: 'all' },
  ),
  network: { partitions: 'stall' },
});

/** The create of alice waits for slow disks from 2 s to 4 s. */
export const readDuringWrite = (ensemble: object, ...steps: readonly object[]): Scenario =>
  storyOf(
    ensemble,
    '5s',
    { at: '1s', create: { path: '/a', by: 'alice', through: 2, timeout: '20s' } },
    { at: '1.5s', slowDisk: 'all', latency: '2s', operations: ['sync'] },
    { at: '2s', create: { path: '/x', by: 'alice' }, optional: true },
    ...steps,
  );

export const readAfterMove = (to: number, ensemble: object = {}): Scenario =>
  readDuringWrite(
    ensemble,
    { at: '2.1s', moveClient: 'alice', to },
    { at: '3.2s', exists: { path: '/x', by: 'alice' } },
  );

/** The create of alice waits for the slow disk of a standalone server from 2 s to 4 s. */
export const readsOfStandalone: Scenario = storyOf(
  { servers: 1, standalone: true },
  '5s',
  ...['alice', 'bob', 'carol'].map((by) => ({ at: '1s', exists: { path: '/', by, timeout: '10s' } })),
  { at: '1.5s', slowDisk: 1, latency: '2s', operations: ['sync'] },
  { at: '2s', create: { path: '/x', by: 'alice' } },
  { at: '2.2s', exists: { path: '/x', by: 'bob' } },
  { at: '2.3s', exists: { path: '/x', by: 'carol' } },
);
