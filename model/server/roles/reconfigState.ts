/**
 * What a server keeps about changes of membership. Its active configuration is `config.membership`. Neither that nor the last one seen is
 * ever rebuilt from the log, a snapshot or the znode.
 *
 * Source: `QuorumPeer.quorumVerifier`, `lastSeenQuorumVerifier`, `reconfigFlag`, `shuttingDownLE`.
 */
import type { Envelope } from '../message.ts';
import type { ConnectionId, Ticket } from '../../../sim/index.ts';
import type { LogRecord } from '../database/record.ts';
import { containsQuorum } from '../../configuration/quorum.ts';
import { withChanges } from '../../withChanges.ts';
import type { Zxid } from '../../zxid.ts';
import type { Membership } from '../../configuration/membership.ts';

export interface ReconfigState {
  /** The last configuration that was proposed. Its version can fall. */
  readonly seen: Membership;
  /** Of a learner: the one that came with NEWLEADER. */
  readonly offered: Membership | null;
  /** When the role ends, the next one is taken without an election. */
  readonly skipsElection: boolean;
  /** A vote has brought other members: the election port is closed until the next election begins. */
  readonly isElectionHalted: boolean;
  /** The server last wrote `/zookeeper/config` itself at this time, over the version with this mzxid (`configZnode.ts`). */
  readonly znodeTimeMs: number;
  readonly znodeOver: Zxid;
  /** The version that `zoo.cfg` names, or will when the writes have ended. */
  readonly storedVersion: Zxid;
  /** Writes of configuration files that have not begun, and operations that have not completed (`files.ts`). */
  readonly writes: readonly FileWrite[];
  readonly underWay: readonly { readonly ticket: Ticket; readonly isNeeded: boolean }[];
  readonly waiter: Waiter | null;
  /** When it last repeated its vote to each peer that had missed a change. */
  readonly repeated: readonly { readonly peer: number; readonly atUs: number }[];
}

export interface FileWrite {
  readonly file: 'next' | 'dynamic' | 'zooCfg' | 'nextDeleted';
  readonly membership: Membership;
}

/** The thread that waits for the configuration files, and what it does then. */
type WaitingThread =
  /** `delaysCommit`: an earlier proposal has got its quorum meanwhile. */
  | { readonly kind: 'propose'; readonly record: LogRecord; readonly delaysCommit?: true }
  | { readonly kind: 'commit' | 'establish'; readonly designated: number }
  | { readonly kind: 'learner' }
  /** The election receiver, with the vote that has brought the configuration. */
  | { readonly kind: 'vote'; readonly envelope: Envelope };

export type Waiter = WaitingThread & {
  /** The leader's loop waits for the lock that the thread holds. */
  readonly delaysHalfTick?: true;
  /** The threads of these connections have read an ACK, and hold that lock or wait for it. */
  readonly delaysReads?: readonly ConnectionId[];
};

const NONE: readonly never[] = [];

export const reconfigStateOf = (active: Membership): ReconfigState => ({
  seen: active,
  offered: null,
  skipsElection: false,
  isElectionHalted: false,
  znodeTimeMs: 0,
  znodeOver: 0,
  storedVersion: active.version,
  writes: NONE,
  underWay: NONE,
  waiter: null,
  repeated: NONE,
});

interface Member {
  readonly config: { readonly membership: Membership };
  readonly reconfig: ReconfigState;
}

/** One literal for all copies: see `roles/leaderState.ts`. */
export function setReconfig(self: { reconfig: ReconfigState }, changes: Partial<ReconfigState>): void {
  const before = self.reconfig;
  const copy: ReconfigState = {
    seen: before.seen,
    offered: before.offered,
    skipsElection: before.skipsElection,
    isElectionHalted: before.isElectionHalted,
    znodeTimeMs: before.znodeTimeMs,
    znodeOver: before.znodeOver,
    storedVersion: before.storedVersion,
    writes: before.writes,
    underWay: before.underWay,
    waiter: before.waiter,
    repeated: before.repeated,
  };
  self.reconfig = withChanges(copy, changes);
}

/** @returns The configuration that is proposed and not known to be committed; null if no change is pending. */
export const pendingOf = ({ config, reconfig }: Member): Membership | null =>
  reconfig.seen.version > config.membership.version ? reconfig.seen : null;

/** @returns Whether these servers are a quorum of the pending configuration, if there is one. */
export function hasPendingQuorum(self: Member, sids: readonly number[]): boolean {
  const pending = pendingOf(self);
  return pending === null || containsQuorum(pending.quorum, sids);
}

/** @returns Whether these servers are a quorum of the active configuration, and of the pending one. */
export const hasBothQuorums = (self: Member, sids: readonly number[]): boolean =>
  containsQuorum(self.config.membership.quorum, sids) && hasPendingQuorum(self, sids);
