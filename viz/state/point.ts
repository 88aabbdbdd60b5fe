/** Where a run opens: a story at its question, a failure at its harm, logs at their longest outage. */
import { ofKind } from '../trace/happening.ts';
import { timeAt } from '../trace/columns.ts';
import { firstRowAt, lastRowOfEvent } from '../trace/instants.ts';
import type { Replay } from '../trace/replay.ts';
import { troubleOf } from '../trace/trouble.ts';
import type { Address } from './address.ts';
import { isPlain } from './requests.ts';
import type { Screen } from './lab.ts';

export function pointOf({ summary, columns, lastRow }: Replay, address: Address, screen: Screen): number {
  // Two servers have exchanged votes, and the third is about to start.
  if (screen === 'start' && isPlain(address)) {
    const third = ofKind(summary.happenings, 'start')[2]?.row ?? 0;
    return Math.max(0, firstRowAt(columns.times, timeAt(columns, third)) - 1);
  }
  if (summary.name === 'reconstruction') {
    const [longest] = summary.outages.toSorted(
      (a, b) => (b.untilUs ?? summary.endedAtUs) - b.fromUs - ((a.untilUs ?? summary.endedAtUs) - a.fromUs),
    );
    return longest === undefined ? lastRow : lastRowOfEvent(columns, longest.row);
  }
  if (screen === 'present') return 0;
  // A story that teaches asks its question first, also if it is about a violation.
  const teaches = address.source.kind === 'story' && summary.showsBug === undefined;
  const trouble = teaches ? null : (troubleOf(summary)?.row ?? null);
  return trouble ?? (screen === 'run' && summary.asks !== null && address.lesson === null ? 0 : lastRow);
}
