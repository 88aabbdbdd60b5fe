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

export interface Longest extends Count {
  readonly longestUs: number;
  /** Of that run, in milliseconds. Null if there is none, or if its results do not say. */
  readonly tickTime: number | null;
}

export interface OverlapTally {
  /** The runs that were watched to their end, and had no split brain. */
  readonly withoutSplitBrain: number;
  readonly splitBrain: Count;
  readonly overlaps: Readonly<Record<OverlapKind, Longest>>;
  readonly variations: { readonly runs: number; readonly events: number };
  /** `tried`: in how many variations clients had the chance to see it. */
  readonly clients: Readonly<Record<SightingKind, Count & { readonly tried: number }>>;
}

const tableOf = <Key extends string, Value>(
  keys: readonly Key[],
  valueOf: (key: Key) => Value,
): Record<Key, Value> => Object.fromEntries(keys.map((key) => [key, valueOf(key)])) as Record<Key, Value>;

const NO_RUNS = ofRun({ index: 0, splitBrain: 'unknown', longestUs: {} });

/**
 * @param runs - How many runs were watched.
 * @param eventful - Those of them that have anything to tell.
 */
export const overlapsOf = (runs: number, eventful: readonly RunOverlaps[]): OverlapTally =>
  eventful.map(ofRun).reduce(mergeOverlaps, { ...NO_RUNS, withoutSplitBrain: runs - eventful.length });

function ofRun({ index, splitBrain, longestUs, tickTime, variation }: RunOverlaps): OverlapTally {
  const counted = (isSeen = false): Count => (isSeen ? { runs: 1, run: index } : { runs: 0, run: null });
  return {
    withoutSplitBrain: Number(splitBrain === 'none'),
    splitBrain: counted(splitBrain === 'seen'),
    overlaps: tableOf(overlapKinds, (kind) => ({
      ...counted(longestUs[kind] !== undefined),
      longestUs: longestUs[kind] ?? 0,
      tickTime: longestUs[kind] === undefined ? null : (tickTime ?? null),
    })),
    variations: { runs: Number(variation !== undefined), events: variation?.events ?? 0 },
    clients: tableOf(sightingKinds, (kind) => ({
      ...counted(variation?.seen.includes(kind)),
      tried: Number(variation?.tried.includes(kind) === true),
    })),
  };
}

const added = (a: Count, b: Count): Count => ({
  runs: a.runs + b.runs,
  run: (a.run ?? Infinity) < (b.run ?? Infinity) ? a.run : b.run,
});

export const mergeOverlaps = (a: OverlapTally, b: OverlapTally): OverlapTally => ({
  withoutSplitBrain: a.withoutSplitBrain + b.withoutSplitBrain,
  splitBrain: added(a.splitBrain, b.splitBrain),
  overlaps: tableOf(overlapKinds, (kind) => {
    const [x, y] = [a.overlaps[kind], b.overlaps[kind]];
    const { runs, run } = added(x, y);
    const isFirst = x.longestUs === y.longestUs ? x.run === run : x.longestUs > y.longestUs;
    return { ...(isFirst ? x : y), runs };
  }),
  variations: {
    runs: a.variations.runs + b.variations.runs,
    events: a.variations.events + b.variations.events,
  },
  clients: tableOf(sightingKinds, (kind) => ({
    ...added(a.clients[kind], b.clients[kind]),
    tried: a.clients[kind].tried + b.clients[kind].tried,
  })),
});
