/** `zablab run`: executes a story and prints what happens. */
import {
  moment,
  type RecordedPart,
  resultDocument,
  resultOf,
  type RunResult,
  tellWarning,
  withKnownBugs,
  withOpenBugs,
  HistoryRecorder,
  type ResolvedScenario,
} from '../../../scenarios/index.ts';
import { impossibleIn, posedOf } from '../../../scenarios/story/impossibleDisks.ts';
import type { TraceRow } from '../../../sim/index.ts';
import type { OptionsOf, Words } from '../arguments/declaration.ts';
import { type Context, ownVersion } from '../../terminal/context.ts';
import { wordsOf } from '../../files/changes.ts';
import { openInput, storyIn } from '../../files/storySource.ts';
import { runInSlices } from '../../terminal/runInSlices.ts';
import { EXIT, InputError, inputErrorLine, InternalError } from '../../terminal/errors.ts';
import { openOutput, type OutputFile } from '../../files/files.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { Progress } from '../../terminal/progress.ts';
import { prepareRun, type PreparedRun } from '../../files/prepareRun.ts';
import { findAdvice, networkNoteOf, remedyDocument } from '../../output/remedy.ts';
import { RunOutput } from '../../output/runOutput.ts';
import { TraceFile } from '../../files/traceFile.ts';
import { runCommand } from './declaration.ts';
import { runMessage } from '../../output/runTexts.ts';
import type { Io } from '../../terminal/io.ts';

type RunOptions = OptionsOf<typeof runCommand>;

/** @returns The exit code. */
export async function run([word]: Words, options: RunOptions, context: Context): Promise<number> {
  const { io, language } = context;
  const input = openInput(word, runCommand.argument.takes, io);
  if (input.kind === 'program')
    return await (await import('./program.ts')).runProgram(input, options, context);
  const other = (['fuzz', 'record', 'story'] as const).find((name) => options[name] !== undefined);
  if (other !== undefined)
    throw new InputError({ id: 'wrong.fuzzStory', params: { option: `--${other}`, word } });
  const found = storyIn(input);
  const prepared = prepareRun(found, options);
  let interrupted = false;
  // Listening starts before the trace file is made: otherwise an interruption would leave a partial file.
  const stopListening = io.onInterrupt(() => {
    interrupted = true;
  });
  let trace: TraceFile | null = null;
  let history: HistoryFile | null = null;
  try {
    history = options.history === undefined ? null : new HistoryFile(options.history, prepared.resolved, io);
    trace = options.trace === undefined ? null : openTrace(options.trace, prepared, context);
    const result = await execute(
      word,
      prepared,
      options,
      { trace, history, isCapsule: input.kind === 'capsule', isInterrupted: () => interrupted },
      context,
    );
    if (result === null) return EXIT.interrupted;
    if (found.recorded !== undefined && wordsOf(options).length === 0)
      warnOfDifference(found.recorded, result, context);
    return result.isOk ? EXIT.ok : EXIT.broken;
  } catch (error) {
    if (inputErrorLine(error, language) !== null) throw error;
    throw new InternalError(error, [
      'run',
      word,
      '--seed',
      prepared.resolved.run.seed,
      ...wordsOf({ ...options, seed: undefined }),
    ]);
  } finally {
    stopListening();
    trace?.abandon();
    history?.abandon();
  }
}

/** Another version of zablab may give another run. */
function warnOfDifference({ end, zablab }: RecordedPart, { digest }: RunResult, context: Context): void {
  if (end === null) context.io.stderr.write(`${context.text(runMessage('serve.cutOff'))}\n`);
  if (end === null || end.digest === digest) return;
  const params = { zablab, own: ownVersion(), digest: end.digest };
  context.io.stderr.write(`${context.text(runMessage('serve.otherRun', params))}\n`);
}

/** Before the run, so that a path that cannot be written is found out at once. */
const openTrace = (shown: string, { scenario, resolved }: PreparedRun, { io }: Context): TraceFile =>
  new TraceFile(
    shown,
    { version: ownVersion(), story: resolved.name, seed: resolved.run.seed, scenario, run: resolved.run },
    io,
  );

interface Watching {
  readonly trace: TraceFile | null;
  readonly history: HistoryFile | null;
  readonly isCapsule: boolean;
  readonly isInterrupted: () => boolean;
}

/** @returns Null if the run was interrupted; what happened until then has been printed. */
async function execute(
  word: string,
  { scenario, resolved, begin, accepts, warnedAt }: PreparedRun,
  options: RunOptions,
  { trace, history, isCapsule, isInterrupted }: Watching,
  context: Context,
): Promise<RunResult | null> {
  const { io, language } = context;
  const output = options.json === true ? io.stderr : io.stdout;
  const about = {
    word,
    scenario: resolved,
    settings: wordsOf({ ...options, seed: undefined }),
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
  const isPosed = about.settings.some((setting) => /^(?:zxid|epoch)\./.test(setting));
  const impossible = isPosed ? impossibleIn(resolved.run.ensemble.servers.map(posedOf)) : null;
  if (impossible !== null) io.stderr.write(`zablab: ${impossible[language]}\n`);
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
      progress.show(context.text(runMessage('run.progress', params)));
    },
  });
  progress.clear();
  const whole = resultOf(resolved, running);
  const result = isOver ? (isCapsule ? withKnownBugs : withOpenBugs)(resolved, whole) : whole;
  if (isOver)
    trace?.finish({ digest: result.digest, events: result.events, endedAtMs: result.endedAtUs / 1_000 });
  if (isOver) history?.finish();
  const changes = [...about.settings, ...about.seed];
  const advice = isOver ? findAdvice(word, changes, scenario, result, context) : null;
  const networkNote = isOver ? networkNoteOf(scenario, context) : null;
  narrator.end(result, !isOver, advice, networkNote);
  for (const warning of isOver ? result.warnings.slice(resolved.warnings.length) : [])
    io.stderr.write(`${oneLine(tellWarning(warning, language, word))}\n`);
  if (options.json === true) {
    const document = {
      version: ownVersion(),
      ...resultDocument(result, language, warnedAt),
      remedy: remedyDocument(advice),
      ...(networkNote === null ? {} : { networkNote }),
    };
    const report = isOver ? document : { ...document, ok: false, interrupted: true };
    io.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
  }
  return isOver ? result : null;
}

class HistoryFile {
  private readonly file: OutputFile;
  private readonly recorder: HistoryRecorder;

  /** @throws InputError if the file cannot be written. */
  constructor(shown: string, scenario: ResolvedScenario, io: Io) {
    this.file = openOutput(shown, '--history', io);
    this.recorder = new HistoryRecorder(scenario);
  }

  add(row: TraceRow): void {
    this.recorder.add(row);
  }

  finish(): void {
    this.file.finish(this.recorder.finish());
  }

  /** Removes the partial file. After `finish` it does nothing. */
  abandon(): void {
    this.file.abandon();
  }
}
