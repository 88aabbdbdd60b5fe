/** Who leads with the votes of a quorum, as the model says. */
import type { ProcessId } from '../../sim/index.ts';
import type { Outage } from '../../scenarios/run/outages/outages.ts';
import { type Columns, timeAt } from './columns.ts';
import type { LeadingSpan, Overview } from './overview.ts';

/** From this row on. */
export interface LeaderFrom {
  readonly row: number;
  readonly leader: ProcessId | null;
}

export interface Leadership {
  readonly leader: ProcessId | null;
  /** The last server that led, or leads now. */
  readonly lastLeader: ProcessId | null;
}

/** @param leaders - Ascending. */
export function leadershipAt(leaders: readonly LeaderFrom[], i: number): Leadership {
  const past = leaders.filter(({ row }) => row <= i);
  const lastLeader = past.findLast(({ leader }) => leader !== null)?.leader ?? null;
  return { leader: past.at(-1)?.leader ?? null, lastLeader };
}

/** @returns Whether no write can succeed at row `i`, as the summary of the run says. */
export function hasOutageAt(
  {
    summary,
    columns,
  }: { readonly summary: { readonly outages: readonly Outage[] }; readonly columns: Columns },
  i: number,
): boolean {
  const us = timeAt(columns, i);
  return summary.outages.some(({ row, untilUs }) => row <= i && (untilUs === null || us < untilUs));
}

/** @returns The term of the server that leads at row `i`, as the model says who leads; null: no server does. */
export function leadingAt(
  { overview, leaders }: { readonly overview: Overview; readonly leaders: readonly LeaderFrom[] },
  i: number,
): LeadingSpan | null {
  const { leader } = leadershipAt(leaders, i);
  if (leader === null) return null;
  return overview.leading.findLast(({ server, from }) => server === leader && from <= i) ?? null;
}
