import { HELD, property } from '../../sim/index.ts';
import { hasBothQuorums } from '../server/roles/reconfigState.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer, type ZabProcess } from '../server/server.ts';

interface Ghost {
  /** The round in which each server is; index: sid. */
  rounds: readonly number[];
}

/**
 * Followers are not asked: following a server that no quorum elected costs time, but no safety. Nor are the rounds of all the votes: those of
 * servers that have decided count whatever their round, and only the last of them must be of the leader's own (`checkLeader`).
 */
export const quorumBehindDecision = property<Ghost, ZabProcess>({
  name: 'quorum behind a decision',
  mood: 'always',
  countsCases: true,
  watches: ['roundStart', 'roundAdopted', 'stateChanged'],
  init: () => ({ rounds: [] }),
  copy: ({ rounds }) => ({ rounds }),
  observe(ghost, { process, row, data }, states) {
    const observation = data as ZabObservation;
    if (observation.kind === 'roundStart' || observation.kind === 'roundAdopted') {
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
    if (round === ownRound && hasBothQuorums(server, voters)) return HELD;
    return { rows: [row], values: { leader: process, round, ownRound, voters } };
  },
});
