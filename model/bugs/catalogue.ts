/**
 * One record for each bug, real or invented. Every run loads this file, so titles and descriptions are in `texts.ts`.
 *
 * Source: the JIRA ids beside the rules of `release.ts`.
 */
import type { Release, ReleaseRules } from '../release.ts';

export type Rules = Omit<ReleaseRules, 'name'>;

/** How a later release fixed a bug. */
export interface Fix {
  /** Fixes are tried and applied in this order. Those for lost data come first: another timeout may hide a bug by chance. */
  readonly order: number;
  /** The rules that it changes. */
  readonly rules: readonly (keyof Rules)[];
  /** It applies only where these rules are as in one of these releases; by default, everywhere. */
  readonly from?: readonly Release[];
  /** The release that has the new values; by default, the newest. */
  readonly to?: Release;
}

export interface BugRecord<Name = VariantName> {
  /** JIRA numbers besides the one in its name. A record with such a name takes precedence. */
  readonly ids?: readonly number[];
  /** This name occurs in stories and capsules, and now means another variant. */
  readonly renamedTo?: Name;
  /** The release in which `--bug` searches for it. A variant without one uses the default release. */
  readonly release?: Release;
  /** The newest release has it. The model fixes it, except with `bugs: as-released`. */
  readonly isOpen?: true;
  readonly fix?: Fix;
  /** The variant has no effect in the default release. */
  readonly needsRelease?: true;
  /** The bug whose fix also fixed this one. */
  readonly fixedWith?: string;
  /** Another bug, without which it cannot occur. */
  readonly needs?: Name;
  /** With `--search`: the profile that draws the requests or faults that it needs; by default, `writes`. */
  readonly profile?: 'sessions' | 'disk' | 'reconfig';
  /** It has no variant, and is part of the score. */
  readonly isScored?: true;
  /** It violates no property, but this situation never occurs with it. */
  readonly never?: string;
}

const records = {
  // Election.
  'ZOOKEEPER-1419': {},
  'ZOOKEEPER-975': {},
  'ZOOKEEPER-1514': {},
  'ZOOKEEPER-480': {},
  'half-is-a-quorum': {},
  'decide-without-quorum': {},
  'count-any-round': {},
  'never-change-vote': {},
  'ignore-higher-rounds': {},
  'no-finalize-wait': { never: 'finalize wait renewed' },
  'ignore-decided-servers': {},
  'keep-every-connection': { never: 'challenge lost' },

  // Epochs and discovery.
  'ZOOKEEPER-335': { ids: [1081, 1082] },
  'ZOOKEEPER-1343': {},
  'ZOOKEEPER-1192': {},
  'ZOOKEEPER-2959': {
    release: '3.4.9',
    fix: { order: 14, rules: ['observersJoinEpoch', 'observersAckHistory'] },
  },
  'ZOOKEEPER-1144': {},
  'ZOOKEEPER-1270': {},
  'ZOOKEEPER-596': { profile: 'disk' },
  'forget-accepted-epoch': { ids: [1291] },
  'forget-current-epoch': {},
  'epoch-is-round': {},
  'bump-zxid-before-quorum': { ids: [790] },
  'vote-ignores-zxid': {},
  'vote-by-id': {},

  // Synchronisation.
  'ZOOKEEPER-2845': {},
  'ZOOKEEPER-3911': {
    release: '3.5.9',
    fix: { order: 7, rules: ['newLeaderSteps'], from: ['3.4.14', '3.5.9'] },
  },
  'ZOOKEEPER-4643': { ids: [4785], release: '3.8.0', fixedWith: 'ZOOKEEPER-4785' },
  'ZOOKEEPER-4646': { release: '3.8.0', fixedWith: 'ZOOKEEPER-4785' },
  'ZOOKEEPER-1282': {},
  'log-writer-first': { ids: [4685], release: '3.8.0', needsRelease: true },
  'ZOOKEEPER-4394': {
    release: '3.8.5',
    fix: { order: 9, rules: ['newLeaderSteps'], from: ['3.8.0', '3.8.5'] },
  },
  'ZOOKEEPER-3023': {},
  'ZOOKEEPER-4712': {
    ids: [4541],
    release: '3.8.5',
    fix: { order: 10, rules: ['databaseAtEnd'] },
  },
  'ZOOKEEPER-3642': {
    release: '3.5.9',
    fix: { order: 5, rules: ['halfSnapshotKept'] },
  },
  'ZOOKEEPER-2355': { release: '3.4.9', fix: { order: 1, rules: ['zxidSetAtDiff'] } },
  'ZOOKEEPER-962': {},
  'ZOOKEEPER-1154': {},
  'ZOOKEEPER-1156': {},
  'ack-outlives-log': { isOpen: true },
  'ZOOKEEPER-4882': { isOpen: true },
  'ZOOKEEPER-4541': { renamedTo: 'ZOOKEEPER-4882' },
  'ZOOKEEPER-5094': { isOpen: true, needs: 'trunc-of-committed' },
  'trunc-of-committed': { isOpen: true },
  'ZOOKEEPER-1549': { ids: [4837, 1558], isOpen: true },
  'trunc-keeps-next': { isOpen: true },
  'ZOOKEEPER-1319': {},
  'ZOOKEEPER-2099': { isOpen: true },
  // Only the form that 3.4 has is fixed: a SNAP to a server that has logged more.
  'snap-keeps-log': {
    ids: [2832, 2846],
    isOpen: true,
    fix: { order: 3, rules: ['diskSync'], from: ['3.4.14'] },
  },
  'ZOOKEEPER-1136': {},
  'ZOOKEEPER-1551': {
    needsRelease: true,
    release: '3.4.5',
    fix: { order: 13, rules: ['observersMissCommits'] },
  },
  'no-trunc': {},
  'skip-initial-history': {},

  // Broadcast.
  'ack-before-sync': {},
  'own-ack-at-proposal': {},
  'commit-out-of-order': {},
  'observers-count': {},
  'no-rollover': { ids: [1277] },
  'epoch-not-in-zxid': {},
  'no-step-down': {},
  'ZOOKEEPER-2247': { profile: 'disk' },
  'deliver-at-proposal': {},
  'commit-queue-survives': {},
  'apply-twice': {},

  // Reconfiguration.
  'restart-forgets-pending': { isOpen: true, profile: 'reconfig' },
  'pending-blocks-joining': { isOpen: true, profile: 'reconfig' },
  'activated-before-commit': { isOpen: true, profile: 'reconfig' },
  'old-quorum-still-needed': { isOpen: true, profile: 'reconfig' },
  'config-write-may-fail': { isOpen: true, profile: 'reconfig' },
  'observer-keeps-leader': { isOpen: true, profile: 'reconfig' },
  'stale-vote-for-joiner': { isOpen: true, profile: 'reconfig' },
  'epoch-by-old-quorum': { isOpen: true, needs: 'pending-blocks-joining', profile: 'reconfig' },
  'joiner-round-ignored': { isOpen: true, profile: 'reconfig' },
  'joiner-ahead-blocks': { isOpen: true, profile: 'reconfig' },
  'late-voter-unanswered': { isOpen: true, profile: 'reconfig' },
  'observer-acks-without-log': { isOpen: true, profile: 'reconfig' },
  'ZOOKEEPER-1699': { profile: 'reconfig' },
  'ZOOKEEPER-1783': { profile: 'reconfig' },
  'ZOOKEEPER-1807': { profile: 'reconfig' },
  'ZOOKEEPER-2172': { profile: 'reconfig' },
  'ZOOKEEPER-2212': { profile: 'reconfig' },
  'ZOOKEEPER-2819': { profile: 'reconfig' },
  'commit-with-old-quorum': { profile: 'reconfig' },
  'commit-with-new-quorum': { profile: 'reconfig' },
  'establish-with-old-quorum': { profile: 'reconfig' },
  'commit-after-hand-over': { profile: 'reconfig' },
  'two-changes-at-once': { profile: 'reconfig' },
  'version-counts-up': { profile: 'reconfig' },
  'activate-older': { profile: 'reconfig' },
  'pending-not-stored': { profile: 'reconfig' },

  // Sessions and watches.
  'ZOOKEEPER-1208': { profile: 'sessions' },
  'ZOOKEEPER-1367': { profile: 'sessions' },
  'ZOOKEEPER-1412': { profile: 'sessions' },
  'ZOOKEEPER-1496': { profile: 'sessions' },
  'ZOOKEEPER-3125': { profile: 'sessions' },
  'ZOOKEEPER-3145': { profile: 'sessions' },
  'replay-one-more': { ids: [882], profile: 'sessions' },
  'learners-expire': { profile: 'sessions' },
  'local-sync': { profile: 'sessions' },
  'clock-of-each-server': { profile: 'sessions' },
  'expiry-outlives-role': { profile: 'sessions' },
  'sessions-not-taken-over': { profile: 'sessions' },
  'timeouts-not-restarted': { profile: 'sessions' },
  'ignore-zxid-seen': { profile: 'sessions' },
  'answer-before-event': { profile: 'sessions' },
  'watch-gap': { profile: 'sessions' },
  'version-of-applied-znode': { profile: 'sessions' },
  'first-touch-only': { profile: 'sessions' },
  'ephemerals-not-indexed': { profile: 'sessions' },
  'watch-fires-again': { profile: 'sessions' },
  'moved-session-writes': { profile: 'sessions' },
  'ended-session-resumes': { profile: 'sessions' },
  'child-lost-in-replay': { isOpen: true, profile: 'sessions' },
} as const satisfies Record<string, BugRecord<string>>;

export type VariantName = keyof typeof records;

/** Bugs that a story can switch on. */
export const variantBugs: Readonly<Record<VariantName, BugRecord>> = records;

/** Bugs that are rules of old releases. Those without `release` are not searched for; their fixes only explain failures. */
export const releaseBugs: Readonly<Record<string, BugRecord>> = {
  'ZOOKEEPER-1653': { release: '3.4.5' },
  'ZOOKEEPER-1732': {
    release: '3.4.5',
    fix: { order: 15, rules: ['votesOfEpoch', 'votesHaveVersion', 'wholeVotesCompared'] },
    isScored: true,
  },
  'ZOOKEEPER-3104': {
    release: '3.4.9',
    fix: { order: 2, rules: ['newLeaderBeforeSnapshot'] },
    isScored: true,
  },
  'ZOOKEEPER-2418': { release: '3.5.9', fix: { order: 4, rules: ['diskSync'], from: ['3.5.9'] } },
  'ZOOKEEPER-4785': {
    release: '3.8.0',
    fix: { order: 8, rules: ['newLeaderSteps'], from: ['3.8.0'], to: '3.8.5' },
  },
  'ZOOKEEPER-4925': {
    release: '3.9.3',
    fix: { order: 11, rules: ['committedLogFilledInSync', 'gapsRefused', 'committedLogExtra'] },
  },
  'ZOOKEEPER-1366': { release: '3.4.9', fix: { order: 16, rules: ['waitsByWallClock'] } },
  'ZOOKEEPER-2872': { release: '3.5.9', fix: { order: 6, rules: ['snapshotSynced'] } },
  'ZOOKEEPER-3756': { release: '3.5.7', fix: { order: 20, rules: ['dialBlocks'] } },
  'ZOOKEEPER-3829': {
    ids: [3814, 3830, 3842],
    release: '3.5.8',
    profile: 'reconfig',
    fix: { order: 22, rules: ['seesWhenDisabled'] },
  },
  'ZOOKEEPER-4846': { fix: { order: 12, rules: ['findsOrphans'] } },
  'ZOOKEEPER-1506': { fix: { order: 17, rules: ['looksUpNames'] } },
  'ZOOKEEPER-2164': { fix: { order: 18, rules: ['skipsWildcards'] } },
  'ZOOKEEPER-1633': { fix: { order: 19, rules: ['handshake'], from: ['3.4.5'], to: '3.4.9' } },
  'ZOOKEEPER-3140': { fix: { order: 21, rules: ['connectRetryMs', 'connectWithinSyncLimit'] } },
};
