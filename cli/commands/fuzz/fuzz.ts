/** `zablab fuzz`: runs many random stories, and reports each failure as a short story. */
import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  type Language,
  resolveScenario,
  seedOfCase,
  tellWarning,
  writeSteps,
} from '../../../scenarios/index.ts';
import { optionName, type OptionsOf } from '../arguments/declaration.ts';
import { openFile } from '../../files/inputFile.ts';
import { type Campaign, campaign, type CampaignResult } from '../../search/campaign.ts';
import { stopThreads } from '../../search/code/supervisor.ts';
import { errorOf, Interruption } from '../../search/fuzzTask.ts';
import { hasChecked } from '../../search/summary.ts';
import { type Context, printJson } from '../../terminal/context.ts';
import { EXIT, InputError, inputErrorLine, InternalError } from '../../terminal/errors.ts';
import { FailureFolder, DEFAULT_FOLDER } from '../../search/failureFolder.ts';
import { fuzzDocument } from './fuzzDocument.ts';
import { type FuzzSetting, fuzzSetting } from '../../search/fuzzOptions.ts';
import { FuzzProgress } from '../../search/fuzzProgress.ts';
import {
  failureLines,
  headingLines,
  summaryLines,
  swarmLines,
  type PrintedFailure,
} from '../../search/fuzzOutput.ts';
import { LOCAL_PAGE, pageAddress } from '../../files/link.ts';
import { type WorkerPool, startPool } from '../../search/pool.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { fullName } from '../../output/propertyText.ts';
import { ownBuild } from '../../search/build.ts';
import { type RedisAddress, redisAddress } from '../../search/queue/address.ts';
import { CHUNK_RUNS, DEFAULT_RESULTS, ResultsFile } from '../../search/resultsFile.ts';
import { shortenFailures } from '../../search/shortenFailures.ts';
import { type FoundStory, openInput, storyIn } from '../../files/storySource.ts';
import { fileSetting } from '../../search/fileSetting.ts';
import { subjectOf } from '../../search/subjects.ts';
import { execOptions, fuzzCommand } from './declaration.ts';
import { fuzzMessage } from './texts.ts';

type FuzzCommand = OptionsOf<typeof fuzzCommand>;

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;

/** @returns The exit code: 0 if nothing broke, 1 if something did, 3 if nothing was checked. */
export async function fuzz([word]: readonly string[], typed: FuzzCommand, context: Context): Promise<number> {
  if (typed.exec !== undefined)
    return await (await import('./exec.ts')).fuzzExec(typed.exec, word, typed, context);
  const stray = Object.keys(execOptions).find((key) => key in typed);
  if (stray !== undefined) throw new InputError(fuzzMessage('fuzz.needsExec', { option: optionName(stray) }));
  return await fuzzStories(word, typed, context);
}

async function fuzzStories(word: string | undefined, typed: FuzzCommand, context: Context): Promise<number> {
  const { io, language } = context;
  const input = word === undefined ? null : openInput(word, fuzzCommand.argument.takes, io);
  const setting = input === null ? fuzzSetting(typed) : await fileSetting(input, typed, io);
  const queue = redisAddress(typed.queue, io.env);
  // A mistake in a file is reported before the heading.
  const subject = await subjectOf(setting.options);
  for (const warning of input === null || input.kind === 'program'
    ? []
    : warningsOf(storyIn(input), language))
    io.stderr.write(`${oneLine(warning)}
`);
  const kept = {
    folder: new FailureFolder(typed.out ?? DEFAULT_FOLDER, io),
    page: pageAddress(typed.page, io.env) ?? LOCAL_PAGE,
  };
  const { pool, results } = await openPool(typed.results, queue, setting, context);
  let interrupted = false;
  const stopListening = io.onInterrupt(() => {
    interrupted = true;
    stopThreads();
  });
  try {
    const output = typed.json === true ? io.stderr : io.stdout;
    const columns = Math.min(output.columns, COLUMNS_MAX);
    const paint = context.paint(output);
    const print = (lines: readonly string[]): void => output.write(`${lines.join('\n')}\n`);
    const progress = new FuzzProgress(setting, context);
    print(headingLines(setting, columns, context, paint));
    if (queue !== null) {
      const command = shellWords(['zablab', 'worker', '--queue', queue.shown]);
      print([context.text(fuzzMessage('fuzz.queue', { command, build: ownBuild() }))]);
    }
    if (results !== null && results.runs > 0)
      print([context.text(fuzzMessage('fuzz.continued', { runs: results.runs, path: results.shown }))]);
    if (results !== null && results.runsOfOtherBuilds > 0)
      print([
        context.text(
          fuzzMessage('fuzz.otherBuild', { runs: results.runsOfOtherBuilds, path: results.shown }),
        ),
      ]);
    const swarm =
      setting.runs === 1 ? subject.draw(seedOfCase(setting.seed, setting.first)).swarm : undefined;
    if (swarm !== undefined) print(swarmLines(swarm, columns, context, paint));
    const chunks = results === null ? {} : { chunkRuns: CHUNK_RUNS };
    const done = await run({ ...setting, ...chunks }, pool, progress, () => interrupted, context);
    if (done.fault?.problem !== undefined) throw errorOf(done.fault);
    const reports: PrintedFailure[] = [];
    const means = { pool, kept, progress };
    for await (const report of shortenFailures(setting, done, means, () => interrupted, context)) {
      reports.push(report);
      results?.addFailure(report, writeSteps(report.story));
      print(failureLines(report, setting, columns, context, paint));
    }
    const isAlone = results === null;
    const whole = {
      ...done,
      cpuMs: isAlone ? done.cpuMs : null,
      isInterrupted: done.isInterrupted || interrupted,
    };
    print(
      summaryLines(
        whole,
        { isDetailed: typed.detail === true, isOfModel: input === null },
        columns,
        context,
        paint,
      ),
    );
    if (results !== null) {
      const command = shellWords(['zablab', 'report', results.shown]);
      print(['', context.text(fuzzMessage('fuzz.results', { path: results.shown, command }))]);
    }
    if (typed.json === true) printJson(fuzzDocument(setting, whole, reports, language), context);
    if (done.fault !== null)
      throw new InternalError(errorOf(done.fault), [
        'fuzz',
        ...setting.drawOptions,
        '--only',
        String(done.fault.index),
      ]);
    const failed = reports.find(({ fault }) => fault !== null);
    if (failed !== undefined)
      throw new InternalError(failed.fault, [
        'fuzz',
        ...setting.drawOptions,
        '--only',
        String(failed.group.first.index),
      ]);
    if (whole.isInterrupted) return EXIT.interrupted;
    return reports.length > 0 ? EXIT.broken : hasChecked(done.summary) ? EXIT.ok : EXIT.incomplete;
  } catch (error) {
    if (error instanceof Interruption) return EXIT.interrupted;
    if (error instanceof InternalError || inputErrorLine(error, language) !== null) throw error;
    throw new InternalError(error, ['fuzz', ...setting.drawOptions]);
  } finally {
    stopListening();
    await pool.stop();
    results?.close();
  }
}

/** @throws InputError about Redis, or about the file of results. */
async function openPool(
  typed: string | undefined,
  queue: RedisAddress | null,
  setting: FuzzSetting,
  context: Context,
): Promise<{ readonly pool: WorkerPool; readonly results: ResultsFile | null }> {
  const { directory } = context.io;
  const shown = typed ?? (queue === null ? null : DEFAULT_RESULTS);
  if (shown !== null && isFile(resolve(directory, shown))) openFile(shown, ['results'], { directory });
  const results = shown === null ? null : new ResultsFile(shown, setting, context.io);
  let pool: WorkerPool | undefined;
  try {
    pool =
      queue === null
        ? startPool(setting.workers)
        : await (await import('../../search/queue/queuePool.ts')).startQueuePool(
            queue,
            setting.workers,
            context,
          );
    return { pool: results?.around(pool) ?? pool, results };
  } catch (error) {
    await pool?.stop();
    results?.close();
    throw error;
  }
}

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

async function run(
  setting: Campaign,
  pool: WorkerPool,
  progress: FuzzProgress,
  isInterrupted: () => boolean,
  context: Context,
): Promise<CampaignResult> {
  const done = await campaign(setting, pool, {
    onProgress: (soFar, elapsedMs) => progress.show(soFar, elapsedMs),
    onBroken: ({ property, first }) => {
      const params = { property: fullName(property, context), run: first.index };
      progress.say(context.text(fuzzMessage('fuzz.brokenNow', params)));
    },
    isInterrupted,
  });
  progress.clear();
  return done;
}

/** What is doubtful about the story or the `zoo.cfg`. */
const warningsOf = (found: FoundStory, language: Language): readonly string[] =>
  found.warningsIn?.(language) ??
  resolveScenario(found.scenario).warnings.map((warning) => tellWarning(warning, language));
