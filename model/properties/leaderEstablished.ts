import { HELD, type ProcessStates } from '../../sim/index.ts';
import { isStandalone, type ZabProcess } from '../server/server.ts';
import {
  changesQuiet,
  establishedLeader,
  OF_QUIET,
  owesNothing,
  type QuietTail,
  quietTail,
} from './quietTail.ts';
import { check, type PropertyRecord } from './record.ts';

interface Ghost {
  /** Since when the state is missing. */
  sinceUs: number;
  deadlineUs: number;
  servers: QuietTail['calm'];
}

/** @returns A check that an ensemble reaches a state in time, once faults have ended. */
export const dueWhenCalm = (
  isReached: (quiet: Readonly<QuietTail>, states: ProcessStates<ZabProcess>) => boolean,
) =>
  check<Ghost, QuietTail>({
    watches: OF_QUIET,
    init: () => ({ sinceUs: 0, deadlineUs: Number.POSITIVE_INFINITY, servers: null }),
    copy: ({ sinceUs, deadlineUs, servers }) => ({ sinceUs, deadlineUs, servers }),
    knows: quietTail,
    observe(ghost, seen, states, quiet) {
      if (seen.kind === 'connectionEstablished' && !changesQuiet(seen, quiet)) return null;
      const wasOwed = ghost.deadlineUs !== Number.POSITIVE_INFINITY;
      if (quiet.calm === null || isStandalone(states.stateOf(quiet.calm[0] ?? 0))) {
        ghost.deadlineUs = Number.POSITIVE_INFINITY;
        return null;
      }
      if (isReached(quiet, states)) {
        ghost.deadlineUs = Number.POSITIVE_INFINITY;
        return wasOwed ? HELD : null;
      }
      ghost.servers = quiet.calm;
      // Time that has passed on a slower clock is not counted again by a faster one.
      const beforeUs = wasOwed ? ghost.deadlineUs : 0;
      if (!wasOwed) ghost.sinceUs = seen.atUs;
      const sinceUs = Math.max(ghost.sinceUs, quiet.quorumSinceUs);
      ghost.deadlineUs = Math.max(beforeUs, sinceUs + Math.ceil(quiet.boundUs * quiet.stretch));
      return null;
    },
    deadlineUs: ({ deadlineUs }) => deadlineUs,
    isOff: (_, quiet) => owesNothing(quiet),
    overdue: ({ servers, deadlineUs }) => ({ rows: [], values: { servers, deadlineUs } }),
  });

/**
 * A leader that is lost though nothing disturbs it (its counter has come to its end, a connection of before the last fault has died) may be
 * replaced in the same time.
 *
 * Source: liveness of ZooKeeper under a quiet tail; of the specifications none checks it.
 */
export const leaderEstablished = {
  name: 'a leader is established',
  mood: 'eventually',
  sentence:
    'Once faults have ended, a quorum of connected servers establishes a leader in time, and keeps one.',
  protects: 'progress',
  harm: 'stuck',
  damage: 'A quorum ({servers}) is free of faults, and still has no working leader at {deadlineUs}',
  consequence: 'No leader',
  check: dueWhenCalm((quiet, states) => establishedLeader(quiet, states) !== null),
} as const satisfies PropertyRecord;
