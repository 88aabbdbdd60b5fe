/** A run in which all servers agree may still owe something, such as the end of a silent session. Only its deadline shows that it never comes. */
import { AssertionError } from '../../sim/index.ts';
import { ASSERTION, type Failure, failureOf } from './failure.ts';
import type { ZabRun } from './runWith.ts';

const EVERY_US = 100_000;

/** Each new leader moves the deadlines, and an ensemble whose zxids roll over after a few writes has one after another. */
const DELAYS_MAX = 2;

/** Servers that need more are in a loop. */
const EVENTS_MAX = 50_000;

export const isOwed = (run: ZabRun): boolean => run.owedUntilUs < Number.POSITIVE_INFINITY;

/** Continues the run until nothing is owed, at most to `untilUs`. @returns The first breach that is not `expected`. */
export function awaitOwed(run: ZabRun, untilUs: number, expected: readonly string[]): Failure | null {
  const { world } = run;
  const eventsMax = world.eventCount + EVENTS_MAX;
  try {
    for (let delays = 0; isOwed(run) && world.nowUs < untilUs && delays <= DELAYS_MAX;) {
      const dueUs = run.owedUntilUs;
      const atUs = Math.min(world.nowUs + EVERY_US, untilUs);
      while (run.step(atUs)) if (world.eventCount >= eventsMax) return failureOf(run, undefined, expected);
      run.advance(atUs);
      const failure = failureOf(run, undefined, expected);
      if (failure !== null) return failure;
      if (run.owedUntilUs > dueUs) delays++;
    }
    return null;
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error;
    return { property: ASSERTION, event: world.eventCount, atUs: world.nowUs, message: error.message };
  }
}
