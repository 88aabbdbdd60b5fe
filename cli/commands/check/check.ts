/**
 * `zablab check`: runs the stories, client programs, invariants and capsules in its paths, or the built-in stories, and
 * reports whether each came out as expected.
 */
import { setImmediate } from 'node:timers/promises';
import { remarkText, say } from '../../../api/message.ts';
import type { Remark } from '../../../scenarios/run/account/account.ts';
import { byResult, type CountedVerdict } from '../../../scenarios/run/propertyResults.ts';
import { list, moment } from '../../../scenarios/text/format.ts';
import { propertyName } from '../../../scenarios/text/property.ts';
import type { OptionsOf } from '../../arguments/declaration.ts';
import { selection } from './candidates.ts';
import type { Candidate, CheckResult } from './checkResult.ts';
import { errorsOf, placedText, placeOf, repeatOf } from '../../output/report/problems.ts';
import {
  type About,
  accountOfAll,
  type Checked,
  commandOf,
  countOf,
  type FailureRecord,
  INTERRUPTED,
  type Judged,
  isRed,
  isRoutine,
  judged,
  runRemark,
  statusOf,
  type Subject,
} from '../../output/report/record.ts';
import { causeOf, headlinesOf } from '../../output/report/inquiry.ts';
import {
  belowHeadlines,
  headlineLines,
  type Layout,
  layoutOf,
  recordLines,
} from '../../output/report/text.ts';
import { searchLines } from './checkSearchLines.ts';
import { checkOne, failureSoFar } from './checkOne.ts';
import { Reports } from '../../output/report/reports.ts';
import { recordMessage } from '../../output/report/texts.ts';
import { stopThreads } from '../../search/code/supervisor.ts';
import { type Context, forLines } from '../../terminal/context.ts';
import { EXIT, exitCodeOf, InternalError } from '../../terminal/errors.ts';
import { listenForInterrupt, type Output } from '../../terminal/io.ts';
import { markedTexts } from './checkHomework.ts';
import { checkDocument } from './checkDocument.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { tuneEngine } from '../../terminal/engineSettings.ts';
import { padEnd, unbroken, widthOf, wrap } from '../../terminal/width.ts';
import type { checkCommand } from './declaration.ts';
import { checkMessage } from './texts.ts';
import { resultsText } from '../../output/storyRecord.ts';
import { endedAtUs } from '../../output/report/junit.ts';

type CheckOptions = OptionsOf<typeof checkCommand>;

/**
 * @param paths - As typed. Without any, only the built-in stories are run.
 * @returns The exit code.
 */
export async function check(
  paths: readonly string[],
  options: CheckOptions,
  context: Context,
): Promise<number> {
  const { io } = context;
  const { candidates, files, isIdleShard } = await selection(paths, options, context);
  const { isInterrupted } = listenForInterrupt(io, stopThreads);
  const lines = forLines(context, options);
  const reports = new Reports(options, files, context);
  await tuneEngine('shortRuns');
  const done = await checkAll(candidates, { ...options, output: lines.io.stdout }, isInterrupted, context);
  const isWhole = !isInterrupted() && done.length === candidates.length;
  const rest = isWhole
    ? unusedPaths(paths, done, isIdleShard, context)
    : [ofAll(paths, INTERRUPTED, context)];
  const summary = summaryText(done, context);
  const report = {
    command: 'check',
    checked: [...done, ...rest],
    summary,
    notes: totalTexts(done, context),
  };
  const closing = isWhole
    ? [summary, ...rest.flatMap((one) => (one.kind === 'judged' ? one.summary : []))]
    : [
        context.text(checkMessage('check.interrupted', { done: done.length, all: candidates.length })),
        summary,
      ];
  // The line of a pass has named zablab's fixes already.
  const fixes = new Set(done.flatMap((one) => (one.kind === 'judged' && isRed(one) && one.withFixes) || []));
  printEnd([...markedTexts(done, context), ...fixes, ...closing], done, lines);
  reports.write(report);
  if (options.json === true)
    reports.printJson(report, { ...checkDocument(done, context), ...(!isWhole && { interrupted: true }) });
  return isWhole ? exitCodeOfAll(report.checked) : EXIT.interrupted;
}

/** The paths were asked for, too: it is not enough that the built-in stories pass, if all files turn out to be other scripts. */
function unusedPaths(
  paths: readonly string[],
  done: readonly Checked[],
  isIdleShard: boolean,
  context: Context,
): readonly Checked[] {
  if (isIdleShard) {
    const about = { subject: 'other', shown: ['check', ...paths].join(' '), folder: null } as const;
    const account = [{ kind: 'finding', name: 'shard', outcome: 'seen' }] as const;
    return [
      judged(
        about,
        { account, summary: context.text(checkMessage('check.idleShard')), command: ['check', ...paths] },
        context,
      ),
    ];
  }
  const own = done.filter(({ folder }) => folder !== null);
  const asked = own.some((one) => 'changes' in one) ? own : done;
  if (countOf(asked, 'skipped') < asked.length) return [];
  return [ofAll(paths, runRemark('missed', 'files', checkMessage('check.nothing')), context)];
}

const ofAll = (paths: readonly string[], remark: Remark, context: Context): Checked =>
  judged(
    { subject: 'other', shown: ['check', ...paths].join(' '), folder: null },
    { account: [remark], summary: remarkText(remark, context.language), command: ['check', ...paths] },
    context,
  );

/** @returns What has been checked; fewer than `candidates` if interrupted. */
async function checkAll(
  candidates: readonly Candidate[],
  { output, detail = false }: { readonly output: Output; readonly detail?: boolean },
  isInterrupted: () => boolean,
  context: Context,
): Promise<readonly CheckResult[]> {
  const paint = context.paint(output);
  const isCounted = (one?: About): boolean => !detail && one?.folder === null && one.subject === 'story';
  const builtIn = context.text(recordMessage('record.builtIn'));
  const nameWidth = candidates.reduce(
    (most, { about }) => Math.max(most, widthOf(isCounted(about) ? builtIn : oneLine(about.shown))),
    0,
  );
  const done: CheckResult[] = [];
  for (const [index, candidate] of candidates.entries()) {
    // Signals are delivered between two turns of the event loop, and a short story never ends one.
    await setImmediate();
    const params = { name: oneLine(candidate.about.shown), number: index + 1, of: candidates.length };
    context.progress.show(context.text({ id: 'progress.file', params }));
    const checked = isInterrupted()
      ? null
      : ((await checkOne(candidate, isInterrupted, context)) ?? failureSoFar(candidate, context));
    if (checked === null) break;
    done.push(checked);
    if (detail || !isRoutine(checked))
      output.write(
        `${linesOf(checked, done, nameWidth, layoutOf(output, context, detail), context).join('\n')}\n`,
      );
    const passed =
      isCounted(checked) && !isCounted(candidates[index + 1]?.about) ? countOf(done, 'passed') : 0;
    if (passed === 0) continue;
    const text = context.text(recordMessage('record.builtInPassed', { passed }));
    output.write(`${paint.green('✓')} ${padEnd(builtIn, nameWidth)}  ${paint.dim(text)}\n`);
  }
  return done;
}

/** A failure gets its report. What was missed has a line each, and then its place and the command that shows it. */
function linesOf(
  checked: CheckResult,
  done: readonly CheckResult[],
  nameWidth: number,
  layout: Layout,
  context: Context,
): readonly string[] {
  const { paint } = layout;
  const name = padEnd(oneLine(checked.shown), nameWidth);
  if (checked.kind === 'judged' && checked.tables !== undefined)
    return searchLines(checked, name, layout, context);
  if (checked.kind === 'judged' && checked.subject !== 'homework' && checked.failures[0] !== undefined)
    return reportLines(checked, checked.failures[0], done, name, layout, context);
  const place = checked.row && `${checked.row.path}:${checked.row.line}`;
  const text = oneLine(
    statusText(checked, context) + (place && place !== checked.shown ? ` · ${place}` : ''),
  );
  if (!isRed(checked))
    return [
      `${checked.kind === 'judged' ? paint.green('✓') : paint.yellow('-')} ${name}  ${paint.dim(text)}`,
    ];
  const lines = [
    `${statusOf(checked) === 'noVerdict' ? paint.yellow('?') : paint.red('✗')} ${name}  ${text}`,
  ];
  if (checked.kind !== 'judged') return lines;
  const errors = errorsOf(checked, context);
  const inFirstLine = Math.max(1, checked.failures.length);
  const places = errors.slice(0, inFirstLine).flatMap((error) => placeOf(checked, error) ?? []);
  const ways = [...places.slice(0, 1), repeatOf(checked)];
  return [
    ...lines,
    ...errors
      .slice(inFirstLine)
      .flatMap((error) => wrap(`  ${oneLine(placedText(checked, error))}`, layout.columns, '    ')),
    ...(checked.subject === 'homework' ? [] : [`  ${paint.dim(oneLine(ways.join(' · ')))}`]),
  ];
}

/** The first line of the report stands beside the name. A cause that an earlier file has shown is not told again. */
function reportLines(
  checked: Judged,
  first: FailureRecord,
  done: readonly CheckResult[],
  name: string,
  layout: Layout,
  context: Context,
): readonly string[] {
  const [headline = '', ...others] = headlinesOf(first, context);
  const top = [`${layout.paint.red('✗')} ${name}  ${oneLine(headline)}`, ...headlineLines(others, layout)];
  const cause = layout.isDetailed === true ? null : causeOf(first);
  const earlier = done.find(
    (one) => one.kind === 'judged' && one.failures.some((other) => causeOf(other) === cause),
  );
  if (cause !== null && earlier !== undefined && earlier !== checked) {
    const rest = { ...checked, failures: checked.failures.filter((one) => causeOf(one) !== cause) };
    const above = context.text(recordMessage('record.causeAbove', { name: earlier.shown }));
    return [
      ...top.slice(0, 1),
      ...[above, repeatOf(checked, first)].map((line) => `  ${oneLine(line)}`),
      ...recordLines({ ...rest, failures: rest.failures.filter(({ inquiry }) => inquiry) }, layout, context),
    ];
  }
  return [
    ...top,
    ...belowHeadlines(checked, first, layout, context),
    ...recordLines(checked, layout, context, 1),
    '',
  ];
}

function statusText(checked: Checked, context: Context): string {
  switch (checked.kind) {
    case 'skipped':
      return context.text(checkMessage('check.skipped', checked));
    case 'judged': {
      const first = errorsOf(checked, context)[0]?.text ?? checked.summary;
      const more = checked.failures.length - 1;
      return more < 1 ? first : context.text(checkMessage('check.more', { first, more }));
    }
    case 'wrong': {
      const { subject, position } = checked;
      if (subject !== 'story') return context.text(checkMessage('check.wrongFile'));
      return position === null
        ? context.text(checkMessage('check.wrong'))
        : context.text(checkMessage('check.wrongAt', position));
    }
    case 'fault':
      return context.text(checkMessage('check.fault'));
  }
}

/** Prints the closing lines; then, on standard error, warnings and errors in files. */
function printEnd(closing: readonly string[], done: readonly Checked[], { io }: Context): void {
  io.stdout.write(`\n${closing.flatMap((line) => wrap(line, io.stdout.columns)).join('\n')}\n`);
  const notes = [
    ...done.flatMap((one) => (one.kind === 'judged' ? one.warnings.map(({ sentence }) => sentence) : [])),
    ...done.flatMap((one) => (one.kind === 'wrong' ? [one.error] : [])),
  ];
  for (const note of new Set(notes)) io.stderr.write(`${oneLine(note)}\n`);
}

/** @throws InternalError if zablab itself failed. All results have been printed by then. */
function exitCodeOfAll(all: readonly Checked[]): number {
  const fault = all.find((one) => one.kind === 'fault');
  if (fault !== undefined) throw new InternalError(fault.error, commandOf(fault));
  return countOf(all, 'wrong') > 0 ? EXIT.wrongInput : exitCodeOf(accountOfAll(all));
}

/** @returns The properties that must hold; none unless it is a story that ran. */
const propertiesOf = (checked: CheckResult): readonly CountedVerdict[] =>
  (checked.story?.result.properties ?? []).filter(({ mood }) => mood !== 'sometimes');

/**
 * The results of the properties in the stories that `zablab check` has run.
 * @returns The results of the user's stories together (without any, of the built-in ones), and the properties that none of them exercised.
 */
function totalTexts(done: readonly CheckResult[], context: Context): readonly string[] {
  const ran = done.filter((one) => propertiesOf(one).length > 0);
  const own = ran.filter(({ folder }) => folder !== null);
  const stories = own.length > 0 ? own : ran;
  const totals = new Map<string, CountedVerdict>();
  for (const { name, mood, held, exercised, undecided } of stories.flatMap(propertiesOf)) {
    const before = totals.get(name) ?? { name, mood, held: true, exercised: 0 };
    const total = { name, mood, held: held && before.held, exercised: exercised + before.exercised };
    const why = total.held ? (undecided ?? before.undecided) : undefined;
    totals.set(name, { ...total, ...(why && { undecided: why }) });
  }
  if (totals.size === 0) return [];
  const all = [...totals.values()];
  const idle = byResult(all)
    .notExercised.filter(({ exercised }) => exercised === 0)
    .map(({ name }) => say(propertyName(name), context.language));
  const names = list(idle, context.language);
  return [
    context.text(
      checkMessage('check.properties', { isOwn: own.length > 0, results: resultsText(all, context) }),
    ),
    ...(idle.length === 0 ? [] : [context.text(checkMessage('check.notExercised', { names }))]),
  ];
}

/** The results of `zablab check` in one line. */
function summaryText(done: readonly Checked[], context: Context): string {
  const of = (subject: Subject): number =>
    done.filter((one) => one.subject === subject && one.kind !== 'skipped').length;
  const endedUs = done.reduce((sum, one) => sum + endedAtUs(one), 0);
  return context.text(
    checkMessage('check.summary', {
      stories: of('story'),
      programs: of('program'),
      invariants: of('invariant'),
      capsules: of('capsule'),
      answers: of('homework'),
      isSearched: of('search') > 0,
      passed: countOf(done, 'passed'),
      failed: countOf(done, 'failed', 'fault'),
      wrong: countOf(done, 'wrong'),
      unchecked: countOf(done, 'noVerdict'),
      skipped: countOf(done, 'skipped'),
      ended: unbroken(moment(endedUs, 1)),
      isTimed: endedUs > 0 && of('search') + of('invariant') === 0,
    }),
  );
}
