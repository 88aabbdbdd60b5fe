/** What broadcast, the end of a role and simple clients tell the trace; `observation.ts` says what all observations have in common. */
import type { ErrorCode } from '../znodes/requests/errorCode.ts';
import {
  epoch,
  leader,
  learner,
  needed,
  peer,
  server,
  value,
  voters,
  xid,
  zxid,
  zxidOfReply,
} from './commonFields.ts';
import type { Shortfall } from '../configuration/quorum.ts';
import type { LogRecord } from './database/record.ts';
import {
  data,
  type Events,
  integer,
  type ObservationOf,
  oneOf,
  optional,
  orNull,
  serverId,
  transaction,
} from './field.ts';
import type { Operation } from './message.ts';

const badStates = [
  'proposalGap', // A proposal that is not the next one.
  'commitMismatch', // COMMIT of what is not the head of the pending proposals.
  'commitWithoutProposal',
  'ackUnknown', // ACK of a proposal that the leader does not know.
  'newLeaderAckOfOtherEpoch', // The first ACK after NEWLEADER is not of it.
  'truncToUnknown', // TRUNC to what the learner does not have.
  'unexpectedPacket',
  'committedLogGap', // A committed transaction that is not the next: the thread that applies it dies (ZOOKEEPER-4925).
] as const;
export type BadState = (typeof badStates)[number];

const record = data<LogRecord>();
const count = integer('number of transactions');

export const broadcastEvents = {
  proposed: {
    description: 'The leader sends a proposal.',
    fields: { record, epoch, shortfall: optional<Shortfall>() },
  },
  appended: {
    description: 'A server has appended a transaction to its log. It is not synced yet.',
    fields: { zxid, record },
  },
  logSynced: {
    description: 'A server has synced its log to disk.',
    fields: { zxid: transaction('the last transaction that is synced'), count },
  },
  ackSent: {
    description:
      "A follower acknowledges a proposal. The leader's own acknowledgement has only `ackCounted`.",
    fields: { leader, zxid },
  },
  ackCounted: {
    description: 'The leader counts an acknowledgement.',
    fields: {
      learner: serverId('the server that has acknowledged, which may be the leader itself'),
      zxid,
      voters,
      needed,
    },
  },
  committed: {
    description: 'A quorum has acknowledged a proposal. The leader commits it.',
    fields: { zxid, record, voters },
  },
  applied: {
    description: 'A server applies a committed transaction to its tree.',
    fields: { zxid, record, at: integer('how many transactions the server had applied before') },
  },
  fastForwarded: {
    description:
      'A server that stops leading or following applies all remaining transactions of its log, committed or not.',
    fields: {
      from: transaction('the last applied transaction before this event'),
      to: transaction('the last applied transaction after this event'),
      count,
    },
  },
  logWriterDied: {
    description:
      "The thread that writes a follower's log has died, because it sent an ACK on a connection that was closed. The transactions in its queue are never logged (ZOOKEEPER-4409).",
    fields: { zxid: transaction('the last transaction that the thread has logged') },
  },
  logUnreadable: {
    description:
      'A running server fails to reload its data from disk, and no longer votes. The cause is a damaged log record, damage to all snapshots, a missing parent znode, or an empty newest log file (ZOOKEEPER-2332).',
    /** Without a reason, that file is empty. */
    fields: { reason: optional<'logCorrupt' | 'noValidSnapshot' | 'parentMissing'>() },
  },
  /** The server does what its release does about it. */
  protocolViolation: {
    description:
      'A server finds a message, or a gap in its own history, that is impossible if all servers follow the protocol.',
    fields: {
      class: oneOf(['state', 'proposal', 'commit', 'ack', 'message'], 'which kind of message is wrong'),
      what: oneOf(badStates, 'what is wrong'),
      peer,
      zxid,
      expected: orNull(transaction('the zxid that would have been right')),
    },
  },
} as const satisfies Events;

export type BroadcastObservation = ObservationOf<typeof broadcastEvents>;

const stepDownReasons = [
  'noEpochQuorum',
  'voterLooking', // A server that voted for it looks for a leader again.
  'noEpochAckQuorum',
  'noNewLeaderQuorum',
  'notSufficientFollowers',
  'zxidRolledOver',
  'internalError',
] as const;
export type StepDownReason = (typeof stepDownReasons)[number];

const leaderLostReasons = [
  'cannotConnect',
  'wrongAddress', // The own `zoo.cfg` has another address or port for the leader.
  'closed',
  'reset',
  'timeout',
  'epochTooLow',
  'badState', // A gap between proposals, a COMMIT without its proposal: an exception in ZooKeeper.
  'nothingToCut', // It was sent a TRUNC, and its log holds nothing at that zxid or beyond: before 3.5.7 it tries again and again.
  'cannotCut', // It was sent a TRUNC, and has met damage in its files.
  'needsSnapshot', // The fix of `trunc-after-snap`.
  'reconfigured', // A new configuration gives it another role or another leader.
  'internalError',
] as const;
export type LeaderLostReason = (typeof leaderLostReasons)[number];

const learnerDroppedReasons = [
  'closed',
  'reset',
  'readTimeout',
  'proposalTimeout',
  'ahead',
  'configurationAhead', // It has activated a later configuration than the leader.
  'rendezvousTimeout',
  'unexpectedPacket',
  'logCorrupt', // The leader has met a damaged record in its own log (since 3.9.2).
  'leaderEnds',
  'internalError', // Its thread at the leader could not store the new epoch.
] as const;
export type LearnerDroppedReason = (typeof learnerDroppedReasons)[number];

/** The time limit that has run out, by the server's own settings. */
export interface TimeLimit {
  readonly setting: 'initLimit' | 'syncLimit';
  readonly ms: number;
}

const limit = optional<TimeLimit>();

export const endEvents = {
  steppedDown: {
    description: 'A leader stops leading.',
    fields: {
      epoch,
      reason: oneOf(stepDownReasons, 'the reason'),
      /** Servers it still counted as synced, or that had answered. */
      synced: voters,
      needed,
      limit,
    },
  },
  leaderLost: {
    description: 'A learner has lost its leader.',
    fields: { leader, reason: oneOf(leaderLostReasons, 'the reason'), limit },
  },
  learnerDropped: {
    description: "The leader ends a learner's connection, or finds that it has ended.",
    fields: { learner, reason: oneOf(learnerDroppedReasons, 'the reason'), limit },
  },
} as const satisfies Events;

export type EndObservation = ObservationOf<typeof endEvents>;

const operation = data<Operation>();

export const clientEvents = {
  clientAsks: {
    seenBy: 'client',
    description: 'A client sends a request.',
    fields: { server, cxid: xid, operation },
  },
  clientAnswered: {
    seenBy: 'client',
    description: 'A client receives the reply to a request.',
    fields: { server, cxid: xid, operation, zxid: zxidOfReply, value, error: optional<ErrorCode>() },
  },
  clientFails: {
    seenBy: 'client',
    description: 'A request of a client has failed.',
    fields: { server, reason: oneOf(['refused', 'connectionLoss'], 'the reason') },
  },
} as const satisfies Events;

export type ClientObservation = ObservationOf<typeof clientEvents>;
