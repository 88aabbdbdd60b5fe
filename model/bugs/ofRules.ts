/**
 * Rules of old releases that can explain a failure, and that no known bug of that release accounts for. `fixed` names the releases
 * that changed a rule to what the newest release does.
 */
import type { DescribedBug, Rules } from './record.ts';

export const ofRules = {
  leaderCheckedIn: {
    sentence:
      "Before a server joins a leader that others have already elected in the same round, it needs that leader's own vote. It looks for that vote only among earlier messages from servers that already follow or lead, instead of among all votes of the round.",
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
  },
  untrustedVotesIgnored: {
    sentence:
      'A server that has lost its data votes like any other, so it can help to elect a leader that lacks committed transactions.',
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
  },
  reloadsUnlessRunning: {
    sentence:
      'A server loads its data from disk again whenever a role ends, even if it had not begun to serve.',
    history: { seenIn: '3.4.5', fixed: ['3.4.7', '3.5.1', '3.6.0'] },
  },
  exitsWithoutLog: {
    sentence: 'A server exits if it cannot write its log.',
    history: { seenIn: '3.4.5', fixed: ['3.4.9', '3.5.1', '3.6.0'] },
  },
  batchMax: {
    sentence: 'A server syncs up to 1,001 transactions at once, instead of 1,000.',
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
  },
  honoursEpochMark: {
    sentence:
      'A server that crashed while it stored a new epoch adopts the epoch of its last transaction when it restarts.',
    history: { introduced: ['3.4.6'], fixed: ['3.5.0'] },
  },
  truncatesAcrossEpochs: {
    sentence:
      'A leader makes a follower truncate its log to a transaction of another epoch, which that log may lack.',
    history: { seenIn: '3.4.5', fixed: ['3.5.0'] },
  },
  committedLogExtra: {
    sentence: 'A server keeps one more recent commit in memory than commitLogCount says.',
    history: { seenIn: '3.4.5', fixed: ['3.9.4'] },
  },
  committedLogFilledInSync: {
    sentence:
      'A follower does not add the transactions that it applies during synchronisation to its list of recent commits.',
    history: { seenIn: '3.4.5', fixed: ['3.9.4'] },
  },
  gapsRefused: {
    sentence: 'A server accepts a transaction although the one before it is missing.',
    history: { seenIn: '3.4.5', fixed: ['3.9.4'] },
  },
  knowsKeepAlive: {
    sentence: 'A server cannot use TCP keepalive to notice that an election connection is dead.',
    history: { seenIn: '3.4.5', fixed: ['3.4.11', '3.5.4', '3.6.0'] },
  },
  looksUpNames: {
    sentence: 'A server does not look up the host name of another server before each attempt to connect.',
    history: { seenIn: '3.4.5', fixed: ['3.5.1', '3.6.0'] },
  },
  usesNamedAddress: {
    sentence:
      'A server opens election connections only to servers in its own list of members, so an unlisted server cannot join.',
    history: { seenIn: '3.4.5', fixed: ['3.5.0'] },
  },
  observersWait: {
    sentence: 'An observer that has lost its leader looks for a new one without a pause.',
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
  },
  heedsLookingVoters: {
    sentence:
      'A new leader keeps waiting for a server that voted for it, although that server is looking for another leader.',
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
  },
  syncLimitAtNewLeader: {
    sentence:
      "A follower that has confirmed a new leader's history waits for that leader for initLimit ticks, instead of syncLimit.",
    history: { seenIn: '3.4.5', fixed: ['3.5.10', '3.6.3', '3.7.0'] },
  },
  snapshotAsItLeads: {
    sentence: 'A server writes no snapshot as it begins to lead.',
    history: { introduced: ['3.4.6'], fixed: ['3.5.0'] },
  },
  startsWithSnapshot: {
    sentence:
      'A server writes no snapshot at its first start, and accepts a log without one. That log may lack older transactions, and later releases refuse it unless snapshot.trust.empty is true.',
    history: { seenIn: '3.4.5', fixed: ['3.5.3', '3.6.0'] },
  },
  knowsTrustEmpty: {
    sentence:
      'A server ignores snapshot.trust.empty, which lets later releases start from a log without a snapshot.',
    history: { seenIn: '3.4.5', fixed: ['3.5.6', '3.6.0'] },
  },
  snapshotAfterTrustEmpty: {
    sentence:
      'A follower that has started without a snapshot writes none when it synchronises, so it needs snapshot.trust.empty again.',
    history: { seenIn: '3.4.5', fixed: ['3.5.10', '3.6.4', '3.7.0'] },
  },
  connectLimited: {
    sentence: 'A follower tries five times to connect to its leader, even after initLimit is over.',
    history: { seenIn: '3.4.5', fixed: ['3.5.1', '3.6.0'] },
  },
  truncatesEpochOnly: {
    sentence:
      "A leader makes a follower truncate its log although the follower's last zxid only marks the start of an epoch.",
    history: { seenIn: '3.4.5', fixed: ['3.5.0'] },
  },
  quorumSeenAtTick: {
    sentence:
      'A new leader checks only once a tick whether a quorum has its history, and serves no client until then.',
    history: { seenIn: '3.4.5', fixed: ['3.4.6', '3.5.0'] },
  },
  dropsSlowFollowers: {
    sentence: 'A leader keeps a follower that answers its pings, even if it acknowledges no proposal.',
    history: { seenIn: '3.4.5', fixed: ['3.4.6', '3.5.0'] },
  },
  queuesBySession: {
    sentence: 'A read waits for all writes that its server has queued, also those of other sessions.',
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
  },
  damageEndsSync: {
    sentence:
      'A leader that finds a damaged record in its log sends a snapshot, instead of dropping the learner.',
    history: { seenIn: '3.4.5', fixed: ['3.9.2'] },
  },
  loadsAsItLeads: {
    sentence: 'A server loads its data from disk again as it begins to lead.',
    history: { seenIn: '3.4.5', fixed: ['3.4.6', '3.5.0'] },
  },
  exitsWithNothingToCut: {
    sentence: 'A follower that has failed to truncate its log keeps running.',
    history: { seenIn: '3.4.5', fixed: ['3.5.7', '3.6.0'] },
  },
  knowsReconfig: {
    sentence: 'A server does not know the request reconfig.',
    history: { seenIn: '3.4.5', fixed: ['3.5.0'] },
  },
  readsSuffixes: {
    sentence: 'A server ignores snapshots and logs whose names have a suffix, such as compressed snapshots.',
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
  },
  snapshotSeals: {
    sentence: 'A server does not verify the last zxid that newer releases append to a snapshot.',
    history: { seenIn: '3.4.5', fixed: ['3.9.0'] },
  },
  adoptsEpochTmp: {
    sentence:
      'A starting server ignores the file currentEpoch.tmp, which holds its new epoch if it crashed while storing that epoch.',
    history: { seenIn: '3.4.5', fixed: ['3.5.10', '3.6.3', '3.7.1', '3.8.0'] },
  },
  checksFolders: {
    sentence: 'A server ignores logs and snapshots that are in the wrong folder, and starts without them.',
    history: { seenIn: '3.4.5', fixed: ['3.4.12', '3.5.4', '3.6.0'] },
  },
} as const satisfies Partial<Record<keyof Rules, DescribedBug>>;
