/** The value of each rule in each modelled release. */
import { type ModelledRelease, type Release, type ReleaseRules, releases } from './releaseRules.ts';

export { type ModelledRelease, type Release, type ReleaseRules, releases };
export { DEFAULT_RELEASE } from './releaseRules.ts';

const of39: ReleaseRules = {
  name: '3.9.5',
  newLeaderSteps: ['snapshotIfNeeded', 'logCommitted', 'epoch', 'ack'],
  connectRetryMs: 100,
  connectWithinSyncLimit: false,
  leaderCheckedIn: 'recvset',
  wholeVotesCompared: false,
  votesOfEpoch: true,
  untrustedVotesIgnored: true,
  zxidSetAtDiff: false,
  databaseAtEnd: 'drainedFirst',
  reloadsUnlessRunning: false,
  exitsWithoutLog: false,
  ackNeedsSocket: false,
  queuesBySession: true,
  batchMax: 1_000,
  honoursEpochMark: false,
  halfSnapshotKept: false,
  diskSync: 'checked',
  damageEndsSync: true,
  loadsAsItLeads: false,
  newLeaderBeforeSnapshot: false,
  truncatesAcrossEpochs: false,
  committedLogExtra: 0,
  committedLogFilledInSync: true,
  gapsRefused: true,
  findsOrphans: true,
  dialBlocks: 'nothing',
  knowsKeepAlive: true,
  looksUpNames: 'beforeDial',
  ownLookup: 'eachBind',
  bindFailure: 'exits',
  waitsByWallClock: false,
  usesNamedAddress: true,
  observersWait: true,
  heedsLookingVoters: true,
  snapshotSynced: true,
  syncLimitAtNewLeader: true,
  snapshotAsItLeads: true,
  startsWithSnapshot: true,
  knowsTrustEmpty: true,
  replaysTrustedLog: true,
  snapshotAfterTrustEmpty: true,
  connectLimited: true,
  truncatesEpochOnly: false,
  observersJoinEpoch: false,
  observersAckHistory: false,
  countsUnlisted: false,
  observersMissCommits: false,
  quorumSeenAtTick: false,
  dropsSlowFollowers: true,
  exitsWithNothingToCut: true,
  handshake: 'sendsVersion',
  votesHaveVersion: true,
  skipsWildcards: true,
  knowsReconfig: true,
  seesWhenDisabled: false,
  readsSuffixes: true,
  snapshotSeals: 3,
  adoptsEpochTmp: true,
  deletesEmptyLog: true,
  checksFolders: true,
  replayNeedsParent: false,
  snapshotHoldsLock: false,
  transactionPadding: 'double',
};

const of394: ReleaseRules = { ...of39, name: '3.9.4' };

const of393: ReleaseRules = {
  ...of39,
  name: '3.9.3',
  findsOrphans: false,
  committedLogExtra: 1,
  committedLogFilledInSync: false,
  gapsRefused: false,
  snapshotHoldsLock: true,
};

const of392: ReleaseRules = {
  ...of393,
  name: '3.9.2',
  newLeaderSteps: ['snapshotIfNeeded', 'startPipeline', 'logAll', 'epoch', 'ack'],
  databaseAtEnd: 'notDrained',
  ackNeedsSocket: true,
  deletesEmptyLog: false,
};

const of385: ReleaseRules = {
  ...of392,
  name: '3.8.5',
  findsOrphans: true,
  damageEndsSync: false,
  snapshotSeals: 2,
  snapshotHoldsLock: false,
};

const of386: ReleaseRules = { ...of385, name: '3.8.6' };

const of380: ReleaseRules = {
  ...of385,
  name: '3.8.0',
  ownLookup: 'listener',
  findsOrphans: false,
  newLeaderSteps: ['snapshotIfNeeded', 'epoch', 'startPipeline', 'logLater', 'ack'],
};

const of391: ReleaseRules = { ...of380, name: '3.9.1', snapshotSeals: 3, snapshotHoldsLock: true };
const of384: ReleaseRules = { ...of380, name: '3.8.4', ownLookup: 'eachBind' };
const of37: ReleaseRules = { ...of380, name: '3.7.2' };
const of36: ReleaseRules = { ...of380, name: '3.6.4', ackNeedsSocket: false };

/** What 3.5.10 and 3.6.4 have fixed, and 3.5.9 and 3.6.2 have not. */
const oldSynchronisation = {
  newLeaderSteps: ['snapshotIfNeeded', 'epoch', 'ack'],
  databaseAtEnd: 'replayedFirst',
  halfSnapshotKept: true,
  snapshotAfterTrustEmpty: false,
  syncLimitAtNewLeader: false,
  adoptsEpochTmp: false,
} as const;

const of362: ReleaseRules = { ...of36, ...oldSynchronisation, name: '3.6.2', ownLookup: 'never' };

const of3510: ReleaseRules = {
  ...of36,
  name: '3.5.10',
  'variant ZOOKEEPER-3145': true,
  ownLookup: 'shared',
  connectRetryMs: 1_000,
  connectWithinSyncLimit: true,
  leaderCheckedIn: 'outofelection',
  untrustedVotesIgnored: false,
  queuesBySession: false,
  batchMax: 1_001,
  diskSync: 'unchecked',
  observersWait: false,
  heedsLookingVoters: false,
  readsSuffixes: false,
  snapshotSeals: 1,
};

const of35: ReleaseRules = { ...of3510, ...oldSynchronisation, name: '3.5.9', snapshotSynced: false };

const of358: ReleaseRules = { ...of35, name: '3.5.8', seesWhenDisabled: true };
const of357: ReleaseRules = { ...of358, name: '3.5.7', dialBlocks: 'election', skipsWildcards: false };
const of356: ReleaseRules = {
  ...of357,
  name: '3.5.6',
  transactionPadding: 'fixed',
  exitsWithNothingToCut: false,
  replaysTrustedLog: false,
};
const of355: ReleaseRules = {
  ...of356,
  name: '3.5.5',
  bindFailure: 'runsOn',
  knowsTrustEmpty: false,
  replaysTrustedLog: true,
};

const of349: ReleaseRules = {
  ...of35,
  usesNamedAddress: false,
  countsUnlisted: true,
  knowsReconfig: false,
  name: '3.4.9',
  transactionPadding: 'fixed',
  'variant ZOOKEEPER-3125': true,
  newLeaderSteps: ['mark', 'snapshot', 'epoch', 'unmark', 'ack'],
  honoursEpochMark: true,
  zxidSetAtDiff: true,
  databaseAtEnd: 'reloaded',
  diskSync: 'none',
  newLeaderBeforeSnapshot: true,
  truncatesAcrossEpochs: true,
  dialBlocks: 'callers',
  knowsKeepAlive: false,
  looksUpNames: 'afterFailure',
  ownLookup: 'never',
  bindFailure: 'runsOn',
  waitsByWallClock: true,
  snapshotAsItLeads: false,
  startsWithSnapshot: false,
  knowsTrustEmpty: false,
  connectLimited: false,
  truncatesEpochOnly: true,
  observersJoinEpoch: true,
  exitsWithNothingToCut: false,
  handshake: 'readsVersion',
  checksFolders: false,
};

const of3414: ReleaseRules = {
  ...of349,
  name: '3.4.14',
  newLeaderSteps: ['mark', 'snapshotIfNeeded', 'epoch', 'unmark', 'ack'],
  zxidSetAtDiff: false,
  databaseAtEnd: 'replayedFirst',
  knowsKeepAlive: true,
  waitsByWallClock: false,
  observersJoinEpoch: false,
  checksFolders: true,
};

const of346: ReleaseRules = {
  ...of349,
  name: '3.4.6',
  'variant ZOOKEEPER-3125': undefined,
  reloadsUnlessRunning: true,
  exitsWithoutLog: true,
  looksUpNames: 'atStart',
};

const of345: ReleaseRules = {
  ...of346,
  name: '3.4.5',
  transactionPadding: 'none',
  newLeaderSteps: ['snapshot', 'epoch', 'ack'],
  honoursEpochMark: false,
  loadsAsItLeads: true,
  replayNeedsParent: true,
  wholeVotesCompared: true,
  votesOfEpoch: false,
  bindFailure: 'impossible',
  snapshotAsItLeads: true,
  observersAckHistory: true,
  observersMissCommits: true,
  quorumSeenAtTick: true,
  dropsSlowFollowers: false,
  handshake: 'id',
  votesHaveVersion: false,
};

export const modelledRules: Readonly<Record<ModelledRelease, ReleaseRules>> = {
  '3.4.5': of345,
  '3.4.6': of346,
  '3.4.9': of349,
  '3.4.14': of3414,
  '3.5.5': of355,
  '3.5.6': of356,
  '3.5.7': of357,
  '3.5.8': of358,
  '3.5.9': of35,
  '3.5.10': of3510,
  '3.6.2': of362,
  '3.6.4': of36,
  '3.7.2': of37,
  '3.8.0': of380,
  '3.8.1': { ...of380, name: '3.8.1' },
  '3.8.3': { ...of380, name: '3.8.3' },
  '3.8.4': of384,
  '3.8.5': of385,
  '3.8.6': of386,
  '3.9.1': of391,
  '3.9.2': of392,
  '3.9.3': of393,
  '3.9.4': of394,
  '3.9.5': of39,
  '3.10.0': { ...of39, name: '3.10.0', listsSecurePorts: true },
};

export const isModelled = (name: string): name is ModelledRelease => Object.hasOwn(modelledRules, name);
