/**
 * What travels: messages between servers and clients, and items between the activities of one process.
 *
 * Source: `FastLeaderElection.buildMsg`, `QuorumCnxManager.startConnection`, `QuorumPacket` (its names are those on the wire).
 */
import type { ConnectionId } from '../../sim/index.ts';
import {
  acceptedEpoch,
  ackedEpoch,
  epoch,
  lastZxidSeen,
  learnerType,
  round,
  session,
  timeoutMs,
  value,
  xid,
  zxid,
  zxidOfLearner,
  zxidOfReply,
} from './commonFields.ts';
import {
  data,
  flag,
  integer,
  type MessageOf,
  type Messages,
  oneOf,
  optional,
  serverId,
  transaction,
} from './field.ts';
import type { Snapshot, StoredRecord } from './database/database.ts';
import type { LogRecord } from './database/record.ts';
import type { Tree } from './database/tree.ts';
import type { ConfigFile } from '../configuration/configFile.ts';
import type { Membership } from '../configuration/membership.ts';
import type { Identity } from '../znodes/requests/identity.ts';
import type { Request as ServiceRequest, WriteRequest } from '../znodes/requests/request.ts';
import type { SessionMessage, Touch } from './sessions/messages.ts';
import { serverStates, type Vote } from './vote.ts';
import type { Wake } from './wake.ts';
import type { Zxid } from '../zxid.ts';
import type { ErrorCode } from '../znodes/requests/errorCode.ts';

export type ZabMessage = MessageOf<typeof electionMessages> | QuorumPacket | ClientMessage;

const sid = serverId('the sending server');
const membership = optional<Membership>();

export const electionMessages = {
  /** From the side that dialled. It waits for no answer. */
  handshake: {
    description: 'Election port: the first message of a connection.',
    fields: {
      protocolVersion: integer('version of the election protocol'),
      sid,
      /** The address that it names is `0.0.0.0`, which no other server can use. */
      hidesAddress: optional<true>(),
    },
  },
  /** The sender is the sid of the connection. The format has a version since 3.4.6. */
  notification: {
    description: 'Election port: the vote of a server.',
    fields: {
      /** Null: an observer, which votes for no server (Long.MIN_VALUE three times on the wire). */
      vote: data<Vote | null>(),
      /** `electionEpoch` on the wire. −1 before any election. */
      round,
      state: oneOf(serverStates, 'the state of the sender'),
      /** Version of the format; absent: 2. Votes of 3.4.5 have none. */
      version: optional<0>(),
      /** The sender's active configuration; absent: its version is 0. */
      membership,
    },
  },
} as const satisfies Messages;

/** First message on each election connection, from the side that dialled. */
export type Handshake = Extract<ZabMessage, { readonly type: 'handshake' }>;
/** The one message of an election: "this is my vote". */
export type Notification = Extract<ZabMessage, { readonly type: 'notification' }>;

const record = data<LogRecord>();
/** The leader of a new configuration. With it, COMMIT and INFORM are COMMITANDACTIVATE and INFORMANDACTIVATE. */
const designated = optional<number>();
/** The leader's active configuration, in a packet that brings another. Not in ZooKeeper: the fix of `proposal-replaces-config`. */
const active = optional<Membership>();

/** In the order of the protocol. Paper: CEPOCH, NEWEPOCH, ACK-E, NEWLEADER, ACK-LD, COMMIT-LD, PROPOSE, ACK, COMMIT. */
export const quorumPackets = {
  followerInfo: {
    description: 'FOLLOWERINFO or OBSERVERINFO: a learner registers with the leader.',
    // The version is that of its active configuration; absent: 0.
    fields: { sid, learnerType, acceptedEpoch, configVersion: optional<Zxid>() },
  },
  leaderInfo: { description: 'LEADERINFO: the leader proposes a new epoch.', fields: { epoch } },
  ackEpoch: {
    description: 'ACKEPOCH: a learner has accepted the epoch.',
    fields: {
      zxid: zxidOfLearner,
      currentEpoch: ackedEpoch,
      /** Not in ZooKeeper: the fix of `trunc-after-snap`. */
      needsSnapshot: optional<true>(),
    },
  },
  diff: {
    description: 'DIFF: the learner will get the transactions that it lacks.',
    fields: { zxid: transaction('the zxid up to which the leader brings the learner') },
  },
  trunc: {
    description: 'TRUNC: the learner must remove the transactions after `zxid` from its log.',
    fields: { zxid: transaction('the last transaction that the learner keeps') },
  },
  snap: {
    description: 'SNAP: the learner gets a copy of the database.',
    fields: { zxid: transaction('the last transaction in the copy'), tree: data<Tree>() },
  },
  /** With the last configuration that the leader has seen, if it takes note of them. */
  newLeader: {
    description:
      'NEWLEADER: the leader has sent its whole history, and asks the learner to store and acknowledge it.',
    fields: { zxid: transaction('counter 0 of the new epoch'), membership, active },
  },
  /** With its active one, which ZooKeeper does not send: see docs/reference/open-bugs.md. */
  upToDate: { description: 'UPTODATE: the learner may serve clients.', fields: { membership } },
  proposal: {
    description: 'PROPOSAL: the leader asks a follower to log a transaction.',
    fields: { record, active },
  },
  ack: {
    description: 'ACK: the learner has logged a proposal, or answers NEWLEADER or UPTODATE.',
    fields: { zxid },
  },
  commit: { description: 'COMMIT: a quorum has logged the transaction.', fields: { zxid, designated } },
  inform: {
    description: 'INFORM: a committed transaction, sent to an observer.',
    fields: { record, designated },
  },
  /** A learner's answer names the sessions that it has heard of since the last one; absent: none. */
  ping: {
    description: 'PING: a heartbeat between a leader and a learner.',
    fields: {
      zxid: transaction('the last zxid that the leader has proposed'),
      touched: optional<readonly Touch[]>(),
    },
  },
  request: {
    description: 'REQUEST: a learner forwards the request of a client.',
    fields: { request: data<Request>() },
  },
  revalidate: {
    description: 'REVALIDATE: a learner asks the leader whether a session is still open.',
    fields: { session, timeoutMs },
  },
  revalidated: {
    description: 'REVALIDATE: the leader tells a learner whether a session is still open.',
    fields: { session, isValid: flag('whether the session is still open') },
  },
  sync: {
    description:
      'SYNC: the leader tells a learner that it has now sent everything that was committed before a `sync` request.',
    fields: {},
  },
} as const satisfies Messages;

export type QuorumPacket = MessageOf<typeof quorumPackets>;

/** One member of the union, so that a rule names exactly the packet it accepts. */
export type PacketOf<Type extends QuorumPacket['type']> = Extract<QuorumPacket, { readonly type: Type }>;

export const clientMessages = {
  connectRequest: { description: 'Client port: a client opens a session.', fields: { lastZxidSeen } },
  connectResponse: { description: 'Client port: the session is open.', fields: { session } },
  clientRequest: {
    description: 'Client port: a request.',
    fields: { cxid: xid, operation: data<Operation>() },
  },
  clientReply: {
    description: 'Client port: the reply to a request.',
    fields: { cxid: xid, zxid: zxidOfReply, value, error: optional<ErrorCode>() },
  },
} as const satisfies Messages;

export type ClientMessage = SessionMessage | MessageOf<typeof clientMessages>;

/** What a client asks for. Sessions are opened and closed by requests of their own. */
export type Operation =
  | { readonly type: 'createSession' }
  | { readonly type: 'closeSession' }
  | { readonly type: 'set'; readonly path: string; readonly value: string }
  | { readonly type: 'get'; readonly path: string }
  | { readonly type: 'sync' }
  | ServiceOperation;

/** A request for znodes or watches, with who asks. */
export interface ServiceOperation {
  readonly type: 'service';
  readonly request: ServiceRequest;
  /** Of the connection that it came by. */
  readonly ids: readonly Identity[];
  /** Why the leader will not answer a read of a client of its own, or a local session gets no ephemeral znode; null: nothing is in the way. */
  readonly refused: 'SESSIONEXPIRED' | 'SESSIONMOVED' | 'EPHEMERALONLOCALSESSION' | null;
  /** The end of a session that no other server knows. */
  readonly isLocal?: true;
  /** The client's, at its server. */
  readonly connection: ConnectionId;
}

/** An operation on its way through the request processors. */
export interface Request {
  readonly session: string;
  readonly cxid: number;
  readonly operation: Operation;
  /** Of a read: it waits for this write. At a leader, that is a forwarded write; at a server alone, the last one of any session. */
  readonly after?: Zxid;
}

/** What the local channels carry. */
export type ZabItem =
  | Envelope
  | Wake
  /** To Prep: a request, and the learner's connection it came by (0: a client of this server). */
  | { readonly type: 'submitted'; readonly request: Request; readonly connection: ConnectionId }
  /** To Prep: what the leader itself asks for, to end a session or to delete an abandoned znode. */
  | { readonly type: 'ownRequest'; readonly session: string; readonly request: WriteRequest }
  /** To the commit processor: a request of a client here. */
  | { readonly type: 'queued'; readonly request: Request }
  /** To the commit processor: a transaction that is committed. */
  | { readonly type: 'committed'; readonly record: LogRecord }
  /** To the commit processor: the leader has answered the oldest sync. */
  | { readonly type: 'synced'; readonly request: Request }
  /** To the sync processor: a record, and the connection to acknowledge it on (0: none). */
  | ToLog
  /** To the sync processor: end, once all before is on disk. */
  | { readonly type: 'endOfLog' }
  /** To the sender of a learner: what its thread writes to the socket. */
  | { readonly type: 'packet'; readonly packet: QuorumPacket };

export interface ToLog {
  readonly type: 'toLog';
  readonly record: LogRecord;
  readonly connection: ConnectionId;
}

/** A notification on its way between two activities, with the server it comes from or goes to. */
export interface Envelope {
  readonly type: 'envelope';
  readonly peer: number;
  readonly notification: Notification;
}

/** What the disk keeps: the cells `currentEpoch`, `acceptedEpoch` and `updatingEpoch`, log records, snapshots, configuration files. */
export type ZabStored = number | StoredRecord | Snapshot | ConfigFile;
