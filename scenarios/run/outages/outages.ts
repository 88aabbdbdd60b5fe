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
  isQuorumOf,
  isServing,
  type Server,
  type StepDownReason,
  type ZabObservation,
  type ZabProcess,
} from '../../../model/index.ts';
import { hasPendingQuorum, pendingOf } from '../../../model/server/roles/reconfigState.ts';
import { type ProcessId, type Property, property, type SeenObservation } from '../../../sim/index.ts';
import type { LaterCause, Unable } from '../../text/outages.ts';
import type { ZabStates } from '../serverFacts.ts';
import {
  areLinked,
  canCommit,
  hasNoAnswer,
  inContact,
  isHung,
  obstacleOf,
  runningAt,
  writableLeader,
} from './service.ts';
import { ENDS, leadingAfter, withLaterCauses } from './laterCauses.ts';
import { SERVICE_WATCHES } from './serviceWatches.ts';

/** A time in which no write could succeed. */
export interface Outage {
  readonly fromUs: number;
  /** Null: it lasts to the end of the run. */
  readonly untilUs: number | null;
  readonly cause: OutageCause;
  /** Leaders that stopped or were paused while it lasted. */
  readonly later?: readonly LaterCause[];
  /**
   * How much of that time no quorum of servers was running and connected, so that no leader could be elected:
   * microseconds. The rest was spent on elections and synchronisation, or on disks and threads that did not work.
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
  | {
      readonly kind: 'steppedDown';
      readonly leader: ProcessId;
      readonly reason: StepDownReason | null;
      readonly isHandOver?: true;
    }
  /** The leader had no quorum any longer: these servers were down or paused, or not connected to it, or `unable` to log. */
  | {
      readonly kind: 'quorumLost';
      readonly leader: ProcessId;
      readonly missing: readonly ProcessId[];
      readonly unable?: readonly Unable[];
      /** A change of members was pending, so the leader needed two quorums. */
      readonly isChanging?: true;
    }
  /** All looked well, but a write waited: for slow disks, or for messages that did not arrive. `isHung`: a thread of the leader hung. */
  | {
      readonly kind: 'writesWait';
      readonly leader: ProcessId;
      readonly isAlone?: true;
      readonly isHung?: true;
      /** The threads that hung were those of its learners, and the leader takes no clients. */
      readonly isOfLearners?: true;
      /** Neither the leader nor any of its learners took clients. */
      readonly takesNoClients?: true;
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
  /** By leader, the first zxid that it has proposed during the outage under way. */
  proposed: Readonly<Record<ProcessId, number>>;
  /** The last row that was looked at, if it was that of a fault. */
  faultRow: number | null;
  /** The servers that ran and were leading then, established or not. */
  leading: readonly ProcessId[];
}

interface Waiting {
  readonly sinceUs: number;
  readonly row: number;
}

/** A write that takes longer has met an obstacle. */
const WAITS_LONG_US = 3_000_000;
/** If a write has waited this long when an outage begins, the outage has begun with that wait. */
const WAITS_IN_VAIN_US = 500_000;

const NAME = 'outages';

const begin = (): Watch => ({
  past: [],
  open: null,
  leader: null,
  isAlone: false,
  isOnlyVoter: false,
  rivals: [],
  waiting: null,
  proposed: {},
  faultRow: null,
  leading: [],
});

export const outagesProperty: Property<ZabProcess> = property<Watch, ZabProcess>({
  name: NAME,
  mood: 'sometimes',
  watches: [...SERVICE_WATCHES, 'proposed', 'committed', 'applied'],
  init: begin,
  copy: (watch) => ({ ...watch }),
  observe(watch, seen, states) {
    if (seen.kind === 'proposed' || seen.kind === 'committed' || seen.kind === 'applied') {
      noteWrite(watch, seen, states);
      return null;
    }
    if (watch.leader === null && watch.open === null && seen.kind !== 'start') return null;
    const running = states.servers.map((id) => runningAt(states, id)).filter((server) => server !== null);
    noteOutage(watch, seen, running, states);
    noteBeginning(watch, seen, running, states);
    if (watch.open !== null) watch.open = withLaterCauses(watch.open, watch.leading, seen, states);
    watch.leading = leadingAfter(watch.leading, seen, running, states);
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

/** @param record - The ghost of `outagesProperty`. @returns Whether a server has started, and no outage is under way. */
export const isWritable = (record: unknown, nowUs: number): boolean =>
  (record as Watch).leader !== null && longWait(record as Watch, nowUs) === null;

/** A leader proposes a transaction, or commits one. A standalone server commits by delivering. */
function noteWrite(watch: Watch, seen: SeenObservation, states: ZabStates): void {
  const { kind, process, atUs, row, data } = seen;
  const { open, proposed } = watch;
  if (kind === 'applied' && asServer(states.stateOf(process))?.role.kind !== 'standalone') return;
  const { zxid } = (data as { readonly record: { readonly zxid: number } }).record;
  if (kind === 'proposed') {
    if (process === watch.leader) watch.waiting ??= { sinceUs: atUs, row };
    else if (open !== null) watch.proposed = { [process]: zxid, ...proposed };
  } else if (open === null) {
    const wait = longWait(watch, atUs);
    if (wait !== null) watch.past = [...watch.past, ended(wait, atUs)];
    watch.waiting = waitingOf(watch.leader, seen, states);
  } else if (zxid >= (proposed[process] ?? Number.POSITIVE_INFINITY) && writableLeader(states) === null) {
    const leader = runningAt(states, process);
    if (leader !== null && (hasNoAnswer(leader, states) || canCommit(process, states))) return;
    // A write can collect its acknowledgements one by one, from followers that are never in reach together.
    watch.past = [...watch.past, ended(open, atUs)];
    watch.open = { ...open, fromUs: atUs, row, withoutQuorumUs: 0, sinceUs: open.sinceUs && atUs };
    watch.proposed = {};
  }
}

/** @returns A wait that begins now, if the leader has a transaction that is not committed. */
function waitingOf(
  leader: ProcessId | null,
  { atUs, row }: SeenObservation,
  states: ZabStates,
): Waiting | null {
  const server = leader === null ? null : asServer(states.stateOf(leader));
  const waits =
    server?.role.kind === 'standalone'
      ? server.role.hzxid > server.database.lastProcessedZxid
      : server?.role.kind === 'leading' && server.role.proposals.outstanding.length > 0;
  return waits ? { sinceUs: atUs, row } : null;
}

/** @returns The outage in which the leader waits for a transaction, if it has waited long. */
function longWait(
  { leader, isAlone, isOnlyVoter, waiting }: Readonly<Watch>,
  nowUs: number,
  longUs = WAITS_LONG_US,
): OpenOutage | null {
  if (leader === null || waiting === null || nowUs - waiting.sinceUs < longUs) return null;
  const { sinceUs: fromUs, row } = waiting;
  return {
    fromUs,
    cause: { kind: 'writesWait', leader, ...((isAlone || isOnlyVoter) && { isAlone: true }) },
    withoutQuorumUs: 0,
    row,
    sinceUs: null,
  };
}

/** The servers that have started up and are not paused. */
type Running = readonly Readonly<Server>[];

function noteOutage(watch: Watch, seen: SeenObservation, running: Running, states: ZabStates): void {
  const before = watch.leader;
  watch.leader = writableLeader(states);
  if (watch.leader !== null) {
    const server = asServer(states.stateOf(watch.leader));
    if (watch.leader !== before) watch.waiting = waitingOf(watch.leader, seen, states);
    watch.isAlone = server?.role.kind === 'standalone';
    watch.isOnlyVoter = server?.config.quorum.kind === 'majority' && server.config.quorum.voters.length === 1;
  }
  const hasQuorum = watch.leader !== null || canElect(running, states);
  if (watch.open === null) {
    if (watch.leader !== null) return;
    const sinceUs = hasQuorum ? null : seen.atUs;
    const wait = longWait({ ...watch, leader: before }, seen.atUs, WAITS_IN_VAIN_US);
    watch.waiting = null;
    watch.proposed = wait === null ? {} : { [before ?? 0]: 0 };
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
  const { open } = watch;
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

/** Later rows can tell more about the outage under way than its first one. */
function noteBeginning(watch: Watch, seen: SeenObservation, running: Running, states: ZabStates): void {
  const { open, faultRow } = watch;
  const { kind, process, atUs, row } = seen;
  watch.faultRow = kind === 'fault' ? row : null;
  if (open === null) return;
  let { cause } = open;
  const isAtOnce = atUs === open.fromUs;
  if (cause.kind === 'firstElection' && kind === 'phaseChanged') {
    // "No leader yet" is untrue once a leader only lacks disks, threads, or learners for its clients.
    const found = causeOf(process, seen, states);
    const isAlone = 'takesNoClients' in found && running.every(({ role }) => role.kind !== 'following');
    if ('unable' in found || 'isHung' in found || isAlone) cause = found;
  } else if (isAtOnce && (cause.kind === 'quorumLost' || ('reason' in cause && cause.reason === null))) {
    // More servers stop, or the leader gives its reason, or more disks fill.
    const isOfLeader = process === cause.leader && kind === 'steppedDown';
    if (
      isOfLeader ||
      'unable' in cause ||
      (ENDS.includes(kind) && (process === cause.leader || 'missing' in cause))
    )
      cause = { ...causeOf(cause.leader, seen, states), ...(watch.isAlone && { isAlone: true }) };
  }
  // The row of a fault comes before those that show its effect.
  watch.open = {
    ...open,
    cause,
    row: isAtOnce && open.row === faultRow && kind !== 'fault' ? row : open.row,
  };
}

function ended({ sinceUs, ...open }: OpenOutage, atUs: number): Outage {
  const withoutQuorumUs = open.withoutQuorumUs + (sinceUs === null ? 0 : atUs - sinceUs);
  return { ...open, untilUs: atUs, withoutQuorumUs };
}

/** Whether some server runs and reaches a quorum. */
function canElect(running: Running, states: ZabStates): boolean {
  return running.some((server) => {
    const reached: ProcessId[] = [];
    for (const { id } of running) if (id === server.id || areLinked(server.id, id, states)) reached.push(id);
    return isQuorumOf(server, reached) && hasPendingQuorum(server, reached);
  });
}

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
  const { role, config } = server;
  if (role.kind !== 'standalone' && (role.kind !== 'leading' || !isServing(server) || role.hasHandedOver)) {
    const isSaid = kind === 'steppedDown' && process === leader;
    // The kind of an observation decides its data.
    const reason = isSaid ? (data as Extract<ZabObservation, { readonly kind: 'steppedDown' }>).reason : null;
    const isHandOver = role.kind === 'leading' && role.hasHandedOver;
    return { kind: 'steppedDown', leader, reason, ...(isHandOver && { isHandOver }) };
  }
  if (isHung(server, states) || states.hangs(leader, 'sync'))
    return { kind: 'writesWait', leader, isHung: true, ...(!states.hangs(leader) && { isOfLearners: true }) };
  if (canCommit(leader, states)) return { kind: 'writesWait', leader, takesNoClients: true };
  const reached = inContact(server, states);
  const pending = pendingOf(server);
  const missing = [...new Set([...config.quorum.voters, ...(pending?.quorum.voters ?? [])])]
    .filter((id) => !reached.includes(id) || obstacleOf(id, states) !== null)
    .sort((a, b) => a - b);
  const unable = (['full', 'failing', 'hung'] as const).flatMap((why) => {
    const servers = missing.filter((id) => reached.includes(id) && obstacleOf(id, states) === why);
    return servers.length === 0 ? [] : [{ why, servers }];
  });
  return {
    kind: 'quorumLost',
    leader,
    missing,
    ...(unable.length > 0 && { unable }),
    ...(pending && { isChanging: true }),
  };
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
