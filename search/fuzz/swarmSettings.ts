import type { BugMode, Release } from '../../model/index.ts';
import type { AuthoredServerList } from '../../scenarios/story/authored/authoredEnsemble.ts';
import type { AuthoredDisk, AuthoredLatency } from '../../scenarios/story/authored/scenario.ts';

/** The configuration of one run: all that its disturbances depend on. */
export interface SwarmSettings {
  readonly profile: ProfileName;
  readonly release: Release;
  readonly variants: readonly string[];
  readonly bugs: BugMode;
  /** How the faults of this run are drawn; left out for `swarm`. */
  readonly search?: SearchName;
  /** How many servers vote; their ids are 1, 2, 3 … */
  readonly servers: number;
  /** Number of observers; their ids follow those of the voters. */
  readonly observers: number;
  /** Number of servers that are not members at first; their ids come last. Absent where the members do not change. */
  readonly spare?: number;
  /** Hierarchical quorums; null: a plain majority. */
  readonly groups: readonly (readonly number[])[] | null;
  /** Weights of all voters; null: 1 each. */
  readonly weights: Readonly<Record<number, number>> | null;
  /** Milliseconds. */
  readonly tickTime: number;
  /** Ticks. */
  readonly initLimit: number;
  /** Ticks. */
  readonly syncLimit: number;
  /** Milliseconds. */
  readonly cnxTimeout: number;
  /** Milliseconds. */
  readonly maxNotificationInterval: number;
  /** Milliseconds; 20 ticks by default. */
  readonly maxSessionTimeout?: number;
  /** Transactions; null: ZooKeeper's default. The same holds for the next two. */
  readonly snapCount: number | null;
  readonly counterMax: number | null;
  readonly snapshotSizeFactor: number | null;
  readonly latency: AuthoredLatency;
  readonly disk: AuthoredDisk;
  readonly handOver: AuthoredLatency;
  readonly clients: number;
  /**
   * Milliseconds between two writes of the client that writes all the time; null: there is no such client.
   */
  readonly steadyMs: number | null;
  /** How often other clients write, and how many writes at most at once. */
  readonly bursts: number;
  readonly burstMax: number;
  readonly windowMax: number;
  /** Whether servers start at different times. */
  readonly startsApart: boolean;
  /** Names of the kinds of disturbances that this run draws from. */
  readonly kinds: readonly string[];
  /** How many disturbances it draws. */
  readonly disturbances: number;
  /**
   * Percentage of disturbances that come right after a disk write or a change of role, and not at a fixed
   * time.
   */
  readonly aimedPercent: number;
  /** Length of the first act in milliseconds. */
  readonly busyMs: number;
  /** The requests for znodes; null: there are none. */
  readonly znodes?: {
    readonly paths: readonly string[];
    readonly kinds: readonly number[];
    readonly visits: number;
  } | null;
  /** How many further clients open a session and then only ping. */
  readonly idleClients?: number;
  /** Further settings of the ensemble. */
  readonly ensemble?: Partial<AuthoredServerList>;
  /** What `--set` has changed. */
  readonly settings?: readonly string[];
  /** The quorum of servers that gets no faults in the second act. */
  readonly core: readonly number[];
}

export const profileNames = [
  'split-brain',
  'elections',
  'recovery',
  'disk',
  'network',
  'sessions',
  'everything',
  'writes',
  'all',
  'reconfig',
] as const;

/**
 * There is one generator, and a profile leaves out some of its faults, schedules and workloads:
 * - `split-brain`: partitions and isolated leaders, with writes on all sides
 * - `elections`: starts, clocks, held messages
 * - `recovery`: crashes around disk writes, histories that differ
 * - `disk`: failing disks and power failures
 * - `network`: forgotten connections, lost packets, new addresses
 * - `sessions`: clients with znodes, watches and sessions that move and expire, under all these faults
 * - `writes`: `write` steps under the faults of the first three, and slow, failing and full disks; `everything` is another name of it
 * - `all`: nothing is left out
 * - `reconfig`: only the runs of `all` in which the members change
 */
export type ProfileName = (typeof profileNames)[number];

/** These profiles have every schedule and every workload, and so take no search. */
export const isMixed = (profile: string): boolean => profile === 'all' || profile === 'reconfig';

export const searchNames = ['swarm', 'random', 'priorities', 'phases'] as const;

/**
 * Which schedules a profile has, unless it is mixed:
 * - `swarm`: few kinds of faults in each run and many of each, half of them right after an event
 * - `random`: all kinds in every run, at random times
 * - `priorities`: as `swarm`, and each link and each disk is fast or slow for most of the run, so that what
 *   one of them delivers stays behind what another does
 * - `phases`: servers whose histories differ, and faults in every phase of their recovery, also in rounds
 */
export type SearchName = (typeof searchNames)[number];
