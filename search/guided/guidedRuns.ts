/** Makes a share of the runs of a subject guided: such a run is the next branches of a search with feedback. */
import type { PropertyVerdict } from '../../sim/index.ts';
import { type Account, together } from '../../scenarios/run/account/account.ts';
import { failureEntry, PROPERTIES_JUDGED } from '../../scenarios/run/account/accountOf.ts';
import type { Failure } from '../../scenarios/run/failure.ts';
import { faultsIn } from '../../scenarios/run/faultCount.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import { harmsIn } from '../../scenarios/run/harm/monitors.ts';
import {
  type Drawn,
  type Level,
  mapped,
  numberIn,
  type Outcome,
  type Subject,
  type Watching,
} from '../subject.ts';
import { type Branch, HARMS, type Point } from './branch.ts';
import { GuidedSearch, type SpaceOfRuns } from './guidedSearch.ts';
import { LEVEL_RUNS, type Share, spanFrom } from './spans.ts';
import { failureOfHarm } from './toHarm.ts';
import { EVENTS_OF_RUN, LEVELS_MAX, LevelSearch, SHARE_OF_DISKS } from '../fewest/levelSearch.ts';
import type { Frame } from '../added/frame.ts';
import { drawWithin } from '../faultLimits.ts';
import { addedVerbs, diskVerbs } from '../added/faults.ts';

export interface Guide {
  readonly space: SpaceOfRuns;
  /** A guided run ends with the branch that exceeds these. It should cost what another run does. */
  readonly events: number;
  /** The harm that is aimed at. Other violations do not end a branch. */
  readonly find: HarmName | undefined;
  readonly share: Share;
  /** Of a user's story. Its search for a harm begins with the fewest faults. */
  readonly frame?: Frame;
  /** A random run is played beside each run of the levels, also in a search for a split brain. */
  readonly drawsOverlaps?: boolean;
  /** What is known without any run. */
  readonly account?: Account;
}

/** The guided search goes on when the levels are done. */
interface Searches {
  readonly levels: LevelSearch | null;
  readonly guided: GuidedSearch;
}

export function withGuidedRuns(subject: Subject, guide: Guide): Subject {
  const { space, find, share, frame, drawsOverlaps = false } = guide;
  /** The search that this thread is in, and its next run. */
  let current: { readonly seed: string; readonly search: Searches; next: number } | null = null;
  function playGuided(runSeed: string, watching?: Watching): Outcome {
    const run = numberIn(runSeed);
    const { from, to, seed: number = from } = spanFrom(run, share);
    const campaign = runSeed.slice(0, runSeed.lastIndexOf('/'));
    const seed = `${campaign}/${number}`;
    const known = current?.seed === seed && current.next <= run ? current : null;
    const { search, next } = known ?? {
      search: {
        levels: frame && find && from === 0 ? new LevelSearch(frame, seed, find) : null,
        guided: new GuidedSearch(space, seed, find === undefined ? [] : [find]),
      },
      next: from,
    };
    current = null;
    for (let before = next; before < run; before++) nextRun(search, `${campaign}/${before}`, guide);
    const outcome = nextRun(search, runSeed, guide, watching);
    if (run + 1 < to) current = { seed, search, next: run + 1 };
    return outcome;
  }

  /** @returns The number of faults of the random story of a run; null if it has none. Such stories hardly ever reach a split brain. */
  const faultsAt = (run: number): number | null =>
    frame && find && find !== 'split-brain' && run < LEVEL_RUNS
      ? Math.min(frame.maxFaults ?? LEVELS_MAX, 1 + Math.floor((run * LEVELS_MAX) / LEVEL_RUNS))
      : null;

  const hasOverlapRun = (run: number): boolean => drawsOverlaps && run < LEVEL_RUNS;

  /** @returns In the first part of each level, the verbs that leave the disks alone. */
  function verbsAt(run: number): readonly string[] | undefined {
    const isEarly = ((run * LEVELS_MAX) / LEVEL_RUNS) % 1 < 1 - SHARE_OF_DISKS;
    const verbs = (frame?.verbs ?? addedVerbs).filter((verb) => !diskVerbs.includes(verb));
    return isEarly && verbs.length > 0 ? verbs : undefined;
  }

  /** Adds a random run with as many faults. Unlike the tries of a level, it has a workload, and checks recovery and expectations. */
  function withIndependent({ guided: seed = '', ...drawn }: Drawn, watching?: Watching) {
    const [ofLevel, faults] = [playGuided(seed, watching), faultsAt(numberIn(seed))];
    if ((faults === null && !hasOverlapRun(numberIn(seed))) || ofLevel.harm !== undefined) return ofLevel;
    return mapped(
      subject.play({ ...drawn, isNotContinued: true }, watching),
      ({ failed = drawn, ...own }): Outcome => {
        const first = own.failure === null && ofLevel.failure !== null ? ofLevel : { ...own, failed };
        return {
          ...first,
          account: together(own.account, ofLevel.account),
          levels: [
            ...(ofLevel.levels ?? []),
            ...(faults === null
              ? []
              : [{ faults, tried: 1, planned: 1, harmed: Number(own.harm !== undefined) }]),
          ],
          events: own.events + ofLevel.events,
          faults: own.faults + ofLevel.faults,
        };
      },
    );
  }
  return {
    ...subject,
    spanFrom: (run) => spanFrom(run, share),
    draw(seed) {
      const run = numberIn(seed);
      const maxFaults = faultsAt(run);
      if (maxFaults !== null)
        return {
          ...drawWithin({ maxFaults, verbs: verbsAt(run) }, seed, (one) => subject.draw(one)),
          guided: seed,
        };
      if (hasOverlapRun(run)) return { ...subject.draw(seed), guided: seed };
      // The steps of a guided run are only known once it is played.
      return spanFrom(run, share).from <= run ? { ...space.plain(seed), guided: seed } : subject.draw(seed);
    },
    play: (drawn, watching) =>
      drawn.guided === undefined ? subject.play(drawn, watching) : withIndependent(drawn, watching),
  };
}

/** It ends early at a failure. In a search for a harm, only that harm ends it. */
function nextRun(
  { levels, guided }: Searches,
  seed: string,
  { events, find, account = [] }: Guide,
  watching?: Watching,
): Outcome {
  const before = guided.events;
  const lastOfLevels = EVENTS_OF_RUN * (numberIn(seed) + 1);
  const hasEvents = (): boolean =>
    guided.events - before < events && (last === null || (levels?.events ?? 0) < lastOfLevels);
  const tried: Level[] = [];
  const counts = new Counts();
  let failed: Failed | null = null;
  let isHarmed = false;
  let last: Branch | null = null;
  while (hasEvents() && (find === undefined ? failed === null : !isHarmed)) {
    const ofLevel = levels?.next();
    const { from, branch } = ofLevel ?? guided.next();
    if (ofLevel?.level) tried.push(ofLevel.level);
    counts.add(from, branch);
    watching?.onEnd(branch.run, branch.root.ensemble, () => drawnOf(branch, seed));
    last = branch;
    isHarmed = find !== undefined && harmsIn(branch.run).some(({ name }) => name === find);
    let failure = isHarmed && find !== undefined ? failureOfHarm(branch, find) : branch.failure();
    if (ofLevel?.outage) [isHarmed, failure] = [true, ofLevel.outage];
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
    ...(tried.length > 0 && { levels: tried }),
  };
}

export interface Failed {
  readonly branch: Branch;
  readonly failure: Failure;
  readonly harm: HarmName | undefined;
}

const drawnOf = (branch: Branch, branchOf: string): Drawn => ({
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
