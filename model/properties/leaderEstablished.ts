import { HELD, type ProcessStates } from '../../sim/index.ts';
import { isStandalone, type ZabProcess } from '../server/server.ts';
import { DISTURBING, establishedLeader, isDisturbance, type QuietTail, quietTail } from './quietTail.ts';
import { check, type PropertyRecord } from './record.ts';

interface Ghost {
  deadlineUs: number;
  servers: QuietTail['calm'];
}

/** @returns A check that an ensemble reaches a state in time, once faults have ended. */
export const dueWhenCalm = (
  isReached: (quiet: Readonly<QuietTail>, states: ProcessStates<ZabProcess>) => boolean,
) =>
  check<Ghost, QuietTail>({
    watches: [...DISTURBING, 'stateChanged', 'leaderActive', 'learnerActive', 'steppedDown', 'leaderLost'],
    init: () => ({ deadlineUs: Number.POSITIVE_INFINITY, servers: null }),
    copy: ({ deadlineUs, servers }) => ({ deadlineUs, servers }),
    knows: quietTail,
    observe(ghost, seen, states, quiet) {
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
      if (!wasOwed || isDisturbance(seen))
        ghost.deadlineUs = Math.max(seen.atUs, quiet.sinceUs) + quiet.boundUs;
      return null;
    },
    deadlineUs: ({ deadlineUs }) => deadlineUs,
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
  harm: 'stuck',
  damage: 'A quorum ({servers}) is free of faults, and still has no working leader at {deadlineUs}',
  consequence: 'No leader',
  check: dueWhenCalm((quiet, states) => establishedLeader(quiet, states) !== null),
} as const satisfies PropertyRecord;
