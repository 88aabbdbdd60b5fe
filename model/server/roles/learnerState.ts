/** Reads and changes what a learner knows. One literal for all copies of a record: see `roles/leaderState.ts`. */
import { assert } from '../../../sim/index.ts';
import type { BadState, TimeLimit } from '../broadcastObservation.ts';
import type { Server } from '../server.ts';
import type { ZabOutbox } from '../vocabulary.ts';
import type { Zxid } from '../../zxid.ts';
import type { Broadcasting, LearnerRole, LearnerStage, Synchronizing } from './learnerRole.ts';

/** The timers of its main thread: until it dials again; the read time-out of the socket to the leader. */
export const CONNECT_RETRY = 'connectRetry';
export const LEADER_READ = 'leaderRead';

export const timeLimit = ({ config }: Server, setting: TimeLimit['setting']): TimeLimit => ({
  setting,
  ms: config[setting] * config.tickTime,
});

/** @returns The setting that says how long a learner waits for a packet. */
export function readLimitOf({ release }: Server, stage: LearnerStage): TimeLimit['setting'] {
  const hasNewLeader = stage.kind === 'synchronizing' && stage.newLeaderStep >= 0;
  return stage.kind === 'broadcasting' || (hasNewLeader && release.syncLimitAtNewLeader)
    ? 'syncLimit'
    : 'initLimit';
}

/** @returns The role of a server that follows or observes. */
export function learnerRole(self: Server): LearnerRole {
  assert(self.role.kind === 'following' || self.role.kind === 'observing', 'only a learner has a leader');
  return self.role;
}

export function setLearner(self: Server, changes: Partial<Omit<LearnerRole, 'kind'>>): void {
  const before = learnerRole(self);
  const {
    leader = before.leader,
    connection = before.connection,
    ticket = before.ticket,
    unread = before.unread,
    ended = before.ended,
    stage = before.stage,
  } = changes;
  self.role = { kind: before.kind, leader, connection, ticket, unread, ended, stage };
}

export function synchronizingWith(
  stage: Synchronizing,
  changes: Partial<Omit<Synchronizing, 'kind' | 'epoch' | 'mode' | 'snapshotNeeded'>>,
): Synchronizing {
  const { epoch, mode, snapshotNeeded } = stage;
  const {
    notLogged = stage.notLogged,
    committed = stage.committed,
    writeToTxnLog = stage.writeToTxnLog,
    lastQueued = stage.lastQueued,
    newLeaderStep = stage.newLeaderStep,
    pendingTxns = stage.pendingTxns,
    ackLater = stage.ackLater,
  } = changes;
  return {
    kind: 'synchronizing',
    epoch,
    mode,
    notLogged,
    committed,
    writeToTxnLog,
    snapshotNeeded,
    lastQueued,
    newLeaderStep,
    pendingTxns,
    ackLater,
  };
}

export const setStage = (self: Server, stage: LearnerStage): void => setLearner(self, { stage });

/** Changes the stage of a learner that serves. */
export function setBroadcasting(
  self: Server,
  stage: Broadcasting,
  changes: Partial<Pick<Broadcasting, 'pendingTxns' | 'lastQueued'>>,
): void {
  const { pendingTxns = stage.pendingTxns, lastQueued = stage.lastQueued } = changes;
  setStage(self, { kind: 'broadcasting', epoch: stage.epoch, pendingTxns, lastQueued });
}

/** Reports what is wrong in a packet of the leader. The caller decides what follows from it. */
export function observeBad(
  self: Server,
  kind: 'state' | 'proposal' | 'commit' | 'ack' | 'message',
  what: BadState,
  zxid: Zxid,
  expected: Zxid | null,
  out: ZabOutbox,
): void {
  const { leader } = learnerRole(self);
  out.observe({ kind: 'protocolViolation', class: kind, what, peer: leader, zxid, expected });
}
