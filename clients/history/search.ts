/**
 * Looks for an order in which the operations on one key explain every result. This is the search of Wing and Gong with the memory of Lowe: go
 * forward with any operation that may come next, go back when none fits, and never explore the same place twice.
 *
 * A place is the set of operations already in order, and the state. Lowe keeps the set as one bit per operation. Here the operations are in
 * chains, in each of which the order is known, so that the set is one position per chain: as long as the number of clients, not of operations.
 *
 * Source: J. Wing and C. Gong, "Testing and Verifying Concurrent Objects" (1993); G. Lowe, "Testing for Linearizability" (2017).
 */
import { changes, type Operation } from './operation.ts';
import { Foresight, replaces } from './foresight.ts';
import { Visited } from './visited.ts';
import { IMPOSSIBLE, ZnodeStates } from './znodeStates.ts';

/**
 * `linearizable`: each operation takes effect between its request and its reply. `ordered`: so do writes, and a read may show older data, but each
 * session keeps its order.
 */
export type Demand = 'linearizable' | 'ordered';

export type SearchAnswer = 'holds' | 'broken' | 'unknown';

/** Places kept; then the search gives up. Each takes four bytes per chain. */
export const PLACES_MAX = 1_000_000;
const INTEGERS_MAX = 50_000_000;

interface Branch {
  /** How many operations were in order. */
  readonly depth: number;
  /** Chains whose next operation fits, the most likely one first. */
  readonly chains: readonly number[];
  next: number;
}

/** @param isKnownAtFirst - Whether the key certainly has no value before the first operation. */
export function search(
  operations: readonly Operation[],
  demand: Demand,
  isKnownAtFirst: boolean,
  placesMax: number = PLACES_MAX,
): SearchAnswer {
  return new Search(operations, demand, isKnownAtFirst).run(placesMax);
}

class Search {
  private readonly operations: readonly Operation[];
  private readonly states: ZnodeStates;
  private readonly chains: readonly Int32Array[];
  /** Reads, where they may be old. */
  private readonly isTimeless: readonly number[];
  private readonly isObserver: readonly number[];
  private readonly positions: Int32Array;
  private readonly foresight: Foresight;
  /** The order so far: the chain of each operation, and the state before it. */
  private readonly taken: Int32Array;
  private readonly before: Int32Array;
  /** Of the answered writes that have one, ascending, and how many of these writes are in order. */
  private readonly zxids: readonly number[];
  private committed = 0;
  private depth = 0;
  private state: number;
  /** Operations with a reply that are not in order yet. */
  private left: number;

  constructor(operations: readonly Operation[], demand: Demand, isKnownAtFirst: boolean) {
    this.operations = operations;
    this.states = new ZnodeStates(operations, isKnownAtFirst);
    this.chains = demand === 'ordered' ? bySession(operations) : byTime(operations);
    this.isObserver = operations.map((operation) => (changes(operation) ? 0 : 1));
    // A failed write is a transaction like any other.
    this.isTimeless = operations.map((operation) =>
      demand === 'ordered' && !changes(operation) && operation.outcome !== 'failed' ? 1 : 0,
    );
    this.positions = new Int32Array(this.chains.length);
    this.foresight = new Foresight(operations, isKnownAtFirst);
    this.taken = new Int32Array(operations.length);
    this.before = new Int32Array(operations.length);
    this.zxids = operations
      .filter(isCommitted)
      .map(({ zxid }) => zxid)
      .sort((a, b) => a - b);
    this.state = this.states.first;
    this.left = operations.reduce((sum, { to }) => (to === Infinity ? sum : sum + 1), 0);
  }

  run(placesMax: number): SearchAnswer {
    const branches: Branch[] = [];
    // Most searches never have a choice.
    let visited: Visited | undefined;
    for (;;) {
      this.takeObservers();
      if (this.left === 0) return 'holds';
      const chains = this.fitting();
      if (chains.length > 1) {
        visited ??= new Visited(this.chains.length + 1);
        if (visited.size >= placesMax || visited.size * this.chains.length > INTEGERS_MAX) return 'unknown';
        if (visited.add(this.positions, this.state)) branches.push({ depth: this.depth, chains, next: 0 });
        if (!this.goOn(branches)) return 'broken';
      } else if (chains[0] !== undefined) this.take(chains[0]);
      else if (!this.goOn(branches)) return 'broken';
    }
  }

  /** Takes the next way from the last branch that has one. @returns False if no branch has. */
  private goOn(branches: Branch[]): boolean {
    for (let branch = branches.at(-1); branch !== undefined; branch = branches.at(-1)) {
      while (this.depth > branch.depth) this.giveBack();
      const chain = branch.chains[branch.next++];
      if (chain !== undefined) {
        this.take(chain);
        return true;
      }
      branches.pop();
    }
    return false;
  }

  /** An observer that fits now can always come now: it changes nothing, so the rest of any order that has it later stays valid. */
  private takeObservers(): void {
    for (let isMore = true; isMore;) {
      isMore = false;
      const firstReply = this.firstReply();
      for (let chain = 0; chain < this.chains.length; chain++)
        for (let index = this.head(chain); index >= 0; index = this.head(chain)) {
          if (this.isObserver[index] === 0 || !this.mayCome(index, firstReply)) break;
          if (this.states.step(this.state, index) !== this.state) break;
          this.take(chain);
          isMore = true;
        }
    }
  }

  private fitting(): readonly number[] {
    const firstReply = this.firstReply();
    const next = this.foresight.next();
    const chains: number[] = [];
    for (let chain = 0; chain < this.chains.length; chain++) {
      const index = this.head(chain);
      if (index < 0 || !this.mayCome(index, firstReply)) continue;
      // A read of the present value must come before another value does.
      if (next >= 0 && replaces(this.operations[index])) continue;
      const state = this.states.step(this.state, index);
      if (state !== IMPOSSIBLE && (next < 0 || this.states.leadsTo(state, next))) chains.push(chain);
    }
    const useful = chains.filter((chain, at) => !this.isUseless(chain, chains.slice(0, at), firstReply));
    return useful.length < 2 ? useful : useful.toSorted((a, b) => this.likelihood(a) - this.likelihood(b));
  }

  /**
   * A write without a reply need not have happened. It helps only if its value is seen at once: another write would hide it. And of two equal
   * ones, one is enough.
   */
  private isUseless(chain: number, others: readonly number[], firstReply: number): boolean {
    const lost = this.operations[this.head(chain)] as Operation;
    if (lost.to !== Infinity) return false;
    if (others.some((other) => isEqual(lost, this.operations[this.head(other)] as Operation))) return true;
    if (this.states.hasVersions || !replaces(lost)) return false;
    const state = this.states.step(this.state, this.head(chain));
    return !this.positions.some((_, other) => {
      const index = this.head(other);
      if (other === chain || index < 0 || !this.mayCome(index, firstReply)) return false;
      return this.operations[index]?.effect !== 'write' && this.states.step(state, index) !== IMPOSSIBLE;
    });
  }

  /** What was committed first probably comes first, otherwise what was answered first; what was never answered comes last. */
  private likelihood(chain: number): number {
    const { zxid, to } = this.operations[this.head(chain)] as Operation;
    return zxid > 0 ? zxid - Number.MAX_SAFE_INTEGER : Math.min(to, Number.MAX_SAFE_INTEGER);
  }

  /** No operation comes after one that began when it was over, or before a write that its zxid includes. */
  private mayCome(index: number, firstReply: number): boolean {
    const { from, to, zxid, multi } = this.operations[index] as Operation;
    if (this.isTimeless[index] === 0 && from > firstReply) return false;
    if (this.committed === this.zxids.length || to === Infinity) return true;
    const next = this.zxids[this.committed] as number;
    return zxid < next || (zxid === next && (this.isObserver[index] === 0 || multi > 0));
  }

  private firstReply(): number {
    let first = Infinity;
    for (let chain = 0; chain < this.chains.length; chain++) {
      const index = this.head(chain);
      if (index >= 0) first = Math.min(first, (this.operations[index] as Operation).to);
    }
    return first;
  }

  /** @returns The next operation of a chain; −1 after the last one. */
  private head(chain: number): number {
    return (this.chains[chain] as Int32Array)[this.positions[chain] as number] ?? -1;
  }

  private take(chain: number): void {
    const index = this.head(chain);
    this.taken[this.depth] = chain;
    this.before[this.depth] = this.state;
    this.depth++;
    this.state = this.states.step(this.state, index);
    this.positions[chain] = (this.positions[chain] as number) + 1;
    this.foresight.take(index);
    if ((this.operations[index] as Operation).to !== Infinity) this.left--;
    if (isCommitted(this.operations[index] as Operation)) this.committed++;
  }

  private giveBack(): void {
    this.depth--;
    const chain = this.taken[this.depth] as number;
    this.positions[chain] = (this.positions[chain] as number) - 1;
    this.state = this.before[this.depth] as number;
    const index = this.head(chain);
    this.foresight.giveBack(index);
    if ((this.operations[index] as Operation).to !== Infinity) this.left++;
    if (isCommitted(this.operations[index] as Operation)) this.committed--;
  }
}

const isCommitted = (operation: Operation): boolean =>
  operation.zxid > 0 && operation.to !== Infinity && changes(operation);

const isEqual = (a: Operation, b: Operation): boolean =>
  a.to === b.to &&
  a.effect === b.effect &&
  a.value === b.value &&
  a.expected === b.expected &&
  a.ifVersion === b.ifVersion &&
  (a.isEphemeral === true ? a.line === b.line : b.isEphemeral !== true);

/** What was lost is in a chain of its own: it may happen late, or never. */
function bySession(operations: readonly Operation[]): readonly Int32Array[] {
  const chains = new Map<string, number[]>();
  const lost: Int32Array[] = [];
  operations.forEach(({ session, to }, index) => {
    if (to === Infinity) lost.push(Int32Array.of(index));
    else if (chains.has(session)) chains.get(session)?.push(index);
    else chains.set(session, [index]);
  });
  return [...[...chains.values()].map((chain) => Int32Array.from(chain)), ...lost];
}

/** Each operation joins the first chain that was over before it began. */
function byTime(operations: readonly Operation[]): readonly Int32Array[] {
  const chains: number[][] = [];
  const ends: number[] = [];
  operations.forEach(({ from, to }, index) => {
    let chain = to === Infinity ? -1 : ends.findIndex((end) => end < from);
    if (chain < 0) chain = chains.push([]) - 1;
    chains[chain]?.push(index);
    ends[chain] = to;
  });
  return chains.map((chain) => Int32Array.from(chain));
}
