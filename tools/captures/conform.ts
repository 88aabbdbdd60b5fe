/**
 * Whether the model can produce a recording: whether one of 256 seeds gives everything that was recorded. If
 * the servers started one after the other, each after the others had settled, then leader, data and kinds of
 * synchronisation do not depend on chance, and every seed must give them.
 */
import { AssertionError } from '../../sim/index.ts';
import { Comparison, type Fields } from './compare.ts';
import type { Difference } from '../../apps/conform/lockstep/difference.ts';
import { LateComparison } from './compareLate.ts';
import type { RecordedSnapshot, Recording } from './recording.ts';
import { type Sight, Simulation } from './simulation.ts';
import { type Story, storyOf } from './story.ts';

const SEEDS = 256;

export interface Conformity {
  /** Name of the case. */
  readonly name: string;
  /**
   * The lowest seed that gives everything; null if none does, or if a seed contradicts what every seed must
   * give.
   */
  readonly seed: number | null;
  /**
   * The first difference of the run that agreed longest, or of the first run that contradicts; null if the
   * case agrees.
   */
  readonly difference: Difference | null;
}

/** The result of one run. */
interface Attempt {
  /** Null: everything agrees. */
  readonly difference: Difference | null;
  /** The first difference in a field that must agree under every seed. */
  readonly contradiction: Difference | null;
  /** Number of snapshots before the first difference. */
  readonly agreed: number;
}

/** @returns Whether a case agrees, and if not, where it differs. */
export function conformityOf(recording: Recording): Conformity {
  const { name } = recording;
  const trial = new Trial(recording);
  const isSettled = recording.kind.startsWith('start order, settled');
  let agreeing: number | null = null;
  let furthest: Attempt | null = null;
  for (let seed = 0; seed < SEEDS; seed++) {
    const attempt = trial.attempt(String(seed), isSettled);
    const { contradiction } = attempt;
    if (contradiction !== null) return { name, seed: null, difference: contradiction };
    if (attempt.difference === null) agreeing ??= seed;
    else if (furthest === null || attempt.agreed > furthest.agreed) furthest = attempt;
    if (agreeing !== null && !isSettled) break;
  }
  return { name, seed: agreeing, difference: agreeing === null ? (furthest?.difference ?? null) : null };
}

/** A recording, prepared for runs with any seed. */
class Trial {
  private readonly story: Story;
  private readonly comparison: Comparison;
  private readonly late: LateComparison;

  constructor(recording: Recording) {
    this.story = storyOf(recording);
    this.comparison = new Comparison(recording);
    this.late = new LateComparison(recording, this.story.reads);
  }

  /**
   * @param isSettled - Whether some fields must agree under every seed. A run ends at the first difference
   *   that counts.
   */
  attempt(seed: string, isSettled: boolean): Attempt {
    let difference: Difference | null = null;
    let contradiction: Difference | null = null;
    let agreed = 0;
    const onLook = (snapshot: RecordedSnapshot, sight: Sight): boolean => {
      difference ??= this.firstDifference(snapshot, sight, 'all');
      if (isSettled) contradiction ??= this.firstDifference(snapshot, sight, 'essential');
      if (difference === null) agreed++;
      return difference === null || (isSettled && contradiction === null);
    };
    try {
      const simulation = new Simulation(this.story, seed);
      const isWhole = simulation.run(onLook);
      if (isWhole) difference ??= this.late.difference(simulation);
    } catch (error) {
      if (!(error instanceof AssertionError)) throw error;
      // An assertion of the model failed, so this run does not agree.
      difference ??= { field: 'run', recorded: null, simulated: `seed ${seed}: ${error.message}` };
      if (isSettled) contradiction ??= difference;
    }
    return { difference, contradiction, agreed };
  }

  private firstDifference(snapshot: RecordedSnapshot, sight: Sight, fields: Fields): Difference | null {
    const found = this.comparison.differences(snapshot, sight, fields).next();
    return found.done === true ? null : found.value;
  }
}
