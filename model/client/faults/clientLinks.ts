/** The connections of a client process in one form: those of `write` steps, of znode steps, and of the relay. */
import type { ConnectionId, ProcessId } from '../../../sim/index.ts';
import { type ClientRequest, requestOf } from '../outcomes/replies.ts';
import type { Client } from '../clientState.ts';
import { askedFor } from '../relay.ts';
import { pendingWith } from '../session.ts';
import type { ClientName } from './clientFault.ts';

export interface ClientLink {
  readonly connection: ConnectionId;
  readonly server: ProcessId;
  /** 0: a client outside that has no session yet. */
  readonly client: ProcessId;
  readonly session: string | null;
}

type Identity = Pick<ClientLink, 'client' | 'session'>;

/** @param number - From 1, in the order of their first sessions. */
export const outsiderId = (relay: Pick<Client, 'id'>, number: number): ProcessId =>
  number === 0 ? 0 : relay.id + number - 1;

export function linkOf(self: Readonly<Client>, connection: ConnectionId): ClientLink | null {
  const { id: client, handle, relay } = self;
  const line = relay.lines.get(String(connection));
  if (line !== undefined) {
    const { server, session } = line;
    return { connection, server, client: outsiderId(self, relay.clients.get(session ?? '') ?? 0), session };
  }
  if (handle?.connection === connection)
    return { connection, server: handle.server, client, session: handle.session?.id ?? null };
  return self.connection === connection
    ? { connection, server: self.server, client, session: self.session }
    : null;
}

export const linksOf = (self: Readonly<Client>): readonly ClientLink[] =>
  [self.connection, self.handle?.connection ?? null, ...self.relay.lines.keys().map(Number)]
    .flatMap((connection) => (connection === null ? [] : (linkOf(self, connection) ?? [])))
    .toSorted((a, b) => a.connection - b.connection);

/** @returns The sessions that its clients believe they have, connected or not. */
export function sessionsOf(self: Readonly<Client>): readonly (Identity & { readonly session: string })[] {
  const own = self.handle?.session?.id;
  return [
    ...(own === undefined ? [] : [{ client: self.id, session: own }]),
    ...[...self.relay.clients].map(([session, number]) => ({ client: outsiderId(self, number), session })),
  ].toSorted((a, b) => a.client - b.client);
}

export const isNamed = ({ client, session }: Identity, name: ClientName): boolean =>
  name === 'all' || name === client || name === session;

/** @returns The request that a reply answers. */
export function requestAt(
  self: Readonly<Client>,
  connection: ConnectionId,
  xid: number,
): ClientRequest | null {
  const line = self.relay.lines.get(String(connection));
  if (line !== undefined) return askedFor(line.unanswered, xid)?.request ?? null;
  if (self.handle?.connection === connection) return pendingWith(self.handle, xid)?.request ?? null;
  const oldest = self.unanswered.first();
  return oldest === undefined ? null : requestOf(oldest.request);
}
