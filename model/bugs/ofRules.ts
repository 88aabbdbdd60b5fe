/**
 * Rules of old releases that can explain a failure, and that no known bug of that release accounts for. `fixed` names the releases
 * that changed a rule to what the newest release does.
 */
import type { DescribedBug, Rules } from './record.ts';

export const ofRules = {
  leaderCheckedIn: {
    sentence:
      "To join a leader that others have elected in the same round, a server needs that leader's own vote. It searches only the earlier messages of servers that already follow or lead, not all votes of the round.",
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
    ids: [3537],
    breaks: ['a leader is established'],
  },
  untrustedVotesIgnored: {
    sentence:
      'A server that has lost its data votes like any other, so it can help to elect a leader that lacks committed transactions.',
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
    ids: [261],
    breaks: ['disk', 'leader completeness'],
  },
  reloadsUnlessRunning: {
    sentence:
      'A server loads its data from disk again whenever a role ends, even if it had not begun to serve.',
    history: { seenIn: '3.4.5', fixed: ['3.4.7', '3.5.1', '3.6.0'] },
    ids: [1907],
    breaks: ['a leader is established'],
  },
  exitsWithoutLog: {
    sentence: 'A server exits if it cannot write its log.',
    history: { seenIn: '3.4.5', fixed: ['3.4.9', '3.5.1', '3.6.0'] },
    breaks: ['a leader is established'],
  },
  batchMax: {
    sentence: 'A server syncs up to 1,001 transactions at once, instead of 1,000.',
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
  },
  honoursEpochMark: {
    sentence:
      'If a server crashes while storing a new epoch, it restarts with the epoch of its last transaction.',
    history: { introduced: ['3.4.6'], fixed: ['3.5.0'] },
    breaks: ['history', 'a leader is established'],
  },
  truncatesAcrossEpochs: {
    sentence:
      'A leader makes a follower truncate its log to a transaction of another epoch, which that log may lack.',
    history: { seenIn: '3.4.5', fixed: ['3.5.0'] },
    breaks: ['kept', 'synchronisation', 'history consistency', 'a leader is established'],
  },
  committedLogExtra: {
    sentence: 'A server keeps one more recent commit in memory than commitLogCount says.',
    history: { seenIn: '3.4.5', fixed: ['3.9.4'] },
  },
  committedLogFilledInSync: {
    sentence:
      'A follower does not add the transactions that it applies during synchronisation to its list of recent commits.',
    history: { seenIn: '3.4.5', fixed: ['3.9.4'] },
    breaks: ['kept', 'synchronisation', 'history consistency'],
  },
  gapsRefused: {
    sentence: 'A server accepts a transaction although the one before it is missing.',
    history: { seenIn: '3.4.5', fixed: ['3.9.4'] },
    breaks: ['history', 'synchronisation', 'contiguity'],
  },
  knowsKeepAlive: {
    sentence: 'A server cannot use TCP keepalive to notice that an election connection is dead.',
    history: { seenIn: '3.4.5', fixed: ['3.4.11', '3.5.4', '3.6.0'] },
    ids: [1748],
    breaks: ['a leader is established'],
  },
  looksUpNames: {
    sentence: 'A server does not look up the host name of another server before each attempt to connect.',
    history: { seenIn: '3.4.5', fixed: ['3.5.1', '3.6.0'] },
    breaks: ['a leader is established'],
  },
  ownLookup: {
    sentence: 'A server does not look up its own host name before each attempt to bind a port.',
    history: { seenIn: '3.4.5', fixed: ['3.8.4', '3.9.2'] },
    breaks: ['a leader is established'],
  },
  bindFailure: {
    sentence: 'A server that cannot bind its election port keeps running without it.',
    history: { seenIn: '3.4.5', fixed: ['3.5.6', '3.6.0'] },
    ids: [3084, 3320],
    breaks: ['a leader is established'],
  },
  usesNamedAddress: {
    sentence:
      'A server opens election connections only to servers in its own list of members, so an unlisted server cannot join.',
    history: { seenIn: '3.4.5', fixed: ['3.5.0'] },
    breaks: ['a leader is established'],
  },
  countsUnlisted: {
    sentence:
      'A leader counts a follower that it does not list as a voter, so it can commit without a quorum of its own list.',
    history: { seenIn: '3.4.5', fixed: ['3.5.0'] },
    breaks: ['quorum', 'committed is on a quorum of disks'],
  },
  observersWait: {
    sentence: 'An observer that has lost its leader looks for a new one without a pause.',
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
    breaks: ['a leader is established'],
  },
  heedsLookingVoters: {
    sentence:
      'A new leader keeps waiting for a server that voted for it, although that server is looking for another leader.',
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
    ids: [3109],
    breaks: ['a leader is established'],
  },
  syncLimitAtNewLeader: {
    sentence:
      "A follower that has confirmed a new leader's history waits for that leader for initLimit ticks, instead of syncLimit.",
    history: { seenIn: '3.4.5', fixed: ['3.5.10', '3.6.3', '3.7.0'] },
    breaks: ['a leader is established'],
  },
  snapshotAsItLeads: {
    sentence: 'A server writes no snapshot as it begins to lead.',
    history: { introduced: ['3.4.6'], fixed: ['3.5.0'] },
    breaks: ['a leader is established'],
  },
  startsWithSnapshot: {
    sentence:
      'A server writes no snapshot at its first start. It can start from a log alone, which may lack older transactions. Later releases refuse to do so unless snapshot.trust.empty is true.',
    history: { seenIn: '3.4.5', fixed: ['3.5.3', '3.6.0'] },
    ids: [2325],
    breaks: ['kept', 'disk'],
  },
  knowsTrustEmpty: {
    sentence:
      'A server ignores snapshot.trust.empty, which lets later releases start from a log without a snapshot.',
    history: { seenIn: '3.4.5', fixed: ['3.5.6', '3.6.0'] },
    ids: [3056],
    breaks: ['a leader is established'],
  },
  snapshotAfterTrustEmpty: {
    sentence:
      'A follower that has started without a snapshot writes none when it synchronises, so it needs snapshot.trust.empty again.',
    history: { seenIn: '3.4.5', fixed: ['3.5.10', '3.6.4', '3.7.0'] },
    ids: [3781],
    breaks: ['a leader is established'],
  },
  connectLimited: {
    sentence: 'A follower tries five times to connect to its leader, even after initLimit is over.',
    history: { seenIn: '3.4.5', fixed: ['3.5.1', '3.6.0'] },
    ids: [1865],
    breaks: ['a leader is established'],
  },
  truncatesEpochOnly: {
    sentence:
      "A leader makes a follower truncate its log even if the follower's last zxid is the start of an epoch, not a transaction.",
    history: { seenIn: '3.4.5', fixed: ['3.5.0'] },
    breaks: ['kept', 'synchronisation', 'no protocol violation', 'a leader is established'],
  },
  quorumSeenAtTick: {
    sentence: 'A new leader does not serve as soon as a quorum has its history, but waits for its next tick.',
    history: { seenIn: '3.4.5', fixed: ['3.4.6', '3.5.0'] },
    ids: [1324],
    breaks: ['a leader is established'],
  },
  dropsSlowFollowers: {
    sentence: 'A leader keeps a follower that answers its pings, even if it acknowledges no proposal.',
    history: { seenIn: '3.4.5', fixed: ['3.4.6', '3.5.0'] },
    ids: [87],
    breaks: ['a leader is established'],
  },
  queuesBySession: {
    sentence: 'A read waits for all writes that its server has queued, also those of other sessions.',
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
    ids: [2024],
  },
  damageEndsSync: {
    sentence:
      'A leader that finds a damaged record in its log sends a snapshot, instead of dropping the learner.',
    history: { seenIn: '3.4.5', fixed: ['3.9.2'] },
    ids: [4794],
    breaks: ['a leader is established'],
  },
  loadsAsItLeads: {
    sentence: 'A server loads its data from disk again as it begins to lead.',
    history: { seenIn: '3.4.5', fixed: ['3.4.6', '3.5.0'] },
    ids: [1642],
    breaks: ['a leader is established'],
  },
  exitsWithNothingToCut: {
    sentence: 'A follower that has failed to truncate its log keeps running.',
    history: { seenIn: '3.4.5', fixed: ['3.5.7', '3.6.0'] },
    ids: [3701],
    breaks: ['synchronisation', 'a leader is established'],
  },
  knowsReconfig: {
    sentence: 'A server does not know the request reconfig.',
    history: { seenIn: '3.4.5', fixed: ['3.5.0'] },
    ids: [107],
    breaks: ['a leader is established'],
  },
  readsSuffixes: {
    sentence: 'A server ignores snapshots and logs whose names have a suffix, such as compressed snapshots.',
    history: { seenIn: '3.4.5', fixed: ['3.6.0'] },
    breaks: ['kept'],
  },
  snapshotSeals: {
    sentence: 'A server does not verify the last zxid that newer releases append to a snapshot.',
    history: { seenIn: '3.4.5', fixed: ['3.9.0'] },
  },
  adoptsEpochTmp: {
    sentence:
      'A starting server ignores the file currentEpoch.tmp, which holds its new epoch if it crashed while storing that epoch.',
    history: { seenIn: '3.4.5', fixed: ['3.5.10', '3.6.3', '3.7.1', '3.8.0'] },
    ids: [4269],
    breaks: ['a leader is established'],
  },
  checksFolders: {
    sentence: 'A server ignores logs and snapshots that are in the wrong folder, and starts without them.',
    history: { seenIn: '3.4.5', fixed: ['3.4.12', '3.5.4', '3.6.0'] },
    ids: [2967],
    breaks: ['kept'],
  },
} as const satisfies Partial<Record<keyof Rules, DescribedBug>>;
