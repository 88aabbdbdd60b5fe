import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { bugStories, stories } from '../../../api/index.ts';
import { repository } from '../../cli/host.ts';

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

const withoutCodeBlocks = (page: string): string =>
  readFileSync(join(repository, page), 'utf8').replaceAll(/^ *```[^]*?^ *```/gm, '');

/** As GitHub names headings: a repeated one gets a number. */
function anchorsOf(page: string): readonly string[] {
  const names = [...withoutCodeBlocks(page).matchAll(/^#+ (.*)/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/\]\([^)]*\)|[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
  return names.map((name, index) => {
    const earlier = names.slice(0, index).filter((other) => other === name).length;
    return earlier === 0 ? name : `${name}-${earlier}`;
  });
}

function isAlive(page: string, link: string): boolean {
  const [file = '', anchor] = link.split('#');
  const target = file === '' ? page : posix.join(posix.dirname(page), file).replace(/\/$/, '');
  if (anchor !== undefined) return paths.includes(target) && anchorsOf(target).includes(anchor);
  return paths.some((path) => path === target || path.startsWith(`${target}/`));
}

it('each link of a page in the package leads to a file and a heading in the package', () => {
  const pages = paths.filter((path) => path.endsWith('.md') && !path.startsWith('dist/'));
  const links = pages.flatMap((page) =>
    [...withoutCodeBlocks(page).matchAll(/(?:\]\(|(?:src|srcset|href)="|^\[[^\]]+\]: )([^\s)"]+)/gm)]
      .map(([, link = '']) => ({ page, link }))
      .filter(({ link }) => !/^[a-z]+:/.test(link)),
  );
  expect(links.length).toBeGreaterThan(200);
  expect(links.filter(({ page, link }) => !isAlive(page, link))).toEqual([]);
  const wrong = ['docs/reference/stories.md#none', 'model/index.ts', '#none'];
  expect(wrong.filter((link) => isAlive('README.md', link))).toEqual([]);
});

it('the package contains the file of each built-in story', () => {
  const files = [...stories, ...bugStories].map(
    ({ group, name }) => `scenarios/stories/${group}/${name}.yaml`,
  );
  expect(files.filter((file) => !paths.includes(file))).toEqual([]);
  expect(paths).toContain('dist/scenarios/story/builtIn/generated/bugStories.js');
});

it('the package contains the page and its server', () => {
  for (const path of [
    'dist/page/index.html',
    'dist/bin/main.js',
    'dist/cli/commands/view/view.js',
    'dist/cli/commands/view/servePage.js',
  ])
    expect(paths).toContain(path);
  expect(paths.filter((path) => /^dist\/page\/assets\/.*\.(js|css)$/.test(path)).length).toBeGreaterThan(1);
  const { dependencies } = JSON.parse(readFileSync(join(repository, 'package.json'), 'utf8')) as {
    readonly dependencies: Readonly<Record<string, string>>;
  };
  expect(Object.keys(dependencies)).toEqual(expect.arrayContaining(['open', 'sirv']));
});
