/** `zablab fuzz`: runs many random stories, and reports each failure as a short story. */
import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  type Language,
  type Path,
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
import { type Context, forLines } from '../../terminal/context.ts';
import { EXIT, exitCodeOf, InputError, inputErrorLine, InternalError } from '../../terminal/errors.ts';
import { FailureFolder, DEFAULT_FOLDER } from '../../search/failureFolder.ts';
import { fuzzDocument } from './fuzzDocument.ts';
import { type FuzzSetting, fuzzSetting } from '../../search/fuzzOptions.ts';
import { FuzzProgress } from '../../search/fuzzProgress.ts';
import { headingLines, summaryLines } from '../../search/fuzzOutput.ts';
import { guarded } from '../../output/report/github.ts';
import { type About, INTERRUPTED, type Note } from '../../output/report/record.ts';
import { Reports } from '../../output/report/reports.ts';
import { failureLines, layoutOf, recordLines } from '../../output/report/text.ts';
import { recordMessage } from '../../output/report/texts.ts';
import { swarmBlock } from '../../search/failureRecord.ts';
import { searchRecord } from '../../search/searchRecord.ts';
import { table } from '../../terminal/table.ts';
import { LOCAL_PAGE, pageAddress } from '../../files/link.ts';
import { type WorkerPool, startPool } from '../../search/pool.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { fullName } from '../../output/propertyText.ts';
import { ownBuild } from '../../search/build.ts';
import { type RedisAddress, redisAddress } from '../../search/queue/address.ts';
import { CHUNK_RUNS, DEFAULT_RESULTS, ResultsFile } from '../../search/resultsFile.ts';
import { type ShortenedFailure, shortenFailures } from '../../search/shortenFailures.ts';
import { type FoundStory, openInput, storyIn } from '../../files/storySource.ts';
import { fileSetting } from '../../search/fileSetting.ts';
import { subjectOf } from '../../search/subjects.ts';
import { execOptions, fuzzCommand } from './declaration.ts';
import { fuzzMessage } from './texts.ts';

type FuzzCommand = OptionsOf<typeof fuzzCommand>;

/** @returns The exit code: that of the verdict. */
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
  const story = input === null || input.kind === 'program' ? null : storyIn(input);
  const warnings = story === null ? [] : warningsOf(story, language);
  const lines = forLines(guarded(context), typed);
  for (const { sentence } of warnings) lines.io.stderr.write(`${oneLine(sentence)}\n`);
  const kept = {
    folder: new FailureFolder(typed.out ?? DEFAULT_FOLDER, io),
    page: pageAddress(typed.page, io.env) ?? LOCAL_PAGE,
  };
  const about: About = {
    subject: input?.kind !== 'program' ? 'search' : setting.isInvariant === true ? 'invariant' : 'program',
    shown: setting.file ?? context.text(recordMessage('record.search')),
    folder: input?.kind === 'builtIn' ? null : setting.file,
  };
  const reports = new Reports(typed, [], context);
  const { pool, results } = await openPool(typed.results, queue, setting, context).catch((error: unknown) => {
    reports.abandon();
    throw error;
  });
  let interrupted = false;
  const stopListening = io.onInterrupt(() => {
    interrupted = true;
    stopThreads();
  });
  try {
    const layout = layoutOf(lines.io.stdout, context);
    const { columns, paint } = layout;
    const print = (texts: readonly string[]): void => {
      if (texts.length > 0) lines.io.stdout.write(`${texts.join('\n')}\n`);
    };
    const progress = new FuzzProgress(setting, lines);
    print([...headingLines(setting, columns, context, paint), ...sourceLines(queue, results, context)]);
    const swarm =
      setting.runs === 1 ? subject.draw(seedOfCase(setting.seed, setting.first)).swarm : undefined;
    const setup = swarm === undefined ? null : swarmBlock(swarm, context);
    if (setup !== null) print(table([setup], columns, paint));
    const chunks = results === null ? {} : { chunkRuns: CHUNK_RUNS };
    const done = await run({ ...setting, ...chunks }, pool, progress, () => interrupted, context);
    if (done.fault?.problem !== undefined) throw errorOf(done.fault);
    const found: ShortenedFailure[] = [];
    for await (const one of shortenFailures(
      setting,
      done,
      { pool, kept, progress },
      () => interrupted,
      context,
    )) {
      found.push(one);
      results?.addFailure(one, writeSteps(one.story));
      const facts = (one.record.facts ?? []).filter(([label]) => label !== setup?.[0]);
      print(failureLines(about, { ...one.record, facts }, layout, context));
    }
    const isInterrupted = done.isInterrupted || interrupted;
    const whole = { ...done, cpuMs: results === null ? done.cpuMs : null, isInterrupted };
    const account = [...done.summary.account, ...(isInterrupted || done.fault !== null ? [INTERRUPTED] : [])];
    const positionOf = (path: Path) => story?.positionOf({ path, within: null }) ?? null;
    const searched = { setting, summary: { ...done.summary, account }, reports: found, warnings, positionOf };
    const checked = searchRecord(about, searched, context);
    print(
      summaryLines(
        whole,
        { isDetailed: typed.detail === true, isOfModel: input === null },
        columns,
        context,
        paint,
      ),
    );
    if (!isInterrupted) print(recordLines(checked, layout, context, found.length));
    if (results !== null) {
      const command = shellWords(['zablab', 'report', results.shown]);
      print(['', context.text(fuzzMessage('fuzz.results', { path: results.shown, command }))]);
    }
    const report = { command: 'fuzz', checked: [checked] };
    reports.write(report);
    reports.printJson(report, fuzzDocument(setting, whole, found, language));
    const only = (index: number): readonly string[] => [
      'fuzz',
      ...setting.drawOptions,
      '--only',
      String(index),
    ];
    if (done.fault !== null) throw new InternalError(errorOf(done.fault), only(done.fault.index));
    const failed = found.find(({ fault }) => fault !== null);
    if (failed !== undefined) throw new InternalError(failed.fault, only(failed.group.first.index));
    return isInterrupted ? EXIT.interrupted : exitCodeOf(checked.account);
  } catch (error) {
    if (error instanceof Interruption) return EXIT.interrupted;
    if (error instanceof InternalError || inputErrorLine(error, language) !== null) throw error;
    throw new InternalError(error, ['fuzz', ...setting.drawOptions]);
  } finally {
    stopListening();
    await pool.stop();
    results?.close();
    reports.abandon();
  }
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
    ...(command === null ? [] : [fuzzMessage('fuzz.queue', { command, build: ownBuild() })]),
    ...(runs === 0 ? [] : [fuzzMessage('fuzz.continued', { runs, path })]),
    ...(runsOfOtherBuilds === 0 ? [] : [fuzzMessage('fuzz.otherBuild', { runs: runsOfOtherBuilds, path })]),
  ].map((message) => context.text(message));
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
const warningsOf = (found: FoundStory, language: Language): readonly Note[] =>
  found.warningsIn?.(language).map((sentence) => ({ sentence })) ??
  resolveScenario(found.scenario).warnings.map((warning) => ({
    sentence: tellWarning(warning, language),
    position: found.positionOf(warning),
  }));
