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
  'the set in which the vote is counted: the votes of the current round (`recvset`), or the votes of servers that already follow or lead (`outofelection`)',
);
const decidedBy = oneOf(['round', ...decidingRungs], 'the criterion that decided between the two votes');

export const electionEvents = {
  roundStarted: {
    description:
      'A server starts to look for a leader: it opens a new round and, if it is a voter, votes for itself.',
    fields: { round, vote: ownVote },
  },
  roundAdopted: {
    description:
      'A server learns of a higher round, clears the votes that it has counted, and joins that round.',
    fields: { from, round, previous: integer('the round that the server was in before') },
  },
  voteCompared: {
    description: 'A server compares a vote that it has received with its own.',
    fields: {
      from,
      /** Round of the vote heard. */
      round,
      logicalClock: integer('the round of the server that compares'),
      mine: ownVote,
      theirs: vote,
      against: oneOf(
        ['proposal', 'initial'],
        'what the server compares the received vote with. `proposal`: its current vote. `initial`: a vote for itself, because it has just joined the round',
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
    description: 'A server records a vote, its own included, to count it.',
    fields: { from, set, vote, round, state: oneOf(serverStates, 'the state of the server that voted') },
  },
  notificationIgnored: {
    description: 'A server does not count a vote that it has received.',
    fields: { from, reason: oneOf(ignoredReasons, 'the reason') },
  },
  quorumSeen: {
    description:
      'A server in an election sees that a quorum votes for its candidate, or that a quorum already follows one leader.',
    fields: { round, vote, voters, needed, set },
  },
  leaderUnconfirmed: {
    description:
      'A server in an election sees that a quorum follows a leader, but cannot join yet, because that leader has not confirmed that it leads (`checkLeader`).',
    fields: {
      leader,
      set,
      /** The leader has not been heard; it does not say LEADING; it would be me, but in another round. */
      reason: oneOf(['silent', 'notLeading', 'otherRound'], 'the reason'),
    },
  },
  finalizeWaitStarted: {
    description:
      'A server sees that a quorum agrees with its vote. It starts the finalize wait, in which a better vote can still arrive before it decides.',
    fields: { ms: integer('length of the wait in milliseconds') },
  },
  finalizeWaitRenewed: {
    description:
      'During the finalize wait, a server receives a vote that is no better than its own, and starts the wait again. This also happens if the vote is from a higher round (`higherRound`).',
    fields: { from, higherRound: optional<number>() },
  },
  finalizeWaitBroken: {
    description:
      'During the finalize wait, a server receives a better vote. It stops waiting, and the election continues.',
    fields: { from, vote },
  },
  finalizeWaitExpired: {
    description:
      'The finalize wait of a server ends without a better vote, so the server decides the election.',
    fields: {},
  },
  backedOff: {
    description:
      'A server in an election has received no vote for a while. It sends its vote again, or reconnects to the other servers, and then waits longer than before.',
    fields: {
      nextMs: integer('length of the next wait in milliseconds'),
      resent: flag('true if the server sent its vote again, false if it reconnected'),
    },
  },
  stateChanged: {
    description: 'A server becomes LOOKING, FOLLOWING, LEADING or OBSERVING.',
    fields: {
      from: orNull(oneOf(serverStates, 'the state before; null after a start')),
      to: oneOf(serverStates, 'the new state'),
      reason: oneOf(changeReasons, 'the reason'),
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
    fields: { peer, reason: oneOf(connectionLostReasons, 'the reason') },
  },
  bindFailed: {
    description: 'A server cannot bind a port.',
    fields: {
      port: oneOf(['election', 'quorum'], 'the port'),
      address: oneOf(['unresolved', 'foreign'], 'its own address'),
      isStale: flag('whether a new lookup would succeed'),
      attempt: integer('the number of the attempt'),
      next: oneOf(['retries', 'exits', 'runsOn', 'looks'], 'what it does next'),
    },
  },
  portBound: {
    description: 'A server binds a port on a loopback address, or after a failure.',
    fields: {
      port: oneOf(['election', 'quorum'], 'the port'),
      address: oneOf(['good', 'loopback'], 'its own address'),
    },
  },
  challengeLost: {
    description:
      'A server closes an election connection that it opened to a server with a higher id. Only the connection that the higher id opens is kept.',
    fields: { peer },
  },
  challengeWon: {
    description:
      'A server closes an election connection that a server with a lower id has opened, and opens its own connection to that server.',
    fields: { peer },
  },
  handshakeTimedOut: {
    description: 'An election connection was opened, but its first message did not arrive in time.',
    fields: { peer },
  },
  /** It drops the last to this peer, or the oldest received. */
  messageOverwritten: {
    description: 'A full queue of election messages drops a message to make room for a newer one.',
    fields: { peer, queue: oneOf(['queueSendMap', 'recvQueue'], 'the queue that was full') },
  },
  /** Only if it has nothing else to send. The message may be of an older round. */
  lastMessageResent: {
    description:
      'On a new election connection, a server repeats the last message that it sent to the other server.',
    fields: { peer },
  },
} as const satisfies Events;

export type ConnectionObservation = ObservationOf<typeof connectionEvents>;
