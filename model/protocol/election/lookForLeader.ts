/**
 * An election begins: a new round, a vote for itself, and a message with it to each voter. `mainLoop.ts` reads what comes back.
 *
 * Source: `FastLeaderElection.lookForLeader`, up to its loop; `updateProposal`, `sendNotifications`.
 */
import { assert } from '../../../sim/index.ts';
import type { IgnoredReason } from '../../server/electionObservation.ts';
import { finishWrites } from '../membership/files.ts';
import { setReconfig } from '../../server/roles/reconfigState.ts';
import type { Notification } from '../../server/message.ts';
import { bindElectionPort } from '../connections/bind.ts';
import { isVoter } from '../../configuration/quorum.ts';
import { type Election, processTimeUs, type Server, votedZxid } from '../../server/server.ts';
import { awaitReadOnly, endReadOnly } from '../../server/sessions/readOnly.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { type DecidingRung, isSameVote, type Vote } from '../../server/vote.ts';

/** Notifications that came before the round began are read first, even before the server's own vote. */
export function lookForLeader(self: Server, out: ZabOutbox): void {
  assert(
    self.role.kind === 'looking' && self.role.election === null,
    'an election begins once for each time of looking',
  );
  if (self.reconfig.isElectionHalted) reopenElection(self, out);
  self.logicalClock++;
  self.lookingSinceUs = processTimeUs(self);
  self.proposal = initialVote(self);
  setElection(self, {
    recvset: [],
    outOfElection: [],
    pollMs: self.config.minNotificationInterval,
    finalizing: null,
  });
  out.observe({ kind: 'roundStarted', round: self.logicalClock, vote: self.proposal });
  sendNotifications(self, out);
  out.resume('main');
  out.setTimer('poll', self.config.minNotificationInterval * 1_000);
  awaitReadOnly(self, out);
}

/** Source: `QuorumPeer.startLeaderElection`. */
function reopenElection(self: Server, out: ZabOutbox): void {
  finishWrites(self, out);
  setReconfig(self, { isElectionHalted: false });
  endReadOnly(self, out);
  const vote = { leader: self.id, zxid: votedZxid(self), peerEpoch: self.currentEpoch };
  self.currentVote = { vote, round: -1 };
  bindElectionPort(self, out);
}

export function setElection(self: Server, election: Election): void {
  self.role = { kind: 'looking', election };
}

/**
 * Each voter first proposes itself; any other server proposes no one.
 *
 * Source: `FastLeaderElection.getInitId`, `getInitLastLoggedZxid`, `getPeerEpoch`.
 */
export function initialVote(self: Server): Vote | null {
  if (!isVoter(self.config.quorum, self.id)) return null;
  return { leader: self.id, zxid: votedZxid(self), peerEpoch: self.currentEpoch };
}

/** Changes the vote of the election under way. */
export function propose(
  self: Server,
  vote: Vote | null,
  reason: { readonly from: number; readonly decidedBy: DecidingRung | 'round' },
  out: ZabOutbox,
): void {
  const before = self.proposal;
  self.proposal = vote;
  if (isSameVote(before, vote)) return;
  const { from, decidedBy } = reason;
  out.observe({ kind: 'voteChanged', from, round: self.logicalClock, before, after: vote, decidedBy });
}

/** One message for each voter, this server included: its own vote is counted when it comes back through the same queues. */
export function sendNotifications(self: Server, out: ZabOutbox): void {
  const { proposal: vote, logicalClock: round } = self;
  const notification = inFormatOf(self, { type: 'notification', vote, round, state: 'LOOKING' });
  const { voters } = self.config.quorum;
  const { voters: seen } = self.reconfig.seen.quorum;
  for (const peer of seen === voters ? voters : new Set([...voters, ...seen]))
    out.post('sender', { type: 'envelope', peer, notification });
}

/** Old releases know no version of the format. Newer ones send their active configuration. */
export function inFormatOf({ release, config }: Server, notification: Notification): Notification {
  // With spreads, V8 would make hundreds of shapes of these.
  const { type, vote, round, state } = notification;
  if (!release.votesHaveVersion) return { type, vote, round, state, version: 0 };
  const { membership } = config;
  return membership.version > 0 && release.knowsReconfig
    ? { type, vote, round, state, membership }
    : notification;
}

export const ignoreNotification = (from: number, reason: IgnoredReason, out: ZabOutbox): void =>
  out.observe({ kind: 'notificationIgnored', from, reason });
