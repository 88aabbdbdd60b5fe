/** A plan: what happens to a world from outside, and when, as plain data. */
import type { ProcessId } from './actor.ts';
import { assert } from './assert.ts';
import { countWhile } from './data/countWhile.ts';
import { hasFields } from './data/equalValues.ts';
import type { Fault, TimedFault } from './faults/fault.ts';
import type { SeenObservation } from './kernel/seenObservation.ts';
import { unboxed } from './data/unboxed.ts';

/** When a step happens. All times are integer virtual microseconds. */
export type Moment =
  /** At a time; with `after`, after that many events of the same instant, and otherwise before all of them. */
  | { readonly kind: 'at'; readonly us: number; readonly after?: number }
  /** This long after the step before it in the plan. */
  | { readonly kind: 'then'; readonly us: number }
  /** Again and again: `times` times from `fromUs` on. */
  | { readonly kind: 'every'; readonly us: number; readonly fromUs: number; readonly times: number }
  /** This long after the `nth` observation of this kind, of process `by`, whose data has these fields. */
  | {
      readonly kind: 'when';
      readonly observed: string;
      readonly us: number;
      readonly by?: ProcessId;
      readonly where?: Readonly<Record<string, unknown>>;
      readonly nth?: number;
    };

export type Action<Expectation> =
  | { readonly do: 'fault'; readonly fault: Fault }
  | { readonly do: 'expect'; readonly expectation: Expectation; readonly wait?: Wait };

/** The step waits until its expectation is met. If that takes longer than `atMostUs`, the `then` steps that follow it never happen. */
interface Wait {
  readonly atMostUs: number;
  /** For `afterWait`. */
  readonly name: number;
}

const WAIT_OVER = 'waitOver';

/** @returns The moment at which the expectation of a wait is met. */
export const afterWait = ({ name }: Wait): Moment => ({
  kind: 'when',
  observed: WAIT_OVER,
  us: 0,
  where: { name },
});

export const waitIn = ({ action }: PlanStep<unknown>): Wait | undefined =>
  action.do === 'expect' ? action.wait : undefined;

export interface PlanStep<Expectation> {
  readonly moment: Moment;
  readonly action: Action<Expectation>;
}

export type Plan<Expectation> = readonly PlanStep<Expectation>[];

/** What is worked out once for a plan, and shared by the forks of its run. */
interface Outline {
  readonly plan: Plan<unknown>;
  /** The steps that have a time of their own, in the order in which they happen. */
  readonly timed: readonly number[];
  /** By kind of observation: the steps that wait for one. */
  readonly waiting: ReadonlyMap<string, readonly number[]>;
}

/** Index: step. */
interface Counts {
  /** When it happens next; `NEVER` while that is unknown or over. */
  readonly dueUs: number[];
  /** How often it still happens. */
  readonly left: number[];
  /** How often it has happened. */
  readonly taken: number[];
  /** When it first happened; `NEVER` before that. */
  readonly takenUs: number[];
  /** How many fitting observations a `when` has seen. */
  readonly seen: number[];
}

const NEVER = -1;

type Observed = Pick<SeenObservation, 'kind' | 'process' | 'atUs' | 'data'>;

/** How far a plan has come. A step costs the same in a plan of ten steps as in one of a hundred thousand. */
export class PlanProgress {
  /** Index of the step that happens next, −1 if none. */
  next = -1;
  /** When it does, if there is one. */
  nextUs = NEVER;
  private readonly outline: Outline;
  private counts: Counts;
  /** Whether a fork has the same `counts`: they are copied before the next change. */
  private isShared = false;
  /** How many of the timed steps are over. */
  private timedOver = 0;
  /** The other steps that are due, the next one last. Shared with forks as `counts` is. */
  private armed: number[];

  private constructor(outline: Outline, counts: Counts, armed: number[]) {
    this.outline = outline;
    this.counts = counts;
    this.armed = armed;
  }

  /** @throws AssertionError where a step has a moment that never comes, or falls between two microseconds. */
  static begin(plan: Plan<unknown>): PlanProgress {
    const counts: Counts = { dueUs: [], left: [], taken: [], takenUs: [], seen: [] };
    const timed: number[] = [];
    const armed: number[] = [];
    const waiting = new Map<string, number[]>();
    for (const [index, { moment }] of plan.entries()) {
      assert(isPossible(moment), 'a moment of a plan is made of integers, at least 0, and counts from 1');
      const dueUs = firstDueUs(moment, index);
      counts.dueUs.push(dueUs);
      counts.left.push(moment.kind === 'every' ? moment.times : 1);
      counts.taken.push(0);
      counts.takenUs.push(NEVER);
      counts.seen.push(0);
      if (dueUs !== NEVER) (moment.kind === 'at' ? timed : armed).push(index);
      if (moment.kind !== 'when') continue;
      if (!waiting.has(moment.observed)) waiting.set(moment.observed, []);
      waiting.get(moment.observed)?.push(index);
    }
    const progress = new PlanProgress({ plan, timed, waiting }, counts, armed);
    return progress.sorted(timed);
  }

  private sorted(timed: number[]): this {
    timed.sort((a, b) => this.compare(a, b));
    this.armed.sort((a, b) => this.compare(b, a));
    this.findNext();
    return this;
  }

  fork(): PlanProgress {
    const fork = new PlanProgress(this.outline, this.counts, this.armed);
    fork.next = this.next;
    fork.nextUs = this.nextUs;
    fork.timedOver = this.timedOver;
    fork.isShared = true;
    this.isShared = true;
    return fork;
  }

  /** @param more - The first has a time of its own, which has not come yet. @returns The progress of a plan that ends with these steps. */
  extended(more: Plan<unknown>): PlanProgress {
    const { plan, timed, waiting } = this.outline;
    const added = PlanProgress.begin(more);
    assert(
      more[0]?.moment.kind === 'at' && added.outline.waiting.size === 0,
      'added steps wait for no event',
    );
    const shifted = (indices: readonly number[]): number[] => indices.map((index) => index + plan.length);
    const joined = (key: keyof Counts): number[] => this.counts[key].concat(added.counts[key]);
    const counts = {
      dueUs: joined('dueUs'),
      left: joined('left'),
      taken: joined('taken'),
      takenUs: joined('takenUs'),
      seen: joined('seen'),
    };
    const due = timed.slice(this.timedOver).filter((index) => counts.dueUs[index] !== NEVER);
    const outline = { plan: plan.concat(more), timed: due.concat(shifted(added.outline.timed)), waiting };
    const progress = new PlanProgress(outline, counts, this.armed.concat(shifted(added.armed)));
    return progress.sorted(outline.timed);
  }

  /**
   * @param plan - It has each step of this one that has begun, as the same object and after the same step. Its other steps before `nowUs`
   *   are left out.
   * @returns The progress of a run that follows that plan from here on.
   */
  continuedIn(plan: Plan<unknown>, nowUs: number): PlanProgress {
    const places = new Map(this.outline.plan.map((step, index) => [step, index]));
    const next = PlanProgress.begin(plan);
    const { counts } = next;
    const keys = Object.keys(counts) as (keyof Counts)[];
    for (const [index, step] of plan.entries()) {
      const place = places.get(step);
      if (place !== undefined) for (const key of keys) counts[key][index] = this.counts[key][place] as number;
      else if ((counts.dueUs[index] as number) <= nowUs) counts.dueUs[index] = NEVER;
    }
    const due = [...plan.keys()].filter((index) => counts.dueUs[index] !== NEVER);
    const timed = due.filter((index) => plan[index]?.moment.kind === 'at');
    const armed = due.filter((index) => plan[index]?.moment.kind !== 'at');
    return new PlanProgress({ ...next.outline, timed }, counts, armed).sorted(timed);
  }

  stepHappened(index: number, nowUs: number): void {
    const { plan } = this.outline;
    const { left, taken, takenUs } = this.ownCounts();
    if (taken[index] === 0) takenUs[index] = nowUs;
    const step = plan[index] as PlanStep<unknown>;
    const { moment } = step;
    const leftHere = (left[index] ?? 1) - 1;
    left[index] = leftHere;
    taken[index] = this.timesTaken(index) + 1;
    this.setDue(index, moment.kind === 'every' && leftHere > 0 ? nowUs + moment.us : NEVER);
    const following = plan[index + 1]?.moment;
    if (leftHere === 0 && following?.kind === 'then' && left[index + 1] !== 0)
      this.setDue(index + 1, nowUs + following.us);
    this.findNext();
    const wait = waitIn(step);
    if (wait !== undefined) this.observe({ kind: WAIT_OVER, process: -1, atUs: nowUs, data: wait });
  }

  /** A wait is due again at its time limit, or when its expectation is met. */
  moveTo(index: number, us: number): void {
    this.setDue(index, NEVER);
    // It leaves the timed steps, whose order is fixed.
    this.findNext();
    this.setDue(index, us);
    this.findNext();
  }

  /** A wait has reached its time limit. Nothing follows it. */
  giveUp(index: number, nowUs: number): void {
    const { left, taken, takenUs } = this.ownCounts();
    takenUs[index] = nowUs;
    left[index] = 0;
    taken[index] = this.timesTaken(index) + 1;
    this.moveTo(index, NEVER);
  }

  /** @returns The wait that is due first, if that is until this time. */
  dueWait(untilUs: number): { readonly index: number; readonly us: number } | null {
    const { plan, timed } = this.outline;
    const [index] = [...timed, ...this.armed]
      .filter(
        (one) => this.counts.dueUs[one] !== NEVER && waitIn(plan[one] as PlanStep<unknown>) !== undefined,
      )
      .sort((a, b) => this.compare(a, b));
    const us = this.counts.dueUs[index ?? -1] ?? NEVER;
    return index === undefined || us > untilUs ? null : { index, us };
  }

  get isFaultDue(): boolean {
    let isDue = false;
    return this.outline.plan.some((step, index) => {
      const follows = isDue && step.moment.kind === 'then';
      isDue = (follows || this.counts.dueUs[index] !== NEVER) && waitIn(step) === undefined;
      return isDue && step.action.do === 'fault' && step.action.fault.kind !== 'command';
    });
  }

  timesTaken(index: number): number {
    return this.counts.taken[index] ?? 0;
  }

  firstTakenUs(index: number): number | null {
    const us = this.counts.takenUs[index] ?? NEVER;
    return us === NEVER ? null : us;
  }

  isLeft(index: number): boolean {
    return (this.counts.left[index] ?? 0) > 0;
  }

  /** Some `when` may have been waiting for it. */
  observe(observation: Observed): void {
    const { plan, waiting } = this.outline;
    const steps = waiting.size === 0 ? undefined : waiting.get(observation.kind);
    if (steps === undefined) return;
    for (const index of steps) {
      const { moment } = plan[index] as PlanStep<unknown>;
      if (moment.kind !== 'when' || this.counts.left[index] === 0 || !fits(moment, observation)) continue;
      const { seen } = this.ownCounts();
      seen[index] = (seen[index] ?? 0) + 1;
      if (seen[index] !== (moment.nth ?? 1)) continue;
      this.setDue(index, observation.atUs + moment.us);
      this.findNext();
    }
  }

  /**
   * Drops the faults that still wait for an observation, and those that follow them. Expectations are still judged.
   *
   * @param endsUs - When the faults in force are over. Their ends stay.
   */
  dropWaiting(endsUs: readonly number[]): void {
    const { left, seen, dueUs } = this.ownCounts();
    let isWaiting = false;
    for (const [index, { moment, action }] of this.outline.plan.entries()) {
      if (moment.kind !== 'then') isWaiting = moment.kind === 'when';
      isWaiting ||= action.do === 'expect' && action.wait !== undefined;
      if (!isWaiting || action.do !== 'fault') continue;
      if ((action.fault as TimedFault).$for === 'over' && endsUs.includes(dueUs[index] ?? NEVER)) continue;
      this.setDue(index, NEVER);
      left[index] = 0;
      if (moment.kind === 'when') seen[index] = moment.nth ?? 1;
    }
    this.findNext();
  }

  private ownCounts(): Counts {
    if (!this.isShared) return this.counts;
    const { dueUs, left, taken, takenUs, seen } = this.counts;
    this.isShared = false;
    this.armed = this.armed.slice();
    this.counts = {
      dueUs: dueUs.slice(),
      left: left.slice(),
      taken: taken.slice(),
      takenUs: takenUs.slice(),
      seen: seen.slice(),
    };
    return this.counts;
  }

  private setDue(index: number, us: number): void {
    const { dueUs } = this.ownCounts();
    const { armed } = this;
    const placeOf = (): number => countWhile(armed, (other) => this.compare(other, index) > 0);
    if (dueUs[index] !== NEVER && armed[placeOf()] === index) armed.splice(placeOf(), 1);
    dueUs[index] = us;
    if (us !== NEVER) armed.splice(placeOf(), 0, index);
  }

  private findNext(): void {
    const { timed } = this.outline;
    const { dueUs } = this.counts;
    while (this.timedOver < timed.length && dueUs[timed[this.timedOver] as number] === NEVER)
      this.timedOver++;
    const first = timed[this.timedOver] ?? -1;
    const other = this.armed.at(-1) ?? -1;
    const next = first < 0 || (other >= 0 && this.compare(other, first) < 0) ? other : first;
    this.next = next;
    this.nextUs = next < 0 ? NEVER : unboxed(dueUs[next] as number);
  }

  /** Of steps that are due at once, the one that waits for fewer events comes first, and of those the first in the plan. */
  private compare(a: number, b: number): number {
    const { plan } = this.outline;
    const { dueUs } = this.counts;
    return (
      (dueUs[a] as number) - (dueUs[b] as number) || eventsBefore(plan[a]) - eventsBefore(plan[b]) || a - b
    );
  }
}

function firstDueUs(moment: Moment, index: number): number {
  if (moment.kind === 'every') return moment.times > 0 ? moment.fromUs : NEVER;
  return moment.kind === 'at' || (moment.kind === 'then' && index === 0) ? moment.us : NEVER;
}

function isPossible(moment: Moment): boolean {
  if (!isCount(moment.us)) return false;
  switch (moment.kind) {
    case 'at':
      return isCount(moment.after ?? 0);
    case 'then':
      return true;
    case 'every':
      return isCount(moment.fromUs) && isCount(moment.times);
    case 'when':
      return isCount(moment.nth ?? 1) && moment.nth !== 0;
  }
}

const isCount = (value: number): boolean => Number.isSafeInteger(value) && value >= 0;

/** @returns After how many events of its instant a step wants to be. */
export const eventsBefore = <Expectation>(step: PlanStep<Expectation> | undefined): number =>
  step?.moment.kind === 'at' ? (step.moment.after ?? 0) : 0;

function fits(moment: Extract<Moment, { kind: 'when' }>, observation: Observed): boolean {
  if (moment.observed !== observation.kind) return false;
  if (moment.by !== undefined && moment.by !== observation.process) return false;
  return moment.where === undefined || hasFields(observation.data, moment.where);
}
