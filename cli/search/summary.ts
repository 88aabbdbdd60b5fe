/** What a campaign gives besides the tally of its runs. */
import { properties } from '../../model/index.ts';
import type { Account } from '../../scenarios/run/account/account.ts';
import { knownBugsIn } from '../../scenarios/run/account/knownBugRuns.ts';
import type { CountedVerdict } from '../../scenarios/run/propertyResults.ts';
import type { Counted } from '../../search/driver.ts';
import type { FailureGroup, Tally } from '../../search/tally.ts';
import type { WorkerError } from './fuzzTask.ts';
import type { WorstFault } from '../../search/subject.ts';

export interface CampaignResult extends Tally {
  /** The runs that were read from a file of results, and their events. */
  readonly reused: { readonly runs: number; readonly events: number };
  /** 16 hexadecimal digits, computed from the digests of all runs in their order. */
  readonly digest: string;
  readonly elapsedMs: number;
  /** CPU time of all threads, in milliseconds; null: runs were done elsewhere, or before. */
  readonly cpuMs: number | null;
  readonly isInterrupted: boolean;
  /** Runs between those that were done are missing, so no other campaign has its digest. */
  readonly hasGaps: boolean;
  readonly fault: WorkerError | null;
}

export type Summary = Counted<CampaignResult> & { readonly worstFaults?: readonly ToldFault[] };

export const violatedByKnownBugs = (account: Account): readonly string[] => [
  ...new Set(knownBugsIn(account).flatMap((one) => one.properties)),
];

/** @returns The result of each property that was checked, and of each other failure. */
export function verdictsOf({
  exercised,
  groups,
  account,
}: Pick<Summary, 'exercised' | 'account'> & {
  readonly groups: readonly Pick<FailureGroup, 'property'>[];
}): readonly CountedVerdict[] {
  const violated = new Set([...groups.map(({ property }) => property), ...violatedByKnownBugs(account)]);
  return [...new Set([...Object.keys(exercised), ...violated])].map((name) => ({
    name,
    mood: properties.find((one) => one.name === name)?.mood ?? 'always',
    held: !violated.has(name),
    exercised: Math.max(exercised[name] ?? 0, violated.has(name) ? 1 : 0),
  }));
}

export interface ToldFault {
  readonly kind: WorstFault['kind'];
  readonly text: string;
  /** Null if its story could not be saved. */
  readonly command: string | null;
}
