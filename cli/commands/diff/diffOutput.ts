/**
 * The output of `zablab diff`: the two runs, the first event that differs, and the fields that differ after
 */
import { beginNarration, narrate } from '../../../scenarios/run/narration/narrate.ts';
import { tell } from '../../../scenarios/run/narration/tell.ts';
import { moment } from '../../../scenarios/text/format.ts';
import type { FieldDifference, RunDifference, TraceRow } from '../../../sim/index.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { type Paint, paintServer } from '../../terminal/paint.ts';
import type { ExecutedRun, ComparedRun } from './comparedRun.ts';
import { clipped, padEnd, padStart, widthOf, wrap } from '../../terminal/width.ts';
import { diffMessage } from './texts.ts';

type Pair<Item> = readonly [Item, Item];

const NAMES = ['A', 'B'] as const;
const FIELDS_MAX = 24;
const TIME_COLUMNS = 11;
const GAP = '  ';
/** Columns of name and time, with their gaps. */
const LEFT_COLUMNS = 1 + GAP.length + TIME_COLUMNS + GAP.length;
/** Rows are computed in chunks, so that a long run does not have to fit in memory. */
const EVENTS_AT_ONCE = 8_192;

export function headingLines(sides: Pair<ComparedRun>, context: Context, paint: Paint): readonly string[] {
  const names = sides.map(({ story, seed, path }) => {
    const run = context.text(diffMessage('diff.run', { story, seed }));
    if (path === null) return oneLine(run);
    const text = context.text(diffMessage('diff.fromFile', { path }));
    return oneLine(run + context.text({ id: 'text.aside', params: { text } }));
  });
  const width = Math.max(...names.map(widthOf));
  const lines = sides.map(({ digest, events }, index) => {
    const size = context.text(diffMessage('diff.size', { events }));
    return `${paint.bold(NAMES[index] ?? '')}${GAP}${padEnd(names[index] ?? '', width)}${GAP}${paint.dim(`${digest}${GAP}${size}`)}`;
  });
  const notes = sides.flatMap((side) =>
    side.kind === 'read' ? wrap(oneLine(context.text(side.why)), context.io.stdout.columns) : [],
  );
  return [...lines, ...notes.map(paint.yellow), ''];
}

export function equalLines(
  a: ComparedRun,
  b: ComparedRun,
  context: Context,
  paint: Paint,
): readonly string[] {
  const params = { events: a.events };
  const isSameDigest = a.digest === b.digest;
  return [paint.green(context.text(diffMessage(isSameDigest ? 'diff.equal' : 'diff.sameEvents', params)))];
}

/** For two runs of which one could only be read. */
export function sameRowsLines(
  a: ComparedRun,
  b: ComparedRun,
  context: Context,
  paint: Paint,
): readonly string[] {
  if (a.digest === b.digest) return equalLines(a, b, context, paint);
  return [paint.bold(context.text(diffMessage('diff.sameRows', { events: a.events })))];
}

export function differenceLines(
  a: ExecutedRun,
  b: ExecutedRun,
  { event, rows, states }: RunDifference,
  context: Context,
  paint: Paint,
): readonly string[] {
  const atUs = Math.min(...rows.flat().map(({ t }) => t));
  const part = context.text(diffMessage('diff.part', { event, at: moment(atUs, 6) }));
  const sentences = [sentencesOf(a, event, rows[0], context), sentencesOf(b, event, rows[1], context)];
  return [
    paint.bold(part),
    '',
    ...sentences.flatMap((lines, index) =>
      runLines(NAMES[index] ?? '', lines, rows[index] ?? [], context, paint),
    ),
    ...stateLines(states, serversOf(a), context, paint),
  ];
}

/** @param fields - Differences between the two rows, because the printed rows may be cut before them. */
export function rowDifferenceLines(
  rows: Pair<TraceRow | null>,
  fields: readonly FieldDifference[],
  context: Context,
  paint: Paint,
): readonly string[] {
  const [first] = rows.flatMap((row) => (row === null ? [] : [row]));
  const params = { row: first?.i ?? 0, at: moment(first?.t ?? 0, 6) };
  return [
    paint.bold(context.text(diffMessage('diff.partRow', params))),
    '',
    ...rows.flatMap((row, index) =>
      runLines(NAMES[index] ?? '', [null], row === null ? [] : [row], context, paint),
    ),
    ...(fields.length === 0 ? [] : [paint.bold(context.text(diffMessage('diff.fields')))]),
    ...fields.slice(0, FIELDS_MAX).flatMap((field) => fieldLines(field, context, paint)),
  ];
}

/** @returns The sentence of each row; null for rows that the narration skips. */
function sentencesOf(
  { scenario, recording }: ExecutedRun,
  event: number,
  rows: readonly TraceRow[],
  context: Context,
): readonly (string | null)[] {
  const narration = beginNarration(scenario);
  for (let first = 1; first < event; first += EVENTS_AT_ONCE) {
    const last = Math.min(first + EVENTS_AT_ONCE, event) - 1;
    for (const row of recording.rows(first, Math.min(last, recording.eventCount)).rows())
      narrate(narration, row);
  }
  return rows.map((row) => {
    const line = narrate(narration, row);
    return line === null ? null : tell(line, context.language);
  });
}

function runLines(
  name: string,
  sentences: readonly (string | null)[],
  rows: readonly TraceRow[],
  context: Context,
  paint: Paint,
): readonly string[] {
  if (rows.length === 0)
    return [`${paint.bold(name)}${GAP}${paint.dim(context.text(diffMessage('diff.over')))}`, ''];
  const width = context.io.stdout.columns - LEFT_COLUMNS;
  const lines = rows.flatMap((row, index) => {
    const time = paint.dim(padStart(moment(row.t, 6), TIME_COLUMNS));
    const [first = '', ...others] = rowTexts(row, sentences[index] ?? null, Math.max(24, width), paint);
    const left = `${index === 0 ? paint.bold(name) : ' '}${GAP}${time}${GAP}`;
    return [left + first, ...others.map((line) => ' '.repeat(LEFT_COLUMNS) + line)];
  });
  return [...lines, ''];
}

/** The row's kind and its sentence; its data for rows that the narration skips. */
function rowTexts(row: TraceRow, sentence: string | null, width: number, paint: Paint): readonly string[] {
  const { node, peer } = row;
  // A trace file may contain anything here.
  const kind = oneLine(row.kind);
  if (sentence !== null) return wrap(`${kind}${GAP}${sentence}`, width).map((line) => line.trimStart());
  const own = node === 0 ? '' : ` ${paintServer(paint, node, String(node))}`;
  const other = peer === 0 ? '' : ` ${kind === 'send' ? '→' : '←'} ${paintServer(paint, peer, String(peer))}`;
  const head = `${kind}${own}${other}`;
  if (row.data === null) return [head];
  const data = clipped(valueText(row.data), Math.max(20, width - widthOf(head) - GAP.length));
  return [`${head}${GAP}${paint.dim(data)}`];
}

const serversOf = ({ scenario }: ExecutedRun): readonly number[] =>
  scenario.run.ensemble.servers.map(({ id }) => id);

function stateLines(
  states: RunDifference['states'],
  servers: readonly number[],
  context: Context,
  paint: Paint,
): readonly string[] {
  if (states.length === 0) return [context.text(diffMessage('diff.noStates'))];
  const fields = states.flatMap(({ process, fields }) => fields.map((field) => ({ process, field })));
  const shown = fields.slice(0, FIELDS_MAX);
  const lines = [paint.bold(context.text(diffMessage('diff.states')))];
  let last: number | null = null;
  for (const { process, field } of shown) {
    if (process !== last) {
      lines.push(`  ${paintServer(paint, process, processName(process, servers, context))}`);
      last = process;
    }
    lines.push(...fieldLines(field, context, paint));
  }
  const more = fields.length - shown.length;
  if (more > 0) lines.push(`  ${paint.dim(context.text(diffMessage('diff.more', { fields: more })))}`);
  return lines;
}

/** Process numbers after the last server are clients. */
function processName(process: number, servers: readonly number[], context: Context): string {
  if (servers.includes(process)) return context.text(diffMessage('diff.server', { server: process }));
  return context.text(diffMessage('diff.client', { client: process - Math.max(...servers) }));
}

/** Prints both values on one line if they fit, otherwise on two. */
function fieldLines({ path, a, b }: FieldDifference, context: Context, paint: Paint): readonly string[] {
  const name = path === '' ? context.text(diffMessage('diff.whole')) : path;
  const width = context.io.stdout.columns;
  const [textA, textB] = [a, b].map((value) =>
    value === undefined ? context.text(diffMessage('diff.absent')) : valueText(value),
  ) as [string, string];
  const single = `    ${name}${GAP}A ${textA}${GAP}B ${textB}`;
  if (widthOf(single) <= width)
    return [`    ${name}${GAP}${paint.dim('A')} ${textA}${GAP}${paint.dim('B')} ${textB}`];
  const room = Math.max(20, width - 8);
  return [
    `    ${name}`,
    `      ${paint.dim('A')} ${clipped(textA, room)}`,
    `      ${paint.dim('B')} ${clipped(textB, room)}`,
  ];
}

const valueText = (value: unknown): string => oneLine(JSON.stringify(value) ?? '');
