/** What the page asks of a search for a failure, and what the worker reports. */

/** The bugs that the reader can choose from, and the harm that the search aims at. With any other bug, it ends at the first violation. */
export const rules = [
  { bug: 'half-is-a-quorum', find: 'split-brain', servers: 4 },
  { bug: 'vote-ignores-zxid', find: 'lost-write', servers: 3 },
  { bug: 'vote-by-id', find: 'outage', servers: 3 },
  { bug: 'epoch-is-round', find: 'lost-write', servers: 3 },
  { bug: 'ack-before-sync', find: 'lost-write', servers: 3 },
  { bug: 'deliver-at-proposal', find: 'lost-write', servers: 3 },
  { bug: 'no-trunc', find: 'different-data', servers: 3 },
] as const;

export interface SearchRequest {
  /** Empty: no rule is broken. */
  readonly bug: string;
  readonly seed: string;
  readonly runs: number;
}

export interface FoundStory {
  /** The text after `#file=`. */
  readonly link: string;
  /** As in `--set`: without the bug. */
  readonly fix: Readonly<Record<string, string>>;
}

export interface SearchState {
  readonly runs: number;
  readonly faults: number;
  /** Runs in which a property was violated. */
  readonly failed: number;
  readonly shrinking?: { readonly from: number; readonly steps: number; readonly attempts: number };
  /** Absent until the search has ended. */
  readonly found?: FoundStory | null;
}
