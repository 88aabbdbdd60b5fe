/**
 * Probes of an idle connection. If the other host does not answer, another probe follows every 75 s; after nine the connection fails. A host
 * that does not know the connection answers with a reset.
 *
 * Source: Linux, tcp_keepalive_intvl, tcp_keepalive_probes, `tcp_keepalive_timer`.
 */
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { EVENT, type PendingEvent } from '../kernel/event.ts';
import { giveToProcess } from '../kernel/giveToProcess.ts';
import { nextProbeUs, queueProbe, setProbing } from './keepAlive.ts';
import { heldFor, isEndOpen, isUnreachable } from './sendSegments.ts';

const INTERVAL_US = 75_000_000;
const PROBES_MAX = 9;

/** A host sends a probe, or gives up because none was answered. */
export function probe(world: AnyWorld, event: PendingEvent): boolean {
  const { process: end, peer, key: id } = event;
  const unanswered = event.payload as number;
  const connection = world.network.ownConnection(id, world.token);
  if (connection === undefined || !isEndOpen(world, id, end)) return false;
  const isAnswered =
    !connection.isForgotten &&
    !connection.isBlocked &&
    !isUnreachable(world, end, peer) &&
    !isUnreachable(world, peer, end);
  if (isAnswered) {
    setProbing(connection, end, 'answered');
    return isEndOpen(world, id, peer) ? false : connectionFails(world, event, 'reset');
  }
  const hasUnacknowledged = heldFor(connection, peer).length > 0; // Sent again instead, until the host gives up.
  const dueUs = nextProbeUs(world, connection);
  if (hasUnacknowledged) setProbing(connection, end, 'answered');
  else if (unanswered === 0 && dueUs > world.nowUs) queueProbe(world, connection, end, dueUs, 0);
  else if (unanswered < PROBES_MAX)
    queueProbe(world, connection, end, world.nowUs + INTERVAL_US, unanswered + 1);
  else return connectionFails(world, event, 'timeout');
  return false;
}

const connectionFails = (world: AnyWorld, event: PendingEvent, reason: 'reset' | 'timeout'): boolean =>
  giveToProcess(world, {
    atUs: event.atUs,
    order: event.order,
    kind: EVENT.closed,
    process: event.process,
    peer: event.peer,
    life: 0,
    key: event.key,
    name: reason,
    payload: null,
    cause: -1,
  });
