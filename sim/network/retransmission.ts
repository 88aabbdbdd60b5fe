/** Connections whose packets wait although no link is cut: for a retransmission, or behind a blocked port. */
import type { ConnectionId, ProcessId } from '../actor.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { EVENT, type PendingEvent } from '../kernel/event.ts';
import type { Connection } from './connectionState.ts';
import { drainLater, isUnreachable, LOST_SEGMENTS, setAwaitsRetransmission } from './sendSegments.ts';

/** A host sends its oldest unacknowledged segment again. If that arrives, the others follow it. */
export function retransmit(world: AnyWorld, event: PendingEvent): boolean {
  const { process: to, peer: from, key: id, name: port } = event;
  const connection = world.network.ownConnection(id, world.token);
  if (connection !== undefined) setAwaitsRetransmission(connection, to, false);
  // Even without its connection it is an event, for the properties that have waited for it.
  world.countEvent({
    atUs: world.nowUs,
    order: 0,
    kind: EVENT.retransmit,
    process: to,
    peer: from,
    life: 0,
    key: 0,
    name: port,
    payload: null,
    cause: -1,
  });
  world.currentRow = world.addSeenRow(0, 'retransmitted', event.cause, { from, to, port });
  if (connection !== undefined && !connection.isBlocked && !isUnreachable(world, from, to))
    drainLater(world, connection, from, to);
  return true;
}

const waits = ({
  isBlocked,
  acceptorAwaitsRetransmission,
  initiatorAwaitsRetransmission,
}: Connection): boolean => isBlocked || acceptorAwaitsRetransmission || initiatorAwaitsRetransmission;

const isBroken = ({ isForgotten, heldForAcceptor, heldForInitiator }: Connection): boolean =>
  isForgotten || heldForAcceptor === LOST_SEGMENTS || heldForInitiator === LOST_SEGMENTS;

/** See `ProcessStates.isHindered`. */
export function isHindered({ network }: AnyWorld, a: ProcessId, b: ProcessId, id?: ConnectionId): boolean {
  if (id !== undefined) {
    const connection = network.findConnection(id);
    return connection !== undefined && (waits(connection) || isBroken(connection));
  }
  if (network.blockedPorts(a, b).length + network.blockedPorts(b, a).length > 0) return true;
  return network.profile.partitions === 'drop' && network.openBetween(a, b).some(waits);
}
