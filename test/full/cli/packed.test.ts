import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { repository } from '../../cli/host.ts';

it('the package contains the page and its server', () => {
  const packed = execSync('npm pack --dry-run --json --ignore-scripts', {
    cwd: repository,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const [{ files }] = JSON.parse(packed) as [{ files: readonly { readonly path: string }[] }];
  const paths = files.map(({ path }) => path);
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
