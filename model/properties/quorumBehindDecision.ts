import { HELD } from '../../sim/index.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer } from '../server/server.ts';
import { check, type PropertyRecord } from './record.ts';
import { isJointQuorum } from './reference/quorums.ts';

interface Ghost {
  /** The round in which each server is; index: sid. */
  rounds: readonly number[];
}

/**
 * Followers are not asked: following a server that no quorum elected costs time, but no safety. Nor are the rounds of all the votes: those of
 * servers that have decided count whatever their round, and only the last of them must be of the leader's own (`checkLeader`).
 */
export const quorumBehindDecision = {
  name: 'quorum behind a decision',
  mood: 'always',
  sentence:
    'A server becomes leader only with the votes of a quorum, cast in its own round, or by a hand-over in a reconfiguration.',
  protects: 'progress',
  harm: 'election',
  damage: (p) =>
    p.values['round'] === p.values['ownRound']
      ? 'Server {leader} leads without the votes of a quorum (votes from: {voters})'
      : 'Server {leader} leads with the votes of round {round}, although it is in round {ownRound}',
  check: check<Ghost>({
    watches: ['roundStarted', 'roundAdopted', 'stateChanged'],
    init: () => ({ rounds: [] }),
    copy: ({ rounds }) => ({ rounds }),
    observe(ghost, { process, row, data }, states) {
      const observation = data as ZabObservation;
      if (observation.kind === 'roundStarted' || observation.kind === 'roundAdopted') {
        const rounds = ghost.rounds.slice();
        while (rounds.length <= process) rounds.push(0);
        rounds[process] = observation.round;
        ghost.rounds = rounds;
      }
      if (observation.kind !== 'stateChanged' || observation.to !== 'LEADING') return null;
      if (observation.reason === 'reconfigured') return null; // The leader before has designated it.
      const { round, voters } = observation;
      const server = asServer(states.stateOf(process));
      if (server === null) return null;
      const ownRound = ghost.rounds[process];
      if (round === ownRound && isJointQuorum(server, voters)) return HELD;
      return { rows: [row], values: { leader: process, round, ownRound, voters } };
    },
  }),
} as const satisfies PropertyRecord;
