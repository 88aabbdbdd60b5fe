/**
 * Which servers owe progress, since when, and how long they may take. A fault excuses a wait only while the fault, or work that it has
 * delayed, lasts, and only if it hits those that the wait depends on.
 */
import type { Fault, Knowledge, ProcessId, ProcessStates, SeenObservation, Target } from '../../sim/index.ts';
import { equalValues } from '../../sim/data/equalValues.ts';
import { mapped } from '../../sim/data/mapped.ts';
import { faultsOf } from '../../sim/faults/inForce.ts';
import { underWayUntilUs } from '../../sim/faults/settle.ts';
import { isObstructed, worldOf } from '../../sim/network/obstructions.ts';
import type { Configuration } from '../configuration/configuration.ts';
import { asServer, type Server, type ZabProcess } from '../server/server.ts';
import { calmServers, countsAsVoter, isEstablished } from './calmServers.ts';
import {
  changesPace,
  DISTURBING,
  isDisturbance,
  namedIn,
  onlyClientIn,
  REGROUPING,
  strikes,
} from './disturbances.ts';
import { bearableUs, harmlessUs, hasFault, lagUsOf, stretchOf, worksWithin } from './hindrances.ts';
import { isJointQuorum, isQuorum } from './reference/quorums.ts';

type States = ProcessStates<ZabProcess>;

/** The rows with which the quiet tail can change. */
export const OF_QUIET = [...DISTURBING, ...REGROUPING] as const;

/** Times are in microseconds. Each `since` is in the future while work that a fault has delayed is under way. */
export interface QuietTail {
  /** The last disturbance of any process. */
  sinceUs: number;
  /** The last one that has hit a calm server or a client. */
  calmSinceUs: number;
  /** The last one that has hit the leader, or servers that a quorum needs. */
  quorumSinceUs: number;
  /** When the last slow start ends. */
  startedUs: number;
  /** The servers that owe progress: see `calmServers`. Null: nothing is owed to anybody. */
  calm: readonly ProcessId[] | null;
  isWhole: boolean;
  /** How long they may take until a leader is established, by their own clocks. */
  boundUs: number;
  /** How many times longer that is by the slowest of their clocks. */
  stretch: number;
  /** How late one of them may apply a commit. */
  lagUs: number;
  /** Servers that cannot keep single timeouts at this moment, although they may be calm. */
  slow: readonly ProcessId[];
  /** Likewise, processes whose messages a fault holds or loses. */
  held: readonly ProcessId[];
  /** Servers that wait by the wall clock, and until when its jumps can change their waits. */
  jumps: readonly { readonly server: ProcessId; readonly untilUs: number }[];
  /** The last row that was a disturbance, or has changed the calm servers. */
  changedRow: number;
  /** Number of the event of the last disturbance. */
  disturbedIn: number;
  /** The client that it concerns, if it has changed nothing for any other process. */
  onlyClient: ProcessId | null;
}

const NONE: readonly never[] = [];

export const quietTail: Knowledge<QuietTail, ZabProcess> = {
  watches: OF_QUIET,
  init: () => ({
    sinceUs: 0,
    calmSinceUs: 0,
    quorumSinceUs: 0,
    startedUs: 0,
    calm: null,
    isWhole: false,
    boundUs: 0,
    stretch: 1,
    lagUs: 0,
    slow: NONE,
    held: NONE,
    jumps: NONE,
    changedRow: -1,
    disturbedIn: -1,
    onlyClient: null,
  }),
  copy: (tail) => ({ ...tail }),
  note(tail, seen, states, event) {
    if (isDisturbance(seen)) noteDisturbance(tail, seen, states, event);
    else if (seen.kind !== 'fault' && mayRegroup(tail, seen.kind)) noteRegrouping(tail, seen, states);
  },
};

/** @returns Whether this row is a disturbance, or has changed the calm servers. */
export const changesQuiet = ({ row }: SeenObservation, { changedRow }: Readonly<QuietTail>): boolean =>
  row === changedRow;

export const owesNothing = ({ calm }: Readonly<QuietTail>): boolean => calm === null;

/** @returns Whether each timeout of a server takes as long as its settings say, and no fault holds up its work. */
export const isSteady = (id: ProcessId, atUs: number, { slow, jumps }: Readonly<QuietTail>): boolean =>
  !slow.includes(id) && !jumps.some(({ server, untilUs }) => server === id && atUs <= untilUs);

function noteDisturbance(tail: QuietTail, seen: SeenObservation, states: States, event?: number): void {
  const named = namedIn(seen);
  const before = tail.calm;
  const fault = seen.kind === 'fault' ? (seen.data as Fault) : null;
  // A partition has a row for each link. All rows of an event are seen after it, so the first is enough.
  if (event !== tail.disturbedIn) regroup(tail, states);
  tail.disturbedIn = event ?? -1;
  tail.changedRow = seen.row;
  tail.onlyClient = before === tail.calm ? onlyClientIn(named, states) : null;
  tail.sinceUs = Math.max(tail.sinceUs, seen.atUs);
  if (fault !== null) noteDelays(tail, fault, seen.atUs, states);
  const isDelayed = fault !== null && changesPace(fault) && hasDelayedWork(tail, seen.atUs, states);
  const isOfLink = seen.kind !== 'fault' && named.length === 2;
  // Without calm servers, nothing else shows that a link has changed.
  const isStruck = strikes(seen) || (isOfLink && (before === null || tail.onlyClient !== null));
  renew(
    tail,
    before,
    isDelayed || isStruck ? hitAmong(named, fault, before, states) : NONE,
    seen.atUs,
    states,
  );
}

/** Tuned: only servers that begin to serve can make a leader calm, and a new connection can only replace one that was stuck. */
function mayRegroup({ calm, isWhole, held }: QuietTail, kind: string): boolean {
  if (kind === 'connectionEstablished') return !isWhole && held.length > 0;
  if (isWhole || calm === null)
    return held.length > 0 || (!isWhole && (kind === 'leaderEstablished' || kind === 'learnerReady'));
  return true;
}

function noteRegrouping(tail: QuietTail, { row, atUs }: SeenObservation, states: States): void {
  const { calm, held, isWhole } = tail;
  regroup(tail, states);
  if (calm === tail.calm && isWhole === tail.isWhole && held.length === tail.held.length) return;
  tail.sinceUs = Math.max(tail.sinceUs, atUs);
  tail.changedRow = row;
  tail.onlyClient = null;
  renew(tail, calm, NONE, atUs, states);
}

/** `calm` stays the same list unless its servers change. */
function regroup(tail: QuietTail, states: States): void {
  const calm = calmServers(states);
  const ids = calm === null ? null : mapped(calm.servers, ({ id }) => id);
  if (!equalValues(ids, tail.calm)) tail.calm = ids;
  tail.isWhole = calm?.isWhole ?? false;
  tail.boundUs = 0;
  tail.stretch = 1;
  tail.lagUs = 0;
  for (const server of calm?.servers ?? NONE) {
    tail.boundUs = Math.max(tail.boundUs, recoveryBoundMs(server.config) * 1_000);
    tail.stretch = Math.max(tail.stretch, stretchOf(server.id, states));
    tail.lagUs = Math.max(tail.lagUs, lagUsOf(server, states));
  }
  const isAnyHindered = states.servers.some((id) => isMarked(id, states));
  tail.slow = isAnyHindered ? states.servers.filter((id) => isSlow(id, states)) : NONE;
  tail.held = isAnyHindered ? heldIn(states) : NONE;
}

/** Tuned: most faults only stop processes and cut links. */
const isMarked = (id: ProcessId, states: States): boolean =>
  faultsOf(worldOf(states), id).some(
    ({ on: { kind } }) => kind !== 'cut' && kind !== 'down' && kind !== 'pause',
  ) ||
  (worldOf(states).processes[id]?.lookups.some(({ peer }) => isObstructed(worldOf(states), id, peer)) ??
    false);

function isSlow(id: ProcessId, states: States): boolean {
  const server = asServer(states.stateOf(id));
  return (
    server !== null && (stretchOf(id, states) !== 1 || !worksWithin(harmlessUs(server.config), id, states))
  );
}

function heldIn(states: States): readonly ProcessId[] {
  const world = worldOf(states);
  const held = new Set<ProcessId>();
  const addIfObstructed = (from: ProcessId, to: ProcessId): void => {
    if (states.stateOf(from) !== null && isObstructed(world, from, to)) held.add(from).add(to);
  };
  for (const id of states.servers) {
    for (const { on } of faultsOf(world, id)) {
      if (on.kind === 'loss') held.add(id).add(on.peer);
      else if (on.kind === 'name' || on.kind === 'address') held.add(id);
      else if (on.kind === 'hold' || on.kind === 'forget') addIfObstructed(id, on.peer);
    }
    if (hasFault('move', id, states)) for (const peer of states.servers) addIfObstructed(id, peer);
    for (const { peer } of world.processes[id]?.lookups ?? NONE) addIfObstructed(id, peer);
  }
  return held.size === 0 ? NONE : [...held];
}

function noteDelays(tail: QuietTail, fault: Fault, atUs: number, states: States): void {
  // A start may take longer than the settings of its ensemble say.
  const { startupMs = 0 } = ('argument' in fault ? Object(fault.argument) : {}) as { startupMs?: number };
  if (startupMs > 0) tail.startedUs = Math.max(tail.startedUs, atUs + startupMs * 1_000);
  const doneUs = fault.kind === 'settle' || changesPace(fault) ? states.underWayUntilUs() : atUs;
  tail.sinceUs = Math.max(tail.sinceUs, tail.startedUs, doneUs);
  if (fault.kind === 'clock' && typeof fault.process === 'number')
    noteJump(tail, asServer(states.stateOf(fault.process)), fault.jumpUs ?? 0, atUs);
}

/** A jump changes only the waits that are under way, and only in old releases. One backwards makes them longer. */
function noteJump(tail: QuietTail, server: Readonly<Server> | null, jumpUs: number, atUs: number): void {
  if (jumpUs === 0 || server?.release.waitsByWallClock !== true) return;
  const { id, config } = server;
  const { tickTime, initLimit, maxSessionTimeout } = config;
  const waitUs = (Math.max(initLimit * tickTime, maxSessionTimeout ?? 20 * tickTime) + tickTime) * 1_000;
  const earlierUs = tail.jumps.find((jump) => jump.server === id)?.untilUs ?? 0;
  const untilUs = Math.max(earlierUs, atUs + waitUs) + Math.max(0, -jumpUs);
  tail.jumps = [...tail.jumps.filter((jump) => jump.server !== id), { server: id, untilUs }];
}

function hasDelayedWork({ calm, sinceUs }: QuietTail, atUs: number, states: States): boolean {
  const server = asServer(states.stateOf(calm?.[0] ?? -1));
  return sinceUs > atUs + (server === null ? 0 : bearableUs(server.config));
}

/** @returns The calm servers and the clients among those named. A link counts only if both of its ends do. */
function hitAmong(
  named: readonly Target[],
  fault: Fault | null,
  calm: QuietTail['calm'],
  states: States,
): readonly Target[] {
  const isOfProcess = named.length === 1 || (fault !== null && 'process' in fault);
  const counts = (id: Target): boolean =>
    typeof id !== 'number' ||
    !states.servers.includes(id) ||
    (calm === null ? isOfProcess || states.stateOf(id) !== null : calm.includes(id));
  const hit = named.filter(counts);
  if (!isOfProcess && hit.length < 2) return NONE;
  const clients = hit.filter((id) => typeof id === 'number' && !states.servers.includes(id));
  return clients.length > 0 && hit.length <= 2 ? clients : hit;
}

/** Restarts the waits that depend on those that were hit, or on servers that have become calm or ceased to be. */
function renew(
  tail: QuietTail,
  before: QuietTail['calm'],
  hit: readonly Target[],
  atUs: number,
  states: States,
): void {
  const { calm } = tail;
  if (calm === before && hit.length === 0) return;
  const changed = states.servers.filter(
    (id) => hit.includes(id) || (calm?.includes(id) ?? false) !== (before?.includes(id) ?? false),
  );
  const doneUs = delayedUntilUs(tail, atUs, states);
  tail.calmSinceUs = doneUs;
  if (changed.length > 0 && (calm === null || before === null || !isSpared(calm, changed, states)))
    tail.quorumSinceUs = doneUs;
}

/** @returns When the work is done that faults have delayed at the calm servers, between them, and between them and clients. */
function delayedUntilUs({ calm, sinceUs, startedUs }: QuietTail, atUs: number, states: States): number {
  if (calm === null || sinceUs <= atUs || calm.length === states.servers.length) return sinceUs;
  const others = states.servers.filter((id) => !calm.includes(id));
  return Math.max(startedUs, underWayUntilUs(worldOf(states), others));
}

/** @returns Whether the calm servers can do their work without those that have changed. */
function isSpared(calm: readonly ProcessId[], changed: readonly ProcessId[], states: States): boolean {
  const rest = calm.filter((id) => !changed.includes(id));
  const servers = rest.flatMap((id) => asServer(states.stateOf(id)) ?? []);
  return (
    servers.some((server) => isEstablished(server) && isJointQuorum(server, rest)) ||
    (servers.length > 0 && !servers.some((server) => changed.some((id) => countsAsVoter(server, id))))
  );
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
