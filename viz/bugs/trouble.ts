/** What has gone wrong in a run, if anything has. Such a run opens there. */
import type { Line } from '../../scenarios/index.ts';
import type { RunSummary } from '../app/protocol.ts';

export interface Trouble {
  /** Null: a recorded failure that does not happen in this run. */
  readonly row: number | null;
  /** An expectation of the story that is not met, if no property is violated. */
  readonly unmet: Line | null;
}

export function troubleOf({ breach, capsule, lostSession, keys }: RunSummary): Trouble | null {
  const row = breach?.row ?? lostSession?.row;
  if (row !== undefined) return { row, unmet: null };
  const unmet = keys.find(({ id }) => id === 'line.notAsExpected');
  if (unmet !== undefined) return { row: unmet.row, unmet };
  return capsule === null ? null : { row: null, unmet: null };
}
