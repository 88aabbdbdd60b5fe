/** Searches a user's story for harms with one fault, then with two, and so on (docs/design/search.md). */
import { harmsIn } from '../../scenarios/run/harm/monitors.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { ProcessId, SeenObservation } from '../../sim/index.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { addedVerbs, diskVerbs, drawAddedAt, endingIn } from '../added/faults.ts';
import type { Frame } from '../added/frame.ts';
import type { Aim } from '../guarantees/order.ts';
import { noteworthyIn } from '../guided/abstractStates.ts';
import { Branch, type Point } from '../guided/branch.ts';
import { MODE } from '../guided/standing.ts';
import { storySpace } from '../guided/storySpace.ts';
import type { Level } from '../subject.ts';
import { hasTwoQuorums, type Look, lookAt, orphanDepths, rolesIn } from './likeness.ts';
import { type NextFault, nextFaults } from './nextFaults.ts';
import type { Failure } from '../../scenarios/run/failure.ts';
import {
  isPastHelp,
  lastingMsFor,
  outageAtEnd,
  restUsOf,
  ROOTS,
  SECOND_US,
  writeAtLeaders,
} from './tries.ts';

/** How a state was reached. */
interface Path {
  readonly faults: readonly (NextFault & { readonly untilUs: number })[];
  /** One of them came while the servers were busy. All others must come at rest. */
  readonly hasRace: boolean;
  /** How far the last state was from a sound one. A fault that adds to this is followed first. */
  readonly danger: number;
}

interface State extends Path {
  readonly point: Point;
  readonly look: Look;
  readonly isRace: boolean;
  readonly rank: number;
  /** The same for states that the same kinds of faults have led to. */
  readonly shape: string;
}

export const LEVELS_MAX = 4;
/** The search from orphans has fewer events to share. */
const ORPHAN_LEVELS = 3;
export const EVENTS_OF_RUN = 10_000;
/** Of one level. Bounds the memory. */
const STATES_MAX = 300;
/** For each server, between two rests. With more, the servers are in a loop. */
const STRETCH_EVENTS = 300;
/** What a try costs besides its events. */
const TRY_EVENTS = 20;

/** The last part of each level, in which faults of disks are tried. */
const SHARE_OF_DISKS = 0.2;

interface Try {
  readonly state: State;
  readonly fault: NextFault;
  readonly rank: number;
  /** The same for the same verb in states of the same shape. */
  readonly kind: number;
  /** This fault or an earlier one hits a disk. */
  readonly isOfDisk: boolean;
}

const hitsDisk = ({ verb }: NextFault): boolean => diskVerbs.includes(verb);

const disksLast = (tries: readonly Try[]): Try[] =>
  tries.filter(({ isOfDisk }) => !isOfDisk).concat(tries.filter(({ isOfDisk }) => isOfDisk));

/** A stable sort, which calls `rankOf` once for each item, in order. Tuned: 40,000 tries have only a few thousand ranks. */
function byRank<Item>(items: readonly Item[], rankOf: (item: Item) => number): Item[] {
  const groups = Map.groupBy(items, rankOf);
  const sorted: Item[] = [];
  for (const rank of Float64Array.from(groups.keys()).sort())
    for (const item of groups.get(rank) ?? []) sorted.push(item);
  return sorted;
}

/** @returns The items by their ranks. An item falls back by one rank each time that the number of better ones of its kind doubles. */
function inTurns<Item extends { readonly rank: number }>(
  items: readonly Item[],
  kindOf: (item: Item) => string | number,
): Item[] {
  const counts = new Map<string | number, number>();
  return byRank(
    byRank(items, ({ rank }) => rank),
    (item) => {
      const kind = kindOf(item);
      const better = counts.get(kind) ?? 0;
      counts.set(kind, better + 1);
      return item.rank + 32 - Math.clz32(better);
    },
  );
}

/** The same seed gives the same branches, in the same order. */
export class LevelSearch {
  events = 0;
  private readonly frame: Frame;
  private readonly aim: Aim;
  private readonly eventsMax: number;
  private readonly choices: RandomChoices;
  private readonly restUs: number;
  private readonly roles: ReadonlyMap<ProcessId, number>;
  /** Each state, with the number of the branch that has reached it first. */
  private readonly seen = new Map<string, number>();
  private branches = 0;
  private roots = 0;
  private level = 0;
  private lastEvent = 0;
  private disksFromEvent = Infinity;
  /** For the next level. */
  private states: State[] = [];
  /** Of this level, the next one last. */
  private tries: Try[] = [];

  /** @param eventsMax - The levels share these. */
  constructor(frame: Frame, seed: string, aim: Aim, eventsMax: number) {
    this.frame = frame;
    this.aim = aim;
    this.eventsMax = eventsMax;
    this.choices = new RandomChoices(seed, 'levels');
    this.restUs = restUsOf(frame);
    this.roles = rolesIn(frame);
  }

  /** Plays one more branch. @returns Null after the last level. */
  next(): {
    readonly from: Point;
    readonly branch: Branch;
    readonly level?: Omit<Level, 'harmed'>;
    readonly outage?: Failure | null;
  } | null {
    if (this.roots++ < ROOTS && this.events < 2 * EVENTS_OF_RUN) {
      const from = storySpace(this.frame, true).begin(String(this.choices.below(1_000_000)), this.choices);
      const branch = this.play(from, { faults: [], hasRace: false, danger: Infinity }, null);
      return { from, branch, outage: this.outageOf(branch) };
    }
    const planned = this.tries.length === 0 || this.events >= this.lastEvent ? this.beginLevel() : 0;
    if (this.events >= this.disksFromEvent) {
      this.tries = disksLast(this.tries);
      this.disksFromEvent = Infinity;
    }
    const { state, fault } = this.tries.pop() ?? {};
    if (state === undefined || fault === undefined) return null;
    const branch = this.play(state.point, state, fault);
    // The story may forbid a fault at that time.
    const tried = Number(branch.depth > state.point.depth);
    return {
      from: state.point,
      branch,
      outage: this.outageOf(branch),
      level: { faults: this.level, tried, planned },
    };
  }

  private outageOf(branch: Branch): Failure | null {
    const { outage, events } = outageAtEnd(branch, this.frame);
    this.events += events;
    return outage;
  }

  private get levels(): number {
    return this.aim === 'different-data' ? ORPHAN_LEVELS : LEVELS_MAX;
  }

  private get levelsLeft(): number {
    return Math.min(this.frame.maxFaults ?? Infinity, this.levels) - this.level;
  }

  /** Each level gets an equal share of the runs, and the last one all that are left. @returns How many tries it has. */
  private beginLevel(): number {
    const { levelsLeft } = this;
    this.lastEvent = levelsLeft > 1 ? ((this.level + 1) * this.eventsMax) / this.levels : Infinity;
    this.tries = disksLast(inTurns(this.triesFrom(this.bestStates()), ({ kind }) => kind)).reverse();
    const endEvent = Math.min(this.lastEvent, this.eventsMax);
    this.disksFromEvent = this.events + (1 - SHARE_OF_DISKS) * (endEvent - this.events);
    this.states = [];
    if (this.tries.length > 0) this.level++;
    return this.tries.length;
  }

  private triesFrom(states: readonly State[]): Try[] {
    const { frame, choices } = this;
    const { verbs = addedVerbs } = frame;
    const tries: Try[] = [];
    for (const state of states) {
      const { look, faults: earlier, isRace, shape } = state;
      const firstKind = verbs.length * states.findIndex((other) => other.shape === shape);
      const isAfterDisk = earlier.some(hitsDisk);
      for (const fault of nextFaults(frame, look, { earlier, isRace }, choices))
        tries.push({
          state,
          fault,
          rank: state.rank + fault.rank + choices.below(100) / 100,
          kind: firstKind + verbs.indexOf(fault.verb),
          isOfDisk: isAfterDisk || hitsDisk(fault),
        });
    }
    return tries;
  }

  private bestStates(): State[] {
    return inTurns(this.states, ({ shape }) => shape).slice(0, STATES_MAX);
  }

  private play(from: Point, before: Path, fault: NextFault | null): Branch {
    let path: Path | null = null;
    this.branches++;
    const branch = new Branch(from, {
      isEnd: isPastHelp,
      noteworthy: (seen, on) => {
        if (path !== null && this.mayRace(path) && this.isRace(seen)) this.reach(on, path, 'race');
        return null;
      },
    });
    if (fault !== null) branch.add((at) => this.stepsOf(fault, branch, at));
    if (fault === null || branch.depth > from.depth) {
      const isLasting = fault?.verb !== 'restart';
      const ownUs = branch.run.world.nowUs + Number(isLasting) * (fault?.rests ?? 0) * this.restUs;
      const untilUs = fault?.action === undefined ? branch.overUs : ownUs;
      path = { ...before, faults: fault ? [...before.faults, { ...fault, untilUs }] : [] };
      if (fault?.rests === 0) writeAtLeaders(branch, 1);
      this.follow(branch, path);
    }
    this.events += branch.run.world.eventCount - from.run.world.eventCount + TRY_EVENTS;
    return branch;
  }

  /** A crash leaves an orphan as soon as one server has written it, synced or not. */
  private isRace(seen: readonly SeenObservation[]): boolean {
    if (noteworthyIn(seen, this.frame.ids)) return true;
    return this.aim === 'different-data' && seen.some(({ kind }) => kind === 'appended');
  }

  /** It takes a race to leave an orphan, and few states have one. So that search can afford more races. */
  private mayRace({ hasRace }: Path): boolean {
    return this.levelsLeft > 0 && (!hasRace || this.aim === 'different-data');
  }

  private stepsOf(
    { verb, servers, action, rests }: NextFault,
    on: Branch,
    at: string,
  ): readonly AuthoredStep[] {
    const atMs = Math.ceil((on.run.world.nowUs + 1) / 1_000);
    const lastingMs = lastingMsFor(rests, this.restUs);
    const given = { atMs, aim: servers[0] ?? null, number: on.depth };
    if (action !== undefined)
      return endingIn(this.frame, action, atMs, lastingMs).map((one) => ({ at, ...one }));
    const [first, ...ends] = drawAddedAt({ ...this.frame, verbs: [verb] }, given, this.choices);
    return first === undefined ? [] : [{ ...first, at }, ...ends];
  }

  /** Plays until the servers are at rest. If that state is new, it goes on to the end of the story and its faults. */
  private follow(branch: Branch, path: Path): void {
    const endUs = Math.max(this.frame.endMs * 1_000, branch.overUs + this.restUs);
    const hasWaits = this.frame.story.steps.some((step) => 'waitFor' in step);
    // After a write in a later epoch, the holder of an orphan gets a snapshot, and has no log to repair.
    const needsData =
      this.aim === 'lost-write' || (this.aim === 'different-data' && path.faults.length === 0);
    for (let isFirst = path.faults.length > 0; this.rest(branch, this.restUs); isFirst = false) {
      const state = this.reach(branch, path, 'rest');
      const areOver = path.faults.length > 0 && branch.overUs < branch.run.world.nowUs;
      if (state === 'known' && (isFirst || areOver)) return;
      // Two leaders of different epochs are a split brain only if both can commit.
      if (state === 'new' && writeAtLeaders(branch, needsData ? 1 : 2) && this.rest(branch, SECOND_US))
        this.reach(branch, path, 'rest');
      const isHeldUp = hasWaits && branch.run.isStepDue(Infinity);
      if (branch.run.world.nowUs >= endUs && !isHeldUp) break;
    }
    branch.play({ quietUs: 0, awaitsOwed: true });
  }

  /** Plays up to a whole second, at most up to shortly before the next step. @returns False after a harm or in a loop. */
  private rest(branch: Branch, us: number): boolean {
    const { ids, stepsMs, events } = this.frame;
    const { world } = branch.run;
    const stepUs = 1_000 * (stepsMs.find((ms) => ms * 1_000 > world.nowUs + 3.5 * SECOND_US) ?? Infinity);
    const untilUs =
      Math.ceil(Math.min(world.nowUs + us - 1, stepUs - 2 * SECOND_US) / SECOND_US) * SECOND_US - 1;
    branch.playUntil(untilUs, STRETCH_EVENTS * ids.length + events);
    return !branch.isOver && world.nowUs >= untilUs;
  }

  /** Keeps the state for the next level. @returns `known` if another branch has reached one that looks alike. */
  private reach(branch: Branch, { faults, hasRace, danger: before }: Path, kind: 'race' | 'rest') {
    const { world, breachCount } = branch.run;
    const inForce = faults.filter(({ untilUs }) => untilUs > world.nowUs);
    const look = lookAt(branch, (id) =>
      inForce.reduce(
        (mark, { verb, servers }) => `${mark},${servers.includes(id) ? verb : ''}`,
        String(this.roles.get(id)),
      ),
    );
    const stepsDone = this.frame.stepsMs.filter((ms) => ms * 1_000 <= world.nowUs).length;
    // A fault matters more at the server that wins the next election.
    const next = Math.max(...look.all.map(({ id, mode }) => (mode === MODE.serving ? id : 0)));
    const hitsNext = faults.some(({ servers }) => servers.length === 1 && servers[0] === next);
    const orphans = this.aim === 'different-data' ? orphanDepths(branch, look) : null;
    const orphan = orphans && Math.max(...orphans);
    const key = [
      kind,
      orphans,
      stepsDone,
      breachCount,
      hitsNext,
      look.gap > 0 && faults.map(({ verb }) => verb),
      ...look.marks.toSorted(),
    ].join(';');
    if (this.seen.has(key)) return this.seen.get(key) === this.branches ? 'again' : 'known';
    this.seen.set(key, this.branches);
    if (this.levelsLeft <= 0 || harmsIn(branch.run).some(({ name }) => name === this.aim)) return 'new';
    if (orphan === 0) return 'new';
    const isRace = kind === 'race';
    // An operator asks about an ensemble that runs, so its first election comes last.
    const isStarting = faults.length === 0 && look.all.every(({ mode }) => mode !== MODE.leading);
    const danger =
      2 * look.disagreement +
      3 * (orphan ?? 0) +
      // A later step of the story may take away the copies that are left.
      3 *
        Number(
          this.aim === 'lost-write' && !isRace && look.isOneBehind && stepsDone < this.frame.stepsMs.length,
        ) +
      3 * Number(inForce.some(({ verb, servers }) => verb === 'partition' && hasTwoQuorums(look, servers))) +
      (this.aim === 'split-brain' ? 0.5 : 2) * (Number(breachCount > 0) + (isRace ? 0 : look.gap));
    const late =
      isRace && orphan === null ? 2 + 3 * faults.length + 3 * Number(isStarting && stepsDone < 2) : 0;
    const wide = faults.filter(({ servers }) => 2 * servers.length > look.all.length).length;
    const rank = late + wide - danger - 2 * Number(danger > before) - Number(hitsNext && danger > 0);
    const shape = [
      kind,
      hasRace,
      breachCount,
      faults.length === 0 && stepsDone,
      ...faults.map(({ verb }) => verb),
    ].join();
    this.states.push({
      point: branch.point(),
      look,
      faults,
      hasRace: hasRace || isRace,
      isRace,
      danger,
      rank,
      shape,
    });
    if (this.states.length > 2 * STATES_MAX) this.states = this.bestStates();
    return 'new';
  }
}
