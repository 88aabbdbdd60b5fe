/** `docs/reference/commands.md`, from the help pages. */
import type { Section } from '../../../cli/arguments/declaration.ts';
import { commandPage, english, listed, mainPage, type Page } from '../../../cli/arguments/helpPages.ts';
import { commands } from '../../../cli/commands/commandTable.ts';

const pages = commands.map((one) => commandPage(one, 'en'));
const isOptions = ({ heading }: Section): boolean => heading === english.headings.options;
const options = pages.flatMap(({ sections }) =>
  sections.filter(isOptions).flatMap(({ rows }) => listed(rows)),
);
const uses = (row: readonly string[]): number => options.filter((one) => one.join() === row.join()).length;
/** If commands share an option with two meanings, this has the more common one. */
const shared = new Map(
  options
    .filter((row) => uses(row) > 1 && uses(row) < pages.length)
    .sort((a, b) => a[0].localeCompare(b[0], 'en') || uses(a) - uses(b)),
);

function tableOf({ heading, rows }: Section): string {
  const cells = listed(rows).map(([term, meaning]) => [term === '' ? '' : `\`${term}\``, meaning]);
  if (cells.length === 1 && cells.flat().includes('')) return `${heading}: ${cells.flat().join('')}`;
  const lines = cells.map((row) => `| ${row.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`);
  return [`| ${heading} | meaning |`, '|---|---|', ...lines].join('\n');
}

function optionsOf({ heading, rows }: Section): readonly string[] {
  const all = listed(rows).filter((row) => uses(row) < pages.length);
  const own = all.filter(([term, meaning]) => shared.get(term) !== meaning);
  const names = all.filter((row) => !own.includes(row)).map(([term]) => `\`${term.split(' ')[0]}\``);
  return [
    ...(own.length === 0 ? [] : [tableOf({ heading, rows: own })]),
    ...(names.length === 0 ? [] : [`[Shared options](#shared-options): ${names.join(', ')}`]),
  ];
}

const partsOf = ({ command, title, sections }: Page): readonly string[] => [
  `## ${command}`,
  `${title.replace(/^./, (letter) => letter.toUpperCase())}.`,
  ...sections.flatMap((section) => (isOptions(section) ? optionsOf(section) : tableOf(section))),
];

export const commandsPage = `${[
  '# Commands',
  'This page has the help of every command. `zablab help COMMAND` prints the same text in a terminal, and\n`--lang zh-CN` prints it in Chinese. [Files](files.md) describes what the commands read and write, and the\n[glossary](glossary.md) explains words such as story and capsule.',
  ...partsOf(mainPage(commands, 'en')),
  '## Shared options',
  'Each command names the shared options that it takes. If an option has another meaning in a command, the table of that command describes it.',
  tableOf({ heading: english.headings.options, rows: [...shared] }),
  ...pages.flatMap(partsOf),
].join('\n\n')}\n`;
