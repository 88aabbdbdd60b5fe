/** Refuses a story whose rolls would take more than a few seconds to play. */
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';

/** Each server of a roll makes three plain steps, and often an election. */
const STEPS_MAX = 1_500;
/** A roll that must know the leader plays all rolls above it again. This is for all those replays together. */
const REPLAYED_MAX = 10_000;

export class RollLimit {
  hasReplays = false;
  private readonly rolls: number;
  private fitting = 0;
  private steps = 0;
  private replayed = 0;

  /** @param rolls - Of the whole story. */
  constructor(rolls: number) {
    this.rolls = rolls;
  }

  /** Stands in for the replay that finds the leader. */
  noteReplay(): null {
    this.hasReplays = true;
    this.replayed += this.steps;
    return null;
  }

  /** @throws ScenarioError at the first roll that does not fit. */
  noteRoll(path: Path, steps: number): void {
    const { rolls, fitting } = this;
    this.steps += steps;
    if (this.steps > STEPS_MAX)
      throw new ScenarioError(path, {
        id: 'error.tooManyRolls',
        params: { rolls, fitting, stepsMax: STEPS_MAX },
      });
    if (this.replayed > REPLAYED_MAX)
      throw new ScenarioError(path, { id: 'error.tooManyOrderedRolls', params: { rolls, fitting } });
    this.fitting++;
  }
}
