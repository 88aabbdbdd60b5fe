/** `--scale SHARE` of the benchmark and the score: 0.1 does a tenth of the work, in a tenth of the rounds. */
import { parseArgs } from 'node:util';

/** Ends with one line, and the exit code of bad input. */
export function refuse(why: string): never {
  console.error(why);
  process.exit(2);
}

export const scaleOption = { scale: { type: 'string' } } as const;

// Sizes are constants of their modules, so this is read before the other options.
const typed = parseArgs({ options: scaleOption, strict: false }).values.scale;
const given = String(typed ?? process.env['ZABLAB_BENCH_SCALE'] ?? 1);

export const SCALE = Number(given);
if (!(SCALE > 0 && SCALE <= 1)) refuse(`--scale: expected a number above 0 and up to 1, found "${given}"`);

/** For the processes that do the work. */
export const scaleVariable = { ZABLAB_BENCH_SCALE: given };

/** @param least - Below this the work makes no sense. */
export const scaled = (full: number, least = 1): number => Math.max(least, Math.round(full * SCALE));
