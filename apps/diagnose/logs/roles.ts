/** What each server was, from when to when: one stint for each role that its log shows. */
import { areJoined, isStep, mayFollow } from './evidence.ts';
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
  /** The line that ends it: a reason, one of another role, or the next start. Null: it lasts to the end of the log. */
  end: LogEvent | null;
  /** Of a learner: whom it followed. */
  leader: number | null;
  epoch: number | null;
  /** The stint of its server before it. */
  readonly before: Stint | null;
  /** Of a learner: the lines that give its leader and its epoch. */
  named: readonly LogEvent[];
  /** Of a learner: its leader was already leading when it decided. */
  isJoiner: boolean;
}

export const epochOfZxid = (zxid = Number.NaN): number | null =>
  Number.isFinite(zxid) ? Math.floor(zxid / 4_294_967_296) : null;

/** Clients that dial the election port appear with absurd ids. */
export const isId = (id: number | null | undefined): id is number =>
  typeof id === 'number' && id >= 0 && id < 2_147_483_648;

export const idsOf = (ids: readonly (number | null | undefined)[]): readonly number[] =>
  [...new Set(ids.filter(isId))].sort((a, b) => a - b);

/** The role in which alone a message is written. */
const ONLY_IN: readonly (readonly [Role, readonly LogEvent['kind'][]])[] = [
  ['looking', ['election', 'voteTimeout']],
  ['leading', ['leading', 'established', 'lostQuorum', 'rollover', 'gaveUp']],
  ['following', ['following', 'cannotConnect', 'connected', 'synced', 'truncated', 'serving', 'lostLeader']],
  ['observing', ['observing']],
];
const roleOf = new Map(ONLY_IN.flatMap(([role, kinds]) => kinds.map((kind) => [kind, role])));

const UNKNOWN = { served: null, end: null, leader: null, epoch: null, named: [], isJoiner: false };

const BEGINS: readonly string[] = ['election', 'leading', 'following', 'observing'];
export const ENDS: readonly string[] = ['lostQuorum', 'gaveUp', 'rollover', 'lostLeader'];

export const isLearner = ({ role }: Pick<Stint, 'role'>): boolean =>
  role === 'following' || role === 'observing';

/** @param idsByHost - The servers whose addresses some log names. */
export function stintsOf(server: LogServer, idsByHost: ReadonlyMap<string, number>): readonly Stint[] {
  const stints: Stint[] = [];
  let open: Stint | null = null;
  let step: LogEvent | undefined;
  for (const [index, event] of server.events.entries()) {
    const { kind } = event;
    if (kind === 'serving' && isEarly(event, open, server.events[index + 1])) continue;
    // Other threads write their lines a moment before or after a change of role.
    const isSettled: boolean = open === null || event.at - (open.events[0]?.at ?? 0) > 1_000;
    if (open?.role === 'looking' && isSettled && showsRole(event)) {
      open.end = event;
      open = null;
    }
    const role: Role | undefined =
      kind === 'vote' && event.amount === 1 && isSettled ? 'looking' : roleOf.get(kind);
    const isOther =
      role !== undefined &&
      (open === null ||
        !mayFollow(step, event) ||
        (role !== open.role && (BEGINS.includes(kind) || !(isLearner({ role }) && isLearner(open)))));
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
      const before = stints.at(-1) ?? null;
      open = role === undefined ? null : { ...UNKNOWN, server, role, begin, before, events: [] };
      if (open !== null) stints.push(open);
      step = undefined;
    }
    if (isStep(event) && !isEcho && role !== undefined) step = event;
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

/** Only a server that has a role writes these. */
const showsRole = ({ kind, amount }: LogEvent): boolean =>
  kind === 'vote' ? amount === 0 : ['session', 'written', 'transaction', 'synchronizes'].includes(kind);

/** After a reconfiguration a server reports its new role with the phase of its old one, before it has a leader. */
const isEarly = ({ at }: LogEvent, open: Stint | null, next: LogEvent | undefined): boolean =>
  (open !== null &&
    (open.role === 'leading' || open.end !== null) &&
    at - (open.events.at(-1)?.at ?? 0) < 2_000) ||
  (next !== undefined && ['following', 'leading', 'observing'].includes(next.kind) && next.at - at < 2_000);

const first = ({ events }: Stint, kind: LogEvent['kind']): LogEvent | undefined =>
  events.find((event) => event.kind === kind);

/** A server's next vote for itself has the epoch of its last leader. That of an emptied server has 0, which no leader has. */
const voteAfter = (next: Stint | undefined): LogEvent | undefined =>
  next?.events.find(
    ({ kind, peer, leader, epoch = 0 }) =>
      kind === 'vote' && peer === next.server.id && leader === peer && epoch > 0,
  );

/** A session that is opened before the role ends. */
export const sessionIn = ({ events, end }: Stint): LogEvent | undefined =>
  events.find(({ kind, at }) => kind === 'session' && at <= (end?.at ?? at));

function describeLeader(stint: Stint, next: Stint | undefined): void {
  const established = first(stint, 'established');
  // Only an established leader checks its quorum, or uses up its zxids.
  stint.served = established ?? first(stint, 'lostQuorum') ?? first(stint, 'rollover') ?? null;
  stint.leader = stint.server.id;
  const vote = voteAfter(next);
  const isNext = areJoined([...stint.events, ...(next?.events ?? [])], stint.served, vote);
  stint.epoch = epochOfZxid(established?.zxid) ?? (isNext ? (vote?.epoch ?? null) : null);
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
  const { served, events, before, server } = stint;
  const lines = [before?.events ?? [], events, next?.events ?? []].flat();
  const untilEnd = lines.filter(({ kind }) => kind !== 'lostLeader');
  const vote = decidingVote(stint);
  const leaderIn = ({ kind, word = '', leader }: LogEvent): number | undefined =>
    kind === 'vote' ? leader : known.idsByHost.get(word);
  const names = [
    ...events.filter(({ kind }) => ['connected', 'disconnected', 'cannotConnect'].includes(kind)),
    ...(vote === undefined ? [] : [vote]),
  ].filter(
    (line) => (leaderIn(line) ?? server.id) !== server.id && areJoined(untilEnd, line, served ?? events[0]),
  );
  // A DIFF can hold transactions of earlier epochs.
  const isNew = ({ zxid = 0, lastAt }: LogEvent): boolean =>
    zxid % 4_294_967_296 === 1 || (served !== synced && lastAt >= (served?.at ?? 0));
  const own = [voteAfter(next) ?? []].flat().find((one) => areJoined(lines, stint.end, one));
  const ofEnd = names.find((one) => areJoined(lines, one, own));
  const name = ofEnd ?? names[0];
  // A leader has a later epoch than its vote had, so a transaction of the very next one is its own.
  const isOfName = (line: LogEvent): boolean =>
    name === undefined ||
    (before?.events ?? []).some(
      ({ kind, leader, word, epoch = 0 }) =>
        kind === 'vote' &&
        leader === leaderIn(name) &&
        epoch + Number(word === 'LOOKING') === epochOfZxid(line.zxid),
    );
  const epoch = [name === ofEnd ? own : undefined, transaction].find(
    (one) => served !== null && one !== undefined && (one === own || (isNew(one) && isOfName(one))),
  );
  stint.leader = (name && leaderIn(name)) ?? null;
  stint.epoch = epoch?.kind === 'vote' ? (epoch.epoch ?? null) : epochOfZxid(epoch?.zxid);
  stint.named = [name ?? [], epoch ?? []].flat();
  stint.isJoiner = vote?.word === 'LEADING';
}

/** The smallest ensemble that can replace a leader. */
export const VOTERS_MIN = 3;

/** @returns The leader's own word, or a vote that no other can have beaten: each server has it, or has just stopped. */
function decidingVote({ before, served }: Stint): LogEvent | undefined {
  if (before?.role !== 'looking') return undefined;
  const lines = before.events
    .filter(({ kind, peer, leader = 0 }) => ABOUT_PEERS.includes(kind) && isId(peer) && !(leader < 0))
    .toSorted((a, b) => Number(a.kind === 'vote') - Number(b.kind === 'vote') || a.lastAt - b.lastAt);
  const last = [...new Map(lines.map((line) => [line.peer, line])).values()];
  const newest = lines.at(-1);
  // At a start, a server that refuses may vote a moment later, and lead.
  const hasStopped = ({ kind, reason }: LogEvent): boolean =>
    kind === 'cannotDial' &&
    reason === 'refused' &&
    (served === null || before.before?.end?.reason === 'closed');
  const isAgreed = last.every(
    (one) => one.leader === newest?.leader || (hasStopped(one) && one.peer !== newest?.leader),
  );
  return (
    last.find(({ word, peer, leader }) => word === 'LEADING' && peer === leader) ??
    (isAgreed && last.length >= VOTERS_MIN && newest?.kind === 'vote' ? newest : undefined)
  );
}

const ABOUT_PEERS: readonly string[] = ['vote', 'cannotDial', 'smallerId'];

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
