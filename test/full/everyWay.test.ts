/** Each way to check, with each sabotage: none is green, and each sound twin is. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { anyFaultPlan, anyStory, assertHolds } from '../../cli/entries/test.ts';
import { resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { type Answer, folderWith, repository, zablab as typed } from '../cli/terminal.ts';
import { client } from '../search/execHost.ts';
import { isFull } from '../support/amount.ts';
import { type Sabotage, sabotages } from './sabotages.ts';
import { checked } from '../support/checked.ts';

const all = Object.entries<Sabotage>(sabotages).map(([name, sabotage], index) => ({
  name,
  index,
  ...sabotage,
}));
const twins = all.flatMap(({ index, spoilt, sound }) => [
  [`spoilt-${index}`, spoilt] as const,
  [`sound-${index}`, sound] as const,
]);

/** True of any ensemble, so that only the account can turn it red. */
const ALWAYS = '({ servers }) => servers.every(({ epoch }) => epoch < 1000)';
const testFile = (entry: string): string =>
  [
    `import { always, invariant } from 'zablab/${entry}';`,
    ...twins.map(
      ([name]) => `invariant('${name}', { story: '${name}.json', runs: 3, claim: always(${ALWAYS}) });`,
    ),
  ].join('\n');

const folder = folderWith({
  ...Object.fromEntries(twins.map(([name, story]) => [`${name}.json`, JSON.stringify(story)])),
  'vitest.test.mjs': testFile('vitest'),
  'node.mjs': testFile('node-test'),
});
afterAll(() => folder.remove());

const zablab = (...argv: string[]): Promise<Answer> =>
  typed(argv, { directory: folder.path, env: process.env });

const searches = new Map<string, Promise<Answer>>();

function search(file: string): Promise<Answer> {
  const answer =
    searches.get(file) ??
    zablab('fuzz', file, '--runs', '6', '--workers', '1', '--results', `${file}.ndjson`);
  searches.set(file, answer);
  return answer;
}

const commands: Readonly<Record<string, (file: string) => Promise<Answer>>> = {
  run: (file) => zablab('run', file),
  check: (file) => zablab('check', file, '--no-built-in'),
  'fuzz FILE': search,
  explore: (file) => zablab('explore', file, '--within', '50ms'),
  async 'report --strict'(file) {
    await search(file);
    return zablab('report', `${file}.ndjson`, '--strict', '--out', `${file}.html`);
  },
};

const textOf = ({ out, err }: Answer): string => (out + err).replaceAll(/\s+/g, ' ');

describe.each(Object.entries(commands))('%s', (_way, command) => {
  it.each(all)('$name', async ({ index, code, named }) => {
    const spoilt = await command(`spoilt-${index}.json`);
    expect([spoilt.code, textOf(spoilt)]).toEqual([code, expect.stringMatching(code === 1 ? /./ : named)]);
    const sound = await command(`sound-${index}.json`);
    expect(sound.code, textOf(sound)).toBe(0);
  });
});

describe('fuzz --exec', () => {
  const exec = (file: string) =>
    zablab('fuzz', file, '--exec', client('careful'), '--faults', 'loseRequest', '--timeout', '10s');

  // Without servers the command waits for its time limit, and is refused as one that fails without faults.
  it.each(all)('$name', async ({ index }) => {
    const spoilt = await exec(`spoilt-${index}.json`);
    expect([1, 2, 3], textOf(spoilt)).toContain(spoilt.code);
    const sound = await exec(`sound-${index}.json`);
    expect(sound.code, textOf(sound)).toBe(0);
  });
});

describe('a test runner', () => {
  beforeAll(() => {
    mkdirSync(join(folder.path, 'node_modules'));
    symlinkSync(repository, join(folder.path, 'node_modules/zablab'), 'junction');
    symlinkSync(
      join(repository, 'node_modules/vitest'),
      join(folder.path, 'node_modules/vitest'),
      'junction',
    );
  });

  it.each([
    ['vitest', [join(repository, 'node_modules/vitest/vitest.mjs'), 'run', '--reporter=tap-flat']],
    ['node:test', ['--test', '--test-reporter=tap', 'node.mjs']],
  ])('%s fails each spoilt story, and passes each twin', (_runner, argv) => {
    const { stdout } = spawnSync(process.execPath, argv, { cwd: folder.path, encoding: 'utf8' });
    const results = [...stdout.matchAll(/^(not ok|ok) \d+ - .*?((?:spoilt|sound)-\d)/gm)].map(
      ([, result, name]) => [name, result],
    );
    expect(results).toEqual(twins.map(([name]) => [name, name.startsWith('sound') ? 'ok' : 'not ok']));
    for (const { named } of all) expect(stdout.replaceAll(/(?:\s|\\n)+/g, ' ')).toMatch(named);
  });
});

describe('fast-check', () => {
  // A drawn restart would undo two of the sabotages.
  const check = (story: Scenario) =>
    checked(
      fc.property(anyFaultPlan({ ids: [1, 2], busyMs: 3_000, kinds: ['pause', 'cut'] }), (faults) =>
        assertHolds({ ...story, steps: [...story.steps, ...faults] }, { folder: folder.path }),
      ),
      { numRuns: 5, endOnFailure: true },
    );

  it.each(all)('$name', async ({ spoilt, sound }) => {
    expect((await check(spoilt)).failed).toBe(true);
    expect((await check(sound)).failed).toBe(false);
  });
});

describe('a generated story', () => {
  /** Whatever its faults are, the ensemble has a leader again before its last step. */
  const anySound = anyStory({ servers: [3, 3], busyMs: 2_000, tailMs: 1_000 }).map(
    (story): Scenario => ({
      ...story,
      bugs: 'fixed',
      steps: [...story.steps, { at: '20s', settle: 'all' }, { at: '40s', create: { path: '/last', by: 2 } }],
      until: '42s',
    }),
  );
  const adding = (step: Scenario['steps'][number]) => (story: Scenario) => ({
    ...story,
    steps: [...story.steps, step],
  });
  const spoilers: Readonly<Record<keyof typeof sabotages, (story: Scenario) => Scenario>> = {
    'no server starts': (story) => ({
      ...story,
      steps: story.steps.filter((step) => 'write' in step || 'create' in step),
    }),
    'all die': adding({ at: '41s', kill: 'all' }),
    'a trigger never fires': adding({ at: '30s', on: '2nd create under /last by 2', restart: 1 }),
    'the run ends early': (story) => ({ ...story, until: '40s' }),
    'each request is refused': (story) => ({
      ...story,
      steps: story.steps.flatMap((step) =>
        'write' in step || ('after' in step && step.after.startsWith('clientAnswered'))
          ? []
          : 'create' in step
            ? { ...step, create: { path: '/no/parent' } }
            : step,
      ),
    }),
    'a bug is on': (story) =>
      adding({ at: '41s', write: { path: '/late', value: 1 } })({
        ...story,
        ensemble: { ...story.ensemble, variants: ['ack-before-sync'] },
      }),
  };

  it('passes, and does not with any sabotage', async () => {
    const verdictOf = (story: Scenario) => runScenario(resolveScenario(story)).verdict;
    await fc.assert(
      fc.property(anySound, (story) => {
        expect(verdictOf(story)).toBe('passed');
        for (const [name, spoil] of Object.entries(spoilers))
          expect(verdictOf(spoil(story)), name).toBe(name === 'a bug is on' ? 'failed' : 'noVerdict');
      }),
      { numRuns: isFull ? 200 : 20 },
    );
  });
});
