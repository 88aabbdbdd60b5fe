/** For each server that does not serve: what it waits for, and why its last attempts failed. */
import { ELECTION_PORT, QUORUM_PORT } from '../../../model/configuration/ports.ts';
import { containsQuorum, isQuorumOf, isServing, isVoter, type Server } from '../../../model/index.ts';
import { linkTo } from '../../../model/protocol/connections/link.ts';
import { canReach, isValidVoter } from '../../../model/server/server.ts';
import type { ProcessId } from '../../../sim/index.ts';
import { servingServers } from '../outages/service.ts';
import { serverAt } from '../serverFacts.ts';
import type { Attempts } from './attempts.ts';
import { kernelOf, obstaclesIn, obstaclesOn, type Reason, type Way } from './obstacles.ts';
import type { Goal, OfWay } from './texts.ts';

export interface Waiting {
  readonly server: ProcessId;
  readonly atUs: number;
  /** `itself`: it has exited, or cannot take part. */
  readonly waitsFor: Goal | 'itself';
  /** The server that it follows or votes for. */
  readonly leader: ProcessId | null;
  readonly reasons: readonly Reason[];
}

/** A server whose back-off has grown beyond this has received no vote for several turns. */
const IDLE_MS = 1_000;

const isAbsence = ({ kind }: Reason): boolean => ['down', 'paused', 'starting', 'damaged'].includes(kind);

export function waitingIn(attempts: Attempts, atUs = attempts.run.world.nowUs): readonly Waiting[] {
  const { world } = attempts.run;
  const serving = servingServers(world);
  return world.servers.flatMap((server): Waiting | [] => {
    const self = serverAt(world, server);
    const own = reasonsIn(attempts, server);
    if ((serving.includes(server) && !attempts.isStalled(server, atUs)) || own[0]?.kind === 'down') return [];
    if (self === null || self.role.kind === 'standalone' || own.some(isAbsence))
      return { server, atUs, waitsFor: 'itself', leader: null, reasons: own };
    const { role, proposal } = self;
    const leader =
      'leader' in role ? role.leader : role.kind === 'looking' ? (proposal?.leader ?? null) : server;
    const reasons = [...own, ...withOthers(attempts, self, serving.length > 0)];
    return { server, atUs, waitsFor: goalOf(self, serving.length > 0), leader, reasons };
  });
}

/** @param isServed - Other servers serve, so a quorum exists. */
function withOthers(attempts: Attempts, self: Readonly<Server>, isServed: boolean): readonly Reason[] {
  const { id: server, role, config, reconfig } = self;
  const voters = [...new Set([...config.quorum.voters, ...reconfig.seen.quorum.voters])];
  const peers = (isServed && 'leader' in role ? [role.leader] : voters.filter((id) => id !== server)).map(
    (id) => {
      const inPeer = reasonsIn(attempts, id);
      const isAbsent = !attempts.run.world.isUp(id) || inPeer.some(isAbsence);
      return {
        id,
        inPeer,
        isAbsent,
        ofVotes: isAbsent || isServing(self) ? [] : ofElection(attempts, self, id),
      };
    },
  );
  const present = peers.filter(({ isAbsent }) => !isAbsent);
  const heard = present.filter(({ ofVotes }) => ofVotes.every((one) => 'isOver' in one));
  const reached = [server, ...heard.map(({ id }) => id)];
  const hasQuorum = isQuorumOf(self, reached);
  const isIdle = role.kind === 'looking' && (role.election?.pollMs ?? 0) > IDLE_MS;
  const found = (isServed && hasQuorum ? present : peers).flatMap(({ ofVotes, inPeer }) => [
    ...ofVotes,
    ...inPeer,
  ]);
  if (!isServed && !hasQuorum) found.push(...uncounted(self, reached));
  // Without a quorum to elect one, it no longer matters how it fared with its last leader.
  if (isIdle && !hasQuorum) return found;
  const joins = present.flatMap(({ id }) => [
    ...ofJoining(attempts, server, id),
    ...(role.kind === 'leading' ? ofJoining(attempts, id, server) : []),
  ]);
  const all = [...found, ...joins, ...attempts.last(server, 'role')];
  const isFree = isIdle && all.every((one) => 'isOver' in one || isAbsence(one));
  return isFree ? [...all, { kind: 'backOff', server, faults: [] }] : all;
}

/** Why more than half of the servers need not be a quorum. */
function uncounted(
  { id: server, config: { quorum, membership } }: Readonly<Server>,
  reached: readonly ProcessId[],
): readonly Reason[] {
  if (membership.observers.includes(server)) return [{ kind: 'observer', server, faults: [] }];
  if (quorum.kind === 'majority') return [];
  return quorum.groups
    .filter(
      (one) =>
        one.members.some(({ weight }) => weight > 0) &&
        !containsQuorum({ ...quorum, groups: [one] }, reached),
    )
    .map(({ group, members }) => ({
      kind: 'group',
      server,
      group,
      members: members.map(({ sid }) => sid),
      faults: [],
    }));
}

function goalOf(self: Readonly<Server>, isServed: boolean): Goal {
  const { role, config, id } = self;
  if (role.kind === 'leading') return isServing(self) ? 'acknowledgements' : 'followers';
  if (!('stage' in role))
    return isServed || !isVoter(config.quorum, id) ? 'leader' : isFinalizing(self) ? 'decision' : 'votes';
  const { kind } = role.stage;
  if (kind === 'connecting') return 'connection';
  if (kind === 'registering' || kind === 'acceptingEpoch') return 'epoch';
  return kind === 'closing' ? 'roleEnd' : kind === 'broadcasting' ? 'commits' : 'sync';
}

const isFinalizing = ({ role }: Readonly<Server>): boolean =>
  role.kind === 'looking' && (role.election?.finalizing ?? null) !== null;

/** A server that has stopped by itself has said why. */
function reasonsIn(attempts: Attempts, server: ProcessId): readonly Reason[] {
  const { world } = attempts.run;
  const exit = attempts.last(server, 'exit');
  const found = exit.length > 0 ? exit : obstaclesIn(world, server);
  if (!world.isUp(server)) return found;
  const isStarting = found.some(({ kind }) => kind === 'starting');
  const said = [`bind ${ELECTION_PORT}`, `bind ${QUORUM_PORT}`, ...(isStarting ? ['role'] : [])];
  return [...found, ...said.flatMap((attempt) => attempts.last(server, attempt))];
}

/** An obstacle that has come since the last dial is the one that the next dial meets. */
function ofWay(attempts: Attempts, way: Way, connection: number | null): readonly Reason[] {
  const { world } = attempts.run;
  const now = obstaclesOn(world, way, connection);
  if (now.length > 0 || connection !== null) return now;
  const listens = kernelOf(world).processes[way.peer]?.listening.includes(way.port) === true;
  const last = attempts.last(way.server, `${way.port} ${way.peer}`);
  return last.map((one) => (one.kind === 'notListening' && !listens ? one : { ...one, isOver: true }));
}

function ofJoining(attempts: Attempts, server: ProcessId, peer: ProcessId): readonly Reason[] {
  const role = serverAt(attempts.run.world, server)?.role;
  const way = { server, peer, port: QUORUM_PORT };
  if (role !== undefined && 'leader' in role && role.leader === peer)
    return ofWay(attempts, way, role.connection);
  const hasFailed = attempts.last(server, `${QUORUM_PORT} ${peer}`).length > 0;
  return hasFailed ? obstaclesOn(attempts.run.world, way, null) : [];
}

/** Votes travel on the connection that the larger id has dialled. A dial of the smaller id only asks for that one. */
function ofElection(attempts: Attempts, self: Readonly<Server>, peer: ProcessId): readonly Reason[] {
  const other = serverAt(attempts.run.world, peer);
  if (other === null) return [];
  const there = { server: self.id, peer, port: ELECTION_PORT };
  const back = { server: peer, peer: self.id, port: ELECTION_PORT };
  const because = (way: Way, kind: OfWay): readonly Reason[] => [{ ...way, kind, faults: [] }];
  const hasElection = other.role.kind !== 'standalone';
  const isUnlisted = hasElection && isVoter(self.config.quorum, self.id) && !isValidVoter(other, self.id);
  const unlisted = isUnlisted ? because(back, 'unlisted') : [];
  const { connection } = linkTo(self, peer);
  if (connection !== null)
    return [
      ...ofWay(attempts, peer < self.id ? there : back, connection),
      ...unlisted,
      ...attempts.last(self.id, `vote ${peer}`),
    ];
  if (!canReach(self, peer)) return because(there, 'wrongAddress');
  const own = [...ofWay(attempts, there, null), ...unlisted];
  if (own.length > 0) return own;
  if (other.release.handshake === 'id' && self.release.handshake === 'sendsVersion')
    return because(there, 'handshake');
  if (peer < self.id) return [];
  const { usesNamedAddress, skipsWildcards } = other.release;
  if (self.config.hidesAddress && usesNamedAddress && !skipsWildcards) return because(back, 'wildcard');
  const isLost = !canReach(other, self.id) && (self.config.hidesAddress || !usesNamedAddress);
  return isLost ? because(back, 'wrongAddress') : ofWay(attempts, back, null);
}

/**
 * @param span - A wait that has ended. Its last attempt has succeeded, so earlier moments are looked at.
 * @returns What the moment with the most obstacles shows.
 */
export function waitingDuring(
  attempts: Attempts,
  { fromUs, untilUs }: Readonly<Record<'fromUs' | 'untilUs', number>>,
): readonly Waiting[] {
  const count = (all: readonly Waiting[]): number =>
    all.flatMap(({ reasons }) => reasons).filter((one) => !('isOver' in one) && one.kind !== 'backOff')
      .length;
  return [0.5, 0.9]
    .map((share) => Math.floor(fromUs + share * (untilUs - fromUs)))
    .map((atUs) => waitingIn(attempts.play(atUs), atUs))
    .reduce((early, late) => (count(late) >= count(early) ? late : early));
}
