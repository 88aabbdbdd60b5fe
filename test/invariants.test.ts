/**
 * What ZAB promises, as properties of fast-check. Each claim holds in random stories with random faults. With a bug switched on, the same
 * stories violate it, and fast-check shrinks one to a few steps. This file uses only what the package exports: docs/reference/invariants.md describes it.
 */
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { always, anyStory, assertHolds, type Claim, type Scenario, sometimes } from 'zablab/vitest';

const isFull = process.env['ZABLAB_FULL'] !== undefined;
const runs = isFull ? 400 : 15;
const size = { servers: [3, 4], observersMax: 0, faultsMax: 4, busyMs: 2_000, tailMs: 3_000 } as const;
/** ZooKeeper's known bugs break these promises too, for example after a disk error. */
const stories = (...variants: string[]) => anyStory({ ...size, bugs: 'fixed', variants });

// The safety properties of the Zab paper. A server "delivers" a transaction when it applies it while it serves.

const integrity = always(['proposed', 'applied'], ({ kind, data }, { memory }) => {
  if (kind === 'proposed') memory[data.record.zxid] = data.epoch;
  return kind === 'proposed' || memory[data.zxid] === Math.floor(data.zxid / 2 ** 32);
});

const totalOrder = always(({ servers }) => {
  const serving = servers.filter(({ mode }) => mode !== 'looking' && mode !== 'down');
  return serving.every((a) => {
    const applied = a.log.filter((txn) => a.has(txn));
    return serving.every((b) => applied.every((txn, at) => !b.has(txn) || b.has(applied[at - 1] ?? txn)));
  });
});

const agreement = always(({ servers }) => {
  const serving = servers.filter(({ mode }) => mode !== 'looking' && mode !== 'down');
  return serving.every((a) => {
    const behind = serving.filter((b) => a.log.some((txn) => a.has(txn) && !b.has(txn)));
    return behind.every((b) => b.log.every((txn) => !b.has(txn) || a.has(txn)));
  });
});

const localPrimaryOrder = always(({ servers }) => {
  const serving = servers.filter(({ mode }) => mode !== 'looking' && mode !== 'down');
  return serving.every((one) =>
    one.log.every((txn) => !one.has(txn) || txn.counter === 1 || one.has({ zxid: txn.zxid - 1 })),
  );
});

const globalPrimaryOrder = always(({ committed }) =>
  committed.every((txn, at) => txn.epoch >= (committed[at - 1]?.epoch ?? 0)),
);

const primaryIntegrity = always('proposed', ({ by, data }, { servers, committed }) =>
  servers
    .filter(({ id }) => id === by)
    .every((leader) => committed.every((txn) => txn.epoch >= data.epoch || leader.has(txn))),
);

// What those rest on.

const oneLeader = always(
  'leaderEstablished',
  ({ by, data }, { memory }) => (memory[data.epoch] ??= by) === by,
);

const onQuorumOfDisks = always(({ servers, changed }) =>
  changed.every((write) => {
    const holders = servers.filter((server) => server.hasOnDisk(write));
    return servers.some((server) => server.isQuorum(holders));
  }),
);

/** Random stories seldom keep two halves busy, so this one is written down. */
const twoHalves = (at: string): Scenario => ({
  zablab: 3,
  ensemble: { servers: 4, tickTime: 100, variants: ['half-is-a-quorum'] },
  steps: [
    { at: '0s', start: 'all' },
    {
      at,
      partition: [
        [1, 2],
        [3, 4],
      ],
    },
    { at: '3s', write: { through: 1, path: '/x', value: 'a' } },
    { at: '4s', write: { through: 4, path: '/x', value: 'b' } },
  ],
});

const promises: readonly { name: string; claim: Claim; bug: string; story?: Scenario }[] = [
  {
    name: 'integrity: a server delivers only what the leader of that epoch has proposed',
    claim: integrity,
    bug: 'epoch-not-in-zxid',
  },
  {
    name: 'total order: if a server delivers a before b, each server that delivers b has delivered a',
    claim: totalOrder,
    bug: 'skip-initial-history',
  },
  {
    name: 'agreement: of any two servers, one has delivered all that the other has',
    claim: agreement,
    bug: 'no-trunc',
  },
  {
    name: 'local primary order: a server that delivers a proposal has delivered the earlier ones of its leader',
    claim: localPrimaryOrder,
    bug: 'ZOOKEEPER-1319',
  },
  {
    name: 'global primary order: no proposal of an older epoch is committed after one of a newer epoch',
    claim: globalPrimaryOrder,
    bug: 'half-is-a-quorum',
    story: twoHalves('1s'),
  },
  {
    name: 'primary integrity: before a leader proposes, it has delivered all that older epochs have committed',
    claim: primaryIntegrity,
    bug: 'ZOOKEEPER-2845',
  },
  { name: 'each epoch has one leader', claim: oneLeader, bug: 'half-is-a-quorum', story: twoHalves('0s') },
  {
    name: 'durability: an answered write is on the disks of a quorum',
    claim: onQuorumOfDisks,
    bug: 'ack-before-sync',
  },
];

it('ZAB keeps all of its promises, in stories whose logs diverge', () => {
  const claims = Object.fromEntries(promises.map(({ name, claim }) => [name, claim]));
  assertHolds(stories(), { runs, claims: { ...claims, 'a log is truncated': sometimes('truncated') } });
});

describe.each(isFull ? promises : promises.slice(-1))('$name', ({ claim, bug, story: written }) => {
  it(`is violated by ${bug}, in a few steps`, () => {
    using notes = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    assertHolds(written ? fc.constant(written) : stories(bug), { claim, violated: true, runs: 400 });
    expect(notes).toHaveBeenLastCalledWith(expect.stringMatching(/the shortest story has [1-8] steps?\n/));
  });
});
