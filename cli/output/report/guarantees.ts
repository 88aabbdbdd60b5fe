/** The table of guarantees as cells of text, which the terminal, Markdown and HTML lay out; and as JSON. */
import { moment } from '../../../scenarios/text/format.ts';
import {
  type Breach,
  breachesIn,
  bugsToAcceptIn,
  type GuaranteeTable,
  isFailing,
  type Row,
} from '../../../search/guarantees/table.ts';
import { isClientGuarantee } from '../../../search/guarantees/guarantee.ts';
import type { Context } from '../../terminal/context.ts';
import { commandOnFile, oneLine, shellWords } from '../../terminal/oneLine.ts';
import { unbroken } from '../../terminal/width.ts';
import { tableMessage } from './guaranteeTexts.ts';

export interface Cells {
  /** `·`: it is broken, and does not fail the search. `?`: unknown. `↳`: the line adds to the row above it. */
  readonly mark: '✓' | '✗' | '·' | '?' | '↳';
  readonly label: string;
  readonly faults: string;
  readonly cause: string;
  readonly remedy: string | null;
  readonly command: string | null;
}

export const columnTexts = (context: Context): readonly string[] =>
  (['table.guarantee', 'table.fewest', 'table.cause'] as const).map((id) => context.text(tableMessage(id)));

/** @returns The parts of the first line: the file, the release, the voters, and what they survive. */
export function subjectTexts(
  { file, release, ensemble }: GuaranteeTable,
  context: Context,
): readonly string[] {
  const { failoverUs } = ensemble;
  // "Up to" must not round down.
  const failover = failoverUs === null ? null : moment(Math.ceil(failoverUs / 100_000) * 100_000, 1);
  return [
    oneLine(file),
    oneLine(release[context.language]),
    context.text(tableMessage('table.voters', ensemble)),
    context.text(tableMessage('table.quorum', { ...ensemble, failover })),
  ];
}

export const triedText = (table: GuaranteeTable, context: Context): string =>
  context.text(tableMessage('table.tried', table));

const commandOf = ({ capsule, run }: Breach, { options }: GuaranteeTable): string =>
  commandOnFile('explain', capsule) ?? shellWords(['zablab', 'fuzz', ...options, '--only', String(run)]);

function breachCells(breach: Breach, table: GuaranteeTable, context: Context): Omit<Cells, 'mark' | 'label'> {
  const { language } = context;
  const { faults, faultsText, cause } = breach;
  const remedy = cause?.remedy?.[language];
  return {
    faults: oneLine(context.text(tableMessage('table.faults', { faults, text: faultsText[language] }))),
    cause: oneLine(cause?.text[language] ?? context.text(tableMessage('table.unexamined'))),
    remedy:
      remedy === undefined ? null : oneLine(context.text(tableMessage('table.remedy', { text: remedy }))),
    command: oneLine(commandOf(breach, table)),
  };
}

function rowCells(row: Row, table: GuaranteeTable, context: Context): readonly Cells[] {
  const { name, result, fewest, withHealthyDisks, excused } = row;
  const label = context.text(tableMessage('table.name', { name }));
  const noneText = context.text(
    tableMessage('table.none', { result: result === 'broken' ? 'noneFound' : result }),
  );
  const none = { faults: noneText, cause: '', remedy: null, command: null };
  if (fewest === null) {
    const runs = name === 'outage' ? table.unrecovered : 0;
    const note =
      result === 'atRisk'
        ? tableMessage('table.atRisk')
        : runs > 0 && tableMessage('table.unrecovered', { runs });
    // ZooKeeper does not give the guarantees of clients, so a search that has missed the way does not confirm them.
    const found = isClientGuarantee(name) ? '·' : table.isIncomplete ? '?' : '✓';
    return [
      { ...none, mark: result === 'noneFound' ? found : '?', label, cause: note ? context.text(note) : '' },
    ];
  }
  const cells = breachCells(fewest, table, context);
  const below = (message: Parameters<Context['text']>[0], breach: Breach | null): Cells => ({
    mark: '↳',
    label: context.text(message),
    ...(breach === null ? none : breachCells(breach, table, context)),
  });
  if (fewest.excuse !== undefined) {
    const excuse = context.text(tableMessage('table.excused', { excuse: fewest.excuse }));
    const cause = context.text(tableMessage('table.excusedCause', { excuse, cause: cells.cause }));
    return [{ ...cells, mark: '·', label, cause }, below(tableMessage('table.besides'), null)];
  }
  return [
    { ...cells, mark: isFailing(fewest, table.names) ? '✗' : '·', label },
    ...(withHealthyDisks === undefined ? [] : [below(tableMessage('table.healthy'), withHealthyDisks)]),
    ...(excused?.excuse === undefined
      ? []
      : [below(tableMessage('table.excused', { excuse: excused.excuse }), excused)]),
  ];
}

export const cellsOf = (table: GuaranteeTable, context: Context): readonly Cells[] =>
  table.rows.flatMap((row) => rowCells(row, table, context));

/** @returns The paragraphs below the table. */
export function noteTexts(table: GuaranteeTable, context: Context): readonly string[] {
  const { rows, accept } = table;
  const cells = cellsOf(table, context);
  const hasNone = rows.some(
    (row) => row.result === 'noneFound' || row.withHealthyDisks === null || row.fewest?.excuse,
  );
  const hasRemedy = cells.some(({ remedy }) => remedy !== null);
  const bugs = bugsToAcceptIn(table);
  const option = unbroken(oneLine(`--accept ${bugs.join()}`));
  return [
    ...(hasNone ? [tableMessage('table.noProof')] : []),
    ...(cells.some(({ mark }) => mark === '·') ? [tableMessage('table.neutral')] : []),
    ...(hasRemedy ? [tableMessage('table.remedies')] : []),
    ...(bugs.length === 0
      ? []
      : [tableMessage('table.toAccept', { option, isReplaced: accept.length > 0, hasRemedy })]),
  ].map((message) => context.text(message));
}

/** @returns The rows that fail the search, in one line; nothing if there is none. */
export function brokenTexts({ rows, names }: GuaranteeTable, context: Context): readonly string[] {
  const broken = rows.flatMap(({ name, fewest }) => {
    if (fewest === null || !isFailing(fewest, names)) return [];
    const params = { name: context.text(tableMessage('table.name', { name })), faults: fewest.faults };
    return context.text(tableMessage('table.brief', params));
  });
  return broken.length === 0 ? [] : [context.text(tableMessage('table.summary', { broken }))];
}

function breachEntry(breach: Breach | null, table: GuaranteeTable, { language }: Context) {
  const cause = breach?.cause ?? null;
  return {
    faults: breach?.faults ?? null,
    faultKinds: breach?.verbs ?? [],
    cause: cause?.text[language] ?? null,
    causeKind: cause?.kind ?? null,
    bugs: cause?.bugs ?? [],
    remedy: cause?.remedy?.[language] ?? null,
    excuse: breach?.excuse ?? null,
    capsule: breach?.capsule ?? null,
    command: breach && commandOf(breach, table),
  };
}

/** @returns The fields of JSON documents; none without a table. Merged results can have several tables. */
export const guaranteeFields = (
  tables: readonly GuaranteeTable[] = [],
  context: Context,
): Partial<GuaranteeFields> => (tables.length === 0 ? {} : fieldsOf(tables, context));

export type GuaranteeFields = ReturnType<typeof fieldsOf>;

function fieldsOf(tables: readonly GuaranteeTable[], context: Context) {
  const guarantees = tables.flatMap((table) =>
    table.rows.map((row) => ({
      name: row.name,
      file: table.file,
      result: row.result,
      fails: breachesIn(row).some((breach) => isFailing(breach, table.names)),
      ...breachEntry(row.fewest, table, context),
      withHealthyDisks:
        row.withHealthyDisks === undefined ? null : breachEntry(row.withHealthyDisks, table, context),
      excused: row.excused === undefined ? null : breachEntry(row.excused, table, context),
    })),
  );
  const tried = tables.map((table) => {
    const { voters, observers, mayBeDown, failoverUs } = table.ensemble;
    return {
      file: table.file,
      voters,
      observers,
      mayBeDown,
      failoverMs: failoverUs && failoverUs / 1_000,
      ...table.tried,
      allSingleFaults: table.singleFaults,
      complete: !table.isIncomplete,
      toAccept: bugsToAcceptIn(table),
    };
  });
  return { guarantees, tried };
}
