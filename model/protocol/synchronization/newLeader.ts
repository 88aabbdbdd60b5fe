/**
 * What a learner does at NEWLEADER, step by step. Which steps, and in which order, is the heart of recovery: each release has its own.
 *
 * Paper: step f.2.1. Source: `Learner.syncWithLeader`, case NEWLEADER; docs/internals/protocol.md has the orders of seven releases side by side.
 */
import { assert, assertNever, Backlog } from '../../../sim/index.ts';
import type { LogRecord } from '../../server/database/record.ts';
import { saveSnapshot } from '../../server/database/snapshots.ts';
import type { Synchronizing } from '../../server/roles/learnerRole.ts';
import {
  LEADER_READ,
  learnerRole,
  setLearner,
  setStage,
  synchronizingWith,
} from '../../server/roles/learnerState.ts';
import { wake } from '../../server/wake.ts';
import { appendToLog } from '../processors/logFile.ts';
import { logRequest } from '../processors/syncProcessor.ts';
import { editSyncProcessor } from '../../server/roles/syncProcessorState.ts';
import type { NewLeaderStep } from '../../newLeaderStep.ts';
import { rulesOf } from '../../bugs/ownRules.ts';
import type { Server } from '../../server/server.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { writeAtomically } from '../../server/writeAtomically.ts';
import { makeZxid, type Zxid } from '../../zxid.ts';
import { deliverInSync } from './deliverInSync.ts';
import { cutBeyondSnapshot, uncoversLog } from './truncAfterSnap.ts';
import { nextFollowsGap } from './logGap.ts';

/** The learner's main thread continues a moment later: others may be faster. */
const LEARNER_CHANNEL = 'learner';

/** Stands for a ticket while the main thread waits for nothing but its turn. */
const ITS_TURN = -1;

export function beginNewLeader(self: Server, stage: Synchronizing, out: ZabOutbox): void {
  const { initLimit, syncLimit, tickTime } = self.config;
  const ticks = self.release.syncLimitAtNewLeader ? syncLimit : initLimit;
  out.setTimer(LEADER_READ, ticks * tickTime * 1_000);
  takeSteps(self, synchronizingWith(stage, { newLeaderStep: 0, writeToTxnLog: true }), out);
}

/** The step under way is done, on disk if need be. */
export function onNewLeaderStepDone(self: Server, stage: Synchronizing, out: ZabOutbox): void {
  const step = stepsOf(self)[stage.newLeaderStep];
  if (stage.mode === 'SNAP' && isSnapshotStep(self, stage) && (self.needsSnapshot || uncoversLog(self)))
    cutBeyondSnapshot(self, out);
  if (step === 'epoch') self.currentEpoch = stage.epoch;
  if (step === 'logAll' || step === 'logCommitted') editSyncProcessor(self).soundLength = self.log.length;
  if (step === 'logLater' && stage.notLogged.length > 0 && learnerRole(self).kind === 'following') {
    const ticket = logNext(self, stage, out);
    setLearner(self, { ticket });
    return;
  }
  takeSteps(self, synchronizingWith(stage, { newLeaderStep: stage.newLeaderStep + 1 }), out);
}

/** @returns Whether the step under way writes a snapshot. */
export const isSnapshotStep = (self: Server, { newLeaderStep }: Synchronizing): boolean => {
  const step = stepsOf(self)[newLeaderStep];
  return step === 'snapshot' || step === 'snapshotIfNeeded';
};

/** @returns The release's steps, or those of the variant that is on. */
export function stepsOf({ release, config }: Server): readonly NewLeaderStep[] {
  if (isOn(config, 'ZOOKEEPER-3911')) return ['snapshotIfNeeded', 'epoch', 'ack'];
  if (isOn(config, 'ZOOKEEPER-4643')) return ['snapshotIfNeeded', 'epoch', 'logCommitted', 'ack'];
  if (isOn(config, 'ZOOKEEPER-4646'))
    return ['snapshotIfNeeded', 'epoch', 'startPipeline', 'logLater', 'ack'];
  if (isOn(config, 'ZOOKEEPER-4394')) return rulesOf('3.8.5').newLeaderSteps;
  if (isOn(config, 'ZOOKEEPER-1282')) return release.newLeaderSteps.filter((step) => step !== 'epoch');
  return release.newLeaderSteps;
}

/** Takes steps until one has to wait for the disk, or all are done. */
function takeSteps(self: Server, stage: Synchronizing, out: ZabOutbox): void {
  const steps = stepsOf(self);
  setStage(self, stage);
  for (let index = stage.newLeaderStep; index < steps.length; index++) {
    const now = learnerRole(self).stage as Synchronizing;
    setStage(self, synchronizingWith(now, { newLeaderStep: index }));
    const ticket = takeStep(self, steps[index] as NewLeaderStep, out);
    if (!isSynchronizing(self)) return; // A step has ended the role.
    if (ticket !== null) {
      setLearner(self, { ticket });
      return;
    }
  }
  const done = learnerRole(self).stage as Synchronizing;
  setStage(self, synchronizingWith(done, { newLeaderStep: steps.length }));
}

const isSynchronizing = ({ role }: Server): boolean =>
  (role.kind === 'following' || role.kind === 'observing') && role.stage.kind === 'synchronizing';

/** @returns The disk operation to wait for, or null. */
function takeStep(self: Server, step: NewLeaderStep, out: ZabOutbox): number | null {
  const stage = learnerRole(self).stage as Synchronizing;
  switch (step) {
    case 'snapshot':
      return takeSnapshot(self, stage, out);
    case 'snapshotIfNeeded':
      if (!stage.snapshotNeeded) return null;
      // With `snapshot.trust.empty`, a DIFF goes into the snapshot and not into the log.
      if (stage.mode === 'DIFF') editSyncProcessor(self).followsGap = nextFollowsGap(self);
      return takeSnapshot(self, stage, out);
    case 'mark':
      out.write('updatingEpoch', 1);
      return null;
    case 'unmark':
      out.write('updatingEpoch', 0);
      return null;
    case 'epoch':
      if (isOn(self.config, 'forget-current-epoch')) {
        self.currentEpoch = stage.epoch;
        return null;
      }
      return writeAtomically('currentEpoch', stage.epoch, out);
    case 'startPipeline':
      editSyncProcessor(self).isBroken = false;
      return null;
    case 'logLater':
      return logLater(self, stage, out);
    case 'logAll':
      return logAll(self, stage, out);
    case 'logCommitted':
      return logCommitted(self, stage, out);
    case 'ack':
      acknowledge(self, stage, out);
      return null;
    default:
      return assertNever(step);
  }
}

/**
 * Until 3.5.9 nothing syncs the snapshot: for about 30 s, a power failure takes what the server has just acknowledged. Later releases sync it after
 * SNAP; after TRUNC, the log has what it contains.
 */
function takeSnapshot(self: Server, stage: Synchronizing, out: ZabOutbox): number {
  if (!self.release.snapshotSynced) return saveSnapshot(self, 'newLeader', out, 'whenWrittenBack');
  const ticket = saveSnapshot(self, 'newLeader', out);
  return stage.mode === 'SNAP' ? out.sync('afterSuccess') : ticket;
}

/** Hands all proposals to the sync processor: its acknowledgements race with that of NEWLEADER (ZOOKEEPER-4685). */
const logLater = (self: Server, stage: Synchronizing, out: ZabOutbox): number =>
  learnerRole(self).kind === 'observing' || stage.notLogged.length === 0
    ? passOn(out)
    : logNext(self, stage, out);

/** Unless it is delayed, the main thread stays one proposal ahead of the log writer, so one sync covers them all. */
function logNext(self: Server, stage: Synchronizing, out: ZabOutbox): number {
  const next = stage.notLogged.first();
  assert(next !== undefined, 'what is handed over is there');
  const isWriterFirst = isOn(self.config, 'log-writer-first');
  if (!isWriterFirst) passOn(out);
  const pendingTxns = logRequest(self, stage.pendingTxns, next, out);
  setStage(self, synchronizingWith(stage, { notLogged: stage.notLogged.rest(), pendingTxns }));
  return isWriterFirst ? passOn(out) : ITS_TURN;
}

/** @returns The ticket of a main thread that lets the other threads go first. */
export function passOn(out: ZabOutbox): number {
  out.post(LEARNER_CHANNEL, wake);
  return ITS_TURN;
}

/** All of them, committed or not; each is acknowledged once UPTODATE is. */
function logAll(self: Server, stage: Synchronizing, out: ZabOutbox): number | null {
  if (learnerRole(self).kind === 'observing' || stage.notLogged.length === 0) return null;
  for (const record of stage.notLogged.toJSON()) appendToLog(self, record, out);
  const pendingTxns = stage.notLogged;
  setStage(
    self,
    synchronizingWith(stage, { notLogged: Backlog.empty<LogRecord>(), pendingTxns, ackLater: pendingTxns }),
  );
  return out.sync();
}

/** Those whose COMMIT has come, in order; the others stay in memory until UPTODATE. */
function logCommitted(self: Server, stage: Synchronizing, out: ZabOutbox): number | null {
  if (learnerRole(self).kind === 'observing') return null;
  const appliesLater = isOn(self.config, 'ZOOKEEPER-3023');
  let { notLogged, pendingTxns } = stage;
  let logged = 0;
  for (const zxid of stage.committed.toJSON()) {
    const head = notLogged.first();
    if (head === undefined || head.zxid !== zxid) continue;
    appendToLog(self, head, out);
    if (appliesLater) pendingTxns = pendingTxns.push(head);
    else if (!deliverInSync(self, head, out)) return null; // The role has ended.
    notLogged = notLogged.rest();
    logged++;
  }
  const committed = appliesLater ? stage.committed : Backlog.empty<Zxid>();
  setStage(self, synchronizingWith(stage, { notLogged, pendingTxns, committed }));
  return logged === 0 ? null : out.sync();
}

function acknowledge(self: Server, { epoch }: Synchronizing, out: ZabOutbox): void {
  const { leader, connection } = learnerRole(self);
  assert(connection !== null, 'who answers is connected');
  const zxid = makeZxid(epoch, 0);
  self.needsSnapshot = false;
  out.observe({ kind: 'newLeaderAckSent', leader, epoch, zxid: self.database.lastProcessedZxid });
  out.send(connection, { type: 'ack', zxid });
}
