/** Help pages and `docs/commands.md`, both made from the declarations of the commands. */
import { alternatives, type Language } from '../../../scenarios/index.ts';
import {
  type Declaration,
  optionName,
  type Options,
  type Row,
  type Section,
  type Text,
} from './declaration.ts';
import { globalOptions } from './sharedOptions.ts';
import type { Context } from '../../terminal/context.ts';
import { fileKinds } from '../../files/fileKinds.ts';
import { padEnd, widthOf, wrap } from '../../terminal/width.ts';

interface Page {
  readonly command: string;
  readonly title: Text;
  readonly sections: readonly Section[];
}

const USAGE: Text = ['Usage', '用法'];
const EXAMPLES: Text = ['Examples', '示例'];
const EXIT_CODES: Text = ['Exit codes', '退出码'];

/** The parts of the manual that have commands, in its order. */
const groups: Readonly<Record<Declaration['group'], Text>> = {
  start: ['Start', '入门'],
  learn: ['Learn', '学习'],
  test: ['Test your code', '测试你的代码'],
  operate: ['Operate', '运维'],
  find: ['Find bugs', '查找缺陷'],
};

const helpRow: Row = [
  ['zablab help [command]', 'zablab help [命令]'],
  'print the page of a command',
  '某个命令的说明',
];

const environment: readonly Row[] = [
  ['ZABLAB_LANG', 'en or zh-CN; by default the locale decides', 'en 或 zh-CN；默认由区域设置决定'],
  ['ZABLAB_PAGE', 'the address of a page that you host, for links', '自行托管的网页地址，用于链接'],
  ['ZABLAB_QUEUE', 'the address of Redis, as in --queue', 'Redis 的地址，同 --queue'],
  ['ZABLAB_DEBUG', 'if set, an internal error prints its stack', '设置后，内部错误会打印调用栈'],
];

const exitCodes: readonly Row[] = [
  ['0', 'success: everything is as expected', '一切符合预期'],
  ['1', 'an expectation or a property failed', '有预期未满足，或有性质被破坏'],
  ['2', 'invalid input; one line says what is wrong and where', '输入有误：用一行说明错在哪里'],
  [
    '3',
    'no verdict: nothing was checked, or a search was cut short',
    '没有结论：未检查任何内容，或搜索未完成',
  ],
  ['70', 'internal error; prints a command that reproduces it', 'zablab 自身的错误：用一行说明如何重现'],
  ['130', 'interrupted', '被中断'],
];

export const mainPage = (commands: readonly Declaration[]): Page => ({
  command: 'zablab',
  title: ['a laboratory for Apache ZooKeeper', 'Apache ZooKeeper 的实验室'],
  sections: [
    ...Object.entries(groups).map(([group, heading]) => ({
      heading,
      rows: [
        ...commands.flatMap((one): Row[] =>
          one.group === group ? [[`zablab ${one.name}`, ...one.title]] : [],
        ),
        ...(group === 'start' ? [helpRow] : []),
      ],
    })),
    {
      heading: EXAMPLES,
      rows: [
        ['zablab run fresh-five', 'five servers elect a leader', '五台服务器选出领导者'],
        [
          'zablab run fresh-five --set start.4=0.5s',
          'what if server 4 had started earlier?',
          '如果 4 早一点启动呢？',
        ],
        [
          'zablab check stories --junit report.xml',
          'your stories, with a report for CI',
          '检查自己的全部故事，供构建使用',
        ],
        ['zablab fuzz --profile split-brain --for 60s', 'one minute of partitions', '一分钟的网络分区'],
      ],
    },
    {
      heading: ['Options of every command', '通用选项'],
      rows: [
        ...optionRows(globalOptions),
        ['--help, -h', 'print the help page of the command', '该命令的说明'],
        ['--version, -V', 'print the version', '版本号'],
      ],
    },
    { heading: ['Environment', '环境变量'], rows: environment },
    { heading: EXIT_CODES, rows: exitCodes },
  ],
});

export function commandPage(declared: Declaration): Page {
  const { name, title, argument, options, examples, notes = [], exitCodes: own } = declared;
  const command = `zablab ${name}`;
  const usage = (language: Language): string =>
    [command, argument?.usage ?? '', ['[options]', '[选项]'] as const]
      .map((text) => textIn(text, language))
      .filter(Boolean)
      .join(' ');
  const kinds = (language: Language): string =>
    alternatives(argument?.takes?.map((kind) => fileKinds[kind][language]) ?? [], language);
  const invalid = exitCodes.filter(([code]) => code === '2' && own?.every(([other]) => other !== code));
  const sections: readonly Section[] = [
    { heading: USAGE, rows: [[[usage('en'), usage('zh-CN')], '', '']] },
    { heading: EXAMPLES, rows: examples },
    {
      heading: ['Files', '文件'],
      rows: argument?.takes === undefined ? [] : [['', kinds('en'), kinds('zh-CN')]],
    },
    { heading: ['Options', '选项'], rows: optionRows({ ...options, ...globalOptions }) },
    ...notes,
    { heading: EXIT_CODES, rows: [...(own ?? []), ...invalid].sort(([a], [b]) => Number(a) - Number(b)) },
  ];
  return { command, title, sections: sections.filter(({ rows }) => rows.length > 0) };
}

const optionRows = (options: Options): readonly Row[] =>
  Object.entries(options)
    .filter(([, option]) => option.isUnlisted !== true)
    .map(([key, option]) => [
      optionName(key) + (option.kind === 'flag' ? '' : ` ${option.value}`),
      ...option.text,
    ]);

const textIn = (text: string | Text, language: Language): string =>
  typeof text === 'string' ? text : text[language === 'en' ? 0 : 1];

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;
/** If descriptions would get fewer columns than this, they are printed below the commands. */
const MEANING_COLUMNS_MIN = 24;

/** @returns The page in columns that fit the terminal, ending with a newline. */
export function pageText({ command, title, sections }: Page, context: Context): string {
  const { io, language } = context;
  const paint = context.paint(io.stdout);
  const width = Math.min(io.stdout.columns, COLUMNS_MAX);
  const lines = [...wrap(`${paint.bold(command)} – ${textIn(title, language)}`, width)];
  for (const { heading, rows } of sections) {
    const typedWidth = Math.max(...rows.map(([term]) => widthOf(textIn(term, language))));
    const meaningWidth = width - typedWidth - 4;
    lines.push('', ...wrap(textIn(heading, language), width).map(paint.bold));
    for (const [term, ...text] of rows) {
      const [typed, meaning] = [textIn(term, language), textIn(text, language)];
      if (meaning === '' || meaningWidth < MEANING_COLUMNS_MIN) {
        lines.push(`  ${paint.cyan(typed)}`);
        if (meaning !== '') lines.push(...wrap(meaning, width - 4).map((line) => `    ${line}`));
        continue;
      }
      const [first = '', ...others] = wrap(meaning, meaningWidth);
      lines.push(`  ${paint.cyan(padEnd(typed, typedWidth))}  ${first}`);
      lines.push(...others.map((line) => ' '.repeat(typedWidth + 4) + line));
    }
  }
  return `${lines.join('\n')}\n`;
}

/** @returns The text of `docs/commands.md`. */
export function referencePage(commands: readonly Declaration[]): string {
  const pages = [mainPage(commands), ...commands.map(commandPage)].flatMap(({ command, title, sections }) => [
    `## ${command}`,
    `${title[0].replace(/^./, (letter) => letter.toUpperCase())}.`,
    ...sections.map(markdownOf),
  ]);
  return `${[
    '# Commands',
    '`npm run docs` writes this page from the declarations in `cli/commands`. `zablab help COMMAND`\nprints the same, also in Chinese. [Files](files.md) describes what commands read and write.',
    ...pages,
  ].join('\n\n')}\n`;
}

function markdownOf({ heading: [heading], rows }: Section): string {
  const cells = rows.map(([term, meaning]) => [term === '' ? '' : `\`${textIn(term, 'en')}\``, meaning]);
  if (cells.length === 1 && cells.flat().includes('')) return `${heading}: ${cells.flat().join('')}`;
  const lines = cells.map((row) => `| ${row.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`);
  return [`| ${heading} | |`, '|---|---|', ...lines].join('\n');
}
