/** Invariants as a user meets them: the examples of the manual, the report in each runner, and the types of a plain story. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { always, anyFaultPlan, assertHolds } from '../../cli/entries/test.ts';
import { Opener } from '../browser/opener.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
import { manual } from '../docs/manual.ts';
import { consumerOf } from '../support/consumer.ts';

const project = folderWith({ 'package.json': '{ "type": "module" }' });
afterAll(() => project.remove());
mkdirSync(join(project.path, 'node_modules'));
symlinkSync(resolve('.'), join(project.path, 'node_modules/zablab'), 'junction');
for (const name of ['fast-check', 'vitest'])
  symlinkSync(resolve('node_modules', name), join(project.path, 'node_modules', name), 'junction');

function runTests(runner: 'vitest' | 'node', name: string, text: string, ...options: string[]) {
  writeFileSync(join(project.path, name), text);
  const words =
    runner === 'node'
      ? ['--test', '--test-reporter=spec']
      : [resolve('node_modules/vitest/vitest.mjs'), 'run'];
  const { status, stdout, stderr } = spawnSync(process.execPath, [...words, ...options, name], {
    cwd: project.path,
    encoding: 'utf8',
  });
  return { status, output: stdout + stderr };
}

describe('the examples of the manual', () => {
  const blocksOf = (page: string): string[] =>
    [...readFileSync(page, 'utf8').matchAll(/```[jt]s\n(.*?)```/gs)].map(([, code = '']) => code);
  const [guide, reference] = ['docs/guides/invariants.md', 'docs/reference/invariants.md'] as const;
  const isModule = (code: string): boolean => code.startsWith('// invariant.mjs');

  /** Each of these two pages continues its first example. */
  const testFileOf = (page: string): string =>
    blocksOf(page)
      .filter((code) => !isModule(code))
      .join('\n');
  const testsIn = (text: string) => text.match(/^(?:invariant|test)\(/gm)?.length;

  // `repo/tutorials.test.ts` runs those of the guide in vitest.
  it('of the reference pass in vitest, as one file', () => {
    const text = testFileOf(reference);
    const { status, output } = runTests('vitest', 'manual.test.ts', text);
    expect(output).toContain(`${testsIn(text)} passed (${testsIn(text)})`);
    expect(status).toBe(0);
  });

  it('of the guide pass in node:test, as JavaScript', () => {
    const text = testFileOf(guide).replaceAll('zablab/vitest', 'zablab/node-test');
    const { status, output } = runTests('node', 'ensemble.test.mjs', text);
    expect(output).toContain(`pass ${testsIn(text)}\n`);
    expect(status).toBe(0);
  });

  it('all compile in strict TypeScript', () => {
    const isGenerated = (page: string): boolean => page.endsWith('/api.md');
    const pages = ['README.md', ...manual].filter((page) => !isGenerated(page));
    const files = pages.flatMap((page) => {
      const all = blocksOf(page);
      const joined = page === guide || page === reference ? [testFileOf(page), ...all.filter(isModule)] : all;
      return joined.map((code, index) => [`${page.replaceAll(/\W/g, '-')}-${index}.ts`, code] as const);
    });
    expect(files.length).toBeGreaterThan(7);
    const untyped = "declare module 'node-zookeeper-client';";
    const consumer = consumerOf({ ...Object.fromEntries(files), 'untyped.d.ts': untyped }, 'node');
    consumer.remove();
    expect(consumer.mistakes).toBe('');
  });

  it('pass in `zablab fuzz`', async () => {
    writeFileSync(join(project.path, 'invariant.mjs'), blocksOf(reference).find(isModule) ?? '');
    expect(
      await zablab(['fuzz', 'invariant.mjs', '--runs', '20'], { directory: project.path }),
    ).toMatchObject({ code: 0 });
  });
});

it.each([
  ['vitest', 'vitest'],
  ['node', 'node:test'],
] as const)('a property that fails in %s prints the report, and leaves one capsule', (runner, from) => {
  const text = `import { test } from '${from}';
import * as fc from 'fast-check';
import { always, anyStory, assertHolds } from 'zablab/test';
const claim = always(({ servers }) => servers.every(({ epoch }) => epoch < 2));
const holds = (story) => assertHolds(story, { claim, name: 'one epoch', folder: '${runner}' });
test('one epoch', () => fc.assert(fc.property(anyStory({ servers: [3, 3] }), holds), { seed: 1 }));`;
  const { status, output } = runTests(runner, `${runner}.test.js`, text);
  expect(output).toMatch(/Shrunk [1-9]\d* time/);
  expect(output).toMatch(/servers +1: mode \w+, epoch \d/);
  expect(output).toContain(`zablab view ${join(runner, 'one-epoch.zsim')}`);
  expect(output).toContain('/#run=');
  expect(readdirSync(join(project.path, runner))).toEqual(['one-epoch.zsim']);
  expect(status).toBe(1);
});

it('a mistake in a claim is a sentence', () => {
  const text = `import { always } from 'zablab/test';
always('aplied', () => true);`;
  expect(runTests('node', 'own.test.js', text).output).toContain('did you mean "applied"');
});

it('so is an error that no function of the bundle catches', () => {
  const text = `import { invariant } from 'zablab/node-test';
invariant({ story: 'one-write' });`;
  expect(runTests('node', 'uncaught.test.js', text).output).toContain('invariant: name: expected');
});

const start = { at: '0s', start: 'all' };

it('no answered write is lost, whatever is overwritten, deleted or cut off', async () => {
  const steps = [
    start,
    { at: '1s', create: { path: '/a', data: 'é' } },
    { at: '1500ms', set: { path: '/a', data: '2' } },
    { at: '2s', create: { path: '/e', ephemeral: true, sequential: true, by: 2 } },
    { at: '2500ms', multi: { parts: [{ create: { path: '/m' } }, { set: { path: '/m', data: '2' } }] } },
    { at: '3s', delete: { path: '/a' } },
    { at: '3500ms', closeSession: { by: 2 } },
    { at: '4s', write: { path: '/a', value: 'ü', client: 3 } },
  ];
  const claim = always(
    ({ servers, answered }) =>
      answered.every((write) => servers.every((server) => server.zxid < write.zxid || server.has(write))) &&
      answered.every((write) =>
        servers.some((server) => /down|looking/.test(server.mode) || server.has(write)),
      ),
  );
  const story = { zablab: 3, ensemble: { servers: 3, tickTime: 500 }, until: '8s' };
  const holds = fc.property(anyFaultPlan({ busyMs: 6_000 }), (faults) =>
    assertHolds({ ...story, steps: [...steps, ...faults] }, { claim, folder: project.path }),
  );
  await fc.assert(holds, { numRuns: 200, seed: 1 });
});

it('the page opens at the violation of an invariant, with the values that it has read', async () => {
  const story = {
    zablab: 3,
    ensemble: { servers: 3 },
    steps: [start, { at: '1s', create: { path: '/a', data: '<b>' } }],
    until: '20s',
  };
  const claim = always(({ servers }) => servers[0]?.read('/a') === null);
  let link = '';
  try {
    assertHolds(story, { claim, name: 'no /a', folder: project.path });
  } catch (error) {
    link = /#run=\S+/.exec(String(error))?.[0] ?? '';
  }
  await (await Opener.start()).onPage(link, async (page) => {
    await page.getByRole('heading', { name: 'no /a' }).waitFor();
    expect(await page.locator('.evidence .marked th').textContent()).toBe('▶ read("/a")');
    expect(await page.locator('.evidence .marked td').first().textContent()).toContain('"<b>"');
    expect(await page.locator('#breachWhen').textContent()).toContain('1.0');
    expect(await page.locator('.causeList [aria-current]').count()).toBe(1);
  });
});

it('a story in a plain const has the type that each function takes', () => {
  const consumer = consumerOf({
    'plain.ts': `import * as z from 'zablab';
import { breachOf } from 'zablab/fast-check';
import { always, anyFaultPlan, assertHolds } from 'zablab/test';
import { invariant } from 'zablab/node-test';
const story = {
  zablab: 3,
  ensemble: { servers: 3, variants: ['no-trunc'], release: '3.9.5' },
  network: { partitions: 'drop' },
  steps: [
    { at: '0s', start: 'all' },
    { at: '1s', create: { path: '/a', ephemeral: true, through: 'leader' } },
    { at: '2s', cut: [1, 2], ways: 'one', for: '1s' },
    { then: '1s', partition: [[1], [2, 3]] },
    { when: { event: 'applied', by: 1 }, powerOff: 'leader', unsynced: 'lost' },
    { at: '3s', expect: { mode: { 1: 'follower' } } },
  ],
  expect: [{ leader: 'none' }],
};
export const all = () => [
  z.resolveScenario(story), z.writeStory(story), z.applySettings(story, []), z.withInterventions(story, []),
  z.shrinkStory(story, ''), z.capsuleOf(story, { property: '' }), z.positionAfterEvent(story, [], { us: 0, events: 0 }),
  new z.Exploration(story, 0 as never), breachOf(story), assertHolds('story.yaml'),
  anyFaultPlan().map((faults) => assertHolds({ ...story, steps: [...story.steps, ...faults] })),
  assertHolds(story, { memory: { calls: 0 }, claim: always<{ calls: number }>(({ memory }) => memory.calls++ < 9) }),
  invariant('a', { story, memory: new Set<number>(), claim: always<Set<number>>(({ memory, atMs }) => memory.add(atMs).size < 9) }),
  invariant('b', { story, claim: always('applied', ({ data }) => data.zxid > 0) }),
];
// @ts-expect-error -- it has no steps
export const wrong = () => assertHolds({ zablab: 3, ensemble: { servers: 3 } });
`,
  });
  consumer.remove();
  expect(consumer.mistakes).toBe('');
});
