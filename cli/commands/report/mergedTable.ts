/** The table of guarantees of one search, from the lines of all its shards. */
import { type Account, missedIn } from '../../../scenarios/run/account/account.ts';
import { breachesIn, type GuaranteeTable, isFailing } from '../../../search/guarantees/table.ts';
import { type FailureGroup, groupOf, type Tally } from '../../../search/tally.ts';
import { tableOf } from '../../search/guaranteeTable.ts';
import type { CampaignLine, FailureLine } from '../../search/resultLines.ts';
import type { Coverage } from './coverage.ts';

interface Merged {
  readonly lines: readonly CampaignLine[];
  readonly options: readonly string[];
  readonly account: Account;
  readonly tally: Tally;
  /** Those that have an entry in the table. */
  readonly tabled: readonly FailureLine[];
}

export interface MergedTable {
  readonly table: GuaranteeTable;
  /** The runs of the rows that fail the search, which are in no group of the tally. */
  readonly groups: readonly FailureGroup[];
  /** Their reports, as far as a shard got to them. */
  readonly failures: readonly FailureLine[];
}

/** @returns Null if the search has no table. */
export function mergedTable(
  { lines, options, account, tally, tabled }: Merged,
  coverage: Coverage,
): MergedTable | null {
  const subject = lines[0]?.table;
  if (subject === undefined) return null;
  // A search that was continued has written a failure again, perhaps after an interrupted attempt at its cause.
  const breaches = tabled
    .toReversed()
    .flatMap((line) => line.breaches ?? [])
    .toSorted((a, b) => Number(a.cause === null) - Number(b.cause === null));
  const isIncomplete = coverage.isComplete !== true || missedIn(account).length > 0;
  const table = tableOf(subject, tally, { options, isIncomplete, breaches });
  const failing = table.rows.flatMap(breachesIn).filter((breach) => isFailing(breach, table.names));
  const failures = tabled.filter((line) => line.breaches?.some((breach) => failing.includes(breach)));
  const groups = failures
    .filter(({ property }) => tally.groups.every((group) => group.property !== property))
    .map(({ run, property }) =>
      groupOf({ index: run, failure: { property, event: 0, atUs: 0, message: null } }),
    );
  return { table, groups, failures };
}
