/** The search with feedback: each branch continues a rare state of an earlier one with a few faults (docs/design/search.md). */
import type { ProcessId, SeenObservation } from '../../sim/index.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import { harmsIn } from '../../scenarios/run/harm/monitors.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { abstractStates, noteworthyIn } from './abstractStates.ts';
import { Branch, drawQuietUs, type Point, QUIET_US, type Watcher } from './branch.ts';
import { decisionIn } from './decisions.ts';
import { RareStates, type Source } from './rareStates.ts';
import { quorumWithoutWrite } from './support.ts';
import { REPLYING } from '../../model/client/outcomes/replies.ts';
import type { Freedom } from './freedom.ts';
import type { Drawn } from '../subject.ts';
import type { FaultLimits } from '../faultLimits.ts';

/** What is searched: the model, a story of the user, or what can follow a violation. */
export interface Space {
  readonly limits?: FaultLimits;
  /** Of the branches, so many continue no other; 3 by default. */
  readonly newPercent?: number;
  /** @returns Where a branch begins that continues no other. */
  begin(seed: string, choices: RandomChoices): Point;
  /** Plays such a branch until it is worth disturbing. */
  open(branch: Branch, choices: RandomChoices): void;
  /** Adds a fault, its end, or a request. */
  disturb(branch: Branch, choices: RandomChoices): void;
  /** Adds a request, and faults while it is under way. @returns Whether the branch has ended with a recovery. */
  interrupt(branch: Branch, choices: RandomChoices): boolean;
  /** Ends the faults, and has a client write. @param concerned - Where it is free to, it leaves the recovery to these. */
  close(branch: Branch, choices: RandomChoices, concerned?: readonly ProcessId[]): void;
  /** Adds the steps that lead to this harm, if the state allows it. */
  expose(harm: HarmName, branch: Branch, choices: RandomChoices): void;
  readonly leaveTo: Freedom['leaveTo'];
}

/** What may be added to a branch. */
export type Moves = Pick<Space, 'disturb' | 'interrupt' | 'close' | 'expose' | 'leaveTo' | 'limits'>;

export interface SpaceOfRuns extends Space {
  /** @returns The story of a branch to which nothing is added. */
  plain(seed: string): Drawn;
}

interface Tactics {
  /** Each as often as its share. */
  readonly sources: readonly Source[];
  /** Of the branches, so many end with a recovery. */
  readonly closedPercent: number;
  /** So many interrupt a request. */
  readonly interruptedPercent: number;
  /** Of the others, so many have at most one fault, and then the steps that expose the harm. */
  readonly exposedPercent?: number;
}

const shares = (of: Readonly<Partial<Record<Source, number>>>): readonly Source[] =>
  Object.entries(of).flatMap(([source, share]) => Array<Source>(share).fill(source as Source));

const GENERAL = { server: 3, pair: 1, rule: 3, needed: 4 };

const STEADY = shares({ steady: 1 });

const TACTICS: Record<HarmName | 'violation', Tactics> = {
  violation: {
    sources: shares({ ...GENERAL, quorums: 2, rivals: 1, copies: 1 }),
    closedPercent: 25,
    interruptedPercent: 60,
  },
  'split-brain': {
    sources: shares({ ...GENERAL, quorums: 30, rivals: 30, violated: 4 }),
    closedPercent: 0,
    interruptedPercent: 25,
    exposedPercent: 35,
  },
  'lost-write': {
    sources: shares({ ...GENERAL, quorums: 4, rivals: 4, copies: 4, violated: 12 }),
    closedPercent: 50,
    interruptedPercent: 15,
    exposedPercent: 35,
  },
  'different-data': {
    sources: shares({ ...GENERAL, copies: 1, violated: 12 }),
    closedPercent: 40,
    interruptedPercent: 30,
  },
  outage: { sources: shares({ ...GENERAL, quorums: 1 }), closedPercent: 60, interruptedPercent: 30 },
};

/** A short seed is easy to read in a story. */
const ROOT_SEEDS = 1_000_000_000;
/** What a branch costs besides its events. */
const BRANCH_EVENTS = 10;
/** Of the branches of a search for a lost write, so many stop the servers that have a write once too few do. */
const STOPPING_PERCENT = 80;
/** Of the branches that interrupt a request, so many begin in a steady state. */
const STEADY_PERCENT = 80;
/** And so many get an end of all faults afterwards, by whether the interruption has left the servers recovered. */
const CLOSED_PERCENT = { recovered: 15, disturbed: 60 } as const;

const ANSWERS: ReadonlySet<string> = new Set(REPLYING);

/** The same seed gives the same branches, in the same order. */
export class GuidedSearch {
  /** So far. */
  events = 0;
  branches = 0;
  private readonly states: RareStates;
  private readonly space: Space;
  private readonly choices: RandomChoices;
  private readonly aim: HarmName | undefined;
  private readonly tactics: Tactics;
  private readonly watcher: Watcher;
  /** Whether this branch looks for a quorum that lacks an answered write, or the one that it has found. */
  private lacking: readonly ProcessId[] | boolean = false;

  /** @param harms - A branch ends at one of these, and the first is aimed at. None: it ends at a violation. */
  constructor(space: Space, seed: string, harms: readonly HarmName[]) {
    this.space = space;
    this.choices = new RandomChoices(seed, 'guided');
    this.states = new RareStates(this.choices);
    this.aim = harms[0];
    this.tactics = TACTICS[this.aim ?? 'violation'];
    this.watcher = {
      noteworthy: (seen, branch) => this.note(seen, branch),
      isEnd: (branch) =>
        harms.length === 0
          ? branch.failure() !== null
          : harmsIn(branch.run).some(({ name }) => harms.includes(name)),
    };
  }

  /** Plays one more branch. */
  next(): { readonly from: Point; readonly branch: Branch } {
    const { space, choices, tactics, aim } = this;
    this.branches++;
    const interrupts = choices.chance(tactics.interruptedPercent);
    const sources = interrupts && choices.chance(STEADY_PERCENT) ? STEADY : tactics.sources;
    const known = choices.chance(space.newPercent ?? 3) ? null : this.states.pick(sources);
    const from = known ?? space.begin(String(choices.below(ROOT_SEEDS)), choices);
    const branch = new Branch(from, this.watcher);
    this.lacking = aim === 'lost-write' && choices.chance(STOPPING_PERCENT);
    if (known === null) space.open(branch, choices);
    if (interrupts) this.interrupt(branch);
    else this.disturb(branch, from);
    this.stopHolders(branch);
    this.events += branch.run.world.eventCount - from.run.world.eventCount + BRANCH_EVENTS;
    return { from, branch };
  }

  private interrupt(branch: Branch): void {
    const { space, choices, tactics } = this;
    const hasRecovered = space.interrupt(branch, choices);
    const closes = choices.chance(hasRecovered ? CLOSED_PERCENT.recovered : CLOSED_PERCENT.disturbed);
    if (closes && tactics.closedPercent > 0 && !branch.isOver) space.close(branch, choices);
  }

  private disturb(branch: Branch, { concerned }: Point): void {
    const { space, choices, tactics, aim } = this;
    const exposes = aim !== undefined && choices.chance(tactics.exposedPercent ?? 0);
    // A wrong decision shows soonest if the recovery depends on its servers.
    const depends = concerned !== undefined && tactics.closedPercent > 0 && choices.chance(50);
    const count = choices.pick(exposes || depends ? [0, 0, 1] : [1, 2, 2, 3, 3, 4]);
    for (let left = count; left > 0 && !branch.isOver; left--) {
      space.disturb(branch, choices);
      const quietUs = drawQuietUs(branch, choices);
      branch.play(
        left === 1 && !exposes
          ? { quietUs, awaitsOwed: true }
          : { quietUs, count: choices.pick([0, 0, 1, 2, 4, 8, 16, 40]) },
      );
    }
    if (exposes) space.expose(aim, branch, choices);
    else if ((depends || choices.chance(tactics.closedPercent)) && !branch.isOver)
      space.close(branch, choices, concerned);
  }

  private stopHolders(branch: Branch): void {
    const { lacking } = this;
    this.lacking = false;
    if (typeof lacking === 'boolean') return;
    branch.isOver = false;
    this.space.leaveTo(branch, lacking);
    branch.play({ quietUs: QUIET_US.election, awaitsOwed: true });
  }

  private note(seen: readonly SeenObservation[], branch: Branch): ProcessId | null {
    const { servers } = branch.root.cast;
    const observed = noteworthyIn(seen, servers);
    if (this.lacking === true && (observed !== undefined || seen.some(({ kind }) => ANSWERS.has(kind)))) {
      this.lacking = quorumWithoutWrite(branch) ?? true;
      branch.isOver = this.lacking !== true;
    }
    // Without another fault, little can follow from a state.
    if (branch.faultsLeft === 0 && branch.run.breachCount === 0) return observed?.process ?? null;
    const by = { branch: this.branches, depth: branch.depth, breaches: branch.run.breachCount };
    const states = branch.run.world.states();
    for (const one of seen) {
      const decision = decisionIn(one, servers, states);
      if (decision !== null)
        this.states.reach('rule', decision.side, by, () => ({
          ...branch.point(one.process),
          concerned: decision.servers,
        }));
    }
    if (observed === undefined) return null;
    let point: Point | undefined;
    const pointHere = (): Point => (point ??= branch.point(observed.process));
    abstractStates(observed, servers, states, (family, key) => this.states.reach(family, key, by, pointHere));
    return observed.process;
  }
}
