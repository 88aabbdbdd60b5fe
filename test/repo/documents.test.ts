/** What the documents name is there, and what they show runs. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, posix } from 'node:path';
import { describe, expect, it } from 'vitest';
import { main } from '../../cli/entries/zablab.ts';
import { codeOf } from '../docs/codeOf.ts';
import { isAlive, linksOf } from '../docs/links.ts';
import { allMarkdown, manual, pagesIn } from '../docs/manual.ts';
import { readIntervention, readStory, resolveScenario, runScenario } from '../../api/index.ts';
import { moments } from '../../scenarios/story/words/vocabulary.ts';
import { parse } from 'yaml';
import { slowCase } from '../support/amount.ts';

const described = ['sim', 'model', 'scenarios', 'clients', 'search', 'apps', 'cli', 'viz', 'test'];
const documents = allMarkdown();
const folders = 'sim|model|scenarios|clients|search|apps|api|viz|test|cli|docs|bench|tools|\\.ci';

it('the documents are the Markdown of all folders, without what is built or installed', () => {
  expect(documents).toEqual(expect.arrayContaining(['README.md', 'bench/score/README.md', ...manual]));
  expect(documents.filter((path) => /(?:^|\/)(?:node_modules|dist|site\/pages)\//.test(path))).toEqual([]);
});

it('a link to a missing file or heading is dead', () => {
  const links = ['#contents', 'README.md#none', 'none.md', '../README.md#contents', '../sim', '../sim#none'];
  expect(links.filter((link) => isAlive('docs/README.md', link, existsSync))).toEqual([
    '#contents',
    '../README.md#contents',
    '../sim',
  ]);
});

describe.each(documents)('%s', (document) => {
  const text = readFileSync(document, 'utf8');

  it('names only files and folders that exist', () => {
    const named = [...text.matchAll(new RegExp(`\`((?:${folders})/[\\w./-]+)\``, 'g'))].map(
      ([, path = '']) => path,
    );
    expect(named.filter((path) => !existsSync(path))).toEqual([]);
  });

  it('links only to files and headings that exist', () => {
    expect(linksOf(document).filter((link) => !isAlive(document, link, existsSync))).toEqual([]);
  });

  it('names only scripts that npm knows', () => {
    const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as {
      scripts: Record<string, string>;
    };
    const named = [...text.matchAll(/npm run ([\w:-]+)/g)].map(([, script = '']) => script);
    expect(named.filter((script) => scripts[script] === undefined)).toEqual([]);
  });

  it('shows only commands that are understood', async () => {
    // Those about a built-in story, which need no file of the reader and end soon.
    const shown = [
      ...text.matchAll(/^(?:npx )?zablab ((?:run|view|explain|diff) [a-z-]+(?: --.*?)?)(?: +#.*)?$/gm),
    ]
      .map(([, typed = '']) => typed)
      .filter((typed) => !/ --(?:export|history|record|trace) /.test(typed));
    for (const typed of shown) {
      const quiet = { isTTY: false, columns: 80, write: () => {} };
      // Where the page is served elsewhere, `view` only prints its link.
      const env = { ZABLAB_PAGE: 'https://example.org/' };
      const host = { stdout: quiet, stderr: quiet, env, directory: '.', onInterrupt: () => () => {} };
      const words = [...typed.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
      expect(await main(words, host), typed).toBeLessThan(2);
    }
  });
});

it.each(described)('ARCHITECTURE.md leads to a list of every folder of %s', (top) => {
  expect(readFileSync('ARCHITECTURE.md', 'utf8')).toContain(`(${top}/README.md)`);
  const section = readFileSync(`${top}/README.md`, 'utf8');
  const names = readdirSync(top, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);
  expect(names.filter((name) => name !== 'node_modules' && !section.includes(`\`${name}/\``))).toEqual([]);
});

it('the README lists the tutorials and the guides, and docs/README.md all other pages', () => {
  const listedIn = (readme: string): readonly string[] => {
    const [, contents = ''] = readFileSync(readme, 'utf8').split('\n## Contents\n');
    return [...contents.matchAll(/\]\((.+?)\)/g)].map(([, path = '']) => posix.join(dirname(readme), path));
  };
  const first = pagesIn('tutorials', 'guides');
  expect(new Set(listedIn('README.md'))).toEqual(new Set([...first, 'docs/README.md']));
  const others = listedIn('docs/README.md');
  expect(manual.filter((page) => !first.includes(page) && !others.includes(page))).toEqual([]);
});

describe('docs/reference/stories.md', () => {
  const text = readFileSync('docs/reference/stories.md', 'utf8');
  const block = (language: string): string => text.split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? '';

  it('shows a story that ends as it expects', () => {
    const { isOk, expectations } = runScenario(resolveScenario(readStory(block('yaml')).scenario));
    expect(expectations.map(({ met, unjudged }) => ({ met, unjudged }))).toEqual(
      [1, 2, 3, 4, 5, 6].map(() => ({ met: true, unjudged: null })),
    );
    expect(isOk).toBe(true);
  });

  it('shows every moment', () => {
    const story = block('yaml');
    for (const word of moments) expect(story, word).toMatch(new RegExp(`[{ ]${word}: `));
  });

  slowCase('shows code that runs as it stands', () => {
    const run = spawnSync(process.execPath, ['--input-type=module', '-e', block('js')], { encoding: 'utf8' });
    expect({ ...run, stdout: run.stdout.trim() }).toMatchObject({
      status: 0,
      stderr: '',
      stdout: expect.stringMatching(/^4 [0-9a-f]{16} true$/) as string,
    });
  });
});

describe('docs/reference/serve.md', () => {
  it('shows a test that passes as it stands', () => {
    const script = codeOf('docs/reference/serve.md', 'js');
    const run = spawnSync(process.execPath, ['--test-reporter=tap', '--input-type=module', '-e', script], {
      encoding: 'utf8',
      timeout: 30_000,
    });
    expect({ status: run.status, stderr: run.stderr }).toEqual({ status: 0, stderr: '' });
    expect(run.stdout).toContain('# pass 1\n');
  });
});

it('docs/reference/verbs.md shows the same step as a line and in a story', () => {
  const rows = [
    ...readFileSync('docs/reference/verbs.md', 'utf8').matchAll(/\| `(2s .+?)` \| `(\{.+\})` \|$/gm),
  ];
  expect(rows.length).toBeGreaterThan(50);
  for (const [, line = '', step = ''] of rows)
    expect(parse(step)).toEqual(readIntervention(line.replaceAll('\\|', '|')));
});

/** As `wc -w` counts, with code and the bars of tables. */
const wordsIn = (text: string): number => text.match(/\S+/g)?.length ?? 0;
const wordsOf = (page: string): number => wordsIn(readFileSync(page, 'utf8'));

it('all Markdown together has at most 150,000 words', () => {
  expect(documents.reduce((sum, page) => sum + wordsOf(page), 0)).toBeLessThanOrEqual(150_000);
});

it('the README has at most 850 words', () => {
  expect(wordsOf('README.md')).toBeLessThanOrEqual(850);
});

it('the READMEs count the new bugs of the page of open bugs, and those that real servers have shown', () => {
  const rows =
    readFileSync('docs/reference/open-bugs.md', 'utf8').match(/^\| [a-z]+(?:-[a-z]+)+ \|.*/gm) ?? [];
  const confirmed = rows.filter((row) => !row.includes('not confirmed'));
  for (const readme of ['README.md', 'docs/zh-CN/README.md']) {
    const [line = ''] = readFileSync(readme, 'utf8').match(/.*open-bugs\.md.*/) ?? [];
    expect(line.match(/\d+/g)?.map(Number), readme).toEqual([rows.length, confirmed.length]);
  }
});

it.each(pagesIn('reference'))('no table cell of %s has more than 50 words', (page) => {
  const rows = readFileSync(page, 'utf8').match(/^ *\|.*/gm) ?? [];
  expect(rows.flatMap((row) => row.split(/(?<!\\)\|/)).filter((cell) => wordsIn(cell) > 50)).toEqual([]);
});

const translations = documents.filter((page) => page.startsWith('docs/zh-CN/'));

it.each(['README.md', ...pagesIn('tutorials', 'guides'), ...translations])(
  '%s shows no digest, count of events or number of a run, which change with the search',
  (page) => {
    const changing =
      /\b[0-9a-f]{16}\b|\d (?:events|个事件)|(?:\brun|运行) \d|seed \d+\/\d|-\d+-\d+-[\w-]+\.zsim/g;
    const blocks = readFileSync(page, 'utf8').match(/```(?:sh|text)\n[^]*?```/g) ?? [];
    expect(blocks.flatMap((block) => block.match(changing) ?? [])).toEqual([]);
  },
);

it.each(['README.md', 'docs/guides/install.md', ...pagesIn('tutorials')])(
  'the translation of %s has the same commands',
  (page) => {
    const commandsOf = (path: string): readonly string[] =>
      [...readFileSync(path, 'utf8').matchAll(/```sh\n[^]*?```/g)].map(([block]) =>
        block.replaceAll(/ +#.*/g, ''),
      );
    expect(commandsOf(`docs/zh-CN/${page.replace('docs/', '')}`)).toEqual(commandsOf(page));
  },
);
