/** The open sessions of an ensemble that serves, with their clients. */
import { linksOf, sessionsOf } from '../../model/client/faults/clientLinks.ts';
import { znodesOf } from '../../model/index.ts';
import type { LiveEnsemble } from './liveEnsemble.ts';

export interface OpenSession {
  /** Stays the same when the client connects again. Null: no client has learnt of this session. */
  readonly client: number | null;
  readonly session: string;
  /** Null: its client is not connected. */
  readonly server: number | null;
  readonly timeoutMs: number;
  readonly ephemerals: number;
}

/** @returns The sessions that the most recent server knows, and the local ones of each server; by client. */
export function openSessions(ensemble: LiveEnsemble): readonly OpenSession[] {
  const { states, servers } = ensemble;
  const running = servers.flatMap((id) => ensemble.serverAt(id) ?? []);
  const [newest] = running.toSorted((a, b) => b.database.lastProcessedZxid - a.database.lastProcessedZxid);
  const tree = newest === undefined ? null : znodesOf(newest.database.tree);
  const local = running.flatMap(({ service }) => [...(service.local?.sessions ?? [])]);
  const timeouts = new Map([
    ...local.map(([id, { timeoutMs }]) => [id, timeoutMs] as const),
    ...(tree?.sessions ?? []),
  ]);
  const processes = states.ids.map((id) => states.stateOf(id)).filter((state) => state?.kind === 'client');
  const clients = new Map(processes.flatMap(sessionsOf).map(({ session, client }) => [session, client]));
  const links = new Map(processes.flatMap(linksOf).map(({ session, server }) => [session, server]));
  return [...timeouts]
    .map(([session, timeoutMs]) => {
      const [client, server = null] = [clients.get(session), links.get(session)];
      const isConnected = ensemble.serverAt(server ?? -1)?.clients.some((one) => one.session === session);
      return {
        client: client === undefined ? null : ensemble.clientNumber(client),
        session,
        server: isConnected === true ? server : null,
        timeoutMs,
        ephemerals: tree?.ephemerals.get(session)?.size ?? 0,
      };
    })
    .toSorted((a, b) => (a.client ?? Number.MAX_VALUE) - (b.client ?? Number.MAX_VALUE));
}
