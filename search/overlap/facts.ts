/** What runs show about two leaders at once. Plain data, for threads and files of results. */

/**
 * Each includes the next. `leading`: two servers are LEADING. `established`: each has had a quorum, in different epochs. `serving`: and
 * neither is paused.
 */
export const overlapKinds = ['leading', 'established', 'serving'] as const;
export type OverlapKind = (typeof overlapKinds)[number];

/** What clients can see while two leaders are established. */
export const sightingKinds = [
  'staleRead',
  'staleAfterSync',
  'oldMembers',
  'twoHolders',
  'unansweredWrite',
] as const;
export type SightingKind = (typeof sightingKinds)[number];

export interface OverlapFacts {
  /** `none`: the monitor of split brain has watched the whole run. `unknown`: the run has ended early, or had no monitor. */
  readonly splitBrain: 'none' | 'seen' | 'unknown';
  /** The longest overlap of each kind that the run had. */
  readonly longestUs: Readonly<Partial<Record<OverlapKind, number>>>;
  /** Of the run, in milliseconds. Results of 0.6.0 and earlier lack it. */
  readonly tickTime?: number;
  /** The run was played again, with clients on both sides. */
  readonly variation?: {
    readonly events: number;
    /** What its clients had the chance to see, and what they saw. */
    readonly tried: readonly SightingKind[];
    readonly seen: readonly SightingKind[];
  };
}

/** @returns Whether they are those of most runs. */
export const isUneventful = ({ splitBrain, longestUs }: OverlapFacts): boolean =>
  splitBrain === 'none' && Object.keys(longestUs).length === 0;
