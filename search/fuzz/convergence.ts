/** Whether the servers that get no more faults in the second act recover. */
import {
  containsQuorum,
  counterOf,
  isMember,
  isServing,
  pendingOf,
  dataAt,
  type Server,
} from '../../model/index.ts';
import { hasBadAddress } from '../../model/server/binding.ts';
import { isStoppedByDamage } from '../../model/server/database/damage.ts';
import { hasBothQuorums } from '../../model/server/roles/reconfigState.ts';
import { equalValues, type ProcessId } from '../../sim/index.ts';
import { conditionsOf } from '../../scenarios/run/account/conditions.ts';
import { lostMembersOf } from '../../scenarios/run/account/leaderless.ts';
import { chronicleOf } from '../../scenarios/run/chronicle.ts';
import type { FuzzMessage } from '../text/fuzz.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import { establishedLeader, serverAt, type ZabStates } from '../../scenarios/run/serverFacts.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { FRESH } from './drawStory.ts';
import type { Swarm } from './swarm.ts';

export type Convergence =
  /** How many virtual milliseconds after the last fault they agreed again, and with which `tickTime`. */
  | { readonly kind: 'recoverable'; readonly tookMs: number; readonly tickTime: number | undefined }
  | { readonly kind: 'unrecoverable'; readonly because: FuzzMessage };

/** When the second act begins, and for which servers. */
type Settled = Pick<Swarm, 'busyMs' | 'core'>;

/**
 * @returns Whether a quorum of the core runs, and all that run follow one established leader and have applied
 *   a write of the second act. A server that has ended itself does not count: nothing starts it again.
 */
export function hasConverged(run: ZabRun, { busyMs, core }: Settled): boolean {
  const { world } = run;
  if (world.nowUs <= busyMs * 1_000) return false;
  const states = world.states();
  const alone = core.length === 1 ? serverAt(states, core[0] as ProcessId) : null;
  if (alone?.role.kind === 'standalone') return dataAt(alone, FRESH) !== null;
  const leader = leaderOf(core, states);
  if (leader === null) return false;
  const running = core.filter((id) => serverAt(states, id) !== null);
  // A server that was removed may know no member that still runs.
  const members = leader.config.reconfigEnabled
    ? running.filter((id) => isMember(leader.config.membership, id))
    : running;
  return hasQuorum(running, states) && members.every((id) => hasCaughtUp(serverAt(states, id), leader.id));
}

/** The first act of a story may end before the time that its configuration allows. */
export function settledIn({ steps }: Scenario, { busyMs, core }: Settled): Settled {
  const step = steps.find((one) => 'settle' in one);
  return { busyMs: step !== undefined && 'at' in step ? micros(step.at) / 1_000 : busyMs, core };
}

/** A client that has lost its server takes this long to find another. */
const AUDIT_US_MAX = 3_000_000;

/** Servers that reach each other have exchanged their configurations by then. */
const HOPELESS_US = 2_000_000;

/** Ends a run when the last write has reached all servers, and the clients have the replies to their last reads. */
export class Audit {
  private readonly settled: Settled;
  private convergedUs: number | null = null;

  /** Since when the settled servers cannot all recover. */
  private hopelessUs: number | null = null;

  constructor(settled: Settled) {
    this.settled = settled;
  }

  /** Whether the second act can end, because too few servers run, or one refuses the leader. Nothing changes that. */
  isHopeless({ world }: ZabRun): boolean {
    if (world.nowUs <= this.settled.busyMs * 1_000) return false;
    const running = this.settled.core.flatMap((id) => serverAt(world.states(), id) ?? []);
    const ids = running.map(({ id }) => id);
    // One that lacks a quorum ends no election, so the others cannot count on it.
    const able = running.filter((server) => hasBothQuorums(server, ids));
    const ableIds = able.map(({ id }) => id);
    const mayServe = running.some(isServing) || able.some((server) => hasBothQuorums(server, ableIds));
    if (mayServe && laterEpoch(ids, world.states()) === null) this.hopelessUs = null;
    else this.hopelessUs ??= world.nowUs;
    return world.nowUs - (this.hopelessUs ?? world.nowUs) > HOPELESS_US;
  }

  /** Whether a server keeps refusing its leader. It joins and leaves without a pause until there is another election. */
  isRefused(run: ZabRun): boolean {
    return this.isHopeless(run) && laterEpoch(this.settled.core, run.world.states()) !== null;
  }

  isOver(run: ZabRun): boolean {
    const { world } = run;
    if (this.convergedUs === null) {
      if (hasConverged(run, this.settled)) this.convergedUs = world.nowUs;
      return false;
    }
    const isWaiting = (id: ProcessId): boolean => {
      const state = world.stateOf(id);
      const handle = state?.kind === 'client' && !world.isPaused(id) ? state.handle : null;
      return handle !== null && handle.queue.length + handle.unanswered.length > 0;
    };
    return world.nowUs - this.convergedUs > AUDIT_US_MAX || !world.ids.some(isWaiting);
  }

  verdictOf(run: ZabRun): Convergence {
    if (this.convergedUs === null) return convergenceOf(run, this.settled);
    return recovered(run, this.settled, this.convergedUs);
  }
}

function recovered({ world }: ZabRun, { busyMs, core }: Settled, atUs: number): Convergence {
  const [server] = core.flatMap((id) => serverAt(world.states(), id) ?? []);
  return { kind: 'recoverable', tookMs: atUs / 1_000 - busyMs, tickTime: server?.config.tickTime };
}

/** The established leader, where the core has one. */
function leaderOf(core: readonly ProcessId[], states: ZabStates): Readonly<Server> | null {
  const leader = establishedLeader(states);
  return leader !== null && core.includes(leader) ? serverAt(states, leader) : null;
}

function hasCaughtUp(server: Readonly<Server> | null, leader: ProcessId): boolean {
  if (server === null || dataAt(server, FRESH) === null) return false;
  const { role } = server;
  if (role.kind === 'leading') return server.id === leader;
  if (role.kind !== 'following' && role.kind !== 'observing') return false;
  return role.leader === leader && role.stage.kind === 'broadcasting';
}

/** @returns The verdict on a run that has ended and in which nothing broke. */
export function convergenceOf(run: ZabRun, swarm: Settled): Convergence {
  if (hasConverged(run, swarm)) return recovered(run, swarm, run.world.nowUs);
  return { kind: 'unrecoverable', because: reasonOf(run, swarm) };
}

/**
 * Reasons why a quorum of ZooKeeper servers may not recover although no fault is left. The most certain
 * reason comes first.
 */
function reasonOf(run: ZabRun, { core }: Settled): FuzzMessage {
  const states = run.world.states();
  const running = core.filter((id) => serverAt(states, id) !== null);
  return (
    lostMember(run, core, running) ??
    missingMembers(running, states) ??
    missingQuorum(run, core, running) ??
    untrustedQuorum(running, states) ??
    damagedFiles(running, states) ??
    badAddresses(running, states) ??
    laterEpoch(running, states) ??
    lostPacket(run, running) ??
    differentVotes(running, states) ??
    lateLeader(running, states) ??
    newAddresses(run, running) ?? { id: 'fuzz.unexplained', params: {} }
  );
}

/** No fault is left, and nothing but that server is missing. Such runs are counted together, so the message names no server. */
function lostMember(
  run: ZabRun,
  core: readonly ProcessId[],
  running: readonly ProcessId[],
): FuzzMessage | null {
  const states = run.world.states();
  const lost = lostMembersOf(run).filter((id) => core.includes(id));
  const isBlocked = running.length === 0 ? lost.length > 0 : missingMembers(running, states) !== null;
  if (leaderOf(running, states) !== null || !isBlocked) return null;
  return missingMembers([...running, ...lost], states) === null
    ? { id: 'fuzz.lostMember', params: {} }
    : null;
}

/** After a change of the members, a server may need others than those that run: of a pending configuration, or of an old one. */
function missingMembers(running: readonly ProcessId[], states: ZabStates): FuzzMessage | null {
  for (const server of running.flatMap((id) => serverAt(states, id) ?? [])) {
    if (!server.config.reconfigEnabled || isServing(server)) continue;
    const lacking = [server.config.membership, pendingOf(server)].find(
      (one) => one !== null && !containsQuorum(one.quorum, running),
    );
    if (lacking === undefined || lacking === null) continue;
    const servers = lacking.quorum.voters.filter((id) => !running.includes(id));
    return { id: 'fuzz.missingMembers', params: { server: server.id, servers } };
  }
  return null;
}

/** Servers that do not start, or that ended themselves when their disks failed. Nothing starts them again. */
function missingQuorum(
  run: ZabRun,
  core: readonly ProcessId[],
  running: readonly ProcessId[],
): FuzzMessage | null {
  if (hasQuorum(running, run.world.states())) return null;
  const down = core.filter((id) => !running.includes(id));
  const { exits } = chronicleOf(run);
  const refusing = down.flatMap((server) => {
    const refusal = exits.findLast((exit) => exit.server === server)?.refusal;
    return refusal === undefined || refusal === null ? [] : [{ server, refusal }];
  });
  if (refusing.length > 0) return { id: 'fuzz.refused', params: { refusing } };
  return { id: 'fuzz.exited', params: { servers: down } };
}

/** A server with an untrusted empty database has no vote. It joins a leader, but cannot help to elect one. */
function untrustedQuorum(running: readonly ProcessId[], states: ZabStates): FuzzMessage | null {
  const untrusted = running.filter((id) => serverAt(states, id)?.isUntrusted === true);
  const trusted = running.filter((id) => !untrusted.includes(id));
  return untrusted.length === 0 || hasQuorum(trusted, states)
    ? null
    : { id: 'fuzz.untrusted', params: { servers: untrusted } };
}

function damagedFiles(running: readonly ProcessId[], states: ZabStates): FuzzMessage | null {
  const servers = running.flatMap((id) => serverAt(states, id) ?? []).filter(isStoppedByDamage);
  return servers.length === 0
    ? null
    : { id: 'fuzz.damaged', params: { servers: servers.map(({ id }) => id) } };
}

/**
 * A server that has promised a later epoch than its leader's refuses that leader. It joins after another
 * election at the earliest.
 */
function laterEpoch(running: readonly ProcessId[], states: ZabStates): FuzzMessage | null {
  const leader = leaderOf(running, states);
  if (leader?.role.kind !== 'leading') return null;
  const { epoch } = leader.role;
  for (const id of running) {
    const promised = serverAt(states, id)?.acceptedEpoch ?? 0;
    if (promised > epoch)
      return { id: 'fuzz.laterEpoch', params: { server: id, promised, leader: leader.id, epoch } };
  }
  return null;
}

/** Until 3.4.5 a server joins a leader only if a quorum names it with the same round (ZOOKEEPER-1732). */
function differentVotes(running: readonly ProcessId[], states: ZabStates): FuzzMessage | null {
  const leader = leaderOf(running, states);
  if (leader === null || leader.release.votesOfEpoch) return null;
  const servers = running.filter((id) => serverAt(states, id)?.role.kind === 'looking');
  const votes = running.filter((id) => !servers.includes(id)).map((id) => serverAt(states, id)?.currentVote);
  if (servers.length === 0 || votes.every((vote) => equalValues(vote, leader.currentVote))) return null;
  return { id: 'fuzz.differentVotes', params: { servers } };
}

/** A leader may use all the time that it has, and then the clients have stopped trying. */
function lateLeader(running: readonly ProcessId[], states: ZabStates): FuzzMessage | null {
  const leader = leaderOf(running, states);
  if (leader?.role.kind !== 'leading' || counterOf(leader.role.proposals.lastProposed) > 0) return null;
  const areServing = running.flatMap((id) => serverAt(states, id) ?? []).every(isServing);
  return areServing ? { id: 'fuzz.lateLeader', params: { leader: leader.id } } : null;
}

/** A server may keep a dead connection, or the old address, for minutes or for good. */
function newAddresses(run: ZabRun, running: readonly ProcessId[]): FuzzMessage | null {
  const servers = running.filter((id) => conditionsOf(run)?.moved.includes(id) === true);
  return servers.length === 0 ? null : { id: 'fuzz.moved', params: { servers } };
}

function badAddresses(running: readonly ProcessId[], states: ZabStates): FuzzMessage | null {
  const isBad = running
    .flatMap((id) => serverAt(states, id) ?? [])
    .some(({ binding }) => hasBadAddress(binding));
  return isBad ? { id: 'fuzz.badAddress', params: {} } : null;
}

/** Only a message that was lost several times takes this long. */
const RESENT_MS = 5_000;

/**
 * TCP doubles its wait after each loss, up to two minutes, and continues waiting after the fault has ended. What comes later on the connection
 * waits, too.
 */
function lostPacket({ world }: ZabRun, running: readonly ProcessId[]): FuzzMessage | null {
  for (const { kind, atUs, process: to, peer: from } of world.inFlight()) {
    if (kind !== 'message' || atUs === null || !running.includes(from) || !running.includes(to)) continue;
    const inMs = (atUs - world.nowUs) / 1_000;
    if (inMs > RESENT_MS)
      return { id: 'fuzz.lostPacket', params: { from, to, seconds: Math.ceil(inMs / 1_000) } };
  }
  return null;
}

function hasQuorum(ids: readonly ProcessId[], states: ZabStates): boolean {
  const [newest] = ids
    .flatMap((id) => serverAt(states, id) ?? [])
    .sort((a, b) => b.config.membership.version - a.config.membership.version);
  return newest !== undefined && containsQuorum(newest.config.quorum, ids);
}
