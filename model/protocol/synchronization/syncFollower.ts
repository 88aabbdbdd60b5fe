/**
 * The leader brings a learner up to date: decides how, queues what it lacks, and from the same instant forwards to it all that is new.
 *
 * Paper: step l.2.1. Source: `LearnerHandler.syncFollower`, `Leader.startForwarding`.
 */
import { maxCommittedLog, minCommittedLog } from '../../server/database/committedLog.ts';
import { applied, type Database, newestSnapshot } from '../../server/database/database.ts';
import { firstDamaged } from '../../server/database/damage.ts';
import type { LogRecord } from '../../server/database/record.ts';
import { finishCommit } from '../leading/commit.ts';
import type { LearnerHandler, Outstanding } from '../../server/roles/leaderRole.ts';
import { dropLearner, handlerWith, leaderRole, editProposals } from '../../server/roles/leaderState.ts';
import { newLeaderPacket, proposalPacket, queuePacket } from '../leading/packetsToLearner.ts';
import { pendingOf } from '../../server/roles/reconfigState.ts';
import type { Server } from '../../server/server.ts';
import { snapshotBytes } from '../../server/database/sizes.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { epochOf, type Zxid } from '../../zxid.ts';
import { chooseSync, snapshot, type SyncContext, type SyncDecision } from './chooseSync.ts';
import { mapped } from '../../../sim/data/mapped.ts';
import { finishProposal } from '../processors/propose.ts';

/** @returns The handler, forwarding from now on; null if it has died. */
export function syncFollower(self: Server, handler: LearnerHandler, out: ZabOutbox): LearnerHandler | null {
  finishProposal(self, out);
  finishCommit(self, out);
  const decision = withFixes(self, handler, decide(self, handler.peerZxid));
  if (decision.fails === true) {
    dropLearner(self, handler, 'logCorrupt', out);
    return null;
  }
  const newLeader = newLeaderPacket(self);
  if (isOn(self.config, 'ZOOKEEPER-1136')) out.send(handler.connection, newLeader);
  queueDecision(self, handler, decision, out);
  const outstanding = startForwarding(self, handler, decision.seen, out);
  observeDecision(self, handler, decision, outstanding, out);
  const isQueuedLater = decision.mode === 'SNAP' && !self.release.newLeaderBeforeSnapshot;
  if (!isQueuedLater && !isOn(self.config, 'ZOOKEEPER-1136')) queuePacket(handler, newLeader, out);
  return handlerWith(handler, { isForwarding: true });
}

/** The model's fixes send a SNAP where ZooKeeper does not. A SNAP cuts no log, so an observer that is ahead of it keeps its TRUNC. */
function withFixes(self: Server, handler: LearnerHandler, decision: SyncDecision): SyncDecision {
  const last = self.database.lastProcessedZxid;
  const truncates = decision.mode === 'TRUNC';
  if (truncates && handler.needsSnapshot) return snapshot('requested', last);
  if (truncates && handler.peerZxid > last) return decision;
  return isPromoted(self, handler) ? snapshot('promoted', last) : decision;
}

/** Its ACK of NEWLEADER counts for the pending configuration, and an observer logs a DIFF only later: see docs/reference/open-bugs.md. */
function isPromoted(self: Server, { learnerType, sid }: LearnerHandler): boolean {
  if (learnerType !== 'observer' || isOn(self.config, 'observer-acks-without-log')) return false;
  return pendingOf(self)?.quorum.voters.includes(sid) ?? false;
}

function decide(self: Server, peerZxid: Zxid): SyncDecision {
  const { config, database } = self;
  if (isOn(config, 'ZOOKEEPER-1319') && peerZxid === 0)
    return { mode: 'DIFF', rule: 'equal', zxid: 0, records: [], seen: database.lastProcessedZxid };
  const decision = chooseFrom(self, database, peerZxid);
  if (!isOn(config, 'skip-initial-history')) return decision;
  const { epoch } = leaderRole(self);
  return { ...decision, records: decision.records.filter(({ zxid }) => epochOf(zxid) >= epoch) };
}

/**
 * What is committed and not applied yet belongs to the history: a learner may be one of the few that have it on disk, and must not cut it. ZooKeeper
 * decides by what is applied, makes the learner cut it, and sends it again.
 */
function chooseFrom(self: Server, database: Database, peerZxid: Zxid): SyncDecision {
  const { toBeApplied } = leaderRole(self).proposals;
  const decision = chooseSync(peerZxid, contextOf(self, database, peerZxid));
  const cutsCommitted = decision.mode === 'TRUNC' && toBeApplied.length > 0;
  if (!cutsCommitted || isOn(self.config, 'trunc-of-committed')) return decision;
  let committed = database;
  for (const record of toBeApplied.toJSON()) committed = applied(committed, record, self);
  const complete = chooseSync(peerZxid, contextOf(self, committed, peerZxid));
  if (complete.mode !== 'SNAP') return complete;
  // The snapshot is of what is applied. With the other zxid, what is committed beyond it would never be sent.
  return { ...complete, zxid: database.lastProcessedZxid, seen: database.lastProcessedZxid };
}

const contextOf = (self: Server, database: Database, peerZxid: Zxid): SyncContext => ({
  database,
  log: self.log,
  release: self.release,
  sizeLimit: diskSizeLimit(self),
  damagedAt: firstDamaged(self, peerZxid),
  isMembershipUnchecked: isOn(self.config, 'ZOOKEEPER-1154'),
  neverTruncates: isOn(self.config, 'no-trunc'),
  gapsIgnored: isOn(self.config, 'ZOOKEEPER-2099'),
});

/** Bytes of log on disk that may be sent instead of a snapshot. */
function diskSizeLimit(self: Server): number {
  const { snapshotSizeFactor } = self.config;
  if (snapshotSizeFactor < 0) return -1;
  const snapshot = newestSnapshot(self.snapshots);
  return snapshot === null
    ? 0
    : Math.floor(snapshotBytes(snapshot.tree) * (snapshotSizeFactor > 1 ? 0.33 : snapshotSizeFactor));
}

function queueDecision(self: Server, handler: LearnerHandler, decision: SyncDecision, out: ZabOutbox): void {
  const { lastProcessedZxid: zxid, tree } = self.database;
  switch (decision.mode) {
    case 'DIFF':
      queuePacket(handler, { type: 'diff', zxid: decision.zxid }, out);
      break;
    case 'TRUNC':
      queuePacket(handler, { type: 'trunc', zxid: decision.zxid }, out);
      break;
    case 'SNAP':
      queuePacket(handler, { type: 'snap', zxid, tree }, out);
      break;
  }
  for (const record of decision.records) queueCommittedRecord(self, handler, record, out);
}

function queueCommittedRecord(
  self: Server,
  handler: LearnerHandler,
  record: LogRecord,
  out: ZabOutbox,
): void {
  queuePacket(handler, proposalPacket(self, record), out);
  queuePacket(handler, { type: 'commit', zxid: record.zxid }, out);
}

/**
 * What is committed and not applied, and what is proposed and not committed, is sent as well; all that is new is sent from now on. Atomic with
 * the decision, or a transaction would fall between the two (ZOOKEEPER-962).
 *
 * @returns How many proposals were outstanding.
 */
function startForwarding(self: Server, handler: LearnerHandler, seen: Zxid, out: ZabOutbox): number {
  if (!isOn(self.config, 'ack-outlives-log')) withdrawAcks(self, handler, seen);
  const { proposals } = leaderRole(self);
  if (proposals.lastProposed <= seen || isOn(self.config, 'ZOOKEEPER-962')) return 0;
  for (const record of proposals.toBeApplied.toJSON())
    if (record.zxid > seen) queueCommittedRecord(self, handler, record, out);
  if (handler.learnerType === 'observer') return 0;
  let outstanding = 0;
  for (const { record } of proposals.outstanding) {
    if (record.zxid <= seen) continue;
    queuePacket(handler, proposalPacket(self, record), out);
    outstanding++;
  }
  return outstanding;
}

/**
 * An acknowledgement of a transaction that the learner will be sent again no longer counts: a TRUNC may cut the transaction from its log first, and
 * it will acknowledge it again. ZooKeeper keeps the old acknowledgement, and may commit what is on a single disk (`ack-outlives-log`).
 */
function withdrawAcks(self: Server, { sid }: LearnerHandler, seen: Zxid): void {
  const { proposals } = leaderRole(self);
  const speaksAgain = ({ record, acks }: Outstanding): boolean => record.zxid > seen && acks.includes(sid);
  if (!proposals.outstanding.some(speaksAgain)) return;
  const outstanding = mapped(proposals.outstanding, (proposal) =>
    speaksAgain(proposal) ? { ...proposal, acks: proposal.acks.filter((other) => other !== sid) } : proposal,
  );
  editProposals(self).outstanding = outstanding;
}

function observeDecision(
  self: Server,
  { sid, peerZxid }: LearnerHandler,
  { mode, rule, zxid, records }: SyncDecision,
  outstanding: number,
  out: ZabOutbox,
): void {
  const { committedLog, lastProcessedZxid } = self.database;
  out.observe({
    kind: 'syncDecided',
    learner: sid,
    mode,
    rule,
    peerZxid,
    minCommittedLog: minCommittedLog(committedLog),
    maxCommittedLog: maxCommittedLog(committedLog),
    lastProcessedZxid,
    zxid,
    committed: records.length,
    outstanding,
  });
}
