/**
 * Which connections watch which path, and how. A server has two tables: one for data, one for children.
 *
 * Source: `WatchManager`, `WatchStats`, `WatcherModeManager`.
 */
import { SharedMap } from '../../../sim/index.ts';
import { addToGroup, type Groups, removeFromGroup } from '../tree/groups.ts';

/** A server's name for a client's connection. A watch ends with it, not with the session. */
export type ConnectionName = string;

/** How a connection watches a path: one bit each. */
export const modes = {
  /** Until the first event. */
  standard: 1,
  persistent: 2,
  /** Persistent, and everything below the path too. */
  recursive: 4,
} as const;

export type Mode = keyof typeof modes;

/** Every bit of `modes`. */
export const ALL_MODES: number = modes.standard | modes.persistent | modes.recursive;

export interface WatchTable {
  /** Modes of each connection at each path. */
  readonly byPath: Groups<number>;
  readonly byConnection: Groups<true>;
  /** How many entries are recursive: without any, no path above the changed one is looked at. */
  readonly recursive: number;
}

export const emptyTable: WatchTable = {
  byPath: SharedMap.empty(),
  byConnection: SharedMap.empty(),
  recursive: 0,
};

export const modesAt = ({ byPath }: WatchTable, path: string, connection: ConnectionName): number =>
  byPath.get(path)?.get(connection) ?? 0;

/** @param after - Every mode that the connection has there from now on. */
export function withModes(
  table: WatchTable,
  path: string,
  connection: ConnectionName,
  after: number,
): WatchTable {
  const before = modesAt(table, path, connection);
  if (before === after) return table;
  const recursive = table.recursive + recursiveEntries(after) - recursiveEntries(before);
  if (after === 0) {
    return {
      byPath: removeFromGroup(table.byPath, path, connection),
      byConnection: removeFromGroup(table.byConnection, connection, path),
      recursive,
    };
  }
  return {
    byPath: addToGroup(table.byPath, path, connection, after),
    byConnection: addToGroup(table.byConnection, connection, path, true),
    recursive,
  };
}

const recursiveEntries = (held: number): number => (held & modes.recursive) / modes.recursive;

/** Forgets a connection that is closed. */
export function withoutConnection(table: WatchTable, connection: ConnectionName): WatchTable {
  const paths = table.byConnection.get(connection)?.keys() ?? [];
  return paths.reduce((left, path) => withModes(left, path, connection, 0), table);
}

/**
 * @param changed - Whether something happened to the path itself, or to its children. Recursive watches hear of the child, and so not of
 * its parent.
 * @returns Who watches the path, and the table without the watches that end by it.
 */
export function trigger(
  table: WatchTable,
  path: string,
  changed: 'itself' | 'children',
): { readonly table: WatchTable; readonly watchers: readonly ConnectionName[] } {
  if (table.byPath.size === 0) return { table, watchers: [] };
  const watchers = new Set<ConnectionName>();
  const hearing = changed === 'itself' ? ALL_MODES : ALL_MODES & ~modes.recursive;
  let left = table;
  for (const [connection, held] of table.byPath.get(path) ?? []) {
    if ((held & hearing) !== 0) watchers.add(connection);
    left = withModes(left, path, connection, held & ~modes.standard);
  }
  for (const above of table.recursive > 0 ? pathsAbove(path) : []) {
    for (const [connection, held] of table.byPath.get(above) ?? []) {
      if ((held & hearing & modes.recursive) !== 0) watchers.add(connection);
    }
  }
  return { table: left, watchers: [...watchers] };
}

/** Source: `PathParentIterator`. */
function* pathsAbove(path: string): Iterable<string> {
  for (let above = path; above.length > 1;) {
    above = above.slice(0, above.lastIndexOf('/')) || '/';
    yield above;
  }
}
