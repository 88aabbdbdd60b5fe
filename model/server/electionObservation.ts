/** What an election and its connections tell the trace; `observation.ts` says what all observations have in common. */
import { from, leader, needed, peer, round, voters } from './commonFields.ts';
import {
  data,
  type Events,
  flag,
  integer,
  type ObservationOf,
  oneOf,
  optional,
  orNull,
  serverId,
} from './field.ts';
import { decidingRungs, serverStates, type Vote } from './vote.ts';

const voteSets = ['recvset', 'outofelection'] as const;
/** `recvset` holds votes of this round; `outofelection` those of servers that have decided, in whatever round. */
export type VoteSet = (typeof voteSets)[number];

const ignoredReasons = [
  'notAVoter', // The sender or its candidate is not a voter.
  'observing',
  'lowerRound',
  'untrusted', // It comes from an empty database, or ours is one (ZOOKEEPER-261).
  'discarded', // Read during the last wait and no better than our proposal.
  'alreadyDecided', // Neither of us is looking.
  'variant', // A variant is on.
] as const;
export type IgnoredReason = (typeof ignoredReasons)[number];

const changeReasons = [
  'booted',
  'electedByVotes',
  'joinedLeader',
  'reconfigured', // From one role to the next without an election, as a new configuration has it.
  // Back to LOOKING: the reason is in the event of the same name.
  'leaderLost',
  'steppedDown',
] as const;

const vote = data<Vote>();
const ownVote = data<Vote | null>();
const set = oneOf(
  voteSets,
  'where the vote is counted: with those of the round, or with those of servers that have decided',
);
const decidedBy = oneOf(['round', ...decidingRungs], 'what made the difference between the votes');

export const electionEvents = {
  roundStart: {
    plainName: 'roundStarted',
    description: 'A server starts to look for a leader: it opens a new round and votes for itself.',
    fields: { round, vote: ownVote },
  },
  roundAdopted: {
    description:
      'A server learns of a higher round, clears the votes that it has counted, and joins that round.',
    fields: { from, round, previous: integer('the round before') },
  },
  voteCompared: {
    description: 'A server compares a vote that it has received with its own.',
    fields: {
      from,
      /** Round of the vote heard. */
      round,
      logicalClock: integer('the round of the server itself'),
      mine: ownVote,
      theirs: vote,
      against: oneOf(
        ['proposal', 'initial'],
        'its own vote as it is, or, in a round just joined, a vote for itself',
      ),
      /** First rung on which the two differ. `round`: of a lower round, so the votes were not looked at. */
      decidedBy,
      accepted: flag('whether the received vote is the better one'),
    },
  },
  voteChanged: {
    description: 'A server changes its vote and sends the new one to all voters.',
    fields: { from, round, before: ownVote, after: ownVote, decidedBy },
  },
  voteRecorded: {
    description: 'A server records the vote of another server, to count it.',
    fields: { from, set, vote, round, state: oneOf(serverStates, 'the state of the server that voted') },
  },
  notificationIgnored: {
    description: 'A server does not count a vote that it has received.',
    fields: { from, reason: oneOf(ignoredReasons, 'why') },
  },
  quorumSeen: {
    description: 'A quorum votes as this server does, or follows the leader that it has found.',
    fields: { round, vote, voters, needed, set },
  },
  leaderUnconfirmed: {
    description: 'A quorum follows a leader, but this server may not join it yet (`checkLeader`).',
    fields: {
      leader,
      set,
      /** The leader has not been heard; it does not say LEADING; it would be me, but in another round. */
      reason: oneOf(['silent', 'notLeading', 'otherRound'], 'why'),
    },
  },
  finalizeWaitStart: {
    plainName: 'finalizeWaitStarted',
    description: 'A server has the votes of a quorum and waits for better ones before it decides.',
    fields: { ms: integer('length of the wait in milliseconds') },
  },
  finalizeWaitRenewed: {
    description: 'A message that is no better restarts the last wait, even if it has a `higherRound`.',
    fields: { from, higherRound: optional<number>() },
  },
  finalizeWaitBroken: {
    description: 'A better vote ends the last wait. The election continues.',
    fields: { from, vote },
  },
  finalizeWaitExpired: { description: 'No better vote has arrived. The server decides.', fields: {} },
  backOff: {
    plainName: 'backedOff',
    description:
      'A server has received nothing for a while. It sends its vote again, or connects again, and then waits longer.',
    fields: {
      nextMs: integer('length of the next wait in milliseconds'),
      resent: flag('true: it sent its vote again; false: it connected again'),
    },
  },
  stateChanged: {
    description: 'A server becomes LOOKING, FOLLOWING, LEADING or OBSERVING.',
    fields: {
      from: orNull(oneOf(serverStates, 'the state before; null after a start')),
      to: oneOf(serverStates, 'the new state'),
      reason: oneOf(changeReasons, 'why'),
      leader: orNull(leader),
      round,
      vote: ownVote,
      /** The servers whose votes decided, in the order of their sids. */
      voters,
    },
  },
} as const satisfies Events;

export type ElectionObservation = ObservationOf<typeof electionEvents>;
/** One rung-by-rung comparison of votes. */
export type VoteCompared = Extract<ElectionObservation, { readonly kind: 'voteCompared' }>;
export type StateChanged = Extract<ElectionObservation, { readonly kind: 'stateChanged' }>;

const connectionLostReasons = [
  'closed',
  'reset',
  'timeout',
  'replaced', // A newer connection took its place.
  'challenged', // A smaller sid dialled: its wake-up call kills the connection there was.
  'reconfigured', // The members have changed, and the server replaces its connection manager.
] as const;
export type ConnectionLostReason = (typeof connectionLostReasons)[number];

export const connectionEvents = {
  connectionEstablished: {
    description: 'Two servers have a connection between their election ports.',
    fields: { peer, dialledBy: serverId('the server that opened the connection') },
  },
  connectionLost: {
    description: 'A connection between two election ports has ended.',
    fields: { peer, reason: oneOf(connectionLostReasons, 'why') },
  },
  challengeLost: {
    description:
      'A server closes the connection that it opened: the server with the higher id connects instead.',
    fields: { peer },
  },
  challengeWon: {
    description: 'A server closes a connection from a server with a lower id, and connects to it instead.',
    fields: { peer },
  },
  handshakeTimedOut: {
    description: 'A connection was opened, but its first message did not arrive in time.',
    fields: { peer },
  },
  /** It drops the last to this peer, or the oldest received. */
  messageOverwritten: {
    description: 'A full queue drops a message to make room for a newer one.',
    fields: { peer, queue: oneOf(['queueSendMap', 'recvQueue'], 'the queue that was full') },
  },
  /** Only if it has nothing else to send. The message may be of an older round. */
  lastMessageResent: {
    description: 'A new connection repeats the last message that was sent to this server.',
    fields: { peer },
  },
} as const satisfies Events;

export type ConnectionObservation = ObservationOf<typeof connectionEvents>;
