/**
 * The modelled releases of ZooKeeper, and the rules in which they differ. A rule that has changed asks `server.release` and nothing else.
 *
 * Source: the tagged sources of `Learner.syncWithLeader`, `FastLeaderElection`, `ZKDatabase`; the JIRA ids beside the fields.
 */
import type { NewLeaderStep } from './newLeaderStep.ts';

export const releases = [
  '3.4.5',
  '3.4.6',
  '3.4.9',
  '3.4.14',
  '3.5.5',
  '3.5.6',
  '3.5.7',
  '3.5.8',
  '3.5.9',
  '3.5.10',
  '3.6.2',
  '3.6.4',
  '3.7.2',
  '3.8.0',
  '3.8.1',
  '3.8.3',
  '3.8.4',
  '3.8.5',
  '3.8.6',
  '3.9.1',
  '3.9.2',
  '3.9.3',
  '3.9.4',
  '3.9.5',
  '3.10.0',
] as const;
export type ModelledRelease = (typeof releases)[number];

/** The first load of the page needs it without the rules of each release. */
export const DEFAULT_RELEASE: ModelledRelease = '3.10.0';

/** A published release. The rules of one that is not modelled are derived (`bugs/derivations.ts`). */
export type Release = `3.${number}.${number}`;

export interface ReleaseRules {
  readonly name: Release;
  /** What a learner does when it receives NEWLEADER, in order. A wrong order can lose committed data (ZOOKEEPER-1653, 2678, 3911, 4643, 4646, 4685, 4394). */
  readonly newLeaderSteps: readonly NewLeaderStep[];
  /** How many milliseconds a learner waits between two attempts to connect to its leader (3.6.0). */
  readonly connectRetryMs: number;
  /** Whether one attempt of a learner to connect to its leader is limited to syncLimit ticks (until 3.6.0). */
  readonly connectWithinSyncLimit: boolean;
  /**
   * A server joins a leader that others have elected in its round only if it has a vote from that leader. This rule says where it looks for that vote
   * (ZOOKEEPER-3537). `recvset`: among the votes of the round. `outofelection`: among the votes of servers that already follow or lead.
   */
  readonly leaderCheckedIn: 'recvset' | 'outofelection';
  /** Whether two votes must match in leader, zxid, round and epoch to count as equal, even if their senders already follow or lead (until ZOOKEEPER-1805, 1818). */
  readonly wholeVotesCompared: boolean;
  /** Whether a server updates the epoch in its vote to the new leader's epoch once it serves clients (ZOOKEEPER-1732). */
  readonly votesOfEpoch: boolean;
  /** Whether a server ignores a vote with zxid −1, which comes from a server that has lost its data (ZOOKEEPER-261). */
  readonly untrustedVotesIgnored: boolean;
  /** Whether a learner sets its last zxid to the leader's as soon as a DIFF begins, before the transactions arrive (until ZOOKEEPER-2355). */
  readonly zxidSetAtDiff: boolean;
  /**
   * How a server updates its database when its role ends. `reloaded`: from disk. Otherwise it replays its log: before the log writer finishes
   * (`replayedFirst`), after that (`drainedFirst`), or, as a learner, without waiting for the log writer (`notDrained`, ZOOKEEPER-4712).
   */
  readonly databaseAtEnd: 'reloaded' | 'replayedFirst' | 'notDrained' | 'drainedFirst';
  /** Whether a server that stops leading or following reloads its database even if it had not begun to serve. */
  readonly reloadsUnlessRunning: boolean;
  /** Whether a server exits if it cannot write its log (until 3.4.9). Otherwise it keeps running, but stops leading or following (ZOOKEEPER-1907, 2247). */
  readonly exitsWithoutLog: boolean;
  /** Whether the thread that writes a follower's log dies when it sends an ACK to a leader that is gone (3.7.0 to 3.9.2; ZOOKEEPER-4409). */
  readonly ackNeedsSocket: boolean;
  /** Whether a read waits only for earlier writes of its own session. Otherwise it waits for all writes that its server has queued (ZOOKEEPER-2024; 3.6.0). */
  readonly queuesBySession: boolean;
  /** The largest number of transactions that a server syncs to its log at once. */
  readonly batchMax: number;
  /** Whether a starting server that finds the marker file `updatingEpoch` adopts the epoch of its last zxid (3.4.6 to 3.4.14). */
  readonly honoursEpochMark: boolean;
  /** Whether a learner whose synchronisation by SNAP is interrupted keeps the received database in memory (until ZOOKEEPER-3642). */
  readonly halfSnapshotKept: boolean;
  /** Whether a leader can synchronise a learner from its log on disk. `none`: it cannot. `unchecked`: it can (ZOOKEEPER-1413). `checked`: it also checks for gaps (ZOOKEEPER-2418). */
  readonly diskSync: 'none' | 'unchecked' | 'checked';
  /** Whether a leader drops a learner if it finds a damaged record in its own log while synchronising it. Otherwise it sends a snapshot (ZOOKEEPER-4794; 3.9.2). */
  readonly damageEndsSync: boolean;
  /** Whether a leader loads its database again as it begins to lead (until ZOOKEEPER-1642; 3.4.6). */
  readonly loadsAsItLeads: boolean;
  /** Whether a leader queues NEWLEADER for a learner before it reads the snapshot that it sends by SNAP (until ZOOKEEPER-3104). */
  readonly newLeaderBeforeSnapshot: boolean;
  /** Whether a leader may tell a learner to truncate its log to a transaction of another epoch. */
  readonly truncatesAcrossEpochs: boolean;
  /** How many transactions the committed log holds beyond the setting `commitLogCount`. */
  readonly committedLogExtra: 0 | 1;
  /** Whether a learner adds the transactions that it applies during synchronisation to its committed log (ZOOKEEPER-4925). */
  readonly committedLogFilledInSync: boolean;
  /** Whether servers refuse gaps: the committed log skips duplicates and refuses a transaction after a gap, and a learner refuses a proposal after a gap (ZOOKEEPER-4925). */
  readonly gapsRefused: boolean;
  /** Whether a server that applies a create notices an existing znode even if the parent does not list it as a child (3.8.5, 3.9.4; ZOOKEEPER-4846). */
  readonly findsOrphans: boolean;
  /**
   * Which threads are blocked while a server opens an election connection. `callers`: those that need a connection.
   * `election`: also those that read votes, which need the connecting thread's lock (3.5.0 to 3.5.7, and 3.6.0).
   * `nothing`: each connection is opened in a thread of its own (ZOOKEEPER-3756).
   */
  readonly dialBlocks: 'nothing' | 'callers' | 'election';
  /** Whether the release supports the setting `zookeeper.tcpKeepAlive` (ZOOKEEPER-1748, in 3.4.11 and 3.5.4). */
  readonly knowsKeepAlive: boolean;
  /**
   * When a server resolves the host names of the others (ZOOKEEPER-1506, 2982). `atStart`: only at its start. `afterFailure`: also after a failed attempt
   * to connect, and before it follows a leader. `beforeDial`: before each attempt.
   */
  readonly looksUpNames: 'atStart' | 'afterFailure' | 'beforeDial';
  /** When a server resolves its own name again (ZOOKEEPER-3991, 4728). `shared`: to bind the election port, keeping the address for the quorum port. `listener`: for the election port alone. */
  readonly ownLookup: 'never' | 'shared' | 'listener' | 'eachBind';
  /** What a server does if it cannot bind its election port. `impossible`: it binds all interfaces. `exits`: after `electionPortBindRetry` attempts. */
  readonly bindFailure: 'impossible' | 'runsOn' | 'exits';
  /** Whether a leader measures its waits for a quorum by the wall clock, so that a clock set back prolongs them (until ZOOKEEPER-1366). */
  readonly waitsByWallClock: boolean;
  /** Whether a server that receives an election connection connects back to the address that the caller sent (since 3.5.0). Otherwise it uses its own list of members, so an unlisted server cannot join. */
  readonly usesNamedAddress: boolean;
  /** Whether observers wait up to 200 ms before they look for a leader again (3.6.0). */
  readonly observersWait: boolean;
  /** Whether a new leader can give up early when a server that voted for it starts another election (`maxTimeToWaitForEpoch`, ZOOKEEPER-3109). */
  readonly heedsLookingVoters: boolean;
  /** Whether a learner syncs a received snapshot to disk before it acknowledges NEWLEADER (ZOOKEEPER-2872; 3.5.10, 3.6.0). */
  readonly snapshotSynced: boolean;
  /** Whether a learner that has acknowledged NEWLEADER waits at most syncLimit ticks for UPTODATE (since 3.5.10, 3.6.3). Otherwise it waits initLimit ticks. */
  readonly syncLimitAtNewLeader: boolean;
  /** Whether a server writes a snapshot when it begins to lead, or starts as a standalone server. Releases 3.4.6 to 3.4.14 do not. */
  readonly snapshotAsItLeads: boolean;
  /** Whether a starting server writes an empty snapshot if its disk is empty, and refuses to start with a log but no snapshot (ZOOKEEPER-2325, 3056; 3.5.3). */
  readonly startsWithSnapshot: boolean;
  /** Whether the setting `snapshot.trust.empty` lets a server start with a log but no snapshot (ZOOKEEPER-3056; 3.5.6). */
  readonly knowsTrustEmpty: boolean;
  /** Whether a server that starts with a log but no snapshot replays the log. In 3.5.6, `snapshot.trust.empty` gives an empty tree instead (ZOOKEEPER-3644; 3.5.7). */
  readonly replaysTrustedLog: boolean;
  /** Whether a learner that has started with a log but no snapshot writes a snapshot after its first DIFF (ZOOKEEPER-3781; 3.5.10, 3.6.4, 3.7.0). */
  readonly snapshotAfterTrustEmpty: boolean;
  /** Whether a learner stops trying to connect to its leader after initLimit ticks (since 3.5.1). Otherwise it stops only after five attempts. */
  readonly connectLimited: boolean;
  /** Whether a leader may send a TRUNC to a learner whose last zxid is the start of an epoch, not a transaction (until 3.5.0). Otherwise it sends a DIFF. */
  readonly truncatesEpochOnly: boolean;
  /** Whether observers count towards the quorums that choose and accept a new epoch (until ZOOKEEPER-2959; 3.4.13, 3.5.4). */
  readonly observersJoinEpoch: boolean;
  /** Whether observers count towards the quorum that acknowledges a new leader's history (until 3.4.6). */
  readonly observersAckHistory: boolean;
  /** Whether a leader with a majority quorum counts each follower when it commits and when it checks its quorum, even one that it does not list as a voter (until 3.5.0). */
  readonly countsUnlisted: boolean;
  /** Whether an observer drops the transactions that are committed while it synchronises (until ZOOKEEPER-1551; 3.4.6). */
  readonly observersMissCommits: boolean;
  /** Whether a new leader waits for its next tick before it serves clients, even if a quorum already has its history (until 3.4.6). */
  readonly quorumSeenAtTick: boolean;
  /** Whether a leader drops a follower that answers pings, but has not acknowledged a proposal for syncLimit (ZOOKEEPER-87; 3.4.6). */
  readonly dropsSlowFollowers: boolean;
  /** Whether a learner exits if a TRUNC fails or finds nothing to remove. Otherwise it keeps running, but leaves its leader (ZOOKEEPER-3701; 3.5.7). */
  readonly exitsWithNothingToCut: boolean;
  /**
   * The format of the first message on an election connection. `id`: it begins with the server's id. `readsVersion`: a server also understands a protocol
   * version there. `sendsVersion`: a server also sends one (ZOOKEEPER-1633).
   */
  readonly handshake: 'id' | 'readsVersion' | 'sendsVersion';
  /** Whether votes carry the version of their format (ZOOKEEPER-1805; 3.4.6). */
  readonly votesHaveVersion: boolean;
  /** Whether a server connects back to the address in its own list of members if the caller gives 0.0.0.0 as its address (ZOOKEEPER-2164; 3.5.8, 3.6.1). */
  readonly skipsWildcards: boolean;
  /** Whether the release has the request `reconfig` and the znode `/zookeeper/config` (ZOOKEEPER-107; 3.5.0). */
  readonly knowsReconfig: boolean;
  /** Whether a learner treats the configuration in NEWLEADER as pending even if reconfiguration is off (until ZOOKEEPER-3829; 3.5.9, 3.6.2). */
  readonly seesWhenDisabled: boolean;
  /** Whether a starting server reads files with a suffix, such as `snapshot.5.gz` and `log.1.bak` (3.6.0). Only for data directories. */
  readonly readsSuffixes: boolean;
  /** How many checksums of a snapshot a starting server verifies: one after the znodes, a second after the tree digest (3.6.0), and a third after the last zxid (3.9.0). Only for data directories. */
  readonly snapshotSeals: 1 | 2 | 3;
  /** Whether a starting server whose currentEpoch is too low reads the epoch from `currentEpoch.tmp` (ZOOKEEPER-4269; 3.5.10, 3.6.3, 3.7.1). */
  readonly adoptsEpochTmp: boolean;
  /** Whether a server deletes its newest log file if that file is empty. Otherwise the server cannot read its log (ZOOKEEPER-2332; 3.9.3). */
  readonly deletesEmptyLog: boolean;
  /** Whether a server refuses to start if it finds snapshots in `dataLogDir`, or logs outside it (ZOOKEEPER-2967; 3.4.12, 3.5.4). Only for data directories. */
  readonly checksFolders: boolean;
  /** Whether a server fails to load its database if its log creates a znode whose parent is missing (until ZOOKEEPER-1573; 3.4.6). */
  readonly replayNeedsParent: boolean;
  /** Whether a server that writes a snapshot can neither end its role and close its learners, nor read on after the leader's answer to a `sync` (3.9.0 to 3.9.3; ZOOKEEPER-4858). */
  readonly snapshotHoldsLock: boolean;
  /** By how much a transaction may exceed `jute.maxbuffer`: not at all, by 1,024 bytes (3.4.6), or by as much again (3.5.7). */
  readonly transactionPadding: 'none' | 'fixed' | 'double';
  /** Whether the line of a server may name a secure client port (ZOOKEEPER-4276; 3.10.0). */
  readonly listsSecurePorts?: true;
  /** True if the release has a bug that the model has only as a variant. */
  readonly [variant: `variant ${string}`]: unknown;
}
