/**
 * The three quorums for which a new leader waits. `leadership.ts` has the checks of an established leader.
 *
 * Paper: steps l.1.1, l.1.2 and l.2.2. Source: `Leader.getEpochToPropose`, `waitForEpochAck`, `waitForNewLeaderAck`, `lead`.
 */
import { effectsIn } from '../../../sim/replay/lastCall.ts';
import type { LeaderRole } from '../../server/roles/leaderRole.ts';
import { makeZxid } from '../../zxid.ts';
import { canChangeMembers, isJointQuorum, isQuorum, pendingAt } from '../reference/quorums.ts';
import type { Broken, Checked, Guards, Of, ZabCall } from './guard.ts';
import { judgeDrop, judgeHalfTick, judgeStepDown } from './leadership.ts';
import type { QuorumSystem } from '../../configuration/quorum.ts';

type History = LeaderRole['stateSummary'];

/** The leader's history when it was elected, and the servers that have sent FOLLOWERINFO, a new promise, and the ACK of NEWLEADER. */
export interface Heard {
  readonly history: History;
  /** After the last event that was judged. */
  readonly role: LeaderRole;
  readonly seenVersion: number;
  readonly former: QuorumSystem | null;
  readonly registered: readonly number[];
  readonly promised: readonly number[];
  readonly synced: readonly number[];
}

export const HALF_TICK = 'input leaderLoop';

export const establishmentGuards: Guards<Heard> = {
  watches: [
    'leaderStarts',
    'learnerRegistered',
    'epochProposed',
    'ackEpochReceived',
    'learnerAhead',
    'syncDecided',
    'epochEstablished',
    'newLeaderAckReceived',
    'leaderEstablished',
    'learnerDropped',
    'steppedDown',
    'configurationSeen',
    'configurationActivated',
    HALF_TICK,
  ],
  judge({ kind, data }, server, call, heard) {
    const { role } = server;
    if (heard === undefined) return null;
    if (kind === HALF_TICK) return judgeHalfTick(server, heard.role, heard.former, call);
    if (kind === 'steppedDown') return judgeStepDown(data as Of<typeof kind>, heard.role, call);
    if (role.kind !== 'leading' || role.step === 'closing') return null;
    const { epoch } = role;
    switch (kind) {
      case 'learnerRegistered':
        return judgeRegistration(data as Of<typeof kind>, server, role, heard, call);
      case 'learnerDropped':
        return judgeDrop(data as Of<typeof kind>, server, call);
      case 'configurationSeen':
        return role.step !== 'broadcast' && heard.seenVersion > 0 ? { guard: 'pending' } : null;
      case 'epochProposed':
        return mayChooseEpoch(server, heard.registered)
          ? null
          : { guard: 'epochQuorum', epoch, voters: heard.registered };
      case 'ackEpochReceived':
        return judgePromise(data as Of<typeof kind>, server, role, heard);
      case 'learnerAhead': {
        const { learner: peer, theirs } = data as Of<typeof kind>;
        const isRight = isAhead(server, peer, theirs, heard) && !role.isElectionFinished;
        return isRight ? null : { guard: 'drops', peer };
      }
      case 'syncDecided':
      case 'epochEstablished':
        return role.step === 'broadcast' || mayChooseEpoch(server, heard.promised)
          ? null
          : { guard: 'promiseQuorum', epoch, voters: heard.promised };
      case 'newLeaderAckReceived':
        return judgeAck(data as Of<typeof kind>, server, role, heard, call);
      case 'leaderEstablished':
        if (!mayServe(server, heard.synced)) return { guard: 'historyQuorum', epoch, voters: heard.synced };
        return server.currentEpoch === epoch ? null : { guard: 'historyQuorum', what: 'oldEpoch', epoch };
      default:
        return null;
    }
  },
  remember({ kind, data }, { id, role, currentEpoch, database, reconfig }, heard) {
    if (role.kind !== 'leading') return undefined;
    if (kind === 'leaderStarts' || heard === undefined) {
      const history = { currentEpoch, zxid: database.lastProcessedZxid };
      return {
        history,
        role,
        seenVersion: reconfig.seen.version,
        former: null,
        registered: [id],
        promised: [id],
        synced: [id],
      };
    }
    const { history, seenVersion, former, registered, promised, synced } = heard;
    const isPromise = kind === 'ackEpochReceived' && isNewPromise(data as Of<typeof kind>);
    const isAck =
      kind === 'newLeaderAckReceived' && (data as Of<typeof kind>).zxid === makeZxid(role.epoch, 0);
    // A proposal can outlive only the change that is committed before it.
    const isChange = kind === 'configurationActivated';
    return {
      history,
      role,
      seenVersion,
      former: isChange ? (role.proposals.outstanding[0]?.joint?.[0] ?? null) : former,
      registered: kind === 'learnerRegistered' ? withLearner(registered, data) : registered,
      promised: isPromise ? withLearner(promised, data) : promised,
      synced: isAck ? withLearner(synced, data) : synced,
    };
  },
};

function withLearner(ids: readonly number[], data: unknown): readonly number[] {
  const { learner } = data as { readonly learner: number };
  return ids.includes(learner) ? ids : [...ids, learner];
}

const isEpochQuorum = (server: Checked, ids: readonly number[]): boolean =>
  canChangeMembers(server) ? isJointQuorum(server, ids) : isQuorum(server.config.quorum, ids);

/** Old releases count observers, too (ZOOKEEPER-2959). */
const hasEnoughHeads = ({ release, config }: Checked, ids: readonly number[]): boolean =>
  release.observersJoinEpoch && 2 * ids.length > config.quorum.voters.length;

const mayChooseEpoch = (server: Checked, ids: readonly number[]): boolean =>
  isEpochQuorum(server, ids) || hasEnoughHeads(server, ids);

const mayServe = (server: Checked, ids: readonly number[]): boolean =>
  isJointQuorum(server, ids) || hasEnoughHeads(server, ids);

const isNewPromise = ({ currentEpoch, zxid }: Of<'ackEpochReceived'>): boolean =>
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
      return { guard: 'ahead', what: 'newerConfiguration', peer };
  if (server.acceptedEpoch !== epoch && effectsIn(outbox, 'send').length > 0)
    return { guard: 'epochQuorum', what: 'earlyEpoch', peer };
  return step === 'epoch' && isEpochQuorum(server, [...registered, peer])
    ? { guard: 'waits', packet: 'FOLLOWERINFO' }
    : null;
}

function judgePromise(
  acked: Of<'ackEpochReceived'>,
  server: Checked,
  role: LeaderRole,
  heard: Heard,
): Broken {
  const { learner: peer, currentEpoch, zxid } = acked;
  if (currentEpoch !== null && isAhead(server, peer, { currentEpoch, zxid }, heard)) {
    const { currentEpoch: ownEpoch, zxid: ownZxid } = heard.history;
    return { guard: 'ahead', peer, epoch: currentEpoch, found: zxid, ownEpoch, ownZxid };
  }
  if (isNewPromise(acked))
    return !role.isElectionFinished && isEpochQuorum(server, [...heard.promised, peer])
      ? { guard: 'waits', packet: 'ACKEPOCH' }
      : null;
  const isCounted = acked.counted || (role.electing.includes(peer) && !heard.promised.includes(peer));
  return isCounted ? { guard: 'oldPromise', peer, epoch: role.epoch } : null;
}

function judgeAck(
  { learner, zxid, counted }: Of<'newLeaderAckReceived'>,
  server: Checked,
  { step, epoch, isQuorumFormed }: LeaderRole,
  { synced }: Heard,
  { outbox }: ZabCall,
): Broken {
  const isOfEpoch = zxid === makeZxid(epoch, 0);
  if (counted && !isOfEpoch)
    return { guard: 'historyQuorum', what: 'otherAck', peer: learner, found: zxid, zxid: makeZxid(epoch, 0) };
  if (step === 'broadcast') return null;
  const all = isOfEpoch ? [...synced, learner] : synced;
  if (isQuorumFormed && !mayServe(server, all)) return { guard: 'historyQuorum', epoch, voters: all };
  // The only packet that answers this ACK is UPTODATE.
  if (effectsIn(outbox, 'post', 'toLearner').length > 0)
    return { guard: 'historyQuorum', what: 'earlyAnswer', peer: learner };
  return step === 'newLeaderAck' && !isQuorumFormed && isJointQuorum(server, all)
    ? { guard: 'waits', packet: 'ACK (NEWLEADER)' }
    : null;
}
