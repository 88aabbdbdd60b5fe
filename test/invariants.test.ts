/**
 * What ZAB promises, as properties of fast-check. Each holds in random stories with random faults, and each is violated once a bug
 * is switched on. This file uses only what the package exports: docs/invariants.md describes it.
 */
import fc from 'fast-check';
import { describe, it } from 'vitest';
import { anyStory, assertHolds, type EnsembleView, invariant } from 'zablab/vitest';

type Claim = (ensemble: EnsembleView) => boolean;

function holds(always: Claim): void {
  const stories = anyStory({ observersMax: 0, busyMs: 2_000, tailMs: 2_000 });
  fc.assert(
    fc.property(stories, (story) => assertHolds(story, { always })),
    { numRuns: process.env['ZABLAB_FULL'] === undefined ? 8 : 200 },
  );
}

const start = { at: '0s', start: 'all' };
const write = (at: string, path: string, value: string) => ({
  at,
  write: { through: 'leader', path, value },
});
const canary = { violated: true, runs: 1 };

describe('ordering', () => {
  const inOrder: Claim = ({ servers, answered }) =>
    servers.every((server) => {
      const last = Math.max(...answered.filter((one) => server.has(one)).map(({ zxid }) => zxid));
      return answered.every((one) => one.zxid > last || server.has(one));
    });

  it('a server that has applied a write has applied each earlier one', () => holds(inOrder));

  invariant('not so if a leader does not send the history of earlier epochs', {
    ...canary,
    always: inOrder,
    story: {
      zablab: 2,
      ensemble: { servers: 3, variants: ['skip-initial-history'] },
      steps: [
        start,
        write('500ms', '/a', '1'),
        { at: '1s', kill: 1, for: '3s' },
        write('1500ms', '/b', '2'),
        { at: '2s', restart: [2, 3] },
        write('5s', '/c', '3'),
      ],
      until: '6s',
    },
  });
});

describe('atomicity', () => {
  const allOrNone: Claim = ({ servers }) => {
    const serving = servers.filter(({ mode }) => mode === 'leader' || mode === 'follower');
    return serving.every((one) =>
      serving.every((other) => one.zxid !== other.zxid || one.read('/a') === other.read('/a')),
    );
  };

  it('servers at the same zxid have all applied a write, or none has', () => holds(allOrNone));

  invariant('not so if a server keeps a proposal that no quorum has', {
    ...canary,
    always: allOrNone,
    story: {
      zablab: 2,
      ensemble: { servers: 3, variants: ['no-trunc'] },
      steps: [
        start,
        { at: '1s', create: { path: '/b', through: 3 } },
        { at: '1100ms', partition: [[3], [1, 2]], for: '2s' },
        { at: '1200ms', create: { path: '/a', data: '1', through: 3 } },
        { at: '1500ms', kill: 3, for: '3s' },
        { at: '1500ms', restart: [1, 2] },
        write('6s', '/c', '2'),
      ],
      until: '7s',
    },
  });
});

describe('durability', () => {
  const nothingLost: Claim = ({ servers, answered }) =>
    answered.every((one) => servers.every((server) => server.zxid < one.zxid || server.has(one))) &&
    answered.every((one) => servers.some((server) => /down|looking/.test(server.mode) || server.has(one)));

  it('no answered write is lost', () => holds(nothingLost));

  invariant('not so if servers acknowledge a proposal before it is on their disks', {
    ...canary,
    always: nothingLost,
    story: {
      zablab: 2,
      ensemble: { servers: 3, variants: ['ack-before-sync'] },
      disk: { sync: '20ms' },
      steps: [
        start,
        { at: '1s', create: { path: '/a' } },
        { after: 'requestAnswered', powerOff: 'all', unsynced: 'lost', for: '1s' },
      ],
      until: '6s',
    },
  });

  invariant('nor if a standalone server does not sync its log', {
    ...canary,
    always: nothingLost,
    story: {
      zablab: 2,
      ensemble: { servers: 1, standalone: true, forceSync: false },
      steps: [
        start,
        { at: '1s', create: { path: '/a' } },
        { at: '1100ms', powerOff: 1, unsynced: 'lost', for: '500ms' },
      ],
      until: '3s',
    },
  });
});

describe('quorums', () => {
  const backed: Claim = ({ servers }) =>
    servers
      .filter(({ mode }) => mode === 'leader')
      .every((leader) => servers.filter(({ epoch }) => epoch >= leader.epoch).length > servers.length / 2);

  it('more than half of the servers have accepted the epoch of a leader, or a later one', () =>
    holds(backed));

  invariant('not so if half of the servers count as a quorum', {
    ...canary,
    always: backed,
    story: {
      zablab: 2,
      ensemble: { servers: 4, variants: ['half-is-a-quorum'] },
      steps: [{ at: '0s', start: [1, 2] }],
    },
  });
});
