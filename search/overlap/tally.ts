/** Sums up what runs show about two leaders. The result does not depend on the order in which they are added. */
import {
  type OverlapFacts,
  type OverlapKind,
  overlapKinds,
  type SightingKind,
  sightingKinds,
} from './facts.ts';

export interface RunOverlaps extends OverlapFacts {
  /** Number of the run. */
  readonly index: number;
}

interface Count {
  readonly runs: number;
  /** The number of the run to open: the first, or that with the longest overlap. Null if there is none. */
  readonly run: number | null;
}

export interface OverlapTally {
  /** The runs that were watched to their end, and had no split brain. */
  readonly withoutSplitBrain: number;
  readonly splitBrain: Count;
  readonly overlaps: Readonly<Record<OverlapKind, Count & { readonly longestUs: number }>>;
  readonly variations: { readonly runs: number; readonly events: number };
  /** `tried`: in how many variations clients had the chance to see it. */
  readonly clients: Readonly<Record<SightingKind, Count & { readonly tried: number }>>;
}

const NONE: Count = { runs: 0, run: null };

const tableOf = <Key extends string, Value>(
  keys: readonly Key[],
  valueOf: (key: Key) => Value,
): Record<Key, Value> => Object.fromEntries(keys.map((key) => [key, valueOf(key)])) as Record<Key, Value>;

const NO_RUNS: OverlapTally = {
  withoutSplitBrain: 0,
  splitBrain: NONE,
  overlaps: tableOf(overlapKinds, () => ({ ...NONE, longestUs: 0 })),
  variations: { runs: 0, events: 0 },
  clients: tableOf(sightingKinds, () => ({ ...NONE, tried: 0 })),
};

/**
 * @param runs - How many more runs were watched.
 * @param eventful - Those of them that have anything to tell.
 */
export function withRuns(
  before: OverlapTally | null,
  runs: number,
  eventful: readonly RunOverlaps[],
): OverlapTally {
  const tally = eventful.reduce(withRun, before ?? NO_RUNS);
  return { ...tally, withoutSplitBrain: tally.withoutSplitBrain + runs - eventful.length };
}

function withRun(
  tally: OverlapTally,
  { index, splitBrain, longestUs, variation }: RunOverlaps,
): OverlapTally {
  const counted = ({ runs, run }: Count, isSeen: boolean): Count =>
    isSeen ? { runs: runs + 1, run: Math.min(run ?? index, index) } : { runs, run };
  return {
    withoutSplitBrain: tally.withoutSplitBrain + Number(splitBrain === 'none'),
    splitBrain: counted(tally.splitBrain, splitBrain === 'seen'),
    overlaps: tableOf(overlapKinds, (kind) => {
      const [known, us] = [tally.overlaps[kind], longestUs[kind]];
      if (us === undefined) return known;
      const isLongest = known.run === null || (us - known.longestUs || known.run - index) > 0;
      return { ...known, runs: known.runs + 1, ...(isLongest && { run: index, longestUs: us }) };
    }),
    variations: {
      runs: tally.variations.runs + Number(variation !== undefined),
      events: tally.variations.events + (variation?.events ?? 0),
    },
    clients: tableOf(sightingKinds, (kind) => ({
      ...counted(tally.clients[kind], variation?.seen.includes(kind) === true),
      tried: tally.clients[kind].tried + Number(variation?.tried.includes(kind) === true),
    })),
  };
}
