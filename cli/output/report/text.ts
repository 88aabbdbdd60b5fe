/** The record as text: for a terminal, for the message of an error in a test, and inside the other formats. */
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { type Paint, paintFor } from '../../terminal/paint.ts';
import { type Block, table } from '../../terminal/table.ts';
import { unbroken, wrap } from '../../terminal/width.ts';
import { outputLines, sentenceLines } from '../outputLine.ts';
import { knownBugTexts } from '../releaseText.ts';
import { linkOf, placeOf } from './problems.ts';
import { type About, type FailureRecord, type Judged, WAYS } from './record.ts';
import { recordMessage } from './texts.ts';
import { type Explanation, moment, say } from '../../../scenarios/index.ts';
import { runMessage } from '../runTexts.ts';

export interface Layout {
  readonly columns: number;
  readonly paint: Paint;
}

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;

export const layoutOf = (output: Context['io']['stdout'], context: Context): Layout => ({
  columns: Math.min(output.columns, COLUMNS_MAX),
  paint: context.paint(output),
});

const PLAIN: Layout = {
  columns: COLUMNS_MAX,
  paint: paintFor({ isTTY: false, columns: COLUMNS_MAX, write: () => {} }, {}),
};

/**
 * @param printed - How many failures have been printed already.
 * @returns Each failure, and what was missed; nothing if it has passed. Each part begins with an empty line.
 */
export const recordLines = (
  checked: Judged,
  layout: Layout,
  context: Context,
  printed = 0,
): readonly string[] => [
  ...checked.failures.slice(printed).flatMap((failure) => failureLines(checked, failure, layout, context)),
  ...missedLines(checked, layout, context),
];

/** @returns The same without colours, for the message of an error. No sentence is broken, so that a test can look for it. */
export const recordText = (checked: Judged, context: Context): string =>
  recordLines(checked, { ...PLAIN, columns: Number.POSITIVE_INFINITY }, context)
    .join('\n')
    .trim();

export function failureLines(
  about: Pick<About, 'shown'>,
  failure: FailureRecord,
  layout: Layout,
  context: Context,
): readonly string[] {
  const { columns, paint } = layout;
  const { sentence, condition = null, knownBug = null, facts = [] } = failure;
  const place = placeOf(about, failure);
  const rows: readonly Block[] = [
    [context.text(recordMessage('record.place')), place === null ? [] : [oneLine(place)]],
    ...facts,
    [context.text({ id: 'fuzz.bug', params: {} }), knownBugTexts(knownBug, context)],
  ];
  const ways = wayLines(failure, paint, context);
  return [
    '',
    ...wrap(`✗ ${oneLine(sentence)}`, columns, '  ').map(paint.red),
    ...(condition === null ? [] : wrap(`  ${oneLine(condition)}`, columns, '  ').map(paint.bold)),
    ...table(rows, columns, paint),
    ...storyLines(failure, layout, context),
    ...(ways.length === 0 ? [] : ['', ...ways]),
  ];
}

/** @returns The steps, the explanation and the values of the servers, each after an empty line. */
export function storyLines(
  { steps = [], explanation = null, values = [] }: Partial<FailureRecord>,
  { columns, paint }: Layout,
  context: Context,
): readonly string[] {
  const parts = [
    steps.map((line) => `  ${oneLine(line)}`),
    explanation === null
      ? []
      : 'causes' in explanation
        ? explanation.causes.flatMap(({ atUs, text }) =>
            sentenceLines(atUs, oneLine(text), columns, paint, String),
          )
        : explanationLines(explanation, columns, context, paint),
    table([[context.text(recordMessage('record.servers')), values.map(oneLine)]], columns, paint),
  ];
  return parts.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines]));
}

/** @returns All that follows the line of a failure in a file, but the command that repeats it. */
export function plainDetails(failure: FailureRecord, context: Context): readonly string[] {
  const others = { ...failure, commands: { ...failure.commands, repeat: null }, link: null };
  const ways = wayLines(others, PLAIN.paint, context);
  const lines = [...storyLines(failure, PLAIN, context), ...(ways.length === 0 ? [] : ['', ...ways])];
  return lines.length === 0 || ways.length > 0 ? lines : [...lines, ''];
}

/** @returns The commands, files and links that show more. */
function wayLines(failure: FailureRecord, paint: Paint, context: Context): readonly string[] {
  const { commands = {}, output = null, link = null } = failure;
  const tooLong = link === null ? null : recordMessage('record.linkTooLong', { characters: link.length });
  const all = [
    ...WAYS.map((way) => [way, commands[way] ?? null] as const),
    ['output', output],
    ['link', linkOf(failure) ?? (tooLong && context.text(tooLong))],
  ] as const;
  return commandLines(
    all.flatMap(([way, typed]) =>
      typed === null ? [] : [[context.text(recordMessage(`record.${way}`)), oneLine(typed)] as const],
    ),
    paint,
  );
}

/** Commands are never wrapped, so that they can be copied. */
export const commandLines = (
  commands: readonly (readonly [label: string, typed: string])[],
  paint: Paint,
): readonly string[] =>
  table(
    commands.map(([name, typed]) => [name, [typed]]),
    Number.POSITIVE_INFINITY,
    paint,
  );

/** @returns What was asked for and never happened, or had nothing to judge; nothing if there is none. */
export function missedLines(
  checked: Judged,
  { columns, paint }: Layout,
  context: Context,
): readonly string[] {
  const { failures, missed } = checked;
  if (missed.length === 0) return [];
  const heading = recordMessage(failures.length === 0 ? 'record.noVerdictHeading' : 'record.missedHeading');
  return [
    '',
    ...wrap(context.text(heading), columns).map(paint.yellow),
    ...missed.flatMap((one) => {
      const line = [placeOf(checked, one) ?? [], one.sentence].flat().join(': ');
      return wrap(`? ${oneLine(line)}`, columns, '  ');
    }),
  ];
}

/** Prints a causal chain from a fault to a violated property, then what the property says. */
function explanationLines(
  { lines, sentence, values, atUs, loop }: Explanation,
  columns: number,
  context: Context,
  paint: Paint,
): readonly string[] {
  const { language } = context;
  const shown = values === null ? '' : aside(say(values, language), context);
  const claim = withoutStop(say(sentence, language)) + shown;
  const broken = context.text({ id: 'fuzz.brokenAt', params: { sentence: claim } });
  return [
    ...lines.flatMap((line) => outputLines(line, columns, context, paint)),
    ...(loop === null
      ? []
      : sentenceLines(loop.untilUs, loopText(loop, context), columns, paint, paint.yellow)),
    ...sentenceLines(atUs, broken, columns, paint, paint.red),
  ];
}

const loopText = ({ fromUs, times }: NonNullable<Explanation['loop']>, context: Context): string =>
  context.text(runMessage('explained.loop', { from: unbroken(moment(fromUs)), times }));

const withoutStop = (sentence: string): string => sentence.replace(/[.。]$/, '');

const aside = (text: string, context: Context): string =>
  context.text({ id: 'text.aside', params: { text } });
