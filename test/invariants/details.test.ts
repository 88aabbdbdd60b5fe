/** What a claim sees of logs, disks, votes and voters. */
import * as fc from 'fast-check';
import { afterAll, expect, it, vi } from 'vitest';
import { breachOf } from '../../api/fastCheck.ts';
import {
  always,
  assertHolds,
  assertInvariant,
  atEnd,
  type Claim,
  type ClaimView,
  never,
  sometimes,
} from '../../cli/entries/test.ts';
import { folderWith } from '../cli/terminal.ts';

const place = folderWith({});
afterAll(() => place.remove());
const notes = vi.spyOn(process.stderr, 'write').mockReturnValue(true);

const write = { at: '1s', write: { path: '/x', value: 'a', through: 3 } };
const storyOf = (steps: readonly object[], ensemble: object = {}, more: object = {}) => ({
  zablab: 3,
  ensemble: { servers: 3, ...ensemble },
  steps: [{ at: '0s', start: [1, 2, 3] }, ...steps] as never[],
  until: '4s',
  ...more,
});

function textOf(story: ReturnType<typeof storyOf>, claim: Claim): string {
  try {
    assertHolds(story, { claim, folder: place.path });
    return 'passed';
  } catch (error) {
    return (error as Error).message;
  }
}

/** The claim reads it only after the run, so nothing was followed. */
function endOf(story: ReturnType<typeof storyOf>): ClaimView {
  let last: ClaimView | undefined;
  breachOf(story, { claim: atEnd((view) => (last = view).servers[0]?.mode !== undefined) });
  return last as ClaimView;
}

const onQuorum = always(({ servers, changed }) =>
  changed.every((one) => servers.some((by) => by.isQuorum(servers.filter((s) => s.hasOnDisk(one))))),
);

it('reads the members from /zookeeper/config, as a client does', () => {
  const { servers } = endOf(storyOf([]));
  expect(servers[0]?.read('/zookeeper/config')).toMatch(
    /^server\.1=.*\nserver\.2=.*\nserver\.3=.*\nversion=/,
  );
  expect(endOf(storyOf([], { release: '3.4.14' })).servers[0]?.exists('/zookeeper/config')).toBe(false);
});

it('shows each server, also one that is down or has never run', () => {
  const { servers, committed, answered } = endOf(storyOf([write, { at: '2s', kill: 1 }], { spare: [4] }));
  expect(
    servers.map((one) => [
      one.acceptedEpoch,
      one.leader,
      one.vote?.leader,
      one.hasOnDisk(answered[0] as never),
      one.voters.join(),
    ]),
  ).toEqual([
    [1, null, undefined, true, '1,2,3'],
    [1, 3, 3, true, '1,2,3'],
    [1, 3, 3, true, '1,2,3'],
    [0, null, undefined, false, '1,2,3'],
  ]);
  const set = { zxid: 2 ** 32 + 2, epoch: 1, counter: 2, type: 'set', path: '/x', data: 'a' };
  expect({ ...servers[0]?.log[1] }).toEqual({ ...set, synced: true });
  expect({ ...committed[1] }).toEqual({ ...set, by: 3, inEpoch: 1 });
  expect([servers[0]?.has(committed[1] as never), servers[1]?.has(committed[1] as never)]).toEqual([
    false,
    true,
  ]);
});

it('counts a quorum by weights, and each server once', () => {
  const [weighted] = endOf(storyOf([], { groups: [[1, 2, 3]], weights: { 1: 3, 2: 1, 3: 1 } })).servers;
  const [plain] = endOf(storyOf([])).servers;
  expect([weighted?.isQuorum([1]), weighted?.isQuorum([2, 3]), plain?.isQuorum([1, 1])]).toEqual([
    true,
    false,
    false,
  ]);
  expect(() => plain?.isQuorum(2 as never)).toThrow('isQuorum');
});

it('a log has what a snapshot has brought, and loses what is truncated', () => {
  const steps = [
    { at: '500ms', kill: 1, for: '1s' },
    write,
    { at: '2s', partition: [[3], [1, 2]], for: '2s' },
    { at: '2s', write: { path: '/x', value: 'never', through: 3 }, optional: true },
  ];
  const story = storyOf(steps, { tickTime: 100 }, { until: '9s' });
  const logs = endOf(story).servers.map(({ log }) => log.flatMap(({ data }) => data ?? []));
  expect(logs).toEqual([['a'], ['a'], ['a']]);
  expect(
    textOf(
      story,
      never(({ servers }) => servers.some(({ log }) => log.length > 2)),
    ),
  ).toMatch(/3: mode leader, log \[1.1–1.2, 1.3 \(synced: false\)\]/);
});

it.each([
  ['disks that lie', [{ at: '500ms', ignoreSyncs: [1, 2] }, write], {}],
  ['forceSync=no', [write], { forceSync: false }],
  [
    'lost disks of servers that are down',
    [write, { at: '2s', kill: [1, 2] }, { at: '3s', loseDisk: [1, 2] }],
    {},
  ],
])('a write is not on a quorum of disks with %s', (_, steps, ensemble) => {
  expect(textOf(storyOf(steps, ensemble), onQuorum)).toMatch(
    /1: mode \w+, hasOnDisk\(1.2 set \/x "a"\) false, isQuorum\(\[3?\]\) false/,
  );
});

it('calls a claim when only a disk or a vote has changed', () => {
  const story = storyOf([write], {}, { disk: { sync: '20ms' } });
  const isUnsynced = ({ servers }: ClaimView) => servers.some(({ log }) => log.some(({ synced }) => !synced));
  const votesForItself = ({ servers: [one] }: ClaimView) => one?.vote?.leader === 1;
  expect([isUnsynced, votesForItself].map((test) => textOf(story, sometimes(test)))).toEqual([
    'passed',
    'passed',
  ]);
});

it('a long run keeps each transaction for a claim, across its snapshots', () => {
  const writes = {
    every: '30ms',
    from: '1s',
    times: 30,
    write: { path: '/x', value: 'v', count: 100, window: 100 },
  };
  const story = storyOf([writes], { snapCount: 200 });
  const { servers, committed } = endOf(story);
  expect([committed, ...servers.map(({ log }) => log)].map(({ length }) => length)).toEqual([
    3060, 3060, 3060, 3060,
  ]);
  expect(textOf(story, onQuorum)).toBe('passed');
});

it.each([
  always(({ committed }) => committed.every(({ epoch }) => epoch > 5)),
  always(({ servers }) => servers.every(({ log }) => log.every(({ epoch }) => epoch > 5))),
])('a claim about transactions has no verdict without any', (claim) => {
  expect(textOf(storyOf([]), claim)).toMatch(/no verdict/i);
});

it('a misspelt field of a transaction or a vote is an error', () => {
  const misspelt = [
    always(({ committed }) => committed.every((txn) => (txn as never)['term'] !== 0)),
    always(({ servers }) => servers.every(({ vote }) => (vote as never)?.['peerEpoch'] !== -1)),
  ];
  for (const claim of misspelt) expect(textOf(storyOf([write]), claim)).toContain('unknown field');
});

it.each([
  [{}, 'ZooKeeper 3.10.0'],
  [{ bugs: 'fixed' as const }, "ZooKeeper 3.10.0 with zablab's fixes"],
  [{ release: '3.8.4' }, 'ZooKeeper 3.8.4'],
])('a pass with %o names what it tested', (ensemble, text) => {
  expect(textOf(storyOf([write], ensemble), onQuorum)).toBe('passed');
  expect(String(notes.mock.calls.at(-1)?.[0]).trim().split('; ')).toContain(text);
});

it('a failure of a built-in property alone says that the claim held', () => {
  const story = storyOf([write], { variants: ['ack-before-sync'] });
  const oneLeader = never(({ servers }) => servers.filter(({ mode }) => mode === 'leader').length > 1);
  expect(textOf(story, oneLeader)).toMatch(/^(?:Error: )?✗ Your claim held/);
  expect(textOf({ ...story, disk: { sync: '50ms' } } as never, onQuorum)).not.toContain('Your claim held');
});

it('a claim that had nothing to check, or has thrown, is not said to have held', () => {
  const story = storyOf([write, { at: '2s', kill: 1 }], { variants: ['ack-before-sync'] });
  const idle = always('truncated', () => true);
  const throwing = always(({ atMs }) => atMs < 1_900 || JSON.parse('{') === true);
  for (const claim of [idle, throwing])
    expect(textOf(story, claim)).toMatch(/^(?:Error: )?✗ Your claim could not be checked to the end/);
});

it.each([
  ['its own story', storyOf([write], { variants: ['ack-before-sync'] })],
  ['drawn stories', fc.constant(storyOf([write], { variants: ['ack-before-sync'] }))],
])(
  'a canary of %s that meets only a built-in property says so, and does not advise expecting it',
  async (_, story) => {
    const claim = always(({ servers }) => servers.length === 3);
    const options = { story, claim, violated: true, runs: 2, folder: place.path };
    const text = await assertInvariant('canary', options as never).then(() => 'passed', String);
    expect(text).toMatch(/found only other failures[^]*proposals are synced before their ACK/);
    expect(text).not.toMatch(/violated: |invariant held/);
  },
);

it('a new leader has committed its history as soon as it is seen to lead', () => {
  const story = storyOf([], {
    servers: [
      { id: 1, zxid: '1.2' },
      { id: 2, zxid: '1.2' },
      { id: 3, zxid: '1.3' },
    ],
  });
  const claim = always(({ servers, committed }) => servers[2]?.mode !== 'leader' || committed.length === 3);
  expect(textOf(story, claim)).toBe('passed');
});

it('a search does not say that a claim held, if the story of its report violates it', async () => {
  const story = storyOf([], { variants: ['ack-before-sync'] }, { disk: { sync: '50ms' } });
  const claim = never('ackSent');
  const options = {
    story: { ...story, steps: [{ at: '0s', start: 'all' }] },
    claim,
    runs: 20,
    folder: place.path,
  };
  await expect(assertInvariant('no ACK', options)).rejects.toThrow(/^✗ Your claim is violated/);
});

it('calls a claim when a failed append leaves the log, although the server reports nothing', () => {
  const lengths = new Map<number, number>();
  const claim = always(({ servers, atMs }) => {
    if (atMs > 2_001) lengths.set(servers[0]?.log.length ?? 0, atMs);
    return atMs < 2_500 || servers[0]?.log.length === 2;
  });
  expect(() => assertHolds('zookeeper-2247', { claim, folder: place.path })).not.toThrow();
  expect(lengths.get(3)).toBeLessThan(2_003);
});

it('a failure shows what the claim has read from its memory and then replaced', () => {
  const claim = always<Record<string, number>>(({ servers, memory }) =>
    servers.every(({ id, acceptedEpoch }) => {
      const before = memory[id] ?? 0;
      memory[id] = acceptedEpoch;
      return acceptedEpoch <= before;
    }),
  );
  expect(textOf(storyOf([write]), claim)).toMatch(/memory\["3"\]\s+before\s+0/);
});
