/** A timer runs exactly while its server waits for something, and is as long as the settings say. Most timers never fire, so no row shows them. */
import type { TimerView } from '../../../sim/actor.ts';
import type { Finding, ProcessId, ProcessStates } from '../../../sim/index.ts';
import { answersUntilTick, heardUs, unacknowledgedSinceUs } from '../../server/roles/contacts.ts';
import type { LeaderRole, LearnerHandler } from '../../server/roles/leaderRole.ts';
import { LEARNER_READ } from '../../server/roles/leaderState.ts';
import type { LearnerRole } from '../../server/roles/learnerRole.ts';
import { CONNECT_RETRY, LEADER_READ } from '../../server/roles/learnerState.ts';
import { asServer, type Server, type ZabProcess } from '../../server/server.ts';
import { READ_ONLY } from '../../server/sessions/readOnly.ts';
import { CONTAINERS, EXPIRY, LAG, LOCAL_EXPIRY, NEXT_CONTAINER } from '../../server/sessions/serviceState.ts';
import { ticksUs } from './pace.ts';

/** What is asked of a timer: its length in microseconds, or one of these. */
const OFF = -1;
const ANY_LENGTH = -2;
const UNKNOWN = -3;

/** `FastLeaderElection.finalizeWait`. */
export const LAST_WAIT_US = 200_000;
const BEFORE_READ_ONLY_US = 2_000_000;

/** As in `leading/acknowledgements.ts`, which no property may import. */
const QUORUM_WAIT = 'rendezvous';

interface Mistake {
  readonly timer: string;
  readonly why: 'leftOver' | 'notSet' | 'wrongLength';
  readonly lengthMs?: number;
  readonly limitMs?: number;
}

type Timers = readonly TimerView[];

/** @returns A finding for the first timer of a server that does not fit its state. */
export function judgeTimers(id: ProcessId, row: number, states: ProcessStates<ZabProcess>): Finding | null {
  const server = asServer(states.stateOf(id));
  if (server === null) return null;
  const timers = states.timersOf(id);
  const mistake =
    ofElection(server, timers) ??
    ofLearner(server, timers) ??
    ofLeader(server, timers) ??
    ofSessions(server, timers);
  return mistake === null ? null : { rows: [row], values: { server: id, ...mistake } };
}

function compared(timers: Timers, timer: string, wantedUs: number, key = 0): Mistake | null {
  if (wantedUs === UNKNOWN) return null;
  for (let index = 0; index < timers.length; index++) {
    const one = timers[index] as TimerView;
    if (one.isCancelled || one.key !== key || one.timer !== timer) continue;
    if (wantedUs === OFF) return { timer, why: 'leftOver' };
    return wantedUs === ANY_LENGTH || wantedUs === one.delayUs
      ? null
      : { timer, why: 'wrongLength', lengthMs: one.delayUs / 1_000, limitMs: wantedUs / 1_000 };
  }
  return wantedUs === OFF ? null : { timer, why: 'notSet' };
}

function ofElection(server: Readonly<Server>, timers: Timers): Mistake | null {
  const { role, config, release, service } = server;
  // An election that a change of members has halted keeps its timers until the next one begins.
  if (role.kind === 'looking' && server.reconfig.isElectionHalted) return null;
  const election = role.kind === 'looking' ? role.election : null;
  const isFinalizing = election !== null && election.finalizing !== null;
  const pollUs = election === null || isFinalizing ? OFF : election.pollMs * 1_000;
  const awaitsReadOnly = election !== null && config.process.readOnlyMode && !service.isReadOnly;
  return (
    // In old releases the main thread dials by itself, and does not poll meanwhile.
    compared(timers, 'poll', election !== null && release.dialBlocks !== 'nothing' ? UNKNOWN : pollUs) ??
    compared(timers, 'finalize', isFinalizing ? LAST_WAIT_US : OFF) ??
    compared(timers, READ_ONLY, awaitsReadOnly ? Math.max(BEFORE_READ_ONLY_US, ticksUs(server, 1)) : OFF)
  );
}

function ofLearner(server: Readonly<Server>, timers: Timers): Mistake | null {
  const { role, config, release } = server;
  const learner = role.kind === 'following' || role.kind === 'observing' ? role : null;
  const pauses = learner?.stage.kind === 'connecting' && learner.stage.dialing === null;
  return (
    compared(timers, LEADER_READ, learner === null ? OFF : leaderReadUs(server, learner)) ??
    compared(timers, CONNECT_RETRY, pauses ? (config.connectRetryMs ?? release.connectRetryMs) * 1_000 : OFF)
  );
}

/** While it waits for its disk, it does not read. */
function leaderReadUs(server: Readonly<Server>, { connection, ticket, stage }: LearnerRole): number {
  if (connection === null || ticket !== null) return OFF;
  const hasNewLeader = stage.kind === 'synchronizing' && stage.newLeaderStep >= 0;
  const isSynced = stage.kind === 'broadcasting' || (hasNewLeader && server.release.syncLimitAtNewLeader);
  return ticksUs(server, isSynced ? server.config.syncLimit : server.config.initLimit);
}

function ofLeader(server: Readonly<Server>, timers: Timers): Mistake | null {
  const role = server.role.kind === 'leading' ? server.role : null;
  for (const { timer, key, isCancelled } of timers)
    if (timer === LEARNER_READ && !isCancelled && !role?.handlers.some((one) => one.connection === key))
      return { timer, why: 'leftOver' };
  if (role === null) return compared(timers, QUORUM_WAIT, OFF) ?? compared(timers, 'leaderLoop', OFF);
  for (const handler of role.handlers) {
    const mistake = compared(timers, LEARNER_READ, learnerReadUs(server, handler), handler.connection);
    if (mistake !== null && !timers.some((one) => isRestOfRead(one, server, handler))) return mistake;
    if (!hasOwnDeadlines(server, role, handler)) return { timer: LEARNER_READ, why: 'notSet' };
  }
  const mistake = compared(timers, 'leaderLoop', halfTickUs(server, role));
  // A half tick that has waited for the files of a configuration follows them at once.
  const isOverdue =
    mistake !== null && role.step === 'broadcast' && compared(timers, 'leaderLoop', 0) === null;
  return compared(timers, QUORUM_WAIT, quorumWaitUs(server, role)) ?? (isOverdue ? null : mistake);
}

function learnerReadUs(server: Readonly<Server>, { step }: LearnerHandler): number {
  if (step === 'backlog' || step === 'startup') return OFF;
  if (step === 'newLeaderQuorum' && server.release.quorumSeenAtTick) return OFF;
  return ticksUs(server, step === 'serving' ? server.config.syncLimit : server.config.initLimit);
}

/** A read that began only after the files of a `reconfig` were written gets a second timer, for the rest of its limit. */
function isRestOfRead(one: TimerView, server: Readonly<Server>, handler: LearnerHandler): boolean {
  if (one.timer !== LEARNER_READ || one.key !== handler.connection || one.isCancelled) return false;
  const limitUs = learnerReadUs(server, handler);
  const leftUs = heardUs(server, handler) + limitUs - server.elapsedUs;
  return handler.step === 'serving' && leftUs <= one.delayUs && one.delayUs < limitUs;
}

/** A new connection has a deadline in ticks, and owes no acknowledgement. */
const hasOwnDeadlines = (server: Readonly<Server>, { tick }: LeaderRole, handler: LearnerHandler): boolean =>
  answersUntilTick(server, handler) <= tick + server.config.initLimit + server.config.syncLimit &&
  (handler.isForwarding || unacknowledgedSinceUs(server, handler) === null);

function quorumWaitUs(server: Readonly<Server>, { step, isQuorumFormed, epoch }: LeaderRole): number {
  if (step !== 'epoch' && step !== 'epochAck' && (step !== 'newLeaderAck' || isQuorumFormed)) return OFF;
  // A leader that could not store its epoch waits for the rest of its first limit.
  if (step === 'epochAck' && server.acceptedEpoch < epoch) return ANY_LENGTH;
  const { waitsByWallClock, quorumSeenAtTick } = server.release;
  return waitsByWallClock || quorumSeenAtTick ? ANY_LENGTH : ticksUs(server, server.config.initLimit);
}

/** After its zxids have rolled over, a leader leaves its role at the next half tick. */
function halfTickUs({ config, release, reconfig }: Readonly<Server>, { step }: LeaderRole): number {
  if (step !== 'broadcast') return step === 'closing' ? UNKNOWN : OFF;
  if (reconfig.waiter?.delaysHalfTick === true) return OFF;
  return release.quorumSeenAtTick ? ANY_LENGTH : Math.floor(config.tickTime / 2) * 1_000;
}

function ofSessions({ service, config }: Readonly<Server>, timers: Timers): Mistake | null {
  const { tracker, local, lagging, abandoned, containerCheck } = service;
  const checkUs =
    containerCheck === 'shortened' ? ANY_LENGTH : config.process.containerCheckIntervalMs * 1_000;
  return (
    compared(timers, EXPIRY, tracker === null ? OFF : ANY_LENGTH) ??
    compared(timers, CONTAINERS, tracker === null ? OFF : checkUs) ??
    compared(timers, LOCAL_EXPIRY, local === null ? OFF : ANY_LENGTH) ??
    compared(timers, LAG, lagging.length === 0 ? OFF : ANY_LENGTH) ??
    compared(timers, NEXT_CONTAINER, abandoned.length === 0 ? OFF : ANY_LENGTH) ??
    withoutDeadline(tracker, EXPIRY, config.tickTime) ??
    withoutDeadline(local, LOCAL_EXPIRY, config.tickTime)
  );
}

/** More sessions are not read with each row. */
const SESSIONS_MAX = 8;

/** Each session that is not closing expires at some tick, and no other. */
function withoutDeadline(
  tracker: Server['service']['tracker'],
  timer: string,
  tickMs: number,
): Mistake | null {
  if (tracker === null || tracker.sessions.size > SESSIONS_MAX) return null;
  const { sessions, queue } = tracker;
  if (queue.tickMs !== tickMs) return { timer, why: 'wrongLength', lengthMs: queue.tickMs, limitMs: tickMs };
  if (queue.expiries.size > sessions.size || queue.buckets.size > queue.expiries.size)
    return { timer, why: 'leftOver' };
  if (queue.expiries.size === sessions.size) return null;
  for (const [session, { isClosing }] of sessions)
    if (!isClosing && queue.expiries.get(session) === undefined) return { timer, why: 'notSet' };
  return null;
}
