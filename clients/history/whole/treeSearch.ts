/** Looks for one order of all requests, on all keys, that explains every reply. It goes forward and back as the search of one key does. */
import type { SearchAnswer } from '../search.ts';
import { Visited } from '../visited.ts';
import { OptionalSteps } from './optionalSteps.ts';
import { isChange, Order, type Vanished } from './order.ts';
import type { Request } from './requests.ts';
import type { Step } from './step.ts';
import { type Demand, Steps } from './steps.ts';
import { type Setting, Tree } from './tree.ts';

export interface Question {
  readonly requests: readonly Request[];
  readonly setting: Setting;
  readonly demand: Demand;
}

interface Branch {
  readonly length: number;
  /** The most likely step is the last one. */
  untried: Step[];
  /** Steps without a reply are tried only when all others have failed. */
  hasOptional: boolean;
}

export class TreeSearch {
  private readonly tree: Tree;
  private readonly steps: Steps;
  private readonly order: Order;
  private readonly optional: OptionalSteps;
  private readonly visited = new Visited(3);
  private readonly branches: Branch[] = [];
  private furthest = -1;
  private deadEndsAtFurthest = 0;
  /** How often the search has had to go back. */
  deadEnds = 0;
  /** The keys that stood in the way where the search came furthest. */
  obstacles: ReadonlySet<string> = new Set();

  constructor({ requests, setting, demand }: Question) {
    this.tree = new Tree(setting);
    this.steps = new Steps(requests, this.tree, demand);
    this.tree.begin();
    this.order = new Order(this.tree, this.steps);
    this.optional = new OptionalSteps(this.tree, this.steps.all);
  }

  /**
   * After `unknown`, another call goes on.
   *
   * @param patience - The search pauses once, after so many dead ends without coming further.
   */
  run(deadEndsMax: number, patience = Infinity): SearchAnswer {
    for (;;) {
      const next = this.takeHarmless();
      if (this.order.now === Infinity) return 'holds';
      if (this.visited.add(this.tree.hash, 0))
        this.branches.push({
          length: this.order.length,
          untried: next.toSorted(byLikelihood),
          hasOptional: false,
        });
      const before = this.deadEnds - this.deadEndsAtFurthest;
      if (!this.goOn()) return this.steps.isComplete ? 'broken' : 'unknown';
      const isImpatient = before < patience && this.deadEnds - this.deadEndsAtFurthest >= patience;
      if (isImpatient || this.deadEnds >= deadEndsMax) return 'unknown';
    }
  }

  /** Whether another call of `run` has anything to try. */
  get canGoOn(): boolean {
    return this.branches.length > 0;
  }

  /** The keys that count. */
  get keys(): readonly string[] {
    return [...this.tree.znodes.keys()];
  }

  /** In the order that was found. */
  get vanished(): readonly Vanished[] {
    return this.order.vanished;
  }

  /** @returns The steps that may come next after that. */
  private takeHarmless(): readonly Step[] {
    for (;;) {
      const next = this.order.next();
      if (next.filter((step) => this.order.takeIfHarmless(step)).length === 0) return next;
    }
  }

  /** Takes the next way from the last branch that has one. @returns False if no branch has. */
  private goOn(): boolean {
    for (let branch = this.branches.at(-1); branch !== undefined; branch = this.branches.at(-1)) {
      this.order.shortenTo(branch.length);
      for (let step = branch.untried.pop(); step !== undefined; step = branch.untried.pop())
        if (this.order.take(step)) return true;
      if (branch.hasOptional) {
        this.branches.pop();
        this.deadEnds++;
      } else {
        branch.hasOptional = true;
        branch.untried = this.optionalSteps().toReversed();
      }
    }
    return false;
  }

  private optionalSteps(): readonly Step[] {
    const { order } = this;
    const next = [...order.next(), ...order.withNextZxid()];
    const { steps, znodes } = this.optional.before(next, order.now);
    if (order.answered > this.furthest) {
      this.furthest = order.answered;
      this.deadEndsAtFurthest = this.deadEnds;
      const overdue = order.overdue()?.parts.map(({ znode }) => znode) ?? [];
      this.obstacles = new Set([...znodes, ...overdue].map(({ key }) => key));
    }
    return steps;
  }
}

/** A write comes before the reads with its zxid. What was answered first probably came first. */
const byLikelihood = (a: Step, b: Step): number =>
  (a.zxid > 0 && b.zxid > 0 ? Number(isChange(a)) - Number(isChange(b)) : 0) || b.to - a.to || b.id - a.id;
