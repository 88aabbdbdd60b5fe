/**
 * The threads that read the learners' sockets, one for each: what a leader does with each packet. A thread that waits for a quorum reads nothing;
 * packets that arrive meanwhile lie in the socket until it continues.
 *
 * Source: `Leader.LearnerCnxAcceptor`, `LearnerHandler.run`.
 */
import { assert, assertNever, type CloseReason, type ConnectionId } from '../../../sim/index.ts';
import { seesConfigurations } from '../membership/change.ts';
import { activateAsLeader, designate } from '../membership/designate.ts';
import { keepsFiles, storeActive } from '../membership/files.ts';
import { pendingOf, setReconfig } from '../../server/roles/reconfigState.ts';
import type { PacketOf, QuorumPacket, ZabMessage } from '../../server/message.ts';
import type { Server } from '../../server/server.ts';
import { touchAll } from '../../server/sessions/silentSessions.ts';
import { reopen } from '../../server/sessions/port.ts';
import { syncFollower } from '../synchronization/syncFollower.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { makeZxid } from '../../zxid.ts';
import {
  counts,
  joinEpoch,
  joinEpochAck,
  joinNewLeader,
  QUORUM_WAIT,
  votesInPending,
} from './acknowledgements.ts';
import { processAck } from './commit.ts';
import { startUp } from './leaderLoop.ts';
import {
  answersUntilTick,
  beginContact,
  freePlace,
  heardUs,
  noteAck,
  noteHeard,
} from '../../server/roles/contacts.ts';
import type { HandlerStep, LearnerHandler } from '../../server/roles/leaderRole.ts';
import {
  dropLearner,
  findHandler,
  handlerWith,
  leaderRole,
  LEARNER_READ,
  setHandler,
  setLeader,
} from '../../server/roles/leaderState.ts';
import { timeLimit } from '../../server/roles/learnerState.ts';
import { queuePacket } from './packetsToLearner.ts';
import { noteIfLate } from '../../server/sessions/lateRequests.ts';

export function onLearnerAccepted(
  self: Server,
  connection: ConnectionId,
  peer: number,
  out: ZabOutbox,
): void {
  const { role } = self;
  if (role.kind !== 'leading' || role.step === 'closing') return out.close(connection);
  const { tick } = role;
  const { initLimit, syncLimit } = self.config;
  const step = role.step === 'loading' ? 'backlog' : 'info';
  const handler: LearnerHandler = {
    connection,
    sid: peer,
    learnerType: 'participant',
    step,
    unread: [],
    peerZxid: 0,
    needsSnapshot: false,
    isForwarding: false,
    place: freePlace(role.handlers),
  };
  beginContact(self, handler, tick + initLimit + syncLimit);
  setLeader(self, { handlers: [...role.handlers, handler] });
  if (step === 'info') armRead(self, handler, out);
}

/** The acceptor runs: it serves the learners that have connected meanwhile, in the order in which they came. */
export function acceptLearners(self: Server, out: ZabOutbox): void {
  resumeAt(self, 'backlog', out);
}

const isReading = (step: HandlerStep): boolean =>
  step === 'info' || step === 'ackEpoch' || step === 'newLeaderAck' || step === 'serving';

export function onLearnerPacket(
  self: Server,
  handler: LearnerHandler,
  message: ZabMessage,
  out: ZabOutbox,
): void {
  // The processors of a leader that has stepped down take no more requests.
  const isAck = handler.step === 'serving' && message.type === 'ack';
  if (self.ending !== null && !isAck) return;
  if (!isReading(handler.step))
    return setHandler(self, handlerWith(handler, { unread: [...handler.unread, message] }));
  readPacket(self, handler, message as QuorumPacket, out);
}

/** Each packet renews the read time-out. */
function readPacket(self: Server, handler: LearnerHandler, packet: QuorumPacket, out: ZabOutbox): void {
  if (handler.step !== 'serving') return readEarlyPacket(self, handler, packet, out);
  armRead(self, handler, out);
  readServingPacket(self, handler, packet, out);
}

/** Of a learner that does not serve yet. */
function readEarlyPacket(self: Server, handler: LearnerHandler, packet: QuorumPacket, out: ZabOutbox): void {
  out.cancelTimer(LEARNER_READ, handler.connection);
  switch (handler.step) {
    case 'info':
      if (packet.type !== 'followerInfo') return dropLearner(self, handler, 'unexpectedPacket', out);
      return onFollowerInfo(self, handler, packet, out);
    case 'ackEpoch':
      if (packet.type !== 'ackEpoch') return dropLearner(self, handler, 'unexpectedPacket', out);
      return onAckEpoch(self, handler, packet, out);
    case 'newLeaderAck':
      if (packet.type !== 'ack') return dropLearner(self, handler, 'unexpectedPacket', out);
      return onNewLeaderAck(self, handler, packet, out);
    case 'backlog':
    case 'epoch':
    case 'epochAck':
    case 'newLeaderQuorum':
    case 'startup':
    case 'serving':
      return assert(false, 'a thread that is blocked reads nothing');
    default:
      return assertNever(handler.step);
  }
}

/**
 * Whether the learner is being synchronised again on a newer connection. A late acknowledgement on this one is as outdated as those that
 * `withdrawAcks` takes back. ZooKeeper counts it, and so does the variant `ack-outlives-log`.
 */
function isSuperseded(self: Server, { sid, connection }: LearnerHandler): boolean {
  const newest = leaderRole(self).handlers.findLast((other) => other.sid === sid && other.isForwarding);
  return newest !== undefined && newest.connection !== connection && !isOn(self.config, 'ack-outlives-log');
}

/** Of a learner that serves. Any packet shows that the learner is alive. */
function readServingPacket(
  self: Server,
  handler: LearnerHandler,
  packet: QuorumPacket,
  out: ZabOutbox,
): void {
  noteHeard(self, handler, leaderRole(self).tick + self.config.syncLimit);
  const { sid, connection } = handler;
  switch (packet.type) {
    case 'ack':
      if (!isOn(self.config, 'acked-proposal-times-out')) noteAck(self, handler, packet.zxid);
      if (!isSuperseded(self, handler)) processAck(self, sid, packet.zxid, out);
      return noteIfBlocked(self, connection);
    case 'ping':
      return packet.touched === undefined ? undefined : touchAll(self, packet.touched, out);
    case 'revalidate': {
      const { session, timeoutMs } = packet;
      const isValid = reopen(self, session, timeoutMs, connection, out);
      return queuePacket(handler, { type: 'revalidated', session, isValid }, out);
    }
    case 'request':
      noteIfLate(self, packet.request, connection);
      return out.post('prep', { type: 'submitted', request: packet.request, connection });
    default:
      return out.observe({
        kind: 'protocolViolation',
        class: 'message',
        what: 'unexpectedPacket',
        peer: sid,
        zxid: 0,
        expected: null,
      });
  }
}

/** `Leader.processAck` needs the leader's lock, which is held while the files of a `reconfig` are written. */
function noteIfBlocked(self: Server, connection: ConnectionId): void {
  const { waiter } = self.reconfig;
  if (waiter?.kind !== 'propose' && waiter?.kind !== 'commit') return;
  const { delaysReads = [] } = waiter;
  if (!delaysReads.includes(connection))
    setReconfig(self, { waiter: { ...waiter, delaysReads: [...delaysReads, connection] } });
}

/** The lock is free, so the next reads of these threads begin only now. */
export function beginDelayedReads(self: Server, connections: readonly ConnectionId[]): void {
  for (const connection of connections) {
    const handler = findHandler(self, connection);
    if (handler !== undefined) noteHeard(self, handler, answersUntilTick(self, handler));
  }
}

function onFollowerInfo(
  self: Server,
  handler: LearnerHandler,
  { sid, learnerType, acceptedEpoch, configVersion = 0 }: PacketOf<'followerInfo'>,
  out: ZabOutbox,
): void {
  if (configVersion > self.config.membership.version && self.release.knowsReconfig)
    return dropLearner(self, handler, 'configurationAhead', out);
  out.observe({ kind: 'learnerRegistered', learner: sid, learnerType, acceptedEpoch });
  setHandler(self, handlerWith(handler, { sid, learnerType, step: 'epoch' }));
  if (joinEpoch(self, sid, acceptedEpoch, out)) resume(self, handler.connection, out);
  else armWait(self, handler, out);
}

function onAckEpoch(
  self: Server,
  handler: LearnerHandler,
  { zxid, currentEpoch, needsSnapshot }: PacketOf<'ackEpoch'>,
  out: ZabOutbox,
): void {
  const { stateSummary, isElectionFinished } = leaderRole(self);
  const isAhead =
    currentEpoch !== null &&
    (currentEpoch > stateSummary.currentEpoch ||
      (currentEpoch === stateSummary.currentEpoch &&
        zxid > stateSummary.zxid &&
        !isOn(self.config, 'vote-ignores-zxid')));
  // What only a pending voter has is not committed: that would have taken a quorum of the active ones too.
  const isJoiner = keepsFiles(self) && !counts(self, handler.sid) && votesInPending(self, handler.sid);
  if (isAhead && !isElectionFinished && (!isJoiner || isOn(self.config, 'joiner-ahead-blocks'))) {
    const theirs = { currentEpoch, zxid };
    out.observe({ kind: 'learnerAhead', learner: handler.sid, theirs, ours: stateSummary });
    return dropLearner(self, handler, 'ahead', out);
  }
  setHandler(
    self,
    handlerWith(handler, { peerZxid: zxid, needsSnapshot: needsSnapshot === true, step: 'epochAck' }),
  );
  if (isElectionFinished) return resume(self, handler.connection, out);
  if (joinEpochAck(self, handler.sid, { currentEpoch, zxid }, out)) resumeAt(self, 'epochAck', out);
  else armWait(self, handler, out);
}

/** An ACK of another epoch is not counted, but its thread continues all the same (ZOOKEEPER-4685). */
function onNewLeaderAck(
  self: Server,
  handler: LearnerHandler,
  { zxid }: PacketOf<'ack'>,
  out: ZabOutbox,
): void {
  const role = leaderRole(self);
  const expected = makeZxid(role.epoch, 0);
  if (zxid !== expected && !role.isQuorumFormed) {
    const { sid: peer } = handler;
    out.observe({
      kind: 'protocolViolation',
      class: 'ack',
      what: 'newLeaderAckOfOtherEpoch',
      peer,
      zxid,
      expected,
    });
    out.observe({ kind: 'newLeaderAckReceived', learner: peer, zxid, counted: false });
    return afterNewLeaderAck(self, handler, out);
  }
  setHandler(self, handlerWith(handler, { step: 'newLeaderQuorum' }));
  if (role.isQuorumFormed) {
    out.observe({ kind: 'newLeaderAckReceived', learner: handler.sid, zxid, counted: false });
    return resume(self, handler.connection, out);
  }
  const isFormed = joinNewLeader(self, handler.sid, zxid, out);
  if (isFormed && role.step === 'newLeaderAck') establish(self, out);
  if (findHandler(self, handler.connection)?.step !== 'newLeaderQuorum') return; // Resumed with all others.
  if (isFormed) resume(self, handler.connection, out);
  else if (!self.release.quorumSeenAtTick) armWait(self, handler, out); // Else it waits as long as it has a leader.
}

/** A quorum has the leader's history, which completes a change that it has seen. Source: `Leader.startZkServer`. */
export function establish(self: Server, out: ZabOutbox): void {
  if (!seesConfigurations(self)) return establishWith(self, self.id, out);
  const next = pendingOf(self) ?? self.config.membership;
  const designated = designate(self, next, leaderRole(self).newLeaderAcks, []);
  if (storeActive(self, next, { kind: 'establish', designated }, out)) out.cancelTimer(QUORUM_WAIT);
  else establishWith(self, designated, out);
}

/** The leader serves, and the threads that waited for that continue. */
export function establishWith(self: Server, designated: number, out: ZabOutbox): void {
  const acks = leaderRole(self).newLeaderAcks;
  if (seesConfigurations(self))
    activateAsLeader(self, self.reconfig.seen, 'establishment', { designated, acks }, out);
  startUp(self, out);
  resumeAt(self, 'newLeaderQuorum', out);
  resumeAt(self, 'startup', out);
}

/** All threads that are blocked at a step continue. */
export function resumeAt(self: Server, step: HandlerStep, out: ZabOutbox): void {
  const { handlers } = leaderRole(self);
  for (const handler of handlers) if (handler.step === step) resume(self, handler.connection, out);
}

/** A thread that was blocked continues. If it reads again, it first reads what lies in its socket. */
function resume(self: Server, connection: ConnectionId, out: ZabOutbox): void {
  const handler = findHandler(self, connection);
  if (handler === undefined) return;
  out.cancelTimer(LEARNER_READ, connection);
  goOn(self, handler, out);
  readUnread(self, connection, out);
}

function goOn(self: Server, handler: LearnerHandler, out: ZabOutbox): void {
  switch (handler.step) {
    case 'backlog':
      return readNext(self, handlerWith(handler, { step: 'info' }), out);
    case 'epoch':
      out.send(handler.connection, { type: 'leaderInfo', epoch: leaderRole(self).epoch });
      return readNext(self, handlerWith(handler, { step: 'ackEpoch' }), out);
    case 'epochAck': {
      const synced = syncFollower(self, handler, out);
      return synced === null ? undefined : readNext(self, handlerWith(synced, { step: 'newLeaderAck' }), out);
    }
    case 'newLeaderQuorum':
      return afterNewLeaderAck(self, handler, out);
    case 'startup':
      return serve(self, handler, out);
    default:
      return assert(false, 'only a thread that is blocked is resumed');
  }
}

/** `waitForStartup`: UPTODATE only once the leader's own server runs. */
function afterNewLeaderAck(self: Server, handler: LearnerHandler, out: ZabOutbox): void {
  const started: LearnerHandler = handlerWith(handler, { step: 'startup' });
  if (leaderRole(self).step === 'broadcast') return serve(self, started, out);
  setHandler(self, started);
}

function serve(self: Server, handler: LearnerHandler, out: ZabOutbox): void {
  const { membership } = self.config;
  queuePacket(handler, keepsFiles(self) ? { type: 'upToDate', membership } : { type: 'upToDate' }, out);
  readNext(self, handlerWith(handler, { step: 'serving' }), out);
}

function readNext(self: Server, handler: LearnerHandler, out: ZabOutbox): void {
  setHandler(self, handler);
  armRead(self, handler, out);
}

function readUnread(self: Server, connection: ConnectionId, out: ZabOutbox): void {
  for (;;) {
    const handler = findHandler(self, connection);
    if (handler === undefined || handler.unread.length === 0 || !isReading(handler.step)) return;
    const [packet, ...unread] = handler.unread;
    const next = handlerWith(handler, { unread });
    setHandler(self, next);
    readPacket(self, next, packet as QuorumPacket, out);
  }
}

/** initLimit ticks until NEWLEADER is acknowledged, then syncLimit. */
function armRead(self: Server, { connection, step }: LearnerHandler, out: ZabOutbox): void {
  const { initLimit, syncLimit, tickTime } = self.config;
  out.setTimer(LEARNER_READ, (step === 'serving' ? syncLimit : initLimit) * tickTime * 1_000, connection);
}

function armWait(self: Server, { connection }: LearnerHandler, out: ZabOutbox): void {
  out.setTimer(LEARNER_READ, self.config.initLimit * self.config.tickTime * 1_000, connection);
}

/** On a clock that drifts, a timer can fire this much early. */
const ROUNDING_US = 10;

/** Its socket has been silent, or its thread has waited, for too long. */
export function onLearnerTimeout(self: Server, connection: ConnectionId, out: ZabOutbox): void {
  const handler = findHandler(self, connection);
  assert(handler !== undefined, 'the time-outs of a learner end with it');
  // Nobody has woken it: see `onEpochNotStored`.
  const hasEpoch = !['epoch', 'storingAcceptedEpoch'].includes(leaderRole(self).step);
  if (handler.step === 'epoch' && hasEpoch) return resume(self, connection, out);
  if (self.reconfig.waiter?.delaysReads?.includes(connection) === true) return armRead(self, handler, out);
  const limit = timeLimit(self, handler.step === 'serving' ? 'syncLimit' : 'initLimit');
  const leftUs = handler.step === 'serving' ? heardUs(self, handler) + limit.ms * 1_000 - self.elapsedUs : 0;
  if (leftUs > ROUNDING_US) return out.setTimer(LEARNER_READ, leftUs, connection);
  dropLearner(self, handler, isReading(handler.step) ? 'readTimeout' : 'rendezvousTimeout', out, limit);
}

export function onLearnerClosed(
  self: Server,
  handler: LearnerHandler,
  reason: CloseReason,
  out: ZabOutbox,
): void {
  dropLearner(self, handler, reason === 'timeout' ? 'readTimeout' : reason, out);
}
