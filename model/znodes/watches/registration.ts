/**
 * How clients set, check and remove watches.
 *
 * Source: `DataTree.addWatch`, `containsWatcher`, `removeWatch`, `setWatches`.
 */
import type { ReadRequest } from '../requests/request.ts';
import type { ServiceRules } from '../requests/serviceRules.ts';
import { type DataTree, znodeAt } from '../tree/dataTree.ts';
import type { Znode } from '../tree/znode.ts';
import { NO_ZXID, type WatchEvent, type Watches } from './watches.ts';
import {
  ALL_MODES,
  type ConnectionName,
  type Mode,
  modes,
  modesAt,
  type WatchTable,
  withModes,
} from './watchTable.ts';

type TableName = keyof Watches;

/** Sets one watch. In older releases it replaces the mode that the connection has there. */
export function watch(
  watches: Watches,
  name: TableName,
  path: string,
  connection: ConnectionName,
  mode: Mode,
  { watchModesCoexist }: ServiceRules,
): Watches {
  const table = watches[name];
  const kept = watchModesCoexist ? modesAt(table, path, connection) : 0;
  return { ...watches, [name]: withModes(table, path, connection, kept | modes[mode]) };
}

/** @returns The tables that hold watches of this mode. */
const tablesOf = (mode: Mode, { watchModesCoexist }: ServiceRules): readonly TableName[] =>
  mode === 'recursive' && watchModesCoexist ? ['data'] : ['child', 'data'];

export function watchLastingly(
  watches: Watches,
  path: string,
  connection: ConnectionName,
  mode: 'persistent' | 'recursive',
  rules: ServiceRules,
): Watches {
  return tablesOf(mode, rules).reduce(
    (all, name) => watch(all, name, path, connection, mode, rules),
    watches,
  );
}

/** What a `kind` of checkWatches and removeWatches stands for: modes, by table. */
type Selection = Readonly<Partial<Record<TableName, number>>>;

function selectionOf(kind: number, { watchModesCoexist }: ServiceRules): Selection | null {
  const oneShot = watchModesCoexist ? modes.standard : ALL_MODES;
  const selections: readonly Selection[] = [
    { child: oneShot },
    { data: oneShot },
    { child: ALL_MODES, data: ALL_MODES },
    { child: modes.persistent, data: modes.persistent },
    { data: modes.recursive },
  ];
  const known = watchModesCoexist ? 5 : 3;
  return kind >= 1 && kind <= known ? (selections[kind - 1] ?? null) : null;
}

/** @returns Whether there is such a watch at exactly this path; null where the server fails, as it does at a kind that there is not. */
export function hasWatch(
  watches: Watches,
  path: string,
  connection: ConnectionName,
  kind: number,
  rules: ServiceRules,
): boolean | null {
  const selection = selectionOf(kind, rules);
  if (selection === null) return null;
  const selected = tableNames.filter((name) => (selection[name] ?? 0) !== 0);
  if (!rules.findsWatchesOfAll)
    return selected.some((name) => (modesAt(watches[name], path, connection) & (selection[name] ?? 0)) !== 0);
  const found = selected.map((name) => isWatched(watches[name], path));
  return found.includes(null) ? null : found.includes(true);
}

/**
 * @returns Whether any connection watches a path; null where the server fails. It goes up from the path, slash by slash, and fails where it
 * finds none: at once, or above the path if there are recursive watches to look for.
 */
function isWatched({ byPath, recursive }: WatchTable, path: string): boolean | null {
  if (path === '') return false;
  if (!path.includes('/')) return null;
  if (byPath.get(path) !== undefined) return true;
  return recursive > 0 && !path.startsWith('/') ? null : false;
}

const tableNames: readonly TableName[] = ['child', 'data'];

/** @returns The watches without these; the same ones where there was none to remove; null for a kind that there is not. */
export function unwatch(
  watches: Watches,
  path: string,
  connection: ConnectionName,
  kind: number,
  rules: ServiceRules,
): Watches | null {
  const selection = selectionOf(kind, rules);
  if (selection === null) return null;
  return tableNames.reduce((left, name) => {
    const held = modesAt(left[name], path, connection);
    const kept = held & ~(selection[name] ?? 0);
    return kept === held ? left : { ...left, [name]: withModes(left[name], path, connection, kept) };
  }, watches);
}

type Rearming = Extract<ReadRequest, { type: 'setWatches' | 'setWatches2' }>;

/**
 * Sets the watches again that a client had on its last connection. What it has missed it hears of at once, and such a watch is not set:
 * its one event is spent. Persistent watches miss it silently.
 */
export function rearm(
  watches: Watches,
  tree: DataTree,
  connection: ConnectionName,
  request: Rearming,
  rules: ServiceRules,
): { readonly watches: Watches; readonly events: readonly WatchEvent[] } {
  const events: WatchEvent[] = [];
  let armed = watches;
  const arm = (
    paths: readonly string[],
    name: TableName,
    missed: (node: Znode | undefined) => WatchEvent['type'] | null,
  ): void => {
    for (const path of paths) {
      const type = missed(znodeAt(tree, path));
      if (type === null) armed = watch(armed, name, path, connection, 'standard', rules);
      else events.push({ type, path, zxid: NO_ZXID });
    }
  };
  const since = request.relativeZxid;
  arm(request.data, 'data', (node) => {
    if (node === undefined) return 'NodeDeleted';
    return node.mzxid > since ? 'NodeDataChanged' : null;
  });
  arm(request.exist, 'data', (node) => (node === undefined ? null : 'NodeCreated'));
  arm(request.child, 'child', (node) => {
    if (node === undefined) return 'NodeDeleted';
    return node.pzxid > since ? 'NodeChildrenChanged' : null;
  });
  if (request.type === 'setWatches2') {
    for (const path of request.persistent)
      armed = watchLastingly(armed, path, connection, 'persistent', rules);
    for (const path of request.recursive) armed = watchLastingly(armed, path, connection, 'recursive', rules);
  }
  return { watches: armed, events };
}
