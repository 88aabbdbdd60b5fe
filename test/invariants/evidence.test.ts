/** A claim passes only where it has judged something. */
import { afterAll, expect, it } from 'vitest';
import { breachOf } from '../../api/fastCheck.ts';
import { resolveScenario, runScenario } from '../../api/index.ts';
import {
  always,
  assertHolds,
  type Claim,
  type HoldsOptions,
  never,
  sometimes,
  within,
} from '../../cli/entries/test.ts';
import { folderWith, zablab } from '../cli/terminal.ts';

const place = folderWith({
  'field.mjs': "export default { story: 'one-write', always: () => true };",
  'named.mjs': "export const story = 'one-write';\nexport const always = () => true;",
});
afterAll(() => place.remove());

const start = { at: '0s', start: 'all' };
const storyOf = (steps: readonly object[]) => ({
  zablab: 3,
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

it.each<[string, Claim]>([
  ['found undefined', always('applied', (() => {}) as never)],
  ['found null', always('applied', (({ atMs }: { atMs: number }) => atMs > 9_000 || null) as never)],
  ['passed', never('applied', ({ atMs }) => atMs > 9_000)],
  ["claim never('sessionExpired')", always('sessionExpired', () => false)],
  ['passed', sometimes('applied', () => true)],
  ['was not reached', sometimes('applied', () => false)],
  ['never became due', within('1ms', 'pause', 'leaderEstablished')],
  ['violated at 12.000 s', within('10s', 'kill', 'truncated')],
  ['passed', within('10s', 'kill', 'leaderEstablished')],
  ['found []', always(({ answered }) => answered.filter(({ data }) => data === 'none') as never)],
  ['expected true or false', always(({ servers }) => new Set(servers.map(({ mode }) => mode)) as never)],
])('%s: %#', (text, claim) => {
  expect(textOf({ claim })).toContain(text);
});

it('a claim that reads the time sees the last moment before a change', () => {
  const gapsBelow = (ms: number): HoldsOptions => ({
    claim: always(({ servers, atMs, memory }) => {
      if (servers.some(({ mode }) => mode === 'leader')) memory['led'] = atMs;
      return atMs - Number(memory['led'] ?? 0) < ms;
    }),
  });
  const late = storyOf([{ at: '1950ms', kill: 'leader' }]);
  expect(textOf(gapsBelow(400), late)).toBe('passed');
  expect(textOf(gapsBelow(300), late)).toContain('violated');
});

it('`breachOf` names the claim that is violated', () => {
  const claims = { 'nothing is applied': never('applied') };
  expect(breachOf(story, { claims })?.property).toBe('nothing is applied');
  expect(breachOf(story)).toBeNull();
});

it('a claim cannot wait for an event that does not exist', () => {
  // @ts-expect-error -- the compiler knows the events, too
  expect(() => never('aplied')).toThrow('did you mean "applied"');
});

it('a condition that is not a claim is refused in a test', () => {
  expect(textOf({ always: () => true } as never)).toContain('write claim: always(…)');
  expect(() => breachOf(story, { properties: [] } as never)).toThrow('known here: claim, claims');
  expect(() => runScenario(resolveScenario(story), { properties: [] } as never)).toThrow('unknown option');
});

it.each(['field.mjs', 'named.mjs'])('and in the module %s', async (file) => {
  const { code, out, err } = await zablab(['check', file, '--no-built-in'], { directory: place.path });
  expect(out + err).toContain(
    `${file}: always: import always from 'zablab/test', and write claim: always(…)`,
  );
  expect(code).toBe(2);
});
