/** Connections that something between the two hosts has forgotten: their packets vanish, and neither end hears of it. */
import type { ProcessId } from '../actor.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import type { Connection } from './connectionState.ts';
import { EVENT } from '../kernel/event.ts';
import { probeLater } from './keepAlive.ts';
import { loseSegments, sendSegment } from './sendSegments.ts';
import { mapped } from '../data/mapped.ts';

export function forgetConnection(world: AnyWorld, connection: Connection): void {
  if (connection.isForgotten) return;
  connection.isForgotten = true;
  probeLater(world, connection);
}

/** @returns The connections between two processes with an end still open, oldest first, which this world may change in place. */
export const connectionsBetween = (world: AnyWorld, a: ProcessId, b: ProcessId): readonly Connection[] =>
  mapped(
    world.network.openBetween(a, b),
    ({ id }) => world.network.ownConnection(id, world.token) as Connection,
  );

/** A connection that was forgotten ends: both ends read a reset. */
export function resetForgotten(world: AnyWorld, connection: Connection): void {
  const { initiator, acceptor } = connection;
  connection.isForgotten = false;
  for (const [from, to] of [
    [initiator, acceptor],
    [acceptor, initiator],
  ] as const) {
    loseSegments(world, connection, to);
    sendSegment(world, connection, from, EVENT.closed, 'reset', null, world.currentRow);
  }
}
