/** Reads from a server its sessions, ephemeral znodes and watches, as far as a picture can show them. */
import { type Server, znodesOf } from '../../model/index.ts';
import { equalValues, type ProcessId } from '../../sim/index.ts';
import { noService, type ServiceFacts } from '../trace/serverView.ts';

const LISTED_MAX = 24;

interface Known {
  /** What the facts were read from. None of it is edited in place. */
  readonly sources: readonly unknown[];
  readonly facts: ServiceFacts;
}

export class ServiceReader {
  private readonly last: Map<ProcessId, Known>;

  constructor(last: ReadonlyMap<ProcessId, Known> = new Map()) {
    this.last = new Map(last);
  }

  fork(): ServiceReader {
    return new ServiceReader(this.last);
  }

  /** @returns The very same facts as last time if nothing has changed. */
  read(server: Readonly<Server> | null, nowUs: number): ServiceFacts {
    if (server === null) return noService;
    const { sessions, ephemerals } = znodesOf(server.database.tree);
    if (sessions.size === 0) return noService;
    const { tracker, watches } = server.service;
    const sources = [sessions, ephemerals, tracker?.queue.expiries, watches];
    const before = this.last.get(server.id);
    if (before?.sources.every((source, at) => source === sources[at]) === true) return before.facts;
    const now = serviceFactsOf(server, nowUs);
    const facts = before !== undefined && equalValues(before.facts, now) ? before.facts : now;
    this.last.set(server.id, { sources, facts });
    return facts;
  }
}

function serviceFactsOf(server: Readonly<Server>, nowUs: number): ServiceFacts {
  const { sessions, ephemerals } = znodesOf(server.database.tree);
  const { tracker, watches } = server.service;
  const clockUs = server.release.waitsByWallClock ? server.clockUs : server.elapsedUs;
  const sessionAt = (name: string): string =>
    server.clients.find(({ connection }) => String(connection) === name)?.session ?? '';
  return {
    sessions: first(sessions).map(([session, timeoutMs]) => {
      const expiryMs = tracker?.queue.expiries.get(session);
      return {
        session,
        timeoutMs,
        expiresUs: expiryMs === undefined ? null : nowUs + 1_000 * expiryMs - clockUs,
      };
    }),
    ephemerals: first(ephemerals).flatMap(([session, paths]) =>
      first(paths).map(([path]) => ({ session, path })),
    ),
    watches: [watches.data, watches.child].flatMap(({ byPath }) =>
      first(byPath).flatMap(([path, watchers]) =>
        first(watchers).map(([name]) => ({ session: sessionAt(name), path })),
      ),
    ),
  };
}

function first<Item>(all: Iterable<Item>): readonly Item[] {
  const items: Item[] = [];
  for (const item of all) if (items.push(item) >= LISTED_MAX) break;
  return items;
}
