/** `zablab report`: merges results of campaigns into one HTML file. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { OptionsOf } from '../arguments/declaration.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { EXIT, InputError } from '../../terminal/errors.ts';
import { keepOutput, openOutput } from '../../files/files.ts';
import { openFile } from '../../files/inputFile.ts';
import { fullName } from '../../output/propertyText.ts';
import { ownBuild } from '../../search/build.ts';
import { readResults } from '../../search/resultLines.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { campaignReport } from './campaignReport.ts';
import { reportCommand } from './declaration.ts';
import { type MergedResults, ResultsMerger } from './mergedResults.ts';
import { reportMessage } from './texts.ts';

const DEFAULT_OUT = 'zablab-report.html';
/** Ends each page. A file of the default name is replaced only if it is an earlier page. */
const MARK = '<!-- written by zablab report -->\n';
const PAGE_BYTES_MAX = 100_000_000;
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
  const isReplaced = out !== undefined || isEarlierPage(resolve(io.directory, DEFAULT_OUT));
  let interrupted = false;
  const stopListening = io.onInterrupt(() => {
    interrupted = true;
  });
  const file = isReplaced ? openOutput(out ?? DEFAULT_OUT, '--out', io) : null;
  try {
    const results = await merged(files, () => interrupted, context);
    if (results === null) return EXIT.interrupted;
    const doubts = doubtsOf(results, context);
    const page = campaignReport(results, context, doubts) + MARK;
    file?.finish(page);
    const path = file === null ? keepOutput(DEFAULT_OUT, '--out', page, io) : (out ?? DEFAULT_OUT);
    const { runs, found, coverage, damaged } = results;
    const isComplete = runs > 0 && coverage.every((one) => one.isComplete !== false);
    const isCertain =
      isComplete && coverage.every((one) => one.isComplete === true) && buildsOf(results).length === 1;
    if (options.json === true) {
      const verdict = { complete: isComplete, ok: isCertain && found.length === 0 };
      printJson(
        {
          file: path,
          runs,
          failures: found,
          campaigns: coverage,
          builds: buildsOf(results),
          damaged,
          ...verdict,
        },
        context,
      );
    }
    const lines = [
      context.text(reportMessage('report.written', { runs, found: found.length, path, isComplete })),
      ...found.map(
        (one) =>
          `✗ ${fullName(one.property, context)}: ${shellWords(['zablab', 'fuzz', ...one.options, '--only', String(one.first)])}`,
      ),
      ...doubts,
    ];
    (options.json === true ? io.stderr : io.stdout).write(`${lines.map(oneLine).join('\n')}\n`);
    if (strict && found.length > 0) return EXIT.broken;
    return (strict ? isCertain : isComplete) ? EXIT.ok : EXIT.incomplete;
  } finally {
    stopListening();
    file?.abandon();
  }
}

function isEarlierPage(path: string): boolean {
  const stats = existsSync(path) ? statSync(path) : null;
  return stats?.isFile() === true && stats.size < PAGE_BYTES_MAX && readFileSync(path, 'utf8').endsWith(MARK);
}

/** @returns Null if it was interrupted. @throws InputError about a file that contains no results. */
async function merged(
  files: readonly string[],
  isInterrupted: () => boolean,
  { io }: Context,
): Promise<MergedResults | null> {
  const merger = new ResultsMerger();
  for (const path of files) {
    let [lines, whole] = [0, 0];
    for (const { line } of readResults(openFile(path, reportCommand.argument.takes, io).chunks(), path)) {
      merger.add(line);
      if (line !== null) whole++;
      if (++lines % LINES_IN_SLICE !== 0) continue;
      await setImmediate();
      if (isInterrupted()) return null;
    }
    if (whole === 0) throw new InputError({ id: 'wrong.noResults', params: { path } });
  }
  return merger.results();
}

const buildsOf = ({ coverage }: MergedResults): readonly (string | null)[] => [
  ...new Set(coverage.map(({ build }) => build)),
];

/** What the results do not show, one sentence each. */
function doubtsOf(results: MergedResults, context: Context): readonly string[] {
  const { coverage, damaged } = results;
  const builds = buildsOf(results).map((build) => ({
    build,
    runs: coverage.reduce((sum, one) => sum + (one.build === build ? one.runs : 0), 0),
  }));
  const messages = [
    ...coverage
      .filter(({ isComplete }) => isComplete !== true)
      .map((one) => {
        const command = shellWords(['zablab', 'fuzz', ...(one.options ?? ['…'])]);
        return reportMessage(one.isComplete === null ? 'report.unplanned' : 'report.incomplete', {
          ...one,
          command,
        });
      }),
    ...(builds.length > 1 ? [reportMessage('report.builds', { builds })] : []),
    ...(builds.length === 1 && builds[0]?.build !== ownBuild()
      ? [reportMessage('report.otherBuild', { build: builds[0]?.build ?? null, own: ownBuild() })]
      : []),
    ...(damaged > 0 ? [reportMessage('report.damaged', { lines: damaged })] : []),
  ];
  return messages.map((message) => context.text(message));
}
