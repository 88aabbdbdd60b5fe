/**
 * A check that cannot fail checks nothing. Here the commands of package.json, with the configuration files of
 * this repository, run over a small tree in a temporary folder: once as it should be (all must pass), and once
 * with one file planted for each thing that is forbidden (each must be named).
 */
import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

const repository = resolve(import.meta.dirname, '../..');
const configuration = [
  'package.json',
  'tsconfig.json',
  'tsconfig.base.json',
  'tsconfig.build.json',
  'tsconfig.tools.json',
  'vitest.config.ts',
  'test/support/coverageOfBuilt.ts',
  'test/support/cpuTime.ts',
  'test/support/figures.ts',
  'test/support/levels.ts',
  'test/support/longestFirst.ts',
  'test/support/seconds.json',
  '.oxlintrc.json',
  'biome.json',
  'knip.json',
  '.gitignore',
  'sim/tsconfig.json',
  'model/tsconfig.json',
  'scenarios/tsconfig.json',
  'clients/tsconfig.json',
  'search/tsconfig.json',
  'apps/tsconfig.json',
  'api/tsconfig.json',
  'cli/tsconfig.json',
  'bench/tsconfig.json',
  'viz/tsconfig.json',
  'viz/tsconfig.worker.json',
  'cli/vite.config.ts',
  'viz/oneFile.config.ts',
  'viz/vite.config.ts',
  'test/tsconfig.json',
  'tools/tsconfig.json',
  'site/tsconfig.json',
  'tools/check/importRules.ts',
  'tools/check/lintRules.mjs',
  'tools/check/sharedCode.ts',
  'tools/build/asData.ts',
  'tools/build/withoutKeys.ts',
  'tools/build/build.mjs',
  'tools/build/finishBuild.mjs',
  'tools/build/generate.mjs',
  'tools/build/ignoreUnreached.mjs',
  'tools/build/stories.mjs',
];

/** A tree that breaks no rule: something in each folder, used by the next. */
const innocent: Readonly<Record<string, string>> = {
  'sim/double.ts': 'export const double = (n: number): number => 2 * n;\nexport const mask = 2n ** 64n;\n',
  'sim/index.ts': "export { double, mask } from './double.ts';\n",
  'model/index.ts': "import { double } from '../sim/index.ts';\n\nexport const four = double(2);\n",
  'scenarios/four.ts': "export { four } from '../model/index.ts';\n",
  'clients/host/four.ts': "export { four } from '../../model/index.ts';\n",
  'search/four.ts': "export { four } from '../scenarios/four.ts';\n",
  'apps/serve/eight.ts':
    "import { four } from '../../clients/host/four.ts';\n\nexport const eight = 2 * four;\n",
  'api/runs.ts':
    "export { eight } from '../apps/serve/eight.ts';\nexport { four } from '../search/four.ts';\n",
  'api/index.ts': "export { eight } from './runs.ts';\n",
  'api/sim.ts': "export { mask } from '../sim/index.ts';\n",
  'cli/main.ts': "import { four } from '../api/runs.ts';\n\nconsole.log(four, Date.now());\n",
  'bench/main.ts': "import { four } from '../model/index.ts';\n\nconsole.log(four, performance.now());\n",
  'site/build.ts': "import { four } from '../api/runs.ts';\n\nconsole.log(four);\n",
  'viz/index.html': '<!doctype html><script type="module" src="./app/main.tsx"></script>\n',
  'viz/app/main.tsx':
    "const worker = new Worker(new URL('../worker/worker.ts', import.meta.url), { type: 'module' });\n" +
    "worker.postMessage('start');\n",
  'test/support/withoutBrowser.ts':
    'export const runnable = <Files>(files: Files): Promise<Files> => Promise.resolve(files);\n',
  // The build of the page writes the article with these.
  'scenarios/text/language.ts': "export const languages = ['en'];\n",
  'scenarios/story/link/pageFile.ts': 'export const articleFile = (language: string): string => language;\n',
  'viz/learn/article/html.ts':
    'export const articleHtml = (language: string, parts: object): string => language + JSON.stringify(parts);\n',
  'viz/worker/firstRun.ts': 'export const firstRun = 4;\n',
  'viz/worker/worker.ts':
    "import { four } from '../../api/runs.ts';\nimport { firstRun } from './firstRun.ts';\n\nself.onmessage = () => {\n  self.postMessage(four + firstRun);\n};\n",
  'test/four.test.ts':
    "import { expect, it } from 'vitest';\nimport { four } from '../model/index.ts';\n\n" +
    "it('is four', () => {\n  expect(four).toBe(4);\n});\n",
};

/** What is planted: the check that must go red, the file, and what must stand beside its name. */
type Check = 'types' | 'lint' | 'format' | 'imports' | 'unused';
const planted: readonly (readonly [Check, path: string, text: string, because: string])[] = [
  ['types', 'sim/plantedType.ts', "export const n: number = 'one';\n", 'TS2322'],
  ['types', 'model/plantedType.ts', "export const n: number = 'one';\n", 'TS2322'],
  ['types', 'cli/plantedType.ts', "export const n: number = 'one';\n", 'TS2322'],
  ['types', 'viz/plantedType.ts', 'export const p = process.pid;\n', "'process'"],
  ['types', 'sim/plantedHost.ts', 'export const d = document.title;\n', "'document'"],
  ['types', 'test/plantedType.ts', "export const n: number = 'one';\n", 'TS2322'],
  ['types', 'tools/plantedType.ts', "export const n: number = 'one';\n", 'TS2322'],
  ['types', 'bench/plantedType.ts', "export const n: number = 'one';\n", 'TS2322'],

  ['imports', 'sim/plantedUp.ts', "export { four } from '../model/index.ts';\n", 'sim imports only'],
  ['imports', 'model/plantedUp.ts', "export { four } from '../scenarios/four.ts';\n", 'model imports only'],
  ...['sim', 'model', 'scenarios', 'clients', 'search'].map(
    (core) =>
      [
        'imports',
        `${core}/plantedApp.ts`,
        "export * from '../apps/serve/eight.ts';\n",
        `${core} imports only`,
      ] as const,
  ),
  ['imports', 'apps/serve/planted.ts', "export * from '../../api/runs.ts';\n", 'apps imports only'],
  ['imports', 'cli/output/planted.ts', "export * from '../../api/index.ts';\n", 'a list of public names'],
  ['imports', 'apps/misc/planted.ts', "export * from '../serve/eight.ts';\n", 'is a layer'],
  ['imports', 'cli/plantedAcross.ts', "export * from '../viz/app/main.tsx';\n", 'cli imports only'],
  ['imports', 'viz/plantedAcross.ts', "export * from '../cli/main.ts';\n", 'viz imports only'],
  ['imports', 'tools/plantedTest.ts', "export * from '../test/four.test.ts';\n", 'tools imports only'],
  ['imports', 'bench/plantedTest.ts', "export * from '../test/four.test.ts';\n", 'bench imports only'],
  ['imports', 'scenarios/text/planted.ts', "export * from '../run/planted.ts';\n", 'lower layers'],
  [
    'imports',
    'scenarios/run/planted.ts',
    "export * from '../../clients/session/planted.ts';\n",
    'client code',
  ],
  ['imports', 'clients/session/planted.ts', "export * from '../program/planted.ts';\n", 'lower layers'],
  [
    'imports',
    'clients/program/planted.ts',
    "export * from '../../search/four.ts';\n",
    'clients imports only',
  ],
  ['imports', 'cli/files/planted.ts', "export * from '../commands/a/planted.ts';\n", 'lower layers'],
  ['imports', 'cli/commands/a/planted.ts', "export * from '../b/planted.ts';\n", 'no other command'],
  ['imports', 'cli/commands/b/planted.ts', "export * from '../../misc/planted.ts';\n", 'lower layers'],
  ['imports', 'cli/misc/planted.ts', "export * from '../../model/index.ts';\n", 'is a layer'],
  [
    'imports',
    'model/znodes/planted.ts',
    "export * from '../misc/planted.ts';\nexport * from '../protocol/planted.ts';\n",
    'lower layers',
  ],
  ['imports', 'model/protocol/planted.ts', "export * from '../index.ts';\n", 'lower layers'],
  ['imports', 'model/misc/planted.ts', "export * from '../index.ts';\n", 'is a layer'],
  ['imports', 'model/plantedShared.ts', "export * from './znodes/planted.ts';\n", 'import no layer'],
  ['imports', 'sim/plantedCycle.ts', "import './plantedCycleBack.ts';\n", 'no cycles'],
  ['imports', 'sim/plantedOriginal.ts', "import './zh-CN/plantedOriginal.ts';\n", 'no cycles of code'],
  ['imports', 'sim/zh-CN/plantedOriginal.ts', "import '../plantedOriginal.ts';\n", 'no cycles of code'],
  ['imports', 'sim/plantedCycleBack.ts', "import './plantedCycle.ts';\n", 'no cycles'],
  [
    'imports',
    'sim/plantedTypes.ts',
    "import type { Back } from './plantedTypesBack.ts';\n\nexport type There = Back | 1;\n",
    'no cycles',
  ],
  [
    'imports',
    'sim/plantedTypesBack.ts',
    "import type { There } from './plantedTypes.ts';\n\nexport type Back = There[];\n",
    'no cycles',
  ],
  [
    'imports',
    'model/properties/reference/planted.ts',
    "export { four } from '../../index.ts';\n",
    'only types and sim/data',
  ],
  ['imports', 'model/configuration/quorum.ts', "export * from '../index.ts';\n", 'lower layers'],
  [
    'imports',
    'model/properties/planted.ts',
    "export * from '../configuration/quorum.ts';\n",
    'no deciding code',
  ],
  ['imports', 'cli/plantedYaml.ts', "export { parse } from 'yaml';\n", 'imports yaml'],
  ['imports', 'model/plantedNode.ts', "export { readFileSync } from 'node:fs';\n", 'no node module'],

  ['lint', 'sim/plantedDate.ts', 'export const now = (): number => Date.now();\n', 'no-restricted-globals'],
  [
    'lint',
    'model/plantedRandom.ts',
    'export const draw = (): number => Math.random();\n',
    'no-restricted-properties',
  ],
  [
    'lint',
    'sim/plantedLog.ts',
    'export const log = (n: number): number => Math.log(n);\n',
    'no-restricted-properties',
  ],
  [
    'lint',
    'sim/plantedPow.ts',
    'export const pow = (n: number): number => Math.pow(n, 2);\n',
    'no-restricted-properties',
  ],
  ['lint', 'sim/plantedPower.ts', 'export const pow = (n: number): number => n ** 2;\n', 'no-power'],
  ['lint', 'sim/plantedTimer.ts', 'setTimeout(() => 1, 1);\n', 'no-restricted-globals'],
  ['lint', 'model/plantedMicrotask.ts', 'queueMicrotask(() => 1);\n', 'no-restricted-globals'],
  ['lint', 'model/plantedPerformance.ts', 'export const at = performance.now();\n', 'no-restricted-globals'],
  ['lint', 'scenarios/plantedProcess.ts', 'export const id = process.pid;\n', 'no-restricted-globals'],
  ['lint', 'search/plantedConsole.ts', "console.log('hello');\n", 'no-restricted-globals'],
  ['lint', 'apps/serve/plantedIntl.ts', 'export const c = new Intl.Collator();\n', 'no-restricted-globals'],
  [
    'lint',
    'model/plantedLocale.ts',
    "export const c = 'a'.localeCompare('b');\n",
    'no-restricted-properties',
  ],
  ['lint', 'model/plantedAsync.ts', 'export async function f(): Promise<void> {}\n', 'no-async-await'],
  ['lint', 'cli/plantedFloating.ts', 'Promise.resolve(1);\n', 'no-floating-promises'],
  ['lint', 'cli/plantedAny.ts', 'export const n = JSON.parse("1") as any;\n', 'no-explicit-any'],
  ['lint', 'cli/plantedNonNull.ts', 'export const n = [1][0]!;\n', 'no-non-null-assertion'],
  ['lint', 'tools/plantedDefault.ts', 'export default 1;\n', 'no-default-export'],
  ['lint', 'viz/plantedDefault.ts', 'export default 1;\n', 'no-default-export'],
  ['lint', 'bench/plantedSort.ts', 'export const s = [2, 10].sort();\n', 'require-array-sort-compare'],
  ['lint', 'viz/plantedLong.ts', 'export {};\n'.repeat(401), 'max-lines'],
  [
    'lint',
    'test/plantedOnly.test.ts',
    "import { it } from 'vitest';\n\nit.only('x', () => {});\n",
    'no-focused-tests',
  ],

  ['format', 'sim/plantedFormat.ts', 'export const  spaced = "twice"\n', ''],
  ['unused', 'model/plantedDead.ts', 'export const dead = 1;\n', ''],
];
const checks: readonly Check[] = ['types', 'lint', 'format', 'imports', 'unused'];

interface Outcome {
  readonly failed: boolean;
  readonly output: string;
}

const folder = mkdtempSync(join(tmpdir(), 'zablab-checks-'));
const outcomes = new Map<string, Outcome>();

beforeAll(async () => {
  await Promise.all(
    (['innocent', 'planted'] as const).map(async (name) => {
      const root = join(folder, name);
      for (const file of configuration) cpSync(join(repository, file), join(root, file));
      symlinkSync(join(repository, 'node_modules'), join(root, 'node_modules'), 'junction');
      write(root, Object.entries(innocent));
      if (name === 'planted')
        write(
          root,
          planted.map(([, path, text]) => [path, text] as const),
        );
      for (const check of checks) outcomes.set(`${name} ${check}`, await run(check, root));
    }),
  );
});

afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

describe.each(checks)('npm run check:%s', (check) => {
  it('passes where nothing is wrong', () => {
    const { failed, output } = outcomeOf('innocent', check);
    expect(failed, output).toBe(false);
  });

  it.each(planted.filter(([by]) => by === check))('is red: %s %s', (_check, path, _text, because) => {
    const { failed, output } = outcomeOf('planted', check);
    expect(failed).toBe(true);
    const named = output
      .split('\n')
      .some((line) => line.replaceAll('\\', '/').includes(path) && line.includes(because));
    expect(named, `${path} (${because}) is not named in\n${output}`).toBe(true);
  });

  it('does not blame the innocent', () => {
    const { output } = outcomeOf('planted', check);
    expect(output).not.toContain('sim/double.ts');
  });
});

function write(root: string, files: readonly (readonly [path: string, text: string])[]): void {
  for (const [path, text] of files) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
}

function outcomeOf(tree: 'innocent' | 'planted', check: Check): Outcome {
  const outcome = outcomes.get(`${tree} ${check}`);
  if (outcome === undefined) throw new Error(`${check} has not run on the ${tree} tree`);
  return outcome;
}

/** Runs the command exactly as package.json has it, but reporting plainly and in full. */
async function run(check: Check, cwd: string): Promise<Outcome> {
  const { scripts } = JSON.parse(readFileSync(join(repository, 'package.json'), 'utf8')) as {
    readonly scripts: Readonly<Record<string, string>>;
  };
  const more = {
    types: ' --pretty false',
    lint: ' --format=unix --quiet',
    format: ' --colors=off',
    imports: '',
    unused: ' --include files,exports,types --no-config-hints', // the small tree does not use every dependency
  };
  const script = `${scripts[`check:${check}`] ?? 'exit 99'}${more[check]}`;
  const path = [join(repository, 'node_modules/.bin'), process.env['PATH'] ?? ''].join(delimiter);
  const child = spawn(script, { cwd, shell: true, env: { ...process.env, PATH: path } });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += String(text)));
  const code = await new Promise<number | null>((done) => child.on('close', done));
  return { failed: code !== 0, output };
}
