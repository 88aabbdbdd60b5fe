/** The help pages and their language. */
import { describe, expect, it } from 'vitest';
import { VERSION } from '../../scenarios/run/version.ts';
import { optionName } from '../../cli/arguments/declaration.ts';
import { commands } from '../../cli/commands/commandTable.ts';
import { widthOf } from '../../cli/terminal/width.ts';
import { zablab } from './terminal.ts';
import { isFull } from '../support/amount.ts';

const pages = [
  [],
  ['--help'],
  ['-h'],
  ['help'],
  ['help', 'run'],
  ...commands.map(({ name }) => [name, '--help']),
];

/** Splits a command like a shell: text in double quotes is one word. */
const wordsOf = (line: string): readonly string[] =>
  [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);

describe('help pages', () => {
  it.each(pages)('zablab %s %s fits 80 columns in both languages', async (...argv) => {
    for (const lang of ['en', 'zh-CN']) {
      const { code, out, err } = await zablab([...argv, '--lang', lang]);
      expect({ code, err }).toEqual({ code: 0, err: '' });
      expect(out.startsWith('zablab')).toBe(true);
      expect(out.split('\n').filter((line) => widthOf(line) > 80)).toEqual([]);
      expect(/\p{Script=Han}/u.test(out)).toBe(lang === 'zh-CN');
    }
  });

  it('on a narrow terminal, descriptions are printed below the commands, and only commands exceed a line', async () => {
    for (const argv of [...pages, ['list']]) {
      for (const lang of ['en', 'zh-CN']) {
        const { out } = await zablab([...argv, '--lang', lang], { columns: 40 });
        const wide = out.split('\n').filter((line) => widthOf(line) > 40);
        expect(wide.filter((line) => !/^ {2}(?:zablab|curl) /.test(line))).toEqual([]);
      }
    }
  });

  it.each(commands)('the page of $name describes its options', async ({ name: command, options }) => {
    for (const lang of ['en', 'zh-CN']) {
      const { out } = await zablab(['help', command, '--lang', lang]);
      for (const [key, option] of Object.entries(options))
        expect(out.includes(`  ${optionName(key)}`), key).toBe(!('isUnlisted' in option));
    }
  });

  it('begins with usage and examples', async () => {
    const { out } = await zablab(['--help']);
    expect(out.indexOf('Usage')).toBeLessThan(out.indexOf('Examples'));
    expect(out.indexOf('Examples')).toBeLessThan(out.indexOf('Exit codes'));
    expect(out).toContain('zablab run fresh-five --set start.4=0.5s');
  });

  it('the examples are valid commands', async () => {
    const examples: string[] = [];
    for (const page of ['root', 'run', 'check', 'list', 'diff']) {
      const { out } = await zablab(page === 'root' ? ['--help'] : ['help', page]);
      const typed = [
        ...out.matchAll(/^ {2}zablab (run fresh-five|check(?= {2})|list|diff fresh-five)(.*?)(?: {2}.*)?$/gm),
      ]
        .map(([, start = '', rest = '']) => `${start}${rest}`)
        .filter((line) => !/[[<]|--trace/.test(line));
      expect(typed.length).toBeGreaterThan(0);
      examples.push(...typed);
    }
    for (const line of new Set(examples)) {
      const part = !isFull && line === 'check' ? ['--shard', '1/30'] : [];
      expect((await zablab([...wordsOf(line), ...part])).code, line).toBeLessThan(2);
    }
  });

  it('--version prints the version of the package', async () => {
    for (const option of ['--version', '-V'])
      expect(await zablab([option])).toEqual({ code: 0, out: `zablab ${VERSION}\n`, err: '' });
  });
});

describe('language', () => {
  const isChinese = async (
    argv: readonly string[],
    env: Readonly<Record<string, string>>,
  ): Promise<boolean> => /\p{Script=Han}/u.test((await zablab(argv, { env })).out);

  it.each([
    [['list'], {}, false],
    [['list'], { LANG: 'zh_CN.UTF-8' }, true],
    [['list'], { LANG: 'zh_CN.UTF-8', LC_MESSAGES: 'en_US.UTF-8' }, false],
    [['list'], { LANG: 'en_US.UTF-8', LC_MESSAGES: 'zh_CN.UTF-8' }, true],
    [['list'], { LANG: 'zh_CN.UTF-8', LC_ALL: 'C' }, false],
    [['list'], { LC_ALL: 'C', ZABLAB_LANG: 'zh-CN' }, true],
    [['list', '--lang', 'en'], { ZABLAB_LANG: 'zh-CN' }, false],
    [['list', '--lang=zh-CN'], {}, true],
    [['--lang', 'zh-CN', 'list'], {}, true],
    [['list', '--lang', 'ZH-cn'], {}, true],
    [['list'], { LANG: '', ZABLAB_LANG: '' }, false],
    [['list'], { LANG: 'zhuang' }, false],
  ] as const)('%j under %j', async (argv, env, expected) => {
    expect(await isChinese(argv, env)).toBe(expected);
  });
});
