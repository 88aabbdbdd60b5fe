/** How a learner answers a new epoch. Paper: steps f.1.1, f.1.2 and f.2.1. Source: `Learner.registerWithLeader`. */
import { effectsIn } from '../../../sim/replay/lastCall.ts';
import type { PacketOf } from '../../server/message.ts';
import type { Guards, Of } from './guard.ts';

/** Remembers the accepted epoch. */
export const promiseGuards: Guards<number> = {
  bug: 'promise-twice',
  watches: ['input quorum', 'epochAccepted', 'epochRefused', 'newLeaderAccepted'],
  judge({ kind, data }, server, { outbox }, promised) {
    if (kind === 'input quorum') {
      const info = effectsIn(outbox, 'send')[0]?.payload as PacketOf<'followerInfo'> | undefined;
      const isObserver = server.config.observers.includes(server.id);
      const isTrue =
        info?.acceptedEpoch === server.acceptedEpoch && (info.learnerType === 'observer') === isObserver;
      return isTrue ? null : { guard: 'ownHistory' };
    }
    if (promised === undefined) return null;
    const { leader: peer, epoch } = data as Of<'epochAccepted' | 'epochRefused' | 'newLeaderAccepted'>;
    if (kind === 'epochRefused') return epoch < promised ? null : { guard: 'refusal', peer, epoch };
    if (epoch < promised || server.acceptedEpoch !== epoch) return { guard: 'promised', peer, epoch };
    if (kind === 'newLeaderAccepted')
      return server.currentEpoch === epoch ? null : { guard: 'promised', peer, epoch };
    const sent = effectsIn(outbox, 'send')[0]?.payload as PacketOf<'ackEpoch'> | undefined;
    if (epoch === promised && sent?.currentEpoch !== null) return { guard: 'promiseOnce', peer, epoch };
    const { role, isUntrusted, database, currentEpoch } = server;
    if (!('stage' in role) || role.stage.kind !== 'awaitingSync') return null;
    const isTrue =
      sent?.zxid === (isUntrusted ? -1 : database.lastProcessedZxid) &&
      (epoch === promised || sent.currentEpoch === currentEpoch);
    return isTrue ? null : { guard: 'ownHistory' };
  },
  remember: (_seen, { acceptedEpoch }) => acceptedEpoch,
};
