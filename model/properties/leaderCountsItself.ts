import { HELD } from '../../sim/index.ts';
import type { ZabObservation } from '../server/observation.ts';
import { asServer } from '../server/server.ts';
import { type PropertyRecord, statelessCheck } from './record.ts';
import { isJointQuorum } from './reference/quorums.ts';
import { establishmentGuards } from './guards/establishment.ts';

/**
 * A server that overlooks its quorum waits until a timeout, and the next election mostly succeeds. `a leader is established` allows for that.
 * An epoch that is chosen without the leader is mostly high enough, so `a new epoch is higher` seldom notices it.
 *
 * Source: ZOOKEEPER-480, 1144, 1270.
 */
export const leaderCountsItself = {
  name: 'a leader counts itself',
  mood: 'always',
  sentence:
    'A server leads once it sees a quorum follow it in the current round. It is in the quorum that chooses the epoch, and serves once a quorum, including itself, has acknowledged NEWLEADER. It takes no step without its quorum, and counts no learner that is ahead of it.',
  protects: 'progress',
  harm: 'stuck',
  damage: (p) =>
    ({
      epochProposed: 'Server {server} chooses its epoch without counting itself',
      quorumSeen: 'Server {server} keeps looking, although a quorum follows it',
    })[p.why] ?? 'Server {server} has the ACKs of NEWLEADER from a quorum, and still waits',
  guards: establishmentGuards,
  check: statelessCheck({
    watches: ['quorumSeen', 'epochProposed', 'epochEstablished', 'newLeaderAckReceived'],
    observe(_ghost, { data, process, row }, states) {
      const server = asServer(states.stateOf(process));
      if (server === null) return null;
      const { role } = server;
      const seen = data as ZabObservation;
      if (seen.kind === 'epochProposed' && seen.voters.includes(process)) return HELD;
      const waits =
        seen.kind === 'quorumSeen'
          ? role.kind === 'looking' &&
            seen.set === 'outofelection' &&
            seen.vote.leader === process &&
            seen.round === server.logicalClock
          : role.kind === 'leading' &&
            role.step === 'newLeaderAck' &&
            !role.isQuorumFormed &&
            isJointQuorum(server, role.newLeaderAcks);
      if (waits || seen.kind === 'epochProposed')
        return { rows: [row], values: { server: process, what: seen.kind } };
      return seen.kind === 'newLeaderAckReceived' ? HELD : null;
    },
  }),
} as const satisfies PropertyRecord;
