/** What the network knows of one connection. */
import type { ConnectionId, ProcessId } from '../actor.ts';
import { Backlog } from '../data/backlog.ts';
import type { PendingEvent } from '../kernel/event.ts';

/** A message that is held: it, and all that comes after it, waits. */
export interface Stop {
  /** Of the fault that holds it. */
  readonly name: string;
  readonly untilUs: number;
  readonly to: ProcessId;
  /** Of the message as a pending event. */
  readonly order: number;
}

export const NO_STOPS: readonly Stop[] = [];
export const ALL_ACKNOWLEDGED = -1;

/** `answered`: it probes, and has no reason to fail. `pending`: a probe that may get no answer is in the queue. */
export type Probing = 'never' | 'answered' | 'pending';

/** One TCP-like connection. An end is open from the moment its kernel thinks so until it closes, fails or dies. */
export interface Connection {
  owner: object;
  readonly id: ConnectionId;
  readonly port: string;
  readonly initiator: ProcessId;
  readonly acceptor: ProcessId;
  /** False until the initiator has heard from the other side. */
  isEstablished: boolean;
  isInitiatorOpen: boolean;
  isAcceptorOpen: boolean;
  /** The end whose host lost power, if any: what it sent and the other did not receive is not sent again. */
  silent: ProcessId | null;
  /** Something between the two hosts has forgotten it: no packet gets through, in either direction. */
  isForgotten: boolean;
  /** A firewall drops the packets of its port, in both directions. */
  isBlocked: boolean;
  /** Whether the way to each end is open again, and what is held for it waits for a retransmission. */
  acceptorAwaitsRetransmission: boolean;
  initiatorAwaitsRetransmission: boolean;
  /** Whether each end sends probes while the connection is idle (SO_KEEPALIVE). */
  initiatorProbes: Probing;
  acceptorProbes: Probing;
  /** When the last segment sent towards each end arrives: FIFO means later ones arrive later. */
  dueAtAcceptorUs: number;
  dueAtInitiatorUs: number;
  /** Segments that found the link cut or the host off, and those after them. */
  heldForAcceptor: Backlog<PendingEvent>;
  heldForInitiator: Backlog<PendingEvent>;
  /** Messages at which it stops until they are released. Replaced, never edited. */
  stops: readonly Stop[];
  /** The oldest message that each end has received and whose acknowledgement cannot come back: its order, `ALL_ACKNOWLEDGED` if none. */
  unacknowledgedByAcceptor: number;
  unacknowledgedByInitiator: number;
}

export const copyConnection = (connection: Connection, owner: object): Connection => ({
  owner,
  id: connection.id,
  port: connection.port,
  initiator: connection.initiator,
  acceptor: connection.acceptor,
  isEstablished: connection.isEstablished,
  isInitiatorOpen: connection.isInitiatorOpen,
  isAcceptorOpen: connection.isAcceptorOpen,
  silent: connection.silent,
  isForgotten: connection.isForgotten,
  isBlocked: connection.isBlocked,
  acceptorAwaitsRetransmission: connection.acceptorAwaitsRetransmission,
  initiatorAwaitsRetransmission: connection.initiatorAwaitsRetransmission,
  initiatorProbes: connection.initiatorProbes,
  acceptorProbes: connection.acceptorProbes,
  dueAtAcceptorUs: connection.dueAtAcceptorUs,
  dueAtInitiatorUs: connection.dueAtInitiatorUs,
  heldForAcceptor: connection.heldForAcceptor,
  heldForInitiator: connection.heldForInitiator,
  stops: connection.stops,
  unacknowledgedByAcceptor: connection.unacknowledgedByAcceptor,
  unacknowledgedByInitiator: connection.unacknowledgedByInitiator,
});

/** @returns A connection that its initiator has just begun to open. */
export const newConnection = (
  id: ConnectionId,
  port: string,
  initiator: ProcessId,
  acceptor: ProcessId,
  owner: object,
): Connection => ({
  owner,
  id,
  port,
  initiator,
  acceptor,
  isEstablished: false,
  isInitiatorOpen: true,
  isAcceptorOpen: false,
  silent: null,
  isForgotten: false,
  isBlocked: false,
  acceptorAwaitsRetransmission: false,
  initiatorAwaitsRetransmission: false,
  initiatorProbes: 'never',
  acceptorProbes: 'never',
  dueAtAcceptorUs: 0,
  dueAtInitiatorUs: 0,
  heldForAcceptor: Backlog.empty(),
  heldForInitiator: Backlog.empty(),
  stops: NO_STOPS,
  unacknowledgedByAcceptor: ALL_ACKNOWLEDGED,
  unacknowledgedByInitiator: ALL_ACKNOWLEDGED,
});
