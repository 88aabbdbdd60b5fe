/** Whether the results of a campaign contain all runs that it was to do. */
import type { CampaignLine } from '../../search/resultLines.ts';
import { partOf } from '../../search/shard.ts';
import { RunRanges, sizeOf } from './runRanges.ts';
import { RUNS_MAX } from '../../search/searchOptions.ts';

export interface Coverage {
  /** Null: the files have chunks of this campaign, but not its first line. */
  readonly options: readonly string[] | null;
  /** Null: format 1, which does not record it. */
  readonly build: string | null;
  readonly runs: number;
  /** Null: not recorded, or as many as fitted into a time. */
  readonly planned: number | null;
  readonly missing: number;
  /** Such as `2/4`: those of which runs are missing. */
  readonly missingShards: readonly string[];
  /** Null: not recorded. */
  readonly isComplete: boolean | null;
}

/**
 * @param lines - One for each time that the campaign or a shard of it was started.
 * @param isFound - It has reached the harm that it was to find, so it needs no more runs.
 */
export function coverageOf(lines: readonly CampaignLine[], done: RunRanges, isFound = false): Coverage {
  const plans = new Map(
    lines.flatMap(({ plan }) =>
      plan === undefined || isFound ? [] : [[`${plan.from} ${plan.runs} ${plan.shard.count}`, plan] as const],
    ),
  );
  const planned = new RunRanges();
  const missingShards = new Set<string>();
  for (const {
    from,
    runs,
    shard: { count },
  } of plans.values()) {
    if (runs !== null) planned.add([from, from + runs]);
    for (let index = 1; index <= count && count > 1; index++) {
      const part = partOf(runs ?? RUNS_MAX, { index, count });
      const missing = sizeOf(done.missingIn([part.first, part.first + part.runs]));
      if (runs === null ? missing === part.runs : missing > 0) missingShards.add(`${index}/${count}`);
    }
  }
  const missing = sizeOf(planned.all.flatMap((range) => done.missingIn(range)));
  const runs = sizeOf(done.all);
  const isIncomplete = runs === 0 || missing + missingShards.size > 0;
  return {
    options: lines[0]?.options ?? null,
    build: lines[0]?.build ?? null,
    runs,
    planned: planned.all.length === 0 ? null : sizeOf(planned.all),
    missing,
    missingShards: [...missingShards].sort((a, b) => a.length - b.length || (a < b ? -1 : 1)),
    isComplete: isIncomplete ? false : plans.size === 0 && !isFound ? null : true,
  };
}
