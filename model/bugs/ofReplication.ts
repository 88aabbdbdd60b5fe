/** The variants of synchronisation, broadcast and recovery. */
import type { VariantRecord } from './record.ts';

export const ofReplication = {
  // Synchronisation.
  'ZOOKEEPER-2845': {
    title: 'memory and log differ after an election',
    sentence:
      'A server that has lost its leader votes with the last transaction in its memory, even if its log has later ones.',
    history: { introduced: ['3.4.10', '3.5.3'], fixed: ['3.4.12', '3.5.4', '3.6.0'] },
    breaks: [
      'reported',
      'history consistency',
      'restart preserves acknowledged state',
      'primary integrity',
      'nothing answered is lost',
    ],
  },
  'ZOOKEEPER-3911': {
    title: 'NEWLEADER is acknowledged before the history is logged',
    sentence:
      "A follower tells a new leader that it has the leader's history before it has logged that history, so a crash can lose committed transactions.",
    history: { introduced: ['3.4.10', '3.5.3'], fixed: ['3.5.10', '3.6.3', '3.7.0'] },
    release: '3.5.9',
    fix: { order: 7, rules: ['newLeaderSteps'], from: ['3.4.14', '3.5.9'] },
    breaks: [
      'synced',
      'history',
      'history is synced before the ACK of NEWLEADER',
      'history consistency',
      'leader completeness',
    ],
  },
  'ZOOKEEPER-4643': {
    title: 'the epoch is stored before its history',
    sentence:
      "A follower stores a new leader's epoch before that leader's history, so after a crash between the two it can win an election although it lacks committed transactions.",
    history: { introduced: ['3.4.10', '3.5.3'], fixed: ['3.8.5', '3.9.2'] },
    ids: [4785],
    release: '3.8.0',
    fixedWith: 'ZOOKEEPER-4785',
    breaks: [
      'history',
      'truncation durability',
      'leader completeness',
      'history is synced before the ACK of NEWLEADER',
    ],
  },
  'ZOOKEEPER-4646': {
    title: 'NEWLEADER is acknowledged while the history is being logged',
    sentence:
      "A follower tells a new leader that it has the leader's history while another thread is still logging it, so a crash can lose committed transactions.",
    history: { introduced: ['3.5.10', '3.6.3'], fixed: ['3.8.5', '3.9.2'] },
    release: '3.8.0',
    fixedWith: 'ZOOKEEPER-4785',
    breaks: ['synced', 'history', 'history is synced before the ACK of NEWLEADER'],
  },
  'ZOOKEEPER-1282': {
    title: 'the epoch is stored only at UPTODATE',
    sentence:
      "A follower accepts a new leader's history before it stores that leader's epoch, so after a crash an older history can beat it in an election.",
    history: { introduced: ['3.4.0'], fixed: ['3.4.0'] },
    breaks: ['reported', 'history is synced before the ACK of NEWLEADER', 'epochs never decrease'],
  },
  'log-writer-first': {
    title: 'a transaction is acknowledged before NEWLEADER',
    sentence:
      'A follower can acknowledge a transaction before it acknowledges its new leader (NEWLEADER), and the leader then does not count that follower.',
    history: { introduced: ['3.5.10', '3.6.3'], fixed: ['3.8.5', '3.9.2'] },
    ids: [4685],
    release: '3.8.0',
    needsRelease: true,
    breaks: ['reported', 'no protocol violation', 'a leader is established'],
  },
  'ZOOKEEPER-4394': {
    title: 'a COMMIT before UPTODATE finds nothing to commit',
    sentence:
      'A joining follower forgets the uncommitted proposals once it has logged them, so it fails if the leader commits one of them before the synchronisation ends.',
    history: { introduced: ['3.5.10', '3.6.3'], fixed: ['3.9.3'] },
    release: '3.8.5',
    fix: { order: 9, rules: ['newLeaderSteps'], from: ['3.8.0', '3.8.5'] },
    breaks: ['reported', 'history consistency', 'no protocol violation', 'a leader is established'],
  },
  // No commit has its id. That of ZOOKEEPER-4394 applies the transactions first.
  'ZOOKEEPER-3023': {
    title: 'a follower serves before it has applied its history',
    sentence:
      'A joining follower begins to serve while another thread is still applying the transactions that it has missed.',
    history: { seenIn: '3.6.3', fixed: ['3.9.3'] },
    breaks: ['history is applied before serving'],
  },
  // At first the log was read before the thread had stopped; since 3.5.10 and 3.6.3 the thread was not stopped at all.
  'ZOOKEEPER-4712': {
    title: 'the log writer outlives its role',
    sentence:
      'A follower that loses its leader does not wait for the thread that writes its log, so transactions reach the log after the follower has reported its last zxid in its vote and to the next leader.',
    history: { introduced: ['3.4.12', '3.5.4'], fixed: ['3.9.3'] },
    ids: [4541],
    release: '3.8.5',
    fix: { order: 11, rules: ['databaseAtEnd'] },
    breaks: [
      'reported',
      'history consistency',
      'no protocol violation',
      'restart preserves acknowledged state',
    ],
  },
  'ZOOKEEPER-3642': {
    title: 'an interrupted SNAP leaves memory ahead of the disk',
    sentence:
      'A follower receives a snapshot, and loses its leader before storing that snapshot. The follower then continues with data that its disk lacks.',
    history: { introduced: ['3.4.7', '3.5.1'], fixed: ['3.5.10', '3.6.3', '3.7.0'] },
    release: '3.5.9',
    fix: { order: 5, rules: ['halfSnapshotKept'] },
    breaks: [
      'synced',
      'kept',
      'history',
      'history is synced before the ACK of NEWLEADER',
      'restart preserves acknowledged state',
    ],
  },
  'ZOOKEEPER-2355': {
    title: "the leader's zxid is taken before the DIFF ends",
    sentence:
      "A joining follower takes the leader's zxid as its own before the missing transactions have arrived, so it never gets them if the connection fails then.",
    history: { seenIn: '3.4.3', fixed: ['3.4.11', '3.5.4', '3.6.0'] },
    release: '3.4.9',
    fix: { order: 1, rules: ['zxidSetAtDiff'] },
    breaks: ['history', 'history is synced before the ACK of NEWLEADER', 'contiguity'],
  },
  'ZOOKEEPER-962': {
    title: 'transactions in flight are not sent to a joining learner',
    sentence:
      'A leader does not send a joining follower the transactions that are being committed at that moment.',
    history: { seenIn: '3.3.0', fixed: ['3.3.3', '3.4.0'] },
    breaks: ['synchronisation', 'no protocol violation', 'history consistency'],
  },
  'ZOOKEEPER-1154': {
    title: "DIFF although the learner's history differs",
    sentence:
      "A leader does not check that a joining follower's last transaction is in its own history, so the follower keeps a transaction that was never committed.",
    history: { seenIn: '3.3.3', fixed: ['3.3.4', '3.4.0'] },
    breaks: ['synchronisation', 'history consistency', 'agreement', 'total order', 'prefix consistency'],
  },
  'ZOOKEEPER-1156': {
    title: 'TRUNC removes one transaction too many',
    sentence: 'A follower that must truncate its log removes one transaction too many.',
    history: { seenIn: '3.2.1', fixed: ['3.3.4', '3.4.0'] },
    breaks: ['kept', 'truncation durability'],
  },
  'ack-outlives-log': {
    title: 'an ACK counts after its transaction was truncated',
    sentence:
      'A leader still counts an acknowledgement after the follower has truncated that transaction from its log, so it can commit without a quorum.',
    isOpen: true,
    breaks: ['kept', 'nothing answered is lost', 'leader completeness', 'committed is on a quorum of disks'],
  },
  'ZOOKEEPER-4882': {
    title: 'memory ahead of a log that cannot be written',
    sentence:
      'After an error, such as a log that cannot be written, a server keeps the transactions in memory, and votes with them, although its disk lacks them.',
    isOpen: true,
    breaks: [
      'synced',
      'kept',
      'history',
      'history is synced before the ACK of NEWLEADER',
      'restart preserves acknowledged state',
    ],
  },
  'deleted-log-stays-open': {
    title: 'writes go to a deleted log',
    sentence:
      'A server that could not write the header of a new log file deletes that file, but keeps it open, and acknowledges the transactions that it writes there.',
    isOpen: true,
    history: { introduced: ['3.9.3'] },
    profile: 'disk',
    breaks: [
      'synced',
      'kept',
      'history',
      'proposals are synced before their ACK',
      'history is synced before the ACK of NEWLEADER',
    ],
  },
  'leads-without-epoch': {
    title: 'a leader goes on without its stored epoch',
    sentence:
      'A new leader that could not store its epoch goes on after initLimit as if it had. It may then lead, and refuse its next start.',
    isOpen: true,
    profile: 'disk',
    breaks: ['once', 'promise', 'reported', 'epochs never decrease', 'timeouts are kept'],
  },
  'ZOOKEEPER-5094': {
    title: 'an interrupted TRUNC leaves memory ahead of the log',
    sentence:
      'A follower that has truncated its log and loses its leader before the synchronisation ends keeps transactions in memory that its log lacks.',
    isOpen: true,
    needs: 'trunc-of-committed',
    breaks: [
      'synced',
      'kept',
      'history',
      'history is synced before the ACK of NEWLEADER',
      'restart preserves acknowledged state',
    ],
  },
  'trunc-of-committed': {
    title: 'a committed transaction is truncated and sent again',
    sentence:
      'A leader makes a joining follower truncate a transaction that the leader has committed but not yet applied. The follower lacks that transaction until the leader sends it again.',
    isOpen: true,
    breaks: ['kept', 'truncation durability'],
  },
  'ZOOKEEPER-1549': {
    title: 'a snapshot brings back truncated transactions',
    sentence:
      'A server that has truncated its log still loads a snapshot that is newer than the truncation point. That snapshot brings back transactions that were never committed.',
    ids: [4837, 1558],
    isOpen: true,
    breaks: ['synchronisation', 'history consistency', 'prefix consistency'],
  },
  'trunc-keeps-next': {
    title: 'TRUNC leaves one record',
    sentence:
      'A follower that must truncate its log to a zxid that it has not logged keeps the next transaction, which was never committed.',
    isOpen: true,
    breaks: ['synchronisation', 'history consistency', 'integrity', 'applied is committed'],
  },
  'ZOOKEEPER-1319': {
    title: 'an empty learner counts as up to date',
    sentence:
      'A leader that has not yet proposed anything treats a follower with an empty database as up to date, and sends that follower no data.',
    history: { introduced: ['3.4.0'], fixed: ['3.4.1', '3.5.0'] },
    breaks: [
      'synchronisation',
      'history is synced before the ACK of NEWLEADER',
      'history consistency',
      'total order',
      'local primary order',
    ],
  },
  'ZOOKEEPER-2099': {
    title: 'history with a gap is sent from the log',
    sentence:
      'A leader synchronises a follower from its log on disk, without noticing a gap in that log: the transactions that the leader itself once received as a snapshot.',
    history: { introduced: ['3.5.0'] },
    isOpen: true,
    breaks: ['synchronisation', 'history consistency', 'total order', 'prefix consistency'],
  },
  // Only the form that 3.4 has is fixed: a SNAP to a server that has logged more (ZOOKEEPER-1413).
  'snap-keeps-log': {
    title: 'discarded transactions stay in the log',
    sentence:
      'A follower that is sent a snapshot keeps its own uncommitted transactions in its log, from where they later come back as committed.',
    history: { partlyFixed: ['3.5.0'] },
    ids: [2832, 2846],
    isOpen: true,
    fix: { order: 3, rules: ['diskSync'], from: ['3.4.14'] },
    breaks: ['synchronisation', 'history consistency', 'agreement', 'total order', 'prefix consistency'],
  },
  'ZOOKEEPER-1136': {
    title: 'NEWLEADER overtakes the history',
    sentence:
      'A leader sends NEWLEADER, which asks a follower to confirm the history, before it has sent the whole history.',
    history: { fixed: ['3.4.0'] },
    breaks: ['synced', 'synchronisation', 'no protocol violation'],
  },
  'ZOOKEEPER-1551': {
    title: 'an observer misses commits while it synchronises',
    sentence: 'An observer drops the transactions that are committed while it synchronises with the leader.',
    history: { seenIn: '3.4.3', fixed: ['3.4.6', '3.5.0'] },
    needsRelease: true,
    release: '3.4.5',
    needsObservers: true,
    fix: { order: 14, rules: ['observersMissCommits'] },
    breaks: ['history', 'synchronisation', 'history consistency', 'total order', 'contiguity'],
  },
  'no-trunc': {
    title: 'a learner never truncates its log',
    sentence: 'A learner never truncates its log, so transactions that only it has stay.',
    breaks: ['synchronisation', 'history consistency', 'agreement'],
  },
  'skip-initial-history': {
    title: 'history of earlier epochs is not sent',
    sentence: 'A leader does not send its learners what was proposed before its own epoch.',
    breaks: [
      'synchronisation',
      'history is synced before the ACK of NEWLEADER',
      'agreement',
      'history consistency',
      'total order',
      'prefix consistency',
    ],
  },

  // Broadcast.
  'ack-before-sync': {
    title: 'proposals are acknowledged before they are synced',
    sentence: 'A server acknowledges a proposal when it is appended to the log, before it is durable.',
    breaks: ['synced', 'proposals are synced before their ACK'],
  },
  'own-ack-at-proposal': {
    title: 'a leader counts its own ACK before it has synced',
    sentence: 'A leader counts its own acknowledgement when it proposes, before the proposal is on its disk.',
    breaks: ['synced', 'committed is on a quorum of disks'],
  },
  'commit-out-of-order': {
    title: 'proposals are committed out of order',
    sentence:
      'A leader counts every acknowledgement for its newest proposal, and commits that proposal without waiting for earlier ones.',
    breaks: [
      'synced',
      'history',
      'local primary order',
      'no protocol violation',
      'committed is on a quorum of disks',
      'restart preserves acknowledged state',
    ],
  },
  'observers-count': {
    title: 'acknowledgements of observers count',
    sentence: 'Acknowledgements of observers count like those of voters.',
    needsObservers: true,
    breaks: [
      'quorum',
      'a write reaches every server',
      'committed is on a quorum of disks',
      'a leader counts itself',
      'a request is answered',
      'leadership uniqueness',
    ],
  },
  'no-rollover': {
    title: 'the leader stays when the counter is used up',
    sentence:
      'The leader does not step down at the last counter of its epoch, but continues with the first zxid of the next epoch.',
    history: { seenIn: '3.0.0', fixed: ['3.3.5', '3.4.4', '3.5.0'] },
    ids: [1277],
    breaks: ['zxid', 'integrity', 'restart preserves acknowledged state', 'one transaction per zxid'],
  },
  'epoch-not-in-zxid': {
    title: 'the epoch is missing from new zxids',
    sentence: 'A new leader continues the counter of the previous one, without its own epoch in its zxids.',
    breaks: ['zxid', 'one transaction per zxid', 'integrity', 'primary integrity'],
  },
  'no-step-down': {
    title: 'a leader without a quorum keeps leading',
    sentence: 'A leader that has lost its quorum does not notice, and keeps leading.',
    breaks: ['a write reaches every server', 'a leader is established', 'a request is answered'],
  },
  'ZOOKEEPER-2247': {
    title: 'a leader that cannot write its log keeps leading',
    sentence: 'A leader that can no longer write its log keeps leading.',
    // The log writer of 3.4.7 and 3.4.8 still ends the process (`SyncRequestProcessor.run`), although they have ZOOKEEPER-1907.
    history: { introduced: ['3.5.1'], fixed: ['3.4.9', '3.5.3', '3.6.0'] },
    profile: 'disk',
    breaks: ['a request is answered'],
  },
  'deliver-at-proposal': {
    title: 'transactions are applied before they are committed',
    sentence: 'A follower applies a transaction when it is proposed, not when it is committed.',
    breaks: [
      'commit',
      'history',
      'applied is committed',
      'total order',
      'agreement',
      'no protocol violation',
      'contiguity',
    ],
  },
  'commit-queue-survives': {
    title: 'old commits are applied in the next role',
    sentence: 'Commits that are still waiting when a role ends are applied when the next role begins.',
    breaks: ['commit', 'replay', 'integrity', 'a request is answered'],
  },
  'apply-twice': {
    title: 'transactions of the synchronisation are applied twice',
    sentence:
      'A learner applies the transactions it received during synchronisation again when it begins to serve.',
    breaks: ['replay', 'integrity', 'total order'],
  },
} as const satisfies Record<string, VariantRecord>;
