/**
 * The main loop of an election: take the next notification, or send the vote to all voters again when none comes.
 *
 * Source: `FastLeaderElection.lookForLeader`. Its `recvqueue` is the channel `main`, which is blocked while the server does not look for a leader.
 */
import { assert, assertNever } from '../../../sim/index.ts';
import { connectAll } from '../connections/dial.ts';
import { isDialling } from '../connections/dialInTurn.ts';
import { haveDelivered } from '../connections/sendQueue.ts';
import { keepsFiles } from '../membership/files.ts';
import { isVoter } from '../../configuration/quorum.ts';
import type { Notification } from '../../server/message.ts';
import { type Election, isValidVoter, type Server } from '../../server/server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { takeWhileFinalizing } from './decide.ts';
import {
  ignoreNotification,
  initialVote,
  propose,
  lookForLeader,
  sendNotifications,
  setElection,
} from './lookForLeader.ts';
import { onDecidedVote, onLookingVote } from './receivedVote.ts';

/** The main loop reads the next notification of its queue. */
export function takeNotification(
  self: Server,
  from: number,
  notification: Notification,
  out: ZabOutbox,
): void {
  const { role } = self;
  assert(
    role.kind === 'looking' && role.election !== null,
    'the queue is blocked while no election is under way',
  );
  const { election } = role;
  if (election.finalizing !== null) return takeWhileFinalizing(self, election, from, notification, out);
  consider(self, election, from, notification, out);
  if (self.role.kind !== 'looking' || self.role.election?.finalizing !== null) return;
  out.setTimer('poll', self.role.election.pollMs * 1_000);
}

/** What a notification means depends on the state of its sender. */
function consider(
  self: Server,
  election: Election,
  from: number,
  notification: Notification,
  out: ZabOutbox,
): void {
  const { round, state, version = 2 } = notification;
  const vote = state === 'LOOKING' && isForRemoved(self, notification.vote) ? null : notification.vote;
  // A pending voter has no candidate, and reads no vote of a lower round. ZooKeeper never learns its round: see docs/reference/open-bugs.md.
  if (vote === null && state === 'LOOKING' && round > self.logicalClock && heedsRoundOf(self, from))
    return joinRound(self, election, from, round, out);
  if (vote === null || !isValidVoter(self, from) || !isValidVoter(self, vote.leader)) {
    return ignoreNotification(from, 'notAVoter', out);
  }
  switch (state) {
    case 'LOOKING':
      return onLookingVote(self, election, { from, vote, round, state }, out);
    case 'OBSERVING':
      return ignoreNotification(from, 'observing', out);
    case 'FOLLOWING':
    case 'LEADING':
      return onDecidedVote(self, election, { from, vote, round, state }, version, out);
    default:
      return assertNever(state);
  }
}

/** The fix of `vote-for-removed-server`. A candidate that only the pending configuration has does not know yet that it was removed. */
const isForRemoved = (self: Server, vote: Notification['vote']): boolean =>
  vote !== null &&
  isValidVoter(self, vote.leader) &&
  !isVoter(self.config.quorum, vote.leader) &&
  !isOn(self.config, 'vote-for-removed-server');

const heedsRoundOf = (self: Server, from: number): boolean =>
  keepsFiles(self) && isValidVoter(self, from) && !isOn(self.config, 'joiner-round-ignored');

function joinRound(self: Server, election: Election, from: number, round: number, out: ZabOutbox): void {
  out.observe({ kind: 'roundAdopted', from, round, previous: self.logicalClock });
  self.logicalClock = round;
  self.proposal = null;
  propose(self, initialVote(self), { from, decidedBy: 'round' }, out);
  setElection(self, { ...election, recvset: [] });
  sendNotifications(self, out);
}

/**
 * No notification has come for a while. If any send queue is empty, at least one server can be reached, and the vote is sent to all again.
 * Otherwise all are dialled again and nothing is resent. Either way the next wait is twice as long; within one election it never gets shorter.
 */
export function onPollTimeout(self: Server, out: ZabOutbox): void {
  const { role } = self;
  if (self.reconfig.isElectionHalted) return lookForLeader(self, out);
  assert(role.kind === 'looking' && role.election !== null, 'only an election under way polls');
  const { recvset, outOfElection, pollMs, finalizing } = role.election;
  const resent = haveDelivered(self);
  if (resent) sendNotifications(self, out);
  else connectAll(self, out);
  const nextMs = Math.min(2 * pollMs, self.config.maxNotificationInterval);
  setElection(self, { recvset, outOfElection, pollMs: nextMs, finalizing });
  out.observe({ kind: 'backedOff', nextMs, resent });
  if (!isDialling(self, 'main')) out.setTimer('poll', nextMs * 1_000);
}
