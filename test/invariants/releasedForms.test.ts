/** The option `always` and `ownProperty` pass only where they have judged something. */
import { afterAll, describe, expect, it } from 'vitest';
import { assertHolds, type HoldsOptions, ownProperty } from '../../cli/entries/test.ts';
import { folderWith } from '../cli/terminal.ts';

const place = folderWith({});
afterAll(() => place.remove());

const start = { at: '0s', start: 'all' };
const storyOf = (steps: readonly object[]) => ({
  zablab: 2,
  ensemble: { servers: 3 },
  steps: [start, ...steps] as (typeof start)[],
  until: '4s',
});
const story = storyOf([
  { at: '1s', create: { path: '/a', data: 'a' } },
  { at: '2s', kill: 'leader' },
]);

function textOf(options: HoldsOptions, one = story): string {
  try {
    assertHolds(one, { folder: place.path, ...options });
    return 'passed';
  } catch (error) {
    return (error as Error).message;
  }
}

describe('the released forms', () => {
  const observing = (definition: object) => ({
    always: ownProperty({ name: 'p', watches: ['applied'], ...definition } as never),
  });
  const due = (watches: readonly string[], us: number) =>
    observing({
      mood: 'eventually',
      watches,
      init: () => ({ dueUs: Infinity }),
      observe(ghost: { dueUs: number }, { kind, atUs }: { kind: string; atUs: number }) {
        ghost.dueUs = kind === watches[0] ? atUs + us : Infinity;
      },
      deadlineUs: ({ dueUs }: { dueUs: number }) => dueUs,
    });

  it.each<[string, HoldsOptions]>([
    ['neither true nor false', observing({ observe() {} })],
    [
      'neither true nor false',
      observing({ observe: (_: unknown, { atMs }: { atMs: number }) => (atMs > 9_000 ? true : null) }),
    ],
    [
      'passed',
      observing({ observe: (_: unknown, { atMs }: { atMs: number }) => (atMs > 9_000 ? false : null) }),
    ],
    ["claim never('sessionExpired')", observing({ watches: ['sessionExpired'], observe: () => false })],
    ['passed', observing({ mood: 'sometimes', observe: () => true })],
    ['was not reached', observing({ mood: 'sometimes', observe: () => false })],
    ['never became due', due(['pause', 'leaderEstablished'], 1)],
    ['violated at 12.000 s', due(['kill', 'truncated'], 10_000_000)],
    ['passed', due(['kill', 'leaderEstablished'], 10_000_000)],
    ['has its own, from init', { ...observing({ observe: () => true }), memory: {} }],
    [
      'only returned undefined',
      { always: ({ answered, atMs }) => atMs < 3_000 || answered.find(({ path }) => path === '/none') },
    ],
    ['could never fail', { always: ({ answered }) => answered.filter(({ data }) => data === 'none') }],
    ['could never fail', { always: ({ servers }) => new Set(servers.map(({ mode }) => mode)) }],
    ['passed', { always: ({ servers }) => /o|lead/.exec(servers[0]?.mode ?? '') }],
  ])('%s: %#', (text, options) => {
    expect(textOf(options)).toContain(text);
  });

  it('one that reads the time sees the last moment before a change', () => {
    const gapsBelow = (ms: number): HoldsOptions => ({
      always({ servers, atMs, memory }) {
        if (servers.some(({ mode }) => mode === 'leader')) memory['led'] = atMs;
        return atMs - Number(memory['led'] ?? 0) < ms;
      },
    });
    const late = storyOf([{ at: '1950ms', kill: 'leader' }]);
    expect(textOf(gapsBelow(400), late)).toBe('passed');
    expect(textOf(gapsBelow(300), late)).toContain('violated');
  });
});
