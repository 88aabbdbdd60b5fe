/**
 * The properties: what must always be true, what must come true in the end, and what happens only sometimes. The checks
 * are in the files beside this one; `npm run properties` derives `all.ts` and `titles.ts` from them and from this table.
 *
 * A name stands in stories, capsules and links, so it never changes. People read the title, and may write it in stories.
 */
import type { Mood } from '../../sim/index.ts';
import { ofReconfiguration } from './catalogueOfReconfiguration.ts';

export interface PropertyText {
  readonly mood: Mood;
  /** Without one, the name is the title. */
  readonly title?: string;
  readonly sentence: string;
}

const texts = {
  // The Zab paper
  'leadership uniqueness': {
    mood: 'always',
    sentence: 'Only one server is ever established as leader of an epoch.',
  },
  integrity: {
    mood: 'always',
    sentence:
      'A server applies a transaction once, and only if the leader of its epoch proposed it or it was on a disk before the run.',
  },
  agreement: {
    mood: 'always',
    sentence: 'Of any two servers that serve, one has applied everything that the other has applied.',
  },
  'total order': {
    mood: 'always',
    sentence: 'All servers apply transactions in the same order.',
  },
  'prefix consistency': {
    mood: 'always',
    sentence: 'Of any two servers that serve, one has applied a prefix of what the other has applied.',
  },
  'local primary order': {
    mood: 'always',
    sentence:
      'A server applies the proposals of a leader in the order in which they were made, without gaps.',
  },
  'global primary order': {
    mood: 'always',
    sentence: 'A server applies the proposals of an older epoch before those of a newer one.',
  },
  'primary integrity': {
    mood: 'always',
    sentence:
      'Before its first proposal, a leader has applied every transaction of older epochs that any server ever applies.',
  },

  // Recovery
  'nothing answered is lost': {
    mood: 'always',
    sentence: 'Every write that a client got an answer to is in the history of each later leader.',
  },
  'leader completeness': {
    mood: 'always',
    sentence: 'An established leader has every transaction that leaders of older epochs committed.',
  },
  'truncation durability': {
    mood: 'always',
    sentence:
      'TRUNC and SNAP never remove a transaction that the learner has applied, or that was committed with its acknowledgement.',
  },
  'history consistency': {
    mood: 'always',
    sentence:
      'Of any two servers that have accepted the leader of an epoch, one has logged a prefix of the other.',
  },
  'one payload a zxid': {
    mood: 'always',
    title: 'one transaction per zxid',
    sentence: 'No two different transactions are proposed with the same zxid.',
  },
  'log matching': {
    mood: 'always',
    sentence: 'If two logs both have a zxid, they have the same transaction there.',
  },
  contiguity: {
    mood: 'always',
    sentence:
      'A server applies transactions without gaps: each is the next of its epoch, or the first of a newer one.',
  },
  'restart equals memory': {
    mood: 'always',
    title: 'restart preserves acknowledged state',
    sentence:
      'After a restart, a server would find a prefix of the committed transactions, then its own log, and everything that it has acknowledged.',
  },
  'epochs never decrease': {
    mood: 'always',
    sentence: 'The accepted epoch and the current epoch of a server never decrease, even after a crash.',
  },
  'new epoch is later': {
    mood: 'always',
    title: 'a new epoch is higher',
    sentence:
      'A leader proposes an epoch above every epoch that it, or a server that had connected to it, has accepted.',
  },
  'acknowledged is synced': {
    mood: 'always',
    title: 'proposals are synced before their ACK',
    sentence: 'A server acknowledges a proposal only after it is synced to its disk.',
  },
  'committed is on a quorum of disks': {
    mood: 'always',
    sentence: 'When a leader commits a proposal, the disks of a quorum have it, synced.',
  },
  'history before NEWLEADER': {
    mood: 'always',
    title: 'history is synced before the ACK of NEWLEADER',
    sentence:
      "A follower acknowledges NEWLEADER only after the epoch and the leader's whole history are synced to its disk.",
  },
  'history is applied before serving': {
    mood: 'always',
    sentence: 'A follower begins to serve only after it has applied the history that it has logged.',
  },
  'no bad state': {
    mood: 'always',
    title: 'no protocol violation',
    sentence: 'No server receives a message that is impossible if all servers follow the protocol.',
  },

  // Election
  'one backed leader': {
    mood: 'always',
    title: 'one elected leader per round',
    sentence: 'No two servers lead in the same round, each with the votes of a quorum.',
  },
  'honest tally': {
    mood: 'always',
    title: 'counted votes were cast',
    sentence:
      'Each vote that decides an election was really cast by its voter; a voter that was looking too cast it in the same round.',
  },
  'quorum behind a decision': {
    mood: 'always',
    sentence: 'A server becomes leader only with the votes of a quorum, cast in its own round.',
  },
  'order of votes': {
    mood: 'always',
    title: 'vote order is consistent',
    sentence: 'No vote is both better and worse than another.',
  },
  'a leader counts itself': {
    mood: 'always',
    sentence:
      'A server leads once it sees that a quorum follows it in its round, takes part in choosing its epoch, and serves once a quorum, itself included, has acknowledged NEWLEADER.',
  },

  // Znodes, sessions and watches
  'equal trees': {
    mood: 'always',
    sentence: 'Two servers that have applied the same transactions hold the same znodes and sessions.',
  },
  'no ephemeral outlives its session': {
    mood: 'always',
    sentence: 'Once a server has applied the end of a session, it has no ephemeral znode of that session.',
  },
  'a live session does not expire': {
    mood: 'always',
    sentence:
      'A session does not expire while its client is connected and pings, and its server reaches the leader.',
  },
  'a session resumes if it is open': {
    mood: 'always',
    sentence:
      'A client that connects again keeps its session if that is open, and learns that it has expired if it has ended.',
  },
  'only a leader expires sessions': {
    mood: 'always',
    sentence: 'Only a leader that serves ends the session of a silent client.',
  },
  'a new leader restarts each session timeout': {
    mood: 'always',
    sentence: 'When a leader begins to serve, the whole timeout of each session in its tree begins to run.',
  },
  'no client sees an older state': {
    mood: 'always',
    sentence:
      'In one session, no answer comes from an older state than the answer before it, whatever the server.',
  },
  'an event comes before the data': {
    mood: 'always',
    sentence: 'A client gets the event of a watch before any answer that can show the change.',
  },
  'answers are current': {
    mood: 'always',
    sentence:
      'The zxid of an answer covers the znode that it shows; that of a sync covers what the leader of its epoch had committed when the client asked.',
  },
  'replies match the reference': {
    mood: 'always',
    sentence:
      'Each reply is that of one server that executes the committed requests in their order, up to the zxid of the reply.',
  },
  'events match the reference': {
    mood: 'always',
    sentence:
      'A client gets exactly the events that its watches and the committed requests call for, in order, and before any reply from a later state.',
  },
  'writes keep their client order': {
    mood: 'always',
    sentence:
      'The writes of a session take effect in the order in which its client sent them, even across connections.',
  },

  ...ofReconfiguration,

  // Liveness
  'a leader is established': {
    mood: 'eventually',
    sentence:
      'Once faults have ended, a quorum of connected servers establishes a leader in time, and keeps one.',
  },
  'a write is answered': {
    mood: 'eventually',
    sentence:
      'Once faults have ended, each write is committed and answered in time, unless the server refuses it or disconnects the client. A client that keeps trying gets a reply.',
  },
  'a write reaches everybody': {
    mood: 'eventually',
    title: 'a write reaches every server',
    sentence:
      'Once faults have ended, each server applies every committed transaction in time, unless it has accepted a later epoch than its leader has.',
  },
  'a watch fires': {
    mood: 'eventually',
    sentence:
      'Once faults have ended, a connected client is notified in time when a znode that it watches has changed.',
  },
  'a silent session expires': {
    mood: 'eventually',
    sentence: 'Once faults have ended, the end of a session whose client is silent is committed in time.',
  },

  // Situations in an election
  'vote changed': { mood: 'sometimes', sentence: 'A server changes its vote for a better one.' },
  'round adopted': {
    mood: 'sometimes',
    sentence: 'A server learns of a higher round and starts again in that round.',
  },
  'finalize wait renewed': {
    mood: 'sometimes',
    title: 'last wait restarted',
    sentence: 'A message that changes nothing makes a server wait again before it decides.',
  },
  'finalize wait broken': {
    mood: 'sometimes',
    title: 'last wait interrupted',
    sentence: 'A better vote arrives just before a server decides.',
  },
  'joined a running ensemble': {
    mood: 'sometimes',
    sentence: 'A server finds an active leader and joins it, whatever its own vote was.',
  },
  'challenge lost': {
    mood: 'sometimes',
    title: 'connection left to the higher id',
    sentence:
      'A server drops a connection that it opened, because the server with the higher id connects instead.',
  },
  'elected in vain': {
    mood: 'sometimes',
    title: 'elected but not established',
    sentence: 'A server is elected, and gives up before it is established as leader.',
  },
  'stepped down': {
    mood: 'sometimes',
    sentence: 'An established leader has lost its quorum and steps down.',
  },
  'counter rolled over': {
    mood: 'sometimes',
    title: 'zxid counter used up',
    sentence: 'A leader has used every zxid of its epoch and steps down, so that a new epoch begins.',
  },
  'two are LEADING': {
    mood: 'sometimes',
    title: 'two servers are LEADING',
    sentence: 'A server becomes LEADING while another still is.',
  },
  'two are established': {
    mood: 'sometimes',
    title: 'two leaders are established',
    sentence:
      'A leader is established while the leader of an older epoch does not know yet that it was replaced.',
  },

  // Situations in synchronisation, broadcast and recovery
  'epoch refused': {
    mood: 'sometimes',
    sentence: 'A server has accepted a newer epoch than the leader that it connects to.',
  },
  'learner ahead': {
    mood: 'sometimes',
    title: 'server ahead of its leader',
    sentence: 'A leader drops a server whose history is newer than its own.',
  },
  'synchronised by DIFF': { mood: 'sometimes', sentence: 'A learner gets the transactions that it lacks.' },
  'synchronised from disk': {
    mood: 'sometimes',
    sentence: "A learner gets transactions that only the leader's log on disk still has.",
  },
  'synchronised by SNAP': { mood: 'sometimes', sentence: 'A learner gets the whole database.' },
  'history truncated': {
    mood: 'sometimes',
    sentence: 'A learner removes uncommitted transactions from its log.',
  },
  'joined under load': {
    mood: 'sometimes',
    sentence: 'A learner joins during writes, and gets the open proposals before NEWLEADER.',
  },
  'observer up to date': { mood: 'sometimes', sentence: 'An observer is synchronised and serves clients.' },
  'ACK of NEWLEADER mistaken': {
    mood: 'sometimes',
    title: 'late NEWLEADER ACK not counted',
    sentence:
      'A leader takes the ACK of a proposal for the ACK of NEWLEADER, and does not count it (ZOOKEEPER-4685).',
  },
  'logged transactions applied': {
    mood: 'sometimes',
    sentence: 'At the end of a role, a server applies everything in its log, committed or not.',
  },
  'delivered before synced': {
    mood: 'sometimes',
    title: 'applied before synced',
    sentence: 'A server applies a transaction that is on the disks of others but not yet on its own.',
  },
  'snapshot by count': {
    mood: 'sometimes',
    title: 'snapshot after snapCount transactions',
    sentence: 'A server has logged enough transactions to take a snapshot and start a new log file.',
  },
  'slow follower dropped': {
    mood: 'sometimes',
    sentence: 'A leader drops a follower that answers pings but acknowledges a proposal too late.',
  },
  'a proposal survives its leader': {
    mood: 'sometimes',
    sentence: 'A transaction that an old leader proposed but did not commit is committed by a new leader.',
  },
  'a proposal is lost': {
    mood: 'sometimes',
    sentence:
      'A transaction that an old leader proposed but did not commit is removed from the log or the memory of a server.',
  },
} as const satisfies Readonly<Record<string, PropertyText>>;

export type PropertyName = keyof typeof texts;

/** In the order in which they are shown. */
export const propertyCatalogue: Readonly<Record<string, PropertyText>> = texts;
