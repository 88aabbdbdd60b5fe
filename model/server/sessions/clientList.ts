/**
 * The connections of a server's clients, in the order in which it accepted them.
 *
 * Tuned: the list is edited in place, and `copyServer` copies it. A long list gets an index, which is no part of the state: a fork makes
 * its own.
 */
import type { ConnectionId, ProcessId } from '../../../sim/index.ts';
import type { ClientConnection, Server } from '../server.ts';

type Clients = readonly ClientConnection[];

/** By connection, by session, and by the negative id of the client. */
type Index = Map<ConnectionId | string, readonly ClientConnection[]>;

const SEARCHED_MAX = 32;

const indexes = new WeakMap<Clients, Index>();

export function findClient(
  { clients }: Readonly<Server>,
  connection: ConnectionId,
): ClientConnection | undefined {
  if (clients.length > SEARCHED_MAX) return indexOf(clients).get(connection)?.[0];
  for (let index = 0; index < clients.length; index++)
    if (clients[index]?.connection === connection) return clients[index];
  return undefined;
}

/** @returns The connections that have a session, in the order of the list. */
export function clientsOf({ clients }: Readonly<Server>, session: string): Clients {
  const known = clients.length > SEARCHED_MAX ? (indexOf(clients).get(session) ?? []) : clients;
  return (known.length > 1 ? clients : known).filter((one) => one.session === session);
}

export const connectionsFrom = ({ clients }: Readonly<Server>, client: ProcessId): Clients =>
  clients.length > SEARCHED_MAX
    ? (indexOf(clients).get(-client) ?? [])
    : clients.filter((one) => one.client === client);

/** @param before - Undefined: `after` is added. @param after - Undefined: `before` is removed. */
export function replaceClient(
  { clients }: Server,
  before: ClientConnection | undefined,
  after: ClientConnection | undefined,
): void {
  const place = before === undefined ? clients.length : clients.indexOf(before);
  if (after === undefined) clients.splice(place, 1);
  else clients[place] = after;
  const index = indexes.get(clients);
  if (index === undefined) return;
  for (const key of keysOf(before)) {
    const others = index.get(key)?.filter((one) => one !== before) ?? [];
    if (others.length === 0) index.delete(key);
    else index.set(key, others);
  }
  if (after !== undefined) addTo(index, after);
}

function indexOf(clients: Clients): Index {
  let index = indexes.get(clients);
  if (index !== undefined) return index;
  index = new Map();
  for (const client of clients) addTo(index, client);
  indexes.set(clients, index);
  return index;
}

const keysOf = (one: ClientConnection | undefined): readonly (ConnectionId | string)[] =>
  one === undefined ? [] : [one.connection, -one.client, ...(one.session === null ? [] : [one.session])];

function addTo(index: Index, client: ClientConnection): void {
  for (const key of keysOf(client)) index.set(key, [...(index.get(key) ?? []), client]);
}
