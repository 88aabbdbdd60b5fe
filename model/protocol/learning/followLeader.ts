/**
 * A learner connects to the leader it has elected and promises not to follow any older one.
 *
 * Paper: phase 1, follower. Source: `Learner.connectToLeader`, `registerWithLeader`; `Follower.followLeader`, `Observer.observeLeader`.
 */
import { assert, type ConnectionId } from '../../../sim/index.ts';
import { isMember } from '../../configuration/membership.ts';
import type { PacketOf } from '../../server/message.ts';
import { QUORUM_PORT } from '../../configuration/ports.ts';
import { isParticipant, type Server, votedZxid } from '../../server/server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { writeAtomically } from '../../server/writeAtomically.ts';
import type { LearnerStage } from '../../server/roles/learnerRole.ts';
import {
  CONNECT_RETRY,
  LEADER_READ,
  learnerRole,
  setLearner,
  setStage,
} from '../../server/roles/learnerState.ts';
import { loseLeader } from './loseLeader.ts';

/** Tries to connect, one after the other. */
const CONNECT_TRIES = 5;

export function followLeader(self: Server, leader: number, out: ZabOutbox): void {
  self.role = {
    kind: isParticipant(self) ? 'following' : 'observing',
    leader,
    connection: null,
    ticket: null,
    unread: [],
    ended: null,
    stage: { kind: 'connecting', dialing: null, triesLeft: CONNECT_TRIES, sinceUs: self.elapsedUs },
  };
  out.observe({ kind: 'phaseChanged', phase: 'discovery' });
  // `Learner.findLeader` looks for its address in the active configuration only.
  if (!isMember(self.config.membership, leader)) return loseLeader(self, 'wrongAddress', out);
  if (self.release.looksUpNames !== 'atStart') out.resolve(leader); // `Learner.findLeader`
  dial(self, out);
}

type Connecting = Extract<LearnerStage, { readonly kind: 'connecting' }>;

export function dial(self: Server, out: ZabOutbox): void {
  const { leader, stage } = learnerRole(self);
  assert(stage.kind === 'connecting', 'a learner dials once for each time of following');
  const { tickTime, syncLimit } = self.config;
  const leftUs = stage.sinceUs + connectBudgetUs(self) - self.elapsedUs;
  if (leftUs <= 0) return loseLeader(self, 'cannotConnect', out);
  const timeoutUs =
    self.release.connectWithinSyncLimit || !self.release.connectLimited
      ? Math.min(syncLimit * tickTime * 1_000, leftUs)
      : leftUs;
  out.observe({ kind: 'learnerConnects', leader, triesLeft: stage.triesLeft });
  // It dials itself, or a port at which no leader listens.
  if (self.config.wrongQuorumPorts.includes(leader)) return onLeaderRefused(self, stage, out);
  const dialing = out.open(leader, QUORUM_PORT, timeoutUs);
  setStage(self, { kind: 'connecting', dialing, triesLeft: stage.triesLeft, sinceUs: stage.sinceUs });
}

const connectBudgetUs = ({ config, release }: Server): number =>
  !release.connectLimited
    ? Number.POSITIVE_INFINITY
    : (release.connectWithinSyncLimit ? config.initLimit : config.connectToLearnerMasterLimit) *
      config.tickTime *
      1_000;

export function onLeaderRefused(self: Server, stage: Connecting, out: ZabOutbox): void {
  const { leader } = learnerRole(self);
  const triesLeft = stage.triesLeft - 1;
  out.observe({ kind: 'connectFailed', leader, triesLeft });
  const retryMs = self.config.connectRetryMs ?? self.release.connectRetryMs;
  const isOver = self.elapsedUs - stage.sinceUs + retryMs * 1_000 >= connectBudgetUs(self);
  if (triesLeft === 0 || isOver)
    return loseLeader(
      self,
      self.config.wrongQuorumPorts.includes(leader) ? 'wrongAddress' : 'cannotConnect',
      out,
    );
  setStage(self, { kind: 'connecting', dialing: null, triesLeft, sinceUs: stage.sinceUs });
  out.setTimer(CONNECT_RETRY, retryMs * 1_000);
}

export function onLeaderConnected(self: Server, connection: ConnectionId, out: ZabOutbox): void {
  const { initLimit, tickTime } = self.config;
  setLearner(self, { connection, stage: { kind: 'registering', zxid: votedZxid(self) } });
  out.setTimer(LEADER_READ, initLimit * tickTime * 1_000);
  const { version } = self.config.membership;
  const { id: sid, acceptedEpoch } = self;
  const learnerType = isParticipant(self) ? 'participant' : 'observer';
  out.send(
    connection,
    version > 0 && self.release.knowsReconfig
      ? { type: 'followerInfo', sid, learnerType, acceptedEpoch, configVersion: version }
      : { type: 'followerInfo', sid, learnerType, acceptedEpoch },
  );
}

/**
 * The leader proposes an epoch. One above all that we have promised is promised, on disk, before the answer; the same again is not counted
 * twice; a lower one is refused.
 */
export function onLeaderInfo(self: Server, { epoch }: PacketOf<'leaderInfo'>, out: ZabOutbox): void {
  const { leader, stage } = learnerRole(self);
  assert(stage.kind === 'registering', 'LEADERINFO answers FOLLOWERINFO');
  const { acceptedEpoch, currentEpoch } = self;
  const promisesNothing = isOn(self.config, 'ZOOKEEPER-335') || isOn(self.config, 'epoch-is-round');
  if (epoch < acceptedEpoch && !promisesNothing) {
    out.observe({ kind: 'epochRefused', leader, epoch, acceptedEpoch });
    return loseLeader(self, 'epochTooLow', out);
  }
  if (epoch === acceptedEpoch && !promisesNothing && !isOn(self.config, 'promise-twice'))
    return answerEpoch(self, { zxid: stage.zxid, epoch, currentEpoch: null }, out);
  const next: LearnerStage = { kind: 'acceptingEpoch', zxid: stage.zxid, epoch, currentEpoch };
  if (isOn(self.config, 'forget-accepted-epoch')) {
    self.acceptedEpoch = epoch;
    return answerEpoch(self, next, out);
  }
  setLearner(self, { stage: next, ticket: writeAtomically('acceptedEpoch', epoch, out) });
}

/** The promise is durable. */
export function onEpochAccepted(
  self: Server,
  stage: Extract<LearnerStage, { readonly kind: 'acceptingEpoch' }>,
  out: ZabOutbox,
): void {
  self.acceptedEpoch = stage.epoch;
  answerEpoch(self, stage, out);
}

function answerEpoch(
  self: Server,
  {
    zxid,
    epoch,
    currentEpoch,
  }: { readonly zxid: number; readonly epoch: number; readonly currentEpoch: number | null },
  out: ZabOutbox,
): void {
  const { leader, connection } = learnerRole(self);
  assert(connection !== null, 'who answers is connected');
  out.observe({ kind: 'ackEpochSent', leader, epoch, currentEpoch, zxid });
  const ack: PacketOf<'ackEpoch'> = { type: 'ackEpoch', zxid, currentEpoch };
  out.send(connection, self.needsSnapshot ? { ...ack, needsSnapshot: true } : ack);
  setStage(self, { kind: 'awaitingSync', epoch });
  out.observe({ kind: 'phaseChanged', phase: 'synchronization' });
}
