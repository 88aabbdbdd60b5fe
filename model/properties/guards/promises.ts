/** How a learner answers a new epoch. Paper: steps f.1.1, f.1.2 and f.2.1. Source: `Learner.registerWithLeader`. */
import { effectsIn } from '../../../sim/replay/lastCall.ts';
import type { PacketOf } from '../../server/message.ts';
import type { Broken, Guards, Of } from './guard.ts';

const misreported = (field: string, found: unknown, expected: unknown): Broken =>
  found === expected ? null : { guard: 'ownHistory', field, found: found ?? null, expected };

/** Remembers the accepted epoch. */
export const promiseGuards: Guards<number> = {
  bug: 'promise-twice',
  watches: ['input quorum', 'ackEpochSent', 'epochRefused', 'newLeaderAckSent'],
  judge({ kind, data }, server, { outbox }, promised) {
    if (kind === 'input quorum') {
      const info = effectsIn(outbox, 'send')[0]?.payload as PacketOf<'followerInfo'> | undefined;
      const isObserver = server.config.observers.includes(server.id);
      return (
        misreported('acceptedEpoch', info?.acceptedEpoch, server.acceptedEpoch) ??
        misreported('learnerType', info?.learnerType, isObserver ? 'observer' : 'participant')
      );
    }
    if (promised === undefined) return null;
    const { leader: peer, epoch } = data as Of<'ackEpochSent' | 'epochRefused' | 'newLeaderAckSent'>;
    if (kind === 'epochRefused') return epoch < promised ? null : { guard: 'refusal', peer, epoch };
    const field =
      kind === 'newLeaderAckSent' && epoch >= promised && server.acceptedEpoch === epoch
        ? 'currentEpoch'
        : 'acceptedEpoch';
    const found = epoch < promised ? promised : server[field];
    if (found !== epoch) return { guard: 'promised', peer, epoch, field, found };
    if (kind === 'newLeaderAckSent') return null;
    const sent = effectsIn(outbox, 'send')[0]?.payload as PacketOf<'ackEpoch'> | undefined;
    if (epoch === promised && sent?.currentEpoch !== null) return { guard: 'promiseOnce', peer, epoch };
    const { role, isUntrusted, database, currentEpoch, log, snapshots } = server;
    if (!('stage' in role) || role.stage.kind !== 'awaitingSync') return null;
    const logged = log.last()?.record.zxid ?? 0;
    // A restart would replay what the log has beyond the newest snapshot. Older releases go on logging after a role has ended.
    if (
      !isUntrusted &&
      server.release.gapsRefused &&
      logged > Math.max(database.lastProcessedZxid, snapshots.at(-1)?.zxid ?? 0)
    )
      return { guard: 'ownHistory', what: 'hidesLog', found: sent?.zxid, expected: logged };
    return (
      misreported('zxid', sent?.zxid, isUntrusted ? -1 : database.lastProcessedZxid) ??
      (epoch === promised ? null : misreported('currentEpoch', sent?.currentEpoch, currentEpoch))
    );
  },
  remember: (_seen, { acceptedEpoch }) => acceptedEpoch,
};
