/**
 * Commits are applied in the order of their zxids, one at a time; requests of one client are answered in the order they came, a read after the
 * writes before it; before 3.6, those of all clients are. Its two queues are one channel here: the local request always comes before the commit
 * of its transaction.
 *
 * Source: `CommitProcessor.run`, `needCommit`; `FinalRequestProcessor.processRequest`; `Leader.ToBeAppliedRequestProcessor`.
 */
import { assert, type Backlog } from '../../../sim/index.ts';
import { reply } from '../../server/sessions/clientPort.ts';
import { maxCommittedLog, refusesGap } from '../../server/database/committedLog.ts';
import { applied } from '../../server/database/database.ts';
import { type LogRecord, recordOf } from '../../server/database/record.ts';
import { editProposals } from '../../server/roles/leaderState.ts';
import { learnerRole, observeBad, setBroadcasting } from '../../server/roles/learnerState.ts';
import type { Request } from '../../server/message.ts';
import { queueName, queueOf } from '../../server/pipeline.ts';
import type { Server } from '../../server/server.ts';
import { answerService, onServiceApplied } from '../../server/sessions/applied.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import type { Zxid } from '../../zxid.ts';
import { operationClass } from '../../server/sessions/operationClass.ts';
import { editSyncProcessor } from '../../server/roles/syncProcessorState.ts';
import { exitFor } from '../../server/exit.ts';

/** A request of a client here. */
export function onQueued(self: Server, request: Request, out: ZabOutbox): void {
  const queue = queueOf(self, request.session);
  if (queue.length === 0 && !waitsItself(self, request)) return execute(self, request, out);
  const { waiting, queues, writes, readers, pendingSyncs } = self.pipeline;
  self.pipeline = {
    waiting: waiting.push(request),
    queues: queues.replace(queueName(self, request.session), queue.push(request)),
    writes: isWrite(request) ? writes.push(request) : writes,
    readers: request.after === undefined ? readers : readers.push(request),
    pendingSyncs,
  };
}

const isWrite = ({ operation }: Request): boolean => operationClass(operation) === 'write';

/** Writes, and on a learner syncs, wait for their commit. A read may wait for that of another write: see `Request.after`. */
function waitsItself({ role, config, database }: Server, { operation, after }: Request): boolean {
  if (after !== undefined) return after > database.lastProcessedZxid;
  const kind = operationClass(operation);
  if (kind === 'read') return false;
  if (kind === 'write') return true;
  return (role.kind === 'following' || role.kind === 'observing') && !isOn(config, 'local-sync');
}

/** COMMIT at a follower: it commits the oldest pending proposal, and no other. Source: `FollowerZooKeeperServer.commit`. */
export function commitPending(self: Server, zxid: Zxid, out: ZabOutbox): void {
  const { stage } = learnerRole(self);
  assert(stage.kind === 'broadcasting', 'only a learner that serves commits');
  const head = stage.pendingTxns.first();
  if (head === undefined) return observeBad(self, 'commit', 'commitWithoutProposal', zxid, null, out);
  if (head.zxid !== zxid) {
    observeBad(self, 'commit', 'commitMismatch', zxid, head.zxid, out);
    return exitFor('commitOutOfOrder', out);
  }
  setBroadcasting(self, stage, { pendingTxns: stage.pendingTxns.rest() });
  if (!isOn(self.config, 'deliver-at-proposal')) out.post('commit', { type: 'committed', record: head });
}

/** A transaction is committed: it is applied here, and if a client here waits for it, it is answered. */
export function onCommitted(self: Server, record: LogRecord, out: ZabOutbox): void {
  if (refusesGap(self, record)) return dieOfGap(self, record, out);
  const at = self.database.tree.history.length;
  self.database = applied(self.database, asApplied(self, record), self);
  out.observe({ kind: 'applied', zxid: record.zxid, record, at });
  if (self.role.kind === 'leading') {
    const { toBeApplied } = self.role.proposals;
    const isOldest = toBeApplied.first()?.zxid === record.zxid;
    editProposals(self).toBeApplied = isOldest
      ? toBeApplied.rest()
      : toBeApplied.filter(({ zxid }) => zxid !== record.zxid);
  }
  const isLate = isOn(self.config, 'answer-before-event');
  if (!isLate) onServiceApplied(self, record, out);
  answerWriter(self, record, out);
  if (self.role.kind === 'leading' && record.zxid <= self.role.proposals.lastAwaited)
    answerReader(self, record, out);
  else if (self.role.kind === 'standalone') answerReadersAlone(self, record, out);
  if (isLate) onServiceApplied(self, record, out);
}

/** The same record on every server, unless a variant says otherwise. */
function asApplied(self: Server, record: LogRecord): LogRecord {
  const { zxid, cxid, txn } = record;
  if (txn.type !== 'service' || !isOn(self.config, 'clock-of-each-server')) return record;
  return recordOf(zxid, cxid, { ...txn, timeMs: Math.floor(self.clockUs / 1_000) });
}

/** The client that waits for a transaction, if it is connected here. */
function answerWriter(self: Server, record: LogRecord, out: ZabOutbox): void {
  const first = self.pipeline.writes.first();
  if (first === undefined || first.cxid !== record.cxid || first.session !== record.txn.session) return;
  answer(self, first, out);
}

/** The first read that has waited for a forwarded write. */
function answerReader(self: Server, { zxid }: LogRecord, out: ZabOutbox): void {
  const reader = self.pipeline.readers.toJSON().find(({ after }) => after === zxid);
  if (reader !== undefined) answer(self, reader, out);
}

/** A server alone answers its reads in the order in which they came. */
function answerReadersAlone(self: Server, { zxid }: LogRecord, out: ZabOutbox): void {
  for (
    let reader = self.pipeline.readers.first();
    reader?.after === zxid;
    reader = self.pipeline.readers.first()
  )
    answer(self, reader, out);
}

/** An exception in the thread that applies: the server is in state ERROR, and its main thread leaves the role. */
function dieOfGap(self: Server, { zxid }: LogRecord, out: ZabOutbox): void {
  const expected = maxCommittedLog(self.database.committedLog) + 1;
  out.observe({
    kind: 'protocolViolation',
    class: 'state',
    what: 'committedLogGap',
    peer: self.id,
    zxid,
    expected,
  });
  Object.assign(editSyncProcessor(self), { isBroken: true, isErrorForgotten: false });
}

/** The leader has answered the oldest sync of this server. */
export function onSynced(self: Server, request: Request, out: ZabOutbox): void {
  answer(self, request, out);
}

/** Answers a request that has waited, and then what its queue has after it, up to the next that must wait. */
function answer(self: Server, request: Request, out: ZabOutbox): void {
  const { queues, pendingSyncs } = self.pipeline;
  let { waiting, writes, readers } = self.pipeline;
  const before = queueOf(self, request.session);
  const ready = readyWith(self, before, request);
  const queue = ready.reduce((left, one) => left.without(one), before);
  for (const one of ready) {
    waiting = waiting.without(one);
    if (isWrite(one)) writes = writes.without(one);
    if (one.after !== undefined) readers = readers.without(one);
  }
  const name = queueName(self, request.session);
  self.pipeline = {
    waiting,
    queues: queue.length === 0 ? queues.delete(name) : queues.replace(name, queue),
    writes,
    readers,
    pendingSyncs,
  };
  for (const one of ready) execute(self, one, out);
}

/** @returns The request, and the others of its queue up to the first that must wait. */
function readyWith(self: Server, waiting: Backlog<Request>, request: Request): readonly Request[] {
  const ready = [request];
  for (let index = 0; index < waiting.length; index++) {
    const other = waiting.at(index) as Request;
    if (other === request) continue;
    if (waitsItself(self, other)) break;
    ready.push(other);
  }
  return ready;
}

/** The answer to the client. Source: `FinalRequestProcessor`. */
function execute(self: Server, request: Request, out: ZabOutbox): void {
  const { operation } = request;
  if (operation.type === 'service') return answerService(self, request, operation, out);
  reply(self, request, out);
}
