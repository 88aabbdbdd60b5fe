/**
 * The watches that a client knows it has. The server forgets them with the connection, so the client sets them again on the next.
 *
 * Source: `ZKWatchManager.materialize`, `ZooKeeper.WatchRegistration`, `ClientCnxn.SendThread.primeConnection`.
 */
import { SharedMap } from '../../sim/index.ts';
import type { ErrorCode } from '../znodes/requests/errorCode.ts';
import type { ReadRequest, Request } from '../znodes/requests/request.ts';
import type { WatchEvent } from '../znodes/watches/watches.ts';
import type { Zxid } from '../zxid.ts';
import type { Pending } from './failover.ts';

/** The kinds of watches, and what a client reports when it removes one. */
const removals = {
  data: 'DataWatchRemoved',
  exist: 'DataWatchRemoved',
  child: 'ChildWatchRemoved',
  persistent: 'PersistentWatchRemoved',
  recursive: 'PersistentWatchRemoved',
} as const;

type Kind = keyof typeof removals;
export type Removal = (typeof removals)[Kind];

/** By kind and path, as in `data/a`: the xid of the request that set the watch. */
export type Watchers = SharedMap<number>;

export const noWatchers: Watchers = SharedMap.empty();

/** A watch counts once the server has answered. */
export function watchersAfter(
  watchers: Watchers,
  { xid, request }: Pending<Request>,
  error: ErrorCode,
): Watchers {
  const key = error === 'OK' || error === 'NONODE' ? watchSetBy(request, error) : null;
  return key === null || watchers.get(key) !== undefined ? watchers : watchers.set(key, xid);
}

function watchSetBy(request: Request, error: 'OK' | 'NONODE'): `${Kind}${string}` | null {
  switch (request.type) {
    case 'exists':
      return request.watch ? `${error === 'OK' ? 'data' : 'exist'}${request.path}` : null;
    case 'getData':
      return request.watch && error === 'OK' ? `data${request.path}` : null;
    case 'getChildren':
    case 'getChildren2':
      return request.watch && error === 'OK' ? `child${request.path}` : null;
    case 'addWatch':
      return `${request.mode === 1 ? 'recursive' : 'persistent'}${request.path}`;
    default:
      return null;
  }
}

/** By the `kind` of `removeWatches`. */
const removedBy: Readonly<Record<number, readonly Kind[]>> = {
  1: ['child'],
  2: ['data', 'exist'],
  3: ['data', 'exist', 'child', 'persistent', 'recursive'],
  4: ['persistent'],
  5: ['recursive'],
};

export function removeWatchers(
  watchers: Watchers,
  path: string,
  kind: number,
): { readonly left: Watchers; readonly removed: ReadonlySet<Removal> } {
  const kinds = (removedBy[kind] ?? []).filter((one) => watchers.get(one + path) !== undefined);
  return {
    left: withoutWatchers(watchers, path, kinds),
    removed: new Set(kinds.map((one) => removals[one])),
  };
}

const withoutWatchers = (watchers: Watchers, path: string, kinds: readonly Kind[]): Watchers =>
  kinds.reduce((left, kind) => left.delete(kind + path), watchers);

/** One event ends the one-shot watches that it answers. */
export const watchersAfterEvent = (watchers: Watchers, { type, path }: WatchEvent): Watchers =>
  withoutWatchers(watchers, path, endedBy[type]);

const endedBy: Readonly<Record<WatchEvent['type'], readonly Kind[]>> = {
  NodeCreated: ['data', 'exist'],
  NodeDataChanged: ['data', 'exist'],
  NodeChildrenChanged: ['child'],
  NodeDeleted: ['data', 'exist', 'child'],
};

/** A request with all paths could exceed `jute.maxbuffer`, so it ends with the path that reaches this length. */
const BATCH_LENGTH = 131_072;

/** @returns What a client sends first on a new connection. */
export function rearming(watchers: Watchers, relativeZxid: Zxid): readonly ReadRequest[] {
  if (watchers.size === 0) return [];
  const oldestFirst = watchers.toJSON().toSorted(([, a], [, b]) => a - b);
  const batches: Record<Kind, string[]>[] = [];
  let length = BATCH_LENGTH;
  for (const kind of Object.keys(removals) as Kind[])
    for (const [key] of oldestFirst.filter(([one]) => one.startsWith(kind))) {
      if (length >= BATCH_LENGTH) {
        batches.push({ data: [], exist: [], child: [], persistent: [], recursive: [] });
        length = 0;
      }
      batches.at(-1)?.[kind].push(key.slice(kind.length));
      length += key.length - kind.length;
    }
  return batches.map(({ persistent, recursive, ...lists }) =>
    // Releases before 3.6 know only `setWatches`.
    persistent.length + recursive.length === 0
      ? { type: 'setWatches', relativeZxid, ...lists }
      : { type: 'setWatches2', relativeZxid, ...lists, persistent, recursive },
  );
}
