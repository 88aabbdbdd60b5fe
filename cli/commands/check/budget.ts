/** How much `zablab check` searches beyond the files: `--fuzz 500` or `--fuzz 60s`. */
import { InputError } from '../../terminal/errors.ts';
import { type CampaignOptions, RUNS_MAX, wallTime } from '../../search/fuzzOptions.ts';
import type { Shard } from '../../search/shard.ts';
import { checkMessage } from './texts.ts';

/**
 * @param parts - What shares the time.
 * @returns The limit of each search, as options of `zablab fuzz`.
 * @throws InputError if it is neither a number of runs nor a time.
 */
export function budgetOf(typed: string, parts: number, shard: Shard): CampaignOptions {
  const runs = /^\d{1,10}$/.test(typed) ? Number(typed) : null;
  if (runs !== null && runs >= 1 && runs < shard.count)
    throw new InputError(checkMessage('wrong.budgetOfShards', { runs, shards: shard.count }));
  if (runs !== null && runs >= 1 && runs <= RUNS_MAX) return { runs: typed };
  const ms = runs === null ? wallTime(typed) : null;
  if (ms === null) throw new InputError(checkMessage('wrong.budget', { word: typed }));
  return { for: `${Math.max(0.001, ms / Math.max(1, parts) / 1_000).toFixed(3)}s` };
}
