/** What is checked, and what the check found. */
import type { SearchAnswer } from './search.ts';
import type { Operation } from './operation.ts';

/** Source: "Consistency Guarantees" in ZooKeeper's Programmer's Guide. */
export const guarantees = [
  'linearizable writes',
  'sequential consistency',
  'atomicity',
  'single system image',
  'reliability',
  'timeliness',
  'reads after sync',
  'linearizable reads',
] as const;
export type Guarantee = (typeof guarantees)[number];

/** Why operations contradict a guarantee. */
export type Reason =
  | 'noOrder'
  | 'liveOwner'
  | 'noChild'
  | 'zxidsAgainstTime'
  | 'zxidsAgainstOrder'
  | 'lateWrite'
  | 'sameZxid'
  | 'failedWriteSeen'
  | 'partOfMulti'
  | 'olderZxid'
  | 'olderValue'
  | 'ownWriteMissing'
  | 'writeMissing'
  | 'staleBeyondBound'
  | 'staleAfterSync';

/** `none`: the history contains nothing that could break it. */
export type HistoryVerdict = SearchAnswer | 'none';

export interface Finding {
  readonly guarantee: Guarantee;
  readonly verdict: HistoryVerdict;
  /** Whether ZooKeeper promises it, or the format expects it. */
  readonly isExpected: boolean;
  readonly reason: Reason | null;
  /** The fewest operations that were found to contradict it, in the order of their requests. */
  readonly witness: readonly Operation[];
}
