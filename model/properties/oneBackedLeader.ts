import { HELD, type ProcessStates } from '../../sim/index.ts';
import { backersOf } from '../server/leader.ts';
import type { StateChanged } from '../server/electionObservation.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer, type ZabProcess } from '../server/server.ts';
import { check, type PropertyRecord } from './record.ts';
import { isJointQuorum } from './reference/quorums.ts';

interface Leadership {
  readonly id: number;
  /** Row of the trace in which it became leader. */
  readonly row: number;
  /** The voters that it took for a quorum although they are not one; otherwise null. */
  readonly tooFew: readonly number[] | null;
}

/** Replaced, never edited. */
interface Ghost {
  leaders: readonly Leadership[];
}

/**
 * A lemma about phase 0. Over time two servers may well lead in one round: 3 decides, and 1 and 2, still in their last wait, hear of 4 and elect
 * it. Then 3 has lost its quorum. What must not be is that both are backed at once. A leader that was content with less than a quorum is backed
 * by those that elected it.
 */
export const oneBackedLeader = {
  name: 'one elected leader per round',
  mood: 'always',
  sentence: 'No two servers lead in the same round, each with the votes of a quorum.',
  protects: 'progress',
  harm: 'election',
  damage: 'Servers {leaders} are both elected in round {round}',
  consequence: 'Two leaders',
  check: check<Ghost>({
    watches: ['stateChanged', 'voteChanged', 'roundStarted', 'roundAdopted'],
    init: () => ({ leaders: [] }),
    copy: ({ leaders }) => ({ leaders }),
    observe(ghost, { process, row, data }, states) {
      const observation = data as ZabObservation;
      if (observation.kind === 'stateChanged') {
        const others = ghost.leaders.filter(({ id }) => id !== process);
        ghost.leaders =
          observation.to === 'LEADING'
            ? [...others, { id: process, row, tooFew: tooFewIn(observation, process, states) }]
            : others;
      }
      const held = observation.kind === 'stateChanged' && observation.to === 'LEADING' ? HELD : null;
      if (ghost.leaders.length < 2) return held;
      const backed = ghost.leaders.filter((leader) => isBacked(leader, states));
      for (const [index, one] of backed.entries()) {
        const other = backed.find(
          ({ id }, later) => later > index && roundOf(id, states) === roundOf(one.id, states),
        );
        if (other === undefined) continue;
        const round = roundOf(one.id, states);
        return {
          rows: [...new Set([one.row, other.row, row])],
          values: { leaders: [one.id, other.id], round },
        };
      }
      return held;
    },
  }),
} as const satisfies PropertyRecord;

function tooFewIn(
  { voters }: StateChanged,
  id: number,
  states: ProcessStates<ZabProcess>,
): readonly number[] | null {
  const server = asServer(states.stateOf(id));
  return voters.length === 0 || server === null || isJointQuorum(server, voters) ? null : voters;
}

function isBacked({ id, tooFew }: Leadership, states: ProcessStates<ZabProcess>): boolean {
  const server = asServer(states.stateOf(id));
  if (server === null || server.role.kind !== 'leading') return false;
  const backers = backersOf(id, server.currentVote.round, states);
  return isJointQuorum(server, backers) || (tooFew?.every((voter) => backers.includes(voter)) ?? false);
}

const roundOf = (id: number, states: ProcessStates<ZabProcess>): number | undefined =>
  asServer(states.stateOf(id))?.currentVote.round;
