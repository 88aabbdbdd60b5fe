/** An outage may begin for one reason, and go on for another: a leader that waits for its followers is killed. */
import type { Server } from '../../../model/index.ts';
import type { ProcessId, SeenObservation } from '../../../sim/index.ts';
import type { LaterCause } from '../../text/outages.ts';
import type { ZabStates } from '../serverFacts.ts';

export const ENDS: readonly string[] = ['kill', 'powerOff', 'exit'];

/** More do not fit in a sentence. */
const LATER_MAX = 3;

/** The row of a fault comes before the row of the server that it stops, so that server still counts. */
export const leadingAfter = (
  before: readonly ProcessId[],
  { kind }: SeenObservation,
  running: readonly Readonly<Server>[],
  states: ZabStates,
): readonly ProcessId[] =>
  kind === 'fault'
    ? before.filter((id) => !states.isPaused(id))
    : running.flatMap(({ id, role }) => (role.kind === 'leading' ? id : []));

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
