import { execFileSync, execSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { beforeAll, expect, it } from 'vitest';
import { bugStories, stories } from '../../../scenarios/story/builtIn/stories.ts';
import { repository } from '../../cli/host.ts';
import { isAlive, linksOf } from '../../docs/links.ts';

let paths: readonly string[] = [];
beforeAll(() => {
  const packed = execSync('npm pack --dry-run --json --ignore-scripts', {
    cwd: repository,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const [{ files }] = JSON.parse(packed) as [{ files: readonly { readonly path: string }[] }];
  paths = files.map(({ path }) => path);
});

const isPacked = (target: string): boolean =>
  paths.some((path) => path === target || path.startsWith(`${target}/`));

it('each link of a page in the package leads to a file and a heading in the package', () => {
  const pages = paths.filter((path) => path.endsWith('.md') && !path.startsWith('dist/'));
  const links = pages.flatMap((page) => linksOf(page).map((link) => ({ page, link })));
  expect(links.length).toBeGreaterThan(200);
  expect(links.filter(({ page, link }) => !isAlive(page, link, isPacked))).toEqual([]);
  const wrong = ['docs/reference/stories.md#none', 'model/index.ts', '#none'];
  expect(wrong.filter((link) => isAlive('README.md', link, isPacked))).toEqual([]);
});

it('the package contains the file of each built-in story', () => {
  const files = [...stories, ...bugStories].map(
    ({ group, name }) => `scenarios/stories/${group}/${name}.yaml`,
  );
  expect(files.filter((file) => !paths.includes(file))).toEqual([]);
  expect(paths).toContain('dist/scenarios/story/builtIn/generated/bugStories.js');
});

it('the package contains the page and its server', () => {
  expect(paths).toEqual(expect.arrayContaining(['dist/page/index.html', 'dist/bin/main.cjs']));
  expect(paths).toContainEqual(expect.stringMatching(/^dist\/bin\/command\.view\..*\.cjs$/));
  expect(paths.filter((path) => /^dist\/page\/assets\/.*\.(js|css)$/.test(path)).length).toBeGreaterThan(1);
  const { dependencies } = JSON.parse(readFileSync(join(repository, 'package.json'), 'utf8')) as {
    readonly dependencies: Readonly<Record<string, string>>;
  };
  expect(Object.keys(dependencies)).toEqual(expect.arrayContaining(['open', 'sirv']));
});

it('the package has at most 3,000 files', () => {
  expect(paths.length).toBeLessThanOrEqual(3_000);
});

const textOf = (path: string): string => readFileSync(join(repository, path), 'utf8');
const manifest = JSON.parse(textOf('package.json')) as Readonly<Record<string, unknown>>;
const entries = JSON.stringify([manifest['exports'], manifest['bin']]).match(/dist\/[^"]+/g) ?? [];
const isCompiled = (path: string): boolean => /^dist\/(?!bin\/|page\/)/.test(path);

it('of the compiled files, the package has exactly those that a bundler or the compiler reads', async () => {
  const { metafile } = await build({
    absWorkingDir: repository,
    entryPoints: entries.filter((path) => isCompiled(path) && path.endsWith('.js')),
    bundle: true,
    splitting: true,
    format: 'esm',
    packages: 'external',
    ignoreAnnotations: true,
    metafile: true,
    outdir: 'nowhere',
    write: false,
  });
  const tsc = 'node_modules/@typescript/native/bin/tsc --ignoreConfig --listFilesOnly --module nodenext';
  const typed = entries.filter((path) => /\.d\.c?ts$/.test(path));
  const types = execFileSync(process.execPath, [...tsc.split(' '), ...typed], {
    cwd: repository,
    encoding: 'utf8',
  })
    .split(/\r?\n/)
    .map((path) => path.slice(join(repository, '/').length));
  const read = [...Object.keys(metafile.inputs), ...types];
  expect(paths.filter(isCompiled).toSorted()).toEqual(read.filter(isCompiled).toSorted());
});

it('of the bundles, the package has exactly those that it names', () => {
  const isCode = (path: string) => /^dist\/bin\/.*\.c?js$/.test(path);
  const packed = paths.filter(isCode);
  const named = new Set([
    ...entries,
    ...packed.flatMap((path) =>
      [...textOf(path).matchAll(/['"`](?:\.|\.\.\/bin)\/([\w.-]+)/g)].map(([, name]) => `dist/bin/${name}`),
    ),
  ]);
  const built = readdirSync(join(repository, 'dist/bin')).map((name) => `dist/bin/${name}`);
  expect(packed.toSorted()).toEqual(built.filter((path) => isCode(path) && named.has(path)).toSorted());
});
