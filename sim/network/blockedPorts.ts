/** A firewall keeps one process from one port of another. Connections to other ports, and those in the other direction, continue. */
import type { ProcessId } from '../actor.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { EVENT } from '../kernel/event.ts';
import type { Connection } from './connectionState.ts';
import { connectionsBetween } from './forget.ts';
import { probeLater } from './keepAlive.ts';
import type { BlockedPort } from './linkState.ts';
import { releaseHeldSegments, sendSegment } from './sendSegments.ts';
import { thing, valueOn } from '../faults/inForce.ts';

const connectionsTo = (
  world: AnyWorld,
  from: ProcessId,
  to: ProcessId,
  port: string,
): readonly Connection[] =>
  connectionsBetween(world, from, to).filter((one) => one.initiator === from && one.port === port);

/** A firewall that refuses answers the next packet of an open connection with a reset; here both ends read it at once. */
export function blockPort(world: AnyWorld, from: ProcessId, to: ProcessId, blocked: BlockedPort): void {
  unblockPorts(world, from, to, (port) => port === blocked.port);
  const link = world.network.ownLink(from, to, world.token);
  link.blockedPorts = [...link.blockedPorts, blocked];
  for (const connection of connectionsTo(world, from, to, blocked.port)) {
    if (!blocked.refuses) {
      connection.isBlocked = true;
      probeLater(world, connection);
    } else if (connection.isAcceptorOpen) {
      for (const end of [from, to])
        sendSegment(world, connection, end, EVENT.closed, 'reset', null, world.currentRow);
    }
  }
}

/** A fault has ended. Each blocked port opens, or stays blocked as the remaining faults say. */
export function updatePorts(world: AnyWorld, from: ProcessId, to: ProcessId): void {
  const refusesAt = (port: string) => valueOn<boolean | null>(world, thing('port', from, to, port), null);
  unblockPorts(world, from, to, (port) => refusesAt(port) === null);
  for (const { port, refuses } of world.network.blockedPorts(from, to))
    if (refusesAt(port) !== refuses) blockPort(world, from, to, { port, refuses: !refuses });
}

function unblockPorts(
  world: AnyWorld,
  from: ProcessId,
  to: ProcessId,
  opens: (port: string) => boolean,
): void {
  const all = world.network.blockedPorts(from, to);
  const opened = all.filter(({ port }) => opens(port));
  if (opened.length === 0) return;
  world.network.ownLink(from, to, world.token).blockedPorts = all.filter((one) => !opened.includes(one));
  for (const { port } of opened)
    for (const connection of connectionsTo(world, from, to, port)) connection.isBlocked = false;
  releaseHeldSegments(world, from, to);
  releaseHeldSegments(world, to, from);
}
