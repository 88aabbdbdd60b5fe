/** `zablab run PROGRAM`: runs a program that uses clients, once or many times with faults. */
import { Console } from 'node:console';
import { basename, extname } from 'node:path';
import type { Scenario } from '../../../scenarios/index.ts';
import type { OptionsOf } from '../arguments/declaration.ts';
import { type Context, forLines, printJson } from '../../terminal/context.ts';
import { EXIT, InputError } from '../../terminal/errors.ts';
import { forGeneratedStory, numberOf, wordsOf } from '../../files/changes.ts';
import { writeOutput } from '../../files/files.ts';
import { recorderOf } from '../../live/liveStory.ts';
import { programStory } from '../../live/programs/programStory.ts';
import { findStory } from '../../files/storySource.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { endText } from '../../live/programs/programEnd.ts';
import { newsLine } from '../../live/programs/programNews.ts';
import { Progress } from '../../terminal/progress.ts';
import type { Program } from '../../live/programs/loadProgram.ts';
import type { Played, PlayOptions, ProgramEnd } from '../../live/programs/playProgram.ts';
import { errorText, playAgain } from '../../live/programs/readProgram.ts';
import { ownProgramSubject } from '../../search/codeSubject.ts';
import { firstFailure, shortened } from '../../search/firstFailure.ts';
import { quietly } from '../../search/subjects.ts';
import { reportFailure } from './reportFailure.ts';
import type { runCommand } from './declaration.ts';
import { runMessage } from '../../output/runTexts.ts';

type ProgramOptions = OptionsOf<typeof runCommand>;

const RUNS_MAX = 1_000_000;

/** @returns The exit code: 1 if the program fails. */
export async function runProgram(program: Program, typed: ProgramOptions, context: Context): Promise<number> {
  const other = (['until', 'do', 'trace', 'detail'] as const).find((name) => typed[name] !== undefined);
  if (other !== undefined) throw new InputError(runMessage('wrong.programOption', { option: `--${other}` }));
  const options = forGeneratedStory(typed);
  const runs = numberOf('--fuzz', options.fuzz, 1, RUNS_MAX);
  if (runs !== null && options.history !== undefined)
    throw new InputError({ id: 'wrong.together', params: { one: '--fuzz', other: '--history' } });
  const story = options.story === undefined ? undefined : findStory(options.story, context.io).scenario;
  const lines = forLines(context, options);
  const { console: own } = globalThis;
  // What the program logs must not get into the document.
  if (options.json === true) globalThis.console = new Console(process.stderr);
  const outcome = await (runs === null
    ? runOnce(program, programStory(options, story), options, lines)
    : search(program, { runs, within: story }, options, lines)
  ).finally(() => {
    globalThis.console = own;
  });
  if (options.json === true) printJson({ program: program.shown, ...outcome }, context);
  return outcome.interrupted === true ? EXIT.interrupted : outcome.ok ? EXIT.ok : EXIT.broken;
}

/** The document of `--json`. */
interface Outcome {
  readonly ok: boolean;
  readonly interrupted?: true;
  readonly [field: string]: unknown;
}

const outcomeOf = ({ seed = '1' }: Scenario, { end, digest, atUs }: Played<ProgramEnd>): Outcome => ({
  ok: end.type === 'finished',
  seed,
  digest,
  end: end.type,
  endedAtMs: atUs / 1_000,
  error: end.type === 'failed' ? errorText(end.error) : null,
});

async function runOnce(
  program: Program,
  story: Scenario,
  { record, history }: Pick<ProgramOptions, 'record' | 'history'>,
  context: Context,
): Promise<Outcome> {
  const { stdout } = context.io;
  const played = await playAgain(program, story, {
    ...(record !== undefined && { recorder: recorderOf(record, context) }),
    onNews: (atUs, news) => stdout.write(`${newsLine(atUs, news, context)}\n`),
  });
  if (history !== undefined) writeOutput(history, '--history', played.history.text(), context.io);
  stdout.write(`${endText(program, played, context)}\n`);
  return outcomeOf(story, played);
}

/** Runs the program with different faults each time, until it fails. */
async function search(
  program: Program,
  { runs, within }: { readonly runs: number; readonly within: Scenario | undefined },
  options: ProgramOptions,
  context: Context,
): Promise<Outcome> {
  const { io } = context;
  const progress = new Progress(io.stderr, false);
  let interrupted = false;
  const stopListening = io.onInterrupt(() => {
    interrupted = true;
  });
  try {
    const play = (story: Scenario, playing: PlayOptions) => playAgain(program, story, playing);
    const subject = ownProgramSubject(play, { ...options, seed: undefined }, within);
    const limits = { seed: options.seed ?? '1', runs, forMs: Number.POSITIVE_INFINITY };
    const { found, ...done } = await quietly(() =>
      firstFailure(subject, limits, {
        onProgress: (soFar) =>
          progress.show(context.text({ id: 'program.progress', params: { done: soFar, runs } })),
        isInterrupted: () => interrupted,
      }),
    );
    progress.clear();
    if (done.isInterrupted) return { ok: false, runs: done.runs, interrupted: true };
    if (found === null) {
      io.stdout.write(`${context.text({ id: 'program.survived', params: { runs } })}
`);
      return { ok: true, runs };
    }
    const { run, drawn } = found;
    io.stdout.write(`${context.text({ id: 'program.found', params: { run, runs } })}
`);
    const file = options.record ?? `${basename(program.shown, extname(program.shown))}-${run}.ndjson`;
    const [short, played] = await quietly(
      async () => [await shortened(subject, found), await play(drawn.story, {})] as const,
    );
    const whole = [
      'zablab',
      'run',
      program.shown,
      ...surroundingsOf(options),
      '--seed',
      drawn.story.seed ?? '1',
    ];
    const record = (story: Scenario) => runOnce(program, story, { record: file }, context);
    await reportFailure({ program: program.shown, drawn, short, file, whole, record }, context);
    return { ...outcomeOf(drawn.story, played), runs: run, recording: file, command: shellWords(whole) };
  } finally {
    progress.clear();
    stopListening();
  }
}

/** The options that determine a run with its seed, as typed. */
const surroundingsOf = ({ story, ...changes }: ProgramOptions): readonly string[] => [
  ...wordsOf({ ...changes, seed: undefined }),
  ...(story === undefined ? [] : ['--story', story]),
];
