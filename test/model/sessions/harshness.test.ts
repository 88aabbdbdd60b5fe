/** Where ZooKeeper promises nothing or has a limit, the model is no kinder than a real server. */
import { describe, expect, it } from 'vitest';
import { rearming } from '../../../model/client/watchers.ts';
import { SharedMap } from '../../../sim/index.ts';
import { played } from './stories.ts';

const creates = (paths: readonly string[], more = {}) =>
  paths.map((path) => ({ at: '1s', create: { path, ...more } }));
const words = ['/zeta', '/alpha', '/mid', '/beta'];

describe('the order of a hash set, as real servers gave it', () => {
  const numbersOf = (count: number, ...later: readonly object[]): string => {
    const locks = creates(
      Array.from({ length: count }, () => '/l/lock-'),
      { sequential: true },
    );
    const { replies } = played({}, [
      ...creates(['/l']),
      ...locks,
      ...later,
      { at: '3s', children: { path: '/l' } },
    ]);
    return (replies.at(-1) as string[]).map((name) => Number(name.slice(5))).join(' ');
  };

  it('is that of children', () => {
    expect(numbersOf(5)).toBe('1 0 4 3 2');
    expect(numbersOf(12)).toBe('9 8 7 6 1 0 11 10 5 4 3 2');
  });

  it('stays that of the larger table after deletions', () => {
    const deletions = [2, 3, 4, 5, 7, 8, 11].map((n) => ({
      at: '2s',
      delete: { path: `/l/lock-${String(n).padStart(10, '0')}` },
    }));
    expect(numbersOf(12, ...deletions)).toBe('9 6 1 0 10');
  });

  it('is that of the events when a session ends', () => {
    const watches = words.map((path) => ({ at: '2s', exists: { path, watch: true, by: 2 } }));
    const { of } = played({}, [
      ...creates(words, { ephemeral: true }),
      ...watches,
      { at: '3s', closeSession: {} },
    ]);
    expect(of('watchFired').map(({ event }) => event.path)).toEqual(['/zeta', '/alpha', '/beta', '/mid']);
  });
});

describe('maxClientCnxns', () => {
  const refusals = (ensemble: object, count: number, host?: string) => {
    const steps = Array.from({ length: count }, (_, at) => ({
      at: '1s',
      get: { path: '/', by: at + 1, ...(host && { host }) },
    }));
    return played({ servers: 1, standalone: true, ...ensemble }, steps, { until: '1100ms' }).of(
      'limitExceeded',
    );
  };

  it('is 60 for each machine by default', () => {
    expect(refusals({}, 61, 'app')).toMatchObject([{ what: 'connection', size: 61, max: 60 }]);
    expect(refusals({}, 61)).toEqual([]);
  });

  it('is a setting, and 0 is no limit', () => {
    expect(refusals({ maxClientCnxns: 2 }, 3, 'app')).toHaveLength(1);
    expect(refusals({ maxClientCnxns: 0 }, 61, 'app')).toEqual([]);
  });
});

describe('jute.maxbuffer', () => {
  const long = Array.from({ length: 10 }, (_, at) => `/${String(at).repeat(500)}`);
  const closing = [...creates(long, { ephemeral: true }), { at: '2s', closeSession: {} }];

  it.each([
    ['create', { create: { path: '/a', data: 'x'.repeat(1_000) } }],
    ['write', { write: { path: '/a', value: 'x'.repeat(1_000), through: 1 } }],
  ])('limits the request of a %s step', (_verb, step) => {
    const { of } = played({ juteMaxBuffer: 1_000 }, [{ at: '1s', ...step }]);
    expect(of('limitExceeded')).toMatchObject([{ what: 'request', max: 1_000 }]);
  });

  it('limits a reply at the client', () => {
    const { of } = played({ juteMaxBuffer: 1_000 }, [
      ...creates(long),
      { at: '2s', children: { path: '/' } },
    ]);
    expect(of('limitExceeded')).toMatchObject([{ what: 'reply', size: 16 + 4 + 10 * 504 + 13 }]);
    expect(of('requestLost')).toHaveLength(1);
  });

  it('makes the end of a session with many ephemerals cost the leader (ZOOKEEPER-4306)', () => {
    const { of } = played({ juteMaxBuffer: 1_000 }, [...closing, { at: '5s', restart: 3 }], { until: '6s' });
    const size = 32 + 4 + 10 * 505 + 12;
    expect(
      of('limitExceeded')
        .map(({ what, node }) => `${what} ${node}`)
        .sort(),
    ).toEqual(['log 3', 'log 3', 'proposal 1', 'proposal 2']);
    expect(of('limitExceeded')[0]).toMatchObject({ size, max: 1_000 + 1_024 });
    expect(of('startRefused')).toMatchObject([{ node: 3, reason: 'recordTooLarge' }]);
    expect(of('leaderEstablished').map(({ node }) => node)).toEqual([3, 2]);
  });

  it('does not do that in 3.5, where the transaction lists no paths', () => {
    expect(played({ juteMaxBuffer: 1_000, release: '3.5.9' }, closing).of('limitExceeded')).toEqual([]);
  });

  it('is why watches are set again in batches', () => {
    const paths = Array.from({ length: 300 }, (_, at) => `/${String(at).padStart(999, 'x')}`);
    const watchers = paths.reduce((all, path, xid) => all.set(`data${path}`, xid), SharedMap.empty<number>());
    const batches = rearming(watchers, 7).map((request) => ('data' in request ? request.data : []));
    expect(batches.map(({ length }) => length)).toEqual([132, 132, 36]);
    expect(batches.flat()).toEqual(paths);
  });
});

describe('a client that hears from no server for 4/3 of its timeout', () => {
  const outage = [
    { at: '1s', get: { path: '/', timeout: '6s' } },
    { at: '2s', kill: 'all', for: '10s' },
  ];

  it('expires its own session', () => {
    const { of, states } = played({}, outage);
    expect(states).toEqual(['connected', 'disconnected', 'expired']);
    expect(of('sessionChanged')[2]?.t).toBeCloseTo(9_010_000, -5);
  });

  it.each([
    ['before 3.9.3', { release: '3.8.5' }, 2],
    ['in format 1', {}, 1],
    ['without clientExpiry', { clientExpiry: false }, 2],
  ] as const)('keeps it %s', (_when, ensemble, zablab) => {
    expect(played(ensemble, outage, { zablab }).states).toEqual(['connected', 'disconnected', 'connected']);
  });

  it.each([
    ['3.9.3', 'expired'],
    ['3.9.4', 'connected'],
  ])('and never had a session is, in %s, %s', (release, state) => {
    const steps = [
      { at: '1s', kill: 'all', for: '10s' },
      { at: '2s', get: { path: '/' } },
    ];
    expect(played({ release, clientWaits: false }, steps).states).toEqual([state]);
  });
});

describe('a follower that lags', () => {
  const steps = (...reads: readonly object[]) => [
    { at: '1s', create: { path: '/a', data: 'old', through: 3, by: 2 } },
    { at: '1100ms', get: { path: '/a', through: 1 } },
    { at: '2s', set: { path: '/a', data: 'new', by: 2 } },
    ...reads,
  ];
  const get = (at: string, sync = false) => ({ at, get: { path: '/a', sync } });

  it('shows old data until its lag is over', () => {
    const { replies } = played({ followerLag: '500ms' }, steps(get('2400ms'), get('2600ms')));
    expect(replies.slice(-2)).toEqual(['old', 'new']);
  });

  it.each([
    ['a sync', [get('2100ms', true)]],
    ['a write of its own client', [{ at: '2100ms', create: { path: '/b' } }, get('2100ms')]],
    ['the end of the lag', [{ at: '2100ms', lag: 1, upTo: '0s' }, get('2110ms')]],
  ])('catches up at once for %s', (_what, reads) => {
    const { replies, of } = played({}, [{ at: '1s', lag: 1, upTo: '1m' }, ...steps(get('2050ms'), ...reads)]);
    expect(replies.filter((data) => data === 'old' || data === 'new')).toEqual(['old', 'old', 'new']);
    expect(of('requestAnswered').at(-1)?.t).toBeLessThan(2_200_000);
  });
});

describe('a counter near 2³¹', () => {
  const next = { create: { path: '/l/n', sequential: true } };

  it('overflows in pending sequence numbers, and stays at its maximum in the tree', () => {
    const steps = [
      { at: '1s', create: { path: '/l', nextSequence: 2_147_483_646 } },
      { at: '2s', ...next },
    ];
    const later = [
      { at: '3s', multi: { parts: [next, next] } },
      { at: '4s', ...next },
      { at: '5s', children: { path: '/l' } },
    ];
    const { replies } = played({}, [...steps, ...later]);
    expect(replies.at(-2)).toBe('NODEEXISTS');
    expect((replies.at(-1) as string[]).toSorted()).toEqual(['n-2147483648', 'n2147483646', 'n2147483647']);
  });

  it('wraps in versions', () => {
    const steps = [
      { at: '1s', create: { path: '/v', firstVersion: 2_147_483_647 } },
      { at: '2s', set: { path: '/v', data: '' } },
    ];
    expect(played({}, steps).replies.at(-1)).toBe(-2_147_483_648);
  });
});

it('the leader checks containers at its interval, and deletes one every 6 ms', () => {
  const emptied = words.flatMap((path) => [
    { at: '1s', create: { path, container: true } },
    { at: '1s', create: { path: `${path}/a` } },
    { at: '1s', delete: { path: `${path}/a` } },
  ]);
  const { of } = played({ containerCheckIntervalMs: 500 }, emptied, { until: '2s' });
  const times = of('proposed').flatMap(({ record, t }) =>
    record.txn.body.type === 'deleteContainer' ? [t] : [],
  );
  expect(times.map((t) => t - (times[0] ?? 0))).toEqual([0, 6_000, 12_000, 18_000]);
});
