/**
 * Sums up a campaign. Chunks are added in the order of their runs, so the result does not depend on the
 * threads.
 */
import { createHash } from 'node:crypto';
import { properties } from '../../model/index.ts';
import { type Account, type CountedVerdict, together } from '../../api/index.ts';
import { failureEntry, PROPERTIES_JUDGED } from '../../scenarios/run/account/accountOf.ts';
import { ADDED_SEEN } from '../../scenarios/run/account/steps.ts';
import { type OverlapTally, withRuns } from '../../search/overlap/tally.ts';
import type { GuidedCounts } from '../../search/subject.ts';
import { type FoundFailure, withGuided } from '../../search/counts.ts';
import type { ChunkResult, Unrecoverable } from './fuzzTask.ts';

/** Failures of one property. */
export interface FailureGroup {
  readonly property: string;
  /** The failure with the lowest run number. */
  readonly first: FoundFailure;
  readonly runs: number;
  /** Numbers of the next few runs that break it. */
  readonly others: readonly number[];
}

export interface Summary {
  /** Of all runs together. */
  readonly account: Account;
  readonly runs: number;
  readonly events: number;
  readonly recoverable: number;
  /** Virtual milliseconds that the slowest recovery took. */
  readonly slowestMs: number;
  /** The most frequent reason first. */
  readonly unrecoverable: readonly Unrecoverable[];
  readonly cutShort: number;
  /** In how many runs each probe was reached, by name. */
  readonly reached: Readonly<Record<string, number>>;
  /** How many cases each property has judged, by name. */
  readonly exercised: Readonly<Record<string, number>>;
  readonly requests: number;
  /** How many faults happened, and in how many runs. */
  readonly faults: number;
  readonly runsWithFaults: number;
  /** The runs that were read from a file of results, and their events. */
  readonly reused: { readonly runs: number; readonly events: number };
  /** Only of a search for split brain. */
  readonly overlaps?: OverlapTally;
  /** Absent if no run was guided. */
  readonly guided?: GuidedCounts;
  /** In a search for a harm: the run that has reached it. */
  readonly harmed?: FoundFailure;
  /** The failure at which a search for a bug has ended. */
  readonly ofBug?: FoundFailure;
  /** In the order of their first runs. */
  readonly groups: readonly FailureGroup[];
  /** 16 hexadecimal digits, computed from the digests of all runs. */
  readonly digest: string;
}

/** @returns The result of each property that was checked, and of each other failure. */
export function verdictsOf({
  exercised,
  groups,
}: Pick<Summary, 'exercised'> & {
  readonly groups: readonly Pick<FailureGroup, 'property'>[];
}): readonly CountedVerdict[] {
  const violated = new Set(groups.map(({ property }) => property));
  return [...new Set([...Object.keys(exercised), ...violated])].map((name) => ({
    name,
    mood: properties.find((one) => one.name === name)?.mood ?? 'always',
    held: !violated.has(name),
    exercised: Math.max(exercised[name] ?? 0, violated.has(name) ? 1 : 0),
  }));
}

/** Results of earlier releases show only their failures, and whether any property had a case. */
export function accountOfChunk({
  account,
  failures,
  exercised = {},
  requests = 0,
  runs,
  cutShort,
}: ChunkResult): Account {
  const isJudged = runs > cutShort && (requests > 0 || Object.values(exercised).some((cases) => cases > 0));
  return together(
    account ?? (isJudged ? [PROPERTIES_JUDGED] : []),
    failures.map(({ failure }) => failureEntry(failure)),
  );
}

const OTHERS_MAX = 5;

export class SummaryBuilder {
  runs = 0;
  events = 0;
  private account: Account = [];
  private recoverable = 0;
  private slowestMs = 0;
  private cutShort = 0;
  private readonly unrecoverable = new Map<string, Unrecoverable>();
  private readonly reached: Record<string, number> = {};
  private readonly exercised = new Map<string, number>();
  private requests = 0;
  private faults = 0;
  private runsWithFaults = 0;
  private readonly reused = { runs: 0, events: 0 };
  private guided: GuidedCounts | undefined;
  private harmed: FoundFailure | undefined;
  private ofBug: FoundFailure | undefined;
  private overlaps: OverlapTally | null = null;
  private readonly groups = new Map<string, FailureGroup>();
  private readonly hash = createHash('sha256');

  /** @param chunk - The next one in order. @returns Failures of properties that had not broken before. */
  add(chunk: ChunkResult): readonly FailureGroup[] {
    this.account = together(this.account, accountOfChunk(chunk));
    this.runs += chunk.runs;
    this.events += chunk.events;
    this.recoverable += chunk.recoverable;
    this.slowestMs = Math.max(this.slowestMs, chunk.slowestMs);
    this.cutShort += chunk.cutShort;
    for (const digest of chunk.digests) this.hash.update(digest);
    for (const reason of chunk.unrecoverable) {
      const key = JSON.stringify(reason.because);
      const known = this.unrecoverable.get(key);
      this.unrecoverable.set(
        key,
        known === undefined ? reason : { ...known, runs: known.runs + reason.runs },
      );
    }
    for (const [name, runs] of Object.entries(chunk.reached))
      this.reached[name] = (this.reached[name] ?? 0) + runs;
    for (const [name, cases] of Object.entries(chunk.exercised ?? {}))
      this.exercised.set(name, (this.exercised.get(name) ?? 0) + cases);
    this.requests += chunk.requests ?? 0;
    this.faults += chunk.faults ?? 0;
    this.runsWithFaults += chunk.runsWithFaults ?? 0;
    if (chunk.overlaps !== undefined) this.overlaps = withRuns(this.overlaps, chunk.runs, chunk.overlaps);
    if (chunk.guided !== undefined) this.guided = withGuided(this.guided, chunk.guided);
    this.harmed ??= chunk.failures.find(({ harm }) => harm !== undefined);
    this.ofBug ??= chunk.failures.find(({ isLast }) => isLast);
    if (chunk.isReused === true) {
      this.reused.runs += chunk.runs;
      this.reused.events += chunk.events;
    }
    return chunk.failures.flatMap((failure) => this.addFailure(failure));
  }

  private addFailure(found: FoundFailure): readonly FailureGroup[] {
    const { property } = found.failure;
    const known = this.groups.get(property);
    const group: FailureGroup =
      known === undefined
        ? { property, first: found, runs: 1, others: [] }
        : {
            ...known,
            runs: known.runs + 1,
            others: known.others.length < OTHERS_MAX ? [...known.others, found.index] : known.others,
          };
    this.groups.set(property, group);
    return known === undefined ? [group] : [];
  }

  /** `isChosen`: the user has named them, so they need no random fault. */
  summary({ isChosen = false } = {}): Summary {
    const { runs, events, recoverable, slowestMs, cutShort, reached } = this;
    return {
      account: isChosen ? this.account.filter(({ name }) => name !== ADDED_SEEN.name) : this.account,
      runs,
      events,
      recoverable,
      slowestMs,
      cutShort,
      reached: { ...reached },
      exercised: Object.fromEntries(this.exercised),
      requests: this.requests,
      faults: this.faults,
      runsWithFaults: this.runsWithFaults,
      reused: { ...this.reused },
      ...(this.overlaps !== null && { overlaps: this.overlaps }),
      ...(this.guided && { guided: this.guided }),
      ...(this.harmed && { harmed: this.harmed }),
      ...(this.ofBug && { ofBug: this.ofBug }),
      unrecoverable: [...this.unrecoverable.values()].sort((a, b) => b.runs - a.runs),
      groups: [...this.groups.values()],
      digest: this.hash.copy().digest('hex').slice(0, 16),
    };
  }
}
