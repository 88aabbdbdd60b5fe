/** `zablab report`: merges results of campaigns into one HTML file. */
import { resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { OptionsOf } from '../../arguments/declaration.ts';
import { type Context, forLines } from '../../terminal/context.ts';
import { EXIT, exitCodeOf, InputError } from '../../terminal/errors.ts';
import { keepOutput, openOutput } from '../../files/files.ts';
import { type InputFile, openFile } from '../../files/inputFile.ts';
import { holdsOutput, marked, REPORT_MARK } from '../../files/outputKinds.ts';
import { besideTableLines, tablesLines } from '../../output/report/guaranteeLines.ts';
import { guaranteeFields } from '../../output/report/guarantees.ts';
import { knownBugLines } from '../../output/report/knownBugs.ts';
import { listNotes } from '../../output/report/markdown.ts';
import { placedText, problemsOf } from '../../output/report/problems.ts';
import { Reports } from '../../output/report/reports.ts';
import { layoutOf, recordLines } from '../../output/report/text.ts';
import { fruitlessItems } from '../../search/findOutput.ts';
import { overlapDocument, overlapItems, paragraphLines } from '../../search/overlap/overlapSummary.ts';
import { inUtf8, readResults } from '../../search/resultLines.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { campaignReport } from './campaignReport.ts';
import { reportCommand } from './declaration.ts';
import { knownLines } from './knownFailures.ts';
import { type MergedResults, ResultsMerger } from './mergedResults.ts';
import { buildsOf, resultsRecord, simulatedTexts, sizeOf } from './resultsRecord.ts';
import { reportMessage } from './texts.ts';
import { byCounter } from '../../../search/tally.ts';
import { listenForInterrupt } from '../../terminal/io.ts';
import { limitTexts } from '../../output/report/judgedRuns.ts';

const DEFAULT_OUT = 'zablab-report.html';
/** Between two of so many lines, an interruption is noticed. */
const LINES_IN_SLICE = 10_000;

/** @param files - As typed; at least one. @returns The exit code. */
export async function report(
  files: readonly string[],
  options: OptionsOf<typeof reportCommand>,
  context: Context,
): Promise<number> {
  const { io } = context;
  const { out, strict = false } = options;
  const isReplaced = out !== undefined || holdsOutput(resolve(io.directory, DEFAULT_OUT), ['report']);
  const { isInterrupted } = listenForInterrupt(io);
  const file = isReplaced ? openOutput(out ?? DEFAULT_OUT, '--out', io) : null;
  const reports = new Reports(options, [], context);
  const inputs = files.map((path) => openFile(path, reportCommand.argument.takes, io));
  const results = await merged(inputs, isInterrupted);
  if (results === null) return EXIT.interrupted;
  const checked = resultsRecord(files, results, context);
  const page = marked(campaignReport(results, context, checked) + REPORT_MARK, 'markup');
  const named = file?.finish(page) === true ? (out ?? DEFAULT_OUT) : null;
  const path = file === null ? keepOutput(DEFAULT_OUT, page, io) : named;
  const { runs, coverage, damaged } = results;
  const isComplete = runs > 0 && coverage.every((one) => one.isComplete !== false);
  const { stdout } = forLines(context, options).io;
  const known = knownLines(results, context);
  const { tables, campaigns } = results;
  const bugs = tables.length < campaigns.length ? knownBugLines(checked.account, context) : [];
  const lines = [
    oneLine(context.text(reportMessage('report.written', { ...sizeOf(results), path, isComplete }))),
    ...simulatedTexts(results, context).map(oneLine),
    ...limitTexts(results.account, context),
    ...problemsOf(checked, context).flatMap((one) =>
      one.level === 'warning' ? [oneLine(placedText(checked, one))] : [],
    ),
    ...known.map((line, at) => (at === 0 ? line : `  ${line}`)),
    ...(tables.length === 0 ? recordLines : besideTableLines)(checked, layoutOf(stdout, context), context),
    ...results.overlaps.flatMap((one) =>
      paragraphLines(overlapItems(one.tally, one, one.options, context), layoutOf(stdout, context)),
    ),
    ...paragraphLines(
      results.fruitless.map((one) => fruitlessItems(one, context)),
      layoutOf(stdout, context),
    ),
    ...(bugs.length === 0 ? [] : ['', ...bugs]),
    ...tablesLines(checked, layoutOf(stdout, context), context),
  ];
  stdout.write(`${lines.join('\n')}\n`);
  const whole = { command: 'report', checked: [checked], notes: listNotes(known) };
  reports.write(whole);
  const builds = buildsOf(results);
  reports.printJson(whole, {
    file: path,
    ...guaranteeFields(tables, context),
    ...byCounter((name) => results[name]),
    slowestTickTime: results.slowestTickTime ?? null,
    countedTwice: results.countedTwice,
    campaigns: coverage,
    builds,
    known: results.known.map((one) => ({ ...one, text: one.text[context.language] })),
    splitBrain: results.overlaps.map((one) => ({
      options: one.options,
      ...overlapDocument(one.tally, one.runs, one.options),
    })),
    notFound: results.fruitless.map(({ harm, options, runs: of }) => ({ find: harm, options, runs: of })),
    damaged,
    complete: isComplete,
  });
  return strict ? exitCodeOf(checked.account) : isComplete ? EXIT.ok : EXIT.incomplete;
}

/** @returns Null if it was interrupted. @throws InputError about a file that contains no results. */
async function merged(
  inputs: readonly InputFile[],
  isInterrupted: () => boolean,
  merger = new ResultsMerger(),
): Promise<MergedResults | null> {
  for (const { chunks, shown: path } of inputs) {
    let [lines, whole] = [0, 0];
    for (const { line } of readResults(inUtf8(chunks()), path)) {
      merger.add(line);
      if (line !== null) whole++;
      if (++lines % LINES_IN_SLICE !== 0) continue;
      await setImmediate();
      if (isInterrupted()) return null;
    }
    if (whole === 0) throw new InputError({ id: 'wrong.noResults', params: { path } });
  }
  const second = merger.secondPass();
  return second === null ? merger.results() : await merged(inputs, isInterrupted, second);
}
