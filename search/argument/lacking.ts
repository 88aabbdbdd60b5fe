/** Why one server lacks a committed transaction: it never stored it, it lost it, or it went past it. */
import { epochOf, type LogRecord, type StoredRecord, type ZabMessage } from '../../model/index.ts';
import { isSameRecord } from '../../model/properties/chain.ts';
import type { DiskFault, ProcessId, TraceRow } from '../../sim/index.ts';
import { type Origin, originOf } from './origin.ts';
import type { Frame, Past, Row } from './past.ts';
import { has, inFiles, inLog, inTree, onDisk, recordAt } from './places.ts';
import { oneLeader } from './quorums.ts';
import { type Argument, broken, type Statement, stated } from './step.ts';
import { type Commit, commitOf, type Decision, type Term, termAt } from './terms.ts';

export interface Sought {
  readonly past: Past;
  readonly terms: readonly Term[];
  readonly record: LogRecord;
}

export interface Ack {
  readonly server: ProcessId;
  readonly leader: ProcessId;
  /** Undefined if the server has sent none; `row` is then the one in which the leader has counted it. */
  readonly ack: Row<'ackSent' | 'ackCounted' | 'newLeaderAckSent'> | undefined;
  readonly row: Omit<TraceRow, 'data'>;
}

export const wasOnDisk = ({ past, record }: Sought, server: ProcessId, from: number, to: number): boolean =>
  [past.after(server, from), ...past.until(server, to).filter((frame) => frame.from > from)].some((frame) =>
    onDisk(frame, record),
  );

const reachOf = ({ memory }: Frame): number =>
  Math.max(memory?.zxid ?? 0, memory?.log.last()?.record.zxid ?? 0);

/** A server may lose what it has not synced, and what is not yet committed, if it then asks for it again. */
export function lacking(
  sought: Sought & { readonly commit: Commit },
  server: ProcessId,
  row: number,
): Argument {
  const { past, record, commit } = sought;
  const loss = past.lossOf(server, row, (frame) => has(frame, record))?.frame;
  const next =
    loss && past.until(server, row).find(({ from, memory }) => from >= loss.from && memory !== null);
  const isLost =
    loss !== undefined &&
    loss.from > commit.row.i &&
    (wasOnDisk(sought, server, commit.row.i, loss.from) || reachOf(next ?? loss) >= record.zxid);
  if (!isLost) return passedOver(sought, server, row);
  // A later synchronisation had to make up for the loss, as it does for a server with a new disk.
  const sync = syncBefore(past, server, row);
  const hadToRepair =
    sync !== undefined &&
    sync.i > loss.from &&
    sync.data.peerZxid < record.zxid &&
    inTree(past.after(sync.node, sync.i), record);
  const unrepaired = hadToRepair ? passedOver(sought, server, row) : [];
  return unrepaired.length > 0 ? unrepaired : lost(sought, server, row);
}

export const lastDiskFault = (
  { rows }: Past,
  server: ProcessId,
  row: number,
  kinds: readonly DiskFault['kind'][],
) =>
  rows.findLast(
    ({ i, node, kind, data }) =>
      i < row && node === server && kind === 'diskFault' && kinds.includes((data as DiskFault).kind),
  );

/** Of the process that runs at this row. */
function failedWrite(past: Past, server: ProcessId, row: number): Statement | undefined {
  const failed = past.rows
    .slice(past.last('diskLoaded', server, row)?.i, row)
    .find(
      ({ node, kind, data }) => node === server && kind === 'diskDone' && (data as { failed?: true }).failed,
    );
  const fault = failed && lastDiskFault(past, server, failed.i, ['fail', 'fill']);
  const isFull = (fault?.data as DiskFault | undefined)?.kind === 'fill';
  return fault && stated('diskFailed', { server, row: fault, isFull }, fault);
}

/** @param row - By then the server lacks the transaction. */
export function notOnDisk({ past, record }: Sought, acked: Ack, row: number): Argument {
  const { server } = acked;
  const frame = past.after(server, acked.row.i);
  const state = inFiles(frame, record) ? 'unsynced' : inLog(frame, record) ? 'unread' : 'absent';
  const loss = past.changeOf(server, row, (one) => has(one, record));
  const origin = loss?.was === true && loss.frame.from > acked.row.i ? originOf(past, loss) : undefined;
  return broken(
    'synced',
    acked.ack === undefined ? [acked.leader, server] : [server],
    stated(
      'ackedEarly',
      { ...acked, record, state, isAlone: frame.memory?.voters.isStandalone === true },
      acked,
    ),
    frame.memory?.forceSync === false && stated('noForceSync', { server }),
    failedWrite(past, server, acked.row.i),
    origin && stated('thenLost', { server, record, origin }, origin),
  );
}

/** @param counted - The decision for which a leader has counted the server. */
export function lost(sought: Sought, server: ProcessId, row: number, counted?: Decision): Argument {
  const { past, record } = sought;
  const loss = past.lossOf(server, row, (frame) => has(frame, record));
  const end = originOf(past, loss);
  if (loss === undefined || end === undefined) return [];
  const { frame } = loss;
  const before = past.before(server, frame.from);
  const isSkipped = before.memory && frame.memory && !inTree(before, record) && inLog(frame, record);
  if (isSkipped) return passedOver(sought, server, row);
  const snapshot = past.last('snapshotTaken', server, frame.from);
  const isHidden =
    snapshot !== undefined &&
    snapshot.data.zxid >= record.zxid &&
    !inTree(past.after(server, snapshot.i), record);
  if (isHidden && inLog(frame, record) && end.deed.kind !== 'diskFault')
    return broken(
      'history',
      [server],
      stated('snapshotWithout', { snapshot, record }, snapshot),
      stated('readsAfter', { server, record }),
      stated('thenLost', { server, record, origin: end }, end),
    );
  // A stop only shows what the disk has lost before.
  const ofDisk = onDisk(frame, record)
    ? undefined
    : past.lossOf(server, frame.from, (one) => onDisk(one, record));
  // A power failure can make a truncation durable, and not the writes after it.
  const until =
    ofDisk?.frame === frame && end.deed.kind === 'powerOff' ? frame.from - 1 : (ofDisk ?? loss).frame.from;
  const ofFiles = inFiles(frame, record)
    ? undefined
    : past.lossOf(server, until, (one) => inFiles(one, record));
  const origin = originOf(past, ofFiles) ?? end;
  const isOfSync = ({ deed }: Origin): boolean =>
    deed.kind === 'truncated' || deed.kind === 'databaseReplaced';
  const isEarlier = origin.row.i < end.row.i && !(isOfSync(origin) && isOfSync(end));
  const staleAck = counted && origin.row.i < counted.row.i ? counted : undefined;
  const isUnwritten = !past
    .until(server, frame.from)
    .some((one) => inFiles(one, record) || inLog(one, record));
  const fact = stated('lost', { server, record, origin, isEarlier, isUnwritten, staleAck }, origin, staleAck);
  const atLast = isEarlier && stated('leftMemory', { server, record, origin: end }, end);
  if (origin.deed.kind === 'diskFault') return broken('disk', [server], fact, atLast);
  const sync = isOfSync(origin) ? syncBefore(past, server, origin.row.i) : undefined;
  if (sync !== undefined) {
    const hasIt = inTree(past.after(sync.node, sync.i), record);
    return broken(
      'kept',
      [sync.node, server],
      fact,
      stated('synchronised', { sync, record, hasIt }, sync),
      otherTrunc(past, sync, origin.row.i),
      atLast,
    );
  }
  if (origin.deed.kind !== 'diskLoaded')
    return broken('kept', [server], fact, atLast, ...neverFiled(sought, server, before));
  const { unreadableRecords, unreadableFiles } = before.contents;
  const damage =
    unreadableRecords.length + unreadableFiles.length > 0 &&
    lastDiskFault(past, server, frame.from, ['flip']);
  const loaded = stated('loaded', { server, ...origin.deed, row: origin.row });
  return damage
    ? broken('disk', [server], fact, stated('damaged', { server, row: damage }, damage), loaded)
    : broken(
        'kept',
        [server],
        fact,
        loaded,
        inLog(frame, record) && stated('stillInLog', { server, record }),
      );
}

/** @returns The TRUNC that the leader has sent, if that is not the one that it had chosen. */
function otherTrunc({ rows }: Past, sync: Row<'syncDecided'>, until: number): Statement | undefined {
  const { node: server, data: chosen } = sync;
  const sent = rows
    .slice(sync.i, until)
    .filter(({ kind, node, peer }) => kind === 'send' && node === server && peer === chosen.learner)
    .map(({ data }) => data as ZabMessage)
    .find((message) => message.type === 'trunc');
  return sent && sent.zxid !== chosen.zxid ? stated('sentTrunc', { server, zxid: sent.zxid }) : undefined;
}

/** @param last - The last frame in which the server has the transaction. @returns Why a stop could take it. */
export function neverFiled({ past, record }: Sought, server: ProcessId, last: Frame) {
  const isStored = (frame: Frame): boolean =>
    onDisk(frame, record) || inLog({ ...frame, contents: frame.durable }, record);
  if (past.until(server, last.from).some(isStored)) return [];
  const got = originOf(
    past,
    past.changeOf(server, last.from, (frame) => has(frame, record)),
    record.zxid,
  );
  const isGap = (frame: Frame): boolean =>
    !inLog(frame, record) &&
    ((frame.contents.log.last() as StoredRecord | undefined)?.record.zxid ?? 0) > record.zxid;
  const gap = isGap(last) ? originOf(past, past.changeOf(server, last.from, isGap)) : undefined;
  return [
    got && stated('neverStored', { server, record, origin: got }, got),
    failedWrite(past, server, last.from),
    gap && stated('logWentOn', { server, record, origin: gap }, gap),
  ];
}

/** @returns The last decision of a leader to synchronise this server. */
export const syncBefore = (past: Past, server: ProcessId, row: number): Row<'syncDecided'> | undefined => {
  const received = past.last('syncReceived', server, row);
  return (
    received &&
    past.last('syncDecided', received.data.leader, received.i, ({ data }) => data.learner === server)
  );
};

/** @returns The last packet with the transaction that reached the server between these rows. */
export const receiptOf = ({ past, record }: Sought, server: ProcessId, from: number, to: number) =>
  past.rows.findLast(({ i, node, kind, data }) => {
    if (i < from || i > to || node !== server || kind !== 'deliver') return false;
    const sent = (data as { readonly record?: LogRecord }).record;
    return sent !== undefined && isSameRecord(sent, record);
  });

/** @returns The last DIFF or TRUNC up to `row`, if its leader had the transaction and had not sent it by `until`. */
export function notSent({ past, record }: Sought, server: ProcessId, row: number, until: number) {
  const sync = syncBefore(past, server, row);
  if (sync === undefined || sync.data.mode === 'SNAP' || sync.data.peerZxid >= record.zxid) return undefined;
  const isSent = past.rows.slice(sync.i, until).some(({ kind, node, peer, data }) => {
    const sent = (data as { readonly record?: LogRecord } | null)?.record;
    return kind === 'send' && node === sync.node && peer === server && sent && isSameRecord(sent, record);
  });
  return inTree(past.after(sync.node, sync.i), record) && !isSent ? sync : undefined;
}

/** @returns The step, if the deed is to apply a proposal of the current epoch that no leader has committed. */
function appliedUncommitted({ past, terms }: Sought, { deed, row }: Origin): Argument {
  if (deed.kind !== 'applied') return [];
  const { record } = deed;
  const isOfItsLeader = epochOf(record.zxid) === past.after(row.node, row.i).memory?.currentEpoch;
  const isCommitted = (commitOf(past, terms, record)?.row.t ?? Number.POSITIVE_INFINITY) <= row.t;
  return isOfItsLeader && !isCommitted
    ? broken('commit', [row.node], stated('appliedEarly', { server: row.node, record, row }, row))
    : [];
}

/** The server has come to a higher zxid without the transaction. */
function passedOver(sought: Sought, server: ProcessId, row: number): Argument {
  const { past, record } = sought;
  const { memory } = past.after(server, row);
  const other = memory && recordAt(memory.tree, record.zxid);
  if (other && !isSameRecord(other, record)) return sameZxid(sought, server, other, row);
  const isPast = (frame: Frame) =>
    frame.memory ? reachOf(frame) >= record.zxid && !has(frame, record) : undefined;
  const change = isPast(past.after(server, row)) ? past.changeOf(server, row, isPast) : undefined;
  const origin = originOf(past, change, record.zxid);
  if (change === undefined || origin === undefined) return [];
  const fact = stated('passed', { server, record, origin }, origin);
  const [early] = appliedUncommitted(sought, origin);
  if (early !== undefined) return [{ ...early, origins: [stated('so', { fact: fact.text }, origin)] }];
  if (inLog(change.frame, record))
    return broken('history', [server], fact, stated('stillInLog', { server, record }));
  const sync = syncBefore(past, server, origin.row.i);
  const isInSameLife = (sync?.i ?? 0) > (past.last('diskLoaded', server, origin.row.i)?.i ?? 0);
  if (sync === undefined || !isInSameLife) return broken('history', [server], fact);
  const leader = past.after(sync.node, sync.i);
  const hasIt = inTree(leader, record);
  // The leader has only passed on its own gap.
  const inherited = hasIt ? [] : passedOver(sought, sync.node, sync.i);
  if (inherited.length > 0) return inherited;
  const receipt = receiptOf(sought, server, sync.i, change.frame.to - 1);
  const name = hasIt && sync.data.peerZxid < record.zxid ? 'synchronisation' : 'history';
  if (receipt)
    return broken(name, [server], fact, stated('received', { server, record, row: receipt }, receipt));
  const snapshot = past.rows.slice(sync.i, origin.row.i + 1).findLast(({ node, kind, data }) => {
    const message = data as ZabMessage;
    return (
      node === server && kind === 'deliver' && message.type === 'snap' && recordAt(message.tree, record.zxid)
    );
  });
  if (snapshot)
    return broken(name, [server], fact, stated('snapshotHad', { server, record, row: snapshot }, snapshot));
  const commit = past.last('committed', sync.node, sync.i, ({ data }) => data.zxid === record.zxid);
  const isOnItsWay =
    !hasIt && commit !== undefined && commit.i > (past.last('stateChanged', sync.node, sync.i)?.i ?? 0);
  const got =
    hasIt &&
    !inLog(leader, record) &&
    originOf(
      past,
      past.changeOf(sync.node, sync.i, (frame) => (frame.memory ? inTree(frame, record) : undefined)),
    );
  const ofLog = got && stated('notInLog', { server: sync.node, record, origin: got }, got);
  if (notSent(sought, server, origin.row.i, row) === sync)
    return broken(name, [sync.node, server], stated('leftOut', { sync, record }, sync), ofLog);
  return broken(
    name,
    origin.deed.kind === 'databaseReplaced' ? [server, sync.node] : [sync.node, server],
    fact,
    stated('notSent', { sync, record }, sync),
    ofLog,
    isOnItsWay
      ? stated('notYetApplied', { server: sync.node, record, row: commit }, commit)
      : !hasIt && inLog(leader, record) && stated('stillInLog', { server: sync.node, record }),
  );
}

/** Two transactions have one zxid. If two leaders of one epoch have proposed them, that is the false step. */
export function sameZxid(
  { past, terms, record }: Sought,
  server: ProcessId,
  other: LogRecord,
  row: number,
): Argument {
  const [one, two] = [record, other].map((own) =>
    past.all('proposed').find(({ data }) => isSameRecord(data.record, own)),
  );
  const [first, second] = [one, two].map((own) => own && termAt(terms, own.node, own.i));
  if (first && second && first !== second && first.epoch === second.epoch && first.starts !== null)
    return oneLeader(past, first, second);
  const got = originOf(
    past,
    past.changeOf(server, row, (frame) => (frame.memory ? inTree(frame, other) : undefined)),
  );
  // The server has changed its copy of the transaction.
  if (two === undefined && other.txn.session === record.txn.session && other.cxid === record.cxid)
    return broken(
      'replay',
      [server],
      stated('changedCopy', { server, record, other }),
      got && stated('got', { server, record: other, origin: got }, got),
    );
  const proposals = [one, two].filter((own) => own !== undefined).toSorted((a, b) => a.i - b.i);
  return broken(
    'zxid',
    [proposals.at(-1)?.node ?? server, server],
    stated('twoTransactions', { server, record, other }),
    ...proposals.map((own) => stated('proposed', { row: own }, own)),
  );
}
