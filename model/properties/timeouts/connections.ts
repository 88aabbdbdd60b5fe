/**
 * The connections between a leader and its learners. While nothing holds one up, the learner is synchronised at once and no timeout ends it. Once
 * one end is silent, the other gives it up after syncLimit ticks.
 */
import { type ConnectionId, type Fault, type Finding, HELD, type ProcessId } from '../../../sim/index.ts';
import type { ZabObservation } from '../../server/observation.ts';
import { asServer, type Server } from '../../server/server.ts';
import type { Zxid } from '../../zxid.ts';
import { type ByProcess, setFor } from '../byProcess.ts';
import { isJointQuorum, pendingAt } from '../reference/quorums.ts';
import {
  allowedUs,
  areClear,
  blame,
  mistimed,
  NEVER,
  pingPauseUs,
  type Scene,
  stallIn,
  steadyServer,
  ticksUs,
} from './pace.ts';

interface Line {
  readonly leader: ProcessId;
  readonly learner: ProcessId;
  readonly connection: ConnectionId;
  /** Since when nothing has held it up, and the most that `allowedUs` has been meanwhile. */
  readonly clearUs: number;
  readonly allowedUs: number;
  /** When the learner began to serve. */
  readonly activeUs: number;
  /** `uncounted`: it does not help its leader to a quorum. `left`: the learner has closed the connection. */
  readonly state: 'counted' | 'uncounted' | 'left';
}

/** Nothing from `peer` reaches `waiter`. */
interface Silence {
  readonly waiter: ProcessId;
  readonly peer: ProcessId;
  readonly connection: ConnectionId;
  readonly sinceUs: number;
  readonly earliestUs: number;
  readonly latestUs: number;
  /** What `peer` has sent before may still arrive once the link is back, also if `peer` is paused by then. */
  readonly wasCut: boolean;
}

interface Leadership {
  /** Since when the learners that it needs have been connected, until it is established. */
  readonly readyUs: number;
  readonly establishedUs: number;
}

export interface Connections {
  lines: readonly Line[];
  silences: readonly Silence[];
  readonly leaders: ByProcess<Leadership>;
  /** The last proposal of the newest leader; its time is `NEVER` once the leader is unsteady. */
  proposer: ProcessId;
  proposedZxid: Zxid;
  proposedUs: number;
  /** How long that leader waits for an acknowledgement. */
  patienceUs: number;
}

type Of<Kind> = Extract<ZabObservation, { readonly kind: Kind }>;

const lineOf = ({ lines }: Connections, learner: ProcessId): Line | undefined =>
  lines.find((line) => line.learner === learner);

function put(known: Connections, learner: ProcessId, line: Line | null): void {
  const others = known.lines.filter((one) => one.learner !== learner);
  known.lines = line === null ? others : [...others, line];
}

const connectionOf = (server: Readonly<Server> | null): ConnectionId | null =>
  server?.role.kind === 'following' || server?.role.kind === 'observing' ? server.role.connection : null;

export function onRegistered(
  known: Connections,
  { learner, learnerType }: Of<'learnerRegistered'>,
  scene: Scene,
): void {
  const { seen, states } = scene;
  const { process: leader } = seen;
  const role = asServer(states.stateOf(leader))?.role;
  const connection = connectionOf(asServer(states.stateOf(learner)));
  const before = lineOf(known, learner);
  let own = 0;
  if (role?.kind === 'leading')
    for (const handler of role.handlers)
      if (handler.sid === learner) own += handler.connection === connection ? 1 : 2;
  // Rows do not say which of two connections of a learner has ended.
  if (own !== 1 || connection === null) {
    if (before?.leader === leader && before.state !== 'left') put(known, learner, null);
  } else {
    const state = learnerType === 'participant' ? 'counted' : 'uncounted';
    const line = {
      leader,
      learner,
      connection,
      clearUs: NEVER,
      allowedUs: 0,
      activeUs: NEVER,
      state,
    } as const;
    put(known, learner, looked(line, false, scene));
  }
  noteReady(known, leader, scene);
}

/** A learner that had promised the epoch before, or does not trust its database, is not counted. */
export function onEpochAccepted(
  known: Connections,
  { currentEpoch, zxid }: Of<'ackEpochSent'>,
  scene: Scene,
): void {
  const line = lineOf(known, scene.seen.process);
  if (line?.state !== 'counted' || ((currentEpoch ?? -1) >= 0 && zxid >= 0)) return;
  put(known, line.learner, changed(line, { state: 'uncounted' }));
  noteReady(known, line.leader, scene);
}

/** @param mayBeSlower - Whether latencies may have changed. @returns The line as it is now. */
function looked(line: Line, mayBeSlower: boolean, scene: Scene): Line {
  const { leader, learner, connection, clearUs } = line;
  const { seen, states, quiet } = scene;
  if (!areClear(leader, learner, scene) || states.isHindered(leader, learner, connection))
    return clearUs === NEVER ? line : changed(line, { clearUs: NEVER });
  if (clearUs === NEVER)
    return changed(line, {
      clearUs: Math.max(seen.atUs, quiet.sinceUs),
      allowedUs: allowedUs(leader, learner, scene),
    });
  return mayBeSlower ? changed(line, { allowedUs: mostAllowedUs(line, scene) }) : line;
}

/** One literal for all copies: see `roles/leaderState.ts`. */
function changed(line: Line, changes: Partial<Line>): Line {
  const { leader, learner, connection } = line;
  const {
    clearUs = line.clearUs,
    allowedUs: mostUs = line.allowedUs,
    activeUs = line.activeUs,
    state = line.state,
  } = changes;
  return { leader, learner, connection, clearUs, allowedUs: mostUs, activeUs, state };
}

function noteReady(known: Connections, leader: ProcessId, { seen, states }: Scene): void {
  const before = known.leaders[leader];
  const server = before?.establishedUs === NEVER ? asServer(states.stateOf(leader)) : null;
  if (server === null) return;
  const ready = [leader];
  let sinceUs = seen.atUs;
  for (const line of known.lines) {
    if (line.leader !== leader || line.state !== 'counted' || line.clearUs === NEVER) continue;
    ready.push(line.learner);
    sinceUs = Math.max(sinceUs, line.clearUs);
  }
  const readyUs = ready.length > 1 && isJointQuorum(server, ready) ? sinceUs : NEVER;
  if (readyUs !== before?.readyUs) setFor(known.leaders, leader, { readyUs, establishedUs: NEVER });
}

export function onLeaderStarts(known: Connections, leader: ProcessId): void {
  known.lines = known.lines.filter((line) => line.leader !== leader);
  setFor(known.leaders, leader, { readyUs: NEVER, establishedUs: NEVER });
}

/** A leader is established, or has given up waiting for its quorum. */
export function onWaitEnded(known: Connections, scene: Scene): Finding | null {
  const { process: leader, atUs } = scene.seen;
  const readyUs = known.leaders[leader]?.readyUs ?? NEVER;
  setFor(known.leaders, leader, { readyUs: NEVER, establishedUs: atUs });
  if (readyUs === NEVER) return null;
  const lines = known.lines.filter((line) => line.leader === leader && line.clearUs < NEVER);
  return lines.every((line) => isSlower(atUs - readyUs, 2, line, scene))
    ? blame(scene, 'slow', leader, readyUs)
    : HELD;
}

const mostAllowedUs = (line: Line, scene: Scene): number =>
  Math.max(line.allowedUs, allowedUs(line.leader, line.learner, scene));

const isSlower = (tookUs: number, times: number, line: Line, scene: Scene): boolean =>
  tookUs > times * line.allowedUs && tookUs > times * mostAllowedUs(line, scene);

/** @returns Since when the line has been clear, and its leader established. */
const owedSinceUs = ({ leaders }: Connections, { leader, clearUs }: Line): number =>
  Math.max(clearUs, leaders[leader]?.establishedUs ?? NEVER);

export function onLearnerActive(known: Connections, scene: Scene): Finding | null {
  const { process: learner, atUs } = scene.seen;
  const line = lineOf(known, learner);
  if (line === undefined || line.state === 'left') return null;
  put(known, learner, changed(line, { activeUs: atUs }));
  const sinceUs = owedSinceUs(known, line);
  if (sinceUs === NEVER) return null;
  return isSlower(atUs - sinceUs, 1, line, scene) ? blame(scene, 'slow', learner, sinceUs) : HELD;
}

/** @returns Whether packets have flowed for a while, and far more often than the timeouts of both ends ask for. */
function isHealthy(known: Connections, line: Line, scene: Scene): boolean {
  const { seen, states } = scene;
  const leader = asServer(states.stateOf(line.leader));
  const learner = asServer(states.stateOf(line.learner));
  if (leader === null || learner === null || line.clearUs === NEVER) return false;
  const pauseUs = pingPauseUs(leader) + mostAllowedUs(line, scene);
  // A leader allows 5 ms for each tick: see `hasTimedOut`.
  const isBorne = ({ config: { initLimit, syncLimit, tickTime } }: Readonly<Server>): boolean =>
    Math.min(initLimit, syncLimit) * (tickTime - 5) * 1_000 > pauseUs;
  return isBorne(leader) && isBorne(learner) && seen.atUs - owedSinceUs(known, line) > pauseUs;
}

/** The server of this row gives up `peer`, or finds that their connection has ended. */
export function onEnded(
  known: Connections,
  peer: ProcessId,
  isTimeout: boolean,
  scene: Scene,
): Finding | null {
  const { kind, process, atUs } = scene.seen;
  const isLeader = kind === 'learnerDropped';
  const silence = known.silences.find((one) => one.waiter === process && one.peer === peer);
  if (silence !== undefined) known.silences = known.silences.filter((one) => one !== silence);
  const line = lineOf(known, isLeader ? peer : process);
  const isOfLine = line?.leader === (isLeader ? process : peer) && (isLeader || line.state !== 'left');
  const isNeedless = isOfLine && isTimeout && isHealthy(known, line, scene);
  const sinceUs = isOfLine ? owedSinceUs(known, line) : atUs;
  if (isOfLine) {
    put(known, line.learner, isLeader || line.clearUs === NEVER ? null : changed(line, { state: 'left' }));
    noteReady(known, line.leader, scene);
  }
  if (isNeedless) return blame(scene, 'needless', process, sinceUs);
  if (silence === undefined || !isTimeout) return null;
  return atUs < silence.earliestUs
    ? mistimed(scene, 'early', process, silence.sinceUs, silence.earliestUs - silence.sinceUs)
    : HELD;
}

/** A learner leaves at a TRUNC, and asks for a snapshot, only if one of its own has transactions that must go. */
export function onTruncRefused({ mode, zxid }: Of<'syncReceived'>, scene: Scene): Finding | null {
  const { process, atUs } = scene.seen;
  const server = mode === 'TRUNC' ? asServer(scene.states.stateOf(process)) : null;
  if (server?.needsSnapshot !== true || connectionOf(server) !== null) return null;
  const isNeeded = server.snapshots.some(({ tree }) => (tree.history.last()?.zxid ?? 0) > zxid);
  return isNeeded ? null : blame(scene, 'needless', process, atUs);
}

/** A leader steps down because too few followers answer. */
export function onQuorumLost(known: Connections, scene: Scene): Finding | null {
  const { process } = scene.seen;
  const leader = asServer(scene.states.stateOf(process));
  if (leader === null || leader.config.reconfigEnabled || pendingAt(leader) !== null) return null;
  const lines = known.lines.filter(
    (line) => line.leader === process && line.state !== 'left' && isHealthy(known, line, scene),
  );
  if (!isJointQuorum(leader, [process, ...lines.map(({ learner }) => learner)])) return HELD;
  return blame(scene, 'needless', process, Math.max(0, ...lines.map((line) => owedSinceUs(known, line))));
}

function isSilent(peer: ProcessId, waiter: ProcessId, connection: ConnectionId, scene: Scene): boolean {
  const { states } = scene;
  const server = steadyServer(waiter, scene);
  const handlers = server?.role.kind === 'leading' ? server.role.handlers : [];
  if (connectionOf(server) !== connection && handlers.every((one) => one.connection !== connection))
    return false;
  // A host without power is linked to no other. That of a killed process resets the connection.
  return (
    states.isPaused(peer) ||
    !states.isLinked(peer, waiter) ||
    (states.stateOf(peer) === null && !states.isLinked(waiter, peer))
  );
}

/** TCP gives up by itself after some minutes. */
const BEFORE_TCP_US = 60_000_000;

/** @param fault - The kind of the fault, if it is one. A command may stop a log writer, which its server does not know yet. */
export function onDisturbance(known: Connections, fault: Fault['kind'] | null, scene: Scene): void {
  const { states } = scene;
  if (known.proposedUs < NEVER && steadyServer(known.proposer, scene) === null) known.proposedUs = NEVER;
  if (known.silences.length > 0)
    known.silences = known.silences.flatMap((silence) => {
      const { peer, waiter, connection } = silence;
      const wasCut = !states.isLinked(peer, waiter);
      if (!isSilent(peer, waiter, connection, scene) || (silence.wasCut && !wasCut)) return [];
      return [{ ...silence, wasCut }];
    });
  if (known.lines.length === 0) return;
  const lines: Line[] = [];
  for (const line of known.lines) {
    const now =
      stallIn(scene.seen)?.isOver === false
        ? changed(line, { clearUs: NEVER })
        : looked(line, fault === 'delay', scene);
    if (now.clearUs === NEVER && line.clearUs < NEVER) beginSilences(known, line, scene);
    const isThere = connectionOf(asServer(states.stateOf(line.learner))) === line.connection;
    const leads = asServer(states.stateOf(line.leader))?.role.kind === 'leading';
    if (leads && (line.state === 'left' ? now.clearUs < NEVER : isThere)) lines.push(now);
  }
  known.lines = lines;
  for (let leader = 0; leader < known.leaders.length; leader++)
    if (known.leaders[leader]?.establishedUs === NEVER) noteReady(known, leader, scene);
}

function beginSilences(known: Connections, line: Line, scene: Scene): void {
  const { seen, states } = scene;
  const { leader, learner, connection, activeUs, clearUs, state } = line;
  const { atUs: sinceUs } = seen;
  if (activeUs === NEVER || state === 'left' || sinceUs - clearUs < line.allowedUs) return;
  const pinging = asServer(states.stateOf(leader));
  for (const waiter of [leader, learner]) {
    const peer = waiter === leader ? learner : leader;
    const server = asServer(states.stateOf(waiter));
    if (server === null || !isSilent(peer, waiter, connection, scene)) continue;
    const limitUs = ticksUs(server, server.config.syncLimit);
    const slackUs = line.allowedUs + states.workBoundUs(waiter, server.database.tree.history.length);
    const pauseUs = pinging === null ? NEVER : pingPauseUs(pinging);
    const hasPinged = sinceUs - clearUs > pauseUs + slackUs;
    const earliestUs = hasPinged ? sinceUs + Math.min(limitUs, BEFORE_TCP_US) - pauseUs - slackUs : 0;
    const latestUs = sinceUs + limitUs + slackUs;
    const wasCut = !states.isLinked(peer, waiter);
    known.silences = [...known.silences, { waiter, peer, connection, sinceUs, earliestUs, latestUs, wasCut }];
  }
}

export function onEstablished(known: Connections, { seen, states }: Scene): void {
  const server = asServer(states.stateOf(seen.process));
  known.proposer = seen.process;
  known.proposedUs = NEVER;
  known.patienceUs =
    server?.release.dropsSlowFollowers !== true
      ? NEVER
      : ticksUs(server, server.config.syncLimit) + pingPauseUs(server);
}

/** @returns Whether `overdue` has anything to look at. */
export const mayBeOverdue = ({ silences, proposedUs, patienceUs }: Connections, atUs: number): boolean =>
  silences.length > 0 || atUs > proposedUs + patienceUs;

/** Looked at with each row, so a run need not last until these timeouts end. */
export function overdue(known: Connections, scene: Scene): Finding | null {
  const { seen, states } = scene;
  const { silences, proposer, proposedZxid, proposedUs, patienceUs } = known;
  for (const { latestUs, waiter, sinceUs } of silences)
    if (seen.atUs > latestUs) return mistimed(scene, 'late', waiter, sinceUs, latestUs - sinceUs);
  const lateUs = seen.atUs - proposedUs - patienceUs;
  if (lateUs <= 0 || lateUs <= states.workBoundUs(proposer)) return null;
  known.proposedUs = NEVER;
  if (steadyServer(proposer, scene) === null) return null;
  // A follower that answers pings, and has not logged the last proposal.
  const isKept = known.lines.some((line) => {
    const learner = asServer(states.stateOf(line.learner));
    if (line.leader !== proposer || line.activeUs >= proposedUs || learner?.role.kind !== 'following')
      return false;
    const logged = learner.log.at(learner.syncProcessor.soundLength - 1)?.record.zxid ?? 0;
    return line.state !== 'left' && logged < proposedZxid;
  });
  return isKept ? mistimed(scene, 'late', proposer, proposedUs, patienceUs) : null;
}
