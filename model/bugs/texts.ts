/** What each variant is called, and what a server does differently with it, for those who read about them: a run needs their names alone. */
import { type VariantName, variantNames } from './variants.ts';
import { reconfigTexts } from './reconfigTexts.ts';

export interface Variant {
  readonly name: VariantName;
  /** A few words for people; the name is what files and commands use. */
  readonly title: string;
  /** What a server does differently. */
  readonly sentence: string;
}

const texts: Readonly<Record<VariantName, readonly [title: string, sentence: string]>> = {
  // Election.
  /*
   * Once two votes beat each other, a server that adopts one sends it to all, and is sent the other: the messages never end, in ZooKeeper as here.
   * Each change of mind is a message to every voter, so the queue of the election's sender, which has no bound, grows and grows. The pace is that
   * of the threads: with a `handOver` of 1 µs eight million events a second (recovery-by-epoch, seed 5), with 20 to 200 µs three hundred thousand.
   */
  'ZOOKEEPER-1419': [
    'votes can beat each other in a circle',
    'The higher server id wins between two votes with the same zxid, whatever their epochs, so the order of votes has a cycle (3.4.0–3.4.3).',
  ],
  'ZOOKEEPER-975': [
    'decides once all have voted, even if votes differ',
    'A server that has a vote from each voter decides for its own proposal, even if the votes differ (3.3).',
  ],
  'ZOOKEEPER-1514': [
    'votes of an earlier round make a leader',
    'A server that others name as leader does not compare the round, so votes of an earlier election make it lead (3.4.0–3.4.3).',
  ],
  'ZOOKEEPER-480': [
    'an elected server waits for its own word',
    'A server that a quorum already follows waits for a vote in which the leader says that it leads, although it is that leader (3.2.0).',
  ],
  'half-is-a-quorum': [
    'half of the voters count as a quorum',
    'Half of the voters, rounded down, count as a quorum.',
  ],
  'decide-without-quorum': [
    'one vote is enough to decide',
    'A server decides as soon as one server votes for its candidate, even if that is only itself.',
  ],
  'count-any-round': [
    'votes of earlier rounds are counted',
    'Votes of earlier rounds are counted like those of the current round.',
  ],
  'never-change-vote': [
    'a server never changes its vote',
    'A server keeps voting for itself, whatever votes it receives.',
  ],
  'ignore-higher-rounds': [
    'higher rounds are ignored',
    'A server ignores a vote of a higher round instead of joining that round.',
  ],
  'no-finalize-wait': [
    'no wait for a better vote',
    'A server decides on the first quorum, without the 200 ms wait for a better vote.',
  ],
  'ignore-decided-servers': [
    'votes of servers that follow or lead are ignored',
    'A server that looks for a leader ignores the servers that already follow or lead.',
  ],
  'keep-every-connection': [
    'duplicate election connections are kept',
    'Two servers that connect to each other at the same time keep both connections, instead of the one that the higher id opened.',
  ],
  // Epochs and discovery.
  'ZOOKEEPER-335': [
    'accepted epochs are not remembered',
    'A new epoch is one higher than that of the last transaction, and servers do not remember which epoch they accepted (until 3.3).',
  ],
  'ZOOKEEPER-1343': [
    'two leaders can propose the same epoch',
    'A learner that has already accepted the epoch about to be proposed does not raise it (3.4.0–3.4.2).',
  ],
  'ZOOKEEPER-1192': [
    'leads although its epoch was not accepted',
    'A leader whose wait for a quorum to accept its epoch timed out carries on anyway (before 3.4.0).',
  ],
  'ZOOKEEPER-2959': [
    "observers count towards the epoch's quorum",
    'Observers count towards the quorums that choose and accept a new epoch (until 3.4.12).',
  ],
  'ZOOKEEPER-1144': [
    "the leader's own ACK does not start it",
    'A leader does not begin to serve if its own acknowledgement of NEWLEADER is the one that completes the quorum (before 3.4.0).',
  ],
  'ZOOKEEPER-1270': [
    'the epoch is chosen without the leader',
    'A quorum of learners that connect early chooses the new epoch before the leader has added the one that it accepted (before 3.4.0).',
  ],
  'ZOOKEEPER-596': [
    'a torn record counts as logged',
    'A server whose log ends with a torn record votes and registers with the zxid of that record, which it cannot load (before 3.3.0).',
  ],
  'forget-accepted-epoch': [
    'the accepted epoch is not written to disk',
    'A server does not write the epoch it accepted to disk.',
  ],
  'forget-current-epoch': [
    'the current epoch is not written to disk',
    'A server does not write the epoch of the leader it accepted to disk.',
  ],
  'epoch-is-round': [
    'the election round is used as the epoch',
    'A leader uses the round of its election as its epoch, and learners accept any epoch.',
  ],
  'bump-zxid-before-quorum': [
    'the zxid gets the new epoch too early',
    'A leader puts the new epoch into its last zxid before a quorum has accepted it (ZOOKEEPER-790).',
  ],
  'vote-ignores-zxid': [
    'votes ignore the length of the history',
    'Votes and leaders compare only the epoch of a history, not its last zxid.',
  ],
  'vote-by-id': ['the highest id always wins', 'Votes compare server ids before epochs and zxids.'],

  // Synchronisation.
  'ZOOKEEPER-2845': [
    'memory and log differ after an election',
    'A server that looks for a leader again keeps its memory as it is, even if its log has more (3.4.10, 3.4.11, 3.5.3).',
  ],
  'ZOOKEEPER-3911': [
    'NEWLEADER is acknowledged before the history is logged',
    'A learner acknowledges NEWLEADER while the history is only in memory, and logs it after UPTODATE (3.5.3–3.5.9).',
  ],
  'ZOOKEEPER-4643': [
    'the epoch is stored before its history',
    'At NEWLEADER, a learner stores the epoch before the history that belongs to it (until 3.8.4).',
  ],
  'ZOOKEEPER-4646': [
    'NEWLEADER is acknowledged while the history is being logged',
    'A learner acknowledges NEWLEADER while the history is still on its way to the log (until 3.8.4).',
  ],
  'ZOOKEEPER-1282': [
    'the epoch is stored only at UPTODATE',
    'A learner stores the epoch at UPTODATE, after it has acknowledged NEWLEADER (before 3.4.0).',
  ],
  'log-writer-first': [
    'a transaction is acknowledged before NEWLEADER',
    "Where a release leaves the order to chance, a learner's log writer acknowledges a transaction before the learner acknowledges NEWLEADER (ZOOKEEPER-4685; 3.5.10–3.9.1).",
  ],
  'ZOOKEEPER-4394': [
    'a COMMIT before UPTODATE finds nothing to commit',
    'At NEWLEADER, a learner logs all proposals and forgets them, so a COMMIT before UPTODATE finds nothing to commit (until 3.8.5).',
  ],
  'ZOOKEEPER-3023': [
    'a follower serves before it has applied its history',
    'A follower logs a DIFF at NEWLEADER, and leaves it to another thread to apply it after UPTODATE (until 3.8.5).',
  ],
  'ZOOKEEPER-4712': [
    'the log writer outlives its role',
    "The thread that writes the log keeps running after the learner's role ends, and logs more after the vote (until 3.8.5).",
  ],
  'ZOOKEEPER-3642': [
    'an interrupted SNAP leaves memory ahead of the disk',
    'A learner that loses its leader in the middle of a SNAP keeps in memory what its disk does not have (3.5.3–3.5.9).',
  ],
  'ZOOKEEPER-2355': [
    "the leader's zxid is taken before the DIFF ends",
    "A learner uses the leader's zxid as its own as soon as a DIFF begins (until 3.4.10).",
  ],
  'ZOOKEEPER-962': [
    'transactions in flight are not sent to a joining learner',
    'A leader does not send a joining learner the transactions that are being committed at that moment (until 3.3.2).',
  ],
  'ZOOKEEPER-1154': [
    "DIFF although the learner's history differs",
    'A learner whose last zxid is within the range of the committed log gets a DIFF, even if its last transaction is not in that log (until 3.3.3).',
  ],
  'ZOOKEEPER-1156': [
    'TRUNC removes one transaction too many',
    'TRUNC removes one transaction more than it should (until 3.3.3).',
  ],
  'ack-outlives-log': [
    'an ACK counts after its transaction was truncated',
    'An acknowledgement still counts after the learner has removed the transaction from its log (all releases so far).',
  ],
  'ZOOKEEPER-4882': [
    'memory ahead of a log that cannot be written',
    'A server that cannot write its log keeps the transactions in memory, and votes with them, although its disk lacks them (all releases so far).',
  ],
  'ZOOKEEPER-4541': [
    'memory ahead of a log that cannot be written',
    'The same as ZOOKEEPER-4882, under its former name here.',
  ],
  'ZOOKEEPER-5094': [
    'an interrupted TRUNC leaves memory ahead of the log',
    'A learner that loses its leader between TRUNC and NEWLEADER keeps in memory what its log no longer has (all releases so far).',
  ],
  'trunc-of-committed': [
    'a committed transaction is truncated and sent again',
    'A leader makes a learner remove a transaction that is committed but not yet applied, and sends it again (all releases so far).',
  ],
  'ZOOKEEPER-1549': [
    'a snapshot brings back truncated transactions',
    'After TRUNC, a server still loads a snapshot newer than the cut, which brings back what was never committed (all releases so far).',
  ],
  'trunc-keeps-next': [
    'TRUNC leaves one record',
    'TRUNC to a zxid that is not in the log, because it only marks the start of an epoch, leaves the record after it (all releases so far).',
  ],
  'ZOOKEEPER-1319': [
    'an empty learner counts as up to date',
    'An empty learner counts as up to date as long as the leader has proposed nothing (3.4.0).',
  ],
  'ZOOKEEPER-2099': [
    'history with a gap is sent from the log',
    'A leader sends what its log on disk has, without checking for the gap that a SNAP left (all releases since 3.5.0).',
  ],
  'snap-keeps-log': [
    'discarded transactions stay in the log',
    'Transactions that a SNAP discarded from memory stay in the log, and are later sent from there as committed (all releases so far).',
  ],
  'ZOOKEEPER-1136': [
    'NEWLEADER overtakes the history',
    'NEWLEADER is sent before the history that is queued ahead of it (before 3.4.0).',
  ],
  'ZOOKEEPER-1551': [
    'an observer misses commits while it synchronises',
    'An observer drops what is committed while it synchronises (until 3.4.5).',
  ],
  'no-trunc': [
    'a learner never truncates its log',
    'A learner never truncates its log, so transactions that only it has stay.',
  ],
  'skip-initial-history': [
    'history of earlier epochs is not sent',
    'A leader does not send its learners what was proposed before its own epoch.',
  ],

  // Broadcast.
  'ack-before-sync': [
    'proposals are acknowledged before they are synced',
    'A server acknowledges a proposal when it is appended to the log, before it is durable.',
  ],
  'own-ack-at-proposal': [
    'a leader counts its own ACK before it has synced',
    'A leader counts its own acknowledgement when it proposes, before the proposal is on its disk.',
  ],
  'commit-out-of-order': [
    'proposals are committed out of order',
    'An acknowledgement counts for the newest proposal, and a proposal does not wait for earlier ones.',
  ],
  'observers-count': [
    'acknowledgements of observers count',
    'Acknowledgements of observers count like those of voters.',
  ],
  'no-rollover': [
    'the leader stays when the counter is used up',
    'The leader does not step down at the last counter of its epoch, but continues with the first zxid of the next epoch.',
  ],
  'epoch-not-in-zxid': [
    'the epoch is missing from new zxids',
    'A new leader continues the counter of the previous one, without its own epoch in its zxids.',
  ],
  'no-step-down': [
    'a leader without a quorum keeps leading',
    'A leader that has lost its quorum does not notice, and keeps leading.',
  ],
  'ZOOKEEPER-2247': [
    'a leader that cannot write its log keeps leading',
    'A leader that can no longer write its log keeps leading (3.5.1, 3.5.2).',
  ],
  'deliver-at-proposal': [
    'transactions are applied before they are committed',
    'A follower applies a transaction when it is proposed, not when it is committed.',
  ],
  'commit-queue-survives': [
    'old commits are applied in the next role',
    'Commits that are still waiting when a role ends are applied when the next role begins.',
  ],
  'apply-twice': [
    'transactions of the synchronisation are applied twice',
    'A learner applies the transactions it received during synchronisation again when it begins to serve.',
  ],

  // Sessions and watches.
  'ZOOKEEPER-1208': [
    'a closing session can still create ephemerals',
    'A leader accepts requests of a session whose end it has already proposed, so an ephemeral znode created then is never deleted (3.3.3).',
  ],
  'ZOOKEEPER-1367': [
    'sessions are missed during synchronisation',
    'Sessions whose creation a learner applies while it synchronises do not reach its table of sessions, so as leader it never expires them (until 3.4.2).',
  ],
  'ZOOKEEPER-1412': [
    'answers to reads have no zxid',
    'A server answers a read with zxid −1, so the client does not learn how new the state is that it has seen (until 3.4.3).',
  ],
  'ZOOKEEPER-1496': [
    'an expired session comes back',
    'A leader forgets a session as it expires. If the creation of that session is applied only then, it is open again and can create ephemerals (until 3.4.3).',
  ],
  'ZOOKEEPER-3125': [
    'a replayed delete skips the parent',
    'A delete that is replayed on a snapshot that already lacks the znode leaves the pzxid of its parent as it was (before 3.5.5).',
  ],
  'ZOOKEEPER-3145': [
    'the end of a session does not list its ephemerals',
    'The end of a session deletes the ephemerals that a server has at that moment, so a replay on a snapshot without them skips their parents (before 3.6.0).',
  ],
  'replay-one-more': [
    'the last transaction of a snapshot is replayed',
    'A server that loads a snapshot replays its log from the zxid of that snapshot, instead of the next one (ZOOKEEPER-882).',
  ],
  'learners-expire': [
    'learners expire sessions',
    'A learner ends each session that it has not heard from itself, even if the client uses another server.',
  ],
  'local-sync': [
    'sync does not ask the leader',
    'A learner answers a sync like a read, without asking its leader.',
  ],
  'clock-of-each-server': [
    'each server uses its own clock for znode times',
    "Each server writes the time of its own clock into a znode, instead of the leader's.",
  ],
  'expiry-outlives-role': [
    'a former leader keeps expiring sessions',
    'A leader that has stepped down keeps expiring sessions.',
  ],
  'sessions-not-taken-over': [
    'a new leader does not expire old sessions',
    'A new leader does not track the sessions in its tree until it hears from a client.',
  ],
  'timeouts-not-restarted': [
    'a new leader expires sessions early',
    'A new leader counts the silence of each session from its own start, not from when it began to lead.',
  ],
  'ignore-zxid-seen': [
    'clients that have seen more are accepted',
    'A server accepts a client that has seen a newer state than its own.',
  ],
  'answer-before-event': [
    'replies overtake watch events',
    'A server answers a write before it sends the events that the write causes.',
  ],
  'watch-gap': [
    'a watch misses what changed before it was set again',
    'A server that sets the watches of a returning client does not report what has changed since that client read.',
  ],
  'version-of-applied-znode': [
    'setData ignores pending versions',
    'A leader compares the version of a setData with the applied znode and not with pending changes, so two writes that expect the same version both succeed.',
  ],
  'first-touch-only': [
    'a ping renews only one session',
    'A leader renews only the first of the sessions that a learner reports, so the sessions of live clients expire.',
  ],
  'ephemerals-not-indexed': [
    'a loaded snapshot has no index of ephemerals',
    'A server that loads a fuzzy snapshot does not index its ephemeral znodes, so as leader it does not delete them with their session.',
  ],
  'watch-fires-again': [
    'a one-time watch stays after its event',
    'A server keeps a one-time watch that has fired, and reports later changes too.',
  ],
  'moved-session-writes': [
    'a leader accepts writes from the former server of a session',
    'A leader accepts a write that a server forwards after its client has moved, so it can take effect after a later write.',
  ],
  'ended-session-resumes': [
    'a client can resume a session that has ended',
    'A leader tells a returning client that its session is open, although it has expired.',
  ],
  'child-lost-in-replay': [
    'a restart can lose a child of its parent',
    'A server that starts from a snapshot written during transactions can have a znode that is missing among the children of its parent (3.8.5, 3.9.4 and later).',
  ],
  ...reconfigTexts,
};

export const variants: readonly Variant[] = variantNames.map((name) => {
  const [title, sentence] = texts[name];
  return { name, title, sentence };
});
