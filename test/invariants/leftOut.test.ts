/** What a pass of a claim leaves out: excused time, the replies of others, other kinds of requests. */
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { beginRun, resolveScenario, type Scenario } from '../../api/index.ts';
import { always, assertHolds, assertInvariant, type Claim, never, within } from '../../cli/entries/test.ts';
import { verdictOf } from '../../scenarios/run/account/account.ts';
import { warningTexts } from '../../scenarios/run/account/remarkText.ts';
import { judgeClaims } from '../../scenarios/run/claims/judgeClaims.ts';
import { stated } from '../../scenarios/run/claims/stated.ts';
import { failureOf } from '../../scenarios/run/failure.ts';
import { castOf } from '../../scenarios/story/resolve/resolve.ts';
import { resolveSteps } from '../../scenarios/story/resolve/resolveSteps.ts';

type Steps = readonly object[];

const storyOf = (steps: Steps) =>
  ({
    zablab: 3,
    ensemble: { servers: 3 },
    steps: [{ at: '0s', start: 'all' }, ...steps],
    until: '12s',
  }) as Scenario;

function judge(claim: Claim, own: Steps, added: Steps = []) {
  const { properties } = stated('claim', { claim }, storyOf(own));
  const { account, failure } = judgeClaims(storyOf([...own, ...added]), properties);
  const claims = account.filter(({ kind }) => kind === 'invariant');
  const result = failure === null ? verdictOf(claims) : Math.round(failure.atUs / 100_000) / 10;
  return { result, failure, wait: claims[0]?.wait, warnings: warningTexts(account, 'en') };
}

const limit = (excuse: 'added' | 'all', time = '2s') => within(time, ({ writable }) => writable, { excuse });
const kill = (ids: unknown, at = '1s', time = '5s') => ({ at, kill: ids, for: time });
const pause = { at: '1s', pause: 'leader', for: '8s' };
const slow = (...link: readonly number[]) => ({ at: '500ms', delay: link, latency: '80ms' });

describe('excused time', () => {
  it.each<[string, number | string, Steps, Steps]>([
    ['the story takes the quorum', 3, [kill([2, 3])], []],
    ['the search takes it', 'passed', [], [kill([2, 3])]],
    ['both together take it', 'passed', [kill(2)], [kill(3)]],
    ['the story has taken it already', 3, [kill([2, 3])], [kill(1)]],
    ['the story slows the last quorum', 3, [slow(1, 2), pause], []],
    ['the search slows it', 'passed', [pause], [slow(1, 2)]],
    ['the search slows another link', 3, [pause], [slow(1, 3)]],
    ['the search stops a slow quorum', 'passed', [slow(1, 2), kill(3)], [kill(2)]],
    ['an added fault leaves a quorum', 3, [], [pause]],
    ['the time continues after an excuse', 4, [pause], [{ at: '2s', pause: 1, for: '1s' }]],
    ['no outage', 'passed', [kill(1)], []],
    ['no fault', 'noVerdict', [], []],
  ])('%s: %s', (_name, result, own, added) => {
    expect(judge(limit('added'), own, added).result).toBe(result);
  });

  it('counts from the write that is stuck, and names the cause', () => {
    const disks = { at: '1s', slowDisk: 'all', latency: '8s', operations: ['sync'], for: '3s' };
    const { result, failure } = judge(limit('added', '6s'), [disks, { at: '2s', create: { path: '/a' } }]);
    expect(result).toBe(8);
    expect(failure?.reason?.en).toContain('leader 3 waited for a quorum');
  });

  it('warns only if the story has excused the wait', () => {
    const { result, wait, warnings } = judge(limit('all'), [kill([2, 3])]);
    expect([result, wait?.excusedUs, warnings.length]).toEqual(['passed', 5_000_000, 1]);
    expect(judge(limit('all'), [kill(2)], [kill(3)]).warnings).toEqual([]);
    expect(judge(limit('all', '6s'), [kill([2, 3])]).warnings).toEqual([]);
  });

  it('knows a step that is added to one fork', () => {
    const story = storyOf([pause]);
    const run = beginRun(resolveScenario(story), stated('claim', { claim: limit('added') }, story));
    run.advance(1_500_000);
    const fork = run.fork();
    fork.addSteps(
      resolveSteps([{ at: '2s', pause: 1, for: '1s' }], castOf(story)).steps.map(({ step }) => step),
    );
    for (const one of [fork, run]) one.advance(6_000_000);
    expect([fork, run].map((one) => failureOf(one)?.atUs)).toEqual([4_000_000, 3_000_000]);
  });
});

describe('requests', () => {
  const write = (at: string, more = {}) => ({
    at,
    write: { path: '/a', value: 'é', through: 1, session: 'kept', ...more },
  });
  const set = (at: string) => ({ at, set: { path: '/a', data: 'é', by: 'alice', through: 1 } });
  const both = [write('1s'), set('1500ms')];
  const reply = (time: string) =>
    within(time, 'clientAsks', ['clientAnswered', 'clientFails'], { key: ({ by }) => by, excuse: 'added' });

  it.each([write, set])('a reply ends only the wait with its key: %#', (ask) => {
    const steps = [
      ...both,
      { at: '1900ms', pause: 1, for: '3s' },
      ask('2s'),
      write('2200ms', { through: 2, client: 2 }),
    ];
    expect(judge(within('1s', 'clientAsks', 'clientAnswered'), steps).result).toBe('passed');
    expect([reply('1s'), reply('3s')].map((claim) => judge(claim, steps).result)).toEqual([3, 'passed']);
    expect(
      judge(within('1s', 'clientAsks', 'clientAnswered', { key: ({ by }) => (by === 2 ? by : null) }), steps)
        .result,
    ).toBe('passed');
  });

  it('an earlier reply to the same client does not end a wait', () => {
    const get = { at: '2s', get: { path: '/a', by: 'alice' } };
    expect(judge(reply('1s'), [...both, { ...pause, at: '1900ms', for: '3s' }, get, set('2s')]).result).toBe(
      3,
    );
  });

  it.each(['clientFails', 'requestLost'] as const)('%s covers all steps', (event) => {
    for (const ask of [write, set])
      expect(judge(never(event), [...both, ask('2s'), kill(1, '2002ms')]).result).toBe(2);
    expect(judge(never(event), [kill(1), write('2s')]).result).toBe(2);
    expect([both, []].map((steps) => judge(never(event), steps).result)).toEqual(['passed', 'noVerdict']);
  });

  it('each event has its own fields for both kinds of steps', () => {
    const seen: unknown[] = [];
    const claim = always(
      ['clientAsks', 'clientAnswered', 'requestAnswered'],
      ({ data }) =>
        seen.push('request' in data ? [data.xid, data.request.type] : [data.cxid, data.operation]) > 0,
    );
    judge(claim, [...both, set('11s')]);
    const operation = { type: 'set', path: '/a', value: 'é' };
    // Pings take numbers, too.
    expect(seen).toEqual(
      [1, 1, 9].flatMap((xid) => [
        [xid, operation],
        [xid, operation],
        [xid, 'setData'],
      ]),
    );
  });

  it('refuses a key that returns nothing, and an unknown excuse', () => {
    expect(() => judge(within('1s', 'kill', 'start', { key: () => undefined as never }), [])).toThrow(
      'key(event)',
    );
    expect(() => limit('aded' as never)).toThrow('"added"');
  });
});

describe('in a test', () => {
  const notes = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const story = storyOf([kill([2, 3])]);
  const claims = { back: limit('all') };

  it.each<() => unknown>([
    () => assertHolds(story, { claims }),
    () => assertHolds(fc.constant(story), { claims, runs: 1 }),
    () =>
      fc.assert(
        fc.property(fc.constant(story), (one) => assertHolds(one, { claims })),
        { numRuns: 1 },
      ),
    () => assertInvariant('test', { story, claims, runs: 2, faults: false }),
  ])('each runner prints the warning and the wait: %#', async (run) => {
    notes.mockClear();
    await run();
    for (const text of ['steps of the story excused', '5.000 s of it excused'])
      expect(notes.mock.calls.filter(([line]) => String(line).includes(text))).toHaveLength(1);
  });

  it('an optional fault is an added one only if it is generated', () => {
    const steps = [{ ...kill([2, 3]), optional: true }];
    assertHolds(fc.constant(storyOf(steps)), { claim: limit('added'), runs: 1 });
    expect(judge(limit('added'), steps).result).toBe(3);
  });

  it('a canary can name its only claim', async () => {
    const canary = { claims: { alive: never('kill') }, violated: 'alive', runs: 1 };
    await expect(assertInvariant('test', { story, ...canary })).resolves.toBeUndefined();
    assertHolds(fc.constant(story), canary);
  });
});

it('a keyed wait begins with its step, also if the client finds no server', () => {
  const write = (at: string) => ({ at, write: { path: '/a', value: 1 } });
  const claim = within('1s', 'clientAsks', 'clientAnswered', {
    key: ({ data }) => data.cxid,
    excuse: 'added',
  });
  expect(judge(claim, [write('1s'), write('1s'), write('3s')]).result).toBe('passed');
  expect(judge(claim, [write('1s'), kill([1, 2], '2s'), write('3s')]).result).toBe(4);
});

it('warns of a first election that takes longer than the limit', () => {
  expect(judge(limit('added'), [kill([1, 2], '0s'), kill(1, '8s', '1s')]).warnings).toEqual([
    expect.stringContaining('was first true at 5.'),
  ]);
});
