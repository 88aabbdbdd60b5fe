/**
 * The three quorums for which a new leader waits, and the one that it must keep.
 *
 * Paper: steps l.1.1, l.1.2 and l.2.2. Source: `Leader.getEpochToPropose`, `waitForEpochAck`, `waitForNewLeaderAck`, `lead`.
 */
import { effectsIn } from '../../../sim/replay/lastCall.ts';
import { answersUntilTick } from '../../server/roles/contacts.ts';
import type { LeaderRole } from '../../server/roles/leaderRole.ts';
import { makeZxid } from '../../zxid.ts';
import { canChangeMembers, isJointQuorum, isQuorum, pendingAt } from '../reference/quorums.ts';
import type { Broken, Checked, Guards, Of, ZabCall } from './guard.ts';

type History = LeaderRole['stateSummary'];

/** The leader's history when it was elected, and the servers that have sent FOLLOWERINFO, a new promise, and the ACK of NEWLEADER. */
export interface Heard {
  readonly history: History;
  readonly registered: readonly number[];
  readonly promised: readonly number[];
  readonly synced: readonly number[];
}

const HALF_TICK = 'input leaderLoop';

export const establishmentGuards: Guards<Heard> = {
  watches: [
    'leaderStarts',
    'learnerRegistered',
    'epochProposed',
    'epochAcked',
    'learnerAhead',
    'syncDecided',
    'epochEstablished',
    'newLeaderAcked',
    'leaderActive',
    HALF_TICK,
  ],
  judge({ kind, data }, server, call, heard) {
    const { role } = server;
    if (role.kind !== 'leading' || role.step === 'closing') return null;
    if (kind === HALF_TICK) return keepsQuorum(server, role, call) ? null : { guard: 'stepDown' };
    if (heard === undefined) return null;
    const { epoch } = role;
    switch (kind) {
      case 'learnerRegistered':
        return judgeRegistration(data as Of<typeof kind>, server, role, heard, call);
      case 'epochProposed':
        return mayChooseEpoch(server, heard.registered) ? null : { guard: 'epochQuorum', epoch };
      case 'epochAcked':
        return judgePromise(data as Of<typeof kind>, server, role, heard);
      case 'learnerAhead': {
        const { learner: peer, theirs } = data as Of<typeof kind>;
        const isRight = isAhead(server, peer, theirs, heard) && !role.isElectionFinished;
        return isRight ? null : { guard: 'notAhead', peer };
      }
      case 'syncDecided':
      case 'epochEstablished':
        return role.step === 'broadcast' || mayChooseEpoch(server, heard.promised)
          ? null
          : { guard: 'promiseQuorum', epoch };
      case 'newLeaderAcked':
        return judgeAck(data as Of<typeof kind>, server, role, heard, call);
      case 'leaderActive':
        return mayServe(server, heard.synced) && server.currentEpoch === epoch
          ? null
          : { guard: 'historyQuorum', epoch };
      default:
        return null;
    }
  },
  remember({ kind, data }, { id, role, currentEpoch, database }, heard) {
    if (kind === 'leaderStarts') {
      const history = { currentEpoch, zxid: database.lastProcessedZxid };
      return { history, registered: [id], promised: [id], synced: [id] };
    }
    if (heard === undefined || role.kind !== 'leading' || kind === HALF_TICK) return heard;
    const { learner, zxid } = data as Of<'newLeaderAcked'>;
    const { history, registered, promised, synced } = heard;
    const added = (ids: readonly number[], counts: boolean) =>
      counts && !ids.includes(learner) ? [...ids, learner] : ids;
    return {
      history,
      registered: added(registered, kind === 'learnerRegistered'),
      promised: added(promised, kind === 'epochAcked' && isNewPromise(data as Of<typeof kind>)),
      synced: added(synced, kind === 'newLeaderAcked' && zxid === makeZxid(role.epoch, 0)),
    };
  },
};

const isEpochQuorum = (server: Checked, ids: readonly number[]): boolean =>
  canChangeMembers(server) ? isJointQuorum(server, ids) : isQuorum(server.config.quorum, ids);

/** Old releases count observers, too (ZOOKEEPER-2959). */
const hasEnoughHeads = ({ release, config }: Checked, ids: readonly number[]): boolean =>
  release.observersJoinEpoch && 2 * ids.length > config.quorum.voters.length;

const mayChooseEpoch = (server: Checked, ids: readonly number[]): boolean =>
  isEpochQuorum(server, ids) || hasEnoughHeads(server, ids);

const mayServe = (server: Checked, ids: readonly number[]): boolean =>
  isJointQuorum(server, ids) || hasEnoughHeads(server, ids);

const isNewPromise = ({ currentEpoch, zxid }: Of<'epochAcked'>): boolean =>
  currentEpoch !== null && currentEpoch >= 0 && zxid >= 0;

/** What only a pending voter has is not committed. */
function isAhead(server: Checked, id: number, theirs: History, { history }: Heard): boolean {
  const isJoiner = !server.config.quorum.voters.includes(id) && pendingAt(server)?.quorum.voters.includes(id);
  if (isJoiner === true && canChangeMembers(server)) return false;
  return (theirs.currentEpoch - history.currentEpoch || theirs.zxid - history.zxid) > 0;
}

function judgeRegistration(
  { learner: peer }: Of<'learnerRegistered'>,
  server: Checked,
  { step, epoch }: LeaderRole,
  { registered }: Heard,
  { input, outbox }: ZabCall,
): Broken {
  if (input.kind === 'message' && input.message.type === 'followerInfo' && server.release.knowsReconfig)
    if ((input.message.configVersion ?? 0) > server.config.membership.version)
      return { guard: 'ahead', peer };
  if (server.acceptedEpoch !== epoch && effectsIn(outbox, 'send').length > 0)
    return { guard: 'epochQuorum', epoch };
  return step === 'epoch' && isEpochQuorum(server, [...registered, peer]) ? { guard: 'waits' } : null;
}

function judgePromise(acked: Of<'epochAcked'>, server: Checked, role: LeaderRole, heard: Heard): Broken {
  const { learner: peer, currentEpoch, zxid } = acked;
  if (currentEpoch !== null && isAhead(server, peer, { currentEpoch, zxid }, heard))
    return { guard: 'ahead', peer };
  if (isNewPromise(acked))
    return !role.isElectionFinished && isEpochQuorum(server, [...heard.promised, peer])
      ? { guard: 'waits' }
      : null;
  const isCounted = acked.counted || (role.electing.includes(peer) && !heard.promised.includes(peer));
  return isCounted ? { guard: 'oldPromise', peer, epoch: role.epoch } : null;
}

function judgeAck(
  { learner, zxid, counted }: Of<'newLeaderAcked'>,
  server: Checked,
  { step, epoch, isQuorumFormed }: LeaderRole,
  { synced }: Heard,
  { outbox }: ZabCall,
): Broken {
  const isOfEpoch = zxid === makeZxid(epoch, 0);
  if (counted && !isOfEpoch) return { guard: 'historyQuorum', epoch };
  if (step === 'broadcast') return null;
  const all = isOfEpoch ? [...synced, learner] : synced;
  // The only packet that answers this ACK is UPTODATE.
  if ((isQuorumFormed && !mayServe(server, all)) || effectsIn(outbox, 'post', 'toLearner').length > 0)
    return { guard: 'historyQuorum', epoch };
  return step === 'newLeaderAck' && !isQuorumFormed && isJointQuorum(server, all) ? { guard: 'waits' } : null;
}

/** After each full tick. An observer acknowledges nothing, so it does not count as the voter that it is about to become. */
function keepsQuorum(
  server: Checked,
  { tick, tickSkip, handlers, proposals }: LeaderRole,
  { outbox }: ZabCall,
): boolean {
  if (!tickSkip || server.reconfig.waiter !== null) return true;
  const alive = [server.id];
  // The leader drops slow followers after it has counted.
  for (const { payload } of effectsIn(outbox, 'observe', 'learnerDropped'))
    alive.push((payload as Of<'learnerDropped'>).learner);
  for (const handler of handlers) {
    const { sid, step, learnerType } = handler;
    if (step === 'info' || answersUntilTick(server, handler) < tick) continue;
    if (learnerType === 'participant' || server.config.quorum.voters.includes(sid)) alive.push(sid);
  }
  const [oldest] = proposals.outstanding;
  const old = oldest?.joint?.[0];
  return (
    isJointQuorum(server, alive) && (old === undefined || isQuorum(old, alive.concat(oldest?.acks ?? [])))
  );
}
