/** What only a follower or an observer knows; `learnerState.ts` reads and changes it. Source: `Learner`, `Follower`, `Observer`. */
import type { Backlog, ConnectionId, SharedLog, Ticket } from '../../../sim/index.ts';
import type { StoredRecord } from '../database/database.ts';
import type { LogRecord } from '../database/record.ts';
import type { ZabMessage } from '../message.ts';
import type { LeaderLostReason } from '../broadcastObservation.ts';
import type { SyncMode } from '../recoveryObservation.ts';
import type { Zxid } from '../../zxid.ts';

export interface LearnerRole {
  readonly kind: 'following' | 'observing';
  readonly leader: number;
  /** The socket to the leader; null before it is open. */
  readonly connection: ConnectionId | null;
  /** The disk operation that the main thread waits for, or null. While it waits it reads nothing. */
  readonly ticket: Ticket | null;
  /** What lies in the socket meanwhile. */
  readonly unread: readonly ZabMessage[];
  /** The leader's end is closed; what it sent before can still be read. */
  readonly ended: LeaderLostReason | null;
  readonly stage: LearnerStage;
}

/** Where the main thread is, in the order of the protocol. */
export type LearnerStage =
  /** Discovery. `sinceUs`: when it began to connect, by its own clock. */
  | {
      readonly kind: 'connecting';
      readonly dialing: ConnectionId | null;
      readonly triesLeft: number;
      readonly sinceUs: number;
    }
  /** FOLLOWERINFO is sent. `zxid` was sampled before. */
  | { readonly kind: 'registering'; readonly zxid: Zxid }
  /** LEADERINFO has come; acceptedEpoch is being stored. */
  | {
      readonly kind: 'acceptingEpoch';
      readonly zxid: Zxid;
      readonly epoch: number;
      readonly currentEpoch: number | null;
    }
  /** Synchronisation. ACKEPOCH is sent; the next packet is DIFF, TRUNC or SNAP. */
  | { readonly kind: 'awaitingSync'; readonly epoch: number }
  /** The log is being cut. `uncut`: as it was, and stays if that fails. */
  | {
      readonly kind: 'truncating';
      readonly epoch: number;
      readonly zxid: Zxid;
      readonly uncut: SharedLog<StoredRecord>;
    }
  | Synchronizing
  | Broadcasting
  /** The role ends; the sync processor is being drained. */
  | { readonly kind: 'closing' };

export interface Synchronizing {
  readonly kind: 'synchronizing';
  readonly epoch: number;
  readonly mode: SyncMode;
  /** `packetsNotLogged`, `packetsCommitted`. */
  readonly notLogged: Backlog<LogRecord>;
  readonly committed: Backlog<Zxid>;
  readonly writeToTxnLog: boolean;
  readonly snapshotNeeded: boolean;
  /** Zxid of the last proposal; 0 before the first. */
  readonly lastQueued: Zxid;
  /** Index of the step at NEWLEADER under way; −1 before NEWLEADER, the number of steps once it is answered. */
  readonly newLeaderStep: number;
  /** Proposals that were handed to the sync processor or logged before UPTODATE: pending in broadcast. */
  readonly pendingTxns: Backlog<LogRecord>;
  /** Of those, the ones whose own ACK waits until UPTODATE is answered. */
  readonly ackLater: Backlog<LogRecord>;
}

export interface Broadcasting {
  readonly kind: 'broadcasting';
  readonly epoch: number;
  readonly pendingTxns: Backlog<LogRecord>;
  readonly lastQueued: Zxid;
}
