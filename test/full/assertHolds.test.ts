/** A test of a user passes only with evidence, and says why if it does not. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import * as fc from 'fast-check';
import { afterAll, assert, describe, expect, it } from 'vitest';
import {
  always,
  assertHolds,
  asserting,
  type Claim,
  type EnsembleView,
  type HoldsOptions,
  never,
} from '../../cli/entries/test.ts';
import { requireInvariant } from '../../cli/entries/invariants/invariant.ts';
import type { InvariantOptions } from '../../cli/entries/invariants/options.ts';
import {
  applySettings,
  Exploration,
  fuzzCase,
  playStory,
  readIntervention,
  readStory,
  replayCapsule,
  resolveScenario,
  runScenario,
  shrinkStory,
  withInterventions,
  writeIntervention,
  writeStory,
} from '../../api/index.ts';
import { anyFaultPlan, anyStory, breachOf } from '../../api/fastCheck.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
import { checked } from '../support/checked.ts';

const place = folderWith({});
afterAll(() => place.remove());
const folder = place.path;

const start = { at: '0s', start: 'all' };
const create = { at: '1s', create: { path: '/a', data: 'x' } };
const story = { zablab: 3, ensemble: { servers: 1 }, steps: [start, create], until: '3s' };
const withSteps = (...steps: readonly object[]) => ({ ...story, steps: steps as typeof story.steps });

function textOf(one: Parameters<typeof assertHolds>[0], options: HoldsOptions = {}): string {
  try {
    assertHolds(one, { folder, ...options });
    return 'passed';
  } catch (error) {
    return (error as Error).message;
  }
}

const hasAll = always(
  ({ servers, answered }) =>
    answered.every((write) => servers.every((server) => server.zxid < write.zxid || server.has(write))) &&
    answered.every((write) =>
      servers.some((server) => /down|looking/.test(server.mode) || server.has(write)),
    ),
);

describe('assertHolds', () => {
  const down = withSteps(start, { at: '1s', kill: 1, for: '1500ms' });
  const whileDown = always(({ atMs, servers }) => atMs !== 2_000 || servers[0]?.read('/a') === null);
  const unchecked = (test: (ensemble: EnsembleView) => unknown): Claim => always(test as never);

  it.each<[string, typeof story, Claim]>([
    ['passed', story, hasAll],
    ['passed', story, always(({ atMs, servers }) => atMs < 3_000 || servers[0]?.read('/a') === 'x')],
    ['passed', withSteps(start, { at: '900ms', kill: 1, optional: true }, create), hasAll],
    ['passed', withSteps(start, create, { at: '9s', kill: 1, optional: true }), hasAll],
    ['no write had been answered', withSteps(start), hasAll],
    ['each server that it looked at was down', down, whileDown],
    ['it never read a value', story, always(() => true)],
    ['it never read a value', story, always(({ atMs, answered }) => atMs < 9_000 || answered.length > 0)],
    ['was refused with NONODE', withSteps(start, { at: '1s', set: { path: '/b', data: '' } }), hasAll],
    [
      'expected true or false, found "it is lost"',
      story,
      unchecked(({ atMs }) => atMs < 2_000 || 'it is lost'),
    ],
    ['expected true or false', story, unchecked(({ atMs }) => atMs < 2_000 || new Error('it is lost'))],
    [
      'expected true or false',
      story,
      unchecked(({ servers }) => servers.filter(({ mode }) => mode !== 'down')),
    ],
    ['read: expected', story, always(({ servers }) => servers[0]?.read('a') === null)],
    [
      'did you mean "mode"',
      story,
      always(({ servers }) => Reflect.get(servers[0] ?? {}, 'mdoe') !== 'leader'),
    ],
  ])('%s: %#', (text, one, claim) => {
    expect(textOf(one, { claim })).toContain(text);
  });

  it('judges expectations and built-in properties, except those in `breaks`', () => {
    expect(textOf({ ...story, expect: [{ epoch: { 1: 7 } }] })).toMatch(/^✗ violated at 3.000 s .*not met/);
    expect(breachOf({ ...story, expect: [{ epoch: { 1: 7 } }] })?.message).toContain('not met');
    const buggy = { ...story, ensemble: { servers: 3, variants: ['ack-before-sync'] } };
    expect(textOf(buggy, { claim: hasAll })).toContain('the built-in property "proposals are synced');
    const breaks = runScenario(resolveScenario(buggy)).properties.flatMap(({ name, mood, held }) =>
      held || mood === 'sometimes' ? [] : name,
    );
    expect(textOf({ ...buggy, breaks }, { claim: hasAll })).toBe('passed');
  });

  it('gives each run its own memory, in which a server stays as it was', () => {
    const memory: Record<string, unknown> = { calls: [] };
    const claim = always(
      asserting(({ servers: [server], memory: own }) => {
        const first = (own['first'] ??= server) as typeof server;
        if (server?.exists('/a') === true && first?.exists('/a') === false) throw new Error('it has changed');
      }),
    );
    expect(textOf(story, { claim, memory })).toContain('it has changed');
    expect(memory).toEqual({ calls: [] });
  });

  it('reports what a claim about an event remembers and throws, also under the name of a built-in property', () => {
    const named = (claim: Claim) => textOf(story, { claim, name: 'total order' });
    expect(named(always('applied', () => true))).toBe('passed');
    expect(named(never('applied'))).toContain('(seed 1): total order (always)');
    expect(named(never('applied', (_, { memory }) => (memory['seen'] = [1, 2]).length > 0))).toContain(
      '"seen":[1,2]',
    );
    expect(named(always('applied', () => expect.fail('because')))).toMatch(/because\n.*zablab view/s);
  });

  it('saves only the story that fast-check reports, also if each error is read', async () => {
    const options = { folder: join(folder, 'drawn'), claim: always(({ atMs }) => atMs < 1) };
    const holds = fc.property(anyFaultPlan({ ids: [1], faultsMax: 2 }), (faults) => {
      try {
        assertHolds(withSteps(start, ...faults), options);
      } catch (error) {
        throw new Error(String(error), { cause: error });
      }
    });
    const { errorInstance } = await checked(holds, { seed: 1 });
    expect(String((errorInstance as Error).cause)).toContain('#run=');
    expect(readdirSync(options.folder)).toHaveLength(1);
  });

  it('lets fast-check skip a story without a verdict, but not all of them', async () => {
    const idle = { ...withSteps(start), until: '10ms' };
    const some = fc.property(fc.constantFrom(story, idle), (one) => assertHolds(one, { claim: hasAll }));
    expect(await checked(some, { seed: 1, numRuns: 4 })).toMatchObject({ failed: false, numRuns: 4 });
    const all = await checked(fc.property(fc.constant(idle), (one) => assertHolds(one, { claim: hasAll })));
    expect(String(all.errorInstance)).toContain('No verdict');
  });

  it('fails a property at a request that is refused without a fault, but shrinks no violation to one', async () => {
    const child = { at: '2s', create: { path: '/a/b' } };
    const errorOf = async (stories: fc.Arbitrary<typeof story>, options: HoldsOptions = {}) =>
      String(
        (
          await checked(
            fc.property(stories, (one) => assertHolds(one, { folder, ...options })),
            { seed: 1, numRuns: 8 },
          )
        ).errorInstance,
      );
    const among = (...steps: readonly object[]) => fc.constantFrom(story, withSteps(start, ...steps));
    expect(await errorOf(among(child))).toContain('was refused with NONODE');
    expect(await errorOf(among({ ...child, optional: true }))).toBe('null');
    expect(await errorOf(among({ at: '500ms', restart: 1 }, child))).toBe('null');
    const [whole, shorter] = [withSteps(start, create, child), withSteps(start, child)];
    const shrinking = fc.nat().map((number) => (number > 3 ? whole : shorter));
    const claim = always(({ servers }) => servers[0]?.exists('/a/b') === false);
    expect(await errorOf(shrinking, { claim })).toContain('violated at 2.0');
  });

  it('"no answered write is lost" is violated if all servers have lost it', () => {
    const lost = [
      { at: '2s', kill: 'all' },
      { at: '2100ms', loseDisk: 'all' },
      { at: '2200ms', start: 'all' },
    ];
    const three = { ...withSteps(start, create, ...lost), ensemble: { servers: 3 }, until: '4s' };
    expect(textOf(three, { claim: hasAll, name: 'kept' })).toMatch(/has\(1\.2 create \/a "x"\) false/);
    const alone = {
      ...withSteps(start, create, { at: '2s', powerOff: 1, for: '100ms' }),
      ensemble: { servers: 1, standalone: true },
    };
    expect(textOf(alone, { claim: hasAll })).toBe('passed');
  });

  it('has no verdict if no server ever has one of the paths that it reads', () => {
    const reading = (...paths: readonly string[]) =>
      textOf(story, {
        claim: always(({ servers }) => paths.every((path) => servers[0]?.read(path) !== 'y')),
      });
    expect(reading('/aa', '/b')).toMatch(/^No verdict[^]*\/aa/);
    expect(reading('/aa', '/zookeeper')).toBe('passed');
  });

  it('names a capsule in any script, within the limit of file systems', () => {
    const claim = always(({ atMs }) => atMs < 1);
    expect(textOf(story, { claim, name: '../没有 写入' })).toContain(join(folder, '没有-写入.zsim'));
    expect(textOf(story, { claim, name: '长'.repeat(100) })).toContain(
      join(folder, `${'长'.repeat(66)}.zsim`),
    );
  });
});

describe('slips in an invariant', () => {
  const check = ({ epoch }: EnsembleView['servers'][number]): void => assert.isAtLeast(epoch, 0);
  const UNDEFINED = 'is a return missing?';
  /** As a user without a linter writes them. */
  const written = (source: string) =>
    (runInThisContext(`(assert, check, asserting) => ${source}`) as (...helpers: unknown[]) => () => boolean)(
      assert,
      check,
      asserting,
    );

  it.each([
    [UNDEFINED, "({ servers }) => servers.find((s) => s.mode === 'observer')"],
    [UNDEFINED, "({ servers }) => { servers.every((s) => s.read('/a') === null); }"],
    [UNDEFINED, "function always({ servers }) { for (const s of servers) s.exists('/b'); }"],
    [UNDEFINED, '(view) => view.answered.forEach(w => view.servers[0].has(w))'],
    [
      UNDEFINED,
      "({ servers }) => { console.assert(servers.every((s) => String(s.mode).startsWith('l')) || true); }",
    ],
    [
      UNDEFINED,
      '({ servers }) => { const all = new Set(servers.map((s) => s.epoch)); all.size === 1; /* return */ }',
    ],
    [UNDEFINED, '({ servers }) => (servers[0].epoch > 9 ? 0 : undefined)'],
    [UNDEFINED, "({ servers }) => servers.find((s) => s.exists('/a'))?.read('/a')"],
    ['passed', 'asserting(({ servers }) => { [assert].forEach((a) => a.exists(servers[0].mode)); })'],
    [
      'every: expected a function that is not async',
      "({ servers }) => servers.every(async (s) => s.exists('/b'))",
    ],
    [
      'not async',
      "asserting(({ servers }) => servers.filter((s) => s.epoch > 0).forEach(async (s) => assert.ok(s.exists('/b'))))",
    ],
    ['not async', '({ answered }) => answered.every((w) => Promise.resolve(w.zxid < 0))'],
    ['passed', "({ answered }) => answered.reverse().pop()?.data !== 'y'"],
    [
      'passed',
      'asserting(({ servers }) => assert.deepEqual(structuredClone(servers).map((s) => s.id), servers.map((s) => s.id)))',
    ],
    [UNDEFINED, '() => {}'],
    ['unknown field "value"', "({ answered }) => answered.every((w) => w.value !== 'x')"],
    ['did you mean "path"', "({ answered }) => answered.every((w) => w.pth !== '/a')"],
    ['passed', 'asserting(({ servers }) => servers.forEach(check))'],
    ['passed', 'asserting(({ servers }) => { servers.forEach((s) => assert.exists(s.mode)); })'],
    [UNDEFINED, '({ servers }) => { if (servers[0].epoch > 9) return false; }'],
    [
      'passed',
      'asserting(({ answered }) => answered.forEach((w) => assert.deepEqual(w, structuredClone(w))))',
    ],
    ['read("/a") "x"', "({ servers }) => servers.every(({ read }) => read('/a') === null)"],
    ['violated at 0.', "({ servers }) => ({ ...servers[0] }).mode !== 'leader'"],
    ['violated at 0.', "({ servers }) => !JSON.stringify(servers).includes('leader')"],
  ])('%s: %s', (text, source) => {
    expect(textOf(story, { claim: always(written(source)) })).toContain(text);
  });

  it('in its arguments', () => {
    expect(textOf(story, { claim: undefined as never })).toContain('claim: expected');
    expect(() => void Reflect.apply(assertHolds, null, [story, {}, { claim: hasAll }])).toThrow(
      'two arguments',
    );
    const holding = (one: object) => textOf(story, { claim: hasAll, memory: { all: new Map([[1, one]]) } });
    expect(
      holding(
        new (class Tally {
          count = 0;
        })(),
      ),
    ).toContain('an instance of Tally');
    expect(holding([new Set([1]), new Date(0), Object.create(null)])).toBe('passed');
    expect(textOf(withSteps(start, { at: '1s', kill: 2, optional: true }))).toContain('anyFaultPlan({ ids');
    expect(textOf(withSteps(start, { at: '1s', kill: 2 }))).not.toContain('anyFaultPlan');
    const split = withSteps(start, { at: '1s', partition: [[1], [2, 3]], optional: true });
    expect(textOf({ ...split, ensemble: { servers: 5 } })).toContain(
      'anyFaultPlan({ ids: [1, 2, 3, 4, 5] })',
    );
    expect(textOf(story, { folder: join(import.meta.filename, 'a') })).toMatch(/: folder .*found a file/);
  });

  it('in the field of an event', () => {
    const observing = (test: (event: { data: object }) => boolean) =>
      textOf(story, { claim: always('leaderEstablished', test) });
    expect(observing(({ data }) => Reflect.get(data, 'epok') !== 1)).toContain('unknown field "epok"');
    expect(observing(({ data }) => Reflect.get(data, 'epoch') === 1)).toBe('passed');
  });

  it.each<[string, InvariantOptions]>([
    [
      'before any server has served',
      { story, claim: always(({ servers }) => servers[0]?.read('/a') === 'x') },
    ],
    ['digits', { story, claim: always(({ atMs }) => atMs < 2_000 || atMs.toFixed(-1) === '') }],
    [
      'the test itself is wrong',
      { program: async (client) => (await (await client.connect()).create('/a')).repeat(-1) },
    ],
  ])('a canary fails: %s', async (text, options) => {
    const canary = { ...options, folder, runs: 2, violated: true };
    await expect(requireInvariant('canary', canary, import.meta.filename)).rejects.toThrow(text);
  });

  it('a module with named exports is checked, and `run` names the commands for it', async () => {
    const module = `import { always } from 'zablab/test';
export const story = ${JSON.stringify(story)};
export const claim = always(({ servers }) => servers[0].read('/a') === null);`;
    const modules = folderWith({ 'named.mjs': module, 'typo.mjs': module.replace('read', 'raed') });
    const checked = await zablab(['check', '.', '--no-built-in'], { directory: modules.path });
    const run = await zablab(['run', 'named.mjs'], { directory: modules.path });
    const typo = await zablab(['check', 'typo.mjs', '--no-built-in'], { directory: modules.path });
    modules.remove();
    expect(typo.err).toContain('did you mean "read"');
    expect(checked.out).toMatch(/named\.mjs +claim: violated in run 1/);
    expect(run.code).toBe(2);
    expect(run.err).toContain('"zablab check named.mjs" or "zablab fuzz named.mjs"');
  });
});

it('the capsule of an invariant is explained up to its violation, and `run` names it', async () => {
  const restarts = { every: '1s', from: '2500ms', times: 5, restart: 1 };
  const claim = always(({ atMs, servers }) => atMs < 2_000 || servers[0]?.read('/a') === null);
  textOf({ ...withSteps(start, create, restarts), until: '9s' }, { claim, name: 'gone' });
  const here = { directory: folder };
  const { out } = await zablab(['explain', 'gone.zsim'], here);
  expect(out).toMatch(
    /\nservers +1: mode leader, read\("\/a"\) "x"\n[^]*2\.000 s {2}This violates "gone"\n\n(?: .*\n)+\nview /,
  );
  expect(out).not.toMatch(/restarts|loop/);
  const run = await zablab(['run', 'gone.zsim'], here);
  expect(run).toMatchObject({ code: 1, out: expect.stringContaining('as recorded: gone') as string });
  const other = await zablab(['run', 'gone.zsim', '--seed', '2'], here);
  expect(other).toMatchObject({ code: 3, out: expect.stringContaining('"gone" was not checked') as string });
});

it.each<[string, (wrong: never) => unknown, unknown]>([
  ['anyStory: unknown option "variant": did you mean "variants"?', anyStory, { variant: [] }],
  ['anyStory: servers: expected [min, max]', anyStory, { servers: 3 }],
  ['found [5, 3]', anyStory, { servers: [5, 3] }],
  ['"no-trunk" is not known: did you mean "no-trunc"?', anyStory, { variants: ['no-trunk'] }],
  ['anyFaultPlan: kinds: "crash" is not known', anyFaultPlan, { kinds: ['crash'] }],
  ['ring cannot be generated for 2 servers', anyFaultPlan, { ids: [1, 2], kinds: ['ring'] }],
  ['did you mean "claims"', (wrong) => breachOf(story, wrong), { clames: {} }],
  ['await assertInvariant(', (wrong) => assertHolds(story, wrong), { runs: 5 }],
  ['assertHolds: unknown option "rounds"', (wrong) => assertHolds(story, wrong), { rounds: 5 }],
  ['runScenario: scenario: expected resolveScenario(story)', runScenario, story],
  [
    'playStory: property: "total odrer"',
    (wrong) => playStory(resolveScenario(story), wrong),
    { property: 'total odrer' },
  ],
  [
    'fuzzCase: servers: expected 1 … 9, found 0',
    (wrong) => fuzzCase(wrong, '1'),
    { profile: 'all', servers: 0 },
  ],
  ['replayCapsule: capsule', (wrong) => replayCapsule(wrong), 'a.zsim'],
  ['withInterventions: interventions', (wrong) => withInterventions(story, wrong), '1s kill 1'],
  ['unknown option "faults"', (wrong) => assertHolds(anyStory(), wrong), { faults: false }],
  ['found Promise', assertHolds, Promise.resolve(story)],
  ['applySettings: settings: expected', (wrong) => applySettings(story, wrong), 'tickTime=5'],
  ['readStory: text: expected', readStory, undefined],
  ['writeStory: story: expected', writeStory, undefined],
  ['readIntervention: text: expected', readIntervention, undefined],
  ['writeIntervention: step: expected', writeIntervention, undefined],
  ['crash', (wrong) => new Exploration(story, wrong), { crash: 1 }],
  ['shrinkStory: property: "nothing"', (wrong) => shrinkStory(story, wrong), 'nothing'],
])('is refused: %s', (sentence, call, wrong) => {
  expect(() => call(wrong as never)).toThrow(sentence);
});

it('`applySettings` takes settings by their keys', () => {
  expect(applySettings(story, { tickTime: 500 }).ensemble).toEqual({ servers: 1, tickTime: 500 });
});
