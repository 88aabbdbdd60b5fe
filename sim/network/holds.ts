/** Messages that are held: found when they are sent, stopped when they arrive. */
import type { ProcessId } from '../actor.ts';
import type { Connection } from './connectionState.ts';
import { hasFields } from '../data/equalValues.ts';
import type { Hold, Link } from './linkState.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';

/** A message is sent over a link on which some are to be held. It may be one of them: then its connection stops at it. */
export function stopAtHeld(
  world: AnyWorld,
  connection: Connection,
  { from, to, holds }: Link,
  message: unknown,
  order: number,
  cause: number,
): void {
  const left: Hold[] = [];
  for (const hold of holds) {
    const fits = hold.where === undefined || hasFields(message, hold.where);
    if (!fits) left.push(hold);
    else if (hold.left > 1) left.push({ ...hold, left: hold.left - 1 });
    else {
      connection.stops = [...connection.stops, { name: hold.name, untilUs: hold.untilUs, to, order }];
      const { name } = hold;
      world.addSeenRow(0, 'messageHeld', cause, { name, from, to, connection: connection.id, message });
    }
  }
  world.network.setHolds(from, to, left, world.token);
}

/** @returns Whether a segment towards `to` is held, and with it what comes after. */
export const isStoppedAt = (
  { stops, isForgotten, isBlocked }: Connection,
  to: ProcessId,
  order: number,
): boolean => isForgotten || isBlocked || stops.some((stop) => stop.to === to && stop.order === order);
