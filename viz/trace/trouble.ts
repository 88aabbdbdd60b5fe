/** What has gone wrong in a run, if anything has. Such a run opens there. */
import type { Line } from '../../scenarios/run/narration/line.ts';
import type { RunSummary } from './protocol.ts';

export interface Trouble {
  /** Null: a recorded failure that does not happen in this run. */
  readonly row: number | null;
  /** If no property is violated: an expectation that is not met, or the damage that the story of a bug expects. */
  readonly unmet: Line | null;
}

export function troubleOf({ breach, capsule, lostSession, keys, showsBug }: RunSummary): Trouble | null {
  const row = breach?.row ?? lostSession?.row;
  if (row !== undefined) return { row, unmet: null };
  const missed = keys.find(({ id }) => id === 'line.notAsExpected' || id === 'line.stopped');
  const shown = missed ? undefined : keys.find(({ id }) => id === 'line.asExpected');
  const unmet = showsBug ? shown : missed;
  if (unmet !== undefined) return { row: unmet.row, unmet };
  return capsule === null ? null : { row: null, unmet: null };
}
