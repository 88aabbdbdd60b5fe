/** The repository can be checked out on macOS and Windows, and nothing in it installs zablab by name. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? filesIn(`${folder}/${entry.name}`) : [`${folder}/${entry.name}`],
  );
const files = [
  'sim',
  'model',
  'scenarios',
  'clients',
  'search',
  'apps',
  'api',
  'cli',
  'viz',
  'bench',
  'tools',
  'test',
  'docs',
  '.github',
].flatMap(filesIn);

/** `Badge.tsx` and `badge.ts` both compile to `badge.d.ts`. */
function unportable(paths: readonly string[]): readonly string[] {
  const spellings = new Map<string, string>();
  return paths.filter((path) => {
    const parts = path.replace(/\.tsx$/, '.ts').split('/');
    return parts.some((part, index) => {
      const name = parts.slice(0, index + 1).join('/');
      const first = spellings.get(name.toLowerCase()) ?? name;
      spellings.set(name.toLowerCase(), first);
      return first !== name || /[<>:"\\|?*]|[. ]$|^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i.test(part);
    });
  });
}

it('each name of a file works on each system', () => {
  expect(unportable(['a/Badge.tsx', 'a/badge.ts', 'A/b.ts', 'a/aux.ts', 'a/badge.css'])).toEqual([
    'a/badge.ts',
    'A/b.ts',
    'a/aux.ts',
  ]);
  expect(unportable(files)).toEqual([]);
});

describe('installation', () => {
  const byName =
    /(?:npm (?:install|i|add)(?: +-\S+)* +zablab(?![-\w])|"zablab": "[\^~\d][^"]*"\s*(?:,\s*"[^"]+": "[\^~]|\})|npx\W+zablab\b)/;
  /** Their readers are in a checkout. */
  const inCheckout = [
    'docs/guides/install.md',
    'docs/zh-CN/guides/install.md',
    'docs/zh-CN/README.md',
    'cli/entries/runAndView.ts',
  ];
  const shipped = files.filter(
    (path) => /^(?:docs|cli|viz|\.github)\//.test(path) && !inCheckout.includes(path),
  );

  it('never downloads a package named zablab', () => {
    for (const text of ['npm install --global zablab', '{ "zablab": "^0.1.0" }', '["npx", "zablab"]'])
      expect(text).toMatch(byName);
    expect(shipped.filter((path) => byName.test(readFileSync(path, 'utf8')))).toEqual([]);
  });

  it('names no tarball by its version, which each release would outdate', () => {
    expect(filesIn('docs').filter((path) => /zablab-\d[\w.-]+tgz/.test(readFileSync(path, 'utf8')))).toEqual(
      [],
    );
  });
});
