/**
 * Symmetry of servers. Ids decide elections, but a leader that broadcasts treats its learners alike. So while no election can come, two
 * states that differ only in which learner has come how far are one state.
 */
import type { Server } from '../../model/index.ts';
import type { LeaderRole } from '../../model/server/roles/leaderRole.ts';
import { LEARNER_READ } from '../../model/server/roles/leaderState.ts';
import { LEADER_READ } from '../../model/server/roles/learnerState.ts';
import { channelPlace } from '../../sim/choices/choices.ts';
import { HEALTHY } from '../../sim/disk/diskCondition.ts';
import type { ConnectionId, ProcessId } from '../../sim/index.ts';
import { trueClock } from '../../sim/kernel/clock.ts';
import type { Process } from '../../sim/kernel/process.ts';
import { boundNames, leftOf } from './bound.ts';
import { namesAmong } from './connectionNames.ts';
import { addConnection, partOfEvent, partOfProcess, type ProcessPart, type ZabBranch } from './hashes.ts';
import type { Cast } from './moves.ts';
import { hash, type NameOf, NOTHING, Words } from './stateHash.ts';
import { allInForce } from '../../sim/faults/inForce.ts';

/** The name of each connection between the leader and an interchangeable learner. */
const TO_LEADER = -3;

export class Symmetry {
  /** The learners that are interchangeable. */
  readonly learners: readonly ProcessId[];
  /** Their connections to the leader, in the same order. */
  private readonly connections: readonly ConnectionId[];
  private readonly leader: Readonly<Server>;
  private readonly servers: readonly ProcessId[];
  /** Index: process. What was hashed last: most of the next state is the same. */
  private readonly parts: ProcessPart[] = [];

  private constructor(leader: Server, learners: readonly Server[], servers: readonly ProcessId[]) {
    this.leader = leader;
    this.learners = learners.map(({ id }) => id);
    this.connections = learners.map(({ role }) => ('connection' in role ? (role.connection ?? 0) : 0));
    this.servers = servers;
  }

  /** @returns Null if no servers are interchangeable in the search from this state. */
  static of(root: ZabBranch, budget: number, { servers, through }: Cast): Symmetry | null {
    if (boundNames.some((name) => name !== 'writes' && leftOf(budget, name) > 0)) return null;
    const states = servers.flatMap((id) => steadyServer(root, id) ?? []);
    const leader = states.find(({ role }) => role.kind === 'leading');
    if (states.length < servers.length || leader?.config.quorum.kind !== 'majority' || hasFaults(root))
      return null;
    const learners = states.filter(
      ({ id, role, clients, config, release }) =>
        id !== through &&
        'leader' in role &&
        role.leader === leader.id &&
        clients.length === 0 &&
        config === leader.config &&
        release.name === leader.release.name,
    );
    return learners.length < 2 ? null : new Symmetry(leader, learners, servers);
  }

  /** @returns Whether the learners are still interchangeable in this state. */
  holdsIn(branch: ZabBranch): boolean {
    return this.servers.every((id) => {
      const server = steadyServer(branch, id);
      return server !== null && (server.clients.length === 0 || !this.learners.includes(id));
    });
  }

  /** @returns A hash that stays the same if learners change places. What properties remember is left out: it follows from the logs. */
  hashOf({ kernel: world, queue: { events } }: ZabBranch, budget: number): Words {
    const { learners, connections } = this;
    const open = world.network.openConnections();
    const names = namesAmong(open);
    const nameOf: NameOf = (id) => (connections.includes(id) ? TO_LEADER : names(id));
    const role = ((world.processes[this.leader.id] as Process).state as Server).role as LeaderRole;
    const ofLearners = learners.map((id) => knownOf(id, role, nameOf));
    const total = new Words();
    total.word(budget);
    for (const process of world.processes) {
      if (process === undefined) continue;
      const part = partOfProcess(this.withoutIds(process), world.nowUs, nameOf, this.parts[process.id]);
      this.parts[process.id] = part;
      (ofLearners[learners.indexOf(process.id)] ?? total).add(part.words);
    }
    for (const connection of open)
      addConnection(ofLearners[connections.indexOf(connection.id)] ?? total, connection, nameOf);
    events.forEach((event, place) => {
      const receiver = ofLearners[learners.indexOf(event.process)];
      const { words } = partOfEvent(receiver === undefined ? event : { ...event, process: 0 }, nameOf);
      words.word(channelPlace(events, place));
      (receiver ?? ofLearners[connections.indexOf(event.key)] ?? total).add(words);
    });
    for (const words of ofLearners) total.add(words);
    return total;
  }

  /** Also without the time-outs between leader and learners: each ping arrives before time passes. */
  private withoutIds(process: Process): Process {
    const { learners, connections } = this;
    const server = process.state as Server;
    if (learners.includes(process.id)) {
      const syncProcessor = { ...server.syncProcessor, randRoll: 0 };
      const state = { ...server, id: 0, links: [], nextSession: this.leader.nextSession, syncProcessor };
      return { ...process, id: 0, state, timers: [] };
    }
    if (process.id !== this.leader.id) return process;
    const isOther = (sid: number): boolean => !learners.includes(sid);
    const role = server.role as LeaderRole;
    const handlers = role.handlers.filter(({ sid }) => isOther(sid));
    const outstanding = role.proposals.outstanding.map(({ record, acks }) => ({
      record,
      acks: acks.filter(isOther),
    }));
    return {
      ...process,
      state: { ...server, role: { ...role, handlers, proposals: { ...role.proposals, outstanding } } },
      timers: process.timers.filter(({ key }) => !connections.includes(key)),
    };
  }
}

/** @returns What the leader knows of a learner. */
function knownOf(id: ProcessId, { handlers, proposals }: LeaderRole, nameOf: NameOf): Words {
  const words = new Words();
  for (const handler of handlers)
    if (handler.sid === id) words.fold(hash({ ...handler, sid: 0 }, nameOf, NOTHING));
  for (const { acks } of proposals.outstanding) words.word(acks.includes(id) ? 1 : 2);
  return words;
}

/** @returns Null unless it takes part in the broadcast, and is not near a snapshot, which each server takes at a count of its own. */
function steadyServer({ world }: ZabBranch, id: ProcessId): Server | null {
  const server = world.stateOf(id);
  if (server?.kind !== 'server' || server.syncProcessor.logCount >= server.config.snapCount / 2) return null;
  const { role } = server;
  const broadcasts =
    role.kind === 'leading'
      ? role.step === 'broadcast'
      : 'stage' in role && role.stage.kind === 'broadcasting';
  return broadcasts ? server : null;
}

/** @returns Whether a fault of the story lasts, or has left a time-out that may end before the next ping. */
function hasFaults({ kernel, kernel: { network, processes, nowUs } }: ZabBranch): boolean {
  const isFaulty = ({ isPaused, hangs, lie, clock, disk, timers }: Process): boolean =>
    isPaused ||
    hangs !== null ||
    lie !== null ||
    clock !== trueClock ||
    disk.condition !== HEALTHY ||
    timers.some(
      ({ timer, isCancelled, dueUs, delayUs }) =>
        (timer === LEADER_READ || timer === LEARNER_READ) && !isCancelled && dueUs - nowUs <= delayUs / 2,
    );
  return (
    processes.some((process) => process !== undefined && isFaulty(process)) ||
    allInForce(kernel.states(), ['cut']).length > 0 ||
    network.knownLinks().some(({ holds, blockedPorts }) => holds.length + blockedPorts.length > 0) ||
    network.openConnections().some(({ isForgotten, stops }) => isForgotten || stops.length > 0)
  );
}
