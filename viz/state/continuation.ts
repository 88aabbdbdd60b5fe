/** Whether a fault at some row is added to the branch, or creates a new one. */
import type { Replay } from '../trace/replay.ts';
import { lastRowOfEvent } from '../trace/instants.ts';

export interface Overview {
  /** Those that have happened by then. */
  readonly happened: readonly string[];
  /** At the end of the run, or directly after what was done last in this branch: nothing that anybody decided would be lost. */
  readonly continues: boolean;
}

/** @param interventions - Of the run. */
export function continuationAt(
  { columns, lastRow, summary }: Pick<Replay, 'columns' | 'lastRow' | 'summary'>,
  interventions: readonly string[],
  i: number,
): Overview {
  const here = lastRowOfEvent(columns, i);
  const rows = summary.interventions;
  const happened = interventions.filter((_, index) => {
    const row = rows[index] ?? -1;
    return row >= 0 && row <= here;
  });
  const isAfterLast =
    happened.length === interventions.length &&
    rows.some((row) => row >= 0 && columns.events[row] === columns.events[here]);
  return { happened, continues: here >= lastRow || isAfterLast };
}
