/** `zablab fuzz`: runs many random stories. It ends with the table of guarantees, or reports each failure as a short story. */
import { say } from '../../../api/message.ts';
import { resolveScenario } from '../../../api/runs.ts';
import { badIn, type Remark, verdictOf } from '../../../scenarios/run/account/account.ts';
import type { Language } from '../../../scenarios/text/language.ts';
import type { Path } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { tellWarning } from '../../../scenarios/text/mistakes/tellError.ts';
import { describeSwarm } from '../../../search/fuzz/describeSwarm.ts';
import { isClientGuarantee } from '../../../search/guarantees/guarantee.ts';
import { seedOfCase } from '../../../search/fuzz/fuzzCase.ts';
import { programError } from '../../../search/programs/failureName.ts';
import type { OptionsOf } from '../../arguments/declaration.ts';
import { conflict, requireTaken } from '../../arguments/values.ts';
import { PLAIN_STORY } from '../../../scenarios/story/intervention/firstStarts.ts';
import { requireNoOtherContent } from '../../files/outputKinds.ts';
import { stopThreads } from '../../search/code/supervisor.ts';
import { errorOf } from '../../search/fuzzTask.ts';
import { type Context, forLines } from '../../terminal/context.ts';
import { EXIT, exitCodeOf, InputError, inputErrorLine, InternalError } from '../../terminal/errors.ts';
import { FailureFolder } from '../../search/failureFolder.ts';
import { fuzzDocument } from './fuzzDocument.ts';
import { besidesLines, notFoundLines, unrecoveredLines } from '../../search/findOutput.ts';
import type { FuzzSetting } from '../../search/fuzzOptions.ts';
import { FuzzProgress } from '../../search/fuzzProgress.ts';
import {
  briefLines,
  closingLines,
  headingLines,
  passedLines,
  summaryLines,
  willReport,
} from '../../search/fuzzOutput.ts';
import { splitBrainLines } from '../../search/overlap/splitBrainLines.ts';
import type { About, Judged, Note } from '../../output/report/record.ts';
import { Reports } from '../../output/report/reports.ts';
import { acceptLines, failureLines, type Layout, layoutOf, missedLines } from '../../output/report/text.ts';
import { ReportPrinter } from '../../search/reportPrinter.ts';
import { recordMessage } from '../../output/report/texts.ts';
import { searchRecord } from '../../search/searchRecord.ts';
import { table } from '../../terminal/table.ts';
import { wrap } from '../../terminal/width.ts';
import { LOCAL_PAGE, pageAddress } from '../../files/link.ts';
import { type WorkerPool, startPool } from '../../search/pool.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { fullName } from '../../output/propertyText.ts';
import { BUILD } from '../../../scenarios/run/version.ts';
import { type RedisAddress, redisAddress } from '../../search/queue/address.ts';
import { CHUNK_RUNS, DEFAULT_RESULTS, ResultsFile } from '../../search/resultsFile.ts';
import { casesIn, type FoundStory, isOfStory, openInput } from '../../stories/storySource.ts';
import { tellRemark } from '../../stories/early.ts';
import { failureEntry } from '../../../scenarios/run/account/accountOf.ts';
import { continuedSetting } from './continuedSetting.ts';
import { subjectOf } from '../../search/subjects.ts';
import { fuzzCommand } from './declaration.ts';
import { fuzzMessage } from './texts.ts';
import {
  endsWithTable,
  failsSearch,
  soughtBy,
  tabledSearch,
  tableSubjectOf,
} from '../../search/guaranteeTable.ts';
import { tableEnding } from './tableOutput.ts';
import { originOf } from '../../search/failureReport.ts';
import { runSearch, type Searched, type Surroundings } from '../../search/runSearch.ts';
import type { Summary } from '../../search/summary.ts';
import { harmWordsIn } from '../../../search/damage/inquiry.ts';
import { guidedMessage } from '../../search/guidedTexts.ts';
import { listenForInterrupt } from '../../terminal/io.ts';
import { withEnsemble } from '../../../scenarios/story/parts.ts';
import { standInWarnings } from '../../../scenarios/story/resolve/standIns.ts';
import { worstLines } from '../../search/worstFaults.ts';

type FuzzCommand = OptionsOf<typeof fuzzCommand>;

/** @returns The story that `run` gives the steps of `--do`; nothing without steps, which searches the model. */
function storyForSteps(typed: FuzzCommand): string | undefined {
  const needing = typed.do ? '--do' : isClientGuarantee(typed.find) && `--find ${typed.find}`;
  if (needing === false) return undefined;
  requireTaken(fuzzCommand.options, typed, 'story', (option) => conflict(needing, option));
  return PLAIN_STORY;
}

/** @throws An input error about the first wrong option or file, before anything is printed. */
async function prepare(word: string | undefined, typed: FuzzCommand, context: Context) {
  const { io, language } = context;
  const input = word === undefined ? null : openInput(word, fuzzCommand.argument.takes, io);
  const setting = await continuedSetting(input, typed, io);
  // The command that repeats a failure must work without workers.
  const queue = setting.isChosen === true ? null : redisAddress(typed.queue, io.env);
  const story =
    input === null || input.kind === 'program'
      ? null
      : casesIn(input, { release: setting.release }, 'first')[0];
  const about: About = {
    subject: input?.kind !== 'program' ? 'search' : setting.isInvariant === true ? 'invariant' : 'program',
    shown: setting.file ?? context.text(recordMessage('record.search')),
    folder: input?.kind === 'builtIn' ? null : setting.file,
  };
  const kept = {
    folder: new FailureFolder(typed.out, io),
    page: pageAddress(typed.page, io.env) ?? LOCAL_PAGE,
  };
  context.subject.about = about;
  const failedAsWritten: Remark[] = [];
  const subject = await subjectOf(setting.options, (remark) => {
    failedAsWritten.push(remark);
    tellRemark(about.shown, remark, Infinity, context);
  });
  const warnings = [
    ...(story === null ? [] : warningsOf(story, setting.release, language)),
    ...[...standInWarnings(setting.standIns), ...(setting.warnings ?? [])].map((one) => ({
      sentence: tellWarning(one, language),
      position: story?.positionOf(one) ?? null,
    })),
  ];
  const positionOf = (path: Path) => story?.positionOf({ path, within: null }) ?? null;
  return {
    setting,
    queue,
    subject,
    failedAsWritten,
    about,
    kept,
    warnings,
    positionOf,
    table: tableSubjectOf(setting, context),
    isDetailed: typed.detail === true,
    isJson: typed.json === true,
    isSaving: typed.out !== undefined,
  };
}

type Search = Awaited<ReturnType<typeof prepare>> & Awaited<ReturnType<typeof openPool>>;

/** @returns The exit code: that of the verdict. */
export async function fuzz([word]: readonly string[], typed: FuzzCommand, context: Context): Promise<number> {
  if (typed.exec !== undefined)
    return await (await import('./exec.ts')).fuzzExec(typed.exec, word, typed, context);
  const prepared = await prepare(word ?? storyForSteps(typed), typed, context);
  const { setting } = prepared;
  const reports = new Reports(typed, [], context);
  const opened = await openPool(typed.results, prepared, context);
  const { isInterrupted } = listenForInterrupt(context.io, stopThreads);
  try {
    const lines = forLines(context, typed);
    const { done, checked } = await search({ ...prepared, ...opened }, isInterrupted, lines);
    const report = { command: 'fuzz', checked: [checked] };
    reports.write(report);
    reports.printJson(report, fuzzDocument(setting, done, checked, context, prepared.subject.faultLimits));
    const only = (index: number) => ['fuzz', ...setting.drawOptions, '--only', String(index)];
    const { fault } = done.summary;
    if (fault !== null) throw new InternalError(errorOf(fault), only(fault.index));
    const failed = done.reports.find((one) => one.stopped === 'fault' && !(one.fault instanceof InputError));
    if (failed !== undefined) throw new InternalError(failed.fault, only(failed.group.first.index));
    return done.summary.isInterrupted ? EXIT.interrupted : exitCodeOf(checked.account);
  } catch (error) {
    if (error instanceof InternalError || inputErrorLine(error, context.language) !== null) throw error;
    throw new InternalError(error, ['fuzz', ...setting.drawOptions]);
  }
}

type Print = (lines: readonly string[]) => void;

async function search(what: Search, isInterrupted: () => boolean, context: Context) {
  const { setting, queue, subject, about, kept, warnings, positionOf, isDetailed, pool, results } = what;
  const { stdout, stderr } = context.io;
  const layout = layoutOf(stdout, context, isDetailed);
  const { columns, paint } = layout;
  const print: Print = (lines) => {
    if (lines.length > 0) stdout.write(`${lines.join('\n')}\n`);
  };
  for (const { sentence } of warnings) stderr.write(`${oneLine(sentence)}\n`);
  print([...headingLines(what, columns, context, paint), ...sourceLines(queue, results, context)]);
  const plan = {
    ...setting,
    ...(results && { chunkRuns: CHUNK_RUNS, store: results }),
    savesThreads: setting.savesThreads && queue === null,
  };
  const reporting = endsWithTable(setting) ? null : reportsAtOnce(what, print, layout, context);
  const around = {
    ...progressOf(setting, about, context),
    origin: originOf(setting, kept),
    pool,
    isInterrupted,
    failedAsWritten: what.failedAsWritten,
    keepsFault: true,
    isDetailed: isDetailed || what.isJson,
    onIdle: (sentence: string) => print(wrap(`! ${sentence}`, columns, '  ').map(paint.yellow)),
    ...reporting?.listeners,
  };
  const done = await runSearch(subject, plan, around, context).finally(() => reporting?.printer.end());
  const tabled = what.table && (await tabledSearch(what.table, setting, done, context));
  for (const failure of tabled?.failures ?? []) results?.addFailure(failure, context);
  const checked = searchRecord(about, { setting, warnings, positionOf, tabled }, done, context);
  for (const { sentence } of checked.warnings.slice(warnings.length)) stderr.write(`${oneLine(sentence)}\n`);
  const notes = results?.hasFailed === false ? [resultsText(results, context)] : [];
  if (reporting === null)
    print(tableEnding({ setting, summary: done.summary, checked, notes }, layout, context));
  else print([...reporting.closing(done, checked), ...notes.flatMap((note) => ['', note])]);
  return { done, checked };
}

const resultsText = ({ shown: path }: ResultsFile, context: Context): string =>
  context.text(fuzzMessage('fuzz.results', { path, command: shellWords(['zablab', 'report', path]) }));

/** A search without a table prints each failure as soon as it is shrunk. */
function reportsAtOnce(what: Search, print: Print, layout: Layout, context: Context) {
  const { setting, about, isDetailed, results } = what;
  const printer = new ReportPrinter(about, layout, context);
  /** What the runs have shown. It waits for a failure or a missing verdict, so that the first line agrees with the exit code. */
  let evidence: readonly string[] = [];
  const isAnswered = (setting.find ?? setting.file) !== null;
  const listeners: Partial<Surroundings> = {
    async onCounted(summary) {
      const verdict = verdictOf([...summary.account, ...(setting.objections ?? [])]);
      const lines = await countedLines(what, summary, layout, context);
      const isReportInDetail = isDetailed && setting.find === null && willReport(setting, summary);
      const hasPassed = verdict === 'passed' && !summary.isInterrupted;
      print(hasPassed ? passedLines(summary, setting, layout, context) : []);
      print(besidesLines(setting, summary, layout, context));
      if (hasPassed || summary.isInterrupted || summary.harmed !== undefined || isReportInDetail)
        print(lines);
      else evidence = lines;
    },
    onReport(report) {
      if (!failsSearch(report, setting)) return;
      if (what.table === null) results?.addFailure({ report }, context);
      const { toAccept: _, ...unaccepted } = report.record;
      // Whoever looks for a bug or a harm wants to see it.
      const record = (setting.bug ?? soughtBy(setting)) === null ? report.record : unaccepted;
      printer.add(record, isAnswered && (report.examined?.harms?.length ?? 0) > 0);
    },
    ...(isAnswered && { onAnswer: printer.onAnswer }),
  };
  function closing(done: Searched, checked: Judged): readonly string[] {
    const { summary } = done;
    const worst = summary.harmed === undefined ? [] : worstLines(summary, layout);
    const notes =
      willReport(setting, summary) && !isDetailed ? briefLines(summary, setting, layout, context) : [];
    return [
      ...(worst.length === 0 ? [] : ['', ...worst]),
      ...unreportedLines(setting, done, checked, layout, context),
      ...((evidence[0] ?? '') === '' ? evidence : ['', ...evidence]),
      ...(notes.length === 0 ? [] : ['', ...notes]),
      ...closingLines(checked, summary, setting, layout, context),
    ];
  }
  return { printer, listeners, closing };
}

/** @returns The failures that have no report, what was missed, and how to accept known bugs. */
function unreportedLines(
  setting: FuzzSetting,
  { summary, reports }: Searched,
  checked: Judged,
  layout: Layout,
  context: Context,
): readonly string[] {
  // The run of a failure may have violated more properties in the same event.
  const isListed = ({ name }: { readonly name: string }): boolean =>
    summary.groups.some(({ property }) => property === name) ||
    badIn(summary.account).some(
      (entry) => entry.name === name && 'id' in entry.text && entry.text.id === 'account.violated',
    );
  // Without a report, the list of violations does not say that the story fails as it is written.
  const needsReason =
    summary.groups.length === 0 ||
    (reports.length === 0 && badIn(summary.account).some(({ isAsWritten }) => isAsWritten));
  const rest = checked.failures.filter(
    (one) => one.run === undefined && one.isInTable !== true && (needsReason || !isListed(one)),
  );
  return [
    ...rest.flatMap((one) => failureLines(checked, one, layout, context)),
    ...(summary.isInterrupted ? [] : missedLines(checked, layout, context)),
    // Whoever looks for a bug or a harm wants to see it.
    ...((setting.bug ?? soughtBy(setting)) === null ? acceptLines(checked, layout, context) : []),
  ];
}

/** @returns Where else the runs come from: other machines, or a file of results. */
function sourceLines(
  queue: RedisAddress | null,
  results: ResultsFile | null,
  context: Context,
): readonly string[] {
  const { runs = 0, runsOfOtherBuilds = 0, shown: path = '' } = results ?? {};
  const command = queue && shellWords(['zablab', 'worker', '--queue', queue.shown]);
  return [
    ...(command === null ? [] : [fuzzMessage('fuzz.queue', { command, build: BUILD })]),
    ...(runs === 0 ? [] : [fuzzMessage('fuzz.continued', { runs, path })]),
    ...(runsOfOtherBuilds === 0 ? [] : [fuzzMessage('fuzz.otherBuild', { runs: runsOfOtherBuilds, path })]),
  ].map((message) => context.text(message));
}

/** @throws InputError about Redis, or about the file of results. */
async function openPool(
  typed: string | undefined,
  { queue, setting, positionOf, table: subject }: Awaited<ReturnType<typeof prepare>>,
  context: Context,
): Promise<{ readonly pool: WorkerPool; readonly results: ResultsFile | null }> {
  const { directory } = context.io;
  const shown = typed ?? (queue === null ? null : DEFAULT_RESULTS);
  if (shown === DEFAULT_RESULTS) requireNoOtherContent(shown, '--results', ['results'], directory);
  const results =
    shown === null ? null : new ResultsFile(shown, { ...setting, positionOf, table: subject }, context.io);
  const pool =
    queue === null
      ? startPool(setting.workers, setting.listed === undefined ? 'shortRuns' : 'keptRuns')
      : await (await import('../../search/queue/queuePool.ts')).startQueuePool(
          queue,
          setting.workers,
          context,
        );
  context.io.atEnd?.push(() => pool.stop());
  results?.begin();
  return { pool, results };
}

/** Says at once when a property is violated, and when a failure has led to a harm. */
function progressOf(setting: FuzzSetting, { shown }: About, context: Context): Omit<Surroundings, 'origin'> {
  const progress = new FuzzProgress(setting, context);
  const harmful = new Set<number>();
  return {
    onProgress: (soFar, elapsedMs) => progress.show(soFar, elapsedMs),
    onBroken({ property, first }) {
      const error = programError(first.failure);
      const params = { property: fullName(property, context), error, run: first.index };
      if (soughtBy(setting) !== null || setting.listed) return;
      progress.say(oneLine(context.text(fuzzMessage('fuzz.brokenNow', params))));
      tellRemark(shown, failureEntry(first.failure), 0, context);
    },
    onFailedAsWritten: (remark) => tellRemark(shown, remark, Infinity, context),
    onShrinking({ harm }, { first }) {
      if (harm === undefined || first.harm !== undefined || harmful.has(first.index)) return;
      harmful.add(first.index);
      const text = harmWordsIn(context.language).names[harm];
      progress.showText(context.text(guidedMessage('guided.harmNow', { text, run: first.index })));
    },
  };
}

async function countedLines(what: Search, summary: Summary, layout: Layout, context: Context) {
  const { setting, subject, isDetailed } = what;
  const { columns, paint } = layout;
  // The story of a failure says what is left of the setup.
  const isSetupShown = setting.runs === 1 && (isDetailed || summary.groups.length === 0);
  const swarm = isSetupShown ? subject.draw(seedOfCase(setting.seed, setting.first)).swarm : undefined;
  const setup =
    swarm === undefined ? [] : describeSwarm(swarm).map((part) => `· ${say(part, context.language)}`);
  const isHarmed = summary.harmed !== undefined || summary.last?.broken !== undefined;
  return [
    ...table([[context.text({ id: 'fuzz.swarm', params: {} }), setup]], columns, paint),
    ...(isHarmed ? [] : await splitBrainLines(what, summary, layout, context)),
    ...unrecoveredLines(what, summary, layout, context),
    ...(isHarmed && !isDetailed ? [] : notFoundLines(what, summary, layout, context)),
    ...(isDetailed ? summaryLines(summary, setting, columns, context, paint) : []),
    // A report comes first, and the evidence of its search after it.
    ...(isDetailed || willReport(setting, summary) ? [] : briefLines(summary, setting, layout, context)),
  ];
}

/** What is doubtful about the story or the `zoo.cfg`. */
const warningsOf = (found: FoundStory, release: string | undefined, language: Language): readonly Note[] => [
  ...(found.warningsIn?.(language) ?? []).map((sentence) => ({ sentence })),
  ...(found.kind === 'configuration'
    ? []
    : resolveScenario(release === undefined ? found.scenario : withEnsemble(found.scenario, { release }))
        .warnings
  )
    .filter((warning) => isOfStory(found, warning) && warning.problem.id !== 'release.differs')
    .map((warning) => ({ sentence: tellWarning(warning, language), position: found.positionOf(warning) })),
];
