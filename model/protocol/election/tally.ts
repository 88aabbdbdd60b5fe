/**
 * Votes compared and counted.
 *
 * Source: `FastLeaderElection.totalOrderPredicate`, `getVoteTracker`; `Vote.equals`.
 */
import type { VoteCompared } from '../../server/electionObservation.ts';
import { hasPendingQuorum } from '../../server/roles/reconfigState.ts';
import { containsQuorum, countTowardsQuorum, neededForQuorum } from '../../configuration/quorum.ts';
import { isParticipant, type RecordedVote, type Server, votedZxid } from '../../server/server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import type { ServerState, Vote } from '../../server/vote.ts';
import { initialVote } from './lookForLeader.ts';
import { compareVotes } from './voteOrder.ts';

/** A vote that has come from another server, or from this one through its own queues. */
export interface ReceivedVote {
  /** The voter. */
  readonly from: number;
  readonly vote: Vote;
  readonly round: number;
  readonly state: ServerState;
}

/** Compares a vote with the one that this server proposes, or with its first vote, the one for itself. */
export function compareWithOurs(
  self: Server,
  { from, vote: theirs, round }: ReceivedVote,
  against: VoteCompared['against'],
  out: ZabOutbox,
): VoteCompared {
  const mine = against === 'initial' ? initialVote(self) : self.proposal;
  const { isBetter, decidedBy } = compareVotes(theirs, mine ?? historyOfNonVoter(self), self.config);
  const accepted = isBetter && !isOn(self.config, 'never-change-vote');
  const { logicalClock } = self;
  const compared: VoteCompared = {
    kind: 'voteCompared',
    from,
    round,
    logicalClock,
    mine,
    theirs,
    against,
    decidedBy,
    accepted,
  };
  out.observe(compared);
  return compared;
}

/**
 * A follower without a vote proposes no one. In ZooKeeper it still adopts no candidate that has less than it has itself, although an election
 * may need it as a pending voter: see docs/reference/open-bugs.md.
 */
const historyOfNonVoter = (self: Server): Vote | null =>
  isParticipant(self) && isOn(self.config, 'joiner-ahead-blocks')
    ? { leader: -1, zxid: votedZxid(self), peerEpoch: self.currentEpoch }
    : null;

/** A vote of a lower round loses, whatever it says. */
export function observeLowerRound(
  self: Server,
  { from, vote: theirs, round }: ReceivedVote,
  out: ZabOutbox,
): void {
  const { logicalClock, proposal: mine } = self;
  const against = 'proposal';
  const decidedBy = 'round';
  out.observe({
    kind: 'voteCompared',
    from,
    round,
    logicalClock,
    mine,
    theirs,
    against,
    decidedBy,
    accepted: false,
  });
}

/** @returns The votes with one added, or put in the place of the voter's earlier one. */
export function withVote(votes: readonly RecordedVote[], added: RecordedVote): readonly RecordedVote[] {
  const next: RecordedVote[] = [];
  let isPlaced = false;
  for (const vote of votes) {
    if (!isPlaced && vote.sid >= added.sid) {
      next.push(added);
      isPlaced = true;
    }
    if (vote.sid !== added.sid) next.push(vote);
  }
  if (!isPlaced) next.push(added);
  return next;
}

/** @returns The voters whose recorded vote equals this one, in the order of their sids. */
export function votersFor(
  self: Server,
  votes: readonly RecordedVote[],
  wanted: RecordedVote,
): readonly number[] {
  const voters: number[] = [];
  for (const vote of votes) if (isEqualVote(self, vote, wanted)) voters.push(vote.sid);
  return voters;
}

/** Whether these voters may decide, as this server counts. */
export const isQuorum = (self: Readonly<Server>, voters: readonly number[]): boolean =>
  isActiveQuorum(self, voters) && (hasPendingQuorum(self, voters) || isOn(self.config, 'ZOOKEEPER-1807'));

/** The same without a pending change. */
export function isActiveQuorum(self: Readonly<Server>, voters: readonly number[]): boolean {
  const { quorum } = self.config;
  if (isOn(self.config, 'decide-without-quorum')) return voters.length > 0;
  if (isOn(self.config, 'half-is-a-quorum')) {
    return voters.length > 0 && countTowardsQuorum(quorum, voters) >= neededForQuorum(quorum) - 1;
  }
  return containsQuorum(quorum, voters);
}

/**
 * Votes of servers that have decided are equal if they name the same leader of the same epoch: zxid and round may be those of
 * different elections (ZOOKEEPER-1732, 1805). Where only one of the two carries a version the epoch does not count either.
 */
function isEqualVote(self: Server, a: RecordedVote, b: RecordedVote): boolean {
  if (a.vote.leader !== b.vote.leader) return false;
  if (a.state === 'LOOKING' || b.state === 'LOOKING' || self.release.wholeVotesCompared) {
    if (a.vote.zxid !== b.vote.zxid || a.vote.peerEpoch !== b.vote.peerEpoch) return false;
    return a.round === b.round || isOn(self.config, 'count-any-round');
  }
  return a.version > 0 !== b.version > 0 || a.vote.peerEpoch === b.vote.peerEpoch;
}
