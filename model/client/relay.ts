/**
 * Carries connections of programs outside the simulation to the simulated servers. Each has a number, its socket; what the program sends is a
 * command, and what it hears is an observation.
 */
import { assert, Backlog, type ConnectionId, type InputOf } from '../../sim/index.ts';
import { CLIENT_PORT } from '../configuration/ports.ts';
import type { SessionMessage } from '../server/sessions/messages.ts';
import type { ClientOutbox, ZabVocabulary } from '../server/vocabulary.ts';
import type { RelayCommand } from './relayMessages.ts';
import type { Asked, Line, Relay } from './relayState.ts';

/** Microseconds in which a connection must be made. */
const CONNECT_TIMEOUT_US = 5_000_000;

export function onRelayCommand(
  relay: Relay,
  { socket, message }: RelayCommand,
  server: number,
  out: ClientOutbox,
): Relay {
  if (message !== 'close' && message.type === 'openSession') {
    const opened = out.open(server, CLIENT_PORT, CONNECT_TIMEOUT_US);
    const early = Backlog.empty<Asked>();
    const session = message.asked.session?.id ?? null;
    const line = { socket, server, session, opening: message, early, unanswered: early };
    return {
      ...relay,
      connections: relay.connections.set(String(socket), opened),
      lines: relay.lines.set(String(opened), line),
    };
  }
  const connection = relay.connections.get(String(socket));
  // The server may have closed it while the command was on its way.
  if (connection === undefined) return relay;
  if (message === 'close') {
    out.close(connection);
    return withoutLine(relay, connection, socket);
  }
  const line = lineOf(relay, connection);
  if (line.early !== null) return withLine(relay, connection, { ...line, early: line.early.push(message) });
  return withLine(relay, connection, ask(line, connection, message, out));
}

function ask(line: Line, connection: ConnectionId, message: Asked, out: ClientOutbox): Line {
  out.send(connection, message);
  return withUnanswered(line, line.unanswered.push(message));
}

/** A server reads no requests while it opens a session. Source: `NIOServerCnxn.disableRecv`. */
function askEarly(line: Line, connection: ConnectionId, out: ClientOutbox): Line {
  let asked: Line = { ...line, early: null };
  for (const message of line.early ?? []) asked = ask(asked, connection, message, out);
  return asked;
}

export const isRelayed = ({ lines }: Relay, connection: ConnectionId): boolean =>
  lines.size > 0 && lines.get(String(connection)) !== undefined;

export type RelayInput = InputOf<ZabVocabulary, 'connected' | 'refused' | 'closed' | 'message'>;

export function onRelayInput(relay: Relay, input: RelayInput, out: ClientOutbox): Relay {
  const { connection } = input;
  const line = lineOf(relay, connection);
  const { socket, server, opening, unanswered } = line;
  switch (input.kind) {
    case 'connected':
      if (opening !== null) out.send(connection, opening);
      return withLine(relay, connection, { ...line, opening: null });
    case 'message': {
      const message = input.message as SessionMessage;
      const asked = message.type === 'answer' ? askedFor(unanswered, message.xid) : undefined;
      out.observe({ kind: 'relayed', socket, server, request: asked?.request ?? null, message });
      if (message.type === 'sessionOpened') {
        const session = message.session?.id ?? line.session;
        const opened = message.session === null ? line : askEarly({ ...line, session }, connection, out);
        return withLine(withClient(relay, session ?? ''), connection, opened);
      }
      if (asked === undefined) return relay;
      const isClosed = asked.request.type === 'closeSession';
      const known = isClosed ? { ...relay, clients: relay.clients.delete(line.session ?? '') } : relay;
      return withLine(known, connection, withUnanswered(line, unanswered.without(asked)));
    }
    case 'refused':
    case 'closed':
      out.observe({ kind: 'relayClosed', socket, server });
      return withoutLine(relay, connection, socket);
  }
}

function withClient(relay: Relay, session: string): Relay {
  if (relay.clients.get(session) !== undefined) return relay;
  const clientCount = relay.clientCount + 1;
  return { ...relay, clients: relay.clients.set(session, clientCount), clientCount };
}

/** The reply to `auth` overtakes those that wait for a commit. */
export function askedFor(unanswered: Backlog<Asked>, xid: number): Asked | undefined {
  const first = unanswered.first();
  return first?.xid === xid ? first : unanswered.toJSON().find((asked) => asked.xid === xid);
}

function lineOf({ lines }: Relay, connection: ConnectionId): Line {
  const line = lines.get(String(connection));
  assert(line !== undefined, 'a relay knows its connections');
  return line;
}

const withUnanswered = (
  { socket, server, session, opening, early }: Line,
  unanswered: Backlog<Asked>,
): Line => ({
  socket,
  server,
  session,
  opening,
  early,
  unanswered,
});

const withLine = (relay: Relay, connection: ConnectionId, line: Line): Relay => ({
  connections: relay.connections,
  lines: relay.lines.replace(String(connection), line),
  clients: relay.clients,
  clientCount: relay.clientCount,
});

const withoutLine = (relay: Relay, connection: ConnectionId, socket: number): Relay => ({
  ...relay,
  connections: relay.connections.delete(String(socket)),
  lines: relay.lines.delete(String(connection)),
});
