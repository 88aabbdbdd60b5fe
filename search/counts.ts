/** What some runs of a search have given, added up. */
import { properties } from '../model/index.ts';
import { type Account, asOneRun, together } from '../scenarios/run/account/account.ts';
import type { Failure } from '../scenarios/run/failure.ts';
import type { HarmName } from '../scenarios/run/harm/harm.ts';
import { isUneventful } from './overlap/facts.ts';
import type { RunOverlaps } from './overlap/tally.ts';
import { type Drawn, type GuidedCounts, type Outcome, STUCK } from './subject.ts';
import type { FuzzMessage } from './text/fuzz.ts';

export interface FoundFailure {
  /** Number of the run in its campaign. */
  readonly index: number;
  readonly failure: Failure;
  /** The run that has failed, if the seed does not draw it. */
  readonly drawn?: Drawn;
  /** In a search for a harm: it has led to that harm. */
  readonly harm?: HarmName;
  /** The search was for such a failure. */
  readonly isLast?: true;
}

/** No run after it is wanted. */
export const isLast = (found: FoundFailure): boolean =>
  found.isLast ?? (found.harm !== undefined || found.failure.property === STUCK);

export const withGuided = (sum: GuidedCounts | undefined, more: GuidedCounts): GuidedCounts => ({
  runs: (sum?.runs ?? 0) + more.runs,
  branches: (sum?.branches ?? 0) + more.branches,
  loops: (sum?.loops ?? 0) + more.loops,
});

/** Situations that a search should reach; if it does not, it proves little. */
export const probeNames: readonly string[] = properties
  .filter(({ mood }) => mood === 'sometimes')
  .map(({ name }) => name);

export interface Counts {
  account: Account;
  events: number;
  readonly digests: string[];
  recoverable: number;
  slowestMs: number;
  readonly unrecoverable: Map<
    string,
    { readonly because: FuzzMessage; readonly first: number; runs: number }
  >;
  cutShort: number;
  readonly reached: Record<string, number>;
  readonly exercised: Record<string, number>;
  requests: number;
  faults: number;
  runsWithFaults: number;
  overlaps?: RunOverlaps[];
  guided?: GuidedCounts;
  readonly failures: FoundFailure[];
}

export const newCounts = (): Counts => ({
  account: [],
  events: 0,
  digests: [],
  recoverable: 0,
  slowestMs: 0,
  unrecoverable: new Map(),
  cutShort: 0,
  reached: {},
  exercised: {},
  requests: 0,
  faults: 0,
  runsWithFaults: 0,
  failures: [],
});

export function count(counts: Counts, index: number, outcome: Outcome): void {
  const { failure, failed, harm, guided, overlap, isCutShort, convergence: verdict } = outcome;
  counts.account = together(counts.account, asOneRun(outcome.account));
  counts.events += outcome.events;
  counts.requests += outcome.requests;
  counts.faults += outcome.faults;
  if (outcome.faults > 0) counts.runsWithFaults++;
  counts.digests.push(outcome.digest);
  if (failure !== null) {
    // Only the first of each property is shrunk.
    const isNew =
      harm !== undefined ||
      outcome.isLast === true ||
      !counts.failures.some((one) => one.failure.property === failure.property);
    counts.failures.push({
      index,
      failure,
      ...(failed && isNew && { drawn: failed }),
      ...(harm && { harm }),
      ...(outcome.isLast === true && { isLast: true }),
    });
  }
  if (guided !== undefined) counts.guided = withGuided(counts.guided, guided);
  if (overlap !== undefined)
    (counts.overlaps ??= []).push(...(isUneventful(overlap) ? [] : [{ index, ...overlap }]));
  if (isCutShort) counts.cutShort++;
  for (const { name, mood, held, exercised } of outcome.verdicts) {
    if (mood !== 'sometimes') counts.exercised[name] = (counts.exercised[name] ?? 0) + exercised;
    else if (held && probeNames.includes(name)) counts.reached[name] = (counts.reached[name] ?? 0) + 1;
  }
  if (verdict?.kind === 'recoverable') {
    counts.recoverable++;
    counts.slowestMs = Math.max(counts.slowestMs, verdict.tookMs);
  } else if (verdict?.kind === 'unrecoverable') countUnrecoverable(counts, verdict.because, index);
}

function countUnrecoverable({ unrecoverable }: Counts, because: FuzzMessage, first: number): void {
  const key = JSON.stringify(because);
  const known = unrecoverable.get(key);
  if (known === undefined) unrecoverable.set(key, { because, first, runs: 1 });
  else known.runs++;
}
