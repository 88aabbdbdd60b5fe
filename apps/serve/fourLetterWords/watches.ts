/** `wchs`, `wchc` and `wchp`: watches on data. Those on children are in no word. Source: `WatchCommand`, `WatchManager`. */
import type { ServerInfo } from './serverInfo.ts';
import { groupBy } from '../../../sim/data/groupBy.ts';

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

export const wchc = (asked: ServerInfo): string => groupsOf(watchesOf(asked), 'session', 'path');

export const wchp = (asked: ServerInfo): string => groupsOf(watchesOf(asked), 'path', 'session');

export function watchesOf({ state }: Pick<ServerInfo, 'state'>): readonly Watch[] {
  const sessions = new Map(state.clients.map(({ connection, session }) => [String(connection), session]));
  return [...state.service.watches.data.byPath].flatMap(([path, watchers]) =>
    watchers.keys().map((connection) => ({ path, session: sessions.get(connection) ?? '0x0' })),
  );
}

function groupsOf(watches: readonly Watch[], heading: keyof Watch, entry: keyof Watch): string {
  const lines = [...groupBy(watches, (watch) => watch[heading])].map(
    ([name, group]) => `${name}\n${group.map((watch) => `\t${watch[entry]}\n`).join('')}`,
  );
  return `${lines.join('')}\n`;
}
