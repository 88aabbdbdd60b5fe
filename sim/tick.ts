/** Properties that depend on the time alone. */
import type { Vocabulary } from './actor.ts';
import type { SeenObservation } from './kernel/seenObservation.ts';
import type { Run } from './run.ts';

/** What such a property watches. It is not an event, and has no row. */
export const TICK = 'tick';

export const isLastTick = ({ kind, data }: SeenObservation): boolean => kind === TICK && data === 'end';

/** Lets the properties that watch `TICK` look at a run. @param data - `end`: the run is over. */
export function tick<State, V extends Vocabulary, Expectation>(
  { world, monitors }: Run<State, V, Expectation>,
  data: 'end' | null = null,
): void {
  const seen = { kind: TICK, process: 0, atUs: world.nowUs, row: -1, data };
  monitors.note(seen, world.states(), world.token, world.eventCount);
}
