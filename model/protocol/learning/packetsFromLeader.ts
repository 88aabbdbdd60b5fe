/**
 * What a learner does with each packet from its leader. While it waits for its disk it reads nothing.
 *
 * Paper: steps f.3.1, f.3.2. Source: `Learner.registerWithLeader`, `syncWithLeader`; `Follower.processPacket`, `Observer.processPacket`.
 */
import { assert, assertNever, SharedMap } from '../../../sim/index.ts';
import type { PacketOf, QuorumPacket, ZabMessage } from '../../server/message.ts';
import type { LeaderLostReason } from '../../server/broadcastObservation.ts';
import { commitPending } from '../processors/commitProcessor.ts';
import { forgetUnsound } from '../processors/logFile.ts';
import { logRequest, passToSyncProcessor } from '../processors/syncProcessor.ts';
import { editSyncProcessor } from '../../server/roles/syncProcessorState.ts';
import type { Server } from '../../server/server.ts';
import { isTooLarge } from '../../server/sessions/limits.ts';
import { onRevalidated } from '../../server/sessions/port.ts';
import { isSnapshotStep, onNewLeaderStepDone, passOn } from '../synchronization/newLeader.ts';
import { onFirstSyncPacket, onSyncPacket, onTruncated } from '../synchronization/syncWithLeader.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { counterOf, epochOf, type Zxid } from '../../zxid.ts';
import { activateCommitted, goesOnAfter, waitsToSeeProposal } from './configurations.ts';
import { onEpochAccepted, onLeaderInfo } from './followLeader.ts';
import type { Broadcasting, LearnerRole, LearnerStage } from '../../server/roles/learnerRole.ts';
import {
  LEADER_READ,
  readLimitOf,
  learnerRole,
  observeBad,
  setBroadcasting,
  setLearner,
} from '../../server/roles/learnerState.ts';
import { lockingSnapshot } from '../../server/database/snapshots.ts';
import { isInError } from '../../server/serving.ts';
import { loseLeader } from './loseLeader.ts';
import { setService } from '../../server/sessions/serviceState.ts';
import { exitFor } from '../../server/exit.ts';

export function onLeaderPacket(self: Server, role: LearnerRole, message: ZabMessage, out: ZabOutbox): void {
  const { ticket, unread } = role;
  if (ticket !== null) return setLearner(self, { unread: [...unread, message] });
  readPacket(self, role, message as QuorumPacket, out);
  // The main thread looks for an error only before it reads, so it has handled this packet.
  if (isInError(self) && learnerRole(self).ticket === null) setLearner(self, { ticket: passOn(out) });
  pauseTimeout(self, out);
}

/** While the main thread waits for its disk it is not reading, so no read times out. */
function pauseTimeout(self: Server, out: ZabOutbox): void {
  const { role } = self;
  if ('ticket' in role && role.ticket !== null) out.cancelTimer(LEADER_READ);
}

/** Every packet renews the read time-out: initLimit until NEWLEADER, then syncLimit. */
function readPacket(self: Server, role: LearnerRole, packet: QuorumPacket, out: ZabOutbox): void {
  const { stage } = role;
  if (packet.type === 'proposal' && isTooLarge(self, packet.record, 'proposal', out))
    return loseLeader(self, 'internalError', out);
  armTimeout(self, stage, out);
  if (stage.kind !== 'broadcasting') return readEarlyPacket(self, stage, packet, out);
  if (role.kind === 'following') onFollowerPacket(self, role, stage, packet, out);
  else onObserverPacket(self, role, stage, packet, out);
}

/** Before it serves. */
function readEarlyPacket(
  self: Server,
  stage: Exclude<LearnerStage, { readonly kind: 'broadcasting' }>,
  packet: QuorumPacket,
  out: ZabOutbox,
): void {
  switch (stage.kind) {
    case 'synchronizing':
      return onSyncPacket(self, stage, packet, out);
    case 'awaitingSync':
      return onFirstSyncPacket(self, stage.epoch, packet, out);
    case 'registering':
      if (packet.type === 'leaderInfo') return onLeaderInfo(self, packet, out);
      return onUnexpected(self, packet, out);
    case 'connecting':
    case 'acceptingEpoch':
    case 'truncating':
    case 'closing':
      return onUnexpected(self, packet, out);
    default:
      return assertNever(stage);
  }
}

function armTimeout(self: Server, stage: LearnerStage, out: ZabOutbox): void {
  out.setTimer(LEADER_READ, self.config[readLimitOf(self, stage)] * self.config.tickTime * 1_000);
}

function onUnexpected(self: Server, packet: QuorumPacket, out: ZabOutbox): void {
  observeBad(self, 'message', 'unexpectedPacket', 'zxid' in packet ? packet.zxid : 0, null, out);
  loseLeader(self, 'badState', out);
}

/** The disk has done what the main thread waited for; then it reads what has come meanwhile. */
export function onLearnerDisk(self: Server, role: LearnerRole, failed: boolean, out: ZabOutbox): void {
  const { stage } = role;
  setLearner(self, { ticket: null });
  if (failed) return onDiskFailed(self, stage, out);
  switch (stage.kind) {
    case 'acceptingEpoch':
      onEpochAccepted(self, stage, out);
      break;
    case 'truncating':
      onTruncated(self, stage, out);
      break;
    case 'synchronizing':
      onNewLeaderStepDone(self, stage, out);
      break;
    default:
      break;
  }
  readUnread(self, out);
}

/** A snapshot that fails ends the process, and since 3.5.7 so does a TRUNC; an epoch or a log that cannot be written ends the role. */
function onDiskFailed(self: Server, stage: LearnerStage, out: ZabOutbox): void {
  if (stage.kind === 'truncating') {
    if (self.release.exitsWithNothingToCut) return exitFor('logNotTruncated', out);
    self.log = stage.uncut;
    editSyncProcessor(self).soundLength = self.log.length;
    return loseLeader(self, 'internalError', out);
  }
  if (stage.kind === 'synchronizing' && isSnapshotStep(self, stage))
    return exitFor('snapshotNotWritten', out);
  forgetUnsound(self, out);
  loseLeader(self, 'internalError', out);
}

/** The configuration files that a packet asked for are written. */
export function readAgain(self: Server, out: ZabOutbox): void {
  setLearner(self, { ticket: null });
  readUnread(self, out);
}

/** Continues reading until the thread waits again; a closed socket is noticed after all that lay in it. */
function readUnread(self: Server, out: ZabOutbox): void {
  for (;;) {
    const { role } = self;
    if ((role.kind !== 'following' && role.kind !== 'observing') || role.ticket !== null) return;
    if (role.stage.kind === 'closing') return;
    if (isInError(self)) return loseLeader(self, 'internalError', out);
    const [packet, ...unread] = role.unread;
    if (packet === undefined) {
      if (role.ended !== null) loseLeader(self, role.ended, out);
      else armTimeout(self, role.stage, out);
      return;
    }
    setLearner(self, { unread });
    readPacket(self, learnerRole(self), packet as QuorumPacket, out);
    pauseTimeout(self, out);
  }
}

export function onLeaderClosed(
  self: Server,
  role: LearnerRole,
  reason: LeaderLostReason,
  out: ZabOutbox,
): void {
  if (role.ticket === null) return loseLeader(self, reason, out);
  setLearner(self, { ended: reason });
}

function onFollowerPacket(
  self: Server,
  role: LearnerRole,
  stage: Broadcasting,
  packet: QuorumPacket,
  out: ZabOutbox,
): void {
  switch (packet.type) {
    case 'proposal': {
      if (waitsToSeeProposal(self, packet, out)) return;
      const { record } = packet;
      if (!isNext(stage.lastQueued, record.zxid))
        observeBad(self, 'proposal', 'proposalGap', record.zxid, stage.lastQueued + 1, out); // A warning, no more.
      const pendingTxns = logRequest(self, stage.pendingTxns, record, out);
      if (isOn(self.config, 'deliver-at-proposal')) out.post('commit', { type: 'committed', record });
      return setBroadcasting(self, stage, { pendingTxns, lastQueued: record.zxid });
    }
    case 'commit':
      if (packet.designated === undefined) return commitPending(self, packet.zxid, out);
      return commitAndActivate(self, stage, packet, out);
    default:
      return onSteadyPacket(self, role, packet, out);
  }
}

/** The new configuration is that of the oldest pending proposal. */
function commitAndActivate(
  self: Server,
  stage: Broadcasting,
  packet: PacketOf<'commit'>,
  out: ZabOutbox,
): void {
  const head = stage.pendingTxns.first();
  const activation = head?.zxid === packet.zxid ? activateCommitted(self, packet, head, out) : 'stays';
  if (activation === 'waits') return;
  commitPending(self, packet.zxid, out);
  goesOnAfter(self, activation, out);
}

/** The first proposal of a connection follows whatever was synchronised; later ones are dense, and an epoch begins with 1. */
const isNext = (lastQueued: Zxid, zxid: Zxid): boolean =>
  lastQueued === 0 ||
  zxid === lastQueued + 1 ||
  (epochOf(zxid) > epochOf(lastQueued) && counterOf(zxid) === 1);

/** INFORM is proposal and commit in one; it is logged without being acknowledged. */
function onObserverPacket(
  self: Server,
  role: LearnerRole,
  stage: Broadcasting,
  packet: QuorumPacket,
  out: ZabOutbox,
): void {
  if (packet.type !== 'inform') {
    if (packet.type === 'proposal' || packet.type === 'commit') return; // Warned of, and ignored.
    return onSteadyPacket(self, role, packet, out);
  }
  const { record } = packet;
  const activation = activateCommitted(self, packet, record, out);
  if (activation === 'waits') return;
  setBroadcasting(self, stage, { lastQueued: record.zxid });
  passToSyncProcessor(self, record, out);
  out.post('commit', { type: 'committed', record });
  goesOnAfter(self, activation, out);
}

function onSteadyPacket(self: Server, role: LearnerRole, packet: QuorumPacket, out: ZabOutbox): void {
  assert(role.connection !== null, 'who reads is connected');
  switch (packet.type) {
    case 'ping':
      return out.send(role.connection, answerToPing(self, packet));
    case 'revalidated':
      return onRevalidated(self, packet, out);
    case 'sync':
      if (lockingSnapshot(self) === null) return onSync(self, out);
      return setLearner(self, { ticket: lockingSnapshot(self), unread: [packet, ...role.unread] });
    case 'upToDate':
      return; // An error in the log, no more.
    default:
      return observeBad(self, 'message', 'unexpectedPacket', 0, null, out);
  }
}

/** Reports to the leader which sessions this server has heard of. */
function answerToPing(self: Server, ping: PacketOf<'ping'>): PacketOf<'ping'> {
  const { touched } = self.service;
  if (touched.size === 0) return ping;
  setService(self, { touched: SharedMap.empty() });
  return { type: 'ping', zxid: ping.zxid, touched: [...touched] };
}

/** The answer to the oldest sync; it carries no number. */
function onSync(self: Server, out: ZabOutbox): void {
  const { pendingSyncs } = self.pipeline;
  const [oldest] = pendingSyncs;
  if (oldest === undefined) return;
  self.pipeline = { ...self.pipeline, pendingSyncs: pendingSyncs.slice(1) };
  out.post('commit', { type: 'synced', request: oldest });
}
