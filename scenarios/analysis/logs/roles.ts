/** What each server was, from when to when: one stint for each role that its log shows. */
import type { LogEvent } from './logReader.ts';
import type { LogServer } from './servers.ts';

type Role = 'looking' | 'leading' | 'following' | 'observing';

export interface Stint {
  readonly server: LogServer;
  readonly role: Role;
  /** Null: it began before the log. */
  readonly begin: LogEvent | null;
  readonly events: LogEvent[];
  /** The line that shows that it served. A role alone does not. */
  served: LogEvent | null;
  /** The line that ends it: a reason, an election, or the next start. Null: it lasts to the end of the log. */
  end: LogEvent | null;
  /** Of a learner: whom it followed. */
  leader: number | null;
  epoch: number | null;
  /** Of a learner: its leader was already leading when it decided. */
  isJoiner: boolean;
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
  connected: 'following',
  synced: 'following',
  truncated: 'following',
  serving: 'following',
  lostLeader: 'following',
  observing: 'observing',
};

const BEGINS: readonly string[] = ['election', 'leading', 'following', 'observing'];
const ENDS: readonly string[] = ['lostQuorum', 'gaveUp', 'rollover', 'lostLeader'];

export const isLearner = ({ role }: Pick<Stint, 'role'>): boolean =>
  role === 'following' || role === 'observing';

/** @param idsByHost - The servers whose addresses some log names. */
export function stintsOf(server: LogServer, idsByHost: ReadonlyMap<string, number>): readonly Stint[] {
  const stints: Stint[] = [];
  let open: Stint | null = null;
  for (const event of server.events) {
    const { kind } = event;
    const role = ROLE_OF[kind];
    const isOther =
      role !== undefined &&
      (open === null ||
        BEGINS.includes(kind) ||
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
              isJoiner: false,
            };
      if (open !== null) stints.push(open);
    }
    open?.events.push(event);
    if (open !== null && !isEcho && ENDS.includes(kind)) open.end ??= event;
  }
  const hasPhases = server.events.some(({ kind }) => kind === 'serving' || kind === 'connected');
  stints.forEach((stint, index) => {
    if (stint.role === 'leading') describeLeader(stint, stints[index + 1]);
    else if (isLearner(stint))
      describeLearner(stint, stints[index - 1], stints[index + 1], { hasPhases, idsByHost });
  });
  return stints;
}

const first = ({ events }: Stint, kind: LogEvent['kind']): LogEvent | undefined =>
  events.find((event) => event.kind === kind);

/** A server's next vote for itself has the epoch of its last leader. */
function epochAfter(next: Stint | undefined): number | null {
  const own = next?.events.find(
    ({ kind, peer, leader }) => kind === 'vote' && peer === next.server.id && leader === peer,
  );
  return Number.isFinite(own?.epoch) ? (own?.epoch ?? null) : null;
}

function describeLeader(stint: Stint, next: Stint | undefined): void {
  const established = first(stint, 'established');
  // Only an established leader checks its quorum, or uses up its zxids.
  stint.served = established ?? first(stint, 'lostQuorum') ?? first(stint, 'rollover') ?? null;
  stint.leader = stint.server.id;
  stint.epoch = epochOfZxid(established?.zxid) ?? epochAfter(next);
}

function describeLearner(
  stint: Stint,
  before: Stint | undefined,
  next: Stint | undefined,
  known: { readonly hasPhases: boolean; readonly idsByHost: ReadonlyMap<string, number> },
): void {
  const transaction = stint.events.findLast(({ kind }) => kind === 'transaction');
  // Old releases do not say when a learner serves. The first proposal after its synchronisation shows it.
  const ofOld = known.hasPhases || first(stint, 'synced') === undefined ? undefined : transaction;
  stint.served = first(stint, 'serving') ?? first(stint, 'disconnected') ?? ofOld ?? null;
  const votes = (before?.events ?? []).filter(({ kind, leader }) => kind === 'vote' && isId(leader));
  const ofLeader = votes.findLast(({ word, peer, leader }) => word === 'LEADING' && peer === leader);
  const named = stint.events.find(
    ({ kind, word = '' }) =>
      ['connected', 'disconnected', 'cannotConnect'].includes(kind) && known.idsByHost.has(word),
  );
  const voted = ofLeader ?? votes.findLast(({ peer }) => peer === stint.server.id) ?? votes.at(-1);
  const leader = known.idsByHost.get(named?.word ?? '') ?? voted?.leader ?? null;
  stint.leader = leader === stint.server.id ? null : leader;
  stint.isJoiner = ofLeader !== undefined;
  // A DIFF can hold transactions of earlier epochs.
  const isNew =
    transaction !== undefined &&
    stint.served !== null &&
    (transaction.lastAt >= stint.served.at || (transaction.zxid ?? 0) % 4_294_967_296 === 1);
  stint.epoch = epochAfter(next) ?? (isNew ? epochOfZxid(transaction.zxid) : null);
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
