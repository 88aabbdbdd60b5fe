/**
 * What a looking server does with a vote that it receives. A vote of another looking server: adopt it if it is better, count it, and decide
 * when a quorum agrees. A vote of a server that follows or leads: if a quorum says the same and the leader confirms it, join them.
 *
 * Source: `FastLeaderElection.lookForLeader`, case LOOKING; `receivedFollowingNotification`, `checkLeader`.
 */
import type { VoteSet } from '../../server/electionObservation.ts';
import { neededForQuorum } from '../../configuration/quorum.ts';
import { type Election, isParticipant, type RecordedVote, type Server } from '../../server/server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { UNTRUSTED_ZXID } from '../../zxid.ts';
import { decide, startFinalizeWait } from './decide.ts';
import { ignoreNotification, propose, sendNotifications, setElection } from './lookForLeader.ts';
import {
  compareWithOurs,
  isActiveQuorum,
  isQuorum,
  observeLowerRound,
  type ReceivedVote,
  votersFor,
  withVote,
} from './tally.ts';

export function onLookingVote(
  self: Server,
  election: Election,
  received: ReceivedVote,
  out: ZabOutbox,
): void {
  const { from, vote, round } = received;
  const isUntrusted = self.isUntrusted && isParticipant(self);
  if (self.release.untrustedVotesIgnored && (isUntrusted || vote.zxid === UNTRUSTED_ZXID))
    return ignoreNotification(from, 'untrusted', out);
  if (round < self.logicalClock && !isOn(self.config, 'count-any-round')) {
    observeLowerRound(self, received, out);
    return ignoreNotification(from, 'lowerRound', out); // The receiver has already answered it.
  }
  if (round > self.logicalClock) {
    if (isOn(self.config, 'ignore-higher-rounds')) return ignoreNotification(from, 'variant', out);
    adoptRound(self, received, out);
    return countVote(self, election, [], received, out);
  }
  adoptIfBetter(self, received, out);
  countVote(self, election, election.recvset, received, out);
}

/** A higher round makes all earlier votes void, also this server's own: it starts again from a vote for itself. */
function adoptRound(self: Server, received: ReceivedVote, out: ZabOutbox): void {
  const { from, vote, round } = received;
  const previous = self.logicalClock;
  self.logicalClock = round;
  out.observe({ kind: 'roundAdopted', from, round, previous });
  const { accepted, mine, decidedBy } = compareWithOurs(self, received, 'initial', out);
  propose(self, accepted ? vote : mine, { from, decidedBy: accepted ? decidedBy : 'round' }, out);
  sendNotifications(self, out);
}

function adoptIfBetter(self: Server, received: ReceivedVote, out: ZabOutbox): void {
  const { accepted, decidedBy } = compareWithOurs(self, received, 'proposal', out);
  if (!accepted) return; // A worse vote gets no reply: its sender has ours, or will have it.
  propose(self, received.vote, { from: received.from, decidedBy }, out);
  sendNotifications(self, out);
}

/** Records the vote. If a quorum now votes as this server does, it waits a last time for a better vote. */
function countVote(
  self: Server,
  { outOfElection, pollMs }: Election,
  votes: readonly RecordedVote[],
  { from, vote, round }: ReceivedVote,
  out: ZabOutbox,
): void {
  const { logicalClock, proposal } = self;
  const recvset = withVote(votes, { sid: from, vote, round, state: 'LOOKING', version: 0 });
  setElection(self, { recvset, outOfElection, pollMs, finalizing: null });
  out.observe({ kind: 'voteRecorded', from, set: 'recvset', vote, round, state: 'LOOKING' });
  if (proposal === null) return; // An observer that has received no valid vote.
  const ours = { sid: self.id, vote: proposal, round: logicalClock, state: 'LOOKING', version: 0 } as const;
  const voters = votersFor(self, recvset, ours);
  if (isOn(self.config, 'ZOOKEEPER-975') && recvset.length === self.config.quorum.voters.length) {
    return decide(self, { vote: proposal, round: logicalClock, voters, reason: 'electedByVotes' }, out);
  }
  if (!isQuorum(self, voters)) return;
  const needed = neededForQuorum(self.config.quorum);
  out.observe({ kind: 'quorumSeen', round: logicalClock, vote: proposal, voters, needed, set: 'recvset' });
  startFinalizeWait(self, { recvset, outOfElection, pollMs, finalizing: voters }, out);
}

/** Two ways to join: by all votes of this very round, those of looking servers included; else by the votes of servers that have decided. */
export function onDecidedVote(
  self: Server,
  election: Election,
  received: ReceivedVote,
  version: 0 | 2,
  out: ZabOutbox,
): void {
  const { from, vote, round, state } = received;
  if (isOn(self.config, 'ignore-decided-servers')) return ignoreNotification(from, 'variant', out);
  const recorded: RecordedVote = { sid: from, vote, round, state, version };
  let { recvset } = election;
  if (round === self.logicalClock) {
    // Until 3.6 it is kept as if its sender were looking.
    const kept = self.release.leaderCheckedIn === 'recvset' ? state : 'LOOKING';
    recvset = withVote(recvset, { sid: from, vote, round, state: kept, version: 0 });
    out.observe({ kind: 'voteRecorded', from, set: 'recvset', vote, round, state });
    const checkedIn = self.release.leaderCheckedIn === 'recvset' ? recvset : election.outOfElection;
    if (joinIfConfirmed(self, recvset, checkedIn, recorded, 'recvset', out)) return;
  }
  const outOfElection = withVote(election.outOfElection, recorded);
  setElection(self, { recvset, outOfElection, pollMs: election.pollMs, finalizing: null });
  out.observe({ kind: 'voteRecorded', from, set: 'outofelection', vote, round, state });
  joinIfConfirmed(self, outOfElection, outOfElection, recorded, 'outofelection', out);
}

/** @returns Whether the server has joined. */
function joinIfConfirmed(
  self: Server,
  votes: readonly RecordedVote[],
  checkedIn: readonly RecordedVote[],
  recorded: RecordedVote,
  set: VoteSet,
  out: ZabOutbox,
): boolean {
  const { vote, round } = recorded;
  const voters = votersFor(self, votes, recorded);
  // To follow is safe if the others are a quorum already. ZooKeeper asks for the pending quorum too, which may never come: see docs/reference/open-bugs.md.
  const mayFollow = vote.leader !== self.id && !isOn(self.config, 'pending-blocks-joining');
  const rest = voters.filter((id) => id !== self.id);
  if (!isQuorum(self, voters) && !(mayFollow && isActiveQuorum(self, rest))) return false;
  out.observe({ kind: 'quorumSeen', round, vote, voters, needed: neededForQuorum(self.config.quorum), set });
  const doubt = doubtAboutLeader(self, checkedIn, recorded);
  if (doubt !== null) {
    out.observe({ kind: 'leaderUnconfirmed', leader: vote.leader, set, reason: doubt });
    return false;
  }
  self.logicalClock = round; // Which may be lower than our own.
  decide(self, { vote, round, voters, reason: 'joinedLeader' }, out);
  return true;
}

/**
 * A quorum may still follow a leader that has crashed, so the leader itself must have said that it leads. If they follow this very server, their
 * votes must be of its present round: otherwise it would lead because of votes that were cast before it restarted (ZOOKEEPER-1514).
 *
 * Source: `FastLeaderElection.checkLeader`.
 */
function doubtAboutLeader(
  self: Server,
  votes: readonly RecordedVote[],
  { vote, round }: RecordedVote,
): 'silent' | 'notLeading' | 'otherRound' | null {
  if (vote.leader === self.id && !isOn(self.config, 'ZOOKEEPER-480')) {
    return round === self.logicalClock || isOn(self.config, 'ZOOKEEPER-1514') ? null : 'otherRound';
  }
  const word = votes.find(({ sid }) => sid === vote.leader);
  if (word === undefined) return 'silent';
  return word.state === 'LEADING' ? null : 'notLeading';
}
