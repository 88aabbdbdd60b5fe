/** `wchs`, `wchc` and `wchp`: watches on data. Those on children are in no word. Source: `WatchCommand`, `WatchManager`. */
import type { ServerInfo } from './serverInfo.ts';

interface Watch {
  readonly path: string;
  readonly session: string;
}

export function wchs(asked: ServerInfo): string {
  const watches = watchesOf(asked);
  const { byConnection, byPath } = asked.state.service.watches.data;
  const counts = `${byConnection.size} connections watching ${byPath.size} paths`;
  return `${counts}\nTotal watches:${watches.length}\n`;
}

export const wchc = (asked: ServerInfo): string =>
  groupsOf(watchesOf(asked).map(({ path, session }) => [session, path]));

export const wchp = (asked: ServerInfo): string =>
  groupsOf(watchesOf(asked).map(({ path, session }) => [path, session]));

export function watchesOf({ state }: Pick<ServerInfo, 'state'>): readonly Watch[] {
  const sessions = new Map(state.clients.map(({ connection, session }) => [String(connection), session]));
  return [...state.service.watches.data.byPath].flatMap(([path, watchers]) =>
    watchers.keys().map((connection) => ({ path, session: sessions.get(connection) ?? '0x0' })),
  );
}

function groupsOf(pairs: readonly (readonly [string, string])[]): string {
  const groups = new Map<string, string[]>();
  for (const [group, entry] of pairs) groups.set(group, [...(groups.get(group) ?? []), entry]);
  const lines = [...groups].map(
    ([group, entries]) => `${group}\n${entries.map((entry) => `\t${entry}\n`).join('')}`,
  );
  return `${lines.join('')}\n`;
}
