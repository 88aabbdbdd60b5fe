/** One message is held, and flows again when it is released. */
import type { ProcessId } from '../actor.ts';
import { assert } from '../assert.ts';
import { NO_STOPS } from '../network/connectionState.ts';
import { drainLater, heldFor, isUnreachable } from '../network/sendSegments.ts';
import type { FaultOf } from './fault.ts';
import { onPair } from '../network/cutLinks.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { faultsOn, thing } from './inForce.ts';
import type { Hold } from '../network/linkState.ts';

export function hold(
  world: AnyWorld,
  { from: first, to: second, name, where, nth = 1 }: FaultOf<'hold'>,
  untilUs: number,
): void {
  assert(Number.isSafeInteger(nth) && nth > 0, 'the first message that fits is number 1');
  onPair(world, [first, second], (from, to) => {
    const { holds } = world.network.ownLink(from, to, world.token);
    world.network.setHolds(from, to, [...holds, { name, untilUs, where, left: nth }], world.token);
  });
}

/** What a fault that has ended holds flows, one latency from now as after a cut; what it was still to hold is not held. */
export function release(world: AnyWorld): void {
  const isReleased = ({ name, untilUs }: Pick<Hold, 'name' | 'untilUs'>, from: ProcessId, to: ProcessId) =>
    !faultsOn(world, thing('hold', from, to, name)).some(({ by }) => by.untilUs === untilUs);
  const { network, token } = world;
  for (const { from, to, holds } of network.knownLinks()) {
    const left = holds.filter((one) => !isReleased(one, from, to));
    if (left.length < holds.length) network.setHolds(from, to, left, token);
  }
  for (const { id, initiator, acceptor, stops } of network.openConnections()) {
    const senderTo = (to: ProcessId): ProcessId => (to === acceptor ? initiator : acceptor);
    const released = stops.filter((one) => isReleased(one, senderTo(one.to), one.to));
    const connection = released.length === 0 ? undefined : network.ownConnection(id, token);
    if (connection === undefined) continue;
    const left = stops.filter((stop) => !released.includes(stop));
    connection.stops = left.length === 0 ? NO_STOPS : left;
    for (const { name, to, order } of released) {
      const from = senderTo(to);
      world.addSeenRow(0, 'messageReleased', world.currentRow, { name, from, to, connection: id });
      // Held up by something else, too, or not there yet, it continues when that is over.
      const isNext = heldFor(connection, to).first()?.order === order;
      if (isNext && !connection.isForgotten && !isUnreachable(world, from, to))
        drainLater(world, connection, from, to);
    }
  }
}
