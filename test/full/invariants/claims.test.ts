/** The five forms of a claim: each passes where it is true, fails where it is false, and has no verdict where nothing was judged. */
import nodeAssert from 'node:assert/strict';
import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { breachOf } from '../../../api/fastCheck.ts';
import type { InvariantOptions } from '../../../cli/entries/invariants/options.ts';
import {
  always,
  anyFaultPlan,
  asserting,
  assertHolds,
  assertInvariant,
  atEnd,
  type Claim,
  type ClaimView,
  type HoldsOptions,
  never,
  sometimes,
  within,
} from '../../../cli/entries/test.ts';
import { folderWith } from '../../cli/terminal.ts';
import { checked } from '../../support/checked.ts';

const place = folderWith({});
afterAll(() => place.remove());
const folder = place.path;
const notes = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
const lastNote = (): string => String(notes.mock.calls.at(-1)?.[0]);

const start = { at: '0s', start: 'all' };
const lock = { at: '1s', create: { path: '/lock', data: 'a', ephemeral: true, by: 'alice' } };
const set = { at: '1200ms', set: { path: '/lock', data: 'b', by: 'alice' } };
const kill = { at: '2s', kill: 'leader' };
const storyOf = (steps: readonly object[] = [lock, set, kill], more: object = {}) => ({
  zablab: 3,
  ensemble: { servers: 3 },
  steps: [start, ...steps] as (typeof start)[],
  until: '4s',
  ...more,
});
const story = storyOf();

function textOf(options: HoldsOptions | (() => HoldsOptions), one: object = story): string {
  try {
    assertHolds(one as typeof story, { folder, ...(typeof options === 'function' ? options() : options) });
    return 'passed';
  } catch (error) {
    return (error as Error).message;
  }
}

const searched = (options: object): Promise<string> =>
  assertInvariant('test', { folder, ...options } as InvariantOptions).then(
    () => 'passed',
    (error: Error) => error.message,
  );

/** As a test without a type check has it. */
const loose = (value: unknown) => value as Record<string, never>;
const failover = (time: string): Claim => within(time, ({ writable }) => writable);

describe('in one story', () => {
  it.each<[string, () => Claim]>([
    ['passed', () => always(({ servers }) => servers.every(({ epoch }) => epoch <= 2))],
    ['violated at 2.3', () => always(({ servers }) => servers.every(({ epoch }) => epoch < 2))],
    ['passed', () => always('leaderEstablished', ({ by, data }) => by === 4 - data.epoch)],
    ["no event 'truncated' came", () => always('truncated', () => true)],
    ['passed', () => never('sessionExpired')],
    ['violated at 2.000 s', () => never('kill')],
    ['passed', () => never('kill', ({ by, atMs }) => by !== 3 || atMs !== 2_000)],
    ['violated at 1.0', () => never('sessionChanged', ({ by }) => by === 'alice')],
    ['passed', () => sometimes('leaderEstablished', ({ data }) => data.epoch === 2)],
    ["was not reached: no such event 'truncated'", () => sometimes('truncated')],
    ['passed', () => sometimes(({ faults }) => faults[0]?.kind === 'kill' && faults[0].servers.includes(3))],
    ['it was never true', () => sometimes(({ faults }) => faults.length > 1)],
    [
      'passed',
      () =>
        atEnd(({ servers }) => servers[0]?.owner('/lock') === 'alice' && servers[0].version('/lock') === 1),
    ],
    ['violated at 4.000 s', () => atEnd(({ servers }) => servers.every(({ mode }) => mode !== 'down'))],
    [
      'passed',
      () =>
        atEnd(
          ({ answered: [one, two] }) =>
            one?.client === 'alice' && one.previous === null && two?.previous === one,
        ),
    ],
    ['passed', () => failover('400ms')],
    ['violated at 2.250 s', () => failover('250ms')],
    ['passed', () => within('400ms', 'kill', 'leaderEstablished')],
    ['violated at 2.100 s', () => within('100ms', 'kill', ({ writable }) => writable)],
    ["no event 'pause' came", () => within('1s', 'pause', 'resume')],
    [
      'it never read a value',
      () => always(({ atMs, servers }) => atMs < 9_000 || servers[0]?.mode === 'leader'),
    ],
    [
      'passed',
      () =>
        always(
          asserting(({ servers }) =>
            expect(servers[0]).toMatchObject({ id: 1, epoch: expect.any(Number) as number }),
          ),
        ),
    ],
    [
      'too high',
      () => always(asserting(({ servers }) => nodeAssert.ok((servers[0]?.epoch ?? 0) < 2, 'too high'))),
    ],
  ])('%s: %#', (text, claim) => {
    expect(textOf(() => ({ claim: claim() }))).toContain(text);
  });

  it.each<[string, () => unknown]>([
    [
      'found undefined; is a return missing?',
      () => always(({ answered }) => loose(answered.find(() => false)) as never),
    ],
    ['found []', () => never(({ answered }) => answered.filter(() => false) as never)],
    ['found 0', () => never(({ answered }) => answered.length as never)],
    [
      'some: expected true or false',
      () =>
        never(({ servers }) =>
          servers.some((one) => {
            one.exists('/lock');
          }),
        ),
    ],
    ['unknown field "size"', () => never(({ answered }) => loose(answered)['size'] === 1)],
    [
      'did you mean "length"',
      () => never(({ servers }) => loose(servers.filter(() => true))['lenght'] === 1),
    ],
    [
      'memory.n is NaN',
      () => never('applied', (_, { memory }) => (memory['n'] = Number(memory['n']) + 1) > 2),
    ],
    [
      "the method 'owner' of a server, but never called it",
      () =>
        always(({ servers }) => servers.every((one) => one.mode === 'down' || loose(one)['owner'] !== 'bob')),
    ],
    ['not async', () => sometimes((() => Promise.resolve(true)) as never)],
    ['but it threw: no', () => never(() => expect.fail('no'))],
    ['has no assertion', () => always(asserting(({ servers }) => servers.length))],
    [
      'returned false',
      () =>
        always(
          asserting(({ servers }) => {
            expect(servers).toHaveLength(3);
            return servers.length === 0;
          }),
        ),
    ],
    ['unknown field "alive"', () => never(({ servers }) => loose(servers[0])['alive'] === 1)],
    ['unknown field "history"', () => never((view) => loose(view)['history'] === 1)],
    [
      'unknown field "session"',
      () => never(({ answered }) => answered.some((one) => loose(one)['session'] === 1)),
    ],
    [
      'unknown field "type"',
      () => never(({ faults }) => faults.some((one) => loose(one)['type'] === 'kill')),
    ],
    ['unknown field "server"', () => never('kill', (event) => loose(event)['server'] === 3)],
    ['unknown field "leader"', () => never('leaderEstablished', ({ data }) => loose(data)['leader'] === 3)],
    ['did you mean "leader"', () => never('voteChanged', ({ data }) => loose(data.after)['leadr'] === 3)],
    ['did you mean "truncated"', () => never('truncate' as never)],
    ['time: expected', () => within(2_000 as never, () => true)],
    ['test: expected', () => always('kill' as never)],
    ['claim: expected always(…)', () => () => true],
  ])('is refused: %s', (text, claim) => {
    expect(textOf(() => ({ claim: claim() as Claim }))).toContain(text);
  });

  it('names the form for an option of that name', () => {
    expect(textOf({ never: 'kill' } as HoldsOptions)).toContain('write claim: never(…)');
    expect(textOf({ always: sometimes('kill') } as HoldsOptions)).toContain('write claim: sometimes(…)');
  });

  it('sees a window of time in which nothing happens', () => {
    const inWindow = ({ atMs, writable }: ClaimView): boolean => writable && atMs >= 3_505 && atMs <= 3_520;
    expect(textOf({ claim: never(inWindow) })).toMatch(/violated at 3\.510 s[^]*3\.510 s: This violates/);
    expect(textOf({ claim: sometimes(inWindow) })).toBe('passed');
  });

  it.each([
    [{ slow: 2, latency: '5ms' }, 'slow 2'],
    [{ slow: 'leader', latency: '5ms' }, 'slow 3'],
    [{ blockPort: 3, port: 'quorum' }, 'blockPort 3'],
    [{ lag: 1, upTo: '200ms' }, 'lag 1'],
    [{ partition: 'leader' }, 'partition 1,2,3'],
    [{ fillDisk: 1 }, 'fillDisk 1'],
  ])('has the fault %j by its verb, while it is in force', (fault, named) => {
    const seen = new Set<string>();
    const claim = atEnd(({ faults }) => faults.length === 0);
    const noting = always(
      ({ faults }) =>
        seen.add(faults.map(({ kind, servers }) => `${kind} ${servers.join()}`).join('; ')).size > 0,
    );
    expect(
      textOf(
        { claims: { claim, noting } },
        storyOf(
          [
            { at: '900ms', ...fault, for: '2s' },
            { at: '1s', create: { path: '/a', through: 3 }, optional: true },
          ],
          { bugs: 'fixed' },
        ),
      ),
    ).toBe('passed');
    expect([...seen]).toEqual(['', named]);
  });

  it('names the write that has decided', () => {
    expect(textOf({ claim: atEnd(({ changed }) => changed.every(({ data }) => data !== 'a')) })).toContain(
      'write 1.2 create /lock "a"',
    );
  });

  it('has each part of a multi among the writes', () => {
    const parts = [
      { create: { path: '/p' } },
      { delete: { path: '/p' } },
      { create: { path: '/p', data: 'x' } },
    ];
    const claim = atEnd(
      ({ servers, answered }) =>
        answered.map(({ type }) => type).join() === 'create,delete,create' &&
        answered.every((one) => servers[0]?.has(one) === true),
    );
    expect(textOf({ claim }, storyOf([{ at: '1s', multi: { parts } }]))).toBe('passed');
  });

  it('an event may lack its optional fields', () => {
    expect(textOf({ claim: never('sessionChanged', ({ data }) => data.isReadOnly === true) })).toBe('passed');
  });

  it('has nothing to judge in writes that are not there, unless it says that there are none', () => {
    const idle = storyOf([]);
    expect(textOf({ claim: always(({ changed }) => changed.every(({ zxid }) => zxid > 0)) }, idle)).toContain(
      'no write had been answered',
    );
    expect(textOf({ claim: never(({ answered }) => answered.length > 0) }, idle)).toBe('passed');
  });

  it('gets lists that can be kept, sorted, printed and cloned', () => {
    const kept: (readonly unknown[])[] = [];
    const claim = always(({ answered }) => {
      kept.push(answered);
      return answered.toSorted(() => 0).length === answered.slice(0).length;
    });
    expect(textOf({ claim })).toBe('passed');
    expect([...new Set(kept.map(({ length }) => length))]).toEqual([0, 1, 2]);
    expect(inspect(kept.at(-1))).toContain("path: '/lock'");
    const cloning = always(({ answered }) => structuredClone(answered).every(({ data }) => data === 'a'));
    expect(textOf({ claim: cloning })).toContain('violated at 1.2');
  });

  it('sees each write in `changed` a few times, and all of them again after a start', () => {
    const burst = { at: '1s', write: { path: '/x', value: 'v', count: 200, window: 10 } };
    const looks = (...steps: readonly object[]): number => {
      let count = 0;
      expect(textOf({ claim: always(({ changed }) => (count += changed.length) >= 0) }, storyOf(steps))).toBe(
        'passed',
      );
      return count;
    };
    const plain = looks(burst);
    expect(plain).toBeGreaterThanOrEqual(200);
    expect(plain).toBeLessThanOrEqual(4 * 200);
    expect(looks(burst, { at: '3s', restart: 1 })).toBeGreaterThanOrEqual(plain + 200);
  });
});

describe('the time of `within`', () => {
  it.each<[string, string, readonly object[], object?]>([
    ['it never became due', '1ms', [lock]],
    ['passed', '500ms', [{ at: '1s', kill: [2, 3], for: '2s' }]],
    ['a fault kept each quorum from working', '500ms', [{ at: '1s', kill: [2, 3] }]],
    ['a fault kept each quorum from working', '1ms', [{ at: '1s', delay: [1, 2], latency: '100ms' }, kill]],
    ['violated at 4.000 s', '2s', [{ at: '2s', partition: [[3], [1, 2]] }], { until: '2500ms' }],
    ['passed', '12s', [{ at: '2s', pause: 'leader' }]],
    ['passed', '400ms', [kill], { until: '2100ms' }],
  ])('%s: %s, %j', (text, time, steps, more) => {
    expect(textOf({ claim: failover(time) }, storyOf(steps, more))).toContain(text);
  });
});

describe('in a search', () => {
  it('says in how many runs each claim was judged', async () => {
    const claims = { first: never('truncated'), second: sometimes('kill') };
    expect(await searched({ story, claims, runs: 3, faults: false })).toBe('passed');
    expect(lastNote()).toBe(
      'test: 3 runs; ZooKeeper 3.10.0; "first" checked in 3 runs; "second" reached in 3 runs\n',
    );
  });

  it('adds only the faults that it is given', async () => {
    const claim = never(({ faults }) => faults.some(({ kind }) => kind !== 'pause'));
    expect(await searched({ story: storyOf([]), claim, runs: 6, faults: ['pause'] })).toBe('passed');
    expect(await searched({ story: storyOf([]), claim, runs: 6 })).toContain('violated');
  });

  it('judges the expectations in runs that differ only in delays', async () => {
    const bound = storyOf([{ at: '3s', kill: 'leader' }], {
      network: { latency: '1ms..100ms' },
      expect: [{ outage: { atMost: '1s' } }],
      until: '10s',
    });
    const claim = never('truncated');
    expect(textOf({ claim }, bound)).toBe('passed');
    expect(await searched({ story: bound, claim, runs: 30, faults: false })).toContain('not met');
  });

  it('a canary is not found by its own name, nor by a claim that is false from the start', async () => {
    const canary = { story, runs: 1 };
    expect(await searched({ ...canary, claim: never('kill'), violated: 'test' })).toContain(
      'write `violated: true`',
    );
    const early = always(asserting(({ servers }) => expect(servers[0]?.mode, 'wrong').toBe('leader')));
    expect(await searched({ ...canary, claim: early, violated: 'wrong' })).toContain(
      'before any server has served',
    );
    const claims = { a: never('kill'), b: never('truncated') };
    expect(await searched({ ...canary, claims, violated: 'a' })).toBe('passed');
    expect(await searched({ ...canary, claims, violated: 'b' })).toContain('only other failures');
  });
});

describe('under fast-check', () => {
  const errorOf = async (stories: fc.Arbitrary<object>, options: HoldsOptions, numRuns = 6) =>
    String(
      (
        await checked(
          fc.property(stories, (one) => assertHolds(one as typeof story, { folder, ...options })),
          { seed: 1, numRuns },
        )
      ).errorInstance,
    );
  const single = (...steps: readonly object[]) =>
    storyOf(steps, { ensemble: { servers: 1 }, until: '1500ms' });
  const restart = { at: '1100ms', restart: 1 };
  const seldom = (rare: object, usual: object) =>
    fc.noBias(fc.nat(11)).map((number) => (number === 0 ? rare : usual));

  it('some story must reach a `sometimes`', async () => {
    expect(await errorOf(seldom(single(restart), single()), { claim: sometimes('kill') })).toBe('null');
    expect(await errorOf(fc.constant(single()), { claim: sometimes('kill') })).toContain('was not reached');
  });

  it('an optional fault must happen in some story', async () => {
    expect(await errorOf(fc.constant(single({ at: '9s', kill: 1, optional: true })), {})).toContain(
      'none of the random faults',
    );
  });

  it('shows the share of stories without a verdict, and limits it', async () => {
    const late = single({ after: 'truncated', kill: 1 });
    expect(await errorOf(seldom(single(), late), {})).toMatch(/4\d of \d+ generated stories had no verdict/);
    expect(await errorOf(fc.constantFrom(single(), late), {})).toBe('null');
    await Promise.resolve();
    expect(lastNote()).toMatch(/\d of \d+ generated stories had no verdict; the first: the step/);
  });

  it('`assertHolds` draws and shrinks, and `breachOf` takes claims', () => {
    const stories = anyFaultPlan({ ids: [1], kinds: ['restart', 'pause'], busyMs: 1_000 }).map((steps) =>
      single(...steps),
    );
    expect(() => assertHolds(stories, { folder, claim: never('kill'), runs: 20 })).toThrow(
      /steps:\n.*start.*\n.*restart.*\n {2}until/,
    );
    expect(() => assertHolds(stories, { claim: sometimes('truncated'), runs: 3 })).toThrow('was not reached');
    expect(breachOf(story, { claims: { alive: never('kill') } })?.property).toBe('alive');
  });
});
