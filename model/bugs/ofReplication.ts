/** The variants of synchronisation, broadcast and recovery. */
import type { VariantRecord } from './record.ts';

export const ofReplication = {
  // Synchronisation.
  'ZOOKEEPER-2845': {
    title: 'memory and log differ after an election',
    sentence:
      'A server that looks for a leader again keeps its memory as it is, even if its log has more (3.4.10, 3.4.11, 3.5.3).',
  },
  'ZOOKEEPER-3911': {
    title: 'NEWLEADER is acknowledged before the history is logged',
    sentence:
      'A learner acknowledges NEWLEADER while the history is only in memory, and logs it after UPTODATE (3.5.3–3.5.9).',
    release: '3.5.9',
    fix: { order: 7, rules: ['newLeaderSteps'], from: ['3.4.14', '3.5.9'] },
  },
  'ZOOKEEPER-4643': {
    title: 'the epoch is stored before its history',
    sentence: 'At NEWLEADER, a learner stores the epoch before the history that belongs to it (until 3.8.4).',
    ids: [4785],
    release: '3.8.0',
    fixedWith: 'ZOOKEEPER-4785',
  },
  'ZOOKEEPER-4646': {
    title: 'NEWLEADER is acknowledged while the history is being logged',
    sentence:
      'A learner acknowledges NEWLEADER while the history is still on its way to the log (until 3.8.4).',
    release: '3.8.0',
    fixedWith: 'ZOOKEEPER-4785',
  },
  'ZOOKEEPER-1282': {
    title: 'the epoch is stored only at UPTODATE',
    sentence: 'A learner stores the epoch at UPTODATE, after it has acknowledged NEWLEADER (before 3.4.0).',
  },
  'log-writer-first': {
    title: 'a transaction is acknowledged before NEWLEADER',
    sentence:
      "Where a release leaves the order to chance, a learner's log writer acknowledges a transaction before the learner acknowledges NEWLEADER (ZOOKEEPER-4685; 3.5.10–3.9.1).",
    ids: [4685],
    release: '3.8.0',
    needsRelease: true,
  },
  'ZOOKEEPER-4394': {
    title: 'a COMMIT before UPTODATE finds nothing to commit',
    sentence:
      'At NEWLEADER, a learner logs all proposals and forgets them, so a COMMIT before UPTODATE finds nothing to commit (until 3.8.5).',
    release: '3.8.5',
    fix: { order: 9, rules: ['newLeaderSteps'], from: ['3.8.0', '3.8.5'] },
  },
  'ZOOKEEPER-3023': {
    title: 'a follower serves before it has applied its history',
    sentence:
      'A follower logs a DIFF at NEWLEADER, and leaves it to another thread to apply it after UPTODATE (until 3.8.5).',
  },
  'ZOOKEEPER-4712': {
    title: 'the log writer outlives its role',
    sentence:
      "The thread that writes the log keeps running after the learner's role ends, and logs more after the vote (until 3.8.5).",
    ids: [4541],
    release: '3.8.5',
    fix: { order: 10, rules: ['databaseAtEnd'] },
  },
  'ZOOKEEPER-3642': {
    title: 'an interrupted SNAP leaves memory ahead of the disk',
    sentence:
      'A learner that loses its leader in the middle of a SNAP keeps in memory what its disk does not have (3.5.3–3.5.9).',
    release: '3.5.9',
    fix: { order: 5, rules: ['halfSnapshotKept'] },
  },
  'ZOOKEEPER-2355': {
    title: "the leader's zxid is taken before the DIFF ends",
    sentence: "A learner uses the leader's zxid as its own as soon as a DIFF begins (until 3.4.10).",
    release: '3.4.9',
    fix: { order: 1, rules: ['zxidSetAtDiff'] },
  },
  'ZOOKEEPER-962': {
    title: 'transactions in flight are not sent to a joining learner',
    sentence:
      'A leader does not send a joining learner the transactions that are being committed at that moment (until 3.3.2).',
  },
  'ZOOKEEPER-1154': {
    title: "DIFF although the learner's history differs",
    sentence:
      'A learner whose last zxid is within the range of the committed log gets a DIFF, even if its last transaction is not in that log (until 3.3.3).',
  },
  'ZOOKEEPER-1156': {
    title: 'TRUNC removes one transaction too many',
    sentence: 'TRUNC removes one transaction more than it should (until 3.3.3).',
  },
  'ack-outlives-log': {
    title: 'an ACK counts after its transaction was truncated',
    sentence:
      'An acknowledgement still counts after the learner has removed the transaction from its log (all releases so far).',
    isOpen: true,
  },
  'ZOOKEEPER-4882': {
    title: 'memory ahead of a log that cannot be written',
    sentence:
      'A server that cannot write its log keeps the transactions in memory, and votes with them, although its disk lacks them (all releases so far).',
    isOpen: true,
  },
  'ZOOKEEPER-4541': {
    title: 'memory ahead of a log that cannot be written',
    sentence: 'The same as ZOOKEEPER-4882, under its former name here.',
    renamedTo: 'ZOOKEEPER-4882',
  },
  'ZOOKEEPER-5094': {
    title: 'an interrupted TRUNC leaves memory ahead of the log',
    sentence:
      'A learner that loses its leader between TRUNC and NEWLEADER keeps in memory what its log no longer has (all releases so far).',
    isOpen: true,
    needs: 'trunc-of-committed',
  },
  'trunc-of-committed': {
    title: 'a committed transaction is truncated and sent again',
    sentence:
      'A leader makes a learner remove a transaction that is committed but not yet applied, and sends it again (all releases so far).',
    isOpen: true,
  },
  'ZOOKEEPER-1549': {
    title: 'a snapshot brings back truncated transactions',
    sentence:
      'After TRUNC, a server still loads a snapshot newer than the cut, which brings back what was never committed (all releases so far).',
    ids: [4837, 1558],
    isOpen: true,
  },
  'trunc-keeps-next': {
    title: 'TRUNC leaves one record',
    sentence:
      'TRUNC to a zxid that is not in the log, because it only marks the start of an epoch, leaves the record after it (all releases so far).',
    isOpen: true,
  },
  'ZOOKEEPER-1319': {
    title: 'an empty learner counts as up to date',
    sentence: 'An empty learner counts as up to date as long as the leader has proposed nothing (3.4.0).',
  },
  'ZOOKEEPER-2099': {
    title: 'history with a gap is sent from the log',
    sentence:
      'A leader sends what its log on disk has, without checking for the gap that a SNAP left (all releases since 3.5.0).',
    isOpen: true,
  },
  // Only the form that 3.4 has is fixed: a SNAP to a server that has logged more.
  'snap-keeps-log': {
    title: 'discarded transactions stay in the log',
    sentence:
      'Transactions that a SNAP discarded from memory stay in the log, and are later sent from there as committed (all releases so far).',
    ids: [2832, 2846],
    isOpen: true,
    fix: { order: 3, rules: ['diskSync'], from: ['3.4.14'] },
  },
  'ZOOKEEPER-1136': {
    title: 'NEWLEADER overtakes the history',
    sentence: 'NEWLEADER is sent before the history that is queued ahead of it (before 3.4.0).',
  },
  'ZOOKEEPER-1551': {
    title: 'an observer misses commits while it synchronises',
    sentence: 'An observer drops what is committed while it synchronises (until 3.4.5).',
    needsRelease: true,
    release: '3.4.5',
    fix: { order: 13, rules: ['observersMissCommits'] },
  },
  'no-trunc': {
    title: 'a learner never truncates its log',
    sentence: 'A learner never truncates its log, so transactions that only it has stay.',
  },
  'skip-initial-history': {
    title: 'history of earlier epochs is not sent',
    sentence: 'A leader does not send its learners what was proposed before its own epoch.',
  },

  // Broadcast.
  'ack-before-sync': {
    title: 'proposals are acknowledged before they are synced',
    sentence: 'A server acknowledges a proposal when it is appended to the log, before it is durable.',
  },
  'own-ack-at-proposal': {
    title: 'a leader counts its own ACK before it has synced',
    sentence: 'A leader counts its own acknowledgement when it proposes, before the proposal is on its disk.',
  },
  'commit-out-of-order': {
    title: 'proposals are committed out of order',
    sentence:
      'An acknowledgement counts for the newest proposal, and a proposal does not wait for earlier ones.',
  },
  'observers-count': {
    title: 'acknowledgements of observers count',
    sentence: 'Acknowledgements of observers count like those of voters.',
  },
  'no-rollover': {
    title: 'the leader stays when the counter is used up',
    sentence:
      'The leader does not step down at the last counter of its epoch, but continues with the first zxid of the next epoch.',
    ids: [1277],
  },
  'epoch-not-in-zxid': {
    title: 'the epoch is missing from new zxids',
    sentence: 'A new leader continues the counter of the previous one, without its own epoch in its zxids.',
  },
  'no-step-down': {
    title: 'a leader without a quorum keeps leading',
    sentence: 'A leader that has lost its quorum does not notice, and keeps leading.',
  },
  'ZOOKEEPER-2247': {
    title: 'a leader that cannot write its log keeps leading',
    sentence: 'A leader that can no longer write its log keeps leading (3.5.1, 3.5.2).',
    profile: 'disk',
  },
  'deliver-at-proposal': {
    title: 'transactions are applied before they are committed',
    sentence: 'A follower applies a transaction when it is proposed, not when it is committed.',
  },
  'commit-queue-survives': {
    title: 'old commits are applied in the next role',
    sentence: 'Commits that are still waiting when a role ends are applied when the next role begins.',
  },
  'apply-twice': {
    title: 'transactions of the synchronisation are applied twice',
    sentence:
      'A learner applies the transactions it received during synchronisation again when it begins to serve.',
  },
} as const satisfies Record<string, VariantRecord>;
