/** Sessions, locks and watches of the clients, from what the servers know. */
import type { ClientView } from './clientView.ts';
import type { ClusterState } from './clusterState.ts';
import type { ServerView, ServiceFacts } from './serverView.ts';
import { lastOf } from './zxidRanges.ts';

export interface ClientService {
  readonly client: ClientView;
  /** Null: it has no open session. `expiresUs` is null while no leader counts its time. */
  readonly session: ServiceFacts['sessions'][number] | null;
  /** Ephemeral znodes that it owns and that no other comes before. */
  readonly holds: readonly string[];
  /** Ephemeral znodes that it owns, behind one with a smaller sequence number. */
  readonly waitsWith: readonly string[];
  /** Ephemeral znodes that are gone with its session, of which it has not heard. */
  readonly believes: readonly string[];
  readonly watches: readonly string[];
}

/** A row that plays is drawn many times. */
const known = new WeakMap<ClusterState, readonly ClientService[]>();

export function serviceIn(state: ClusterState): readonly ClientService[] {
  const found = known.get(state) ?? findService(state);
  known.set(state, found);
  return found;
}

function findService({ servers, clients }: ClusterState): readonly ClientService[] {
  const running = servers.filter(({ isUp }) => isUp);
  const newest = running.toSorted((a, b) => progressOf(b) - progressOf(a))[0]?.facts.service;
  const tracked = running
    .filter(({ isServing }) => isServing)
    .toSorted((a, b) => (b.facts.memory?.currentEpoch ?? 0) - (a.facts.memory?.currentEpoch ?? 0))
    .flatMap(({ facts }) => facts.service.sessions.filter(({ expiresUs }) => expiresUs !== null));
  const ephemerals = newest?.ephemerals ?? [];
  const paths = ephemerals.map(({ path }) => path);
  return clients.map((client) => {
    const isOwn = ({ session }: { readonly session: string }): boolean => client.sessionIds.includes(session);
    const open = newest?.sessions.findLast(isOwn) ?? null;
    const owned = ephemerals.filter(isOwn).map(({ path }) => path);
    const watched = running.flatMap(({ facts }) => facts.service.watches.filter(isOwn));
    return {
      client,
      session:
        open === null
          ? null
          : (tracked.find(({ session }) => session === open.session) ?? { ...open, expiresUs: null }),
      holds: owned.filter((path) => isFirst(path, paths)),
      waitsWith: owned.filter((path) => !isFirst(path, paths)),
      believes: newest === undefined || open !== null ? [] : client.ephemerals,
      watches: [...new Set(watched.map(({ path }) => path))],
    };
  });
}

/** A server that is cut off may have applied what was never committed; it has an older epoch then. */
const progressOf = ({ facts: { log } }: ServerView): number => lastOf(log.applied) ?? 0;

function isFirst(path: string, all: readonly string[]): boolean {
  const own = placeOf(path);
  return !all
    .map(placeOf)
    .some((other) => other !== null && other.parent === own?.parent && other.number < own.number);
}

/** @returns Null unless its name ends with a number, as that of a sequential znode does. */
function placeOf(path: string): { readonly parent: string; readonly number: number } | null {
  const [, parent, digits] = /^(.*\/)(?:[^/]*?(?=\d{10}$))?(\d+)$/su.exec(path) ?? [];
  return parent === undefined ? null : { parent, number: Number(digits) };
}
