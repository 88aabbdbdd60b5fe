/** The table of guarantees in the page of `zablab report`. */
import type { GuaranteeTable } from '../../../search/guarantees/table.ts';
import { tableMessage } from '../../output/report/guaranteeTexts.ts';
import {
  type Cells,
  cellsOf,
  columnTexts,
  noteTexts,
  subjectTexts,
  triedText,
} from '../../output/report/guarantees.ts';
import { element, escapeMarkup } from '../../output/svg.ts';
import type { Context } from '../../terminal/context.ts';

function rowOf({ mark, label, faults, cause, remedy, command }: Cells): string {
  const next = [
    ...(remedy === null ? [] : [escapeMarkup(remedy)]),
    ...(command === null ? [] : [element('code', {}, escapeMarkup(command))]),
  ];
  const cells = [escapeMarkup(faults), escapeMarkup(cause), next.join('<br>')].map((cell) =>
    element('td', {}, cell),
  );
  return element(
    'tr',
    {},
    element('th', { scope: 'row' }, escapeMarkup(`${mark} ${label}`)) + cells.join(''),
  );
}

export function tablePart(table: GuaranteeTable, context: Context): readonly string[] {
  const head = [...columnTexts(context), context.text(tableMessage('table.next'))].map((text) =>
    element('th', { scope: 'col' }, escapeMarkup(text)),
  );
  return [
    element('h2', {}, escapeMarkup(subjectTexts(table, context).join(' · '))),
    element('p', {}, escapeMarkup(triedText(table, context))),
    element(
      'table',
      {},
      [element('tr', {}, head.join('')), ...cellsOf(table, context).map(rowOf)].join('\n'),
    ),
    ...noteTexts(table, context).map((text) => element('p', {}, escapeMarkup(text))),
  ];
}
