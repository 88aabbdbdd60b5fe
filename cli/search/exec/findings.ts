/** Groups the runs of a command that end alike, and keeps what the servers did in all of them. */
import { type Account, badIn, type Remark, together } from '../../../scenarios/run/account/account.ts';
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import type { WriteOutcome } from '../../../scenarios/run/requestLog.ts';
import { type AcceptedEntry, accepts, resultKinds, type Signature } from '../../../search/exec/accepted.ts';
import { generalised } from '../../../search/exec/errorMessage.ts';
import { type Suspicion, suspicionsIn } from '../../../search/exec/suspicions.ts';
import type { FaultKind } from '../../../search/exec/sweep.ts';
import { readTrigger } from '../../../scenarios/story/syntax/triggerText.ts';
import { type CommandRun, happenedIn, kindsIn, logsLike, type Part, partOf } from './commandRun.ts';
import {
  type Ending,
  type Judging,
  stepText,
  type StrayError,
  strayErrorsOf,
  type Weight,
} from './endings.ts';

interface Occurrence<What> {
  readonly what: What;
  readonly run: CommandRun;
  readonly part: Part;
}

export interface Group<What> {
  /** The one with the simplest faults. */
  plainest: Occurrence<What>;
  runs: number;
  readonly kinds: Set<FaultKind>;
  /** Null: it was not run again. */
  reruns: { readonly failed: number; readonly of: number } | null;
}

/** The write of this single fault had this outcome in a run without faults, and in none with it. */
export interface MissedWrite {
  readonly fault: string;
  readonly outcome: WriteOutcome;
}

/** How a run is counted: by the first of these that fits. */
const TALLIES = ['failure', 'flaky', 'afterExpiry', 'known', 'accepted', 'passed'] as const;
export type Tally = (typeof TALLIES)[number];

const keyOf = ({ weight, name }: Pick<Ending, 'weight' | 'name'>): string => `${weight} ${name}`;

export class Findings {
  readonly suspicions = new Map<string, Group<Suspicion>>();
  readonly strayErrors = new Map<string, Group<StrayError>>();
  /** Violated properties and unmet expectations. */
  readonly violations = new Map<string, Group<Remark>>();
  /** In how many runs each entry of `--accept` has occurred. */
  readonly known = new Map<AcceptedEntry, number>();
  /** By the name of a failure, how each of its runs has ended; also those that repeat it. */
  private readonly signatures = new Map<string, Signature[]>();
  /** Triggers of single faults that never fired. */
  readonly unfired: string[] = [];
  readonly missedWrites: MissedWrite[] = [];
  /** Of the faults that happened. */
  readonly kinds = new Set<FaultKind>();
  /** Of the runs with steps of the search, or of `--do`. */
  account: Account = [];
  faults = 0;
  runsWithFaults = 0;
  /** Runs with a fault that passed, or failed as `--accept` expects. */
  survived = 0;
  private readonly endings = new Map<string, Group<Ending>>();
  /** For each run that counts, the keys of its groups, and what else it is counted as. */
  private readonly counted: { readonly keys: readonly string[]; readonly least: Tally }[] = [];
  private readonly notBlamed = new Set<string>();
  private readonly judging: Judging;

  constructor(judging: Judging) {
    this.judging = judging;
  }

  get runs(): number {
    return this.counted.length;
  }

  /** For each run, also one that only repeats or shrinks a failure. */
  addServers(run: CommandRun): void {
    const bad = run.parts.flatMap((part) => badIn(part.account).map((what) => ({ what, run, part })));
    for (const [key, one] of firstOfEach(bad, ({ what }) => `${what.kind} ${what.name}`))
      count(this.violations, key, one);
    if (run.steps.length > 0)
      this.account = together(this.account, ...run.parts.map(({ account }) => account));
  }

  /** After the last try of a single fault. */
  addMisses(
    unfired: readonly string[],
    happened: readonly AuthoredStep[],
    unseen: readonly WriteOutcome[],
  ): void {
    this.unfired.push(...unfired);
    for (const fault of happened.map(stepText))
      this.missedWrites.push(...unseen.map((outcome) => ({ fault, outcome })));
  }

  entriesFor({ weight, signature }: Ending): readonly AcceptedEntry[] {
    return weight === 'flaky' ? [] : this.judging.accepted.filter((entry) => accepts(entry, signature));
  }

  addSignature({ name, signature }: Ending): void {
    this.signatures.set(name, [...(this.signatures.get(name) ?? []), signature]);
  }

  signaturesOf({ name, signature }: Ending): readonly [Signature, ...Signature[]] {
    return [signature, ...(this.signatures.get(name) ?? [])];
  }

  /** @returns The endings that `--accept` does not list. */
  add(run: CommandRun, all: readonly Ending[]): readonly Ending[] {
    const entries = new Set(all.flatMap((ending) => this.entriesFor(ending)));
    for (const entry of entries) this.known.set(entry, (this.known.get(entry) ?? 0) + 1);
    const endings = all.filter((ending) => this.entriesFor(ending).length === 0);
    for (const ending of endings) if (ending.weight === 'failure') this.addSignature(ending);
    const groups = firstOfEach(endings, keyOf);
    for (const [key, what] of groups) count(this.endings, key, { what, run, part: partOf(run, what.test) });
    const isViolated = run.parts.some(({ account }) => badIn(account).length > 0);
    const least = isViolated ? 'failure' : entries.size > 0 ? 'known' : 'passed';
    this.counted.push({ keys: [...groups.keys()], least });
    const { length } = happenedIn(run);
    this.faults += length;
    if (length > 0) this.runsWithFaults++;
    if (length > 0 && (all.length === 0 || entries.size > 0)) this.survived++;
    for (const kind of kindsIn(run)) this.kinds.add(kind);
    this.addSuspicions(run);
    for (const [key, what] of firstOfEach(strayErrorsOf(run, this.judging), (one) =>
      generalised(one.message),
    ))
      count(this.strayErrors, key, { what, run, part: partOf(run, null) });
    return endings;
  }

  /** @returns The groups of one weight, the worst first. */
  weighing(weight: Weight): readonly Group<Ending>[] {
    const groups = [...this.endings.values()].filter(({ plainest }) => plainest.what.weight === weight);
    return resultKinds.flatMap((kind) => groups.filter(({ plainest }) => plainest.what.kind === kind));
  }

  /** What is shrunk and repeated. An outage takes long, so one is repeated only where it counts. */
  get toConfirm(): readonly Group<Ending>[] {
    return [
      ...this.weighing('failure'),
      ...this.weighing('afterExpiry').filter(({ kinds }) => kinds.has('expire')),
    ];
  }

  failureNamed(name: string): Ending | undefined {
    return this.endings.get(keyOf({ weight: 'failure', name }))?.plainest.what;
  }

  /** The command fails like this without faults, too. */
  blameOn(flaky: Group<Ending>, group: Group<Ending>): void {
    const key = keyOf(group.plainest.what);
    flaky.runs += group.runs;
    this.endings.delete(key);
    this.notBlamed.add(key);
  }

  runsThat(tally: Tally): number {
    const tallyOf = (key: string) =>
      this.notBlamed.has(key) ? 'flaky' : this.endings.get(key)?.plainest.what.weight;
    return this.counted.filter(
      ({ keys, least }) =>
        TALLIES.find((one) => one === least || keys.some((key) => tallyOf(key) === one)) === tally,
    ).length;
  }

  private addSuspicions(run: CommandRun): void {
    const all = run.parts.flatMap((part) =>
      suspicionsIn(part.log, logsLike(part, run, this.judging.clean)).map((what) => ({ what, run, part })),
    );
    const nameOf = ({ what }: Occurrence<Suspicion>) =>
      `${what.kind} ${what.write.operation} ${folderOf(what.path)}`;
    for (const [name, one] of firstOfEach(all, nameOf)) count(this.suspicions, name, one);
  }
}

function firstOfEach<One>(all: readonly One[], nameOf: (one: One) => string): ReadonlyMap<string, One> {
  const firsts = new Map<string, One>();
  for (const one of all) if (!firsts.has(nameOf(one))) firsts.set(nameOf(one), one);
  return firsts;
}

const folderOf = (path: string): string => path.split('/').map(generalised).slice(0, -1).join('/');

const PLAINEST_FIRST: readonly FaultKind[] = [
  'loseReply',
  'loseRequest',
  'disconnect',
  'staleRead',
  'isolate',
  'commitLate',
  'lostLeader',
  'expire',
  'outage',
];

/** Fewer and plainer faults are easier to read. One that names no client does not depend on which client connects first. */
const difficultyOf = (run: CommandRun): number =>
  kindsIn(run).reduce((sum, kind) => sum + 100 + 2 * PLAINEST_FIRST.indexOf(kind), 0) +
  Number(run.steps.some(({ on = '' }) => readTrigger(on)?.by));

function count<What>(groups: Map<string, Group<What>>, name: string, one: Occurrence<What>): void {
  const group = groups.get(name) ?? { plainest: one, runs: 0, kinds: new Set(), reruns: null };
  groups.set(name, group);
  group.runs++;
  // Runs overlap, so they end in any order.
  if (difficultyOf(one.run) < difficultyOf(group.plainest.run)) group.plainest = one;
  for (const kind of kindsIn(one.run)) group.kinds.add(kind);
}
