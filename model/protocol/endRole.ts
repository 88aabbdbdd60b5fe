/**
 * A role ends: its request processors stop, what is logged enters the tree, and the server looks for a leader.
 *
 * Source: `ZooKeeperServer.shutdown(boolean)`, `LearnerZooKeeperServer.shutdown`, `ProposalRequestProcessor.shutdown`,
 * `ZKDatabase.fastForwardDataBase`; `QuorumPeer.updateServerState`.
 */
import { assert } from '../../sim/index.ts';
import { damageAtLoad, failsReplay } from '../server/database/damage.ts';
import { fromSnapshot, refusedInReplay, replayed, restored } from '../server/database/database.ts';
import { lockingSnapshot } from '../server/database/snapshots.ts';
import { lookForLeader } from './election/lookForLeader.ts';
import { hasRetry } from './processors/logFile.ts';
import { dropAllLearners } from '../server/roles/leaderState.ts';
import { editSyncProcessor } from '../server/roles/syncProcessorState.ts';
import { takeRandom } from '../server/random.ts';
import { type Ending, isParticipant, processTimeUs, type Server, serverState } from '../server/server.ts';
import { emptyPipeline } from '../server/pipeline.ts';
import { cannotReadLog } from '../server/sessions/limits.ts';
import { endService } from '../server/sessions/serviceState.ts';
import { isOn } from '../bugs/variants.ts';
import type { Zxid } from '../zxid.ts';
import type { ZabOutbox } from '../server/vocabulary.ts';
import { exitFor } from '../server/exit.ts';

/** The role ends for all others at once; the main thread takes a moment to leave it. */
export function endRole(self: Server, ending: Ending, when: 'now' | 'atTheNextLoop', out: ZabOutbox): void {
  for (const { connection } of self.clients) out.close(connection);
  self.clients = [];
  self.pipeline = emptyPipeline;
  endService(self, out);
  out.clear('prep');
  if (isOn(self.config, 'commit-queue-survives')) out.block('commit');
  else out.clear('commit');
  self.ending = ending;
  if (when === 'atTheNextLoop') return;
  const [minMs, maxMs] = self.config.leavingMs;
  if (maxMs === 0) return leaveRole(self, out);
  out.setTimer('leaving', (minMs + takeRandom(self, maxMs - minMs + 1, out)) * 1_000);
}

/** The main thread stops the log writer, as its release does, and looks at what is logged. */
export function leaveRole(self: Server, out: ZabOutbox): void {
  const { awaitsSnapshot: _, ...ending } = endingOf(self);
  const isLocked = lockingSnapshot(self) !== null;
  self.ending = isLocked ? { ...ending, awaitsSnapshot: true } : ending;
  if (isLocked) return;
  const { databaseAtEnd } = self.release;
  if (hasEmptyLog(self)) return stopAtEmptyLog(self, out);
  if (ending.discardsDatabase && !reload(self)) return stopLooking(self, out);
  if (!ending.wasRunning) {
    if (self.release.reloadsUnlessRunning && !reload(self)) return stopLooking(self, out);
    return lookAgain(self, out);
  }
  const outlives = databaseAtEnd === 'notDrained' || isOn(self.config, 'ZOOKEEPER-4712');
  if (outlives && !ending.isLeader) return readLog(self, out);
  if (!ending.isLeader && databaseAtEnd === 'replayedFirst' && !meetsDamage(self)) fastForward(self, out);
  if (!hasLogToWrite(self)) return onDrained(self, out);
  editSyncProcessor(self).isEnding = true;
  out.post('sync', { type: 'endOfLog' });
}

export function hasLogToWrite(self: Server): boolean {
  const { waitingCount, batch, flushing, isBroken } = self.syncProcessor;
  const isIdle = waitingCount === 0 && batch.length === 0 && flushing === null;
  return !(isIdle || isBroken) || hasRetry(self);
}

function endingOf({ ending }: Server): Ending {
  assert(ending !== null, 'only a role that ends is left');
  return ending;
}

/** The sync processor has written all that was handed to it, or has died. */
export function onDrained(self: Server, out: ZabOutbox): void {
  if (hasEmptyLog(self)) return stopAtEmptyLog(self, out);
  // Each election then fails before it begins, as in `stopLooking`.
  if (cannotReadLog(self, self.database.lastProcessedZxid, out)) return leaveForElection(self, out);
  const { databaseAtEnd } = self.release;
  const isFastForwarded = databaseAtEnd === 'replayedFirst' && !endingOf(self).isLeader;
  if (databaseAtEnd !== 'reloaded' && (!isFastForwarded || lacksLog(self) || meetsDamage(self)))
    return readLog(self, out);
  if (databaseAtEnd === 'reloaded' && !reload(self)) return stopLooking(self, out);
  lookAgain(self, out);
}

/** Memory follows the log: beyond it, and, where it could not be written, back to it. Then the server looks for a leader. */
function readLog(self: Server, out: ZabOutbox): void {
  if (lacksLog(self) || meetsDamage(self)) {
    if (!reload(self)) return stopLooking(self, out);
  } else if (!fastForward(self, out)) return exitFor('gapInLog', out);
  lookAgain(self, out);
}

/** @returns Whether memory could be read from the disk again: it may be damaged, and some releases refuse a log with a gap. */
function reload(self: Server): boolean {
  if (damageAtLoad(self) !== null) return false;
  if (refusedInReplay(fromSnapshot(self.snapshots), self.log, self.release) !== null) return false;
  self.database = restored(self.snapshots, self.log, self);
  return true;
}

/**
 * Whether memory may hold what the log could not be given. Whatever the role has ended for: the log may fail while it is drained, or just before
 * the leader is lost for another reason.
 */
const lacksLog = ({ syncProcessor, config }: Server): boolean =>
  syncProcessor.isBroken && !isOn(config, 'ZOOKEEPER-4882');

/** Whether the replay fails, even if it has nothing to apply. The server then clears its database ("Error updating DB"). */
const meetsDamage = (self: Server): boolean =>
  failsReplay(self, self.database.lastProcessedZxid) && !isOn(self.config, 'ZOOKEEPER-2845');

/**
 * Replays what the log has beyond memory, committed or not: the next vote speaks for all that is logged (ZOOKEEPER-2845).
 *
 * @returns False at a gap that the release refuses: the exception ends the main thread, and with it the process ("Exiting normally").
 */
function fastForward(self: Server, out: ZabOutbox): boolean {
  if (isOn(self.config, 'ZOOKEEPER-2845')) return true;
  const refused = refusedInReplay(self.database, self.log, self.release);
  if (refused !== null) {
    observeGap(self, refused, out);
    return false;
  }
  const from = self.database.lastProcessedZxid;
  const before = self.database.tree.history.length;
  self.database = replayed(self.database, self.log, self);
  const to = self.database.lastProcessedZxid;
  const count = self.database.tree.history.length - before;
  if (count > 0) out.observe({ kind: 'fastForwarded', from, to, count });
  return true;
}

function observeGap(self: Server, zxid: Zxid, out: ZabOutbox): void {
  out.observe({
    kind: 'protocolViolation',
    class: 'state',
    what: 'committedLogGap',
    peer: self.id,
    zxid,
    expected: null,
  });
}

/** The database cannot be loaded: each election fails before it begins, and the server never votes again. Source: `QuorumPeer.run`. */
function stopLooking(self: Server, out: ZabOutbox): void {
  const reason = damageAtLoad(self);
  if (reason === null) observeGap(self, self.log.last()?.record.zxid ?? 0, out);
  else out.observe({ kind: 'logUnreadable', reason });
  leaveForElection(self, out);
}

/** A read-only server ends as a role does. If it meets damage then, the role that was elected fails at once. @returns Whether it does. */
export function stopsAfterReadOnly(self: Server, out: ZabOutbox): boolean {
  const reason = self.release.databaseAtEnd === 'reloaded' || meetsDamage(self) ? damageAtLoad(self) : null;
  if (reason === null) return false;
  out.observe({ kind: 'logUnreadable', reason });
  self.role = { kind: 'looking', election: null };
  return true;
}

const hasEmptyLog = ({ syncProcessor: { isBroken, failure } }: Server): boolean =>
  isBroken && failure?.hasEmptyFile === true;

/** The same where a file of the log has no header (ZOOKEEPER-2332). Source: `FileTxnLog.FileTxnIterator.goToNextLog`. */
function stopAtEmptyLog(self: Server, out: ZabOutbox): void {
  out.observe({ kind: 'logUnreadable' });
  leaveForElection(self, out);
}

/** An observer waits a moment before it looks, so that the voters need not answer it while they elect. */
function lookAgain(self: Server, out: ZabOutbox): void {
  if (self.reconfig.skipsElection) {
    dropAllLearners(self, out);
    return out.setTimer(NEXT_ROLE, 0);
  }
  leaveForElection(self, out);
  if (isParticipant(self) || !self.release.observersWait) return lookForLeader(self, out);
  out.setTimer('startup', takeRandom(self, OBSERVER_DELAY_MS, out) * 1_000);
}

function leaveForElection(self: Server, out: ZabOutbox): void {
  dropAllLearners(self, out);
  const { reason } = endingOf(self);
  self.ending = null;
  const from = serverState(self);
  assert(from !== 'LOOKING', 'only a role that was taken ends');
  self.role = { kind: 'looking', election: null };
  self.lookingSinceUs = processTimeUs(self);
  const { vote, round } = self.currentVote;
  out.observe({ kind: 'stateChanged', from, to: 'LOOKING', reason, leader: null, round, vote, voters: [] });
  out.observe({ kind: 'phaseChanged', phase: 'election' });
}

/** After a change of configuration the main thread takes its next role without an election. */
export const NEXT_ROLE = 'nextRole';

/** `zookeeper.observer.election.DelayMs`. */
const OBSERVER_DELAY_MS = 200;
