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
  | 'noMoment'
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

/** Why a guarantee is not checked. */
export type Gap =
  | 'tooManyOrders'
  | 'oldZnodeGone'
  | 'outlivedSession'
  | 'silentOwner'
  | 'unexplainedEnd'
  | 'overwrittenWrite'
  | 'listWithoutNames'
  | 'noTimes'
  | 'otherViolation';

/**
 * `unknown`: the replies may show a violation, and the checker cannot tell. `none`: no reply shows one, but the history does not record all
 * that could break the guarantee.
 */
type HistoryVerdict = SearchAnswer | 'none';

export interface Finding {
  readonly guarantee: Guarantee;
  readonly verdict: HistoryVerdict;
  /** Whether ZooKeeper promises it, or the format expects it. */
  readonly isExpected: boolean;
  readonly reason: Reason | null;
  /** Why the verdict is `unknown` or `none`; null if it is neither, or if the guarantee applies to no operation. */
  readonly gap: Gap | null;
  /** The fewest operations that were found to contradict it, or an example of the gap, in the order of their requests. */
  readonly witness: readonly Operation[];
}

/** What one check has to say about a guarantee that does not simply hold. */
export type Objection = Omit<Finding, 'isExpected'>;

export const notChecked = (
  guarantee: Guarantee,
  verdict: 'unknown' | 'none',
  gap: Gap,
  witness: readonly Operation[] = [],
): Objection => ({ guarantee, verdict, reason: null, gap, witness });

/** The six that ZooKeeper promises. */
export const promises: readonly Guarantee[] = guarantees.slice(0, guarantees.indexOf('reads after sync'));
