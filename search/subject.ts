/** What a search is about: the model, a story, a program or an invariant. Campaigns, shrinking and reports know nothing else of it. */
import type { FaultLimits } from './faultLimits.ts';
import type { EnsembleConfig, ZabProcess } from '../model/index.ts';
import type { Property, PropertyVerdict } from '../sim/index.ts';
import type { Account, Remark } from '../scenarios/run/account/account.ts';
import type { Judgement } from '../scenarios/run/account/knownBugSeen.ts';
import type { Failure } from '../scenarios/run/failure.ts';
import type { KnownBug } from '../scenarios/run/runResult.ts';
import type { RunParts, ZabRun } from '../scenarios/run/runWith.ts';
import type { Scenario } from '../scenarios/story/authored/scenario.ts';
import type { Convergence } from './fuzz/convergence.ts';
import type { Swarm } from './fuzz/swarm.ts';
import type { Broken } from './guarantees/guarantee.ts';
import type { OverlapFacts } from './overlap/facts.ts';
import type { ShrinkOptions, Shrunk } from './shrink/shrink.ts';
import type { HarmName } from '../scenarios/run/harm/harm.ts';
import type { Span } from './guided/spans.ts';
import type { LocalText } from '../scenarios/text/language.ts';

/** One run, before it is played. Plain data. */
export interface Drawn {
  readonly story: Scenario;
  /** How many steps at the beginning of the story were given and not drawn. */
  readonly kept: number;
  /** The configuration, if that was drawn, too. */
  readonly swarm?: Swarm;
  /** The built-in program that runs in the story. */
  readonly program?: string;
  /** The seed of a guided run, or of one with claims. Its steps are drawn while it is played, and a story that fails is `Outcome.failed`. */
  readonly guided?: string;
  /** The seed of the run, in the search of a story. The cases of a story number their runs by themselves. */
  readonly ofRun?: string;
  /** The seed of the run of which this story is a branch. */
  readonly branchOf?: string;
  /** No fault is added after its violation: the search has tried that, or the story has its harm. */
  readonly isNotContinued?: boolean;
  /** It is played again with fixes, only to see whether it fails. */
  readonly isReplay?: boolean;
  /** Only the result of its program counts, and no property of the servers. */
  readonly ignoresViolations?: boolean;
  /** Why its failure fails the search, which a shorter story must keep. `new`: it remains with all known bugs fixed. */
  readonly cause?: 'new' | { readonly bug: string };
  /** The user has chosen a run that its search counts under a known bug. Its report keeps that bug and its harm. */
  readonly judgement?: Judgement;
  /** Which case of a story it is; or the seed of a run that is played in each case. */
  readonly case?: { readonly index: number; readonly label: LocalText | undefined };
  readonly inEachCase?: string;
}

export interface GuidedCounts {
  readonly runs: number;
  readonly branches: number;
  /** Branches whose servers were in a loop while a property was owed something. */
  readonly loops: number;
}

/** What a search has tried with this number of faults. */
export interface Level {
  readonly faults: number;
  readonly tried: number;
  readonly harmed: number;
  /** It tries the likeliest first, and may not get to all. */
  readonly planned: number;
  /** Where each fault is tried: after so many, a wait of the procedure has reached its time limit. */
  readonly stopped?: number;
  /** Where each fault is tried: one for each kind of effect that was seen. */
  readonly worst?: readonly WorstFault[];
}

export const effectKinds = ['absence', 'stop', 'outage'] as const;

/** Of the faults that do no harm, the one that keeps the most servers out, stops the procedure most easily, or has the longest outage. */
export interface WorstFault {
  readonly kind: (typeof effectKinds)[number];
  /** The larger, the worse. */
  readonly size: number;
  /** The servers that stay out. */
  readonly servers: readonly number[];
  /** As JSON. The fault is among the steps after the `kept` ones. */
  readonly story: string;
  readonly kept: number;
}

/** What the search of a story or a `zoo.cfg` has added to it. */
export interface Tried {
  /** Of those in `Listed.faults`. */
  readonly singleFaults: number;
  /** Stories with two or more added faults. */
  readonly combinations: number;
  /** The most faults that one story has got. */
  readonly faultsMax: number;
  /** Stories with clients that hold a lock, or read after a `sync`. Without any, nothing is known about these guarantees. */
  readonly withClients: number;
}

export interface Outcome {
  readonly account: Account;
  /** The first thing that is bad in it. */
  readonly failure: Failure | null;
  readonly events: number;
  readonly digest: string;
  /** How many requests a program made. */
  readonly requests: number;
  /** How many faults happened. */
  readonly faults: number;
  readonly verdicts: readonly PropertyVerdict[];
  /** Null where recovery was not checked. */
  readonly convergence: Convergence | null;
  readonly isCutShort: boolean;
  /** If it has a failure, no later run is wanted. False: not even after a harm. */
  readonly isLast?: boolean;
  /** In the search of a story for a harm: the number of added faults. */
  readonly fewest?: number;
  /** In a search for a guarantee of clients: how the failure breaks it. */
  readonly broken?: Broken;
  /** The run that has the failure, if it is not the one that was drawn. */
  readonly failed?: Drawn;
  /** Of a run with many branches: those that have failed in other ways. */
  readonly otherFailures?: readonly Required<Pick<Outcome, 'failure' | 'failed' | 'account'>>[];
  /** In a search for a harm: the failure has led to it. */
  readonly harm?: HarmName;
  /** Only of a guided run. */
  readonly guided?: GuidedCounts;
  readonly levels?: readonly Level[];
  /** Only in the search of a story or a `zoo.cfg`: its stories that break a guarantee. */
  readonly counterexamples?: readonly {
    readonly broken: Broken;
    readonly failure: Failure;
    readonly drawn: Drawn;
  }[];
  readonly tried?: Tried;
  /** The last branch of a guided run of a user's story. */
  readonly branch?: Drawn;
  /** Only in a search for split brain. */
  readonly overlap?: OverlapFacts;
}

/** Looks at a run without changing it. */
export interface Watching {
  /** Of the mood `sometimes`, so that they fail no run. */
  readonly properties: readonly Property<ZabProcess>[];
  /** @param ofBranch - Makes the story of a branch. A guided run calls this at the end of each, and gives them its own properties. */
  onEnd(run: ZabRun, ensemble: EnsembleConfig, ofBranch?: () => Drawn): void;
}

/** A failing run as a story that needs no program, from which its capsule and its explanation are made. */
export interface Exhibit {
  readonly story: Scenario;
  readonly failure: Failure;
  /** What else the story is run with. */
  readonly parts?: RunParts;
  /** If a built-in property has failed: what the claims of the user make of the same story, with all its added requests. */
  readonly claims?: 'held' | 'violated' | 'unknown' | undefined;
  /** If a claim has failed: the bug of the release behind that. */
  readonly knownBug?: KnownBug | null | undefined;
  /** Where a program of the user has failed: `12:3`, or `lib/lock.ts:12:3`. */
  readonly place?: string | null;
}

/** The single faults of a story, and the runs of its search. */
export interface Listed {
  /** So many runs have all the faults. */
  readonly runs: number;
  /** So many come before the first random one. */
  readonly plannedRuns: number;
  /** So many give the table of guarantees, unless the user sets a budget. */
  readonly defaultRuns: number;
  readonly faults: number;
  readonly kinds: readonly string[];
  readonly servers: readonly number[];
  readonly moments: number;
  /** Ascending. */
  readonly lengthsMs: readonly number[];
}

export interface Subject {
  /** Only of the search of a story or a `zoo.cfg` for its guarantees. */
  readonly listed?: Listed;
  readonly faultLimits?: FaultLimits;
  /** The same seed gives the same run everywhere. */
  draw(seed: string): Drawn;
  /** @returns The steps of the user's story that have no effect even without added faults. */
  readonly idleSteps?: (() => readonly Remark[] | Promise<readonly Remark[]>) | undefined;
  /** @returns The guided runs that have this one, or else the next ones. A thread that has not played the earlier of them does so first. */
  readonly spanFrom?: (run: number) => Span;
  /** @param watching - The run of a program does not follow it. */
  play(drawn: Drawn, watching?: Watching): Outcome | Promise<Outcome>;
  /** Only of a story of the user. @param bug - The known one behind the failure. @returns The harms that the run has, or can be continued to. */
  readonly toHarms?: (
    failed: Drawn,
    failure: Failure,
    bug: string | null,
  ) => NonNullable<Outcome['counterexamples']>;
  /** @returns Null if the run does not fail in this way. */
  readonly shrink: (
    drawn: Drawn,
    property: string,
    options: ShrinkOptions,
  ) => Shrunk | null | Promise<Shrunk | null>;
  /** @returns Null if the run does not fail in this way. */
  readonly exhibit: (drawn: Drawn, property: string) => Exhibit | null | Promise<Exhibit | null>;
}

/** All its runs are plain stories. */
export interface SubjectOfStories extends Subject {
  play(drawn: Drawn, watching?: Watching): Outcome;
}

/** Only the run of a program comes later. */
export const mapped = <Value, Result>(
  value: Value | Promise<Value>,
  change: (value: Value) => Result,
): Result | Promise<Result> => (value instanceof Promise ? value.then(change) : change(value));

/** @returns The number of a run, from its seed. */
export const numberIn = (seed: string): number => Number(seed.slice(seed.lastIndexOf('/') + 1));

/** Stands in place of a property's name when code of the user never returned, or never stopped making requests. Such a run takes seconds, so a search ends with it. */
export const STUCK = 'endless loop';

/** How many candidates the shrinking of one failure of a search may play. */
export const SHRINK_ATTEMPTS_MAX = 3_000;
