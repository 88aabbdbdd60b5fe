/**
 * A leader serves from the moment when a quorum has its history. Each half tick it sends a ping; each tick it checks that a quorum still answers.
 *
 * Source: `Leader.lead`, from `boolean tickSkip = true` on; `LearnerHandler.synced`, `ping`.
 */
import { withLastProcessed } from '../../server/database/database.ts';
import { leaveRole } from '../endRole.ts';
import { hasPendingQuorum, setReconfig } from '../../server/roles/reconfigState.ts';
import type { ZabItem } from '../../server/message.ts';
import { startServing } from '../../server/serving.ts';
import { containsQuorum } from '../../configuration/quorum.ts';
import { processTimeUs, type Server } from '../../server/server.ts';
import { countsAnyFollower } from '../../server/leader.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import { makeZxid } from '../../zxid.ts';
import { counts, isQuorumToServe, QUORUM_WAIT, votesInPending } from './acknowledgements.ts';
import { answersUntilTick, heardUs, unacknowledgedSinceUs } from '../../server/roles/contacts.ts';
import type { LeaderRole, LearnerHandler } from '../../server/roles/leaderRole.ts';
import { dropLearner, leaderRole, setLeader, editProposals } from '../../server/roles/leaderState.ts';
import { timeLimit } from '../../server/roles/learnerState.ts';
import { queueItem } from './packetsToLearner.ts';
import { stepDown } from './stepDown.ts';

/** Paper: end of phase 2. Source: `Leader.startZkServer`. */
export function startUp(self: Server, out: ZabOutbox): void {
  const role = leaderRole(self);
  const zxid = isOn(self.config, 'epoch-not-in-zxid') ? role.proposals.hzxid : makeZxid(role.epoch, 0);
  const unseenUs = untilSeenUs(self, role);
  out.cancelTimer(QUORUM_WAIT);
  setLeader(self, { step: 'broadcast', servesFromUs: self.elapsedUs + unseenUs });
  editProposals(self).lastCommitted = zxid;
  const { history } = self.database.tree;
  out.observe({
    kind: 'leaderEstablished',
    epoch: role.epoch,
    voters: role.newLeaderAcks,
    zxid: history.last()?.zxid ?? 0,
    historyLength: history.length,
    tookMs: Math.floor((processTimeUs(self) - self.lookingSinceUs) / 1_000),
  });
  startServing(self, role.epoch, out);
  self.database = withLastProcessed(self.database, zxid);
  out.setTimer('leaderLoop', unseenUs + halfTickUs(self));
}

/** @returns How long the main thread sleeps on before it looks whether there is a quorum. */
function untilSeenUs(self: Server, { quorumWaitEndsUs }: LeaderRole): number {
  if (!self.release.quorumSeenAtTick) return 0;
  const leftUs = quorumWaitEndsUs - processTimeUs(self);
  const tickUs = self.config.tickTime * 1_000;
  return ((leftUs % tickUs) + tickUs) % tickUs;
}

const halfTickUs = (self: Server): number => Math.floor(self.config.tickTime / 2) * 1_000;

export function onHalfTick(self: Server, out: ZabOutbox): void {
  const role = leaderRole(self);
  if (role.step === 'closing') return leaveRole(self, out); // The zxids have rolled over.
  const { waiter } = self.reconfig;
  // The loop needs the leader's lock, which a proposal or a commit holds while it writes the files of a configuration.
  if (waiter?.kind === 'propose' || waiter?.kind === 'commit')
    return setReconfig(self, { waiter: { ...waiter, delaysHalfTick: true } });
  const tick = role.tickSkip ? role.tick : role.tick + 1;
  if (self.syncProcessor.isBroken && !isOn(self.config, 'ZOOKEEPER-2247'))
    return stepDown(self, 'internalError', out);
  if (!role.tickSkip && !isOn(self.config, 'no-step-down')) {
    const synced = syncedAt(self, role, tick);
    const hasPending = hasPendingQuorum(self, synced) || isOn(self.config, 'ZOOKEEPER-1699');
    if (!isQuorumToServe(self, synced) || !hasPending || lacksOldQuorum(self, role, tick))
      return stepDown(self, 'notSufficientFollowers', out, synced);
  }
  setLeader(self, { tick, tickSkip: !role.tickSkip });
  pingAll(self, out);
  out.setTimer('leaderLoop', halfTickUs(self));
}

/**
 * How much longer than half a tick a half tick of a real leader lasts at least: `Leader.lead` waits for tickTime / 2 from a new start each
 * time. Recordings of release 3.8.0 show 2.5 to 20 ms. Here half ticks are exact, and the check allows for the difference.
 */
const HALF_TICK_LATE_US = 2_500;

/** The leader, and the voters among the learners that have answered in time, whether or not they are up to date. */
function syncedAt(self: Server, { handlers }: LeaderRole, tick: number): readonly number[] {
  const synced = [self.id];
  for (const handler of handlers) {
    const { sid } = handler;
    // ZooKeeper also counts an observer that is about to become a voter, which acknowledges nothing: see docs/reference/open-bugs.md.
    const isFollower = handler.learnerType === 'participant';
    const acknowledges = isFollower || isOn(self.config, 'observer-keeps-leader');
    const isCounted = countsAnyFollower(self)
      ? isFollower
      : counts(self, sid) || (acknowledges && votesInPending(self, sid));
    if (isCounted && !synced.includes(sid) && hasAnswered(self, handler, tick)) synced.push(sid);
  }
  return synced;
}

/** Before `info` has ended, a learner has not said who it is. */
const hasAnswered = (self: Server, handler: LearnerHandler, tick: number): boolean =>
  handler.step !== 'backlog' &&
  handler.step !== 'info' &&
  tick <= answersUntilTick(self, handler) &&
  !hasTimedOut(self, handler);

/** A proposal from the time of a change needs the old quorum even after it. ZooKeeper no longer checks for that one: see docs/reference/open-bugs.md. */
function lacksOldQuorum(self: Server, { proposals, handlers }: LeaderRole, tick: number): boolean {
  const oldest = proposals.outstanding[0];
  const old = oldest?.joint?.[0];
  if (oldest === undefined || old === undefined || old === self.config.quorum) return false;
  const followers = handlers.filter(
    (handler) => handler.learnerType === 'participant' && hasAnswered(self, handler, tick),
  );
  const possible = new Set([self.id, ...oldest.acks, ...followers.map(({ sid }) => sid)]);
  return !containsQuorum(old, [...possible]) && !isOn(self.config, 'old-quorum-still-needed');
}

/**
 * A learner that answered the ping of syncLimit ticks ago and nothing since: its read time-out ends within the next milliseconds. A real
 * leader's check comes later than that, and finds the handler's thread dead (`LearnerHandler.synced`: `isAlive()`). Without this line
 * the leader would stay for one more tick.
 */
function hasTimedOut(self: Server, handler: LearnerHandler): boolean {
  const { syncLimit, tickTime } = self.config;
  const leftUs = heardUs(self, handler) + syncLimit * tickTime * 1_000 - self.elapsedUs;
  // Below 0 all timers are overdue, because the process was paused: then the check comes first.
  return handler.step === 'serving' && leftUs >= 0 && leftUs <= 2 * syncLimit * HALF_TICK_LATE_US;
}

/** A learner that has acknowledged pings but not a proposal for syncLimit ticks is closed. */
function pingAll(self: Server, out: ZabOutbox): void {
  const { handlers, proposals } = leaderRole(self);
  const item: ZabItem = { type: 'packet', packet: { type: 'ping', zxid: proposals.lastProposed } };
  const limitUs = self.config.syncLimit * self.config.tickTime * 1_000;
  for (const handler of handlers) {
    if (!handler.isForwarding) continue; // Its sender has not started.
    const sinceUs = unacknowledgedSinceUs(self, handler);
    if (sinceUs !== null && self.elapsedUs - sinceUs >= limitUs && self.release.dropsSlowFollowers)
      dropLearner(self, handler, 'proposalTimeout', out, timeLimit(self, 'syncLimit'));
    else queueItem(handler, item, out);
  }
}
