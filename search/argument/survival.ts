/** A committed transaction is in the history of each later leader, because a server of both quorums has it, and follows no older history. */
import type { LogRecord } from '../../model/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import { lacking, lastDiskFault, lost, neverFiled, notOnDisk, notSent, wasOnDisk } from './lacking.ts';
import { originOf } from './origin.ts';
import type { Past, Row } from './past.ts';
import { has, inTree, onDisk } from './places.ts';
import {
  began,
  forgottenPromise,
  inBothQuorums,
  mostTelling,
  oneLeader,
  promiseTo,
  sharedBy,
  withoutSharedServer,
} from './quorums.ts';
import {
  type Argument,
  broken,
  falseStepsOf,
  held,
  leadingTo,
  type Statement,
  type Step,
  stated,
} from './step.ts';
import { ackBefore, type Commit, type Decision, type Term, termAt } from './terms.ts';

/** A transaction, and how it was committed. */
export interface Committed {
  readonly past: Past;
  readonly terms: readonly Term[];
  readonly record: LogRecord;
  readonly commit: Commit;
}

export const committedStep = ({ record, commit }: Committed): Step =>
  held(
    [commit.server, ...commit.counted],
    stated('committed', { record, commit }, commit.isBeforeRun ? undefined : commit),
  );

/** @param server - It lacks the transaction after `row`. @param term - Its own, if it lacks the transaction as a leader. */
export function missingAt(committed: Committed, server: ProcessId, row: number, term?: Term): Argument {
  const later = firstLeaderWithout(committed, term);
  if (later !== undefined) return missingInTerm(committed, later);
  return leadingTo([committedStep(committed)], lacking(committed, server, row));
}

/** The leaders after it only inherit the loss. @param suspect - It counts even if its epoch is not higher. */
export function firstLeaderWithout(
  { past, terms, record, commit }: Committed,
  suspect?: Term,
): Term | undefined {
  const own = commit.term;
  const isLater = (term: Term): boolean =>
    term.epoch > own.epoch
      ? own.starts !== null || term.row.i > commit.row.i
      : term.row.i > own.row.i && term.epoch === own.epoch;
  const without = terms.filter(
    (term) => term !== own && !inTree(past.after(term.server, term.historyRow), record),
  );
  const [first] = without.filter(isLater).toSorted((a, b) => a.epoch - b.epoch);
  return first ?? without.find((term) => term === suspect);
}

export function missingInTerm(committed: Committed, later: Term): Argument {
  const { past, record, commit } = committed;
  if (later.epoch === commit.term.epoch && later.starts !== null && !commit.isBeforeRun)
    return oneLeader(past, commit.term, later);
  const handed = handedOn(committed, later);
  const holders = handed ?? commit;
  const shared = sharedBy(holders, later);
  const before = [
    committedStep(committed),
    ...(handed ? [held(handed.counted, stated('handedOn', { record, ...handed }, handed))] : []),
    began(later, inBothQuorums(holders, later)),
  ];
  if (shared.length === 0 && commit.isBeforeRun && commit.term.epoch === 0)
    return [
      ...before,
      ...broken('overlap', [later.server, commit.server], stated('wroteAlone', { record, commit })),
    ];
  if (shared.length === 0) return withoutSharedServer(past, [holders, later], before);
  // Each shared server is enough to keep the transaction. The leader itself has the shortest argument.
  const witnesses = shared.toSorted((a, b) => Number(b === later.server) - Number(a === later.server));
  const end = mostTelling(witnesses.map((server) => carried(committed, server, holders, later)));
  if (!falseStepsOf(end).includes('disk')) return leadingTo(before, end);
  // A server that got the transaction after its commit keeps it safe, too.
  const outvoted = later.counted
    .filter((server) => !shared.includes(server))
    .map((server) => keptUntilPromise(committed, server, later))
    .filter((steps) => falseStepsOf(steps).includes('newest'));
  return leadingTo(before, outvoted[0] ?? end);
}

/** A reconfig after the commit passes the transaction on: a quorum of the new voters has acknowledged the reconfig, and so all before it. */
function handedOn({ past, record, commit }: Committed, later: Term) {
  const row = past
    .all('configurationActivated')
    .find(
      ({ i, node, data: { acks, version, active, previous } }) =>
        i > commit.row.i &&
        acks.length > 0 &&
        version === later.voters.version &&
        active.quorum.voters.join() !== previous.quorum.voters.join() &&
        has(past.after(node, i), record),
    );
  if (row === undefined) return undefined;
  const { acks: counted, version, active, source } = row.data;
  const voters = { active: active.quorum, version, pending: null, isStandalone: false };
  return {
    server: row.node,
    row,
    counted,
    voters,
    subject: { zxid: version },
    isOfHistory: source === 'establishment',
  };
}

/** Follows the transaction through one server, from its ACK to the later leader. */
function carried(committed: Committed, server: ProcessId, holders: Decision, later: Term): Argument {
  const { past, record, commit } = committed;
  const ack = ackBefore(past, server, holders);
  const acked = { server, leader: holders.server, ack, row: ack ?? holders.row };
  const promise = later.starts === null ? later.row : promiseTo(past, server, later);
  if (promise === undefined) return [];
  const { epoch } = later;
  if (promise.i < acked.row.i && epoch > commit.term.epoch) {
    const fact = stated('ackedLate', { ...acked, epoch, promise }, acked, promise);
    return forgottenPromise(past, server, epoch, acked.row.i, (name, ...origins) =>
      broken(name ?? 'promise', [server], fact, ...origins),
    );
  }
  const lastRow = server === later.server ? later.historyRow : promise.i;
  if (lastRow < acked.row.i) return [];
  const unapplied = server === later.server ? unappliedBy(committed, later) : [];
  if (unapplied.length > 0) return unapplied;
  if (!has(past.after(server, lastRow), record)) {
    const wasGiven = commit.isBeforeRun === true && holders === commit;
    if (!wasGiven && !wasOnDisk(committed, server, acked.row.i, lastRow))
      return notOnDisk(committed, acked, lastRow);
    const hasDiskLied = (lastDiskFault(past, server, lastRow, ['revert'])?.i ?? 0) > acked.row.i;
    const stored = hasDiskLied ? [] : [held([server], stated('stored', { server, record }))];
    return leadingTo(stored, lost(committed, server, lastRow, holders));
  }
  return keptUntilPromise(committed, server, later);
}

function keptUntilPromise(committed: Committed, server: ProcessId, later: Term): Argument {
  const { past, record } = committed;
  const promise = promiseTo(past, server, later);
  const report = past.all('ackEpochSent').find(({ i }) => i === promise?.i);
  if (report === undefined || !has(past.after(server, report.i), record)) return [];
  const kept = stated('stillHad', { server, record, epoch: later.epoch, promise: report }, report);
  return leadingTo([held([server], kept)], elected(committed, report, later));
}

/** A leader's history is what it has applied. It must not leave the end of its log out. */
function unappliedBy({ past, record }: Committed, { server, starts }: Term): Argument {
  if (starts === null || !has(past.after(server, starts.i), record) || starts.data.zxid >= record.zxid)
    return [];
  const got = originOf(
    past,
    past.changeOf(server, starts.i, (frame) => has(frame, record)),
  );
  const fact = stated('ledFrom', { server, zxid: starts.data.zxid, record, row: starts }, starts);
  return broken('reported', [server], fact, got && stated('got', { server, record, origin: got }, got));
}

/** The server still has the transaction. So either it has hidden that, or the leader was older, or only seemed to be as new. */
function elected(committed: Committed, report: Row<'ackEpochSent'>, later: Term): Argument {
  const { past, record, commit } = committed;
  const { node: server, i, data } = report;
  const { server: leader, starts } = later;
  const epoch = data.currentEpoch ?? past.after(server, i).memory?.currentEpoch;
  if (starts === null || epoch === undefined) return [];
  const theirs = { server, epoch, zxid: data.zxid };
  const own = { server: leader, epoch: starts.data.currentEpoch, zxid: starts.data.zxid };
  const isAhead = epoch > own.epoch || (epoch === own.epoch && theirs.zxid > own.zxid);
  if (isAhead) {
    const since = past.last('roundStarted', server, i)?.i ?? 0;
    const vote = past.last('voteChanged', server, i, (one) => one.i > since);
    const { before, after, decidedBy = 'none' } = vote?.data ?? {};
    const origin =
      vote && before && after?.leader === leader
        ? stated('voted', { server, row: vote, before, after, decidedBy }, vote)
        : undefined;
    const claim = overstated(past, starts);
    const fact = stated('followedOlder', { theirs, own, row: report }, report);
    return broken('newest', claim ? [leader, server] : [server, leader], fact, claim, origin);
  }
  if (theirs.zxid < record.zxid) {
    const got = originOf(
      past,
      past.changeOf(server, i, (frame) => has(frame, record)),
    );
    const fact = stated('reportedZxid', { server, leader, zxid: theirs.zxid, record, row: report }, report);
    return broken('reported', [server], fact, got && stated('got', { server, record, origin: got }, got));
  }
  if (epoch < commit.term.epoch) {
    const origin = originOf(
      past,
      past.changeOf(server, i, ({ memory }) => memory?.currentEpoch),
    );
    const fact = stated(
      'reportedEpoch',
      { server, leader, epoch, acked: commit.term.epoch, row: report },
      report,
    );
    const got = origin && stated('gotValue', { server, field: 'peerEpoch', value: epoch, origin }, origin);
    return broken('reported', [server], fact, got);
  }
  const newest = held([leader, server], stated('asNew', { own, theirs }));
  return leadingTo([newest], seemedNew(committed, later, starts));
}

/** @returns The vote of a leader for itself, if that had a higher epoch than its history. */
function overstated(past: Past, { node: server, i }: Row<'leaderStarts'>): Statement | undefined {
  const row = past.last('roundStarted', server, i);
  const [epoch = 0, current] = [
    row?.data.vote?.peerEpoch,
    row && past.after(server, row.i).memory?.currentEpoch,
  ];
  return row && current !== undefined && epoch > current
    ? stated('overstated', { server, row, epoch, current }, row)
    : undefined;
}

/** The epoch and the zxid of a leader were as high as those of a server with the transaction. */
function seemedNew(committed: Committed, later: Term, starts: Row<'leaderStarts'>): Argument {
  const { past, record, commit } = committed;
  const { server, historyRow } = later;
  const unapplied = unappliedBy(committed, later);
  if (unapplied.length > 0) return unapplied;
  if (starts.data.zxid >= record.zxid || wasOnDisk(committed, server, commit.row.i, historyRow))
    return lacking(committed, server, historyRow);
  // So its epoch is higher, although the leader of that epoch had the transaction.
  const { currentEpoch: epoch } = starts.data;
  const change = past.changeOf(server, starts.i, ({ contents }) => contents.cells['currentEpoch']);
  const origin = originOf(past, change);
  if (change === undefined || origin === undefined || onDisk(change.frame, record)) return [];
  const loss = past.lossOf(server, starts.i, (frame) => has(frame, record));
  const end = loss && loss.frame.from > change.frame.from ? originOf(past, loss) : undefined;
  const fact = stated('epochWithout', { server, epoch, record, origin }, origin);
  const sync = notSent(committed, server, origin.row.i, starts.i);
  if (sync !== undefined && termAt(committed.terms, sync.node, sync.i)?.epoch === epoch)
    return broken(
      'synchronisation',
      [sync.node, server],
      stated('leftOut', { sync, record }, sync),
      stated('so', { fact: fact.text }, origin),
    );
  const [got] = end && loss ? neverFiled(committed, server, past.before(server, loss.frame.from)) : [];
  return broken(
    'history',
    [server],
    fact,
    got,
    end && stated('thenLost', { server, record, origin: end }, end),
  );
}
