/**
 * `zablab check`: every story, the built-in ones and those of a folder, one exit code, and a report that
 * others can read.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { VERSION } from '../../../scenarios/run/version.ts';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { type Answer, folderWith, smallStory, zablab } from '../../cli/terminal.ts';

const folder = folderWith({ 'package.txt': 'no story' });
const here = { directory: folder.path };
const inFolder = (...names: readonly string[]): string => join(folder.path, ...names);

const failing = smallStory.replace('leader: any', 'leader: none');
const nasty = failing.replace(
  'leader: none',
  `leader: none, text: 'a <b> & "c" ]]> ${String.fromCodePoint(0x1f98a)}'`,
);

beforeAll(() => {
  const below = ['deep', '.hidden', 'node_modules'].map((name) => `good/${name}`);
  for (const name of ['good', ...below, 'bad', 'wrong', 'empty']) mkdirSync(inFolder(name));
  writeFileSync(inFolder('good', 'b.yaml'), smallStory);
  writeFileSync(inFolder('good', 'a.yml'), smallStory);
  writeFileSync(
    inFolder('good', 'deep', 'c.json'),
    '{"zablab": 3, "ensemble": {"servers": 1}, "steps": [{"at": "0s", "start": 1}]}',
  );
  writeFileSync(inFolder('good', 'deep', 'notes.md'), '# none');
  writeFileSync(inFolder('good', '.hidden', 'x.yaml'), 'no story');
  writeFileSync(inFolder('good', 'node_modules', 'x.yaml'), 'no story');
  symlinkSync(folder.path, inFolder('good', 'loop'), 'junction');
  writeFileSync(inFolder('bad', 'fails.yaml'), failing);
  writeFileSync(inFolder('bad', 'nasty.yaml'), nasty);
  writeFileSync(inFolder('wrong', 'a.yaml'), smallStory.replace('start: all', 'start: 9'));
  writeFileSync(inFolder('wrong', 'b.yaml'), smallStory);
  writeFileSync(inFolder('wrong', 'c.json'), '{"zablab": 3');
  symlinkSync(inFolder('nowhere'), inFolder('wrong', 'd.yaml'), 'junction');
  writeFileSync(inFolder('one.yaml'), smallStory);
});
afterAll(() => folder.remove());

/** Only the lines about the folder are tested: built-in stories have tests of their own. */
const ourNames: readonly string[] = stories.map(({ name }) => name);
const linesOf = (out: string): readonly string[] =>
  out.split('\n').filter((line) => /^[✓✗] /.test(line) && !line.includes('built-in stories'));

interface Entry {
  readonly story: string;
  readonly ok: boolean;
  readonly result: { readonly digest: string; readonly servers: readonly unknown[] } | null;
  readonly line?: number;
  readonly column?: number;
}
interface CheckDocument {
  readonly version: string;
  readonly stories: readonly Entry[];
  readonly checked: readonly { readonly name: string; readonly summary: string }[];
  readonly passed: number;
  readonly failed: number;
  readonly wrong: number;
  readonly ok: boolean;
}

describe('zablab check', () => {
  it('runs the built-in stories in order, prints with --detail one line for each, and a summary', async () => {
    const { out, err } = await zablab(['check', '--detail']);
    const named = out.split('\n').flatMap((line) => /^[✓✗] (\S+) /.exec(line)?.[1] ?? []);
    expect(named).toEqual(ourNames);
    expect(out).toMatch(new RegExp(`\\n\\n${stories.length} stories: .* of virtual time\\n$`));
    expect(err).toBe('');
  });

  it('runs the stories of a folder and its subfolders, sorted by path', async () => {
    const { out, err } = await zablab(['check', 'good', '--built-in'], here);
    expect(out).toMatch(new RegExp(`^✓ built-in stories +${stories.length} passed, .*\\n✓ good/a`));
    expect(linesOf(out).map((line) => line.split(/ +/).slice(0, 2))).toEqual([
      ['✓', 'good/a.yml'],
      ['✓', 'good/b.yaml'],
      ['✓', 'good/deep/c.json'],
    ]);
    expect(err).toBe('');
    expect(linesOf((await zablab(['check', './good//', '--no-built-in'], here)).out)[0]).toContain(
      '✓ ./good/a.yml',
    );
    expect(linesOf((await zablab(['check', 'one.yaml', '--no-built-in'], here)).out)).toHaveLength(1);
  });

  it('reports a folder in which nothing can be checked', async () => {
    const { code, out, err } = await zablab(['check', 'empty'], here);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toMatch(
      /^zablab: empty: this folder contains no story .*, no capsule .* and no client program/,
    );
  });

  it('stops between two short stories when interrupted', async () => {
    const { code, out } = await zablab(['check', 'good', '--no-built-in'], {
      ...here,
      interruptsAfter: /^✓/,
    });
    expect(code).toBe(130);
    expect(out).toMatch(/Interrupted after [12] of \d+ stories\. Results so far:/);
  });

  it('exits with 1 if a story does not end as expected, and prints what was not met', async () => {
    const { code, out } = await zablab(['check', 'bad', '--no-built-in'], here);
    expect(code).toBe(1);
    expect(linesOf(out)[0]).toMatch(/^✗ bad\/fails\.yaml +not met: .+; found: 3 leads$/);
  });

  it('reports wrong files after all others have run, with line and column, and exits with 2', async () => {
    const { code, out, err } = await zablab(['check', 'wrong', '--no-built-in'], here);
    expect(code).toBe(2);
    expect(linesOf(out).map((line) => line.replaceAll(/ +/g, ' '))).toEqual([
      '✗ wrong/a.yaml invalid story: line 4, column 22',
      expect.stringMatching(
        /^✓ wrong\/b\.yaml \d+ events, 5\.000 s; \d+ held, \d+ had nothing to check · ZooKeeper 3\.10\.0$/,
      ) as string,
      '✗ wrong/c.json invalid story: line 1, column 13',
      '✗ wrong/d.yaml invalid story',
    ]);
    expect(out).toContain('3 files invalid');
    expect(err.trimEnd().split('\n')).toEqual([
      'wrong/a.yaml:4:22: steps[0].start: there is no server 9 (servers are 1, 2, 3)',
      expect.stringMatching(/^wrong\/c\.json:1:13: this is neither YAML nor JSON: /) as string,
      'zablab: wrong/d.yaml: no such file',
    ]);
  });

  it('exits with 2 for a wrong file, also beside a failure', async () => {
    const { code, out } = await zablab(['check', 'bad/fails.yaml', 'wrong/a.yaml', '--no-built-in'], here);
    expect(out).toContain('1 failed, 1 file invalid');
    expect(code).toBe(2);
  });

  it('reports a missing folder before anything runs', async () => {
    expect(await zablab(['check', 'nowhere'], here)).toEqual({
      code: 2,
      out: '',
      err: 'zablab: nowhere: no such file\n',
    });
    expect((await zablab(['check', 'good', 'nowhere'], here)).code).toBe(2);
    expect((await zablab(['check', ''], here)).code).toBe(2);
  });

  it('prints Chinese with --lang zh-CN', async () => {
    const { out, err } = await zablab(['check', 'wrong', '--no-built-in', '--lang', 'zh-CN'], here);
    expect(linesOf(out)[0]).toContain('不是可以运行的故事：第 4 行，第 22 列');
    expect(out).toMatch(/个符合预期.*3 个文件有误/);
    expect(err).toContain('wrong/a.yaml:4:22: ');
  });

  it('prints the results so far when interrupted, and writes them to the report', async () => {
    const { code, out } = await zablab(['check', 'good', '--junit', 'interrupted.xml'], {
      ...here,
      interrupts: true,
    });
    expect(code).toBe(130);
    expect(out).toMatch(/Interrupted after 0 of \d+ stories\. Results so far:/);
    expect(readdirSync(folder.path).filter((name) => name.includes('interrupted'))).toEqual([
      'interrupted.xml',
    ]);
    expect(readFileSync(join(folder.path, 'interrupted.xml'), 'utf8')).toMatch(/<(?:error|failure)/);
  });

  it('reports an internal error as such', async () => {
    const { code, err } = await zablab(['check', 'good', '--no-built-in'], {
      ...here,
      onOut: (text) => {
        if (text.startsWith('✓ good/b')) throw new TypeError('the pen broke');
      },
    });
    expect(code).toBe(70);
    expect(err).toContain('zablab: internal error of zablab');
  });
});

/** The built-in stories take seconds, so the JSON document and a JUnit report come from one run. */
let ofWrong: Promise<Answer> | undefined;
const checkedWrong = (): Promise<Answer> =>
  (ofWrong ??= zablab(['check', 'wrong', '--built-in', '--json', '--junit', 'wrong.xml'], here));

describe('zablab check --json', () => {
  it('prints one JSON document; text goes to standard error', async () => {
    const { code, out, err } = await checkedWrong();
    const document = JSON.parse(out) as CheckDocument;
    expect(code).toBe(2);
    expect(err).toContain('✓ wrong/b.yaml');
    expect(document).toMatchObject({ version: VERSION, wrong: 3, ok: false });
    expect(document.passed + document.failed + document.wrong).toBe(document.stories.length);
    const [a, b] = document.stories.filter(({ story }) => story.startsWith('wrong/'));
    expect(a).toEqual({
      story: 'wrong/a.yaml',
      command: null,
      ok: false,
      result: null,
      line: 4,
      column: 22,
    });
    expect(document.checked.find(({ name }) => name === 'wrong/a.yaml')?.summary).toBe(
      'wrong/a.yaml:4:22: steps[0].start: there is no server 9 (servers are 1, 2, 3)',
    );
    expect(b).toMatchObject({ story: 'wrong/b.yaml', ok: true });
    const alone = JSON.parse((await zablab(['run', 'wrong/b.yaml', '--json'], here)).out) as {
      readonly digest: string;
    };
    expect(b?.result?.digest).toBe(alone.digest);
  });
});

/** @returns The elements of a small XML document, or the error in it. */
function elementsOf(
  xml: string,
): readonly { readonly name: string; readonly attributes: Readonly<Record<string, string>> }[] {
  const found: { name: string; attributes: Record<string, string> }[] = [];
  const open: string[] = [];
  const closed: (readonly [string | undefined, string])[] = [];
  const body = xml.replace(/^<\?xml version="1\.0" encoding="UTF-8"\?>\n/, '');
  expect(body).not.toBe(xml);
  for (const [, text, slash, name = '', inside = '', empty] of body.matchAll(
    /([^<]*)<(\/?)([\w-]+)((?:\s+[\w-]+="[^"<]*")*)\s*(\/?)>/gy,
  )) {
    expect(text).not.toMatch(/&(?!(amp|lt|gt|quot|apos|#\d+);)/);
    if (slash === '/') {
      closed.push([open.pop(), name]);
      continue;
    }
    const pairs = [...inside.matchAll(/([\w-]+)="([^"]*)"/g)].map(([, key = '', value = '']) => [key, value]);
    found.push({ name, attributes: Object.fromEntries(pairs) as Record<string, string> });
    if (empty === '') open.push(name);
  }
  expect(open).toEqual([]);
  for (const [opened, name] of closed) expect(opened).toBe(name);
  return found;
}

describe('zablab check --junit', () => {
  const report = async (...argv: readonly string[]): Promise<string> => {
    await zablab(['check', ...argv, '--no-built-in', '--junit', 'report.xml'], here);
    return readFileSync(inFolder('report.xml'), 'utf8');
  };

  it('has a suite for the built-in stories and one for the folder, with correct counts', async () => {
    await checkedWrong();
    const elements = elementsOf(readFileSync(inFolder('wrong.xml'), 'utf8'));
    const suites = elements.filter(({ name }) => name === 'testsuite');
    expect(suites.map(({ attributes }) => attributes['name'])).toEqual(['zablab', 'wrong']);
    expect(suites[1]?.attributes).toMatchObject({ tests: '4', failures: '0', errors: '3', skipped: '0' });
    const cases = elements.filter(({ name }) => name === 'testcase');
    expect(elements[0]).toMatchObject({ name: 'testsuites', attributes: { tests: String(cases.length) } });
    expect(cases.at(-3)?.attributes).toEqual({
      name: 'b.yaml',
      classname: 'zablab.wrong',
      file: 'wrong/b.yaml',
      time: '5.000000',
    });
  });

  it('escapes special characters of XML', async () => {
    const xml = await report('bad');
    elementsOf(xml);
    expect(xml).toContain('not met: a &lt;b&gt; &amp; &quot;c&quot; ]]&gt; 🦊');
  });

  it('writes the same bytes each time, and never a partial file', async () => {
    const first = await report('good');
    expect(await report('good')).toBe(first);
    await checkedWrong();
    expect(first + readFileSync(inFolder('wrong.xml'), 'utf8')).not.toMatch(/timestamp|hostname/);
    expect(readdirSync(folder.path).filter((name) => name.endsWith('.part'))).toEqual([]);
  });

  it('reports a path that cannot be written before anything runs', async () => {
    expect(await zablab(['check', '--junit', 'one.yaml/report.xml'], here)).toEqual({
      code: 2,
      out: '',
      err: 'zablab: --junit one.yaml/report.xml: cannot write this file: cannot create the directory one.yaml\n',
    });
    const before = readFileSync(inFolder('one.yaml'), 'utf8');
    const { code, err } = await zablab(['check', 'one.yaml', '--junit', 'one.yaml'], here);
    expect({ code, err }).toEqual({
      code: 2,
      err: 'zablab: --junit one.yaml: this file is an input of the command, and would be overwritten\n',
    });
    expect(readFileSync(inFolder('one.yaml'), 'utf8')).toBe(before);
    expect((await zablab(['check', '--junit', ''], here)).code).toBe(2);
    expect(existsSync(inFolder('nowhere'))).toBe(false);
  });
});
