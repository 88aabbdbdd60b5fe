/** What a vote does to the election of the server that reads it. Source: `FastLeaderElection.lookForLeader`. */
import { effectsIn } from '../../../sim/replay/lastCall.ts';
import type { Election, RecordedVote } from '../../server/server.ts';
import type { Vote } from '../../server/vote.ts';
import { isSameVote } from '../reference/standing.ts';
import { canChangeMembers, isJointQuorum, isQuorum } from '../reference/quorums.ts';
import type { Broken, Checked, Guards, Of, ZabCall } from './guard.ts';
import { beats, envelopeIn, hasVote } from './votes.ts';
import type { Envelope } from '../../server/message.ts';

/** The election after the last vote, which was judged. */
export interface Before {
  readonly round: number;
  readonly proposal: Vote | null;
  readonly election: Election;
  readonly decision: Checked['currentVote'];
}

export const electionGuards: Guards<Before> = {
  watches: ['roundStarted', 'input main', 'finalizeWaitExpired', 'backedOff'],
  judge({ kind, data }, server, call, before) {
    if (kind === 'roundStarted') {
      const { round, vote } = data as Of<typeof kind>;
      const [guard, expected, last] = ['firstVote', ownVote(server), server.currentVote.round] as const;
      // A change of members begins the rounds anew.
      if (!canChangeMembers(server) && round <= last) return { guard, round, last };
      if (!isSameVote(vote, expected)) return { guard, what: 'ownVote', vote, expected };
      const election = electionOf(server);
      const isEmpty = election === null || election.recvset.length + election.outOfElection.length === 0;
      if (!isEmpty) return { guard, what: 'oldVotes', round };
      return isSentToAll(server, call) ? null : { guard, what: 'unsent' };
    }
    if (before === undefined) return null;
    if (kind === 'backedOff') {
      const nextMs = Math.min(2 * before.election.pollMs, server.config.maxNotificationInterval);
      if ((data as Of<typeof kind>).resent && !isSentToAll(server, call))
        return { guard: kind, what: 'unsent' };
      const found = electionOf(server)?.pollMs ?? null;
      return found === nextMs ? null : { guard: kind, found, expected: nextMs };
    }
    if (kind === 'finalizeWaitExpired') {
      const [{ vote }, expected] = [server.currentVote, before.proposal];
      return isSameVote(vote, expected) ? null : { guard: 'decision', what: 'otherVote', vote, expected };
    }
    const broken = brokenByVote(server, call, before);
    return broken && { ...broken, peer: envelopeIn(call).peer };
  },
  remember(_seen, server) {
    const election = electionOf(server);
    const { logicalClock: round, proposal, currentVote: decision } = server;
    return election === null ? undefined : { round, proposal, election, decision };
  },
};

const electionOf = ({ role }: Checked): Election | null => (role.kind === 'looking' ? role.election : null);

const ownVote = ({ id, config, isUntrusted, database, currentEpoch }: Checked): Vote | null =>
  config.quorum.voters.includes(id)
    ? { leader: id, zxid: isUntrusted ? -1 : database.lastProcessedZxid, peerEpoch: currentEpoch }
    : null;

function isSentToAll({ config, reconfig, proposal, logicalClock }: Checked, { outbox }: ZabCall): boolean {
  const informed: number[] = [];
  for (const { payload } of effectsIn(outbox, 'post', 'sender')) {
    const { peer, notification } = payload as Envelope;
    if (notification.round === logicalClock && isSameVote(notification.vote, proposal)) informed.push(peer);
  }
  const isInformed = (id: number): boolean => informed.includes(id);
  return config.quorum.voters.every(isInformed) && reconfig.seen.quorum.voters.every(isInformed);
}

/** @param why - The vote has changed a tally although it must be ignored, or has not entered one. */
function miscounted(why: 'voidVote' | 'uncounted', call: ZabCall, ownRound: number): Broken {
  const { vote, round, state } = envelopeIn(call).notification;
  return { guard: 'counting', why, vote, round, state, ownRound };
}

const votersIn = ({ recvset }: Election): readonly number[] => recvset.map(({ sid }) => sid);

const wrongRound = (server: Checked, expected: number): Broken => ({
  guard: 'round',
  round: server.logicalClock,
  expected,
});

function brokenByVote(server: Checked, call: ZabCall, before: Before): Broken {
  const { peer: sid, notification } = envelopeIn(call);
  const { vote, round, state, version = 2 } = notification;
  if (before.election.finalizing !== null) {
    const isBetter = vote !== null && beats(server, vote, before.proposal);
    const isPutBack = effectsIn(call.outbox, 'post', 'main').length > 0;
    return isBetter === (electionOf(server)?.finalizing === null) && isBetter === isPutBack
      ? null
      : { guard: 'lastWait', vote, own: before.proposal, ...(!isBetter && { what: 'worseVote' }) };
  }
  if (state === 'LOOKING') return brokenByLookingVote(server, call, before);
  if (vote === null || state === 'OBSERVING' || !hasVote(server, sid) || !hasVote(server, vote.leader))
    return hasSameVotes(electionOf(server), before.election)
      ? null
      : miscounted('voidVote', call, before.round);
  const hasJoined = server.currentVote !== before.decision;
  if (hasJoined !== mayJoin(server, { sid, vote, round, state, version }, before))
    return { guard: hasJoined ? 'joins' : 'staysOut' };
  const election = electionOf(server);
  if (hasJoined) return election !== null || server.logicalClock === round ? null : wrongRound(server, round);
  if (election === null || election.outOfElection === before.election.outOfElection)
    return miscounted('uncounted', call, before.round);
  const isOfRound = round === before.round;
  if ((election.recvset !== before.election.recvset) === isOfRound) return null;
  return miscounted(isOfRound ? 'uncounted' : 'voidVote', call, before.round);
}

const hasSameVotes = (one: Election | null, other: Election): boolean =>
  one?.recvset === other.recvset && one.outOfElection === other.outOfElection;

function brokenByLookingVote(server: Checked, call: ZabCall, before: Before): Broken {
  const { peer, notification } = envelopeIn(call);
  const { vote, round } = notification;
  const { config, release, logicalClock, proposal } = server;
  const hasCandidate = vote !== null && config.quorum.voters.includes(vote.leader);
  const isUntrusted =
    release.untrustedVotesIgnored &&
    (vote?.zxid === -1 || (server.isUntrusted && !config.observers.includes(server.id)));
  // During a change of members, a voter that has no candidate still makes its round known.
  const isHeeded =
    hasVote(server, peer) &&
    (hasCandidate
      ? !isUntrusted
      : canChangeMembers(server) && (vote === null || hasVote(server, vote.leader)));
  const isLater = isHeeded && round > before.round;
  const election = electionOf(server);
  if (election === null) return { guard: 'decision', what: 'noLastWait' };
  if (logicalClock !== (isLater ? round : before.round))
    return wrongRound(server, isLater ? round : before.round);
  const isCounted = isHeeded && hasCandidate && round === logicalClock;
  const own = isLater ? ownVote(server) : before.proposal;
  const isBetter = isCounted && beats(server, vote, own);
  if (!isSameVote(proposal, isBetter ? vote : own))
    return { guard: 'order', vote: proposal, expected: isBetter ? vote : own };
  if (isLater || isBetter ? !isSentToAll(server, call) : effectsIn(call.outbox, 'post').length > 0)
    return isLater || isBetter
      ? { guard: 'answer', what: 'unsent' }
      : { guard: 'answer', why: 'resent', vote };
  if (!isCounted && !isLater)
    return hasSameVotes(election, before.election) ? null : miscounted('voidVote', call, logicalClock);
  let size = Number(isCounted);
  if (!isLater) for (const one of before.election.recvset) size += Number(one.sid !== peer);
  if (isCounted && election.recvset === before.election.recvset)
    return miscounted('uncounted', call, logicalClock);
  if (election.recvset.length !== size || election.recvset === before.election.recvset) {
    const kept = isLater ? [] : votersIn(before.election).filter((sid) => sid !== peer);
    return { guard: 'counting', voters: votersIn(election), expected: isCounted ? [...kept, peer] : kept };
  }
  if (election.finalizing === null) return null;
  const agreeing = election.recvset.filter((one) => one.round === round && isSameVote(one.vote, proposal));
  const voters = agreeing.map(({ sid }) => sid);
  return isJointQuorum(server, voters) ? null : { guard: 'decision', voters };
}

/** A quorum names the leader, in this round or among those that have decided, and the leader itself has said that it leads. */
function mayJoin(server: Checked, heard: RecordedVote, { election, round }: Before): boolean {
  const { id, release, config } = server;
  const { leader } = heard.vote;
  const isBacked = (votes: readonly RecordedVote[]): boolean => {
    const backers = [heard.sid];
    for (const one of votes) if (agrees(server, one, heard)) backers.push(one.sid);
    if (isJointQuorum(server, backers)) return true;
    return (
      leader !== id &&
      isQuorum(
        config.quorum,
        backers.filter((sid) => sid !== id),
      )
    );
  };
  const isConfirmed = (votes: readonly RecordedVote[]): boolean =>
    leader === id ? heard.round === round : votes.find(({ sid }) => sid === leader)?.state === 'LEADING';
  const { recvset, outOfElection } = election;
  if (isConfirmed([heard, ...outOfElection]) && isBacked(outOfElection)) return true;
  return (
    heard.round === round &&
    isConfirmed(release.leaderCheckedIn === 'recvset' ? [heard, ...recvset] : outOfElection) &&
    isBacked(recvset)
  );
}

/** Source: `Vote.equals`. */
function agrees({ release }: Checked, one: RecordedVote, decided: RecordedVote): boolean {
  if (one.state === 'LOOKING' || release.wholeVotesCompared)
    return one.round === decided.round && isSameVote(one.vote, decided.vote);
  const isSameEpoch = one.version !== decided.version || one.vote.peerEpoch === decided.vote.peerEpoch;
  return one.vote.leader === decided.vote.leader && isSameEpoch;
}
