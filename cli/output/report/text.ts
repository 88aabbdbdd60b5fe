/** The record as text: for a terminal, for the message of an error in a test, and inside the other formats. */
import type { Context } from '../../terminal/context.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { sealed } from '../../terminal/guard.ts';
import { type Paint, paintFor } from '../../terminal/paint.ts';
import { type Block, table } from '../../terminal/table.ts';
import { wrap } from '../../terminal/width.ts';
import { fullName } from '../propertyText.ts';
import { argumentLines } from './argument.ts';
import { causeLines, causesOf } from './causes.ts';
import {
  approximationTexts,
  budgetTexts,
  causeOf,
  harmlessTexts,
  harmSearchOf,
  headlinesOf,
  mistakeLabel,
  mistakeTexts,
  needTexts,
  realText,
} from './inquiry.ts';
import { linkOf, placeOf } from './problems.ts';
import { type About, type FailureRecord, type Judged, WAYS } from './record.ts';
import { recordMessage } from './texts.ts';
import { badIn } from '../../../scenarios/run/account/account.ts';
import { LOCAL_PAGE } from '../../files/link.ts';
import { list, moment } from '../../../scenarios/text/format.ts';
import { hasBug, releasesFixing } from '../../../model/bugs/affected.ts';
import { DEFAULT_RELEASE } from '../../../model/release.ts';
import { shortBugText } from '../../../scenarios/text/bugs.ts';

export interface Layout {
  readonly columns: number;
  readonly paint: Paint;
  /** Adds the sentence of the property, the values of the servers, and the whole link. */
  readonly isDetailed?: boolean;
  /** How many lines a report may take. Its least important parts are left out. */
  readonly room?: number;
  /** Before each headline; by default a cross. */
  readonly mark?: string;
}

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;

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
  const rest = failures.slice(printed);
  const named = failures.flatMap(({ alsoViolated = [] }) => alsoViolated);
  const others = rest.filter(isOnlyNamed).flatMap(({ name }) => (named.includes(name) ? [] : [name]));
  return [
    ...rest.flatMap((failure) =>
      isOnlyNamed(failure) || isRepeat(failure, failures, layout)
        ? []
        : failureLines(checked, failure, layout, context),
    ),
    ...repeatLines(failures, layout, context),
    ...paragraph(headlineLines(alsoTexts(others, context), layout)),
    ...missedLines(checked, layout, context),
    ...acceptLines(checked, layout, context),
  ];
}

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

/** @returns What accepts the known bugs among the failures, and the release that has their fixes. */
export function acceptLines(
  { subject, failures }: Judged,
  { columns, paint }: Layout,
  context: Context,
): readonly string[] {
  const shown = failures.flatMap(({ toAccept }) => toAccept?.bugs ?? []);
  const bugs = failures.find(({ toAccept }) => toAccept?.all)?.toAccept?.all ?? shown;
  if (bugs.length === 0) return [];
  const all = [...new Set([...failures.flatMap(({ toAccept }) => toAccept?.before ?? []), ...bugs])];
  const release = bugs.some((bug) => hasBug(bug, DEFAULT_RELEASE) === true)
    ? null
    : list(releasesFixing(bugs), context.language) || DEFAULT_RELEASE;
  const needsNoFault = failures.some(({ toAccept }) => toAccept?.needsNoFault);
  const line =
    subject === 'invariant'
      ? ([context.text(recordMessage('record.inInvariant')), `accept: ['${all.join("', '")}'],`] as const)
      : ([context.text(recordMessage('record.inCommand')), `--accept ${all.join()}`] as const);
  return [
    '',
    ...bugs
      .filter((bug) => !shown.includes(bug))
      .map((bug) =>
        context.text(recordMessage('record.otherRun', { bug: shortBugText(bug, context.language) })),
      ),
    ...wrap(
      context.text(recordMessage(needsNoFault ? 'record.toAcceptOwn' : 'record.toAccept', { release })),
      columns,
    ),
    ...commandLines([line], paint),
  ];
}

function alsoTexts(properties: readonly string[], context: Context): readonly string[] {
  const names = list(
    properties.map((name) => fullName(name, context)),
    context.language,
  );
  return properties.length === 0 ? [] : [context.text(recordMessage('record.alsoViolated', { names }))];
}

/** @returns The same without colours, for the message of an error. No sentence is broken, so that a test can look for it. */
export const recordText = (checked: Judged, context: Context): string =>
  recordLines(checked, { ...PLAIN, columns: Number.POSITIVE_INFINITY }, context)
    .join('\n')
    .trim();

/** The report of a failure: the harm, the mistake, the causes, the story, and the commands (docs/decisions/0046-the-report-of-a-failure.md). */
export function failureLines(
  about: Pick<About, 'shown'>,
  failure: FailureRecord,
  layout: Layout,
  context: Context,
): readonly string[] {
  const headlines = headlineLines(headlinesOf(failure, context), layout);
  return ['', ...headlines, ...belowHeadlines(about, failure, headlines.length, layout, context)];
}

export const headlineLines = (
  headlines: readonly string[],
  { columns, paint, mark = '✗' }: Layout,
): readonly string[] =>
  headlines.flatMap((text) => wrap(`${mark} ${oneLine(text)}`, columns, '  ')).map(paint.red);

/** @param taken - The lines of the headlines. */
export function belowHeadlines(
  about: Pick<About, 'shown'>,
  failure: FailureRecord,
  taken: number,
  layout: Layout,
  context: Context,
): readonly string[] {
  const { room = Number.POSITIVE_INFINITY } = layout;
  const top = whyLines(about, failure, layout, context);
  const [causes, values, story] = storyParts(failure, layout, context);
  const ways = paragraph(wayLines(failure, layout, context));
  const { repeat = null, explain = null, view = null } = failure.commands ?? {};
  const fewWays = paragraph(
    wayLines({ ...failure, commands: { repeat, explain, view }, link: null }, layout, context),
  );
  const left = room - taken - top.length;
  const whole = [...paragraph(causes.flat()), ...values, ...story, ...ways];
  if (whole.length <= left) return [...top, ...whole];
  const rest =
    [
      [...values, ...story, ...fewWays],
      [...values, ...fewWays],
    ].find(({ length }) => length <= left) ?? fewWays;
  // The last causes are the nearest to the failure.
  const last = causes
    .map((_, from) => causes.slice(from).flat())
    .find(({ length }) => length + rest.length < left);
  return [...top, ...paragraph(last ?? []), ...rest];
}

/** @returns What stands between the headlines and the causes. */
export function whyLines(
  about: Pick<About, 'shown'>,
  failure: FailureRecord,
  { columns, paint, isDetailed }: Layout,
  context: Context,
): readonly string[] {
  const place = placeOf(about, failure);
  const [mistake, ...facts] = factBlocks(failure, context, isDetailed);
  const rows: readonly Block[] = [
    mistake,
    [context.text(recordMessage('record.place')), place === null ? [] : [oneLine(place)]],
    ...ruleBlocks(failure, context, isDetailed),
    ...facts,
  ];
  const conditions = failure.condition?.split(' · ') ?? [];
  return [
    ...argumentLines(failure, { columns, paint }, context),
    ...conditions.flatMap((text) => wrap(`  ${oneLine(text)}`, columns, '  ')).map(paint.bold),
    ...table(rows, columns, paint),
  ];
}

/** @returns The end of a report whose answers take the place of its causes. */
export const endLines = (failure: FailureRecord, layout: Layout, context: Context): readonly string[] => [
  ...storyParts(failure, layout, context)[2],
  ...paragraph(wayLines(failure, layout, context)),
];

const paragraph = (lines: readonly string[]): readonly string[] => (lines.length === 0 ? [] : ['', ...lines]);

/** @returns The violated rule, unless it is the headline. */
export function ruleBlocks(
  { sentence, inquiry, explanation, alsoViolated = [] }: FailureRecord,
  context: Context,
  isDetailed = false,
): readonly Block[] {
  if (inquiry === undefined || inquiry.damage === null || sentence === '') return [];
  const bugs = inquiry.mistake?.ofViolation;
  const other = bugs === undefined ? [] : [context.text(recordMessage('record.otherCause', { bugs }))];
  if (isDetailed && explanation && 'guard' in explanation)
    other.unshift(context.text(recordMessage('record.guard')));
  return [
    [
      context.text(recordMessage('record.rule')),
      [oneLine(sentence), ...other, ...alsoTexts(alsoViolated, context)],
    ],
  ];
}

export const factBlocks = (
  failure: FailureRecord,
  context: Context,
  isDetailed = false,
): readonly [Block, ...Block[]] => [
  [
    mistakeLabel(failure, context),
    [...mistakeTexts(failure, context), ...budgetTexts(failure, context)].map(oneLine),
  ],
  [
    context.text(recordMessage('record.claim')),
    failure.claims ? [context.text(recordMessage(`record.claim.${failure.claims}`))] : [],
  ],
  [context.text(recordMessage('record.harm')), harmlessTexts(failure, context, isDetailed).map(oneLine)],
  ...(failure.facts ?? []),
  [context.text(recordMessage('record.needs')), needTexts(failure, context).map(oneLine)],
  [context.text(recordMessage('record.approximate')), approximationTexts(failure, context)],
];

/** @returns The lines of each cause; then the values of the servers and the story, each after an empty line. */
function storyParts(
  { inquiry, steps = [], explanation = null, values = [] }: FailureRecord,
  { columns, paint, isDetailed = false }: Layout,
  context: Context,
) {
  const causes = explanation === null ? [] : causesOf(explanation, inquiry, context, isDetailed);
  // An invariant has read them.
  const read = isDetailed || (inquiry?.damage ?? null) === null ? values : [];
  // They are those of the violation, and the causes go on to a later harm.
  const readUs = explanation !== null && 'atUs' in explanation ? explanation.atUs : Number.POSITIVE_INFINITY;
  const isEarlier = inquiry?.harms?.some(({ atUs }) => atUs > readUs) === true;
  const shown = isEarlier && read.length > 0 ? [`(${moment(readUs)})`, ...read] : read;
  return [
    causes.map((cause) => causeLines([cause], columns, paint, context)),
    paragraph(table([[context.text(recordMessage('record.servers')), shown.map(oneLine)]], columns, paint)),
    paragraph((inquiry?.story ?? steps).map((line) => `  ${oneLine(line)}`)),
  ] as const;
}

/** @returns All that follows the line of a failure in a file, but the command that repeats it. */
export function plainDetails(failure: FailureRecord, context: Context): readonly string[] {
  const others = { ...failure, commands: { ...failure.commands, repeat: null }, link: null };
  const ways = wayLines(others, PLAIN, context);
  const facts =
    failure.inquiry === undefined ? [] : table(factBlocks(failure, context), PLAIN.columns, PLAIN.paint);
  const [causes, values, story] = storyParts(failure, PLAIN, context);
  const lines = [
    ...argumentLines(failure, PLAIN, context),
    ...facts,
    ...paragraph(causes.flat()),
    ...values,
    ...story,
    ...paragraph(ways),
  ];
  return lines.length === 0 || ways.length > 0 ? lines : [...lines, ''];
}

/** @returns The commands, files and links that show more. */
function wayLines(failure: FailureRecord, layout: Layout, context: Context): readonly string[] {
  const { commands = {}, output = null } = failure;
  const said = harmSearchOf(failure);
  const all = [
    ...WAYS.map((way) => [way, commands[way] ?? null] as const),
    ['real', realText(failure, context)] as const,
    ['output', output] as const,
  ];
  const link = linkText(failure, layout, context);
  return commandLines(
    [
      ...all.flatMap(([way, typed]) =>
        typed === null || typed === said
          ? []
          : [[context.text(recordMessage(`record.${way}`)), oneLine(typed)] as const],
      ),
      ...(link === null ? [] : [[context.text(recordMessage('record.link')), link] as const]),
    ],
    layout.paint,
  );
}

/**
 * A link to the local page takes a fifth of a screen, and works only while `zablab view` runs, which prints it anyway. So it is
 * only behind a few words, for terminals that can open those. The error of a test may be all that is left of a run, so it has all of it.
 */
function linkText(
  failure: FailureRecord,
  { columns, paint, isDetailed }: Layout,
  context: Context,
): string | null {
  const { link = null, commands } = failure;
  if (link === null) return null;
  const characters = link.length;
  if (linkOf(failure) === null) return context.text(recordMessage('record.linkTooLong', { characters }));
  const isWhole =
    isDetailed === true || characters <= columns || !link.startsWith(LOCAL_PAGE) || !commands?.view;
  if (isWhole) return oneLine(link);
  const words = context.text(recordMessage('record.linkByView', { characters }));
  return paint.isColorSupported
    ? sealed(`\u001b]8;;${oneLine(link)}\u001b\\${words}\u001b]8;;\u001b\\`)
    : words;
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
