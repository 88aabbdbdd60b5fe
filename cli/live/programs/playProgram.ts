/** Runs a program in Node: with seeded globals, and with a check that it waits only for its clients. */
import { setImmediate } from 'node:timers/promises';
import type { Scenario } from '../../../scenarios/index.ts';
import type { Program } from './loadProgram.ts';
import { OutsideWaits } from './outsideWaits.ts';
import {
  type Main,
  type Played,
  ProgramRun,
  type ProgramRunOptions,
} from '../../../scenarios/client/program/programRun.ts';
import { surround } from './seededGlobals.ts';

export type { Played, ProgramEnd } from '../../../scenarios/client/program/programRun.ts';

export interface PlayOptions extends ProgramRunOptions {
  /** Whether the end `outside` has its `lastAwait`: slow. */
  readonly notesAwaits?: boolean;
}

/** @param program - Null: it is a part of zablab, which waits for nothing but clients. */
export async function playProgram(
  program: Program | null,
  main: Main,
  story: Scenario,
  options: PlayOptions = {},
): Promise<Played> {
  const run = new ProgramRun(story, options);
  const stopSurrounding = surround(story.seed ?? '1', 'run', () => run.host.nowUs);
  const outside = program === null ? null : new OutsideWaits(program.path, options.notesAwaits ?? false);
  // An error of a task that the program does not await fails the run, too.
  process.on('unhandledRejection', run.fail);
  try {
    return await run.play(main, { idle: () => setImmediate(), outside });
  } finally {
    process.off('unhandledRejection', run.fail);
    outside?.stop();
    stopSurrounding();
  }
}
