/** Broadcast: proposals, acknowledgements, commits, and packets that the protocol does not allow. English. */
import { count } from '../format.ts';
import { asQuorum, have, names, txnText } from './phrases.ts';
import type { Counted, Seen, Txn } from './words.ts';
import { zxid, zxidsText, remark, type Remarked } from './words.ts';

const unreadable = {
  logEmpty: 'the newest file of its log is empty',
  logCorrupt: 'a record in its log is damaged',
  noValidSnapshot: 'all its snapshots are damaged',
  parentMissing: 'its log creates a znode whose parent is missing',
};

function protocolViolation({ server, what, peer, zxid: seen, expected }: Seen<'protocolViolation'>): string {
  const it = zxid(seen);
  const next = expected === null ? 'another zxid' : zxid(expected);
  return {
    proposalGap: `${server} expects proposal ${next} from ${peer} but receives ${it}`,
    commitMismatch: `${server} receives COMMIT ${it} from ${peer}, but ${next} is the next to commit`,
    commitWithoutProposal: `${server} receives COMMIT ${it} from ${peer}, but has no such proposal`,
    ackUnknown: `${server} receives an ACK of ${it} from ${peer}, which is not among its open proposals`,
    newLeaderAckOfOtherEpoch: `${server} expects ${peer}'s ACK of NEWLEADER${expected === null ? '' : ` ${next}`} but reads an ACK of ${it}: ${peer} is not counted`,
    committedLogGap: `${server} cannot apply ${it}: its committed log lacks the transactions before it`,
    truncToUnknown: `${server} receives TRUNC ${it} from ${peer}, but its log does not have ${it}`,
    unexpectedPacket: `${server} receives an unexpected packet from ${peer}`,
  }[what];
}

export interface Proposed {
  readonly server: number;
  readonly zxid: number;
  readonly txn: Txn;
  readonly sessions: readonly number[];
}

function proposal({ zxid: it, txn, sessions }: Proposed): string {
  const were = sessions.length === 1 ? 'opened or closed a session' : 'opened or closed sessions';
  const before = sessions.length === 0 ? '' : ` (${zxidsText(sessions, 'en')} ${were})`;
  return `${zxid(it)}: ${txnText(txn)}${before}`;
}

const UNSYNCED = 'in the log, not synced (forceSync=no)';

export const broadcastInEnglish = {
  'line.proposed': (p: Proposed) => `${p.server} proposes ${proposal(p)}`,
  'line.numbered': (p: Proposed) => `${p.server} assigns zxid ${proposal(p)}`,
  'line.appended': (p: { server: number; zxid: number; txn: Txn }) =>
    `${p.server} appends ${zxid(p.zxid)} to its log: ${txnText(p.txn)}`,
  'line.logSynced': (p: Seen<'logSynced'> & Remarked<'logSynced'>) =>
    `${p.server} has ${remark(p, 'onDisk', 'synced its log to disk', 'flushed its log')} up to ${zxid(p.zxid)}${p.count === 1 ? '' : ` (${count(p.count, 'record')} at once)`}`,
  'line.ackSent': (p: Seen<'ackSent'> & Remarked<'ackSent'>) => {
    const where = remark(p, 'onDisk', 'on disk', remark(p, 'notSynced', UNSYNCED));
    return where === ''
      ? `${p.server} acknowledges ${zxid(p.zxid)} to ${p.leader}`
      : `${p.server} acknowledges to ${p.leader} that it has ${zxid(p.zxid)} ${where}`;
  },
  'line.ackCounted': (p: { server: number; learner: number; zxid: number } & Counted) =>
    `${p.server} counts ${p.learner === p.server ? 'its own' : `${p.learner}'s`} ACK of ${zxid(p.zxid)}: so far ${names(p.voters)} ${asQuorum(p)}`,
  'line.committed': (p: { server: number; zxid: number } & Counted & Remarked<'committed'>) => {
    const where = remark(p, 'onDisk', 'on disk', remark(p, 'notSynced', UNSYNCED));
    const voters = `${names(p.voters)} ${asQuorum(p)}`;
    return `${p.server} commits ${zxid(p.zxid)}: ${where === '' ? `it counts ${voters}${remark(p, 'onNoOtherDisk', ', but fewer disks have it')}` : `${voters} ${have(p.voters)} it ${where}`}`;
  },
  'line.committedMany': (p: { server: number; epoch: number; total: number; zxid: number }) =>
    `${p.server} has committed ${count(p.total, 'transaction')} of epoch ${p.epoch} so far, up to ${zxid(p.zxid)}`,
  'line.applied': (p: { server: number; zxid: number; txn: Txn }) =>
    `${p.server} applies ${zxid(p.zxid)}: ${txnText(p.txn)}`,
  'line.fastForwarded': (p: Seen<'fastForwarded'>) => {
    const what = p.count === 1 ? zxid(p.to) : `${count(p.count, 'transaction')}, up to ${zxid(p.to)},`;
    return `${p.server} applies ${what} from its log, committed or not, as its role ends`;
  },
  'line.logWriterDied': (p: Seen<'logWriterDied'>) =>
    `${p.server}'s log writer dies as it acknowledges ${zxid(p.zxid)} on a closed connection, with more proposals in its queue`,
  'line.logUnreadable': (p: Seen<'logUnreadable'>) =>
    `${p.server} reads its data from disk again, but ${unreadable[p.reason ?? 'logEmpty']}, so it cannot begin an election`,
  'line.protocolViolation': (p: Seen<'protocolViolation'>) => protocolViolation(p),
};
