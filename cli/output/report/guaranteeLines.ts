/** The table of guarantees in a terminal. */
import type { GuaranteeTable } from '../../../search/guarantees/table.ts';
import type { Context } from '../../terminal/context.ts';
import { type Paint, paintFor } from '../../terminal/paint.ts';
import { padEnd, widthOf, wrap } from '../../terminal/width.ts';
import { type Cells, cellsOf, columnTexts, noteTexts, subjectTexts, triedText } from './guarantees.ts';
import { tableMessage } from './guaranteeTexts.ts';
import type { Judged } from './record.ts';
import { type Layout, missedLines, recordLines } from './text.ts';

const GAP = '  ';
const INDENT = '    ';
/** In a narrower terminal, the cells of a row stand below each other. */
const COLUMNS_MIN = 72;
/** The share of the faults, if they and the causes do not both fit. */
const FAULTS_SHARE = 0.45;

const paintOf = (mark: Cells['mark'], paint: Paint): ((text: string) => string) =>
  ({ '✓': paint.green, '✗': paint.red, '?': paint.yellow, '·': String, '↳': String })[mark];

/** Also of a pipe, such as the log of a job. */
const COLUMNS_OF_FILE = 100;

const labelOf = ({ mark, label }: Pick<Cells, 'mark' | 'label'>): string =>
  `${mark === '↳' ? GAP : ''}${mark} ${label}`;

/** @param isNamed - False: the line before it has named the file and the release. */
export function tableLines(
  table: GuaranteeTable,
  layout: Layout,
  context: Context,
  isNamed = true,
): readonly string[] {
  const [columns, paint] = [context.io.stdout.isTTY ? layout.columns : COLUMNS_OF_FILE, layout.paint];
  const all = cellsOf(table, context).map((cells, at, rows) =>
    rows.slice(0, at).some(({ remedy }) => remedy !== null && remedy === cells.remedy)
      ? { ...cells, remedy: context.text(tableMessage('table.sameRemedy')) }
      : cells,
  );
  const [label = '', faults = '', cause = ''] = columnTexts(context);
  const head = [`  ${label}`, faults, cause];
  const linesOf = gridOf([head, ...all.map((cells) => [labelOf(cells), cells.faults, cells.cause])], columns);
  const subject = subjectTexts(table, context).slice(isNamed ? 0 : 2);
  return [
    ...(widthOf(subject.join(' · ')) <= columns ? [subject] : [subject.slice(0, -2), subject.slice(-2)])
      .filter((parts) => parts.length > 0)
      .flatMap((parts) => wrap(parts.join(' · '), columns, GAP)),
    ...wrap(triedText(table, context), columns, GAP),
    '',
    ...linesOf(head).map(paint.dim),
    ...all.flatMap((cells) => [
      ...linesOf([labelOf(cells), cells.faults, cells.cause]).map(paintOf(cells.mark, paint)),
      ...(cells.remedy === null
        ? []
        : wrap(cells.remedy, columns - 2 * INDENT.length).map((line) => INDENT + GAP + line)),
      ...(cells.command === null ? [] : [INDENT + GAP + paint.cyan(cells.command)]),
    ]),
    ...noteTexts(table, context).flatMap((text, at) => [
      ...(at === 0 ? [''] : []),
      ...wrap(text, columns, GAP),
    ]),
  ];
}

/** Each table begins with an empty line. */
export const tablesLines = ({ tables = [] }: Judged, layout: Layout, context: Context): readonly string[] =>
  tables.flatMap((table) => ['', ...tableLines(table, layout, context)]);

/** For a file. */
export const plainTables = (checked: Judged, context: Context): readonly string[] =>
  tablesLines(checked, { columns: COLUMNS_OF_FILE, paint: paintFor({}) }, context);

/** @param rows - Each has three cells. @returns What lays out one of them. */
function gridOf(rows: readonly (readonly string[])[], columns: number) {
  if (columns < COLUMNS_MIN)
    return ([label = '', ...others]: readonly string[]): readonly string[] => [
      label,
      ...others
        .filter((text) => text !== '')
        .flatMap((text) => wrap(text, columns - 6).map((line) => INDENT + GAP + line)),
    ];
  const widest = (column: number): number => Math.max(...rows.map((row) => widthOf(row[column] ?? '')));
  const left = columns - widest(0) - 2 * GAP.length;
  // Where there is room, a wider gap keeps the last fault and the cause from reading as one phrase.
  const ofFaults = Math.min(
    widest(1) + GAP.length,
    Math.max(left - widest(2), Math.floor(left * FAULTS_SHARE)),
  );
  const widths = [widest(0), ofFaults, left - ofFaults];
  return ([label = '', faults = '', cause = '']: readonly string[]): readonly string[] => {
    const wrapped = [[label], wrap(faults, ofFaults, '   '), wrap(cause, left - ofFaults)];
    return Array.from({ length: Math.max(...wrapped.map(({ length }) => length)) }, (_, line) =>
      wrapped
        .map((lines, column) => padEnd(lines[line] ?? '', widths[column] ?? 0))
        .join(GAP)
        .trimEnd(),
    );
  };
}

/** @returns The reports of the failures that no row explains, and what was missed. Each part begins with an empty line. */
export function besideTableLines(checked: Judged, layout: Layout, context: Context): readonly string[] {
  const failures = checked.failures
    .filter(({ isInTable }) => isInTable !== true || layout.isDetailed === true)
    // The table has the one line that accepts the bugs of its rows.
    .map(({ toAccept, ...failure }) => (toAccept?.needsNoFault ? { ...failure, toAccept } : failure))
    // What is wrong with the file needs no run to be repeated.
    .map((failure) => (failure.kind === 'finding' ? { ...failure, commands: {} } : failure));
  const isFailed = failures.length === 0 && checked.failures.length > 0;
  return [
    ...recordLines({ ...checked, failures, ...(isFailed && { missed: [] }) }, layout, context),
    ...(isFailed ? missedLines(checked, layout, context) : []),
  ];
}
