/** Makes a share of the runs of a subject guided: such a run is the next branches of a search with feedback. */
import type { PropertyVerdict } from '../../sim/index.ts';
import type { Account } from '../../scenarios/run/account/account.ts';
import { failureEntry, PROPERTIES_JUDGED } from '../../scenarios/run/account/accountOf.ts';
import type { Failure } from '../../scenarios/run/failure.ts';
import { faultsIn } from '../../scenarios/run/faultCount.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import { harmsIn } from '../../scenarios/run/harm/monitors.ts';
import { type Drawn, numberIn, type Outcome, type Subject, type Watching } from '../subject.ts';
import { type Branch, HARMS, type Point } from './branch.ts';
import { GuidedSearch, type SpaceOfRuns } from './guidedSearch.ts';
import { type Share, type Span, spanFrom } from './spans.ts';
import { failureOfHarm } from './toHarm.ts';

export interface Guide {
  readonly space: SpaceOfRuns;
  /** A guided run ends with the branch that exceeds these. It should cost what another run does. */
  readonly events: number;
  /** The harm that is aimed at. Other violations do not end a branch. */
  readonly find: HarmName | undefined;
  readonly share: Share;
  /** The share holds from this run on. Earlier ones are not guided. */
  readonly first?: number;
  /** What is known without any run. */
  readonly account?: Account;
}

/** Keeps the search of the span that this thread is in. A thread that has not played the earlier runs of a span does so first. */
export class InTurn<Search> {
  private current: { readonly seed: string; readonly search: Search; readonly next: number } | null = null;

  play<Result>(
    runSeed: string,
    { from, to, seed: number = from }: Span,
    begin: (seed: string) => Search,
    playNext: (search: Search, runSeed: string) => Result,
  ): Result {
    const [run, campaign] = [numberIn(runSeed), runSeed.slice(0, runSeed.lastIndexOf('/'))];
    const seed = `${campaign}/${number}`;
    const known = this.current?.seed === seed && this.current.next <= run ? this.current : null;
    const { search, next } = known ?? { search: begin(seed), next: from };
    this.current = null;
    for (let before = next; before < run; before++) playNext(search, `${campaign}/${before}`);
    const result = playNext(search, runSeed);
    if (run + 1 < to) this.current = { seed, search, next: run + 1 };
    return result;
  }
}

export function withGuidedRuns(
  subject: Subject,
  guide: Guide,
): Subject & { readonly spanFrom: (run: number) => Span } {
  const { space, find, share, first = 0 } = guide;
  const searches = new InTurn<GuidedSearch>();
  function spanAt(run: number): Span {
    const span = spanFrom(Math.max(0, run - first), share);
    return { ...span, from: first + span.from, to: first + span.to };
  }
  const playGuided = (runSeed: string, watching?: Watching): Outcome =>
    searches.play(
      runSeed,
      spanAt(numberIn(runSeed)),
      (seed) => new GuidedSearch(space, seed, find === undefined ? [] : [find]),
      (search, seed) => nextRun(search, seed, guide, seed === runSeed ? watching : undefined),
    );
  return {
    ...subject,
    spanFrom: spanAt,
    // The steps of a guided run are only known once it is played.
    draw: (seed) =>
      spanAt(numberIn(seed)).from <= numberIn(seed)
        ? { ...space.plain(seed), guided: seed }
        : subject.draw(seed),
    play: (drawn, watching) =>
      drawn.guided === undefined ? subject.play(drawn, watching) : playGuided(drawn.guided, watching),
  };
}

/** It ends early at a failure. In a search for a harm, only that harm ends it. */
function nextRun(
  search: GuidedSearch,
  seed: string,
  { events, find, account = [] }: Guide,
  watching?: Watching,
): Outcome {
  const before = search.events;
  const counts = new Counts();
  let failed: Failed | null = null;
  let isHarmed = false;
  let last: Branch | null = null;
  while (search.events - before < events && (find === undefined ? failed === null : !isHarmed)) {
    const { from, branch } = search.next();
    counts.add(from, branch);
    watching?.onEnd(branch.run, branch.root.ensemble, () => drawnOf(branch, seed));
    last = branch;
    isHarmed = find !== undefined && harmsIn(branch.run).some(({ name }) => name === find);
    const failure = isHarmed && find !== undefined ? failureOfHarm(branch, find) : branch.failure();
    // A violation before the branch began belongs to an earlier run.
    if (
      failure !== null &&
      (isHarmed || (failed === null && (branch.isOver || failure.event > from.run.world.eventCount)))
    )
      failed = { branch, failure, harm: isHarmed ? find : undefined };
  }
  return {
    ...outcomeOfBranches(counts, failed, seed, account),
    ...(last !== null && last.root.kept > 0 && { branch: drawnOf(last, seed) }),
  };
}

/** The violations of a run that goes on after them: one for each property and kind. The first may be that of a known bug. */
export class Violations {
  private readonly byKind = new Map<string, Omit<Failed, 'harm'>>();

  note(branch: Branch, failure: Failure | null, kind = ''): void {
    const key = `${failure?.property} ${kind}`;
    if (failure !== null && !this.byKind.has(key)) this.byKind.set(key, { branch, failure });
  }

  /** The search has continued these itself. */
  failures(seed: string, account: Account): NonNullable<Outcome['otherFailures']> {
    return [...this.byKind.values()].map(({ branch, failure }) => ({
      failure,
      failed: { ...drawnOf(branch, seed), isNotContinued: true },
      account: [...account, failureEntry(failure)],
    }));
  }
}

interface Failed {
  readonly branch: Branch;
  readonly failure: Failure;
  readonly harm: HarmName | undefined;
}

export const drawnOf = (branch: Branch, branchOf: string): Drawn => ({
  story: branch.story(),
  kept: branch.root.kept,
  branchOf,
});

export function outcomeOfBranches(
  counts: Counts,
  failed: Failed | null,
  seed: string,
  account: Account,
): Outcome {
  const verdicts = [...counts.verdicts.values()];
  const isJudged = verdicts.some(({ mood, exercised }) => mood !== 'sometimes' && exercised > 0);
  return {
    account: [
      ...account,
      ...(isJudged ? [PROPERTIES_JUDGED] : []),
      ...(failed === null ? [] : [failureEntry(failed.failure)]),
    ],
    failure: failed?.failure ?? null,
    ...(failed !== null && { failed: drawnOf(failed.branch, seed) }),
    ...(failed?.harm && { harm: failed.harm }),
    guided: { runs: 1, branches: counts.branches, loops: counts.loops },
    events: counts.events,
    digest: counts.digest.map((word) => (word >>> 0).toString(16).padStart(8, '0')).join(''),
    requests: 0,
    faults: counts.faults,
    verdicts,
    convergence: null,
    isCutShort: false,
  };
}

/** What some branches have added to the runs that they continue. */
export class Counts {
  branches = 0;
  loops = 0;
  events = 0;
  faults = 0;
  /** Of where each branch has ended. */
  digest: readonly [number, number] = [0, 0];
  readonly verdicts = new Map<string, PropertyVerdict>();

  add(from: Point, { run, isCutShort }: Branch): void {
    const { eventCount, rowCount, nowUs } = run.world;
    this.branches++;
    this.loops += Number(isCutShort);
    this.events += eventCount - from.run.world.eventCount;
    this.faults += faultsIn(run) - faultsIn(from.run);
    const [high, low] = this.digest;
    this.digest = [
      Math.imul(high ^ nowUs, 0x01000193) ^ eventCount,
      Math.imul(low ^ rowCount, 0x85ebca6b) ^ high,
    ];
    const before = from.run.verdicts();
    for (const [index, { name, mood, exercised: all }] of run.verdicts().entries()) {
      const more = all - (before[index]?.exercised ?? 0);
      if (more === 0 || HARMS.includes(name)) continue;
      const exercised = more + (this.verdicts.get(name)?.exercised ?? 0);
      // A situation counts a case when it is reached. Violations are the failure of the run.
      this.verdicts.set(name, { name, mood, held: true, exercised, found: null });
    }
  }
}
