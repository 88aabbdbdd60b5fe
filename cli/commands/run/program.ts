/** `zablab run PROGRAM`: runs a program that uses clients, once or many times with faults. */
import { basename, extname } from 'node:path';
import type { Scenario } from '../../../scenarios/index.ts';
import { hasExpectations } from '../../../scenarios/search/subjects/expectations.ts';
import type { OptionsOf } from '../arguments/declaration.ts';
import { type Context, forLines, printJson } from '../../terminal/context.ts';
import { EXIT, InputError } from '../../terminal/errors.ts';
import { forGeneratedStory, numberOf, wordsOf } from '../../files/changes.ts';
import { keepOutput, openOutput, type OutputFile } from '../../files/files.ts';
import { findStory } from '../../files/storySource.ts';
import type { Program } from '../../live/programs/bundle.ts';
import { newsLine } from '../../live/programs/programNews.ts';
import { endText, type ProgramResult } from '../../live/programs/programResult.ts';
import { programStory, untilOf } from '../../live/programs/programStory.ts';
import { recordingText } from '../../live/serve/recorder.ts';
import { runMessage } from '../../output/runTexts.ts';
import { OwnCode, ownProgramSubject } from '../../search/code/ownCode.ts';
import { stopThreads } from '../../search/code/supervisor.ts';
import { firstFailure, shortened } from '../../search/firstFailure.ts';
import { Interruption } from '../../search/fuzzTask.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { Progress } from '../../terminal/progress.ts';
import type { runCommand } from './declaration.ts';
import { printNeededFaults, printWays, waysOf } from './reportFailure.ts';

type ProgramOptions = OptionsOf<typeof runCommand>;

const RUNS_MAX = 1_000_000;

/** The document of `--json`. */
interface Outcome {
  readonly ok: boolean;
  readonly interrupted?: true;
  readonly [field: string]: unknown;
}

interface Setting {
  readonly code: OwnCode;
  readonly options: ProgramOptions;
  readonly record: OutputFile | null;
  readonly history: OutputFile | null;
  readonly isInterrupted: () => boolean;
}

/** @returns The exit code: 1 if the program fails. */
export async function runProgram(program: Program, typed: ProgramOptions, context: Context): Promise<number> {
  const { io } = context;
  const other = (['do', 'trace', 'detail'] as const).find((name) => typed[name] !== undefined);
  if (other !== undefined) throw new InputError(runMessage('wrong.programOption', { option: `--${other}` }));
  const options = forGeneratedStory(typed);
  const runs = numberOf('--fuzz', options.fuzz, 1, RUNS_MAX);
  if (runs !== null && options.history !== undefined)
    throw new InputError({ id: 'wrong.together', params: { one: '--fuzz', other: '--history' } });
  const story = options.story === undefined ? undefined : findStory(options.story, io).scenario;
  const code = await OwnCode.open(program, io);
  let interrupted = false;
  const stopListening = io.onInterrupt(() => {
    interrupted = true;
    stopThreads();
  });
  let record: OutputFile | null = null;
  let history: OutputFile | null = null;
  try {
    record = options.record === undefined ? null : openOutput(options.record, '--record', io, 'append');
    history = options.history === undefined ? null : openOutput(options.history, '--history', io);
    const setting = { code, options, record, history, isInterrupted: () => interrupted };
    const lines = forLines(context, options);
    const outcome = await (runs === null
      ? runAlone(programStory(options, story), setting, lines)
      : search({ runs, within: story }, setting, lines)
    ).catch((error: unknown): Outcome => {
      if (error instanceof Interruption) return { ok: false, interrupted: true };
      throw error;
    });
    if (options.json === true) printJson({ program: program.shown, ...outcome }, context);
    return outcome.interrupted === true ? EXIT.interrupted : outcome.ok ? EXIT.ok : EXIT.broken;
  } finally {
    stopListening();
    history?.abandon();
    record?.abandon();
    code.close();
  }
}

const outcomeOf = ({ seed = '1' }: Scenario, { end, digest, atUs, faults }: ProgramResult): Outcome => ({
  ok: end.type === 'finished',
  seed,
  digest,
  end: end.type,
  endedAtMs: atUs / 1_000,
  error: end.type === 'failed' ? end.why.en : null,
  place: end.place,
  faults,
});

async function runAlone(story: Scenario, setting: Setting, context: Context): Promise<Outcome> {
  const { result } = await runOnce(story, setting, context);
  const { options, code } = setting;
  if (result.digest !== '' && (options.story !== undefined || story.steps.length > 1))
    context.io.stdout.write(`${context.text({ id: 'program.faults', params: result })}\n`);
  if (result.end.type !== 'finished')
    printWays([[shellWords(commandOf(code, options, story)), 'program.again']], context);
  return outcomeOf(story, result);
}

/** Prints what happens, and writes the files that were asked for. A run that was stuck has none. */
async function runOnce(
  story: Scenario,
  { code, options, record, history }: Setting,
  context: Context,
): Promise<{ readonly result: ProgramResult; readonly recording: string | null }> {
  const { io } = context;
  const purpose = record === null && options.fuzz === undefined ? 'judge' : 'exhibit';
  const request = {
    story,
    purpose,
    untilUs: untilOf(options.until),
    keepsHistory: history !== null,
  } as const;
  const result = await code.play(request, (printed) => {
    if (printed.type === 'news') io.stdout.write(`${newsLine(printed.atUs, printed.news, context)}\n`);
    else io[printed.type].write(printed.text);
  });
  io.stdout.write(`${endText(result, context.language)}\n`);
  const recording =
    result.recorded === null || result.recorded.end.digest === '' ? null : recordingText(result.recorded);
  if (result.history !== null) history?.finish(result.history);
  if (recording !== null) {
    record?.truncate(0);
    record?.finish(recording);
  }
  return { result, recording };
}

/** Runs the program with different faults each time, until it fails. */
async function search(
  { runs, within }: { readonly runs: number; readonly within: Scenario | undefined },
  setting: Setting,
  context: Context,
): Promise<Outcome> {
  const { io } = context;
  const { code, options, isInterrupted } = setting;
  const { shown } = code.bundle;
  const print = (message: Parameters<Context['text']>[0]): void =>
    io.stdout.write(`${context.text(message)}\n`);
  const progress = new Progress(io.stderr, false);
  const subject = ownProgramSubject(code.play, { ...options, seed: undefined }, within);
  const limits = { seed: options.seed ?? '1', runs, forMs: Number.POSITIVE_INFINITY };
  const { found, summary, ...done } = await firstFailure(subject, limits, {
    onProgress: (soFar) =>
      progress.show(context.text({ id: 'program.progress', params: { done: soFar, runs } })),
    isInterrupted,
  }).finally(() => progress.clear());
  if (done.isInterrupted) return { ok: false, runs: done.runs, interrupted: true };
  if (found === null) {
    const { faults, runsWithFaults } = summary;
    print({ id: 'program.survived', params: { runs, faults, runsWithFaults } });
    if (within !== undefined && hasExpectations(within) && runs > 1)
      print({ id: 'program.partlyJudged', params: {} });
    if (options.record !== undefined) print({ id: 'program.notRecorded', params: { path: options.record } });
    return { ok: true, runs, faults, runsWithFaults };
  }
  const { run, drawn } = found;
  print({ id: 'program.found', params: { run, runs, seed: drawn.story.seed ?? '1' } });
  const short = await shortened(subject, found, undefined, isInterrupted);
  const whole = await code.play({ story: drawn.story, purpose: 'judge', untilUs: untilOf(options.until) });
  printNeededFaults(drawn, short, context);
  const { recording } = await runOnce(short.story, setting, context);
  const name = options.record ?? `${basename(shown, extname(shown))}-${run}.ndjson`;
  const file = recording === null ? null : (options.record ?? keepOutput(name, '--record', recording, io));
  const command = shellWords(commandOf(code, options, drawn.story));
  const again = ['zablab', 'run', shown, ...wordsOf({ until: options.until })];
  printWays(waysOf({ again, story: short.story, name: file ?? name, file, command }, context), context);
  return { ...outcomeOf(drawn.story, whole), runs: run, recording: file, command };
}

/** The command that repeats a run. */
const commandOf = (
  code: OwnCode,
  { story, ...changes }: ProgramOptions,
  { seed = '1' }: Scenario,
): readonly string[] => [
  'zablab',
  'run',
  code.bundle.shown,
  ...wordsOf({ ...changes, seed: undefined }),
  ...(story === undefined ? [] : ['--story', story]),
  '--seed',
  seed,
];
