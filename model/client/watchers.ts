/**
 * The watches that a client knows it has. The server forgets them with the connection, so the client sets them again on the next.
 *
 * Source: `ZKWatchManager.materialize`, `ZooKeeper.WatchRegistration`, `ClientCnxn.SendThread.primeConnection`.
 */
import type { ErrorCode } from '../requests/errorCode.ts';
import type { ReadRequest, Request } from '../requests/request.ts';
import type { WatchEvent } from '../watches/watches.ts';
import type { Zxid } from '../zxid.ts';

type Kind = 'data' | 'exist' | 'child' | 'persistent' | 'recursive';

/** Paths by kind, each once and in the order in which they were first watched. */
export type Watchers = Readonly<Record<Kind, readonly string[]>>;

export const noWatchers: Watchers = { data: [], exist: [], child: [], persistent: [], recursive: [] };

const withWatcher = (watchers: Watchers, kind: Kind, path: string): Watchers =>
  watchers[kind].includes(path) ? watchers : { ...watchers, [kind]: [...watchers[kind], path] };

/** A watch counts once the server has answered. */
export function watchersAfter(watchers: Watchers, request: Request, error: ErrorCode): Watchers {
  switch (request.type) {
    case 'exists':
      if (!request.watch || (error !== 'OK' && error !== 'NONODE')) return watchers;
      return withWatcher(watchers, error === 'OK' ? 'data' : 'exist', request.path);
    case 'getData':
      return request.watch && error === 'OK' ? withWatcher(watchers, 'data', request.path) : watchers;
    case 'getChildren':
    case 'getChildren2':
      return request.watch && error === 'OK' ? withWatcher(watchers, 'child', request.path) : watchers;
    case 'addWatch': {
      const isKnown = error === 'OK' || error === 'NONODE';
      return isKnown
        ? withWatcher(watchers, request.mode === 1 ? 'recursive' : 'persistent', request.path)
        : watchers;
    }
    case 'removeWatches':
      return error === 'OK' ? withoutWatchers(watchers, request.path, kindsRemoved(request.kind)) : watchers;
    default:
      return watchers;
  }
}

const kindsRemoved = (kind: number): readonly Kind[] =>
  kind === 1
    ? ['child']
    : kind === 2
      ? ['data', 'exist']
      : ['data', 'exist', 'child', 'persistent', 'recursive'];

const withoutWatchers = (watchers: Watchers, path: string, kinds: readonly Kind[]): Watchers =>
  kinds.reduce(
    (left, kind) => ({ ...left, [kind]: left[kind].filter((watched) => watched !== path) }),
    watchers,
  );

/** One event ends the one-shot watches that it answers. */
export const watchersAfterEvent = (watchers: Watchers, { type, path }: WatchEvent): Watchers =>
  withoutWatchers(watchers, path, endedBy[type]);

const endedBy: Readonly<Record<WatchEvent['type'], readonly Kind[]>> = {
  NodeCreated: ['data', 'exist'],
  NodeDataChanged: ['data', 'exist'],
  NodeChildrenChanged: ['child'],
  NodeDeleted: ['data', 'exist', 'child'],
};

/** @returns What a client sends first on a new connection, if it watches anything. */
export function rearming(watchers: Watchers, relativeZxid: Zxid): ReadRequest | null {
  const { data, exist, child, persistent, recursive } = watchers;
  const lists = { relativeZxid, data, exist, child };
  if (persistent.length + recursive.length > 0)
    return { type: 'setWatches2', ...lists, persistent, recursive };
  return data.length + exist.length + child.length > 0 ? { type: 'setWatches', ...lists } : null;
}
