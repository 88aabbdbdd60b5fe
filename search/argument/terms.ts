/** The decisions of leaders that need a quorum: to begin an epoch, and to commit. */
import { epochOf, type LogRecord } from '../../model/index.ts';
import { isSameRecord } from '../../model/properties/chain.ts';
import { isQuorum } from '../../model/properties/reference/quorums.ts';
import type { ProcessId, TraceRow } from '../../sim/index.ts';
import type { Past, Row, Voters } from './past.ts';
import { inFiles, inTree } from './places.ts';

export interface Decision {
  readonly server: ProcessId;
  readonly row: Omit<TraceRow, 'data'>;
  /** The servers that it has counted. They may be too few. */
  readonly counted: readonly ProcessId[];
  /** It has counted these too, although they had sent no ACK. */
  readonly silent?: readonly ProcessId[];
  /** As it knew them when it counted. */
  readonly voters: Voters;
  readonly subject: { readonly epoch: number } | { readonly zxid: number };
  /** It has counted the ACKs of NEWLEADER, and so decided about its whole history. */
  readonly isOfHistory?: boolean;
}

/** The time in which a server leads one epoch, or runs standalone. Its decision is to begin. */
export interface Term extends Decision {
  /** 0 if it runs standalone. */
  readonly epoch: number;
  /** Null if it runs standalone. */
  readonly starts: Row<'leaderStarts'> | null;
  /** From this row on it has the history with which it leads. */
  readonly historyRow: number;
}

export interface Commit extends Decision {
  readonly term: Term;
  /** The story has put it on the disks of the servers that are counted. No leader of the run has decided, and `term` has only an epoch. */
  readonly isBeforeRun?: true;
}

/** @returns In the order of their rows. A leader that no quorum has accepted has none. */
export function termsOf(past: Past): readonly Term[] {
  const alone = past.all('diskLoaded').flatMap((row): readonly Term[] => {
    const { node: server, i } = row;
    const voters = past.after(server, i).memory?.voters;
    const term = {
      server,
      row,
      counted: [server],
      epoch: 0,
      subject: { epoch: 0 },
      starts: null,
      historyRow: i,
    };
    return voters?.isStandalone ? [{ ...term, voters }] : [];
  });
  const led = past.all('leaderStarts').flatMap((starts) => termFrom(past, starts) ?? []);
  return [...alone, ...led].toSorted((a, b) => a.row.i - b.row.i);
}

function termFrom(past: Past, starts: Row<'leaderStarts'>): Term | null {
  const { node: server } = starts;
  const isLater = ({ node, i }: Omit<TraceRow, 'data'>): boolean => node === server && i > starts.i;
  const end = past.all('leaderStarts').find(isLater)?.i ?? Number.POSITIVE_INFINITY;
  const isOwn = (row: Omit<TraceRow, 'data'>): boolean => isLater(row) && row.i < end;
  const established = past.all('epochEstablished').find(isOwn);
  // A leader synchronises its learners while it stores its epoch, and may stop before that write ends.
  const row = established ?? past.all('syncDecided').find(isOwn);
  const epoch = established?.data.epoch ?? past.all('epochProposed').find(isOwn)?.data.epoch;
  const voters = row && past.before(server, row.i).memory?.voters;
  if (row === undefined || epoch === undefined || voters === undefined) return null;
  const acks = past.all('ackEpochReceived').filter((one) => isOwn(one) && one.data.counted && one.i < row.i);
  const counted = established?.data.voters ?? [...new Set([server, ...acks.map(({ data }) => data.learner)])];
  const historyRow = (past.all('leaderEstablished').find(isOwn) ?? row).i;
  return { server, row, counted, voters, epoch, subject: { epoch }, starts, historyRow };
}

/** @returns The last term that a server has begun up to this row. */
export const termAt = (terms: readonly Term[], server: ProcessId, row: number): Term | undefined =>
  terms.findLast((term) => term.server === server && (term.starts ?? term.row).i <= row);

/** What a quorum has on its disks as the run begins is committed. So is what a standalone server has written, in epoch 0. */
function commitBeforeRun(past: Past, record: LogRecord): Commit | undefined {
  const [row, start] = [past.rows[0], past.all('diskLoaded')[0]];
  const voters = start && past.after(start.node, start.i).memory?.voters;
  if (row === undefined || voters === undefined) return undefined;
  const counted = voters.active.voters.filter(
    (id) => past.servers.includes(id) && inFiles(past.after(id, -1), record),
  );
  const [server] = counted;
  const epoch = epochOf(record.zxid);
  if (server === undefined || (epoch > 0 && !isQuorum(voters.active, counted))) return undefined;
  const decision = { server, row, counted, voters: { ...voters, pending: null }, subject: record };
  return { ...decision, term: { ...decision, epoch, starts: null, historyRow: row.i }, isBeforeRun: true };
}

/** @returns The first commit of a transaction; undefined if there is none. */
export const commitOf = (past: Past, terms: readonly Term[], record: LogRecord): Commit | undefined =>
  commitBeforeRun(past, record) ?? commitInRun(past, terms, record);

function commitInRun(past: Past, terms: readonly Term[], record: LogRecord): Commit | undefined {
  const isOwn = ({ data }: Row<'committed' | 'applied'>): boolean => isSameRecord(data.record, record);
  const ofHistory = past.all('leaderEstablished').find(({ node, i }) => inTree(past.after(node, i), record));
  const ofStandalone = past
    .all('applied')
    .find((one) => isOwn(one) && past.after(one.node, one.i).memory?.voters.isStandalone === true);
  const [row] = [past.all('committed').find(isOwn), ofHistory, ofStandalone]
    .filter((one) => one !== undefined)
    .toSorted((a, b) => a.i - b.i);
  const term = row && termAt(terms, row.node, row.i);
  const voters = row && past.before(row.node, row.i).memory?.voters;
  if (row === undefined || term === undefined || voters === undefined) return undefined;
  const isOfHistory = row === ofHistory;
  // A proposal that comes before a reconfig needs only the old voters.
  const needsPending = isOfHistory || record.zxid >= (voters.pending?.version ?? 0);
  const claimed = 'voters' in row.data ? row.data.voters : [row.node];
  const hasAcked = (id: ProcessId): boolean =>
    id === row.node ||
    ackBefore(past, id, { server: row.node, row, subject: record, isOfHistory }) !== undefined;
  return {
    server: row.node,
    row,
    counted: claimed.filter(hasAcked),
    silent: claimed.filter((id) => !hasAcked(id)),
    voters: needsPending ? voters : { ...voters, pending: null },
    subject: record,
    term,
    isOfHistory,
  };
}

/** @returns The last ACK of a server that a decision has counted. A leader sends itself none. */
export function ackBefore(
  past: Past,
  server: ProcessId,
  { row, server: leader, subject, isOfHistory }: Omit<Decision, 'counted' | 'voters'>,
) {
  const isOfLeader = ({ data }: Row<'ackSent' | 'newLeaderAckSent'>): boolean => data.leader === leader;
  if (isOfHistory || 'epoch' in subject)
    return server === leader ? undefined : past.last('newLeaderAckSent', server, row.i, isOfLeader);
  const { zxid } = subject;
  return server === leader
    ? past.last('ackCounted', server, row.i, ({ data }) => data.learner === server && data.zxid === zxid)
    : past.last('ackSent', server, row.i, (one) => isOfLeader(one) && one.data.zxid === zxid);
}

export const isReconfig = ({ txn }: LogRecord): boolean =>
  txn.type === 'service' && txn.body.type === 'reconfig';
