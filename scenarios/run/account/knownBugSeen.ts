import { type HarmName, harmNames } from '../harm/harm.ts';

/** What the runs with one known bug have shown. Plain data. */
export interface KnownBugSeen {
  readonly bug: string;
  /** The gravest one that the bug has done with the steps of a run. More faults are not tried. */
  readonly harm: HarmName | null;
  /** The properties that it has violated, in alphabetical order. */
  readonly properties: readonly string[];
  /** The number of the first run with that harm. Null: no run of a search shows it by itself. Absent until the search has counted the run. */
  readonly run?: number | null;
  /** That run has met another known bug first. */
  readonly isLater?: boolean;
  /** Shows that run. Only a report has it. */
  readonly command?: string | null;
}

/** How the table of known bugs has judged one run. The report of that run says the same. */
export type Judgement = Pick<KnownBugSeen, 'bug' | 'harm'>;

/** The gravest first, and then the runs without a harm. */
export const rankOf = ({ harm }: Pick<KnownBugSeen, 'harm'>): number =>
  harm === null ? harmNames.length : harmNames.indexOf(harm);

/** The result does not depend on the order of the runs. */
export function bothSeen(one: KnownBugSeen | undefined, other: KnownBugSeen): KnownBugSeen {
  if (one === undefined) return other;
  const [worse = one] = [one, other].toSorted(
    (a, b) => rankOf(a) - rankOf(b) || (a.run ?? Infinity) - (b.run ?? Infinity) || 0,
  );
  return { ...worse, properties: [...new Set([...one.properties, ...other.properties])].sort() };
}
