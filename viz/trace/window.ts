/**
 * A stretch of the trace with all that it says: rows, lines, and the state before it. A run of a million events is kept as numbers and snapshots;
 * its windows are computed again on request.
 */
import type { Line } from '../../scenarios/run/narration/line.ts';
import type { ClusterState } from './clusterState.ts';
import type { FactsFrom } from './serverView.ts';

export interface TraceWindow {
  /** Its place among the windows of the run, from 0. */
  readonly number: number;
  /** First row. */
  readonly first: number;
  /** Row after its last one. */
  readonly end: number;
  /** What each row says. */
  readonly data: readonly unknown[];
  /** The line of each row. */
  readonly lines: readonly (Line | null)[];
  /** What servers know, from which row on, in the order of the rows. */
  readonly facts: readonly FactsFrom[];
  /** The state before its first row. */
  readonly before: ClusterState;
  /** The last lines before its first row. */
  readonly linesBefore: LastLines;
}

/** The last line, and the last one that is worth a stop. */
export interface LastLines {
  readonly detail: Line | null;
  readonly key: Line | null;
}

export const noLines: LastLines = { detail: null, key: null };

export function linesAfter(before: LastLines, line: Line | null): LastLines {
  if (line === null) return before;
  return line.weight === 'key' ? { detail: line, key: line } : { ...before, detail: line };
}
