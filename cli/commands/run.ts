/** `zablab run`: executes a story and prints what happens. */
import { resolve } from 'node:path';
import {
  moment,
  type RecordedPart,
  resultDocument,
  resultOf,
  type RunResult,
  ScenarioError,
  type Setting,
  tellWarning,
  withOpenBugs,
} from '../../scenarios/index.ts';
import type { TraceRow } from '../../sim/index.ts';
import { type Context, ownVersion } from '../context.ts';
import { runInSlices } from '../runInSlices.ts';
import { EXIT, InputError, inputErrorLine, InternalError } from '../errors.ts';
import { isCapsuleWord } from '../input/capsuleFile.ts';
import { isSameFile } from '../input/files.ts';
import { readRecordedFile, recordedWord } from '../input/recordedFile.ts';
import { oneLine } from '../output/oneLine.ts';
import { Progress } from '../output/progress.ts';
import { prepareRun, type PreparedRun } from '../input/prepareRun.ts';
import { findRemedy } from '../output/remedy.ts';
import { RunOutput } from '../output/runOutput.ts';
import { HistoryFile } from '../output/historyFile.ts';
import { TraceFile } from '../output/traceFile.ts';

export interface RunOptions {
  readonly seed?: string;
  readonly servers?: string;
  readonly until?: string;
  readonly bugs?: string;
  readonly set: readonly string[];
  /** Interventions. */
  readonly do: readonly string[];
  readonly json?: boolean;
  readonly trace?: string;
  readonly history?: string;
  readonly detail?: boolean;
}

/** @returns The exit code. */
export async function run(word: string, options: RunOptions, context: Context): Promise<number> {
  const { io, language } = context;
  const prepared = prepareRun(word, settingsOf(options), io, options.do);
  let interrupted = false;
  // Listening starts before the trace file is made: otherwise an interruption would leave a partial file.
  const stopListening = io.onInterrupt(() => {
    interrupted = true;
  });
  let trace: TraceFile | null = null;
  let history: HistoryFile | null = null;
  try {
    if (options.history === '')
      throw new InputError({ id: 'wrong.emptyPath', params: { option: '--history' } });
    history = options.history === undefined ? null : new HistoryFile(options.history, prepared.resolved, io);
    if (options.trace === '') throw new InputError({ id: 'wrong.emptyPath', params: { option: '--trace' } });
    trace = options.trace === undefined ? null : openTrace(options.trace, prepared, context);
    const result = await execute(
      word,
      prepared,
      options,
      { trace, history, isInterrupted: () => interrupted },
      context,
    );
    if (result === null) return EXIT.interrupted;
    const isChanged = options.do.length + settingsOf(options).length > 0;
    const recorded = isChanged ? null : recordedWord(word, io);
    if (recorded !== null) warnOfDifference(readRecordedFile(recorded), result, context);
    return result.isOk ? EXIT.ok : EXIT.broken;
  } catch (error) {
    if (inputErrorLine(error, language) !== null) throw error;
    throw new InternalError(error, [
      'run',
      word,
      '--seed',
      prepared.resolved.run.seed,
      ...otherSettings(options),
    ]);
  } finally {
    stopListening();
    trace?.abandon();
    history?.abandon();
  }
}

/** Another version of zablab may give another run. */
function warnOfDifference({ end, zablab }: RecordedPart, { digest }: RunResult, context: Context): void {
  if (end === null) context.io.stderr.write(`${context.text({ id: 'serve.cutOff', params: {} })}\n`);
  if (end === null || end.digest === digest) return;
  const params = { zablab, own: ownVersion(), digest: end.digest };
  context.io.stderr.write(`${context.text({ id: 'serve.otherRun', params })}\n`);
}

/**
 * Messages grow with the square of the ensemble: 99 servers take seconds, the 255 that ZooKeeper allows
 * minutes. A story file may have more than 99.
 */
const SERVERS_MAX = 99;

/**
 * The options that change the story. `--servers` comes first, because `--set start.7=1s` may name a server it
 * adds.
 */
function settingsOf({ seed, servers, until, bugs, set }: RunOptions): readonly Setting[] {
  if (servers !== undefined && /^\d{1,15}$/.test(servers) && Number(servers) > SERVERS_MAX) {
    const params = { found: Number(servers), min: 1, max: SERVERS_MAX };
    throw new ScenarioError(['--servers'], { id: 'error.outOfRange', params });
  }
  return [
    ...(servers === undefined ? [] : [{ option: '--servers', key: 'servers', value: servers } as const]),
    ...(seed === undefined ? [] : [{ option: '--seed', key: 'seed', value: seed } as const]),
    ...(until === undefined ? [] : [{ option: '--until', key: 'until', value: until } as const]),
    ...(bugs === undefined ? [] : [{ option: '--bugs', key: 'bugs', value: bugs } as const]),
    ...set,
  ];
}

/** The options that change the story, except the seed, as typed. */
function otherSettings({ servers, until, bugs, set, do: interventions }: RunOptions): readonly string[] {
  return [
    ...(servers === undefined ? [] : ['--servers', servers]),
    ...(until === undefined ? [] : ['--until', until]),
    ...(bugs === undefined ? [] : ['--bugs', bugs]),
    ...set.flatMap((setting) => ['--set', setting]),
    ...interventions.flatMap((intervention) => ['--do', intervention]),
  ];
}

/** Before the run, so that a path that cannot be written is found out at once. */
function openTrace(
  shown: string,
  { scenario, resolved, path: storyPath }: PreparedRun,
  { io }: Context,
): TraceFile {
  const path = resolve(io.directory, shown);
  if (storyPath !== null && isSameFile(path, storyPath))
    throw new InputError({ id: 'wrong.traceOverStory', params: { path: shown } });
  return new TraceFile(path, shown, {
    version: ownVersion(),
    story: resolved.name,
    seed: resolved.run.seed,
    scenario,
    run: resolved.run,
  });
}

interface Watching {
  readonly trace: TraceFile | null;
  readonly history: HistoryFile | null;
  readonly isInterrupted: () => boolean;
}

/** @returns Null if the run was interrupted; what happened until then has been printed. */
async function execute(
  word: string,
  { scenario, resolved, begin, accepts, warnedAt }: PreparedRun,
  options: RunOptions,
  { trace, history, isInterrupted }: Watching,
  context: Context,
): Promise<RunResult | null> {
  const { io, language } = context;
  const output = options.json === true ? io.stderr : io.stdout;
  const about = {
    word,
    scenario: resolved,
    settings: otherSettings(options),
    seed: options.seed === undefined ? [] : ['--seed', options.seed],
    accepts,
    isDetailed: options.detail === true,
  };
  const narrator = new RunOutput(about, output, context);
  const progress = new Progress(io.stderr, output.isTTY);
  const running = begin();
  const { untilUs } = resolved.run;
  resolved.warnings.forEach((warning, index) =>
    io.stderr.write(`${oneLine(tellWarning(warning, language, word, warnedAt[index]))}\n`),
  );
  narrator.begin();
  const isOver = await runInSlices(running, untilUs, {
    isInterrupted,
    onRow: (row: TraceRow) => {
      progress.clear();
      trace?.add(row);
      history?.add(row);
      narrator.row(row);
    },
    onSlice: () => {
      const { nowUs, eventCount } = running.world;
      const params = { at: moment(nowUs, 1), until: moment(untilUs, 1), events: eventCount };
      progress.show(context.text({ id: 'run.progress', params }));
    },
  });
  progress.clear();
  const whole = resultOf(resolved, running);
  const result = isOver && !isCapsuleWord(word) ? withOpenBugs(resolved, whole) : whole;
  if (isOver)
    trace?.finish({ digest: result.digest, events: result.events, endedAtMs: result.endedAtUs / 1_000 });
  if (isOver) history?.finish();
  const changes = [...about.settings, ...about.seed];
  const remedy = isOver ? findRemedy(word, changes, scenario, result, context) : null;
  narrator.end(result, !isOver, remedy);
  if (options.json === true) {
    const document = {
      version: ownVersion(),
      ...resultDocument(result, language, warnedAt),
      remedy: remedy === null ? null : { text: remedy.text, command: remedy.command },
    };
    const report = isOver ? document : { ...document, ok: false, interrupted: true };
    io.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
  }
  return isOver ? result : null;
}
