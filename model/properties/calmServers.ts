/**
 * The servers that owe progress at this moment.
 *
 * An election is owed by voters that all see each other, are seen by no other voter, and are fast enough: where some see each other and others
 * do not, or one is slow, that one may call the rest to elections without end. An established leader needs less: as long as it leads, it
 * owes progress together with the learners that nothing hinders, if they are a quorum.
 */
import type { ProcessId, ProcessStates } from '../../sim/index.ts';
import { mapped } from '../../sim/data/mapped.ts';
import { isConnectionStuck, isObstructed, worldOf } from '../../sim/network/obstructions.ts';
import { hasBadAddress } from '../server/binding.ts';
import { isStoppedByDamage } from '../server/database/damage.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import { bearableUs, harmlessUs, hasFault, isFast, worksWithin } from './hindrances.ts';
import { isJointQuorum, pendingAt } from './reference/quorums.ts';

type States = ProcessStates<ZabProcess>;
type Group = readonly Readonly<Server>[];

interface Calm {
  /** In the order of their sids. */
  readonly servers: Group;
  /** They could elect a leader, and no other server reaches them. */
  readonly isWhole: boolean;
}

/** @returns Null if faults leave no such servers. */
export function calmServers(states: States): Calm | null {
  const left: Readonly<Server>[] = [];
  for (const id of states.servers) {
    const server = asServer(states.stateOf(id));
    if (server !== null && !states.isPaused(id) && !isStoppedByDamage(server)) left.push(server);
  }
  let led: Group | null = null;
  while (left.length > 0) {
    const group = takeReachable(left, states);
    if (canElect(group, states)) return { servers: group, isWhole: true };
    if (group.length === 1 && !isEstablished(group[0] as Server)) continue;
    const electing = withoutHinderedNonVoters(group, states);
    if (electing !== null) return { servers: electing, isWhole: false };
    for (const server of group) led ??= withItsLearners(server, group, states);
  }
  return led === null ? null : { servers: led, isWhole: false };
}

export const countsAsVoter = (server: Readonly<Server>, id: ProcessId): boolean =>
  server.config.quorum.voters.includes(id) || pendingAt(server)?.quorum.voters.includes(id) === true;

/** @returns Those whose votes another one counts. A server that waits to join may list itself as a voter. */
export const votersAmong = (group: Group): Group =>
  group.length === 1
    ? group
    : group.filter(({ id }) => group.some((other) => other.id !== id && countsAsVoter(other, id)));

function withoutHinderedNonVoters(group: Group, states: States): Group | null {
  const voters = votersAmong(group);
  if (voters.length === 0 || voters.length === group.length || !canElect(voters, states)) return null;
  return group.filter((server) => voters.includes(server) || canElect([...voters, server], states));
}

const canElect = (group: Group, states: States): boolean =>
  hasQuorum(group) &&
  group.every(
    (server) =>
      isFit(server, states) && group.every(({ id }) => id === server.id || reaches(server, id, states)),
  );

const isFit = ({ id, config, binding }: Readonly<Server>, states: States): boolean =>
  worksWithin(harmlessUs(config), id, states) &&
  !hasBadAddress(binding) &&
  !hasFault('name', id, states) &&
  !hasFault('address', id, states);

/** A server whose `zoo.cfg` has a wrong address for another is as good as cut off from it. */
const reaches = ({ id, config }: Readonly<Server>, to: ProcessId, states: States): boolean =>
  isFast(id, to, config, states) &&
  !states.isHindered(id, to) &&
  !isObstructed(worldOf(states), id, to) &&
  !config.misaddressed.includes(to) &&
  !config.wrongQuorumPorts.includes(to);

/** @returns Null unless this server is established, and has a quorum of learners that nothing hinders. */
function withItsLearners(leader: Readonly<Server>, group: Group, states: States): Group | null {
  const { id, role, config } = leader;
  if (!isEstablished(leader) || !worksWithin(bearableUs(config), id, states)) return null;
  if (role.kind === 'standalone') return [leader];
  const servers = group.filter((server) => server === leader || keepsUp(server, leader, states));
  const ids = mapped(servers, (server) => server.id);
  return isJointQuorum(leader, ids) ? servers : null;
}

export const isEstablished = ({ role }: Readonly<Server>): boolean =>
  role.kind === 'standalone' || (role.kind === 'leading' && role.step === 'broadcast');

function keepsUp({ id, role, config }: Readonly<Server>, leader: Readonly<Server>, states: States): boolean {
  if (role.kind !== 'following' && role.kind !== 'observing') return false;
  const { connection, stage } = role;
  if (role.leader !== leader.id || stage.kind !== 'broadcasting' || connection === null) return false;
  return (
    worksWithin(bearableUs(leader.config), id, states) &&
    isFast(id, leader.id, leader.config, states) &&
    isFast(leader.id, id, config, states) &&
    !states.isHindered(id, leader.id, connection) &&
    !isConnectionStuck(worldOf(states), connection)
  );
}

/**
 * Removes the first server from the list, and all that can be reached from it, over others too, in whatever direction.
 *
 * @returns These, in the order of their sids.
 */
function takeReachable(left: Readonly<Server>[], states: States): Group {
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
