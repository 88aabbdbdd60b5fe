/** A firewall keeps one process from one port of another. Connections to other ports, and those in the other direction, continue. */
import type { ProcessId } from '../actor.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { EVENT } from '../kernel/event.ts';
import type { Connection } from './connectionState.ts';
import { connectionsBetween } from './forget.ts';
import { probeLater } from './keepAlive.ts';
import type { BlockedPort } from './linkState.ts';
import { releaseHeldSegments, sendSegment } from './sendSegments.ts';

const connectionsTo = (
  world: AnyWorld,
  from: ProcessId,
  to: ProcessId,
  port: string,
): readonly Connection[] =>
  connectionsBetween(world, from, to).filter((one) => one.initiator === from && one.port === port);

/** A firewall that refuses answers the next packet of an open connection with a reset; here both ends read it at once. */
export function blockPort(world: AnyWorld, from: ProcessId, to: ProcessId, blocked: BlockedPort): void {
  unblockPorts(world, from, to, blocked.port);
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

/** @param only - One port; by default all. */
export function unblockPorts(world: AnyWorld, from: ProcessId, to: ProcessId, only?: string): void {
  const all = world.network.blockedPorts(from, to);
  const opened = all.filter(({ port }) => only === undefined || port === only);
  if (opened.length === 0) return;
  world.network.ownLink(from, to, world.token).blockedPorts = all.filter((one) => !opened.includes(one));
  for (const { port } of opened)
    for (const connection of connectionsTo(world, from, to, port)) connection.isBlocked = false;
  releaseHeldSegments(world, from, to);
  releaseHeldSegments(world, to, from);
}
