import { HELD, property } from '../../sim/index.ts';
import { isStandalone, type ZabProcess } from '../server/server.ts';
import { DISTURBING, establishedLeader, isDisturbance, type QuietTail, quietTail } from './quietTail.ts';

interface Ghost {
  deadlineUs: number;
}

/**
 * A leader that is lost though nothing disturbs it (its counter has come to its end, a connection of before the last fault has died) may be
 * replaced in the same time.
 *
 * Source: liveness of ZooKeeper under a quiet tail; of the specifications none checks it.
 */
export const leaderEstablished = property<Ghost, ZabProcess, QuietTail>({
  name: 'a leader is established',
  mood: 'eventually',
  countsCases: true,
  watches: [...DISTURBING, 'stateChanged', 'leaderActive', 'learnerActive', 'steppedDown', 'leaderLost'],
  init: () => ({ deadlineUs: Number.POSITIVE_INFINITY }),
  copy: ({ deadlineUs }) => ({ deadlineUs }),
  knows: quietTail,
  observe(ghost, seen, states, quiet) {
    const wasOwed = ghost.deadlineUs !== Number.POSITIVE_INFINITY;
    if (quiet.calm === null || isStandalone(states.stateOf(quiet.calm[0] ?? 0))) {
      ghost.deadlineUs = Number.POSITIVE_INFINITY;
      return null;
    }
    if (establishedLeader(quiet, states) !== null) {
      ghost.deadlineUs = Number.POSITIVE_INFINITY;
      return wasOwed ? HELD : null;
    }
    if (!wasOwed || isDisturbance(seen))
      ghost.deadlineUs = Math.max(seen.atUs, quiet.sinceUs) + quiet.boundUs;
    return null;
  },
  deadlineUs: ({ deadlineUs }) => deadlineUs,
});
