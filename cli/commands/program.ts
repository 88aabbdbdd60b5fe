/** `zablab run PROGRAM`: runs a program that uses clients, once or many times with faults. */
import { existsSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import type { Scenario } from '../../scenarios/index.ts';
import type { Context } from '../context.ts';
import { EXIT, InputError } from '../errors.ts';
import { writeText } from '../input/files.ts';
import { numberOf } from '../input/fuzzOptions.ts';
import { findStory } from '../input/storySource.ts';
import { writeError } from '../input/writeError.ts';
import { shellWords } from '../output/oneLine.ts';
import { endText } from '../output/programEnd.ts';
import { newsLine } from '../output/programNews.ts';
import { Progress } from '../output/progress.ts';
import { drawFaults } from '../programs/drawFaults.ts';
import type { Program } from '../programs/loadProgram.ts';
import type { Played, ProgramEnd } from '../programs/playProgram.ts';
import { errorText, playAgain } from '../programs/readProgram.ts';
import { reportFailure } from '../programs/reportFailure.ts';
import { Recorder } from '../serve/recorder.ts';

export interface ProgramOptions {
  readonly seed?: string;
  readonly servers?: string;
  /** What happens to servers and clients, instead of random faults. */
  readonly story?: string;
  readonly fuzz?: string;
  readonly record?: string;
  readonly history?: string;
}

const RUNS_MAX = 1_000_000;
const SERVERS_MAX = 99;

/** @returns The exit code: 1 if the program fails. */
export async function runProgram(shown: string, options: ProgramOptions, context: Context): Promise<number> {
  const program = { shown, path: resolve(context.io.directory, shown) };
  if (!existsSync(program.path)) throw new InputError({ id: 'wrong.noFile', params: { path: shown } });
  const storyOf = stories(options, context);
  const { fuzz, seed } = options;
  if (fuzz === undefined) return await runOnce(program, storyOf(seed), options, context);
  if (options.history !== undefined)
    throw new InputError({ id: 'wrong.together', params: { one: '--fuzz', other: '--history' } });
  const runs = numberOf('--fuzz', fuzz, 1, RUNS_MAX) ?? 1;
  return await search(program, { storyOf, runs, options }, context);
}

/** @returns The story for a seed. A story of the user keeps its own where none is given. */
function stories(
  { story, servers }: ProgramOptions,
  { io }: Context,
): (seed: string | undefined) => Scenario {
  const count = numberOf('--servers', servers, 1, SERVERS_MAX) ?? undefined;
  if (story === undefined) return (seed = '1') => drawFaults(seed, count);
  if (count !== undefined)
    throw new InputError({ id: 'wrong.together', params: { one: '--story', other: '--servers' } });
  const { scenario } = findStory(story, io);
  return (seed) => ({ ...scenario, until: '1000h', ...(seed === undefined ? {} : { seed }) });
}

async function runOnce(
  program: Program,
  story: Scenario,
  { record, history }: Pick<ProgramOptions, 'record' | 'history'>,
  context: Context,
): Promise<number> {
  const { stdout } = context.io;
  const played = await playAgain(program, story, {
    ...(record !== undefined && { recorder: recorderFor(record, context) }),
    onNews: (atUs, news) => stdout.write(`${newsLine(atUs, news, context)}\n`),
  });
  if (history !== undefined) writeText(history, '--history', played.history.text(), context.io);
  stdout.write(`${endText(program, played, context)}\n`);
  return played.end.type === 'finished' ? EXIT.ok : EXIT.broken;
}

interface Search {
  readonly storyOf: (seed: string) => Scenario;
  readonly runs: number;
  readonly options: ProgramOptions;
}

/** Runs the program with different faults each time, until it fails. */
async function search(
  program: Program,
  { storyOf, runs, options }: Search,
  context: Context,
): Promise<number> {
  const { io } = context;
  const progress = new Progress(io.stderr, false);
  let isInterrupted = false;
  const stopListening = io.onInterrupt(() => {
    isInterrupted = true;
  });
  try {
    for (let run = 1; run <= runs; run++) {
      if (isInterrupted) return EXIT.interrupted;
      progress.show(context.text({ id: 'program.progress', params: { done: run - 1, runs } }));
      const seed = `${options.seed ?? '1'}/${run}`;
      const story = storyOf(seed);
      const played = await playAgain(program, story);
      if (played.end.type === 'finished') continue;
      progress.clear();
      io.stdout.write(`${context.text({ id: 'program.found', params: { run, runs } })}\n`);
      const file = options.record ?? `${basename(program.shown, extname(program.shown))}-${run}.ndjson`;
      const whole = ['zablab', 'run', program.shown, ...surroundingsOf(options), '--seed', seed];
      await reportFailure(
        {
          story,
          file,
          failsWith: async (other) => failureText(await playAgain(program, other)) === failureText(played),
          record: (shorter) => runOnce(program, shorter, { record: file }, context),
          commands: (storyFile) => [
            [shellWords(['zablab', 'run', program.shown, '--story', storyFile]), 'program.again'],
            [shellWords(whole), 'program.whole'],
          ],
        },
        context,
      );
      return EXIT.broken;
    }
    progress.clear();
    io.stdout.write(`${context.text({ id: 'program.survived', params: { runs } })}\n`);
    return EXIT.ok;
  } finally {
    progress.clear();
    stopListening();
  }
}

/** Two runs with the same text fail for the same reason, as far as one can know. */
const failureText = ({ end }: Played<ProgramEnd>): string =>
  end.type === 'failed' ? errorText(end.error) : end.type;

/** The options that determine a run with its seed, as typed. */
const surroundingsOf = ({ servers, story }: ProgramOptions): readonly string[] => [
  ...(servers === undefined ? [] : ['--servers', servers]),
  ...(story === undefined ? [] : ['--story', story]),
];

export function recorderFor(shown: string, { io }: Context): Recorder {
  if (shown === '') throw new InputError({ id: 'wrong.emptyPath', params: { option: '--record' } });
  try {
    return new Recorder(resolve(io.directory, shown), () => {});
  } catch (error) {
    throw writeError(error, { option: '--record', path: shown });
  }
}
