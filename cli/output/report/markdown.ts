/** The record as Markdown, for the summary of a job. */
import { verdictOf } from '../../../scenarios/run/account/account.ts';
import { groupBy } from '../../../sim/data/groupBy.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import type { GuaranteeTable } from '../../../search/guarantees/table.ts';
import { cellsOf, columnTexts, noteTexts, subjectTexts, triedText } from './guarantees.ts';
import { tableMessage } from './guaranteeTexts.ts';
import { summaryOf } from './json.ts';
import { knownBugNotes, knownBugRows } from './knownBugs.ts';
import { errorsOf, linkOf, placedText, repeatOf } from './problems.ts';
import { accountOfAll, type Checked, countOf, type FailureRecord, isRed, type Report } from './record.ts';
import { plainDetails } from './text.ts';
import { recordMessage } from './texts.ts';

/** @returns The summary, and an item for each failure with its report, a command and a link. Ends with a newline. */
export function markdownReport({ command, checked, summary, notes = [] }: Report, context: Context): string {
  const items = [
    ...checked.filter(isRed).flatMap((one) => itemLines(one, context)),
    ...checked.flatMap((one) =>
      one.kind === 'skipped' ? [`- ➖ ${code(one.shown)}: ${code(one.why)}`] : [],
    ),
  ];
  const mark = markOf(checked);
  const text = summary ?? checked.map((one) => `${code(one.shown)}: ${code(summaryOf(one))}`).join('; ');
  return [
    `### zablab ${command}`,
    '',
    `${mark} ${text}`,
    ...fixesLines(checked, text),
    ...checked
      .flatMap((one) => (one.kind === 'judged' && one.tables) || [])
      .flatMap((table) => guaranteeTable(table, context)),
    ...(items.length === 0 ? [] : ['', ...items]),
    ...checked.flatMap((one) => knownBugTable(one, checked.length > 1, context)),
    ...notes.flatMap((line) => ['', line]),
    '',
  ].join('\n');
}

/** Names the results that had zablab's fixes, unless all had them. Built-in stories are left out beside files of the user. */
function fixesLines(checked: readonly Checked[], summary: string): readonly string[] {
  const results = checked.filter((one) => one.kind === 'judged');
  const own = results.filter(({ folder }) => folder !== null);
  const asked = own.length > 0 ? own : results;
  return [...groupBy(asked, ({ withFixes }) => withFixes)].flatMap(([text, all]) => {
    if (text === undefined || summary.includes(text)) return [];
    const isNamed = all.length < own.length;
    return ['', code(text) + (isNamed ? `: ${all.map(({ shown }) => code(shown)).join(', ')}` : '')];
  });
}

const lineOf = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
const cellOf = (text: string): string => (text === '' ? '' : code(text).replaceAll('|', '\\|'));

function guaranteeTable(table: GuaranteeTable, context: Context): readonly string[] {
  const heading = [...columnTexts(context), context.text(tableMessage('table.next'))];
  const rows = cellsOf(table, context).map(({ mark, label, faults, cause, remedy, command }) => [
    `${mark} ${label}`,
    cellOf(faults),
    cellOf(cause),
    [remedy ?? [], command ?? []].flat().map(cellOf).join('<br>'),
  ]);
  return [
    ...[subjectTexts(table, context).join(' · '), triedText(table, context)].flatMap((text) => [
      '',
      code(text),
    ]),
    '',
    ...[heading, heading.map(() => '---'), ...rows].map(lineOf),
    ...noteTexts(table, context).flatMap((text) => ['', code(text)]),
  ];
}

function knownBugTable(checked: Checked, isNamed: boolean, context: Context): readonly string[] {
  const account = checked.kind === 'judged' && checked.tables === undefined ? checked.account : [];
  const [heading, ...rows] = knownBugRows(account, context);
  if (heading === undefined) return [];
  return [
    ...(isNamed ? ['', code(checked.shown)] : []),
    '',
    lineOf(heading),
    lineOf(heading.map(() => '---')),
    ...rows.map((row) => lineOf(row.map(cellOf))),
    ...knownBugNotes(account, context).flatMap((note) => ['', note]),
  ];
}

const MARKS = { passed: '✅', failed: '❌', noVerdict: '❓' } as const;

const markOf = (checked: readonly Checked[]): string =>
  MARKS[countOf(checked, 'wrong', 'fault') > 0 ? 'failed' : verdictOf(accountOfAll(checked))];

function itemLines(checked: Checked, context: Context): readonly string[] {
  const errors = errorsOf(checked, context, 'each');
  const view = context.text(recordMessage('record.view'));
  // What was missed needs no command of its own beside a failure.
  const ways = (
    errors.some(({ failure }) => failure !== null) ? errors.filter(({ failure }) => failure !== null) : errors
  ).map(({ failure }) => {
    const link = failure === null ? null : linkOf(failure);
    return [
      code(repeatOf(checked, failure)),
      ...(link === null ? [] : [`[${view}](<${link.replace(/[<>\\\p{Cc}]/gu, encodeURIComponent)}>)`]),
    ].join(' · ');
  });
  return [
    `- ${markOf([checked])} ${code(checked.shown)}`,
    ...errors.flatMap((error) => [
      `  - ${code(placedText(checked, error))}`,
      ...(error.failure === null ? [] : detailLines(error.failure, context)),
    ]),
    ...(checked.kind === 'judged' ? [...new Set(ways)].map((way) => `  - ${way}`) : []),
  ];
}

/** In a block of code nothing has a meaning either, and the story can be copied. */
function detailLines(failure: FailureRecord, context: Context): readonly string[] {
  if (failure.inquiry === undefined)
    return (failure.steps ?? []).map((step) => `    - ${code(step.replace(/^- /, ''))}`);
  const text = plainDetails(failure, context)
    .join('\n')
    .replace(/^\n+|\n+$/g, '');
  if (text === '') return [];
  const fence = fenceFor(text, 3);
  return [`${fence}text`, ...text.split(/\r\n?|\n/).map(oneLine), fence].map((line) =>
    `    ${line}`.trimEnd(),
  );
}

const fenceFor = (text: string, least: number): string =>
  '`'.repeat(Math.max(least, ...[...text.matchAll(/`+/g)].map(([run]) => run.length + 1)));

/** @returns A heading and its items, as paragraphs of `notes`. */
export const listNotes = (lines: readonly string[]): readonly string[] =>
  lines.map((line, at) => `${at === 0 ? '' : '- '}${code(line)}`);

/** In a code span nothing has a meaning: no link, no HTML, no mention, no emoji. */
function code(text: string): string {
  const line = oneLine(text);
  const fence = fenceFor(line, 1);
  const space = /^`|`$|^ .* $/.test(line) ? ' ' : '';
  return `${fence}${space}${line}${space}${fence}`;
}
