/** Many events can have the same time. These functions find the place of an intervention among them. */
import { type Columns, timeAt } from './columns.ts';
import { countWhile } from '../../sim/data/countWhile.ts';

/** @returns The first row that is not earlier; the number of all rows where all are. */
export const firstRowAt = (times: Float64Array, us: number): number => countWhile(times, (time) => time < us);

/** @returns The last row of the event that row `i` belongs to. */
export function lastRowOfEvent({ events, length }: Columns, i: number): number {
  let last = i;
  while (last + 1 < length && events[last + 1] === events[i]) last++;
  return last;
}

/** A place directly after an event. */
export interface Instant {
  readonly us: number;
  /** Events of that instant that have happened, those of the story and of interventions included. */
  readonly events: number;
}

/** Whether the story or an intervention acts in the first events of an instant. */
export function hasOutsideRow({ times, events, nodes, length }: Columns, instant: Instant): boolean {
  const first = firstRowAt(times, instant.us);
  const end = (events[first] ?? 0) + instant.events;
  for (let i = first; i < length && times[i] === instant.us && (events[i] ?? 0) < end; i++)
    if (nodes[i] === 0) return true;
  return false;
}

/** @returns The place directly after the event at a row. */
export function instantAfter({ times, events }: Columns, i: number): Instant {
  const us = times[i] ?? 0;
  const before = firstRowAt(times, us) - 1;
  return { us, events: (events[i] ?? 0) - (before < 0 ? 0 : (events[before] ?? 0)) };
}

/** @param rows - Those of a violation. @returns The last of them; where only the passing of time shows it, or an objection, the last row until then. */
export function rowShowing(columns: Columns, rows: readonly number[], atUs: number): number {
  const shown = rows.at(-1) ?? -1;
  if (shown >= 0 && shown < columns.length) return shown;
  let row = columns.length - 1;
  while (row > 0 && timeAt(columns, row) > atUs) row--;
  return Math.max(0, row);
}
