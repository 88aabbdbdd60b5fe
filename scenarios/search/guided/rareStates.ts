/** A fork of a run for each abstract state that a search has reached, and the choice of the one to continue. */
import type { RandomChoices } from '../../run/randomChoices.ts';
import { type Family, families } from './abstractStates.ts';
import type { Point } from './branch.ts';

interface Reached {
  /** How many branches have reached it, and which one last. */
  branches: number;
  lastBranch: number;
  /** How often it was continued. */
  picks: number;
  point: Point;
}

/** Bounds the memory. States that are reached after so many are not kept. */
const STATES_MAX = 4_000;
/** The rarest of so many is continued. */
const COMPARED = 6;
/** A longer story is seldom continued: it is hard to shrink. */
const DEPTH_MAX = 24;
/** States after more violations than this are not told apart. */
const BREACHES_MAX = 3;

/** A family, or the states after a violation. */
export type Source = Family | 'violated';

export class RareStates {
  size = 0;
  private readonly choices: RandomChoices;
  private readonly byKey = new Map(families.map((family) => [family, new Map<number, Reached>()]));
  private readonly lists: Readonly<Record<Source, Reached[]>> = {
    server: [],
    pair: [],
    event: [],
    needed: [],
    quorums: [],
    rivals: [],
    copies: [],
    violated: [],
  };

  constructor(choices: RandomChoices) {
    this.choices = choices;
  }

  /** Keeps the shortest way to a state, and now and then another that is about as short. */
  reach(
    family: Family,
    state: number,
    by: { readonly branch: number; readonly depth: number; readonly breaches: number },
    point: () => Point,
  ): void {
    const known = this.byKey.get(family) as Map<number, Reached>;
    const key = state * (BREACHES_MAX + 1) + Math.min(by.breaches, BREACHES_MAX);
    const reached = known.get(key);
    if (reached === undefined) {
      if (this.size >= STATES_MAX) return;
      const first = { branches: 1, lastBranch: by.branch, picks: 0, point: point() };
      known.set(key, first);
      this.lists[family].push(first);
      if (by.breaches > 0) this.lists.violated.push(first);
      this.size++;
      return;
    }
    if (reached.lastBranch === by.branch) return;
    reached.lastBranch = by.branch;
    reached.branches++;
    const longer = by.depth - reached.point.depth;
    if (longer < 0 || (longer <= 1 && this.choices.below(reached.branches) === 0)) reached.point = point();
  }

  /** @param sources - Each as often as its share. @returns Null while all are empty. */
  pick(sources: readonly Source[]): Point | null {
    const filled = sources.filter((source) => this.lists[source].length > 0);
    if (filled.length === 0) return null;
    const list = this.lists[this.choices.pick(filled)];
    let best = this.choices.pick(list);
    for (let count = 1; count < COMPARED; count++) {
      const other = this.choices.pick(list);
      if (costOf(other) < costOf(best)) best = other;
    }
    best.picks++;
    return best.point;
  }
}

const costOf = ({ branches, picks, point: { depth } }: Reached): number =>
  (branches + 2 * picks) * (4 + depth) * (4 + depth) * (depth >= DEPTH_MAX ? 100 : 1);
