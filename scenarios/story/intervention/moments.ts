/** Moments that a user selects in a run, as moments of interventions. */
import type { Time } from '../authored/scenario.ts';
import type { TraceRow } from '../../../sim/index.ts';
import { decimal } from '../../text/format.ts';

const MICROSECONDS_OF_SECOND = 1_000_000;

/**
 * @param us - Virtual microseconds.
 * @param behind - After how many events of that instant; events of interventions do not count.
 * @returns The fields of a step: `{ ...momentAt(1_240_000, 2), kill: 3 }`.
 */
export const momentAt = (us: number, behind = 0): { readonly at: Time; readonly behind?: number } => ({
  // Exact: moves the decimal point and does not divide.
  at: `${decimal(us, MICROSECONDS_OF_SECOND)}s`,
  ...(behind === 0 ? {} : { behind }),
});

/**
 * How many events of its instant have happened up to and including the event of a row.
 *
 * @param rowAt - The rows of the run by their index; undefined beyond the last and before the first.
 */
export function eventsOfInstant(
  rowAt: (index: number) => Pick<TraceRow, 't' | 'event'> | undefined,
  index: number,
): number {
  const row = rowAt(index);
  if (row === undefined) return 0;
  let before = index - 1;
  while (rowAt(before)?.t === row.t) before--;
  return row.event - (rowAt(before)?.event ?? 0);
}
