/** Runs a story only for its verdict: no trace, no narration, and it stops when something breaks. */
import { AssertionError } from '../../sim/index.ts';
import { tick } from '../../sim/tick.ts';
import type { ResolvedScenario } from '../story/resolve/resolved.ts';
import { beginRun } from './run.ts';
import type { RunParts, ZabRun } from './runWith.ts';
import { ASSERTION, type Failure, failureOf, LEADERLESS } from './failure.ts';
import { leaderlessIn } from './account/leaderless.ts';

export interface PlayOptions {
  /**
   * Continue after a breach of any other property. Without it the first breach of any property ends the run.
   */
  readonly property?: string;
  /**
   * Called regularly; true ends the run, for example because nothing happens or the caller no longer waits.
   */
  readonly isOver?: (run: ZabRun) => boolean;
  /** Virtual microseconds between two calls of `isOver`. */
  readonly everyUs?: number;
  /** Ends a run after this many events; 5,000,000 by default. */
  readonly eventsMax?: number;
  /** Properties whose breach neither ends the run nor is its failure. */
  readonly expected?: readonly string[];
  /** Parts of the run that do not come from its description. */
  readonly parts?: RunParts;
}

export interface Played {
  readonly run: ZabRun;
  readonly failure: Failure | null;
  /** Whether `eventsMax` ended it, for example in a storm of messages. */
  readonly isCutShort: boolean;
}

const EVENTS_MAX = 5_000_000;
const EVERY_US = 1_000_000;

/** Runs a story until something breaks, `isOver` returns true, or it ends. */
export function playStory(scenario: Pick<ResolvedScenario, 'run'>, options: PlayOptions = {}): Played {
  const { property, isOver, everyUs = EVERY_US, eventsMax = EVENTS_MAX, parts = {} } = options;
  const run = beginRun(scenario, parts);
  const { untilUs } = scenario.run;
  const failed = (): Failure | null => failureOf(run, property, options.expected);
  let breaches = 0;
  try {
    for (let atUs = 0; atUs < untilUs; ) {
      atUs = Math.min(atUs + everyUs, untilUs);
      while (run.step(atUs)) {
        if (run.breachCount > breaches) {
          breaches = run.breachCount;
          const failure = failed();
          if (failure !== null) return { run, failure, isCutShort: false };
        }
        if (run.world.eventCount >= eventsMax) return { run, failure: null, isCutShort: true };
      }
      run.advance(atUs);
      tick(run);
      if (failed() !== null || isOver?.(run) === true) break;
    }
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error;
    const { eventCount: event, nowUs: atUs } = run.world;
    return { run, failure: { property: ASSERTION, event, atUs, message: error.message }, isCutShort: false };
  }
  return {
    run,
    failure: property === LEADERLESS ? leaderlessIn(scenario.run, run) : failed(),
    isCutShort: false,
  };
}
