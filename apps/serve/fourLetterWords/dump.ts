/** `dump`: sessions, ephemerals and connections. Source: `DumpCommand`, `SessionTrackerImpl.dumpSessions`, `ExpiryQueue.dump`. */
import { dateText } from '../dateText.ts';
import { type Server, znodesOf } from '../../../model/index.ts';
import type { ServerInfo } from './serverInfo.ts';

export function dump(asked: ServerInfo): string {
  const { state, port, traffic } = asked;
  const connections = port.connections.map(({ id, address }) => {
    const session = traffic.of(id)?.session ?? '0x0';
    return `\tip: ${address} sessionId: ${session}\n`;
  });
  return [
    'SessionTracker dump:\n',
    sessionsOf(asked),
    'ephemeral nodes dump:\n',
    ephemeralsOf(state),
    'Connections dump:\n',
    `Connections Sets (1)/(${connections.length}):\n`,
    `${connections.length} expire at ${dateText(state.clockUs / 1_000 + state.config.tickTime)}:\n`,
    ...connections,
  ].join('');
}

/** Only a leader, or a server alone, knows when sessions expire. */
function sessionsOf({ state }: ServerInfo): string {
  const { service, database, clockUs, elapsedUs } = state;
  const { tracker } = service;
  if (tracker === null) {
    const lines = [...znodesOf(database.tree).sessions].map(([id, timeoutMs]) => `${id}\t${timeoutMs}ms\n`);
    return `Global Sessions(${lines.length}):\n${lines.join('')}`;
  }
  const { buckets, expiries } = tracker.queue;
  const sets = [...buckets].toSorted(([a], [b]) => Number(a) - Number(b));
  const lines = sets.map(([endMs, sessions]) => {
    const atMs = Number(endMs) + (clockUs - elapsedUs) / 1_000;
    const ids = sessions.keys().map((id) => `\t${id}\n`);
    return `${sessions.size} expire at ${dateText(atMs)}:\n${ids.join('')}`;
  });
  return `Session Sets (${sets.length})/(${expiries.size}):\n${lines.join('')}`;
}

function ephemeralsOf({ database }: Readonly<Server>): string {
  const owners = [...znodesOf(database.tree).ephemerals];
  const lines = owners.map(
    ([id, paths]) =>
      `${id}:\n${paths
        .keys()
        .map((path) => `\t${path}\n`)
        .join('')}`,
  );
  return `Sessions with Ephemerals (${owners.length}):\n${lines.join('')}`;
}
