/** What each server was, from when to when: one stint for each role that its log shows. */
import type { LogEvent } from './logEvent.ts';
import type { LogServer } from './servers.ts';
import { JOINING_MAX_MS } from './time.ts';

type Role = 'looking' | 'leading' | 'following' | 'observing';

export interface Stint {
  readonly server: LogServer;
  readonly role: Role;
  /** Null: it began before the log. */
  readonly begin: LogEvent | null;
  readonly events: LogEvent[];
  /** The line that shows that it served. A role alone does not. */
  served: LogEvent | null;
  /** The line that ends it: a reason, an election, a gap, or the next start. Null: it lasts to the end of the log. */
  end: LogEvent | null;
  /** Of a learner: whom it followed. */
  leader: number | null;
  epoch: number | null;
  /** The stint of its server before it. */
  readonly before: Stint | null;
  /** Of a learner: its leader was already leading when it decided. */
  isJoiner: boolean;
  /** Of a learner: it has decided by votes of servers that had no leader either. */
  hasElected: boolean;
}

export const epochOfZxid = (zxid = Number.NaN): number | null =>
  Number.isFinite(zxid) ? Math.floor(zxid / 4_294_967_296) : null;

/** Clients that dial the election port appear with absurd ids. */
export const isId = (id: number | null | undefined): id is number =>
  typeof id === 'number' && id >= 0 && id < 2_147_483_648;

/** The role in which alone a message is written. */
const ROLE_OF: Readonly<Partial<Record<LogEvent['kind'], Role>>> = {
  election: 'looking',
  voteTimeout: 'looking',
  leading: 'leading',
  established: 'leading',
  lostQuorum: 'leading',
  rollover: 'leading',
  gaveUp: 'leading',
  following: 'following',
  cannotConnect: 'following',
  connected: 'following',
  synced: 'following',
  truncated: 'following',
  serving: 'following',
  lostLeader: 'following',
  observing: 'observing',
};

const BEGINS: readonly string[] = ['election', 'leading', 'following', 'observing'];
export const ENDS: readonly string[] = ['lostQuorum', 'gaveUp', 'rollover', 'lostLeader'];

export const isLearner = ({ role }: Pick<Stint, 'role'>): boolean =>
  role === 'following' || role === 'observing';

/** @param idsByHost - The servers whose addresses some log names. */
export function stintsOf(server: LogServer, idsByHost: ReadonlyMap<string, number>): readonly Stint[] {
  const stints: Stint[] = [];
  let open: Stint | null = null;
  for (const [index, event] of server.events.entries()) {
    const { kind } = event;
    if (kind === 'serving' && isEarly(event, open, server.events[index + 1])) continue;
    if (open !== null && endsInGap(open, event)) open = null;
    const role: Role | undefined =
      open === null && kind === 'vote' && event.amount === 1 ? 'looking' : ROLE_OF[kind];
    const isOther =
      role !== undefined &&
      (open === null ||
        BEGINS.includes(kind) ||
        isOfLaterLeader(event, open) ||
        (role !== open.role && !(isLearner({ role }) && isLearner(open))));
    // The threads of a leader report its end after it.
    const isEcho =
      ENDS.includes(kind) &&
      open?.role === 'looking' &&
      event.at - (open.begin?.at ?? 0) < 1_000 &&
      stints.at(-2)?.role === role;
    if (isEcho)
      (stints.at(-2) as Stint).end =
        stints.at(-2)?.end?.kind === 'election' ? event : (stints.at(-2)?.end ?? null);
    else if (kind === 'start' || isOther) {
      if (open !== null) open.end ??= event;
      const begin: LogEvent | null = BEGINS.includes(kind) || open !== null ? event : null;
      open =
        role === undefined
          ? null
          : {
              server,
              role,
              begin,
              events: [],
              served: null,
              end: null,
              leader: null,
              epoch: null,
              before: stints.at(-1) ?? null,
              isJoiner: false,
              hasElected: false,
            };
      if (open !== null) stints.push(open);
    }
    open?.events.push(event);
    if (open !== null && !isEcho && ENDS.includes(kind)) open.end ??= event;
  }
  const hasPhases = server.events.some(({ kind }) => kind === 'serving' || kind === 'connected');
  stints.forEach((stint, index) => {
    if (stint.role === 'leading') describeLeader(stint, stints[index + 1]);
    else if (isLearner(stint)) describeLearner(stint, stints[index + 1], { hasPhases, idsByHost });
  });
  return stints;
}

/** A learner connects once, and does nothing after its end. So the lines of an election are missing. */
const isOfLaterLeader = ({ kind }: LogEvent, open: Stint): boolean =>
  isLearner(open) &&
  ['cannotConnect', 'connected', 'synced', 'truncated', 'serving'].includes(kind) &&
  (open.end !== null ||
    open.events.some((one) => one.kind === 'disconnected') ||
    (kind !== 'serving' &&
      open.events.some(
        (one) =>
          one.kind === 'serving' ||
          (['connected', 'synced', 'transaction'].includes(one.kind) &&
            ['connected', 'cannotConnect'].includes(kind)),
      )));

/** After a reconfiguration a server reports its new role with the phase of its old one, before it has a leader. */
const isEarly = ({ at }: LogEvent, open: Stint | null, next: LogEvent | undefined): boolean =>
  (open !== null &&
    (open.role === 'leading' || open.end !== null) &&
    at - (open.events.at(-1)?.at ?? 0) < 2_000) ||
  (next !== undefined && ['following', 'leading', 'observing'].includes(next.kind) && next.at - at < 2_000);

/** @returns When it is last seen. */
export const lastAtOf = ({ events }: Stint): number =>
  events.reduce((last, { lastAt }) => Math.max(last, lastAt), 0);

/** Lines are missing if a server that looks for a leader is silent for long, or has a role. Then the stint ends with what is known. */
function endsInGap(open: Stint, event: LogEvent): boolean {
  const [begin, last] = [open.events[0], open.events.at(-1)];
  if (open.role !== 'looking' || begin === undefined || last === undefined) return false;
  const hasRole =
    ['session', 'written', 'transaction', 'synchronizes'].includes(event.kind) ||
    (event.kind === 'vote' && event.amount === 0);
  // Old releases dial in the thread that counts votes.
  const wasBlocked =
    event.kind === 'cannotDial' && event.reason !== 'refused' && event.at - last.lastAt < JOINING_MAX_MS;
  const isSilent =
    !wasBlocked &&
    event.at > last.lastAt + last.quietMs &&
    open.events.every(({ lastAt, quietMs }) => event.at > lastAt + quietMs);
  if (!isSilent && !(hasRole && event.at - begin.at > 1_000)) return false;
  const at = lastAtOf(open);
  open.end = { ...last, kind: 'gap', at, lastAt: at };
  return true;
}

const first = ({ events }: Stint, kind: LogEvent['kind']): LogEvent | undefined =>
  events.find((event) => event.kind === kind);

/** Lines that are this close have no other role between them. */
export const NEAR_MS = 1_500;

/** A server's next vote for itself has the epoch of its last leader. That of an emptied server has 0, which no leader has. */
function epochAfter(stint: Stint, next: Stint | undefined): number | null {
  const own = next?.events.find(
    ({ kind, peer, leader }) => kind === 'vote' && peer === next.server.id && leader === peer,
  );
  // A later vote may come after further roles, of which no line is left.
  const isNext =
    own !== undefined &&
    (stint.role !== 'leading' || ENDS.includes(stint.end?.kind ?? '')) &&
    own.at - (stint.end?.kind === 'start' ? (next?.events[0]?.at ?? 0) : (stint.end?.at ?? 0)) < NEAR_MS;
  return isNext && (own.epoch ?? 0) > 0 ? (own.epoch ?? null) : null;
}

/** A session that is opened before the role ends. */
export const sessionIn = ({ events, end }: Stint): LogEvent | undefined =>
  events.find(({ kind, at }) => kind === 'session' && at <= (end?.at ?? at));

function describeLeader(stint: Stint, next: Stint | undefined): void {
  const established = first(stint, 'established');
  // Only an established leader checks its quorum, or uses up its zxids.
  stint.served = established ?? first(stint, 'lostQuorum') ?? first(stint, 'rollover') ?? null;
  stint.leader = stint.server.id;
  stint.epoch = epochOfZxid(established?.zxid) ?? epochAfter(stint, next);
}

function describeLearner(
  stint: Stint,
  next: Stint | undefined,
  known: { readonly hasPhases: boolean; readonly idsByHost: ReadonlyMap<string, number> },
): void {
  const endAt = (first(stint, 'disconnected') ?? stint.end)?.at;
  const transaction = stint.events.findLast(({ kind, at }) => kind === 'transaction' && at <= (endAt ?? at));
  const synced = first(stint, 'synced') ?? first(stint, 'truncated');
  // Old releases do not say when a learner serves. A later proposal or session shows that it has done so since its synchronisation.
  const hasServed =
    sessionIn(stint) !== undefined ||
    (!known.hasPhases &&
      synced !== undefined &&
      (transaction !== undefined ||
        (stint.end?.kind === 'lostLeader' && stint.end.at - synced.at > JOINING_MAX_MS)));
  stint.served =
    first(stint, 'serving') ??
    first(stint, 'disconnected') ??
    (hasServed ? (synced ?? sessionIn(stint) ?? null) : null);
  const vote = decidingVote(stint);
  const naming = stint.events.filter(
    ({ kind, word = '' }) =>
      ['connected', 'disconnected', 'cannotConnect'].includes(kind) && known.idsByHost.has(word),
  );
  const named = naming.findLast(({ at }) => at <= (stint.served?.at ?? at)) ?? naming[0];
  // A release that logs its phases also logs its connection. Where that line is missing, later votes may be, too.
  const mayLackVotes =
    vote?.word === 'LOOKING' &&
    (stint.served?.kind === 'serving' || decidesLate(stint)) &&
    first(stint, 'connected') === undefined;
  // A session alone may have been opened under a later leader.
  const isVoteValid =
    !mayLackVotes &&
    stint.served?.kind !== 'session' &&
    (stint.served?.kind !== 'disconnected' || isSince(stint));
  const leader = known.idsByHost.get(named?.word ?? '') ?? (isVoteValid ? vote?.leader : null) ?? null;
  const [namedAt, servedAt] = [(named ?? stint.begin)?.at ?? 0, stint.served?.at ?? 0];
  const stillLooks = stint.events.some(
    ({ kind, peer, word, at, lastAt }) =>
      kind === 'vote' && peer === leader && word === 'LOOKING' && at < servedAt && lastAt > namedAt + 1_000,
  );
  const isStale =
    stillLooks ||
    stint.served?.kind === 'session' ||
    (named?.kind !== 'disconnected' && (synced?.at ?? servedAt) - namedAt > 2 * NEAR_MS);
  stint.leader = leader === stint.server.id || isStale ? null : leader;
  stint.isJoiner = vote?.word === 'LEADING';
  stint.hasElected = vote?.word === 'LOOKING';
  // A DIFF can hold transactions of earlier epochs.
  const isNew =
    transaction !== undefined &&
    stint.served !== null &&
    (transaction.lastAt >= stint.served.at + (stint.served === synced ? NEAR_MS : 0) ||
      (transaction.zxid ?? 0) % 4_294_967_296 === 1);
  // Where lines are missing, the name may be of one leader and the epoch of the next.
  const isOfLeader = (epoch: number | null, at = 0): boolean =>
    stint.leader === null ||
    naming.some((one) => Math.abs(one.at - at) < NEAR_MS && known.idsByHost.get(one.word ?? '') === leader) ||
    (vote?.leader === leader && epoch === (vote.epoch ?? 0) + Number(stint.hasElected));
  const epochs = [
    [epochAfter(stint, next), next?.events[0]?.at],
    [isNew ? epochOfZxid(transaction.zxid) : null, transaction?.at],
  ] as const;
  stint.epoch = epochs.find(([epoch, at]) => epoch !== null && isOfLeader(epoch, at))?.[0] ?? null;
}

/** A server decides 200 ms after the last vote that it heeds. If it seems to take twice as long, a vote may be missing. */
const decidesLate = ({ before, begin }: Stint): boolean =>
  before?.events.some(({ kind, lastAt }) => kind === 'vote' && (begin?.at ?? 0) - lastAt < 400) !== true;

/** Whether the connection that has ended is as old as the stint. */
const isSince = ({ served, begin }: Stint): boolean =>
  Math.abs((served?.at ?? 0) - (served?.amount ?? 0) - (begin?.at ?? 0)) < NEAR_MS;

/** @returns The leader's own word, or a last vote that another server shares. It has come just before the learner decided. */
function decidingVote({ before, begin }: Stint): LogEvent | undefined {
  if (before?.role !== 'looking' || before.end?.kind === 'gap') return undefined;
  const votes = before.events
    .filter(({ kind, leader }) => kind === 'vote' && isId(leader))
    .toSorted((a, b) => a.lastAt - b.lastAt);
  const last = [...new Map(votes.map((vote) => [vote.peer, vote])).values()];
  const isRecent = ({ lastAt }: LogEvent): boolean => (begin?.at ?? lastAt) - lastAt < NEAR_MS;
  const ofLeader = last.find(
    (vote) => vote.word === 'LEADING' && vote.peer === vote.leader && isRecent(vote),
  );
  const [best] = last.toSorted(
    (a, b) =>
      (b.epoch ?? 0) - (a.epoch ?? 0) || (b.zxid ?? 0) - (a.zxid ?? 0) || (b.leader ?? 0) - (a.leader ?? 0),
  );
  const shared = last.filter(({ leader }) => leader === best?.leader);
  const isShared = begin?.kind === 'following' && shared.filter(isRecent).length > 1;
  return ofLeader ?? (isShared ? best : undefined);
}

/** @returns The ids of hosts. A host that several servers share says nothing. */
export function idsByHostOf(servers: readonly LogServer[]): ReadonlyMap<string, number> {
  const ids = new Map<string, Set<number>>();
  for (const server of servers)
    for (const { kind, word = '', peer } of server.events) {
      const id = kind === 'cannotDial' ? peer : kind === 'ownAddress' ? server.id : null;
      if (isId(id) && !['', '0.0.0.0', 'localhost', '127.0.0.1'].includes(word))
        ids.set(word, (ids.get(word) ?? new Set<number>()).add(id));
    }
  return new Map(
    [...ids].flatMap(([host, [id, other]]) => (id === undefined || other !== undefined ? [] : [[host, id]])),
  );
}
