/** The ensemble of a story, as people write it: its servers one by one, or the text of their `zoo.cfg`. */
import type { BugMode, NamedRelease } from '../../../model/index.ts';
import type { Time } from './values.ts';

/** A zxid: `"3.7"` (epoch and counter), `"0x300000007"`, or the integer. */
export type AuthoredZxid = string | number;

/** What is on a disk before the story begins. */
export interface AuthoredInitialDisk {
  /** Last transaction in its log; -1 for an empty database that is not to be trusted (ZOOKEEPER-261). */
  readonly zxid?: AuthoredZxid;
  /** The log in full: `"1.1-1.5"`, or several such ranges, rising. Without it, the epoch of `zxid` continues the history of the other servers. */
  readonly log?: string | readonly string[];
  /** Last epoch whose leader it accepted; by default the epoch of its last transaction. */
  readonly currentEpoch?: number;
  /** Last epoch it promised; by default `currentEpoch`. */
  readonly acceptedEpoch?: number;
}

/** A server whose disk is not empty when the story begins, that does not vote, or that is of another release. */
export interface AuthoredServer extends AuthoredInitialDisk {
  readonly id: number;
  readonly role?: 'participant' | 'observer';
  /** The same as `zxid`, `log`, `currentEpoch` and `acceptedEpoch` beside `id`. */
  readonly disk?: AuthoredInitialDisk;
  /** Rounds of election it has been through, for stories that begin in the middle; by default 0. */
  readonly logicalClock?: number;
  /** By default, that of the ensemble. */
  readonly release?: NamedRelease;
  /** The servers that its own `zoo.cfg` lists, if not all. */
  readonly members?: readonly number[];
}

/** What is not in `zoo.cfg`, or belongs to the story. */
interface AuthoredSurroundings {
  /** From the start of a process to its first election, while votes already arrive; by default `0s`. */
  readonly startup?: Time;
  /** How long of `startup` its ports are open; by default all of it. */
  readonly listening?: Time;
  /** The release of ZooKeeper whose behaviour is meant; by default 3.10.0. */
  readonly release?: NamedRelease;
  /** The same as `bugs` of the story. */
  readonly bugs?: BugMode;
  /** Single historical bugs and deliberate mistakes, switched on. */
  readonly variants?: readonly string[];
  /** The bugs that it runs without; `all` stands for each known bug of its releases. */
  readonly fixes?: readonly string[];
  /** Servers that are not members at first. Each starts with a `zoo.cfg` that lists the members and itself, until a `reconfig` adds it. */
  readonly spare?: readonly number[];
  /** This server has the best vote in the first election, unless another has a newer transaction. */
  readonly firstLeader?: number;
  /** By id: `host:port` for clients, as `/zookeeper/config` lists it. */
  readonly clientAddresses?: Readonly<Record<number, string>>;
  /** Clients, numbered from 1; by default as many as steps name. */
  readonly clients?: number;
  /** Highest counter of an epoch before its leader steps down; by default 2^32 - 2. */
  readonly counterMax?: number;
  /** `jute.maxbuffer` of servers and simulated clients; by default that of the release. */
  readonly juteMaxBuffer?: number;
  /** `znode.container.checkIntervalMs`; by default 60000. */
  readonly containerCheckIntervalMs?: number;
  /** `readonlymode.enabled`: a server without a leader serves reads, and simulated clients accept it. */
  readonly readOnlyMode?: boolean;
  /** `DigestAuthenticationProvider.superDigest`. `serve` and programs have `super` with the password `test` by default. */
  readonly superDigest?: string;
  /** Whether TTL znodes can be created. By default they can in `serve`, in programs, and if a step does. */
  readonly extendedTypesEnabled?: boolean;
  /** How long followers and observers put off applying a commit, unless one of their clients waits; by default `0s`. */
  readonly followerLag?: Time;
  /** Whether simulated clients expire their own sessions. By default they do from 3.9.3 on. */
  readonly clientExpiry?: boolean;
  /** Whether a request that names no server waits for one that accepts its client; by default true. */
  readonly clientWaits?: boolean;
  /** How long the machines have run before the story begins. Session ids contain it. */
  readonly uptimeMs?: number;
}

export interface AuthoredServerList extends AuthoredSurroundings {
  /** How many (then their ids are 1, 2, 3 …), or one by one. */
  readonly servers: number | readonly (number | AuthoredServer)[];
  readonly zooCfg?: never;
  readonly myid?: never;
  /** Ids of those that do not vote. */
  readonly observers?: readonly number[];
  /** Hierarchical quorums: the groups, numbered from 1. Without them every participant counts for one. */
  readonly groups?: readonly (readonly number[])[];
  /** Weight of each server within its group; by default 1. */
  readonly weights?: Readonly<Record<number, number>>;
  /** The one server runs alone, without elections. */
  readonly standalone?: boolean;
  /** Milliseconds; by default 2000. */
  readonly tickTime?: number;
  /** Ticks; by default 10. */
  readonly initLimit?: number;
  /** Ticks; by default 5. */
  readonly syncLimit?: number;
  /** Ticks in which a learner must have connected; by default initLimit. */
  readonly connectToLearnerMasterLimit?: number;
  /** Milliseconds between two tries of a learner to connect; by default what the release says. */
  readonly leaderConnectDelayDuringRetryMs?: number;
  /** Connect time-out of the election channel in milliseconds; by default 5000. */
  readonly cnxTimeout?: number;
  /** Milliseconds of the first poll of an election; by default 200. */
  readonly minNotificationInterval?: number;
  /** Milliseconds of the longest poll of an election; by default 60000. */
  readonly maxNotificationInterval?: number;
  /**
   * Milliseconds after which a new leader without a quorum gives up if a server that voted for it looks for a leader again;
   * −1, the default: it waits for initLimit.
   */
  readonly maxTimeToWaitForEpoch?: number;
  /** Whether hosts probe idle election connections (`tcpKeepAlive`), after two hours and then every 75 s; false by default. */
  readonly tcpKeepAlive?: boolean;
  /** How often a server tries to bind its election port before it exits; 3 by default, and 0 means no limit. */
  readonly electionPortBindRetry?: number;
  /** Whether servers bind their election and quorum ports on all interfaces; false by default. */
  readonly quorumListenOnAllIPs?: boolean;
  /** Whether the log is synced before a transaction is acknowledged (`forceSync`); true by default. */
  readonly forceSync?: boolean;
  /** Whether a server starts with a log and no snapshot (`snapshot.trust.empty`), after an upgrade from 3.4; false by default. */
  readonly snapshotTrustEmpty?: boolean;
  /** Whether an empty database is trusted (`db.autocreate`); true by default. If false, a server that has lost its disk has no vote. */
  readonly dbAutocreate?: boolean;
  /** Whether the leader serves clients; true by default. */
  readonly leaderServes?: boolean;
  /** Whether access control lists are ignored; false by default. */
  readonly skipACL?: boolean;
  /** Whether a write beyond a quota is refused; false by default. */
  readonly enforceQuota?: boolean;
  /** Whether sessions stay on the server that opened them; false by default. */
  readonly localSessionsEnabled?: boolean;
  /** Whether such a session becomes a global one with its first ephemeral znode; false by default. */
  readonly localSessionsUpgradingEnabled?: boolean;
  /** Whether clients can change the members; by default, if the story has a `reconfig` step or spare servers. */
  readonly reconfigEnabled?: boolean;
  /** Whether a `reconfig` must leave two voters; true by default. */
  readonly standaloneEnabled?: boolean;
  /** Milliseconds: no session has a shorter timeout; by default 2 ticks. */
  readonly minSessionTimeout?: number;
  /** Milliseconds: no session has a longer timeout; by default 20 ticks. */
  readonly maxSessionTimeout?: number;
  /** Connections from one address to one server; by default 60. 0: any number. */
  readonly maxClientCnxns?: number;
  /** Transactions that the committed log keeps; by default 500. */
  readonly commitLogCount?: number;
  /** Transactions between snapshots; by default 100000. */
  readonly snapCount?: number;
  /** How much of the log on disk, as a part of the last snapshot, may be sent to a learner; below 0: none. */
  readonly snapshotSizeFactor?: number;
}

export interface AuthoredZooCfg extends AuthoredSurroundings {
  readonly servers?: never;
  /** The text of the `zoo.cfg` that all servers have, or of each server's own, in the order of `myid`. */
  readonly zooCfg: string | readonly string[];
  /** The text of each server's `myid`; without it, every server of the list has its number. */
  readonly myid?: readonly string[];
}

export type AuthoredEnsemble = AuthoredServerList | AuthoredZooCfg;
