/** Loads and runs a program that a command line or a folder names. */
import { InputError } from '../../terminal/errors.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import type { Language, Scenario } from '../../../scenarios/index.ts';
import { type LoadedProgram, loadProgram, type Program } from './loadProgram.ts';
import { type Played, type PlayOptions, playProgram, type ProgramEnd } from './playProgram.ts';
import { messageOf } from '../../../scenarios/client/program/programErrors.ts';
import type { Main } from '../../../scenarios/client/program/programRun.ts';

interface ReadProgram {
  readonly main: Main;
  /** The runs that `zablab check` repeats. */
  readonly seeds: readonly string[];
}

/** Without faults: seeds with a slash have some. */
const SEEDS = ['1'] as const;

const loaded = (program: Program, seed: string): Promise<LoadedProgram> =>
  loadProgram(program, seed).catch((error: unknown) => {
    throw new InputError({
      id: 'wrong.programLoad',
      params: { path: program.shown, why: oneLine(errorText(error)) },
    });
  });

/** @returns The default export of a module. @throws InputError if it cannot be loaded. */
export const exportOf = async (program: Program): Promise<unknown> => (await loaded(program, '1')).default;

/** Runs the file, so that each run of the program has its own variables. @throws InputError if it is not such a program. */
export async function readProgram(program: Program, seed = '1'): Promise<ReadProgram> {
  const { shown: path } = program;
  const { default: exported, seeds } = await loaded(program, seed);
  if (typeof exported !== 'function') throw new InputError({ id: 'wrong.programExport', params: { path } });
  const main = exported as Main;
  if (seeds === undefined) return { main, seeds: SEEDS };
  if (Array.isArray(seeds) && seeds.length > 0 && seeds.every(isSeed)) return { main, seeds };
  throw new InputError({ id: 'wrong.programSeeds', params: { path } });
}

/**
 * Loads a program again, and runs it once.
 *
 * @throws InputError if it is not such a program, or waits for an unseeded source of randomness.
 */
export async function playAgain(
  program: Program,
  story: Scenario,
  options: PlayOptions = {},
): Promise<Played<ProgramEnd>> {
  const play = async (more: PlayOptions): Promise<Played> =>
    await playProgram(program, (await readProgram(program, story.seed)).main, story, more);
  const { end, ...played } = await play(options);
  if (end.type !== 'outside') return { end, ...played };
  const path = program.shown;
  if (end.place !== null) throw new InputError({ id: 'program.outside', params: { path, place: end.place } });
  // Noted in a run of its own, because it is slow.
  const { end: noted } = await play({ notesAwaits: true });
  const place = noted.type === 'outside' ? noted.lastAwait : null;
  throw new InputError({ id: 'program.outsideAwait', params: { path, place } });
}

const isSeed = (value: unknown): value is string => typeof value === 'string' && value !== '';

export const errorText = (error: unknown, language: Language = 'en'): string =>
  error instanceof Error ? `${error.name}: ${messageOf(error, language)}` : String(error);
