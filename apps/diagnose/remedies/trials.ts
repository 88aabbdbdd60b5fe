/** Tries changes of a story against one of its problems. Only a change that solves it and does no harm becomes a remedy. */
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { applyChanges } from '../../../scenarios/story/intervention/applyChanges.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { micros } from '../../../scenarios/story/syntax/latencyText.ts';
import { duration } from '../../../scenarios/text/format.ts';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { type FaultOutcome, tryCommonFaults } from './commonFaults.ts';
import { doesHarm, lostExpectations } from './harm.ts';
import { type Measured, measure, measuring } from './measure.ts';
import { cannotSolve, type Problem, problemsOf, showsUnchecked, solves, waitOf } from './problems.ts';
import { type Budget, experiment } from '../../../scenarios/run/experiment.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import { unlessThrown } from '../../../sim/data/thrown.ts';

export interface Change {
  readonly story: Scenario;
  /** The option of the command line that makes it; null: only a file can hold it. */
  readonly option: readonly ['--set' | '--do', string] | null;
}

/** A change with its run. */
export type Tried<Some extends Change> = Some & { readonly after: Measured };

/** @returns Null if the story does not take it. */
export function changed(story: Scenario, option: NonNullable<Change['option']>): Change | null {
  const [name, value] = option;
  return unlessThrown(ScenarioError, () => ({
    story: applyChanges(story, name === '--set' ? [value] : [], name === '--do' ? [value] : []),
    option,
  }));
}

const OTHER_SEEDS: readonly string[] = ['remedy/1', 'remedy/2'];
/** Of two elections one can take this much longer. */
const BY_CHANCE_US = 250_000;

const REPAIRED_LATER_US = 4_000_000;
/** A run with more is probably in a loop. */
export const LOOP_EVENTS = 50_000;

const varied = (story: Scenario, seed: string, laterUs: number): Scenario => ({
  ...story,
  seed,
  steps: story.steps.map((step) =>
    'heal' in step && 'at' in step ? { ...step, at: duration(micros(step.at) + laterUs) } : step,
  ),
});

export class Trials {
  readonly story: Scenario;
  readonly before: Measured;
  readonly problem: Problem;
  /** Whether the expectations of the story count. A story that expects its problem has no remedy that keeps them. */
  private readonly keepsExpectations: boolean;
  private readonly budget: Budget;
  private readonly withSeeds = new Map<string, Measured | null>();
  private readonly outcomes = new Map<Scenario['ensemble'], readonly FaultOutcome[]>();
  /** Whether a change has failed only for an expectation. */
  wasStoppedByExpectation = false;

  constructor(
    story: Scenario,
    before: Measured,
    problem: Problem,
    budget: Budget,
    expectations: 'kept' | 'ignored' = 'kept',
  ) {
    this.story = story;
    this.before = before;
    this.problem = problem;
    this.budget = budget;
    this.keepsExpectations = expectations === 'kept';
  }

  /**
   * @param waitUsMax - A change that leaves a longer wait is of no use to the caller.
   * @returns The change with its run. That has the whole story and all properties, unless the change does not help or is of no use.
   */
  run<Some extends Change>(change: Some | null, waitUsMax = Infinity): Tried<Some> | null {
    const after = change && this.measureChanged(change.story, waitUsMax);
    return change === null || after === null ? null : { ...change, after };
  }

  /** Most changes do not help, which a part of the story shows without any property. */
  private measureChanged(story: Scenario, waitUsMax: number): Measured | null {
    const { problem, before, budget } = this;
    const [{ events }, from] = [budget, before.saved];
    if (showsUnchecked(problem)) {
      const hasAnswer = (run: ZabRun): boolean => cannotSolve(problem, before, run);
      const unchecked = measure(story, budget, { checks: 'none', hasAnswer, from });
      if (unchecked === null || !this.solvesWithoutHarm(unchecked)) return unchecked;
      if (waitOf(problem, before, unchecked) > waitUsMax) return unchecked;
      budget.events = events;
    }
    return measure(story, budget, { from });
  }

  private solvesWithoutHarm(after: Measured): boolean {
    return solves(this.problem, this.before, after) && !doesHarm(this.problem, this.before, after);
  }

  helps({ after }: Tried<Change>): boolean {
    const { before } = this;
    if (!this.solvesWithoutHarm(after)) return false;
    if (!this.keepsExpectations || lostExpectations(before, after).length === 0) return true;
    this.wasStoppedByExpectation = true;
    return false;
  }

  /** @returns Whether a change that helps does so by more than luck, and loses no data in a common fault. */
  isSound(change: Tried<Change>): boolean {
    if (!this.holdsForOtherSeeds(change) || !this.lasts(change)) return false;
    const before = this.outcomesOf(this.story);
    return this.outcomesOf(change.story).every(
      ({ fault, losesWrites }) =>
        !losesWrites || before.some((one) => one.fault === fault && one.losesWrites),
    );
  }

  /** @returns The first of these changes that is a remedy. */
  first<Some extends Change>(changes: Iterable<Some | null>): Tried<Some> | null {
    for (const change of changes) {
      const tried = this.run(change);
      if (tried !== null && this.helps(tried) && this.isSound(tried)) return tried;
    }
    return null;
  }

  outcomesOf(story: Scenario): readonly FaultOutcome[] {
    const outcomes = this.outcomes.get(story.ensemble) ?? tryCommonFaults(story, 'losses').outcomes;
    this.outcomes.set(story.ensemble, outcomes);
    return outcomes;
  }

  /** With other delays an election may end sooner by luck, and with a later repair TCP's timers fall differently. */
  private holdsForOtherSeeds({ story, option }: Change): boolean {
    const { problem, budget } = this;
    if (this.before.events > LOOP_EVENTS) return true;
    const options = { checks: problem === 'discarded' || !showsUnchecked(problem) ? 'all' : 'none' } as const;
    return OTHER_SEEDS.every((seed, index) => {
      // An action has a time of its own.
      const laterUs = option?.[0] === '--do' ? 0 : (index + 1) * REPAIRED_LATER_US;
      const key = `${seed} ${laterUs}`;
      const before = this.withSeeds.get(key) ?? measure(varied(this.story, seed, laterUs), budget, options);
      this.withSeeds.set(key, before);
      if (before === null) return true;
      const replay = measuring(
        (after) =>
          problem === 'outage' || problem === 'late'
            ? waitOf(problem, this.before, after) > waitOf(problem, this.before, before) + BY_CHANCE_US
            : problemsOf(after).includes(problem),
        options,
      );
      return experiment(story, (one) => varied(one, seed, laterUs), { replay, budget }) === 'gone';
    });
  }

  /** A longer timeout must not just move the expiry beyond the end of the story. */
  private lasts({ story, after }: Tried<Change>): boolean {
    if (this.problem !== 'sessions') return true;
    const { untilUs } = resolveScenario(story).run;
    const longestUs = 1_000 * Math.max(0, ...after.sessions.map(({ grantedMs }) => grantedMs));
    const longer = measure({ ...story, until: duration(untilUs + 2 * longestUs) }, this.budget, {
      checks: 'none',
    });
    return longer !== null && solves('sessions', this.before, longer);
  }
}
