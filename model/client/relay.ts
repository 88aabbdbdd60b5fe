/**
 * Carries connections of programs outside the simulation to the simulated servers. Each has a number, its socket; what the program sends is a
 * command, and what it hears is an observation.
 */
import { assert, Backlog, type ConnectionId, type InputOf, SharedMap } from '../../sim/index.ts';
import { CLIENT_PORT } from '../ports.ts';
import type { SessionMessage } from '../sessions/messages.ts';
import type { ZabOutbox, ZabVocabulary } from '../vocabulary.ts';
import type { RelayCommand } from './relayMessages.ts';

type Asked = Extract<SessionMessage, { readonly type: 'ask' }>;

interface Line {
  readonly socket: number;
  readonly server: number;
  /** To be sent once the connection is made. */
  readonly opening: SessionMessage | null;
  /** Requests that came before the session was open; null once it is. */
  readonly early: Backlog<Asked> | null;
  /** Sent and not answered, oldest first. */
  readonly unanswered: Backlog<Asked>;
}

export interface Relay {
  /** By socket. */
  readonly connections: SharedMap<ConnectionId>;
  /** By connection. */
  readonly lines: SharedMap<Line>;
}

export const noRelay: Relay = { connections: SharedMap.empty(), lines: SharedMap.empty() };

/** Microseconds in which a connection must be made. */
const CONNECT_TIMEOUT_US = 5_000_000;

export function onRelayCommand(
  relay: Relay,
  { socket, message }: RelayCommand,
  server: number,
  out: ZabOutbox,
): Relay {
  if (message !== 'close' && message.type === 'openSession') {
    const opened = out.open(server, CLIENT_PORT, CONNECT_TIMEOUT_US);
    const early = Backlog.empty<Asked>();
    const line = { socket, server, opening: message, early, unanswered: early };
    return {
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

function ask(line: Line, connection: ConnectionId, message: Asked, out: ZabOutbox): Line {
  out.send(connection, message);
  return withUnanswered(line, line.unanswered.push(message));
}

/** A server reads no requests while it opens a session. Source: `NIOServerCnxn.disableRecv`. */
function askEarly(line: Line, connection: ConnectionId, out: ZabOutbox): Line {
  let asked: Line = { ...line, early: null };
  for (const message of line.early ?? []) asked = ask(asked, connection, message, out);
  return asked;
}

export const isRelayed = ({ lines }: Relay, connection: ConnectionId): boolean =>
  lines.size > 0 && lines.get(String(connection)) !== undefined;

export type RelayInput = InputOf<ZabVocabulary, 'connected' | 'refused' | 'closed' | 'message'>;

export function onRelayInput(relay: Relay, input: RelayInput, out: ZabOutbox): Relay {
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
      if (message.type === 'sessionOpened' && message.session !== null)
        return withLine(relay, connection, askEarly(line, connection, out));
      if (asked === undefined) return relay;
      const rest =
        asked === unanswered.first() ? unanswered.rest() : unanswered.filter((one) => one !== asked);
      return withLine(relay, connection, withUnanswered(line, rest));
    }
    case 'refused':
    case 'closed':
      out.observe({ kind: 'relayClosed', socket, server });
      return withoutLine(relay, connection, socket);
  }
}

/** The reply to `auth` overtakes those that wait for a commit. */
function askedFor(unanswered: Backlog<Asked>, xid: number): Asked | undefined {
  const first = unanswered.first();
  return first?.xid === xid ? first : unanswered.toJSON().find((asked) => asked.xid === xid);
}

function lineOf({ lines }: Relay, connection: ConnectionId): Line {
  const line = lines.get(String(connection));
  assert(line !== undefined, 'a relay knows its connections');
  return line;
}

const withUnanswered = ({ socket, server, opening, early }: Line, unanswered: Backlog<Asked>): Line => ({
  socket,
  server,
  opening,
  early,
  unanswered,
});

const withLine = ({ connections, lines }: Relay, connection: ConnectionId, line: Line): Relay => ({
  connections,
  lines: lines.replace(String(connection), line),
});

const withoutLine = ({ connections, lines }: Relay, connection: ConnectionId, socket: number): Relay => ({
  connections: connections.delete(String(socket)),
  lines: lines.delete(String(connection)),
});
