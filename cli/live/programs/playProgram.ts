/** Runs a program in Node. */
import { setImmediate } from 'node:timers';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import {
  type Main,
  type Played,
  type ProgramEnd,
  ProgramRun,
  type ProgramRunOptions,
} from '../../../clients/program/programRun.ts';

/** Taken before programs get timers of their own. */
const realImmediate = setImmediate;

/** Resolves when a program has done all that it can do without waiting. */
export const idle = (): Promise<void> => new Promise((resolve) => realImmediate(resolve));

/** For the programs of zablab, which use nothing but their clients. */
export async function playProgram(
  main: Main,
  story: Scenario,
  options: ProgramRunOptions = {},
): Promise<Played<ProgramEnd>> {
  const run = new ProgramRun(story, options);
  // An error of a task that the program does not await fails the run, too.
  process.on('unhandledRejection', run.fail);
  try {
    const { end, ...played } = await run.play(main, { idle, outside: null });
    return { ...played, end: end.type === 'outside' ? { type: 'endless' } : end };
  } finally {
    process.off('unhandledRejection', run.fail);
  }
}
