/**
 * The leader counts answers, and acts when a quorum has given them. Three times: who has connected (then it proposes an epoch), who has accepted
 * the epoch, and who has its history (then it serves). The threads that wait for them are in `lead.ts` and `packetsFromLearner.ts`;
 * `commit.ts` counts who has logged a proposal.
 *
 * Paper: steps l.1.1, l.1.2, l.2.2. Source: `Leader.getEpochToPropose`, `waitForEpochAck`, `waitForNewLeaderAck`; `SyncedLearnerTracker`.
 */
import type { Configuration } from '../../configuration/configuration.ts';
import { keepsFiles } from '../membership/files.ts';
import { hasPendingQuorum, pendingOf } from '../../server/roles/reconfigState.ts';
import { containsQuorum, neededForQuorum } from '../../configuration/quorum.ts';
import { areEnoughFollowers } from '../../server/leader.ts';
import { processTimeUs, type Server } from '../../server/server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { writeAtomically } from '../../server/writeAtomically.ts';
import { epochOf } from '../../zxid.ts';
import { leaderRole, setLeader } from '../../server/roles/leaderState.ts';

/** How long the leader's main thread waits. */
export const QUORUM_WAIT = 'rendezvous';

export const quorumWaitUs = ({ config }: Server): number => config.initLimit * config.tickTime * 1_000;

/** An old leader counts ticks while it waits for its history to be acknowledged, and gives up after one more than initLimit. */
export const historyWaitUs = (self: Server): number =>
  quorumWaitUs(self) + (self.release.quorumSeenAtTick ? self.config.tickTime * 1_000 : 0);

export function armQuorumWait(self: Server, out: ZabOutbox, waitUs = quorumWaitUs(self)): void {
  setLeader(self, { quorumWaitEndsUs: processTimeUs(self) + waitUs });
  out.setTimer(QUORUM_WAIT, waitUs);
}

/**
 * One more server reports which epoch it has accepted. The new epoch is one above the highest of all that come before a quorum is complete,
 * observers and strangers included; only voters make the quorum, and the leader must be one of it.
 *
 * @returns Whether the epoch is fixed and on disk, so that a learner need not wait.
 *
 * Paper: step l.1.1. Source: `Leader.getEpochToPropose`.
 */
export function joinEpoch(self: Server, sid: number, lastAccepted: number, out: ZabOutbox): boolean {
  const role = leaderRole(self);
  if (role.step === 'storingAcceptedEpoch') return false;
  if (role.step !== 'epoch') return true;
  const raises = isOn(self.config, 'ZOOKEEPER-1343') ? lastAccepted > role.epoch : lastAccepted >= role.epoch;
  const epoch = raises ? lastAccepted + 1 : role.epoch;
  const connecting = countsInDiscovery(self, sid) ? withSid(role.connecting, sid) : role.connecting;
  setLeader(self, { epoch, connecting });
  const hasLeader = connecting.includes(self.id) || isOn(self.config, 'ZOOKEEPER-1270');
  if (!hasLeader || !isQuorumForEpoch(self, connecting)) return false;
  const promised = epochToPropose(self, epoch);
  out.cancelTimer(QUORUM_WAIT);
  out.observe({
    kind: 'epochProposed',
    epoch: promised,
    voters: connecting,
    needed: neededForQuorum(self.config.quorum),
  });
  const isForgotten = isOn(self.config, 'forget-accepted-epoch');
  const ticket = isForgotten ? out.sync() : writeAtomically('acceptedEpoch', promised, out);
  setLeader(self, { epoch: promised, step: 'storingAcceptedEpoch', ticket });
  return false;
}

/**
 * One more server has accepted the epoch. Who promised it before does not count again.
 *
 * @returns Whether a quorum has, so that a learner need not wait.
 *
 * Paper: step l.1.2. Source: `Leader.waitForEpochAck`.
 */
export function joinEpochAck(
  self: Server,
  sid: number,
  { currentEpoch, zxid }: { readonly currentEpoch: number | null; readonly zxid: number },
  out: ZabOutbox,
): boolean {
  const role = leaderRole(self);
  if (role.isElectionFinished) return true;
  const counted = (currentEpoch ?? -1) !== -1 && zxid !== -1 && countsInDiscovery(self, sid);
  if (sid !== self.id) out.observe({ kind: 'ackEpochReceived', learner: sid, currentEpoch, zxid, counted });
  const electing = counted ? withSid(role.electing, sid) : role.electing;
  setLeader(self, { electing });
  if (!electing.includes(self.id) || !isQuorumForEpoch(self, electing)) return false;
  out.cancelTimer(QUORUM_WAIT);
  finishElection(self, out);
  return true;
}

/** The epoch is accepted by a quorum: it is stored as current. The threads of the learners need not wait for that. */
export function finishElection(self: Server, out: ZabOutbox): void {
  const isForgotten = isOn(self.config, 'forget-current-epoch');
  const ticket = isForgotten ? out.sync() : writeAtomically('currentEpoch', leaderRole(self).epoch, out);
  setLeader(self, { isElectionFinished: true, step: 'storingCurrentEpoch', ticket });
}

/**
 * One more server has the leader's history on disk.
 *
 * @returns Whether a quorum has.
 *
 * Paper: step l.2.2. Source: `Leader.waitForNewLeaderAck`.
 */
export function joinNewLeader(self: Server, sid: number, zxid: number, out: ZabOutbox): boolean {
  const role = leaderRole(self);
  if (role.isQuorumFormed) return true;
  const isCounted = counts(self, sid) || votesInPending(self, sid) || self.release.observersAckHistory;
  if (sid !== self.id) out.observe({ kind: 'newLeaderAckReceived', learner: sid, zxid, counted: isCounted });
  const newLeaderAcks = isCounted ? withSid(role.newLeaderAcks, sid) : role.newLeaderAcks;
  const isUnchecked = sid === self.id && isOn(self.config, 'ZOOKEEPER-1144');
  const isQuorumFormed =
    !isUnchecked &&
    isQuorumToLead(self, newLeaderAcks) &&
    (hasPendingQuorum(self, newLeaderAcks) || isOn(self.config, 'establish-with-old-quorum'));
  setLeader(self, { newLeaderAcks, isQuorumFormed });
  return isQuorumFormed;
}

/** One above all that the quorum has promised; or what a variant takes for it. */
function epochToPropose(self: Readonly<Server>, epoch: number): number {
  if (isOn(self.config, 'ZOOKEEPER-335')) return epochOf(self.database.lastProcessedZxid) + 1;
  return isOn(self.config, 'epoch-is-round') ? self.logicalClock : epoch;
}

const withSid = (sids: readonly number[], sid: number): readonly number[] =>
  sids.includes(sid) ? sids : [...sids, sid];

/** Whether a server's word counts towards a leader's quorums: a voter's does. */
export const counts = (self: QuorumCounter, sid: number): boolean =>
  self.config.quorum.voters.includes(sid) || isOn(self.config, 'observers-count');

export const votesInPending = (self: Readonly<Server>, sid: number): boolean =>
  pendingOf(self)?.quorum.voters.includes(sid) ?? false;

const observersJoinEpoch = (self: Readonly<Server>): boolean =>
  self.release.observersJoinEpoch || isOn(self.config, 'ZOOKEEPER-2959');

const countsInDiscovery = (self: Readonly<Server>, sid: number): boolean =>
  counts(self, sid) || observersJoinEpoch(self) || (asksPendingForEpoch(self) && votesInPending(self, sid));

/** ZooKeeper chooses an epoch with the active configuration alone, although the pending one may be in use already: see docs/reference/open-bugs.md. */
const asksPendingForEpoch = (self: Readonly<Server>): boolean =>
  keepsFiles(self) && !isOn(self.config, 'epoch-by-old-quorum');

const isQuorumForEpoch = (self: Readonly<Server>, sids: readonly number[]): boolean =>
  isQuorumToLead(self, sids) && (hasPendingQuorum(self, sids) || !asksPendingForEpoch(self));

/** An old leader asks how many servers they are, not which; in groups, observers have no weight. */
function isQuorumToLead(self: Readonly<Server>, sids: readonly number[]): boolean {
  const { quorum } = self.config;
  const countsHeads = observersJoinEpoch(self) && quorum.kind === 'majority';
  return countsHeads ? 2 * sids.length > quorum.voters.length : isQuorumOf(self, sids);
}

/** Whether an established leader commits with these servers, and stays with them. It has counted each of them. */
export const isQuorumToServe = (self: Readonly<Server>, sids: readonly number[]): boolean =>
  isQuorumOf(self, sids) || areEnoughFollowers(self, sids);

/** What it takes to know how a leader counts. */
export interface QuorumCounter {
  readonly config: Pick<Configuration, 'quorum' | 'variants'>;
}

/** Whether these servers are a quorum, as a leader counts. */
export function isQuorumOf(self: QuorumCounter, sids: readonly number[]): boolean {
  const { quorum } = self.config;
  if (isOn(self.config, 'half-is-a-quorum')) return 2 * sids.length >= quorum.voters.length;
  if (isOn(self.config, 'observers-count')) return 2 * sids.length > quorum.voters.length;
  return containsQuorum(quorum, sids);
}
