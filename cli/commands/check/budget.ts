/** How much `zablab check` searches beyond the files: `--fuzz 500` or `--fuzz 60s`. */
import { InputError } from '../../terminal/errors.ts';
import { wallTime } from '../../search/fuzzOptions.ts';
import { checkMessage } from './texts.ts';

/** For each story and program, and for the random runs of the ensemble. */
export interface Budget {
  /** Infinity: as many as fit into the time. */
  readonly runs: number;
  /** Wall time in milliseconds; Infinity: no limit. */
  readonly ms: number;
  readonly seed: string;
}

const RUNS_MAX = 1_000_000_000;

/** @param parts - What shares the time. @throws InputError if it is neither a number of runs nor a time. */
export function budgetOf(typed: string, seed: string, parts: number): Budget {
  const runs = /^\d{1,10}$/.test(typed) ? Number(typed) : null;
  if (runs !== null && runs >= 1 && runs <= RUNS_MAX) return { runs, ms: Number.POSITIVE_INFINITY, seed };
  const ms = runs === null ? wallTime(typed) : null;
  if (ms === null) throw new InputError(checkMessage('wrong.budget', { word: typed }));
  return { runs: Number.POSITIVE_INFINITY, ms: ms / parts, seed };
}
