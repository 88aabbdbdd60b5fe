/** What a story says about an ensemble, and what each of its servers knows of it. */
import type { Flags } from './flags.ts';
import type { ProcessConfiguration, ProcessSettings } from './processSettings.ts';
import type { LearnerType } from './learnerType.ts';
import type { Addresses, Membership } from './membership.ts';
import type { QuorumSystem } from './quorum.ts';
import type { Release, ReleaseRules } from '../release.ts';
import type { Variants } from '../bugs/variants.ts';
import type { Zxid } from '../zxid.ts';

/** Plain data: an ensemble, as a story or a test describes it. Settings keep the names and units of `zoo.cfg`. */
export interface EnsembleConfig extends Partial<Flags>, ProcessSettings {
  readonly servers: readonly EnsembleServer[];
  /** Milliseconds. */
  readonly tickTime: number;
  /** Ticks. */
  readonly initLimit: number;
  /** Ticks. */
  readonly syncLimit: number;
  /** Connect time-out of the election port in milliseconds (`zookeeper.cnxTimeout`). */
  readonly cnxTimeout: number;
  /** Milliseconds from the start of a process to its first election; votes that arrive meanwhile count. 0 if absent. */
  readonly startupMs?: number;
  /** Milliseconds from the opening of the election port to the first election, part of `startupMs`; all of it if absent. */
  readonly listeningMs?: number;
  /**
   * Milliseconds that a main thread takes to leave a role, at least and at most: it closes sockets and joins threads, while the log writer continues.
   * Nothing if absent; recordings on a busy machine show 5 to 55.
   */
  readonly leavingMs?: readonly [number, number];
  /** Of every server that names none of its own. */
  readonly release: Release;
  /** Clients, numbered from 1; their processes come after those of the servers. 0 if absent. */
  readonly clients?: number;
  /** What the last clients are called, some perhaps by a number; absent where no client has a name. */
  readonly clientNames?: readonly string[];
  /** Transactions that the committed log keeps; 500 if absent, and at least 500, as in ZooKeeper. */
  readonly commitLogCount?: number;
  /** Transactions between snapshots; 100,000 if absent. */
  readonly snapCount?: number;
  /** Of the size of the last snapshot: how much of the log on disk may be sent to a learner; negative: none. 0.33 if absent. */
  readonly snapshotSizeFactor?: number;
  /** Ticks in which a learner must have connected; 0: initLimit. 0 if absent. */
  readonly connectToLearnerMasterLimit?: number;
  /** Milliseconds between two tries of a learner to connect; what the release says, if absent. */
  readonly leaderConnectDelayDuringRetryMs?: number;
  /** Milliseconds of the first poll of an election, 200 if absent, and of the longest, 60,000 if absent. */
  readonly minNotificationInterval?: number;
  readonly maxNotificationInterval?: number;
  /**
   * Milliseconds that a new leader waits for a quorum at least, before it gives up because a server that voted for it looks for a
   * leader again (`leader.maxTimeToWaitForEpoch`); −1: it waits for initLimit. −1 if absent.
   */
  readonly maxTimeToWaitForEpoch?: number;
  /** Attempts to bind the election port; 0: any number. 3 if absent. */
  readonly electionPortBindRetry?: number;
  /** Limits of session timeouts in milliseconds; 2 and 20 ticks if absent. */
  readonly minSessionTimeout?: number;
  readonly maxSessionTimeout?: number;
  /** Connections from one address to one server; 0: any number. 60 if absent, and any number from outside. */
  readonly maxClientCnxns?: number;
  /** Highest counter of an epoch before the leader steps down; 2^32 − 2 if absent. Stories shorten it. */
  readonly counterMax?: number;
  /** Whether its one server runs alone, without elections (`ZooKeeperServerMain`). False if absent. */
  readonly standalone?: boolean;
  /** Whether clients can make TTL nodes (`zookeeper.extendedTypesEnabled`). By default only with `service`. */
  readonly extendedTypesEnabled?: boolean;
  /** By sid: the addresses in the text of a configuration, where they are not the usual ones. */
  readonly addresses?: Readonly<Record<number, Addresses>>;
  /** Reconfiguration is on unless `reconfigEnabled` says otherwise, and `zoo.cfg` already names a dynamic file. Implied by `service`. */
  readonly isDynamic?: true;
  /** What clients may do that servers do not allow by default. */
  readonly service?: ServiceOptions;
  /** As in `service`, for an ensemble without it. */
  readonly eventsNeedRead?: true;
  /** Names of `variants`. */
  readonly variants: readonly string[];
  /** Whether bugs that are open in every release are fixed, or as the release has them. `fixed` if absent. */
  readonly bugs?: BugMode;
  /** Rules that replace those of the release, on every server: fixes of later ones (`bugs/fixes.ts`). */
  readonly rules?: Partial<ReleaseRules>;
}

/** System properties and settings that a server does not have by default. */
export interface ServiceOptions {
  /** `zookeeper.DigestAuthenticationProvider.superDigest`; null: there is no superuser. */
  readonly superDigest: string | null;
  /** The default of the setting `readOnlyMode`. */
  readonly readOnlyMode: boolean;
  /** `reconfigEnabled`. */
  readonly reconfigEnabled: boolean;
  /** The address of all clients; null: each has its own. */
  readonly clientAddress: string | null;
  /** The servers have the patch for CVE-2024-23944 whatever their release, as Debian's do. */
  readonly eventsNeedRead?: true;
}

export type { LearnerType };

export const bugModes = ['fixed', 'as-released'] as const;
export type BugMode = (typeof bugModes)[number];

export interface EnsembleServer {
  /** The sid: a positive integer. */
  readonly id: number;
  readonly role: LearnerType;
  /** 1 if absent. Any weight or group makes the quorum system hierarchical. */
  readonly weight?: number;
  /** Group 1 if absent. */
  readonly group?: number;
  /** It is not in the list that the other servers begin with. */
  readonly isSpare?: true;
  /** What is on the disk before the first start; a fresh server's, if absent. */
  readonly disk?: InitialDisk;
  /** Rounds of election that the process has already been through, for stories that begin in the middle. 0 if absent. */
  readonly logicalClock?: number;
  /** What its file `myid` says, if that is not its id. */
  readonly myid?: number;
  /** Its own release; the ensemble's if absent. */
  readonly release?: Release;
  /** What its own `zoo.cfg` says; the ensemble's settings and servers if absent. */
  readonly zooCfg?: OwnZooCfg;
}

/** The `zoo.cfg` of one server, where it is not that of the others. What it leaves out is as in the ensemble. */
export interface OwnZooCfg
  extends Partial<SharedSettings>,
    Partial<Flags>,
    Pick<EnsembleConfig, 'addresses'> {
  /** The servers that it lists. */
  readonly servers?: readonly ListedMember[];
  /** Servers whose address leads back to this server: `0.0.0.0`, copied from another server's file. */
  readonly misaddressed?: readonly number[];
  /** Servers that listen for followers at another port than it has for them. */
  readonly wrongQuorumPorts?: readonly number[];
  /** Whether its own address is `0.0.0.0`: then others find it only by their own lists. */
  readonly hidesAddress?: boolean;
  /** Its own line has a loopback address, although the others are on other machines. */
  readonly listsLoopback?: true;
  /** Distinguishes a file that was written again from the same text before: it no longer names a dynamic file. */
  readonly edition?: number;
  readonly standalone?: boolean;
}

export type ListedMember = Pick<EnsembleServer, 'id' | 'role' | 'weight' | 'group'>;

/** The numbers of a `zoo.cfg`. */
export type SharedSettings = Pick<
  EnsembleConfig,
  | 'tickTime'
  | 'initLimit'
  | 'syncLimit'
  | 'cnxTimeout'
  | 'commitLogCount'
  | 'snapCount'
  | 'snapshotSizeFactor'
  | 'connectToLearnerMasterLimit'
  | 'leaderConnectDelayDuringRetryMs'
  | 'minNotificationInterval'
  | 'maxNotificationInterval'
  | 'maxTimeToWaitForEpoch'
  | 'electionPortBindRetry'
  | 'minSessionTimeout'
  | 'maxSessionTimeout'
  | 'maxClientCnxns'
>;

export interface InitialDisk {
  /** 0 if absent. */
  readonly currentEpoch?: number;
  /** The current epoch, if absent. */
  readonly acceptedEpoch?: number;
  /**
   * Last transaction; 0 if absent, −1 for an empty database that is not to be trusted. Its epoch's transactions are in the log from
   * the first on; where they are more than 1,000, in a snapshot.
   */
  readonly zxid?: Zxid;
  /** The log in full, as ranges of zxids that rise, instead of what `zxid` implies. */
  readonly log?: readonly { readonly from: Zxid; readonly to: Zxid }[];
  /** The transactions of its snapshot, which precede those of `log`, instead of what `zxid` implies. */
  readonly snapshot?: readonly { readonly from: Zxid; readonly to: Zxid }[];
}

/** The argument of a `start` or `restart` in a story: what this start changes in the server's settings. */
export interface StartArgument {
  readonly release?: Release;
  readonly startupMs?: number;
  readonly listeningMs?: number;
  /** The `zoo.cfg` that it finds now. */
  readonly zooCfg?: OwnZooCfg;
  /** What its file `myid` says now. */
  readonly myid?: number;
}

/** What a server knows of its ensemble: its `zoo.cfg`. Shared by the servers that have the same one, and never edited. */
export interface Configuration extends Flags {
  /** The active configuration: the list of the file, until the server activates another. */
  readonly membership: Membership;
  /** Those of `membership`. */
  readonly quorum: QuorumSystem;
  readonly observers: readonly number[];
  /** The servers that the story has. A `reconfig` can name others, which never answer. */
  readonly existing: readonly number[];
  /** The file that the story has given this server; null: the shared one. */
  readonly source: OwnZooCfg | null;
  /** Servers that it cannot reach at the address that it has for them. */
  readonly misaddressed: readonly number[];
  /** Servers that it cannot follow, because it has another port for them. */
  readonly wrongQuorumPorts: readonly number[];
  readonly hidesAddress: boolean;
  /** Whether it is not the one that most servers share. */
  readonly isOwn: boolean;
  readonly tickTime: number;
  readonly initLimit: number;
  readonly syncLimit: number;
  readonly cnxTimeout: number;
  readonly leavingMs: readonly [number, number];
  /** Of a server that names none of its own. */
  readonly release: Release;
  readonly startupMs: number;
  readonly listeningMs: number;
  readonly commitLogCount: number;
  readonly snapCount: number;
  readonly snapshotSizeFactor: number;
  /** Ticks, the default filled in. */
  readonly connectToLearnerMasterLimit: number;
  /** Milliseconds; null: what the release says. */
  readonly connectRetryMs: number | null;
  readonly minNotificationInterval: number;
  readonly maxNotificationInterval: number;
  readonly maxTimeToWaitForEpoch: number;
  readonly electionPortBindRetry: number;
  /** Milliseconds; null: 2 and 20 ticks. */
  readonly minSessionTimeout: number | null;
  readonly maxSessionTimeout: number | null;
  /** Null: not set. */
  readonly maxClientCnxns: number | null;
  readonly process: ProcessConfiguration;
  /** Whether no server had data before the story began: an operator who deploys an ensemble marks each empty database as trusted. */
  readonly isNewEnsemble: boolean;
  readonly counterMax: number;
  /** One server that has no other to elect with. */
  readonly isStandalone: boolean;
  readonly extendedTypes: boolean;
  readonly service: ServiceOptions;
  readonly variants: Variants;
  readonly rules: Partial<ReleaseRules> | null;
}
