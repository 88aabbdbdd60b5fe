/** Bugs that are rules of old releases. Those without `release` are not searched for; their fixes only explain failures. */
import type { DescribedBug } from './record.ts';

export const ofReleases = {
  'ZOOKEEPER-1653': {
    sentence:
      "A follower that crashes after it has stored a new leader's snapshot, and before it has stored that leader's epoch, refuses to start.",
    history: { introduced: ['3.4.0'], fixed: ['3.4.6'], unfixedFrom: '3.5.0' },
    ids: [2354],
    decides: ['newLeaderSteps'],
    release: '3.4.5',
    breaks: ['a leader is established'],
  },
  'ZOOKEEPER-1573': {
    sentence:
      'A server cannot load its data if its log creates a znode whose parent was deleted while the snapshot was being written.',
    history: { seenIn: '3.4.5', fixed: ['3.4.6', '3.5.0'] },
    fix: { order: 27, rules: ['replayNeedsParent'] },
    breaks: ['a leader is established'],
  },
  'ZOOKEEPER-1513': {
    sentence:
      'A server accepts a request of nearly jute.maxbuffer bytes, but cannot read its transaction from the log.',
    history: { seenIn: '3.4.5', fixed: ['3.4.6', '3.5.0'] },
    fix: { order: 29, rules: ['transactionPadding'], from: ['3.4.5'], to: '3.4.6' },
    breaks: ['a leader is established', 'a write reaches every server'],
  },
  'ZOOKEEPER-2678': {
    sentence:
      'A server loads its data again before each election, and a follower writes a snapshot at each synchronisation.',
    history: { seenIn: '3.4.5', fixed: ['3.4.10', '3.5.3', '3.6.0'] },
    decides: ['databaseAtEnd', 'newLeaderSteps'],
    breaks: ['a leader is established'],
  },
  'ZOOKEEPER-4858': {
    sentence:
      'A server holds a lock while it writes a snapshot. Until it is done, it cannot begin an election, and a follower whose client calls sync stops reading from its leader.',
    history: { introduced: ['3.9.0'], fixed: ['3.9.4'] },
    fix: { order: 28, onlyDelays: true, rules: ['snapshotHoldsLock'] },
    breaks: ['a leader is established'],
  },
  'ZOOKEEPER-1732': {
    sentence:
      'A starting server never joins the running leader if the running servers report different votes for that leader.',
    history: { seenIn: '3.4.0', fixed: ['3.4.6', '3.5.0'] },
    ids: [1805, 1808, 1817],
    release: '3.4.5',
    fix: { order: 16, onlyDelays: true, rules: ['votesOfEpoch', 'votesHaveVersion', 'wholeVotesCompared'] },
    isScored: true,
    breaks: ['a write reaches every server'],
  },
  'ZOOKEEPER-3104': {
    sentence:
      'A leader sends NEWLEADER to a follower ahead of the transactions that are committed while it sends the snapshot. So the follower stores an incomplete snapshot, or applies these transactions twice.',
    history: { seenIn: '3.4.0', fixed: ['3.5.5', '3.6.0'] },
    release: '3.4.9',
    fix: { order: 2, rules: ['newLeaderBeforeSnapshot'] },
    isScored: true,
    breaks: [
      'history',
      'synchronisation',
      'replay',
      'integrity',
      'history is synced before the ACK of NEWLEADER',
    ],
  },
  'ZOOKEEPER-2418': {
    sentence:
      'A leader synchronises a follower from its log on disk and then from memory, without checking for a gap between the two, so the follower misses transactions.',
    history: { introduced: ['3.5.0'], fixed: ['3.6.0'] },
    release: '3.5.9',
    fix: { order: 4, rules: ['diskSync'], from: ['3.5.9'] },
    breaks: ['synchronisation', 'history consistency'],
  },
  'ZOOKEEPER-4785': {
    sentence:
      "A follower does not wait for the thread that logs a new leader's history, so it can confirm that history before it is on disk, or send its acknowledgements in the wrong order.",
    history: { introduced: ['3.5.10', '3.6.3'], fixed: ['3.8.5', '3.9.2'] },
    release: '3.8.0',
    fix: { order: 8, rules: ['newLeaderSteps'], from: ['3.8.0'], to: '3.8.5' },
    breaks: [
      'synced',
      'history',
      'leader completeness',
      'history is synced before the ACK of NEWLEADER',
      'truncation durability',
      'no protocol violation',
    ],
  },
  'ZOOKEEPER-4409': {
    sentence:
      'The thread that writes the log of a follower dies when it acknowledges to a leader that is gone, so transactions in its queue are applied but never logged, and a restart loses them.',
    history: { introduced: ['3.7.0'], fixed: ['3.9.3'] },
    release: '3.8.0',
    // Before that of ZOOKEEPER-4712, which often hides it: the next election then waits for the log writer.
    fix: { order: 10, rules: ['ackNeedsSocket'] },
    breaks: [
      'synced',
      'kept',
      'history',
      'restart preserves acknowledged state',
      'history is synced before the ACK of NEWLEADER',
    ],
  },
  'ZOOKEEPER-4925': {
    sentence:
      'A follower does not add the transactions that it gets during synchronisation to its list of recent commits. If it later leads, it makes other servers skip or truncate these transactions.',
    history: { introduced: ['3.9.3'], fixed: ['3.9.4'] },
    release: '3.9.3',
    fix: { order: 12, rules: ['committedLogFilledInSync', 'gapsRefused', 'committedLogExtra'] },
    breaks: [
      'kept',
      'synchronisation',
      'truncation durability',
      'history consistency',
      'no protocol violation',
      'contiguity',
    ],
  },
  // In 3.4.11 as part of ZOOKEEPER-2774.
  'ZOOKEEPER-1366': {
    sentence:
      'A new leader measures its wait for followers by the wall clock, so it waits that much longer if the clock is set back.',
    history: { seenIn: '3.4.0', fixed: ['3.4.11', '3.5.1', '3.6.0'] },
    release: '3.4.9',
    fix: { order: 17, onlyDelays: true, rules: ['waitsByWallClock'] },
    breaks: ['a leader is established'],
  },
  'ZOOKEEPER-2872': {
    sentence:
      "A follower confirms a leader's snapshot without syncing it to disk, so a power failure soon after loses it.",
    history: { seenIn: '3.4.0', fixed: ['3.5.10', '3.6.0'] },
    release: '3.5.9',
    fix: { order: 6, rules: ['snapshotSynced'] },
    breaks: [
      'synced',
      'kept',
      'history',
      'restart preserves acknowledged state',
      'history is synced before the ACK of NEWLEADER',
    ],
  },
  'ZOOKEEPER-3756': {
    sentence:
      'A server that connects to a host which does not answer holds up its votes to all other servers until that attempt times out.',
    history: { seenIn: '3.2.0', fixed: ['3.5.8', '3.6.1', '3.7.0'] },
    release: '3.5.7',
    fix: { order: 21, onlyDelays: true, rules: ['dialBlocks'] },
    breaks: ['a leader is established'],
  },
  'ZOOKEEPER-3829': {
    sentence:
      'With reconfiguration off, a server that was added by a rolling restart still uses the old list of members when it is elected, and commits nothing.',
    history: { introduced: ['3.5.3'], fixed: ['3.5.9', '3.6.2', '3.7.0'] },
    ids: [3814, 3830, 3842],
    release: '3.5.8',
    profile: 'reconfig',
    fix: { order: 23, rules: ['seesWhenDisabled'] },
    breaks: ['a request is answered'],
  },
  'ZOOKEEPER-4846': {
    sentence:
      'A server cannot start, because a znode in its snapshot refers to an ACL that the snapshot lacks. The model has only a side effect of the fix: a server that replays a create notices an existing znode even if its parent does not list it.',
    history: { seenIn: '3.3.0', fixed: ['3.8.5', '3.9.4'] },
    fix: { order: 13, rules: ['findsOrphans'] },
    breaks: ['replay', 'equal trees'],
  },
  'ZOOKEEPER-1506': {
    sentence:
      'A server looks up the host names of the others only as it starts, so it keeps connecting to an address that has changed.',
    history: { seenIn: '3.3.0', fixed: ['3.4.7', '3.5.1', '3.6.0'] },
    fix: { order: 18, onlyDelays: true, rules: ['looksUpNames'] },
    breaks: ['a leader is established'],
  },
  'ZOOKEEPER-2164': {
    sentence:
      'A server that lists itself as 0.0.0.0 gives that address to the others, which then cannot connect back to it.',
    history: { introduced: ['3.5.0'], fixed: ['3.5.8', '3.6.1', '3.7.0'] },
    fix: { order: 19, onlyDelays: true, rules: ['skipsWildcards'] },
    breaks: ['a leader is established'],
  },
  'ZOOKEEPER-3991': {
    sentence:
      'A server whose own name did not resolve at its start never looks it up again, so each attempt to bind its election port fails.',
    history: { introduced: ['3.6.0'], fixed: ['3.6.3', '3.7.0'] },
    fix: { order: 25.5, onlyDelays: true, rules: ['ownLookup'], from: ['3.6.2'], to: '3.6.4' },
    breaks: ['a leader is established'],
  },
  'ZOOKEEPER-4728': {
    sentence:
      'A server whose own name did not resolve at its start can never bind its quorum port, so it wins elections but cannot lead.',
    history: { introduced: ['3.6.0'], fixed: ['3.8.4', '3.9.2'] },
    fix: { order: 26, onlyDelays: true, rules: ['ownLookup'] },
    breaks: ['a leader is established'],
  },
  'ZOOKEEPER-1633': {
    sentence: 'A server closes election connections from servers of 3.5, whose first message it cannot read.',
    history: { seenIn: '3.4.0', fixed: ['3.4.6', '3.5.0'] },
    fix: { order: 20, onlyDelays: true, rules: ['handshake'], from: ['3.4.5'], to: '3.4.9' },
    breaks: ['a leader is established'],
  },
  'ZOOKEEPER-2332': {
    sentence:
      'A server whose newest log is an empty file, as after a full disk, cannot read its log, so it neither votes nor starts.',
    history: { seenIn: '3.4.5', fixed: ['3.9.3'] },
    fix: { order: 24, rules: ['deletesEmptyLog'] },
    breaks: ['a leader is established'],
  },
  'ZOOKEEPER-3644': {
    sentence:
      'With snapshot.trust.empty, a server that has a log but no snapshot starts with an empty tree, instead of replaying the log.',
    history: { introduced: ['3.5.6'], fixed: ['3.5.7', '3.6.0'] },
    fix: { order: 25, rules: ['replaysTrustedLog'] },
    breaks: ['kept', 'nothing answered is lost'],
  },
  // That issue added a feature, and shortened the wait with it.
  'ZOOKEEPER-3140': {
    sentence:
      'A follower whose leader does not listen yet waits a second before it tries again. That delays each such attempt, and no leader is ever established if initLimit × tickTime is a second or less.',
    history: { seenIn: '3.3.0', fixed: ['3.6.0'] },
    ids: [3398],
    fix: { order: 22, onlyDelays: true, rules: ['connectRetryMs', 'connectWithinSyncLimit'] },
    breaks: ['a leader is established'],
  },
} as const satisfies Record<string, DescribedBug>;
