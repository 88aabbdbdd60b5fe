/** What the runs of a search have given, added up. The result of `merge` does not depend on the order of the runs. */
import { properties } from '../model/index.ts';
import { type Account, type Entry, together } from '../scenarios/run/account/account.ts';
import { failureEntry, PROPERTIES_JUDGED } from '../scenarios/run/account/accountOf.ts';
import type { Failure } from '../scenarios/run/failure.ts';
import type { HarmName } from '../scenarios/run/harm/harm.ts';
import { type Broken, isClientGuarantee, kindOfBroken, worthShowing } from './guarantees/guarantee.ts';
import { mergeOverlaps, type OverlapTally, overlapsOf, type RunOverlaps } from './overlap/tally.ts';
import {
  type Drawn,
  effectKinds,
  type GuidedCounts,
  type Level,
  type Outcome,
  type Tried,
  type WorstFault,
} from './subject.ts';
import type { FuzzMessage } from './text/fuzz.ts';

const sum = (of: (run: Outcome) => number) => ({ of, merge: (a: number, b: number) => a + b });
const largest = (of: (run: Outcome) => number) => ({ of, merge: Math.max });

/** A new row is counted, merged, saved in results, and printed by `fuzz --json` and `report --json`. */
const counters = {
  runs: sum(() => 1),
  events: sum((run) => run.events),
  /** Of programs. */
  requests: sum((run) => run.requests),
  faults: sum((run) => run.faults),
  runsWithFaults: sum((run) => Number(run.faults > 0)),
  recoverable: sum((run) => Number(run.convergence?.kind === 'recoverable')),
  /** Virtual milliseconds that the slowest recovery took. */
  slowestMs: largest((run) => (run.convergence?.kind === 'recoverable' ? run.convergence.tookMs : 0)),
  /** Runs ended without a verdict, for example because of a storm of messages. */
  cutShort: sum((run) => Number(run.isCutShort)),
  /** Runs whose procedure stopped, because a wait reached its time limit. */
  stoppedProcedures: sum((run) => Number(run.account.some(({ topic }) => topic === 'stopped'))),
  /** Those of them in which nothing fails, and all servers serve again, if the procedure goes on without waiting. */
  resumedProcedures: sum((run) => Number(run.account.some(({ topic }) => topic === 'resumed'))),
};

type Counter = keyof typeof counters;

export function byCounter<Value>(valueOf: (name: Counter) => Value): Record<Counter, Value> {
  const values = {} as Record<Counter, Value>;
  for (const name of Object.keys(counters) as Counter[]) values[name] = valueOf(name);
  return values;
}

/** Runs that cannot recover, for the same reason. */
interface Unrecoverable {
  readonly because: FuzzMessage;
  readonly runs: number;
  /** Number of the first of them. Results of format 1 lack it. */
  readonly first?: number;
}

export interface Counts extends Readonly<Record<Counter, number>> {
  /** In how many runs each probe was reached, by name. */
  readonly reached: Readonly<Record<string, number>>;
  /** How many cases each property has judged, by name. */
  readonly exercised: Readonly<Record<string, number>>;
  /** The most frequent reason first. */
  readonly unrecoverable: readonly Unrecoverable[];
  /** Number of the first run whose recovery took `slowestMs`. */
  readonly slowestRun?: number | undefined;
  /** Of that run, in milliseconds. */
  readonly slowestTickTime?: number | undefined;
  /** Absent if no run was guided. */
  readonly guided?: GuidedCounts | undefined;
  /** Only of the search for the fewest faults. */
  readonly levels?: readonly Level[] | undefined;
  /** Only of the search of a story or a `zoo.cfg`. Of each kind, the run with the fewest faults; the earliest first. */
  readonly counterexamples?: readonly Counterexample[] | undefined;
  /** Of that search: what was added to the story in the runs so far. */
  readonly tried?: Tried | undefined;
}

export interface FoundFailure {
  /** Number of the run in its search. */
  readonly index: number;
  readonly failure: Failure;
  /** The run that has failed, if the seed does not draw it. */
  readonly drawn?: Drawn;
  /** In a search for a harm: it has led to that harm. */
  readonly harm?: HarmName;
  /** The search was for such a failure. False: it goes on for a harm with fewer faults. */
  readonly isLast?: boolean;
  /** In the search of a story for a harm: the number of added faults. */
  readonly fewest?: number;
  /** Only in results of 0.6.0: it is listed, and has not failed its search. */
  readonly isTolerated?: true;
  /** Only of a run that stands in the table of guarantees, or breaks one of clients. */
  readonly broken?: Broken;
}

/** A run that breaks a guarantee. */
export interface Counterexample extends FoundFailure {
  readonly drawn: Drawn;
  readonly broken: Broken;
}

/** Consecutive runs, as threads send them and files of results keep them. Results of earlier releases lack some fields. */
export interface Chunk extends Partial<Counts> {
  readonly from: number;
  readonly runs: number;
  readonly account?: Account;
  /** The digest of each run, in order. */
  readonly digests: readonly string[];
  readonly failures: readonly FoundFailure[];
  /** Only of a search for split brain. The runs that it does not list had one leader at a time. */
  readonly overlaps?: readonly RunOverlaps[];
}

/** Failures of one property. */
export interface FailureGroup {
  readonly property: string;
  /** The failure with the lowest run number. */
  readonly first: FoundFailure;
  readonly runs: number;
  /** Numbers of the next few runs that break it. */
  readonly others: readonly number[];
}

/** Any runs of one search. Its size does not grow with their number. */
export interface Tally extends Counts {
  /** For `accountOfTally`: each outcome of each entry, as the earliest chunk has it. */
  readonly entries: readonly { readonly from: number; readonly entry: Entry }[];
  /** In the order of their first runs. */
  readonly groups: readonly FailureGroup[];
  /** The failure that has led to the harm of the search: the first of those with the fewest faults. */
  readonly harmed?: FoundFailure | undefined;
  /** The failure at which a search for a bug, or for any failure, has ended. */
  readonly last?: FoundFailure | undefined;
  readonly overlaps?: OverlapTally | undefined;
}

export const NO_COUNTS: Counts = { ...byCounter(() => 0), reached: {}, exercised: {}, unrecoverable: [] };
export const NO_RUNS: Tally = { ...NO_COUNTS, entries: [], groups: [] };

/** Situations that a search should reach; if it does not, it proves little. */
export const probeNames: readonly string[] = properties
  .filter(({ mood }) => mood === 'sometimes')
  .map(({ name }) => name);

export function countsOf(index: number, run: Outcome): Counts {
  const { convergence: end, guided } = run;
  const [reached, exercised]: [Record<string, number>, Record<string, number>] = [{}, {}];
  for (const { name, mood, held, exercised: cases } of run.verdicts) {
    if (mood !== 'sometimes') exercised[name] = cases;
    else if (held && probeNames.includes(name)) reached[name] = 1;
  }
  const unrecoverable =
    end?.kind === 'unrecoverable' ? [{ because: end.because, first: index, runs: 1 }] : [];
  return {
    ...byCounter((name) => counters[name].of(run)),
    reached,
    exercised,
    unrecoverable,
    guided,
    slowestRun: end?.kind === 'recoverable' ? index : undefined,
    slowestTickTime: end?.kind === 'recoverable' ? end.tickTime : undefined,
    levels: run.levels && joinedLevels([...run.levels]),
    counterexamples:
      run.counterexamples && fewestOf(run.counterexamples.map((found) => ({ ...found, index }))),
    tried: run.tried,
  };
}

export function mergeCounts(...all: readonly Counts[]): Counts {
  const guided = ofAll<'guided', GuidedCounts>(all, 'guided', (a, b) => sumsOf([a, b]));
  const firstOf = ({ first = Infinity }: Unrecoverable): number => first;
  const reasonOf = ({ because }: Unrecoverable): string => JSON.stringify(because);
  const counts = byCounter((name) => ofAll(all, name, counters[name].merge) ?? 0);
  const reasons = all.flatMap(({ unrecoverable }) => unrecoverable);
  const slowest = all.filter(({ slowestMs }) => slowestMs === counts.slowestMs);
  const slowestRun = ofAll<'slowestRun', number>(slowest, 'slowestRun', Math.min);
  // Here and below, a spread with more fields after it would slow down a large report.
  return Object.assign(counts, {
    slowestRun,
    slowestTickTime: slowest.find((part) => part.slowestRun === slowestRun)?.slowestTickTime,
    reached: sumsOf(all.map(({ reached }) => reached)),
    exercised: sumsOf(all.map(({ exercised }) => exercised)),
    unrecoverable: joined(reasons, firstOf, reasonOf, (one, later) => ({
      ...one,
      runs: one.runs + later.runs,
    })).sort((x, y) => y.runs - x.runs || firstOf(x) - firstOf(y) || (reasonOf(x) < reasonOf(y) ? -1 : 1)),
    guided,
    levels: ofAll<'levels', readonly Level[]>(all, 'levels', (a, b) => joinedLevels([...a, ...b])),
    counterexamples: ofAll<'counterexamples', readonly Counterexample[]>(all, 'counterexamples', (a, b) =>
      fewestOf([...a, ...b]),
    ),
    tried: ofAll(all, 'tried', bothTried),
  });
}

export const groupOf = (first: FoundFailure): FailureGroup => ({
  property: first.failure.property,
  first,
  runs: 1,
  others: [],
});

export function tallyOf(chunk: Chunk): Tally {
  const { from, runs, failures, overlaps, guided, reached = {}, exercised = {}, unrecoverable = [] } = chunk;
  const counts = byCounter((name) => chunk[name] ?? 0);
  // Results of 0.2.0 and earlier show only their failures, and whether any property had a case.
  const isJudged = (): boolean =>
    runs > counts.cutShort && (counts.requests > 0 || Object.values(exercised).some((cases) => cases > 0));
  const account = chunk.account ?? (isJudged() ? [PROPERTIES_JUDGED] : []);
  const bad = failures.flatMap(({ failure, isTolerated }) => (isTolerated ? [] : failureEntry(failure)));
  return Object.assign(counts, {
    reached,
    exercised,
    unrecoverable,
    guided,
    slowestRun: chunk.slowestRun,
    slowestTickTime: chunk.slowestTickTime,
    entries: [...account, ...bad].map((entry) => ({ from, entry })),
    levels: chunk.levels,
    counterexamples: chunk.counterexamples,
    tried: chunk.tried,
    groups: joinedGroups(failures.map(groupOf)),
    harmed: failures.filter(({ harm }) => harm !== undefined).toSorted(byFewest)[0],
    last: failures.find(({ isLast, fewest }) => isLast && fewest === undefined),
    overlaps: overlaps && overlapsOf(runs, overlaps),
  });
}

/** The tallies have no run in common. Many at once need fewer copies than one after another. */
export const merge = (...all: readonly Tally[]): Tally =>
  Object.assign(mergeCounts(...all), {
    entries: joined(
      all.flatMap(({ entries }) => entries),
      ({ from }) => from,
      ({ entry }) => `${entry.outcome} ${entry.kind} ${entry.name}`,
      (one, { entry }) => ({ ...one, entry: together([one.entry, entry])[0] ?? entry }),
    ),
    groups: joinedGroups(all.flatMap(({ groups }) => groups)),
    harmed: ofAll<'harmed', FoundFailure>(all, 'harmed', (a, b) => (byFewest(a, b) < 0 ? a : b)),
    last: ofAll(all, 'last', earlier),
    overlaps: ofAll(all, 'overlaps', mergeOverlaps),
  });

/** @returns The runs that the table of guarantees shows. */
export const counterexamplesToShow = ({ counterexamples = [] }: Counts): readonly Counterexample[] =>
  worthShowing(counterexamples, ({ broken }) => broken);

export const accountOfTally = (tally: Tally): Account =>
  together(
    tally.entries.map(({ entry }) => entry),
    counterexamplesToShow(tally).flatMap(({ broken, failure }) =>
      broken.excuse === undefined && !isClientGuarantee(broken.name) ? failureEntry(failure) : [],
    ),
  );

const fewestOf = (all: Counterexample[]): readonly Counterexample[] =>
  joined(
    all,
    ({ index }) => index,
    ({ broken }) => kindOfBroken(broken),
    (earliest, later) => (later.broken.faults < earliest.broken.faults ? later : earliest),
  ).sort((a, b) => a.index - b.index || (kindOfBroken(a.broken) < kindOfBroken(b.broken) ? -1 : 1));

/** @returns One story with so many added faults. */
export const triedIn = (faults: number): Tried => ({
  singleFaults: 0,
  combinations: Number(faults > 1),
  faultsMax: faults,
  withClients: 0,
});

export const bothTried = (a: Tried, b: Tried): Tried => ({
  singleFaults: a.singleFaults + b.singleFaults,
  combinations: a.combinations + b.combinations,
  faultsMax: Math.max(a.faultsMax, b.faultsMax),
  withClients: a.withClients + b.withClients,
});

const joinedLevels = (levels: Level[]): readonly Level[] =>
  joined(
    levels,
    ({ faults }) => faults,
    ({ faults }) => String(faults),
    ({ worst: own = [], ...one }, { worst: more = [], ...other }) => ({
      ...sumsOf<Exclude<keyof Level, 'stopped' | 'worst'>>([one, other]),
      faults: one.faults,
      ...(own.length + more.length > 0 && { worst: worstOf([...own, ...more]) }),
    }),
  );

/** @returns One of each kind, whatever their order. */
const worstOf = (all: readonly WorstFault[]): readonly WorstFault[] =>
  effectKinds.flatMap(
    (kind) =>
      all
        .filter((one) => one.kind === kind)
        .toSorted((a, b) => b.size - a.size || (a.story < b.story ? -1 : 1))[0] ?? [],
  );

const OTHERS_MAX = 5;

export const joinedGroups = <Group extends FailureGroup>(groups: Group[]): Group[] =>
  joined(
    groups,
    ({ first }) => first.index,
    ({ property }) => property,
    (one, later) => ({
      ...one,
      runs: one.runs + later.runs,
      others: [...one.others, later.first.index, ...later.others].sort((a, b) => a - b).slice(0, OTHERS_MAX),
    }),
  );

/** @returns One item for each key, in the order of their runs. */
function joined<Item>(
  items: Item[],
  runOf: (item: Item) => number,
  keyOf: (item: Item) => string,
  join: (earliest: Item, later: Item) => Item,
): Item[] {
  if (items.length < 2) return items;
  const byKey = new Map<string, Item>();
  for (const item of items.sort((a, b) => runOf(a) - runOf(b) || 0)) {
    const key = keyOf(item);
    byKey.set(key, ofBoth(byKey.get(key), item, join) ?? item);
  }
  return [...byKey.values()];
}

function sumsOf<Key extends string>(all: readonly Readonly<Record<Key, number>>[]) {
  const sums = new Map<Key, [Key, number]>();
  // Most records have the same keys in the same order, which spares looking them up.
  const byPlace: [Key, number][] = [];
  for (const one of all) {
    let at = 0;
    for (const key in one) {
      let known = byPlace[at];
      if (known?.[0] !== key) sums.set(key, (known = sums.get(key) ?? [key, 0]));
      known[1] += one[key];
      byPlace[at++] = known;
    }
  }
  return Object.fromEntries(sums.values()) as Record<Key, number>;
}

const byFewest = (a: FoundFailure, b: FoundFailure): number =>
  (a.fewest ?? 0) - (b.fewest ?? 0) || a.index - b.index;

const earlier = (a: FoundFailure, b: FoundFailure): FoundFailure => (a.index < b.index ? a : b);

const ofBoth = <Value>(a: Value | undefined, b: Value | undefined, join: (a: Value, b: Value) => Value) =>
  a === undefined || b === undefined ? (a ?? b) : join(a, b);

const ofAll = <Key extends string, Value>(
  all: readonly { readonly [Name in Key]?: Value | undefined }[],
  key: Key,
  join: (a: Value, b: Value) => Value,
) => all.reduce<Value | undefined>((soFar, one) => ofBoth(soFar, one[key], join), undefined);
