/**
 * Outages of a run: from when to when no write could succeed, whether or not a client tried, and why. And how long two
 * servers called themselves leader.
 *
 * `outagesOf(run)` has them for a run as far as it has come; they are also in `RunResult.outages` and
 * `RunResult.rivalLeaders`. To show them on a timeline: an outage is a band from `fromUs` to `untilUs`, or to the end of
 * the run if that is null; `row` is the row of the trace at which it begins. `outageText` gives its reason as a message.
 */
import {
  asServer,
  hasHistory,
  isQuorumOf,
  isServing,
  isVoter,
  type Server,
  type StepDownReason,
  type ZabObservation,
  type ZabProcess,
} from '../../../model/index.ts';
import { isStandalone } from '../../../model/server/server.ts';
import {
  type Fault,
  type ProcessId,
  type Property,
  property,
  type SeenObservation,
} from '../../../sim/index.ts';
import type { ZabStates } from '../serverFacts.ts';

/** A time in which no write could succeed. */
export interface Outage {
  readonly fromUs: number;
  /** Null: it lasts to the end of the run. */
  readonly untilUs: number | null;
  readonly cause: OutageCause;
  /**
   * How much of that time no quorum of servers was running and connected, so that no leader could be elected:
   * microseconds. The rest was spent on elections and synchronisation.
   */
  readonly withoutQuorumUs: number;
  /** It lasts to the end of the run, and no quorum is running and connected then. */
  readonly endsWithoutQuorum?: boolean;
  /** Row of the trace at which it begins. */
  readonly row: number;
}

export type OutageCause =
  /** The first election. It counts from the moment at which a quorum runs; without one, from the first start. */
  | { readonly kind: 'firstElection' }
  /** The process of the leader, or of the only server, ended or was paused. */
  | { readonly kind: 'leaderStopped' | 'leaderPaused'; readonly leader: ProcessId; readonly isAlone?: true }
  | { readonly kind: 'steppedDown'; readonly leader: ProcessId; readonly reason: StepDownReason | null }
  /** The leader had no quorum any longer: these servers were down or paused, or not connected to it. */
  | { readonly kind: 'quorumLost'; readonly leader: ProcessId; readonly missing: readonly ProcessId[] }
  /** All looked well, but a write waited: for slow disks, or for messages that did not arrive. `isHung`: a thread of the leader hung. */
  | {
      readonly kind: 'writesWait';
      readonly leader: ProcessId;
      readonly isAlone?: true;
      readonly isHung?: true;
    };

/** A time in which several servers called themselves leader. */
export interface RivalLeaders {
  readonly fromUs: number;
  /** Null: until the end of the run. */
  readonly untilUs: number | null;
  readonly leaders: readonly ProcessId[];
}

export interface Outages {
  readonly outages: readonly Outage[];
  readonly rivalLeaders: readonly RivalLeaders[];
}

/** `sinceUs`: since when there has been no quorum; null: there is one. */
type OpenOutage = Omit<Outage, 'untilUs'> & { readonly sinceUs: number | null };

/** Fields are assigned; what they hold is replaced. */
interface Watch {
  past: readonly Outage[];
  /** The outage under way. */
  open: OpenOutage | null;
  /** The leader through which writes can succeed; null during an outage. */
  leader: ProcessId | null;
  /** Whether the last of them was a standalone server. */
  isAlone: boolean;
  /** Whether it had no other voter to wait for, as in an ensemble of one. */
  isOnlyVoter: boolean;
  rivals: readonly RivalLeaders[];
  /** Since when the leader has waited for the next transaction to be committed; null: for none. */
  waiting: Waiting | null;
}

interface Waiting {
  readonly sinceUs: number;
  readonly row: number;
}

/** A write that takes longer has met an obstacle. */
const WAITS_LONG_US = 3_000_000;

const NAME = 'outages';

/** Everything that can change who leads, who follows, and who reaches whom. */
export const SERVICE_WATCHES = [
  'fault',
  'start',
  'boot',
  'kill',
  'exit',
  'powerOff',
  'pause',
  'resume',
  'hang',
  'linkCut',
  'linkHeal',
  'retransmitted',
  'recovered',
  'roundStart',
  'stateChanged',
  'leaderActive',
  'newLeaderAcked',
  'steppedDown',
  'leaderLost',
  'learnerDropped',
];

const begin = (): Watch => ({
  past: [],
  open: null,
  leader: null,
  isAlone: false,
  isOnlyVoter: false,
  rivals: [],
  waiting: null,
});

export const outagesProperty: Property<ZabProcess> = property<Watch, ZabProcess>({
  name: NAME,
  mood: 'sometimes',
  watches: [...SERVICE_WATCHES, 'phaseChanged', 'proposed', 'committed', 'delivered'],
  init: begin,
  copy: ({ past, open, leader, isAlone, isOnlyVoter, rivals, waiting }) => ({
    past,
    open,
    leader,
    isAlone,
    isOnlyVoter,
    rivals,
    waiting,
  }),
  observe(watch, seen, states) {
    if (seen.kind === 'proposed' || seen.kind === 'committed' || seen.kind === 'delivered') {
      noteWrite(watch, seen, states);
      return null;
    }
    // A standalone server that takes time to start has no other row when it begins to serve.
    const mayChange =
      seen.kind === 'phaseChanged' ? isStandalone(states.stateOf(seen.process)) : mayChangeService(seen);
    if (!mayChange) return null;
    const running = states.servers.map((id) => runningAt(states, id)).filter((server) => server !== null);
    noteOutage(watch, seen, running, states);
    noteRivals(watch, seen.atUs, running);
    return null;
  },
});

/** @returns Whether a verdict is about the protocol, and not about this record. */
export const isOutageRecord = ({ name }: { readonly name: string }): boolean => name === NAME;

/** A run, as far as this record needs it. */
interface Recorded {
  readonly world: { readonly nowUs: number };
  ghostOf(name: string): unknown;
}

/** @returns The outages of a run so far. */
export function outagesOf(run: Recorded): Outages {
  const watch = (run.ghostOf(NAME) as Readonly<Watch> | undefined) ?? begin();
  const { past, rivals } = watch;
  const open = watch.open ?? longWait(watch, run.world.nowUs);
  if (open === null) return { outages: past, rivalLeaders: rivals };
  const last = {
    ...ended(open, run.world.nowUs),
    untilUs: null,
    ...(open.sinceUs !== null && { endsWithoutQuorum: true }),
  };
  return { outages: [...past, last], rivalLeaders: rivals };
}

/** The leader proposes a transaction, or commits one. A standalone server commits by delivering. */
function noteWrite(
  watch: Watch,
  { kind, process, atUs, row, data }: SeenObservation,
  states: ZabStates,
): void {
  if (process !== watch.leader || (kind === 'proposed' && watch.waiting !== null)) return;
  if (kind === 'proposed') {
    watch.waiting = { sinceUs: atUs, row };
    return;
  }
  const role = asServer(states.stateOf(process))?.role;
  if (kind === 'delivered' && role?.kind !== 'standalone') return;
  const wait = longWait(watch, atUs);
  if (wait !== null) watch.past = [...watch.past, ended(wait, atUs)];
  const { zxid } = data as { readonly zxid: number };
  const waitsOn =
    role?.kind === 'standalone'
      ? role.hzxid > zxid
      : role?.kind === 'leading' && role.proposals.outstanding.length > 0;
  watch.waiting = waitsOn ? { sinceUs: atUs, row } : null;
}

/** @returns The outage in which the leader waits for a transaction, if it has waited long. */
function longWait(
  { leader, isAlone, isOnlyVoter, waiting }: Readonly<Watch>,
  nowUs: number,
): OpenOutage | null {
  if (leader === null || waiting === null || nowUs - waiting.sinceUs < WAITS_LONG_US) return null;
  const { sinceUs: fromUs, row } = waiting;
  return {
    fromUs,
    cause: { kind: 'writesWait', leader, ...((isAlone || isOnlyVoter) && { isAlone: true }) },
    withoutQuorumUs: 0,
    row,
    sinceUs: null,
  };
}

/** What other faults do is seen in rows of their own. */
export function mayChangeService({ kind, data }: SeenObservation): boolean {
  if (kind !== 'fault') return true;
  const fault = data as Fault;
  return ['forget', 'move', 'heal', 'settle'].includes(fault.kind) || 'port' in fault;
}

/** @returns The servers through which a write can succeed now: each leader that has a quorum, with the learners that it reaches. */
export function servingServers(states: ZabStates): readonly ProcessId[] {
  const serving: ProcessId[] = [];
  for (const id of states.servers) {
    const server = runningAt(states, id);
    if (server === null || writableLeader([server], states) === null) continue;
    const isUpToDate = (one: ProcessId): boolean => isServing(runningAt(states, one) ?? server);
    serving.push(id, ...reachedLearners(server, states).filter(isUpToDate));
  }
  return serving.filter((one) => !states.hangs(one, 'commit'));
}

/** The servers that have started up and are not paused. */
type Running = readonly Readonly<Server>[];

function noteOutage(watch: Watch, seen: SeenObservation, running: Running, states: ZabStates): void {
  const before = watch.leader;
  watch.leader = writableLeader(running, states);
  if (watch.leader !== null) {
    const server = asServer(states.stateOf(watch.leader));
    watch.isAlone = server?.role.kind === 'standalone';
    watch.isOnlyVoter = server?.config.quorum.kind === 'majority' && server.config.quorum.voters.length === 1;
  }
  const hasQuorum = watch.leader !== null || canElect(running, states);
  if (watch.open === null) {
    if (watch.leader !== null) return;
    const sinceUs = hasQuorum ? null : seen.atUs;
    const wait = longWait({ ...watch, leader: before }, seen.atUs);
    watch.waiting = null;
    if (wait !== null) watch.open = { ...wait, sinceUs };
    else {
      const cause: OutageCause =
        before === null
          ? { kind: 'firstElection' }
          : { ...causeOf(before, seen, states), ...(watch.isAlone && { isAlone: true }) };
      watch.open = { fromUs: seen.atUs, cause, withoutQuorumUs: 0, row: seen.row, sinceUs };
    }
    return;
  }
  const open = withSameInstant(watch.open, seen);
  watch.open = open;
  if (watch.leader !== null) {
    watch.past = [...watch.past, ended(open, seen.atUs)];
    watch.open = null;
  } else if (hasQuorum && open.sinceUs !== null) {
    // Servers are started one after the other: the first election can begin only now.
    const isFirst = open.cause.kind === 'firstElection' && open.sinceUs === open.fromUs;
    watch.open = isFirst
      ? { ...open, fromUs: seen.atUs, row: seen.row, sinceUs: null }
      : { ...open, withoutQuorumUs: open.withoutQuorumUs + seen.atUs - open.sinceUs, sinceUs: null };
  } else if (!hasQuorum && open.sinceUs === null) watch.open = { ...open, sinceUs: seen.atUs };
}

/** Where all servers stop at once, the leader may be the last of them: then it has not only lost its quorum. */
function withSameInstant(open: OpenOutage, { kind, process, atUs }: SeenObservation): OpenOutage {
  const { cause, fromUs } = open;
  const isLeader = cause.kind === 'quorumLost' && cause.leader === process;
  if (!isLeader || atUs !== fromUs || !ENDS.includes(kind)) return open;
  return { ...open, cause: { kind: 'leaderStopped', leader: process } };
}

function ended({ sinceUs, ...open }: OpenOutage, atUs: number): Outage {
  const withoutQuorumUs = open.withoutQuorumUs + (sinceUs === null ? 0 : atUs - sinceUs);
  return { ...open, untilUs: atUs, withoutQuorumUs };
}

/** @returns The leader, or single server, that can commit a write now; null if none can. */
function writableLeader(running: Running, states: ZabStates): ProcessId | null {
  for (const server of running) {
    const { id } = server;
    if (hangsForWrites(server, states)) continue;
    if (server.role.kind === 'standalone') return id;
    if (server.role.kind !== 'leading' || server.role.step !== 'broadcast') continue;
    if (isQuorumOf(server, supportersOf(server, states))) return id;
  }
  return null;
}

const hangsForWrites = ({ id, role }: Readonly<Server>, states: ZabStates): boolean =>
  states.hangs(id, 'prep') ||
  (role.kind === 'standalone' && (states.hangs(id, 'sync') || states.hangs(id, 'commit')));

/** The leader, and the servers that log and acknowledge what it proposes. */
const supportersOf = (server: Readonly<Server>, states: ZabStates): readonly ProcessId[] =>
  [
    server.id,
    ...reachedLearners(server, states).filter((id) => runningAt(states, id)?.role.kind === 'following'),
  ].filter((id) => !states.hangs(id, 'sync'));

function reachedLearners({ id, role }: Readonly<Server>, states: ZabStates): readonly ProcessId[] {
  if (role.kind !== 'leading') return [];
  const reached = role.handlers.filter((handler) => {
    const { sid, connection } = handler;
    const learner =
      hasHistory(handler) && !states.isHindered(id, sid, connection) ? runningAt(states, sid)?.role : null;
    const follows = (learner?.kind === 'following' || learner?.kind === 'observing') && learner.leader === id;
    return follows && areLinked(id, sid, states) && !states.hangs(sid, 'main');
  });
  return reached.map(({ sid }) => sid);
}

/** Whether some server runs and reaches a quorum. */
function canElect(running: Running, states: ZabStates): boolean {
  return running.some((server) => {
    const reached: ProcessId[] = [];
    for (const { id } of running) if (id === server.id || areLinked(server.id, id, states)) reached.push(id);
    return isQuorumOf(server, reached);
  });
}

const areLinked = (a: ProcessId, b: ProcessId, states: ZabStates): boolean =>
  states.isLinked(a, b) && states.isLinked(b, a);

/** @returns The server, if it has started up and is not paused. */
function runningAt(states: ZabStates, id: ProcessId): Readonly<Server> | null {
  const server = states.isPaused(id) ? null : asServer(states.stateOf(id));
  if (server === null) return null;
  // While a process starts up it looks for no leader yet, so it has no vote.
  const isStartingUp = server.role.kind === 'looking' && server.proposal === null;
  return isStartingUp && isVoter(server.config.quorum, id) ? null : server;
}

const ENDS: readonly string[] = ['kill', 'powerOff', 'exit'];

function causeOf(
  leader: ProcessId,
  { kind, process, data }: SeenObservation,
  states: ZabStates,
): OutageCause {
  const server = asServer(states.stateOf(leader));
  // A process that is restarted is there again in the same instant.
  if (server === null || (process === leader && ENDS.includes(kind)))
    return { kind: 'leaderStopped', leader };
  if (states.isPaused(leader)) return { kind: 'leaderPaused', leader };
  if (kind === 'hang' && process === leader) return { kind: 'writesWait', leader, isHung: true };
  if (server.role.kind !== 'leading' || server.role.step !== 'broadcast') {
    const isSaid = kind === 'steppedDown' && process === leader;
    // The kind of an observation decides its data.
    const reason = isSaid ? (data as Extract<ZabObservation, { readonly kind: 'steppedDown' }>).reason : null;
    return { kind: 'steppedDown', leader, reason };
  }
  const supporters = supportersOf(server, states);
  const missing = server.config.quorum.voters.filter((id) => !supporters.includes(id));
  return { kind: 'quorumLost', leader, missing };
}

function noteRivals(watch: Watch, atUs: number, running: Running): void {
  const leaders = running
    .filter((server) => server.role.kind === 'leading' && isServing(server))
    .map(({ id }) => id);
  const last = watch.rivals.at(-1);
  const open = last?.untilUs === null ? last : null;
  if (open === null ? leaders.length < 2 : open.leaders.join() === leaders.join()) return;
  const past = open === null ? watch.rivals : [...watch.rivals.slice(0, -1), { ...open, untilUs: atUs }];
  watch.rivals = leaders.length < 2 ? past : [...past, { fromUs: atUs, untilUs: null, leaders }];
}
