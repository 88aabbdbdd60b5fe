/** Who owns which ephemeral znode at the end of a recording, and who watches what, as the servers have it. */
import { sessionsOf } from '../../model/client/faults/clientLinks.ts';
import { isUnder } from '../../model/client/faults/requestPattern.ts';
import { type ZabProcess, znodesOf } from '../../model/index.ts';
import { RequestLog } from '../../scenarios/run/requestLog.ts';
import { beginRun } from '../../scenarios/run/run.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { leavesSomething } from '../exec/sites.ts';

export interface Watched {
  readonly path: string;
  readonly of: 'data' | 'children';
  /** The session that owns the znode; null if it is not ephemeral. */
  readonly owner: string | null;
}

export interface Holder {
  readonly session: string;
  /** Null: no client has learnt of this session. */
  readonly client: number | null;
  readonly isConnected: boolean;
  readonly ephemerals: readonly string[];
  readonly watches: readonly Watched[];
}

export interface Holdings {
  readonly atMs: number;
  /** Clients closed their sessions or connections after this moment. */
  readonly isBeforeClose: boolean;
  readonly holders: readonly Holder[];
}

/** For a command to print its error and exit. A client that has left earlier did so while the others went on. */
const EXIT_US = 2_000_000;

/** @returns Null if no client has asked for an ephemeral znode or a watch, or if no server runs at the end. */
export function holdingsAtEnd(story: Scenario): Holdings | null {
  const resolved = resolveScenario(story);
  const { untilUs, ensemble } = resolved.run;
  const lastServer = Math.max(...ensemble.servers.map(({ id }) => id));
  const log = new RequestLog(lastServer);
  beginRun(resolved, { properties: [log.watcher], isUnchecked: true }).advance(untilUs);
  if (!log.requests.some(leavesSomething)) return null;
  // A command that ends takes its watches with it, and one that tidies up also its znodes.
  const closeUs = log.lastClosesUs.find((us) => us >= untilUs - EXIT_US);
  const atUs = closeUs === undefined ? untilUs : closeUs - 1;
  const run = beginRun(resolved, { properties: [], isUnchecked: true });
  run.advance(atUs);
  const states = run.world.states();
  const holders = holdersAmong(
    states.ids.flatMap((id) => states.stateOf(id) ?? []),
    lastServer,
  );
  return holders && { atMs: atUs / 1_000, isBeforeClose: closeUs !== undefined, holders };
}

function holdersAmong(
  processes: readonly Readonly<ZabProcess>[],
  lastServer: number,
): readonly Holder[] | null {
  const servers = processes.filter((one) => one.kind === 'server');
  const [newest] = servers.toSorted((a, b) => b.database.lastProcessedZxid - a.database.lastProcessedZxid);
  if (newest === undefined) return null;
  const owned = new Map(
    [...znodesOf(newest.database.tree).ephemerals].map(([session, paths]) => [
      session,
      paths.keys().toSorted(),
    ]),
  );
  const owners = new Map([...owned].flatMap(([session, paths]) => paths.map((path) => [path, session])));
  const known = processes.flatMap((one) => (one.kind === 'client' ? sessionsOf(one) : []));
  const clients = new Map(known.map(({ session, client }) => [session, client - lastServer]));
  const watched = new Map<string, readonly Watched[]>();
  for (const { clients: connections, service } of servers)
    for (const { connection, session } of connections) {
      const inTable = (table: 'data' | 'child', of: Watched['of']): readonly Watched[] =>
        (service.watches[table].byConnection.get(String(connection))?.keys() ?? [])
          // Curator watches the configuration by itself.
          .filter((path) => !isUnder(path, '/zookeeper'))
          .toSorted()
          .map((path) => ({ path, of, owner: owners.get(path) ?? null }));
      if (session !== null)
        watched.set(session, [
          ...(watched.get(session) ?? []),
          ...inTable('data', 'data'),
          ...inTable('child', 'children'),
        ]);
    }
  return [...new Set([...owned.keys(), ...watched.keys()])]
    .map((session) => ({
      session,
      client: clients.get(session) ?? null,
      isConnected: watched.has(session),
      ephemerals: owned.get(session) ?? [],
      watches: watched.get(session) ?? [],
    }))
    .filter(({ ephemerals, watches }) => ephemerals.length + watches.length > 0)
    .toSorted((a, b) => (a.client ?? Number.MAX_VALUE) - (b.client ?? Number.MAX_VALUE));
}
