/** Bugs that are rules of old releases. Those without `release` are not searched for; their fixes only explain failures. */
import type { DescribedBug } from './record.ts';

export const ofReleases: Readonly<Record<string, DescribedBug>> = {
  'ZOOKEEPER-1653': {
    sentence:
      'A server refuses to start if its snapshot was written and its epoch was not. Only 3.4.6 to 3.4.14 have the marker that prevents this.',
    release: '3.4.5',
  },
  'ZOOKEEPER-1732': {
    sentence: 'A new server never joins, because the running servers send different votes.',
    release: '3.4.5',
    fix: { order: 15, rules: ['votesOfEpoch', 'votesHaveVersion', 'wholeVotesCompared'] },
    isScored: true,
  },
  'ZOOKEEPER-3104': {
    sentence: 'Transactions are applied again after a SNAP.',
    release: '3.4.9',
    fix: { order: 2, rules: ['newLeaderBeforeSnapshot'] },
    isScored: true,
  },
  'ZOOKEEPER-2418': {
    sentence: 'A leader sends a DIFF across a gap in its log.',
    release: '3.5.9',
    fix: { order: 4, rules: ['diskSync'], from: ['3.5.9'] },
  },
  'ZOOKEEPER-4785': {
    sentence: 'A learner stores the new epoch and acknowledges NEWLEADER before the history is on its disk.',
    release: '3.8.0',
    fix: { order: 8, rules: ['newLeaderSteps'], from: ['3.8.0'], to: '3.8.5' },
  },
  'ZOOKEEPER-4925': {
    sentence:
      'A DIFF is applied without entering the committed log. As a leader, that server truncates acknowledged transactions, or sends a DIFF without them.',
    release: '3.9.3',
    fix: { order: 11, rules: ['committedLogFilledInSync', 'gapsRefused', 'committedLogExtra'] },
  },
  'ZOOKEEPER-1366': {
    sentence: 'A leader whose clock is set back waits that much longer for followers.',
    release: '3.4.9',
    fix: { order: 16, rules: ['waitsByWallClock'] },
  },
  'ZOOKEEPER-2872': {
    sentence: 'A power failure within 30 s loses the snapshot that a learner has received.',
    release: '3.5.9',
    fix: { order: 6, rules: ['snapshotSynced'] },
  },
  'ZOOKEEPER-3756': {
    sentence: 'A dial to a silent host holds up all votes.',
    release: '3.5.7',
    fix: { order: 20, rules: ['dialBlocks'] },
  },
  'ZOOKEEPER-3829': {
    sentence:
      'With reconfiguration off, a server that was added by a rolling restart is elected, designates another leader for the old list, and commits nothing.',
    ids: [3814, 3830, 3842],
    release: '3.5.8',
    profile: 'reconfig',
    fix: { order: 22, rules: ['seesWhenDisabled'] },
  },
  'ZOOKEEPER-4846': {
    sentence: 'The replay after a snapshot does not look for a znode that has lost its parent.',
    fix: { order: 12, rules: ['findsOrphans'] },
  },
  'ZOOKEEPER-1506': {
    sentence: 'A server keeps dialling the former address of a host name.',
    fix: { order: 17, rules: ['looksUpNames'] },
  },
  'ZOOKEEPER-2164': {
    sentence: 'A server that calls itself 0.0.0.0 is dialled back at that address.',
    fix: { order: 18, rules: ['skipsWildcards'] },
  },
  'ZOOKEEPER-1633': {
    sentence: 'A server closes election connections from 3.5, whose first message it cannot read.',
    fix: { order: 19, rules: ['handshake'], from: ['3.4.5'], to: '3.4.9' },
  },
  'ZOOKEEPER-3140': {
    sentence:
      'A refused learner sleeps for a second. If initLimit × tickTime is no longer, no leader is ever established.',
    fix: { order: 21, rules: ['connectRetryMs', 'connectWithinSyncLimit'] },
  },
};
