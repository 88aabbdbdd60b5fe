/** The record as Markdown, for the summary of a job. */
import { verdictOf } from '../../../scenarios/run/account/account.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { summaryOf } from './json.ts';
import { errorsOf, linkOf, placedText, repeatOf } from './problems.ts';
import { accountOfAll, type Checked, countOf, isRed, type Report } from './record.ts';
import { recordMessage } from './texts.ts';

/** @returns The summary, and an item for each failure with its steps, a command and a link. Ends with a newline. */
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
    ...(items.length === 0 ? [] : ['', ...items]),
    ...notes.flatMap((line) => ['', line]),
    '',
  ].join('\n');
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
    return [code(repeatOf(checked, failure)), ...(link === null ? [] : [`[${view}](<${link}>)`])].join(' · ');
  });
  return [
    `- ${markOf([checked])} ${code(checked.shown)}`,
    ...errors.flatMap((error) => [
      `  - ${code(placedText(checked, error))}`,
      ...(error.failure?.steps ?? []).map((step) => `    - ${code(step.replace(/^- /, ''))}`),
    ]),
    ...(checked.kind === 'judged' ? [...new Set(ways)].map((way) => `  - ${way}`) : []),
  ];
}

/** @returns A heading and its items, as paragraphs of `notes`. */
export const listNotes = (lines: readonly string[]): readonly string[] =>
  lines.map((line, at) => `${at === 0 ? '' : '- '}${code(line)}`);

/** In a code span nothing has a meaning: no link, no HTML, no mention, no emoji. */
function code(text: string): string {
  const line = oneLine(text);
  const longest = Math.max(0, ...[...line.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = '`'.repeat(longest + 1);
  const space = /^`|`$|^ .* $/.test(line) ? ' ' : '';
  return `${fence}${space}${line}${space}${fence}`;
}
