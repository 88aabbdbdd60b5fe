/** Whether a write can succeed in a state of the world. The record of outages, claims, searches and the page all ask here. */
import { asServer, hasHistory, isServing, isVoter, type Server } from '../../../model/index.ts';
import { isInError, servesClients } from '../../../model/server/serving.ts';
import { wouldCommit } from '../../../model/protocol/leading/commit.ts';
import { failsNow } from '../../../sim/disk/diskCondition.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { ZabStates } from '../serverFacts.ts';

/** @returns Whether this server leads or runs alone, would commit a write now, and has a server that would answer it. */
export function canCommit(id: ProcessId, states: ZabStates): boolean {
  const server = runningAt(states, id);
  const role = server?.role.kind;
  if (server === null || (role !== 'leading' && role !== 'standalone')) return false;
  if (!isServing(server) || isHung(server, states)) return false;
  const logging = inContact(server, states).filter((one) => obstacleOf(one, states) === null);
  return role === 'standalone' ? logging.length > 0 : wouldCommit(server, logging);
}

/** @returns The leader, or single server, that can get and commit a client's write now; null during an outage. */
export const writableLeader = (states: ZabStates): ProcessId | null =>
  states.servers.find((id) => canCommit(id, states) && takesClients(id, states)) ?? null;

/** A leader leaves clients to its learners with `leaderServes=no`, and before 3.4.6 until its next tick. Source: `Leader.lead`. */
function takesClients(id: ProcessId, states: ZabStates): boolean {
  const takes = (server: Readonly<Server> | null): boolean => server !== null && servesClients(server);
  const leader = runningAt(states, id) as Readonly<Server>;
  return takes(leader) || reachedLearners(leader, states).some((one) => takes(runningAt(states, one)));
}

/** @returns The servers through which a write can succeed now: each leader that can commit, with the learners that it reaches. */
export function servingServers(states: ZabStates): readonly ProcessId[] {
  const serving: ProcessId[] = [];
  for (const id of states.servers) {
    const server = runningAt(states, id);
    if (server === null || !canCommit(id, states)) continue;
    const isUpToDate = (one: ProcessId): boolean => isServing(runningAt(states, one) ?? server);
    serving.push(id, ...reachedLearners(server, states).filter(isUpToDate));
  }
  return serving.filter(
    (one) => !states.hangs(one, 'commit') && !isInError(runningAt(states, one) as Server),
  );
}

/** Whether no thread is left to propose a write, or none to answer it. */
export const isHung = (leader: Readonly<Server>, states: ZabStates): boolean =>
  states.hangs(leader.id, 'prep') || hasNoAnswer(leader, states);

/** Whether the `commit` thread hangs on each server that takes clients for this leader. */
export function hasNoAnswer(leader: Readonly<Server>, states: ZabStates): boolean {
  const servesItself = leader.config.leaderServes || leader.role.kind !== 'leading';
  if (servesItself && !states.hangs(leader.id, 'commit')) return false;
  const learners = reachedLearners(leader, states);
  return (servesItself || learners.length > 0) && learners.every((id) => states.hangs(id, 'commit'));
}

/** @returns Why a running server would not log a proposal; null if it would. */
export function obstacleOf(id: ProcessId, states: ZabStates): 'full' | 'failing' | 'hung' | null {
  const { condition } = states.diskOf(id);
  const server = asServer(states.stateOf(id));
  if (condition.isFull) return 'full';
  const fails = failsNow(condition, 'append') || (server?.config.forceSync && failsNow(condition, 'sync'));
  if (fails === true || server?.syncProcessor.isBroken === true) return 'failing';
  return states.hangs(id, 'sync') ? 'hung' : null;
}

/** The leader, and the followers that get its proposals and can answer. */
export function inContact(leader: Readonly<Server>, states: ZabStates): readonly ProcessId[] {
  const servers = [leader.id];
  for (const id of reachedLearners(leader, states))
    if (asServer(states.stateOf(id))?.role.kind === 'following') servers.push(id);
  return servers;
}

function reachedLearners({ id, role }: Readonly<Server>, states: ZabStates): readonly ProcessId[] {
  const reached: ProcessId[] = [];
  if (role.kind !== 'leading') return reached;
  for (const handler of role.handlers) {
    const { sid, connection } = handler;
    const learner =
      hasHistory(handler) && !states.isHindered(id, sid, connection) ? runningAt(states, sid)?.role : null;
    const follows = (learner?.kind === 'following' || learner?.kind === 'observing') && learner.leader === id;
    if (follows && areLinked(id, sid, states) && !states.hangs(sid, 'main')) reached.push(sid);
  }
  return reached;
}

export const areLinked = (a: ProcessId, b: ProcessId, states: ZabStates): boolean =>
  states.isLinked(a, b) && states.isLinked(b, a);

/** @returns The server, if it has started up and is not paused. */
export function runningAt(states: ZabStates, id: ProcessId): Readonly<Server> | null {
  const server = states.isPaused(id) ? null : asServer(states.stateOf(id));
  if (server === null) return null;
  // While a process starts up it looks for no leader yet, so it has no vote.
  const isStartingUp =
    server.role.kind === 'looking' && server.proposal === null && !server.reconfig.isElectionHalted;
  return isStartingUp && isVoter(server.config.quorum, id) ? null : server;
}
