/** Which ACKs a leader counts, and when it commits. Paper: steps l.3.2 and l.3.3. Source: `Leader.processAck`, `tryToCommit`. */
import { hasEnoughFollowers, isQuorum, mayCommit } from '../reference/quorums.ts';
import type { Guards, Of } from './guard.ts';
import { counterOf, zxidAsPair } from '../../zxid.ts';

export const broadcastGuards: Guards = {
  watches: ['ackCounted', 'committed'],
  judge({ kind, data }, server, { input }) {
    const { role } = server;
    if (role.kind !== 'leading') return null;
    const oldest = role.proposals.outstanding[0];
    if (kind === 'committed') {
      const { zxid, voters } = data as Of<typeof kind>;
      const isFirst = oldest === undefined || oldest.record.zxid > zxid;
      const hasQuorum = mayCommit(server, zxid, voters) || hasEnoughFollowers(server, voters);
      if (!isFirst) return { guard: 'commit', what: 'overtakes', zxid, found: oldest.record.zxid };
      if (!hasQuorum) return { guard: 'commit', zxid, voters };
    } else {
      const { zxid, voters, learner: peer } = data as Of<'ackCounted'>;
      if (role.step !== 'broadcast' && role.step !== 'closing')
        return { guard: 'ack', what: 'earlyAck', peer, zxid };
      const packet = input.kind === 'message' && input.peer === peer ? input.message : null;
      // The ACK of NEWLEADER, whose counter is 0, lets the leader read ACKs that have waited.
      const isOfOther = packet?.type === 'ack' && packet.zxid !== zxid && counterOf(packet.zxid) !== 0;
      if (isOfOther) return { guard: 'ack', what: 'otherAck', peer, zxid, found: packet.zxid };
      if (voters.indexOf(peer) !== voters.length - 1) return { guard: 'ack', peer, zxid, voters };
    }
    // Without a change of members, only an ACK of the oldest proposal makes the leader look at it.
    if (
      oldest === undefined ||
      (oldest.joint === null && oldest.record.zxid !== (data as Of<'committed'>).zxid)
    )
      return null;
    if (role.hasHandedOver || server.reconfig.waiter !== null) return null;
    const isDue = (oldest.joint ?? [server.config.quorum]).every((quorum) => isQuorum(quorum, oldest.acks));
    return isDue ? { guard: 'waits', packet: `ACK (${zxidAsPair(oldest.record.zxid)})` } : null;
  },
};
