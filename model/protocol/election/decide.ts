/**
 * The end of an election. A quorum agrees: the server waits 200 ms for a better vote, so that one that starts a moment later can still win.
 * Then it leads, or follows the leader that was elected.
 *
 * Source: `FastLeaderElection.lookForLeader`, the loop around `recvqueue.poll(finalizeWait)`; `setPeerState`, `leaveInstance`;
 * `QuorumPeer.setCurrentVote`.
 */
import { assert } from '../../../sim/index.ts';
import { stopsAfterReadOnly } from '../endRole.ts';
import { lead } from '../leading/lead.ts';
import { followLeader } from '../learning/followLeader.ts';
import { setReconfig } from '../../server/roles/reconfigState.ts';
import type { Notification } from '../../server/message.ts';
import {
  type Election,
  isParticipant,
  processTimeUs,
  type Server,
  serverState,
} from '../../server/server.ts';
import { endReadOnly } from '../../server/sessions/readOnly.ts';
import { isOn } from '../../bugs/variants.ts';
import type { ZabOutbox } from '../../server/vocabulary.ts';
import type { ServerState, Vote } from '../../server/vote.ts';
import { ignoreNotification, setElection } from './lookForLeader.ts';
import { compareWithOurs } from './tally.ts';

/** `FastLeaderElection.finalizeWait`, in milliseconds. */
export const FINALIZE_WAIT_MS = 200;

export function startFinalizeWait(self: Server, election: Election, out: ZabOutbox): void {
  setElection(self, election);
  if (isOn(self.config, 'no-finalize-wait')) return onFinalizeTimeout(self, out);
  out.cancelTimer('poll');
  out.setTimer('finalize', FINALIZE_WAIT_MS * 1_000);
  out.observe({ kind: 'finalizeWaitStarted', ms: FINALIZE_WAIT_MS });
}

/**
 * A better vote goes back to the end of the queue, and the main loop continues. Any other message is thrown away, whatever its sender, state
 * and round, and restarts the wait.
 */
export function takeWhileFinalizing(
  self: Server,
  election: Election,
  from: number,
  notification: Notification,
  out: ZabOutbox,
): void {
  const { vote, round, state } = notification;
  if (vote === null || !compareWithOurs(self, { from, vote, round, state }, 'proposal', out).accepted) {
    ignoreNotification(from, 'discarded', out);
    out.setTimer('finalize', FINALIZE_WAIT_MS * 1_000);
    out.observe(
      round > self.logicalClock
        ? { kind: 'finalizeWaitRenewed', from, higherRound: round }
        : { kind: 'finalizeWaitRenewed', from },
    );
    return;
  }
  const { recvset, outOfElection, pollMs } = election;
  setElection(self, { recvset, outOfElection, pollMs, finalizing: null });
  out.observe({ kind: 'finalizeWaitBroken', from, vote });
  out.cancelTimer('finalize');
  out.post('main', { type: 'envelope', peer: from, notification });
  out.setTimer('poll', pollMs * 1_000);
}

/** No better vote has come: the server decides for its own. */
export function onFinalizeTimeout(self: Server, out: ZabOutbox): void {
  const { role, proposal, logicalClock } = self;
  assert(role.kind === 'looking' && role.election !== null, 'only an election under way waits for its end');
  const voters = role.election.finalizing;
  assert(voters !== null && proposal !== null, 'the wait began with a quorum for our proposal');
  out.observe({ kind: 'finalizeWaitExpired' });
  decide(self, { vote: proposal, round: logicalClock, voters, reason: 'electedByVotes' }, out);
}

export interface Decision {
  readonly vote: Vote;
  readonly round: number;
  readonly voters: readonly number[];
  readonly reason: 'electedByVotes' | 'joinedLeader';
}

/**
 * State and current vote change together here. In ZooKeeper the state changes first, so for an instant a server may answer with its new state
 * and its old vote. The connections stay open, and the election receiver continues answering.
 */
export function decide(self: Server, { vote, round, voters, reason }: Decision, out: ZabOutbox): void {
  const from = serverState(self);
  assert(from === 'LOOKING', 'only a server that is looking decides');
  self.currentVote = { vote, round };
  const wasReadOnly = self.service.isReadOnly;
  endReadOnly(self, out);
  out.cancelTimer('poll');
  out.cancelTimer('finalize');
  out.clear('main');
  out.block('main');
  if (wasReadOnly && stopsAfterReadOnly(self, out)) return;
  out.observe({
    kind: 'stateChanged',
    from,
    to: stateUnder(self, vote.leader),
    reason,
    leader: vote.leader,
    round,
    vote,
    voters,
  });
  if (vote.leader === self.id) lead(self, voters, out);
  else followLeader(self, vote.leader, out);
}

/** The role before has ended for a new configuration, which says what comes next. Source: `QuorumPeer.updateServerState`. */
export function takeDesignatedRole(self: Server, out: ZabOutbox): void {
  const { vote, round } = self.currentVote;
  const { leader } = vote;
  const from = serverState(self);
  self.ending = null;
  self.lookingSinceUs = processTimeUs(self);
  setReconfig(self, { skipsElection: false });
  const to = stateUnder(self, leader);
  out.observe({ kind: 'stateChanged', from, to, reason: 'reconfigured', leader, round, vote, voters: [] });
  if (leader === self.id) lead(self, [], out);
  else followLeader(self, leader, out);
}

const stateUnder = (self: Server, leader: number): ServerState => {
  if (leader === self.id) return 'LEADING';
  return isParticipant(self) ? 'FOLLOWING' : 'OBSERVING';
};
