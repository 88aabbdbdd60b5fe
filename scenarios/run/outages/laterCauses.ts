/** An outage may begin for one reason, and go on for another: a leader that waits for its followers is killed. */
import type { ProcessId, SeenObservation } from '../../../sim/index.ts';
import type { LaterCause } from '../../text/outages.ts';
import type { ZabStates } from '../serverFacts.ts';

export const ENDS: readonly string[] = ['kill', 'powerOff', 'exit'];

/** More do not fit in a sentence. */
const LATER_MAX = 3;

/** @param leading - The servers that were leading before this row. */
export function withLaterCauses<
  Open extends { readonly fromUs: number; readonly later?: readonly LaterCause[] },
>(
  open: Open,
  leading: readonly ProcessId[],
  { kind, process: leader, atUs }: SeenObservation,
  states: ZabStates,
): Open {
  const { fromUs, later = [] } = open;
  const isKnown = atUs === (later.at(-1)?.atUs ?? fromUs);
  if (isKnown || later.length === LATER_MAX) return open;
  const paused = leading.find((id) => states.isPaused(id));
  if (ENDS.includes(kind) && leading.includes(leader))
    return { ...open, later: [...later, { how: 'stopped', leader, atUs }] };
  return paused === undefined
    ? open
    : { ...open, later: [...later, { how: 'paused', leader: paused, atUs }] };
}
