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
  resolveTarget,
  type Server,
  type StepDownReason,
  type ZabObservation,
  type ZabProcess,
} from '../../../model/index.ts';
import {
  type ConnectionId,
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
  /** Row of the trace at which it begins. */
  readonly row: number;
}

export type OutageCause =
  /** The first election. It counts from the moment at which a quorum runs; without one, from the first start. */
  | { readonly kind: 'firstElection' }
  /** The process of the leader, or of the only server, ended or was paused. */
  | { readonly kind: 'leaderStopped' | 'leaderPaused'; readonly leader: ProcessId }
  | { readonly kind: 'steppedDown'; readonly leader: ProcessId; readonly reason: StepDownReason | null }
  /** The leader had no quorum any longer: these servers were down or paused, or not connected to it. */
  | { readonly kind: 'quorumLost'; readonly leader: ProcessId; readonly missing: readonly ProcessId[] }
  /** All looked well, but a write waited: for slow disks, or for messages that did not arrive. */
  | { readonly kind: 'writesWait'; readonly leader: ProcessId };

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
  rivals: readonly RivalLeaders[];
  /** Since when the leader has waited for the next transaction to be committed; null: for none. */
  waiting: Waiting | null;
  /** Connections of learners that a firewall has forgotten. */
  forgotten: readonly ConnectionId[];
}

interface Waiting {
  readonly sinceUs: number;
  readonly row: number;
}

/** A write that takes longer has met an obstacle. */
const WAITS_LONG_US = 3_000_000;

const NAME = 'outages';

/** Everything that can change who leads, who follows, and who reaches whom. */
const WATCHES = [
  'fault',
  'proposed',
  'committed',
  'delivered',
  'start',
  'boot',
  'kill',
  'exit',
  'powerOff',
  'pause',
  'resume',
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
  rivals: [],
  waiting: null,
  forgotten: [],
});

export const outagesProperty: Property<ZabProcess> = property<Watch, ZabProcess>({
  name: NAME,
  mood: 'sometimes',
  watches: WATCHES,
  init: begin,
  copy: ({ past, open, leader, rivals, waiting, forgotten }) => ({
    past,
    open,
    leader,
    rivals,
    waiting,
    forgotten,
  }),
  observe(watch, seen, states) {
    if (seen.kind === 'proposed' || seen.kind === 'committed' || seen.kind === 'delivered') {
      noteWrite(watch, seen, states);
      return null;
    }
    if (seen.kind === 'fault') {
      // What other faults do is seen in rows of its own.
      const fault = seen.data as Fault;
      if (fault.kind === 'forget') noteForgotten(watch, fault, states);
      else if (fault.kind !== 'heal' && !('port' in fault)) return null;
    }
    const running = states.ids.map((id) => runningAt(states, id)).filter((server) => server !== null);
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
  const last = { ...ended(open, run.world.nowUs), untilUs: null };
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
function longWait({ leader, waiting }: Readonly<Watch>, nowUs: number): OpenOutage | null {
  if (leader === null || waiting === null || nowUs - waiting.sinceUs < WAITS_LONG_US) return null;
  const { sinceUs: fromUs, row } = waiting;
  return { fromUs, cause: { kind: 'writesWait', leader }, withoutQuorumUs: 0, row, sinceUs: null };
}

/** The learners of a leader are still connected, as far as both know. */
function noteForgotten(
  watch: Watch,
  { between }: Extract<Fault, { readonly kind: 'forget' }>,
  states: ZabStates,
): void {
  const ids = between.flatMap((target) =>
    typeof target === 'number' ? [target] : (resolveTarget(target, states) ?? []),
  );
  const connections = states.ids.flatMap((id) => {
    const role = asServer(states.stateOf(id))?.role;
    if (role?.kind !== 'leading' || !ids.includes(id)) return [];
    return role.handlers.filter(({ sid }) => ids.includes(sid)).map(({ connection }) => connection);
  });
  watch.forgotten = [...watch.forgotten, ...connections];
}

/** The servers that have started up and are not paused. */
type Running = readonly Readonly<Server>[];

function noteOutage(watch: Watch, seen: SeenObservation, running: Running, states: ZabStates): void {
  const before = watch.leader;
  watch.leader = writableLeader(running, states, watch.forgotten);
  const hasQuorum = watch.leader !== null || canElect(running, states);
  if (watch.open === null) {
    if (watch.leader !== null) return;
    const sinceUs = hasQuorum ? null : seen.atUs;
    const wait = longWait({ ...watch, leader: before }, seen.atUs);
    watch.waiting = null;
    if (wait !== null) watch.open = { ...wait, sinceUs };
    else {
      const cause: OutageCause =
        before === null ? { kind: 'firstElection' } : causeOf(before, seen, states, watch.forgotten);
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
function writableLeader(
  running: Running,
  states: ZabStates,
  forgotten: readonly ConnectionId[],
): ProcessId | null {
  for (const server of running) {
    const { id } = server;
    if (server.role.kind === 'standalone') return id;
    if (server.role.kind !== 'leading' || server.role.step !== 'broadcast') continue;
    if (isQuorumOf(server, supportersOf(server, states, forgotten))) return id;
  }
  return null;
}

/** The leader, and the servers that log and acknowledge what it proposes. */
function supportersOf(
  { id, role }: Readonly<Server>,
  states: ZabStates,
  forgotten: readonly ConnectionId[],
): readonly ProcessId[] {
  if (role.kind !== 'leading') return [];
  const followers = role.handlers.filter((handler) => {
    const { sid, connection } = handler;
    const isReached =
      hasHistory(handler) && !forgotten.includes(connection) && !states.isHindered(id, sid, connection);
    const follower = isReached ? runningAt(states, sid) : null;
    return follower?.role.kind === 'following' && follower.role.leader === id && areLinked(id, sid, states);
  });
  return [id, ...followers.map(({ sid }) => sid)];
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
  forgotten: readonly ConnectionId[],
): OutageCause {
  const server = asServer(states.stateOf(leader));
  // A process that is restarted is there again in the same instant.
  if (server === null || (process === leader && ENDS.includes(kind)))
    return { kind: 'leaderStopped', leader };
  if (states.isPaused(leader)) return { kind: 'leaderPaused', leader };
  if (server.role.kind !== 'leading' || server.role.step !== 'broadcast') {
    const isSaid = kind === 'steppedDown' && process === leader;
    // The kind of an observation decides its data.
    const reason = isSaid ? (data as Extract<ZabObservation, { readonly kind: 'steppedDown' }>).reason : null;
    return { kind: 'steppedDown', leader, reason };
  }
  const supporters = supportersOf(server, states, forgotten);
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
