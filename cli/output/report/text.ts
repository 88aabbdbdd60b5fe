/** The record as text: for a terminal, for the message of an error in a test, and inside the other formats. */
import { badIn } from '../../../scenarios/run/account/account.ts';
import { LEADERLESS } from '../../../scenarios/run/failure.ts';
import { shortBugText } from '../../../scenarios/text/bugs.ts';
import { list } from '../../../scenarios/text/format.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { type Paint, paintFor } from '../../terminal/paint.ts';
import { type Block, table } from '../../terminal/table.ts';
import { clipped, widthOf, wrap } from '../../terminal/width.ts';
import { fullName } from '../propertyText.ts';
import { causeLines, causesOf } from './causes.ts';
import { blocksOf, cutTo, withoutDetails } from './fit.ts';
import { causeOf, headlinesOf } from './inquiry.ts';
import { placeOf } from './problems.ts';
import type { FailureRecord, Judged } from './record.ts';
import { acceptOption } from './remedyRows.ts';
import { alsoViolatedTexts, type Reported, rowsOf } from './rows.ts';
import { recordMessage } from './texts.ts';
import { type Way, waysOf } from './ways.ts';

export interface Layout {
  readonly columns: number;
  readonly paint: Paint;
  /** Adds the timeline, the values of the servers and the whole link, and leaves nothing out. */
  readonly isDetailed?: boolean;
  /** Before each headline; by default a cross. */
  readonly mark?: string;
}

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;
/** A narrower terminal gets a taller report, and not a poorer one. */
const COLUMNS_MIN = 80;
/** Of a report, besides its story. */
const LINES_MAX = 40;
/** The message of a user's claim can have any length. */
const HEADLINE_WIDTH_MAX = 5 * COLUMNS_MAX;

export const layoutOf = (output: Context['io']['stdout'], context: Context, isDetailed = false): Layout => ({
  isDetailed,
  columns: Math.min(output.columns, COLUMNS_MAX),
  paint: context.paint(output),
});

const PLAIN: Layout = {
  columns: COLUMNS_MAX,
  paint: paintFor({}),
};

/**
 * @param printed - How many failures have been printed already.
 * @returns Each failure, and what was missed; nothing if it has passed. Each part begins with an empty line.
 */
export function recordLines(
  checked: Judged,
  layout: Layout,
  context: Context,
  printed = 0,
): readonly string[] {
  const { failures } = checked;
  const isReported = failures.some(({ inquiry }) => inquiry !== undefined);
  // One event often violates several properties. The report is about the first.
  const bare = badIn(checked.account).flatMap(({ name, text }) =>
    'id' in text && text.id === 'account.violated' && text.params.message === null ? name : [],
  );
  const isOnlyNamed = ({ kind, name, inquiry, run }: FailureRecord): boolean =>
    isReported && kind === 'property' && (inquiry ?? run) === undefined && bare.includes(name);
  const rest = failures.slice(printed).filter((failure) => !isToldAsOutage(failure, failures));
  const named = failures.flatMap(({ alsoViolated = [] }) => alsoViolated);
  const others = rest.filter(isOnlyNamed).flatMap(({ name }) => (named.includes(name) ? [] : [name]));
  return [
    ...rest.flatMap((failure) =>
      isOnlyNamed(failure) || isRepeat(failure, failures, layout)
        ? []
        : failureLines(checked, failure, layout, context),
    ),
    ...repeatLines(failures, layout, context),
    ...paragraph(headlineLines(alsoViolatedTexts(others, context), layout)),
    ...missedLines(checked, layout, context),
    ...acceptLines(checked, layout, context),
  ];
}

/** Whether it only says that the ensemble stays without a leader, as the outage in another report does. */
export const isToldAsOutage = (
  { name, inquiry, run }: FailureRecord,
  all: readonly FailureRecord[],
): boolean =>
  name === LEADERLESS &&
  (inquiry ?? run) === undefined &&
  all.some((other) => other.inquiry?.harms?.some((harm) => harm.name === 'outage'));

/** Whether an earlier failure has the same cause. */
export function isRepeat(
  failure: FailureRecord,
  all: readonly FailureRecord[],
  { isDetailed }: Layout,
): boolean {
  const cause = isDetailed === true ? null : causeOf(failure);
  const at = all.findIndex((other) => causeOf(other) === cause);
  return cause !== null && at >= 0 && all[at] !== failure;
}

/** @returns What stands for the failures that have no report of their own. */
export function repeatLines(
  all: readonly FailureRecord[],
  layout: Layout,
  context: Context,
): readonly string[] {
  const repeats = all.filter((one) => isRepeat(one, all, layout));
  const names = list([...new Set(repeats.map(({ name }) => fullName(name, context)))], context.language);
  const isOfSearch = repeats.some(({ run }) => run !== undefined);
  const text = context.text(recordMessage('record.sameCause', { names, isOfSearch }));
  return repeats.length === 0 ? [] : wrap(oneLine(text), layout.columns, '  ');
}

/** @returns What accepts the known bugs of all failures together; nothing if the report of the first has named them all. */
export function acceptLines(
  { subject, failures }: Judged,
  { columns }: Layout,
  context: Context,
): readonly string[] {
  const lists = failures.flatMap(({ toAccept }) => toAccept ?? []);
  const shown = lists.flatMap(({ bugs }) => bugs);
  const bugs = lists.find(({ all }) => all)?.all ?? shown;
  if (bugs.every((bug) => lists[0]?.bugs.includes(bug))) return [];
  const option = acceptOption(subject, [...lists.flatMap(({ before }) => before), ...bugs]);
  const messages = [
    ...bugs
      .filter((bug) => !shown.includes(bug))
      .map((bug) => recordMessage('record.otherRun', { bug: shortBugText(bug, context.language) })),
    recordMessage('record.toAcceptAll', { option }),
  ];
  return ['', ...messages.flatMap((message) => wrap(context.text(message), columns, '  '))];
}

/** @returns The same without colours, for the message of an error. No sentence is broken, so that a test can look for it. */
export const recordText = (checked: Judged, context: Context): string =>
  recordLines(checked, { ...PLAIN, columns: Number.POSITIVE_INFINITY }, context)
    .join('\n')
    .trim();

/**
 * The one report of a failure, for each command and test: what happened, why, the cause, the faults, the remedy, the story, and at most
 * three commands. It begins with an empty line.
 */
export function failureLines(
  about: Reported,
  failure: FailureRecord,
  layout: Layout,
  context: Context,
): readonly string[] {
  return [...openingLines(failure, layout, context), ...belowHeadlines(about, failure, layout, context)];
}

/** The beginning of a report, which a command can print while it still looks for the remedy. */
export const openingLines = (failure: FailureRecord, layout: Layout, context: Context): readonly string[] => [
  '',
  ...headlineLines(headlinesOf(failure, context), layout),
];

export const headlineLines = (
  headlines: readonly string[],
  { columns, paint, mark = '✗', isDetailed = false }: Layout,
): readonly string[] =>
  headlines
    .map((text) => (isDetailed || columns === Infinity ? text : clipped(text, HEADLINE_WIDTH_MAX)))
    .flatMap((text) => wrap(`${mark} ${oneLine(text)}`, columns, '  '))
    .map(paint.red);

export function belowHeadlines(
  about: Reported,
  failure: FailureRecord,
  layout: Layout,
  context: Context,
): readonly string[] {
  const { columns, paint, isDetailed = false } = layout;
  const { inquiry, steps = [], explanation = null } = failure;
  const ways = waysOf(
    failure,
    { hasTimeline: isDetailed, isWhole: isDetailed || columns === Infinity },
    context,
  );
  const timeline = isDetailed && explanation !== null ? causesOf(explanation, inquiry, context, true) : [];
  return [
    ...table(fittedRows(about, failure, ways, layout, context), columns, paint),
    ...paragraph(causeLines(timeline, columns, paint, context)),
    ...paragraph((inquiry?.story ?? steps).map((line) => `  ${oneLine(line)}`)),
    ...paragraph(commandLines(ways, paint)),
  ];
}

/** The empty lines before the headlines, the story and the commands. */
const GAPS = 3;

function fittedRows(
  about: Reported,
  failure: FailureRecord,
  ways: readonly Way[],
  { columns, isDetailed = false }: Layout,
  context: Context,
): readonly Block[] {
  const rows = rowsOf(about, failure, isDetailed, context);
  if (isDetailed) return blocksOf(rows);
  const roomAt = (width: number): number => {
    const headlines = headlineLines(headlinesOf(failure, context), { ...PLAIN, columns: width });
    // The terminal wraps a long command. A link is not read, so it counts as one line.
    const commands = commandLines(ways, PLAIN.paint).map((line) =>
      line.includes('://') ? 1 : Math.ceil(widthOf(line) / width),
    );
    return LINES_MAX - GAPS - headlines.length - commands.reduce((sum, lines) => sum + lines, 0);
  };
  const width = Math.min(Math.max(columns, COLUMNS_MIN), COLUMNS_MAX);
  return cutTo(withoutDetails(rows, roomAt(width), width), roomAt(COLUMNS_MAX), COLUMNS_MAX);
}

const paragraph = (lines: readonly string[]): readonly string[] => (lines.length === 0 ? [] : ['', ...lines]);

/** @returns All that follows the line of a failure in a file, which has its sentence, its place, and the command that repeats it. */
export function plainDetails(failure: FailureRecord, context: Context): readonly string[] {
  const commands = { ...failure.commands, repeat: null };
  const rest = { ...failure, sentence: '', position: null, condition: null, commands, link: null };
  const lines = belowHeadlines({ shown: '' }, rest, PLAIN, context);
  return lines.length === 0 || Object.values(commands).some(Boolean) ? lines : [...lines, ''];
}

/** @returns The rows that follow the argument, for a page that draws the rest itself. */
export const factBlocks = (failure: FailureRecord, context: Context): readonly Block[] => {
  const rest = {
    ...failure,
    sentence: '',
    position: null,
    values: [],
    ...(failure.inquiry && { inquiry: { ...failure.inquiry, argument: [] } }),
  };
  return blocksOf(rowsOf({ shown: '' }, rest, true, context));
};

/** Commands are never wrapped, so that they can be copied. */
export const commandLines = (commands: readonly Way[], paint: Paint): readonly string[] =>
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
  plain: Parameters<Context['text']>[0] = recordMessage('record.noVerdictHeading'),
): readonly string[] {
  const { failures, missed } = checked;
  if (missed.length === 0) return [];
  const heading = failures.length === 0 ? plain : recordMessage('record.missedHeading');
  return [
    '',
    ...wrap(context.text(heading), columns).map(paint.yellow),
    ...missed.flatMap((one) => {
      const line = [placeOf(checked, one) ?? [], one.sentence].flat().join(': ');
      return wrap(`? ${oneLine(line)}`, columns, '  ');
    }),
  ];
}
