/**
 * When faults have ended: since when, which servers are left to themselves, and how long they may take.
 *
 * Owed is something only to servers that all see each other, are seen by no other server, and are fast enough: ZooKeeper promises nothing
 * where some see each other and others do not, for one of them may call the rest to elections without end.
 */
import type { Fault, Knowledge, ProcessId, ProcessStates, SeenObservation, Target } from '../../sim/index.ts';
import { targetsIn } from '../../sim/faults/targets.ts';
import { disturbanceIn, type StallCommand } from '../client/faults/clientFault.ts';
import type { Configuration } from '../configuration/configuration.ts';
import { isStoppedByDamage } from '../server/database/damage.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import { isJointQuorum, isQuorum } from './reference/quorums.ts';
import { bearableUs, slowedBy } from './slowServers.ts';
import { isLag } from '../server/vocabulary.ts';
import { equalValues } from '../../sim/data/equalValues.ts';
import { mapped } from '../../sim/data/mapped.ts';
import { allInForce } from '../../sim/faults/inForce.ts';
import { hasBadAddress } from '../server/binding.ts';

/** What disturbs: faults, links that flap, processes that end themselves or stop voting; and starts, for whom to count on is known once they have read their disks; and other quorums. */
export const DISTURBING = [
  'fault',
  'linkCut',
  'linkHeal',
  'retransmitted',
  'exit',
  'logUnreadable',
  'recovered',
  'configurationSeen',
  'configurationActivated',
] as const;

export interface QuietTail {
  /** Time of the last disturbance, in microseconds; where that settled the servers, when the last of what was slow before has come. */
  sinceUs: number;
  /** Servers that have ever been slow, and were not settled since: what they do, or did then, may take longer than the bound knows. */
  slow: readonly ProcessId[];
  /** Servers whose names have ever failed to resolve, and were not settled since: others remember a failed lookup. */
  unresolved: readonly ProcessId[];
  /** Those, and the processes whose messages a fault in force holds or loses. */
  held: readonly ProcessId[];
  /** The servers that are left to themselves and have a quorum; null: nothing is owed to anybody. */
  calm: readonly ProcessId[] | null;
  /** How long they may take until a leader is established, in microseconds. */
  boundUs: number;
  /** Number of the event of the last disturbance. */
  disturbedIn: number;
  /** The client that it concerns, if it has changed nothing for any other process. */
  onlyClient: ProcessId | null;
}

/** With each disturbance the quiet begins again. */
export const quietTail: Knowledge<QuietTail, ZabProcess> = {
  watches: DISTURBING,
  init: () => ({
    sinceUs: 0,
    slow: [],
    unresolved: [],
    held: [],
    calm: null,
    boundUs: 0,
    disturbedIn: -1,
    onlyClient: null,
  }),
  copy: ({ sinceUs, slow, unresolved, held, calm, boundUs, disturbedIn, onlyClient }) => ({
    sinceUs,
    slow,
    unresolved,
    held,
    calm,
    boundUs,
    disturbedIn,
    onlyClient,
  }),
  note(tail, seen, states, event) {
    if (!isDisturbance(seen)) return;
    tail.onlyClient = onlyClientIn(seen, states);
    // A partition has a row for each link. All rows of an event are seen after it, so the first is enough.
    if (event === tail.disturbedIn && seen.kind !== 'fault') return;
    tail.disturbedIn = event ?? -1;
    if (seen.kind === 'fault') {
      const fault = seen.data as Fault;
      noteSlowness(tail, fault, states);
      // A start may take longer than the settings of its ensemble say.
      const { startupMs = 0 } = ('argument' in fault ? Object(fault.argument) : {}) as { startupMs?: number };
      tail.sinceUs = Math.max(tail.sinceUs, seen.atUs + startupMs * 1_000);
      if (fault.kind === 'settle') noteSettled(tail, fault.processes, states);
      // Tuned: thousands of clients may be killed or paused, which holds no message.
      if (fault.kind !== 'kill' && fault.kind !== 'pause') tail.held = tail.unresolved.concat(heldIn(states));
    }
    tail.sinceUs = Math.max(tail.sinceUs, seen.atUs);
    const calm = calmServers(tail, states);
    const before = tail.calm;
    tail.calm = calm === null ? null : mapped(calm, ({ id }) => id);
    if (!equalValues(before, tail.calm)) tail.onlyClient = null;
    tail.boundUs = (calm ?? []).reduce(
      (us, { config }) => Math.max(us, (recoveryBoundMs(config) + config.process.followerLagMs) * 1_000),
      0,
    );
  },
};

/** A fault of several links has a row for each of them, too. */
function onlyClientIn(
  { kind, data }: SeenObservation,
  { servers }: ProcessStates<ZabProcess>,
): ProcessId | null {
  const { from, to } = data as { readonly from?: Target; readonly to?: Target };
  const named = kind === 'fault' ? targetsIn(data as Fault) : [from, to];
  const clients = named.filter((id) => typeof id !== 'number' || !servers.includes(id));
  const [client] = clients;
  return clients.length === 1 && named.length <= 2 && typeof client === 'number' ? client : null;
}

/** A request of a client is not a fault. */
export const isDisturbance = ({ kind, data }: SeenObservation): boolean =>
  kind === 'fault'
    ? (data as Fault).kind !== 'command' || isAgainstClient(data as Fault) || isLag(data as Fault)
    : DISTURBING.some((disturbing) => disturbing === kind);

function isAgainstClient(fault: Fault): boolean {
  const kind = disturbanceIn(fault)?.fault.kind;
  const command = fault.kind === 'command' ? (fault.command as Partial<StallCommand> | null) : null;
  return kind === 'isolate' || kind === 'rejoin' || command?.do === 'stallLog';
}

function noteSlowness(ghost: QuietTail, fault: Fault, states: ProcessStates<ZabProcess>): void {
  const slowed = slowedBy(fault, states);
  if (slowed.length > 0) ghost.slow = [...new Set([...ghost.slow, ...slowed])];
  if (fault.kind === 'name' && typeof fault.process === 'number' && !ghost.unresolved.includes(fault.process))
    ghost.unresolved = [...ghost.unresolved, fault.process];
}

/** What `heal` does not end. What was forgotten or moved can take minutes until a server notices. */
const OF_MESSAGES = ['hold', 'loss', 'forget', 'move'] as const;

const heldIn = (states: ProcessStates<ZabProcess>): readonly ProcessId[] =>
  allInForce(states, OF_MESSAGES).flatMap(({ on }) =>
    on.kind === 'move' ? on.process : [on.process, on.peer],
  );

function noteSettled(ghost: QuietTail, settled: readonly Target[], states: ProcessStates<ZabProcess>): void {
  ghost.slow = ghost.slow.filter((id) => !settled.includes(id));
  ghost.unresolved = ghost.unresolved.filter((id) => !settled.includes(id));
  ghost.sinceUs = states.underWayUntilUs();
}

type Group = readonly Readonly<Server>[];

function calmServers({ slow, held }: QuietTail, states: ProcessStates<ZabProcess>): Group | null {
  const left: Readonly<Server>[] = [];
  for (const id of states.servers) {
    const server = asServer(states.stateOf(id));
    if (server !== null && !states.isPaused(id) && !isStoppedByDamage(server)) left.push(server);
  }
  const isSlow = ({ id, binding }: Readonly<Server>): boolean =>
    slow.includes(id) || held.includes(id) || hasBadAddress(binding);
  while (left.length > 0) {
    const group = takeReachable(left, states);
    if (!group.some(isSlow) && hasQuorum(group) && areAllNear(group, states)) return group;
  }
  return null;
}

/** A server whose `zoo.cfg` has a wrong address for another is as good as cut off from it. */
function areAllNear(group: Group, states: ProcessStates<ZabProcess>): boolean {
  return group.every((server) => {
    const { id: from, config } = server;
    const limitUs = bearableUs(server);
    const isNear = (to: ProcessId): boolean =>
      states.isLinked(from, to) &&
      !states.isHindered(from, to) &&
      states.latencyBoundUs(from, to) <= limitUs &&
      !config.misaddressed.includes(to) &&
      !config.wrongQuorumPorts.includes(to);
    return group.every(({ id }) => id === from || isNear(id));
  });
}

/**
 * Removes the first server from the list, and all that can be reached from it, over others too, in whatever direction.
 *
 * @returns These, in the order of their sids.
 */
function takeReachable(left: Readonly<Server>[], states: ProcessStates<ZabProcess>): Group {
  const { id: first } = left[0] as Server;
  if (left.every(({ id }) => id === first || states.isLinked(first, id))) return left.splice(0);
  const group = left.splice(0, 1);
  for (const { id } of group) {
    let kept = 0;
    for (const other of left) {
      if (states.isLinked(id, other.id) || states.isLinked(other.id, id)) group.push(other);
      else left[kept++] = other;
    }
    if (kept < left.length) left.length = kept;
  }
  return group.sort((a, b) => a.id - b.id);
}

/**
 * Each of them must have a quorum, by its own active and pending configuration. A server that does not trust its empty database has no vote that
 * counts.
 */
function hasQuorum(servers: Group): boolean {
  const trusted = mapped(
    servers.filter(({ isUntrusted }) => !isUntrusted),
    ({ id }) => id,
  );
  return servers.every((server) => isJointQuorum(server, trusted));
}

/**
 * Roles that were taken in vain end after the three waits of a leader, or the tries to connect of a learner; elections that were under way poll
 * at most at the longest interval, and redial. Then a leader is elected and has three waits to succeed; and all that once more, for the
 * votes of a server that went away in between.
 *
 * @returns How long a quorum of servers with these settings may take until it has an established leader, in milliseconds.
 *
 * Source: `Leader.lead`, `Learner.connectToLeader`, `FastLeaderElection.lookForLeader`.
 */
export function recoveryBoundMs(
  config: Pick<
    Configuration,
    | 'startupMs'
    | 'tickTime'
    | 'initLimit'
    | 'syncLimit'
    | 'cnxTimeout'
    | 'connectToLearnerMasterLimit'
    | 'maxNotificationInterval'
  >,
): number {
  const { startupMs, tickTime, initLimit, syncLimit, cnxTimeout } = config;
  const waitsMs = (3 * initLimit + config.connectToLearnerMasterLimit) * tickTime;
  const pollsMs = 3 * config.maxNotificationInterval;
  const onceMs = waitsMs + cnxTimeout + syncLimit * tickTime;
  return startupMs + pollsMs + 2 * onceMs;
}

/** @returns The established leader among the calm servers, with a quorum of them up to date; or null. */
export function establishedLeader(
  { calm }: Readonly<QuietTail>,
  states: ProcessStates<ZabProcess>,
): Readonly<Server> | null {
  for (const id of calm ?? []) {
    const server = asServer(states.stateOf(id));
    if (server?.role.kind !== 'leading' || server.role.step !== 'broadcast') continue;
    const { quorum } = server.config;
    const upToDate = (calm ?? []).filter((other) => other === id || serves(other, id, states));
    if (isQuorum(quorum, upToDate)) return server;
  }
  return null;
}

function serves(id: ProcessId, leader: ProcessId, states: ProcessStates<ZabProcess>): boolean {
  const role = asServer(states.stateOf(id))?.role;
  return role?.kind === 'following' && role.leader === leader && role.stage.kind === 'broadcasting';
}
