/**
 * The search: every state that can follow, level by level, until none is new. What it keeps of a state is its hash and how it was
 * reached. Worlds are kept only of the states that are still to be expanded; where these become too many, the search goes into the depth.
 *
 * Sleep sets (Godefroid 1996) leave out the second of two orders where they lead to the same state. Where servers are interchangeable
 * (`symmetry.ts`) they are not used: a channel of one state may be another channel of an equal one.
 */
import { throws } from '../../sim/data/thrown.ts';
import { assert, AssertionError, type ProcessId } from '../../sim/index.ts';
import type { PendingEvent } from '../../sim/kernel/event.ts';
import { isEager } from './eager.ts';
import { Hashes, nextEvents, type ZabBranch } from './hashes.ts';
import { type Cast, outsideMoves } from './moves.ts';
import { positionsOf, rehashed, type SavedStates, States } from './states.ts';
import { checked, LOOKS_AT_ALL } from './checkedProperties.ts';
import { Words } from './stateHash.ts';
import { Symmetry } from './symmetry.ts';

/** Numbers of moves: an event by its place among those that can come next, the passing of time, and what happens from outside by its place in the list. */
export const TIME_PASSES = 0x7fff;
const OUTSIDE = 0x8000;

/** @returns Its place in the list of what can happen from outside, or null if it is another move. */
export const outsidePlace = (move: number): number | null => (move >= OUTSIDE ? move - OUTSIDE : null);

/** An event that need not be tried here: another order of the same events has been. */
interface Sleeper {
  readonly channel: number;
  /** The processes that it changes, one bit each. */
  readonly processes: number;
  /** Whether a property looked at other servers than the one where it happened. */
  readonly isSeenByAll: boolean;
}

interface Node {
  /** Null after a search was read from a file: then the way there is gone again. */
  readonly world: { readonly branch: ZabBranch; readonly hashes: Hashes } | null;
  readonly budget: number;
  readonly index: number;
  readonly depth: number;
  readonly sleep: readonly Sleeper[];
  /** Channels that are still to be tried; null: all, and what happens from outside. */
  readonly only: readonly number[] | null;
  /** Of the whole search: see `done`. */
  share: number;
}

interface Position {
  readonly branch: ZabBranch;
  readonly budget: number;
}

/** A node while it is expanded. */
interface Expanded extends Pick<Node, 'index' | 'depth'> {
  readonly world: NonNullable<Node['world']>;
}

/** A search as plain data and typed arrays. */
export interface SavedSearch {
  readonly states: SavedStates;
  readonly slept: readonly (readonly number[])[];
  readonly waiting: readonly Omit<Node, 'world'>[];
  readonly transitions: number;
  readonly isByLevel: boolean;
  readonly isSymmetric: boolean;
  /** By name of property. Older versions did not save it. */
  readonly cases?: Readonly<Record<string, number>>;
  /** Older versions did not save it either. */
  readonly depth?: number;
}

export interface Found {
  readonly path: readonly number[];
  readonly depth: number;
  /** A property, or what an assertion of the model says. */
  readonly properties: readonly string[];
}

const NO_SLEEPERS: readonly Sleeper[] = [];
const NONE: readonly number[] = [];

const DONE_MIN = 0.01;

export interface SearchOptions {
  readonly cast: Cast;
  readonly budget: number;
  /** How many states may wait with their worlds before the search goes into the depth; 0: it does from the beginning, which is faster. */
  readonly waitingMax?: number;
  /** How much virtual time may pass. With a limit the time is part of each state. */
  readonly withinUs?: number | null;
  /** Tries every order, also where two lead to the same state, and treats no servers as interchangeable: for tests. */
  readonly isUnreduced?: boolean;
}

export class Search {
  states = new States();
  transitions = 0;
  /** How many cases each property has judged in these transitions, in the order of `checked`. */
  cases: number[] = [];
  /** Of the deepest state that was expanded. */
  depth = 0;
  found: Found | null = null;
  /** Whether states were expanded level by level so far: then what is found is the shortest. */
  isByLevel = true;
  /** Null if no servers are interchangeable. */
  symmetry: Symmetry | null;
  /** A state was reached in which they no longer are. */
  private isSymmetryBroken = false;
  private level: Node[] = [];
  private next: Node[] = [];
  private place = 0;
  /** How much of the search is done, from 0 to 1, if what follows each step of a state is equally much. */
  private done = 0;
  /** Index: state. The channels that were not tried from it. */
  private slept: (readonly number[])[] = [];
  private readonly options: SearchOptions;
  private readonly root: ZabBranch;
  private readonly endUs: number;
  private readonly firstClient: ProcessId;

  constructor(root: ZabBranch, options: SearchOptions) {
    this.options = options;
    this.root = root;
    this.firstClient = Math.max(...options.cast.servers) + 1;
    settle(root, this.firstClient, options.budget);
    this.endUs = root.world.nowUs + (options.withinUs ?? Number.POSITIVE_INFINITY);
    this.symmetry =
      options.isUnreduced === true || Number.isFinite(this.endUs)
        ? null
        : Symmetry.of(root, options.budget, options.cast);
    this.begin();
  }

  private begin(): void {
    const { budget } = this.options;
    const world = { branch: this.root, hashes: new Hashes(this.root, budget) };
    const { a, b } = this.keyOf(this.root, budget, world.hashes);
    const index = this.states.add(a, b, -1, 0);
    this.slept[index] = NONE;
    this.level.push({ world, budget, index, depth: 0, sleep: NO_SLEEPERS, only: null, share: 1 });
  }

  /** @returns The two words under which a state is kept. */
  private keyOf(branch: ZabBranch, budget: number, hashes: Hashes): Pick<Words, 'a' | 'b'> {
    if (!Number.isFinite(this.endUs)) return this.symmetry?.hashOf(branch, budget) ?? hashes;
    const words = new Words();
    words.fold(hashes);
    words.word(branch.world.nowUs);
    words.word(branch.world.nowUs / 4_294_967_296);
    return words;
  }

  /** States that were taken for one may have different futures. */
  private beginWithoutSymmetry(): void {
    const states = new States().save();
    this.resume({ states, slept: [], waiting: [], transitions: 0, isByLevel: true, isSymmetric: false });
    this.isSymmetryBroken = false;
    this.done = 0;
    this.begin();
  }

  /** @returns All that is needed to continue later, in another process. */
  save(): SavedSearch {
    const nodes = [...this.level.slice(this.place), ...this.next];
    const waiting = nodes.map(({ world: _world, ...node }) => node);
    const { slept, transitions, depth, isByLevel } = this;
    return {
      states: this.states.save(),
      slept,
      waiting,
      transitions,
      depth,
      isByLevel,
      isSymmetric: this.symmetry !== null,
      cases: Object.fromEntries(checked.map(({ name }, index) => [name, this.cases[index] ?? 0])),
    };
  }

  /** Continues where a search with the same beginning and bound was saved. */
  resume({
    states,
    slept,
    waiting,
    transitions,
    depth: reached,
    isByLevel,
    isSymmetric,
    cases,
  }: SavedSearch): void {
    if (!isSymmetric) this.symmetry = null;
    this.states = States.from(this.withCurrentHashes(states));
    this.slept = [...slept];
    this.transitions = transitions;
    this.cases = checked.map(({ name }) => cases?.[name] ?? 0);
    this.isByLevel = isByLevel;
    const nodes = waiting.map((node) => ({ ...node, world: null }));
    // Only those of the deepest level are new.
    const deepest = waiting.reduce((most, { depth }) => Math.max(most, depth), 0);
    this.depth = reached ?? Math.max(0, deepest - 1);
    this.level = isByLevel ? nodes.filter(({ depth }) => depth < deepest) : [];
    this.next = isByLevel ? nodes.filter(({ depth }) => depth === deepest) : nodes;
    this.place = 0;
    this.done = 1 - waiting.reduce((sum, { share }) => sum + share, 0);
  }

  /** @returns Whether each saved move is possible here, and leaves as much of the bound as it did. */
  couldHaveSaved({ states, waiting }: SavedSearch): boolean {
    const budgets = new Map(waiting.map(({ index, budget }) => [index, budget]));
    const after = (position: Position, move: number): Position => {
      const events = nextEvents(position.branch).length;
      assert(move === TIME_PASSES ? events === 0 : move < events || move >= OUTSIDE, 'the move is possible');
      return this.after(position, move);
    };
    return !throws(AssertionError, () => {
      for (const { index, position } of positionsOf(states, this.start, after))
        assert((budgets.get(index) ?? position.budget) === position.budget, 'the bound is the same');
    });
  }

  /** Hashes depend on the fields of the model. Those of a search that another version saved are computed again, from its moves. */
  private withCurrentHashes(saved: SavedStates): SavedStates {
    const keyAt = ({ branch, budget }: Position) => this.keyOf(branch, budget, new Hashes(branch, budget));
    return rehashed(saved, this.start, (position, move) => this.after(position, move), keyAt);
  }

  private get start(): Position {
    return { branch: this.root, budget: this.options.budget };
  }

  /** Takes all steps from the beginning to this state again. */
  private worldOf({ index, budget }: Node): Expanded['world'] {
    const { branch } = this.states.pathTo(index).reduce((at, move) => this.after(at, move), this.start);
    return { branch, hashes: new Hashes(branch, budget) };
  }

  private after({ branch, budget }: Position, move: number): Position {
    const next = branch.fork();
    const outside = outsidePlace(move);
    let left = budget;
    if (outside !== null) {
      const chosen = outsideMoves(branch.world.states(), budget, this.options.cast)[outside];
      assert(chosen !== undefined, 'a move that a search made is possible');
      left = chosen.budget;
      next.inject(chosen.fault);
    } else if (move === TIME_PASSES) next.passTime();
    else next.take(nextEvents(branch)[move]?.place ?? 0);
    settle(next, this.firstClient, left);
    return { branch: next, budget: left };
  }

  /** About how many states there will be; null while too little is done to tell. */
  get expected(): number | null {
    return this.done < DONE_MIN ? null : Math.round(this.states.size / Math.min(1, this.done));
  }

  /** How many states are still to be expanded. */
  get waiting(): number {
    return this.level.length - this.place + this.next.length;
  }

  /** Expands one state. @returns False once none is left, or something was found. */
  step(): boolean {
    if (this.found !== null) return false;
    const node = this.takeNode();
    if (node === undefined) return false;
    this.depth = Math.max(this.depth, node.depth);
    const before = this.next.length;
    this.expand(node);
    const { length } = this.next;
    if (length === before) this.done += node.share;
    for (let index = before; index < length; index++)
      (this.next[index] as Node).share = node.share / (length - before);
    if (this.isSymmetryBroken && this.found === null) this.beginWithoutSymmetry();
    return true;
  }

  private takeNode(): Node | undefined {
    const { waitingMax = 50_000 } = this.options;
    if (this.isByLevel && this.waiting > waitingMax) {
      this.isByLevel = false;
      this.next = [...this.level.slice(this.place), ...this.next];
      this.level = [];
      this.place = 0;
    }
    if (!this.isByLevel) return this.next.pop();
    if (this.place === this.level.length) {
      this.level = this.next;
      this.next = [];
      this.place = 0;
    }
    const node = this.level[this.place];
    // The world is let go once it is expanded.
    this.level[this.place++] = undefined as unknown as Node;
    if (node === undefined) this.place = this.level.length;
    return node;
  }

  private expand(node: Node): void {
    const { budget, only } = node;
    const world = node.world ?? this.worldOf(node);
    const expanded = { index: node.index, depth: node.depth, world };
    const { branch } = world;
    const events = nextEvents(branch, this.symmetry === null ? world.hashes.nameOf : undefined);
    const usesSleep = this.options.isUnreduced !== true && this.symmetry === null;
    const tried: Sleeper[] = [...node.sleep];
    for (const [move, { place, channel }] of events.entries()) {
      if (only !== null && !only.includes(channel)) continue;
      if (node.sleep.some((sleeper) => sleeper.channel === channel)) continue;
      const child = branch.fork();
      child.take(place);
      settle(child, this.firstClient, budget);
      const step = footprint(channel, branch, child);
      this.visit(expanded, child, budget, move, usesSleep ? awakeAfter(tried, step) : NO_SLEEPERS);
      tried.push(step);
    }
    if (only !== null) return;
    if (events.length === 0) {
      const child = branch.fork();
      if (child.passTime() !== null && child.world.nowUs <= this.endUs) {
        settle(child, this.firstClient, budget);
        this.visit(expanded, child, budget, TIME_PASSES, NO_SLEEPERS);
      }
    }
    const moves = outsideMoves(branch.world.states(), budget, this.options.cast);
    for (const [index, { fault, budget: left }] of moves.entries()) {
      const child = branch.fork();
      child.inject(fault);
      settle(child, this.firstClient, left);
      this.visit(expanded, child, left, OUTSIDE + index, NO_SLEEPERS);
    }
  }

  private visit(
    parent: Expanded,
    branch: ZabBranch,
    budget: number,
    move: number,
    sleep: readonly Sleeper[],
  ): void {
    this.transitions++;
    branch.monitors.addCasesSince(parent.world.branch.monitors, this.cases);
    const depth = parent.depth + 1;
    if (branch.monitors.breachCount > 0) {
      const path = [...this.states.pathTo(parent.index), move];
      const properties = branch.monitors
        .verdicts()
        .filter(({ held }) => !held)
        .map(({ name }) => name);
      this.found ??= { path, depth, properties };
      return;
    }
    const { symmetry } = this;
    if (symmetry?.holdsIn(branch) === false) {
      this.isSymmetryBroken = true;
      return;
    }
    const hashes = symmetry === null ? new Hashes(branch, budget, parent.world.hashes) : parent.world.hashes;
    const { a, b } = this.keyOf(branch, budget, hashes);
    const known = this.states.find(a, b);
    const channels = sleep.length === 0 ? NONE : sleep.map(({ channel }) => channel);
    let only: readonly number[] | null = null;
    let index = known;
    if (known < 0) {
      index = this.states.add(a, b, parent.index, move);
      this.slept[index] = channels;
    } else {
      const before = this.slept[known] as readonly number[];
      if (before.length === 0) return;
      only = before.filter((channel) => !channels.includes(channel));
      if (only.length === 0) return;
      this.slept[known] = before.filter((channel) => channels.includes(channel));
    }
    this.next.push({ world: { branch, hashes }, budget, index, depth, sleep, only, share: 0 });
  }
}

/** Lets happen at once what every order has in common. */
function settle(branch: ZabBranch, firstClient: ProcessId, budget: number): void {
  const fits = (event: PendingEvent): boolean => isEager(event, firstClient, budget);
  for (let place = branch.firstEnabled(fits); place >= 0; place = branch.firstEnabled(fits))
    branch.take(place);
}

/** What a step has changed: two steps that change nothing in common lead to the same state in both orders. */
function footprint(channel: number, before: ZabBranch, after: ZabBranch): Sleeper {
  let processes = 0;
  for (let id = 0; id < after.kernel.processes.length; id++)
    if (after.kernel.processes[id] !== before.kernel.processes[id]) processes |= 1 << id;
  const isSeenByAll = after.monitors.knownAt(LOOKS_AT_ALL) !== before.monitors.knownAt(LOOKS_AT_ALL);
  return { channel, processes, isSeenByAll };
}

function awakeAfter(tried: readonly Sleeper[], step: Sleeper): readonly Sleeper[] {
  if (step.isSeenByAll || tried.length === 0) return NO_SLEEPERS;
  const asleep = tried.filter(
    ({ processes, isSeenByAll }) => (processes & step.processes) === 0 && !isSeenByAll,
  );
  return asleep.length === 0 ? NO_SLEEPERS : asleep;
}
