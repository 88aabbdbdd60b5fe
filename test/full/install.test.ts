/** Follows docs/guides/install.md as it is written, outside the checkout. It installs the last commit, and needs the npm registry. */
import { execSync, spawnSync } from 'node:child_process';
import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { VERSION } from '../../scenarios/run/version.ts';
import { folderWith, repository } from '../cli/host.ts';
import { codeOf } from '../docs/codeOf.ts';
import { pagesIn } from '../docs/manual.ts';
import { expectExcerpt, followTutorial } from '../docs/tutorial.ts';
import { slowCase } from '../support/amount.ts';

const page = readFileSync('docs/guides/install.md', 'utf8')
  .replaceAll('https://git.example.org/zablab.git', pathToFileURL(repository).href)
  .replace('#COMMIT', `#${execSync('git rev-parse HEAD', { encoding: 'utf8' }).trim()}`);
const tutorials = pagesIn('tutorials');
const folder = folderWith({});
afterAll(() => folder.remove(), 300_000);

const prefix = join(folder.path, 'global');
/** That of a user: without what `npm run` adds, and with an empty folder for global packages. */
const env = {
  // Windows spells it `Path`.
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => name !== 'Path')),
  PATH: [prefix, join(prefix, 'bin'), ...(process.env['PATH'] ?? '').split(delimiter)]
    .filter((path) => !path.includes('node_modules'))
    .join(delimiter),
  npm_config_prefix: prefix,
};

function typed(lines: string, cwd: string): string {
  const script = lines.trim().replaceAll('\n', ' && ');
  const { status, stdout, stderr } = spawnSync(script, {
    cwd,
    env,
    shell: true,
    encoding: 'utf8',
  });
  expect(status, stdout + stderr).toBe(0);
  return stdout;
}

const SECTIONS = [
  'From a checkout',
  'From a tarball',
  'With pnpm',
  'For all projects',
  'From a Git URL',
  'Try it',
] as const;

it('has no block but the one in each section that is followed here', () => {
  const blocks = [...page.matchAll(/^ *```\w*\n[^]*?```/gm)];
  const headings = blocks.map(({ index }) => [...page.slice(0, index).matchAll(/^#+ (.*)/gm)].at(-1)?.[1]);
  expect(headings).toEqual(SECTIONS);
});

const follow = (heading: (typeof SECTIONS)[number], cwd: string): string =>
  typed(/```sh\n([^]*?)```/.exec(page.split(`# ${heading}\n`)[1] ?? '')?.[1] ?? 'exit 1', cwd);

function newProject(name: string): string {
  const path = join(folder.path, name);
  mkdirSync(path);
  writeFileSync(join(path, 'package.json'), '{ "private": true }');
  return path;
}

function expectItWorks(project: string): void {
  const printed = follow('Try it', project);
  expect(printed).toContain('3 is LEADING');
  expect(printed).toMatch(/^search +50 runs in/m);
  expect(printed).toMatch(/^127\.0\.0\.1:\d+,.*\r?\nok .*leader/m);
  expect(readFileSync(join(project, 'split.html'), 'utf8').length).toBeGreaterThan(500_000);
}

it('from a checkout', () => {
  expect(follow('From a checkout', folder.path)).toContain(`zablab ${VERSION}`);
}, 900_000);

describe('from a tarball', () => {
  const project = newProject('my-project');
  const tarball = 'zablab.tgz';

  it('into a project', () => {
    follow('From a tarball', join(folder.path, 'zablab'));
    expectItWorks(project);
  }, 900_000);

  slowCase('for all projects', () => {
    expect(follow('For all projects', project)).toContain(`zablab ${VERSION}`);
  });

  for (const tutorial of tutorials)
    slowCase(`${tutorial}, with the global command`, () => {
      expect(followTutorial(tutorial, mkdtempSync(join(folder.path, 'empty-')), env)).toBeGreaterThan(2);
    });

  /** npm takes long to resolve and unpack the tarball. With these files it has only to check them, and to add the other packages. */
  function copyInstalled(path: string): void {
    for (const name of [tarball, 'package-lock.json', 'node_modules'])
      cpSync(join(project, name), join(path, name), { recursive: true, verbatimSymlinks: true });
  }

  function testExample(name: string): string {
    const copy = join(folder.path, name);
    cpSync(join(project, 'node_modules/zablab/docs/examples', name), copy, { recursive: true });
    copyInstalled(copy);
    return typed('npm install\nnpm test', copy);
  }

  const examples = readdirSync('docs/examples').filter(
    (name) => name !== 'team' && existsSync(join('docs/examples', name, 'package.json')),
  );

  for (const name of examples)
    slowCase(`the example ${name}`, () => {
      expect(testExample(name)).toMatch(/pass|✓/);
    });

  slowCase('the example team prints what its guide shows', () => {
    expectExcerpt('docs/guides/ci.md', codeOf('docs/guides/ci.md', 'text'), testExample('team'));
  });

  const tests = `const fc = load('fast-check');\n${readFileSync('test/full/anyRunner.js.txt', 'utf8')}`;
  const ofVitest = `import { expect, test } from 'vitest';
    import { invariant } from 'zablab/vitest';
    ${tests.replaceAll('load(', 'await import(')}
    invariant('an invariant', { story, claim, runs: 10 });
    invariant('a canary', { story: anyStory({ kinds: ['pause'] }), claim: never('pause'), violated: true });`;

  function projectWith(name: string, file: string, text: string): string {
    const path = newProject(name);
    copyFileSync(join(project, 'package.json'), join(path, 'package.json'));
    copyInstalled(path);
    writeFileSync(join(path, file), text);
    return path;
  }

  slowCase('with jest and fast-check 4', () => {
    const path = projectWith('with-jest', 'one.test.js', tests.replaceAll('load(', 'require('));
    const [, example = ''] =
      /```cjs\n([^]*?)```/.exec(readFileSync('docs/reference/invariants.md', 'utf8')) ?? [];
    writeFileSync(join(path, 'manual.test.js'), example);
    typed('npm install --save-dev jest@30 fast-check@4', path);
    expect(typed('npx --no-install jest 2>&1', path)).toContain('7 passed');
  });

  slowCase('with vitest 5 and fast-check 5', () => {
    const path = projectWith('with-vitest', 'one.test.mjs', ofVitest);
    const lines = 'npm install --save-dev vitest@5 fast-check@5\nnpx --no-install vitest run';
    expect(typed(lines, path)).toContain('8 passed');
  });

  slowCase('with pnpm, vitest 5 and fast-check 4', () => {
    const path = newProject('with-pnpm');
    copyFileSync(join(project, tarball), join(path, tarball));
    writeFileSync(join(path, 'one.test.mjs'), ofVitest);
    typed('npm install --global pnpm@12', path);
    follow('With pnpm', path);
    expectItWorks(path);
    const lines = `pnpm exec zablab check --no-built-in program.mts\npnpm add --save-dev vitest@5 fast-check@4\npnpm exec vitest run`;
    copyFileSync('test/compat/inputs/files/lock.mts', join(path, 'program.mts'));
    expect(typed(lines, path)).toContain('8 passed');
  });
});

slowCase(
  'from a Git URL',
  () => {
    const project = newProject('other-project');
    follow('From a Git URL', project);
    expectItWorks(project);
    const PATH = `${join(project, 'node_modules/.bin')}${delimiter}${env.PATH}`;
    for (const tutorial of tutorials)
      followTutorial(tutorial, mkdtempSync(join(project, 'empty-')), { ...env, PATH });
  },
  900_000,
);
