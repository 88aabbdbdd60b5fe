/** Help pages, made from the declarations of the commands. */
import { alternatives } from '../../scenarios/text/format.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { translated } from '../../scenarios/text/translated.ts';
import { fileKindsInEnglish } from '../../scenarios/text/mistakes/files.ts';
import { fileKindsInChinese } from '../../scenarios/text/mistakes/zh-CN/files.ts';
import { type Command, optionName, type Options, type Rows, type Section } from './declaration.ts';
import { globalOptions, serverWords } from './sharedOptions.ts';
import type { Context } from '../terminal/context.ts';
import { padEnd, widthOf, wrap } from '../terminal/width.ts';
import { chinese } from './zh-CN/helpPages.ts';

type Row = readonly [term: string, meaning: string];

export interface Page {
  readonly command: string;
  readonly title: string;
  readonly sections: readonly Section[];
}

export const english = {
  title: 'a simulator of Apache ZooKeeper and its protocol',
  headings: {
    usage: 'Usage',
    examples: 'Examples',
    servers: 'Servers',
    files: 'Input files',
    options: 'Options',
    globalOptions: 'Options of every command',
    environment: 'Environment',
    exitCodes: 'Exit codes',
  },
  /** The parts of the manual that have commands, in its order. */
  groups: { start: 'Start', learn: 'Learn', test: 'Test your code', operate: 'Operate', find: 'Find bugs' },
  usage: '[options]',
  helpCommand: [
    'zablab help [command]',
    'print the help for a command, a verb such as kill, or tickTime, initLimit or syncLimit',
  ],
  storiesAbout: 'Stories that use this verb',
  servers: serverWords,
  examples: {
    'zablab run --servers 5 --do "10s partition leader"':
      'simulate five servers, and cut off their leader after 10 s',
    'zablab list lost write': 'find built-in stories (scenarios) by keywords',
    'zablab list no leader': 'why servers cannot elect or join',
    'zablab run fresh-five': 'run a built-in story: five servers elect a leader',
    'zablab run fresh-five --set start.4=0.5s': 'run that story with server 4 starting at 0.5 s',
    'zablab check stories --junit report.xml': 'check the folder stories/, and write a JUnit report',
    'zablab fuzz --profile split-brain --for 60s': 'fuzz with network partitions for one minute',
  },
  globalOptions,
  flags: { '--help, -h': 'print the help page of the command', '--version, -V': 'print the version' },
  environment: {
    ZABLAB_LANG: 'the language of the output, en or zh-CN (default: from the locale)',
    ZABLAB_PAGE: "the URL at which you host zablab's web page; links in reports point there",
    ZABLAB_QUEUE: 'the URL of Redis for "zablab worker" and "zablab fuzz --queue"',
    ZABLAB_DEBUG: 'if set, zablab prints the stack trace of an internal error',
  },
  exitCodes: {
    0: 'success: everything is as expected',
    1: 'an expectation was not met, or a property was violated',
    2: 'invalid input; one line says what is wrong and where',
    3: 'no verdict: nothing failed, but something was never checked, or a search ended early',
    70: 'internal error of zablab; the message has a command that reproduces it',
    130: 'interrupted',
  },
} as const;

export const wordsIn = (language: Language) => (language === 'en' ? english : translated(english, chinese));
const declaredIn = (language: Language, command: Command) =>
  language === 'en' ? command : command.inChinese();
export const listed = (rows: Rows): readonly Row[] => (Symbol.iterator in rows ? rows : Object.entries(rows));

export function mainPage(commands: readonly Command[], language: Language): Page {
  const { headings, ...words } = wordsIn(language);
  const groups = Object.entries(words.groups).map(([group, heading]) => ({
    heading,
    rows: [
      ...commands
        .filter((one) => one.group === group)
        .map((one): Row => [`zablab ${one.name}`, declaredIn(language, one).title]),
      ...(group === 'start' ? [words.helpCommand] : []),
    ],
  }));
  const sections = [
    { heading: headings.examples, rows: words.examples },
    ...groups,
    { heading: headings.globalOptions, rows: [...optionRows(words.globalOptions), ...listed(words.flags)] },
    { heading: headings.environment, rows: words.environment },
    { heading: headings.exitCodes, rows: words.exitCodes },
  ];
  return { command: 'zablab', title: words.title, sections };
}

export function commandPage(declared: Command, language: Language): Page {
  const { name, title, argument, options, examples, notes = [], exitCodes } = declaredIn(language, declared);
  const { headings, ...words } = wordsIn(language);
  const command = `zablab ${name}`;
  const usage = [command, argument?.usage, words.usage].filter(Boolean).join(' ');
  const names = language === 'en' ? fileKindsInEnglish : fileKindsInChinese;
  const kinds = alternatives(argument?.takes?.map((kind) => names[kind]) ?? [], language);
  const codes = listed(exitCodes ?? []);
  const invalid: readonly Row[] =
    codes.length === 0 || codes.some(([code]) => code === '2') ? [] : [['2', words.exitCodes[2]]];
  const sections: readonly Section[] = [
    { heading: headings.usage, rows: [[usage, '']] },
    { heading: headings.examples, rows: examples },
    { heading: headings.files, rows: kinds === '' ? [] : [['', kinds]] },
    { heading: headings.options, rows: optionRows({ ...options, ...words.globalOptions }) },
    ...notes,
    { heading: headings.exitCodes, rows: [...codes, ...invalid].sort(([a], [b]) => Number(a) - Number(b)) },
  ];
  return { command, title, sections: sections.filter(({ rows }) => listed(rows).length > 0) };
}

const optionRows = (options: Options): readonly Row[] =>
  Object.entries(options)
    .filter(([, option]) => option.isUnlisted !== true)
    .map(([key, option]) => [
      optionName(key) + (option.kind === 'flag' ? '' : ` ${option.value}`),
      option.text,
    ]);

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;
/** If descriptions would get fewer columns than this, they are printed below the commands. */
const MEANING_COLUMNS_MIN = 24;

/** @returns The page in columns that fit the terminal, ending with a newline. */
export function pageText({ command, title, sections }: Page, context: Context): string {
  const { io } = context;
  const paint = context.paint(io.stdout);
  const width = Math.min(io.stdout.columns, COLUMNS_MAX);
  const lines = [...wrap(`${paint.bold(command)} – ${title}`, width)];
  for (const { heading, rows } of sections) {
    const typedWidth = Math.max(...listed(rows).map(([term]) => widthOf(term)));
    const meaningWidth = width - typedWidth - 4;
    lines.push('', ...wrap(heading, width).map(paint.bold));
    for (const [typed, meaning] of listed(rows)) {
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
