/** Sessions and watches: what the newest tree, the leader, and the server of each client know of them. */
import { type Server, type Tree, znodesOf } from '../../../model/index.ts';
import { type Mode, modes } from '../../../model/znodes/watches/watchTable.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { Listed, SessionFacts, WatchFacts } from '../../trace/inspection.ts';

/** More would take long to draw. */
const SESSIONS_MAX = 100;
const EPHEMERALS_MAX = 10;
const WATCHES_MAX = 200;

/** A leader, or a server alone, and what its monotonic clock shows. */
export interface Tracking {
  readonly leader: Readonly<Server>;
  readonly elapsedMs: number;
}

export function sessionsOf(
  newest: Tree,
  servers: readonly Readonly<Server>[],
  tracking: Tracking | null,
): Listed<SessionFacts> {
  const { sessions, ephemerals } = znodesOf(newest);
  const timeouts = [...sessions].map(([id, timeoutMs]) => ({ id, timeoutMs }));
  const lasting = newest.sessions.keys().map((id) => ({ id, timeoutMs: null }));
  const all = [...timeouts, ...lasting];
  const tracker = tracking?.leader.service.tracker ?? null;
  const items = all.slice(0, SESSIONS_MAX).map(({ id, timeoutMs }): SessionFacts => {
    const server = servers.find(({ clients }) => clients.some(({ session }) => session === id));
    const expiryMs = tracker?.queue.expiries.get(id);
    const paths = ephemerals.get(id)?.keys() ?? [];
    return {
      id,
      timeoutMs,
      server: server?.id ?? null,
      client: server?.clients.find(({ session }) => session === id)?.client ?? null,
      expiresInMs: expiryMs === undefined ? null : Math.max(0, expiryMs - (tracking?.elapsedMs ?? 0)),
      isClosing: tracker?.sessions.get(id)?.isClosing ?? false,
      ephemerals: { count: paths.length, items: paths.slice(0, EPHEMERALS_MAX) },
    };
  });
  return { count: all.length, items };
}

export function watchesOf(servers: readonly Readonly<Server>[]): Listed<WatchFacts> {
  const all = servers.flatMap(({ id, clients, service: { watches } }) => {
    const clientOf = (name: string): ProcessId =>
      clients.find(({ connection }) => String(connection) === name)?.client ?? 0;
    return (['data', 'child'] as const).flatMap((table) =>
      [...watches[table].byPath].flatMap(([path, watchers]) =>
        [...watchers].flatMap(([name, held]) =>
          kindsIn(held, table).map((kind) => ({ server: id, client: clientOf(name), path, kind })),
        ),
      ),
    );
  });
  return { count: all.length, items: all.slice(0, WATCHES_MAX) };
}

/** A persistent watch is in both tables, and is listed once. */
function kindsIn(held: number, table: 'data' | 'child'): readonly WatchFacts['kind'][] {
  const has = (mode: Mode): boolean => (held & modes[mode]) !== 0;
  const once: WatchFacts['kind'] = table === 'data' ? 'data' : 'children';
  return [
    ...(has('standard') ? [once] : []),
    ...(has('persistent') && table === 'data' ? (['persistent'] as const) : []),
    ...(has('recursive') && table === 'data' ? (['recursive'] as const) : []),
  ];
}
