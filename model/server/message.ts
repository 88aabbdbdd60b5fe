/**
 * What travels: messages between servers and clients, and items between the activities of one process.
 *
 * Source: `FastLeaderElection.buildMsg`, `QuorumCnxManager.startConnection`, `QuorumPacket` (its names are those on the wire).
 */
import type { ConnectionId } from '../../sim/index.ts';
import type { Snapshot, StoredRecord } from './database/database.ts';
import type { LogRecord } from './database/record.ts';
import type { Tree } from './database/tree.ts';
import type { LearnerType } from '../configuration/configuration.ts';
import type { ConfigFile } from '../configuration/configFile.ts';
import type { Membership } from '../configuration/membership.ts';
import type { Identity } from '../znodes/requests/identity.ts';
import type { Request as ServiceRequest, WriteRequest } from '../znodes/requests/request.ts';
import type { SessionMessage, Touch } from './sessions/messages.ts';
import type { ServerState, Vote } from './vote.ts';
import type { Zxid } from '../zxid.ts';
import type { ErrorCode } from '../znodes/requests/errorCode.ts';

export type ZabMessage = Handshake | Notification | QuorumPacket | ClientMessage;

// The election port.

/** First message on each election connection, from the side that dialled. It waits for no answer. */
export interface Handshake {
  readonly type: 'handshake';
  readonly protocolVersion: number;
  readonly sid: number;
  /** The address that it names is `0.0.0.0`, which no other server can use. */
  readonly hidesAddress?: true;
}

/**
 * The one message of an election: "this is my vote". The sender is the sid of the connection. Its
 * format has a version since 3.4.6.
 */
export interface Notification {
  readonly type: 'notification';
  /** Null: an observer, which votes for no server (Long.MIN_VALUE three times on the wire). */
  readonly vote: Vote | null;
  /** `electionEpoch` on the wire. −1 before any election. */
  readonly round: number;
  readonly state: ServerState;
  /** Version of the format; absent: 2. Votes of 3.4.5 have none. */
  readonly version?: 0;
  /** The sender's active configuration; absent: its version is 0. */
  readonly membership?: Membership;
}

// The quorum port, in the order of the protocol. Paper: CEPOCH, NEWEPOCH, ACK-E, NEWLEADER, ACK-LD, COMMIT-LD, PROPOSE, ACK, COMMIT.

export type QuorumPacket =
  /** FOLLOWERINFO or OBSERVERINFO: who I am, and the last epoch I have promised. */
  | {
      readonly type: 'followerInfo';
      readonly sid: number;
      readonly learnerType: LearnerType;
      readonly acceptedEpoch: number;
      /** Of its active configuration; absent: 0. */
      readonly configVersion?: Zxid;
    }
  | { readonly type: 'leaderInfo'; readonly epoch: number }
  /** `currentEpoch` null (−1 on the wire): I promised this epoch before; do not count me. */
  | { readonly type: 'ackEpoch'; readonly zxid: Zxid; readonly currentEpoch: number | null }
  | { readonly type: 'diff'; readonly zxid: Zxid }
  | { readonly type: 'trunc'; readonly zxid: Zxid }
  | { readonly type: 'snap'; readonly zxid: Zxid; readonly tree: Tree }
  /** With the last configuration that the leader has seen, if it takes note of them. */
  | { readonly type: 'newLeader'; readonly zxid: Zxid; readonly membership?: Membership }
  /** With its active one, which ZooKeeper does not send: see docs/open-bugs.md. */
  | { readonly type: 'upToDate'; readonly membership?: Membership }
  | { readonly type: 'proposal'; readonly record: LogRecord }
  | { readonly type: 'ack'; readonly zxid: Zxid }
  /** With the leader of the new configuration, these two are COMMITANDACTIVATE and INFORMANDACTIVATE. */
  | { readonly type: 'commit'; readonly zxid: Zxid; readonly designated?: number }
  | { readonly type: 'inform'; readonly record: LogRecord; readonly designated?: number }
  /** A learner's answer names the sessions that it has heard of since the last one; absent: none. */
  | { readonly type: 'ping'; readonly zxid: Zxid; readonly touched?: readonly Touch[] }
  /** A learner asks whether a session is still open, and hears it from the leader. */
  | { readonly type: 'revalidate'; readonly session: string; readonly timeoutMs: number }
  | { readonly type: 'revalidated'; readonly session: string; readonly isValid: boolean }
  | { readonly type: 'request'; readonly request: Request }
  | { readonly type: 'sync' };

/** One member of the union, so that a rule names exactly the packet it accepts. */
export type PacketOf<Type extends QuorumPacket['type']> = Extract<QuorumPacket, { readonly type: Type }>;

// The client port.

export type ClientMessage =
  | SessionMessage
  | { readonly type: 'connectRequest'; readonly lastZxidSeen: Zxid }
  | { readonly type: 'connectResponse'; readonly session: string }
  | { readonly type: 'clientRequest'; readonly cxid: number; readonly operation: Operation }
  | {
      readonly type: 'clientReply';
      readonly cxid: number;
      /** The server's last processed zxid. */
      readonly zxid: Zxid;
      /** Why the request was refused, if it was. */
      readonly error?: ErrorCode;
      /** What a read found; null where there is nothing, and for all else. */
      readonly value: string | null;
    };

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

/** "Look into your queue": what it holds may have been overwritten since. */
export interface Wake {
  readonly type: 'wake';
}

/** What the disk keeps: the cells `currentEpoch`, `acceptedEpoch` and `updatingEpoch`, log records, snapshots, configuration files. */
export type ZabStored = number | StoredRecord | Snapshot | ConfigFile;

export const wake: Wake = { type: 'wake' };

/** `QuorumCnxManager.PROTOCOL_VERSION_V1`. */
export const ELECTION_PROTOCOL_VERSION = -65_536;
