/** Reports of `zablab check` for CI: all formats from one run of a folder whose texts try to be more than text. */
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { partOf } from '../../../cli/search/shard.ts';
import { type Answer, folderWith, smallStory, zablab } from '../../cli/terminal.ts';

const text = '##[error] `a` ::error::b [c](d) {0} <i>e</i> 50%';
const program = (body: string): string =>
  `export default async function (client) {\n  const zk = await client.connect();\n  ${body}\n}\n`;

const folder = folderWith({
  'a,b.yaml': smallStory.replace('leader: any', `leader: none, text: "${text}"`),
  'finishes.mjs': `export const seeds = ['1/2'];\n${program("await zk.create('/a');")}`,
  'throws.mjs': program(`throw new Error(${JSON.stringify(text)});`),
  'varies.mjs': program("await zk.create('/a', String(process.cpuUsage().user + process.uptime()));"),
  'no.config.mjs': program('process.exit(1);'),
  'helper.mjs': 'export const help = 1;\nthrow new Error("must not run");\n',
  'summary.md': 'before\n',
});
const env = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: join(folder.path, 'summary.md') };
const reports = ['--junit', 'r.xml', '--sarif', 'r.sarif', '--summary', 'r.md'];
const fileOf = (name: string): string => readFileSync(join(folder.path, name), 'utf8');
let answer: Answer;

beforeAll(async () => {
  copyFileSync(resolve('test/compat/golden/6ac6e70/files/order.zsim'), join(folder.path, 'order.zsim'));
  answer = await zablab(['check', '.', ...reports], { directory: folder.path, env });
});
afterAll(() => folder.remove());

describe('zablab check of programs and capsules', () => {
  it('runs each seed of a program twice, and repeats each recorded failure', () => {
    const lines = answer.out.split('\n').filter((line) => /^[✓✗] \./.test(line));
    expect(lines).toEqual([
      expect.stringMatching(/^✗ \.\/a,b\.yaml +not met: /),
      expect.stringMatching(/^✓ \.\/finishes\.mjs +2 runs, /),
      expect.stringMatching(
        /^✓ \.\/order\.zsim +violated again at .*: the property "no protocol violation"$/,
      ),
      expect.stringMatching(/^✗ \.\/throws\.mjs +seed 1: failed at .*, line 3:9: Error: /),
      expect.stringMatching(
        /^✗ \.\/varies\.mjs +seed 1: two runs differ .* unseeded source of randomness, such as crypto$/,
      ),
    ]);
    expect(answer.out).toMatch(/1 story, 3 programs, 1 capsule: 2 passed, 3 failed, /);
    expect(answer.code).toBe(1);
  });
});

describe('reports', () => {
  it('annotations: one command for each failure, and none in the text of a user', () => {
    const commands = `${answer.out}${answer.err}`.split('\n').filter((line) => /^\s*::|##\[/.test(line));
    expect(commands).toHaveLength(3);
    expect(commands[0]).toMatch(
      /^::error file=a%2Cb\.yaml,line=\d+,col=\d+,title=story \.\/a%2Cb\.yaml::not met: .* 50%25; found.*%0ATo repeat it: zablab run/,
    );
    expect(commands[1]).toMatch(/^::error file=throws\.mjs,line=3,col=9,/);
  });

  it('Markdown: texts are code, with a command for each failure; appended to the summary of the job', () => {
    const markdown = fileOf('r.md');
    expect(markdown).toContain(`: not met: ${text}; found: 3 leads\`\`\n`);
    expect(markdown).toContain('  - `zablab run ./throws.mjs --seed 1`\n');
    expect(fileOf('summary.md')).toBe(`before\n${markdown.replace(/\n<!-- .* -->\n$/, '')}`);
  });

  it('SARIF: no arguments and no links in messages, and addresses are encoded', () => {
    const { runs } = JSON.parse(fileOf('r.sarif')) as {
      runs: [{ results: { message: { text: string }; locations: unknown }[] }];
    };
    const [first, second] = runs[0].results;
    expect(first?.message.text).toContain('[c]\u200B(d) {{0}} <i>');
    expect(first?.locations).toMatchObject([
      { physicalLocation: { artifactLocation: { uri: 'a%2Cb.yaml' } } },
    ]);
    expect(second?.locations).toMatchObject([
      { physicalLocation: { region: { startLine: 3, startColumn: 9 } } },
    ]);
  });

  it('JUnit: a case for each file', () => {
    const xml = fileOf('r.xml');
    expect(xml).toContain('<failure message="seed 1: failed at');
    expect(xml).toContain('&lt;i&gt;e&lt;/i&gt;');
    expect(xml).toMatch(/<testcase name="order\.zsim" classname="zablab" file="\.\/order\.zsim"/);
  });
});

describe('options', () => {
  const wrong = async (...argv: readonly string[]): Promise<string> => {
    const { code, err } = await zablab(['check', ...argv], { directory: folder.path });
    expect(code).toBe(2);
    return err;
  };

  it('reports wrong values before anything runs', async () => {
    writeFileSync(join(folder.path, 'none.mjs'), 'export const seeds = [1];\nexport default () => {};\n');
    expect(await wrong('none.mjs')).toMatch(/none\.mjs: "seeds" must be a list of texts/);
    expect(await wrong('--shard', '5/4')).toMatch(/^zablab: --shard: expected a part such as 2\/4/);
    expect(await wrong('--fuzz', '5x')).toMatch(/^zablab: --fuzz: expected a number of runs .* found "5x"/);
    expect(await wrong('--junit', 'a', '--sarif', 'a')).toMatch(/--sarif a: --junit writes the same file/);
    expect(await wrong('a,b.yaml', '--summary', 'a,b.yaml')).toMatch(/would be overwritten/);
  });

  it('the files of the example pass, and its canary is found', async () => {
    for (const name of readdirSync('docs/examples/stories/stories')) {
      const file = `docs/examples/stories/stories/${name}`;
      const { code, out } = await zablab(['check', file]);
      expect({ name, code }).toEqual({ name, code: 0 });
      expect(out).toContain(`✓ ${file}`);
    }
  });

  it('--shard divides the work without rest', async () => {
    const parts = await Promise.all(
      [1, 2, 3].map(async (part) => {
        const { out } = await zablab(['check', '--shard', `${part * 16}/48`]);
        return out.split('\n').filter((line) => line.startsWith('✓')).length;
      }),
    );
    expect(parts).toEqual([1, 1, 1]);
    const runs = [1, 2, 3].map((index) => partOf(1_000, { index, count: 3 }));
    expect(runs).toEqual([
      { first: 0, runs: 333 },
      { first: 333, runs: 333 },
      { first: 666, runs: 334 },
    ]);
  });
});
