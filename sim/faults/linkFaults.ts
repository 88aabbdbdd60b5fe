/** What goes wrong between processes: links that are cut, parted or slow, and connections that are reset. */
import { assert } from '../assert.ts';
import { blockPort, updatePorts } from '../network/blockedPorts.ts';
import { connectionsBetween, forgetConnection } from '../network/forget.ts';
import { sendSegment } from '../network/sendSegments.ts';
import { EVENT } from '../kernel/event.ts';
import type { Effect, Fault, FaultOf, Target } from './fault.ts';
import { onPair, updateCut } from '../network/cutLinks.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';
import { valueOn } from './inForce.ts';

/** Flaps, holds and `settle` have files of their own. */
type LinkFault = Exclude<
  Fault,
  { readonly process: Target } | FaultOf<'flap' | 'hold' | 'release' | 'settle'>
>;

export function disturbLinks(world: AnyWorld, fault: LinkFault, effects: readonly Effect[]): void {
  if (fault.kind === 'reset') return reset(world, fault);
  if (fault.kind === 'forget') return forget(world, fault);
  if (fault.kind === 'loss')
    assert(
      Number.isSafeInteger(fault.lossPpm) && fault.lossPpm >= 0 && fault.lossPpm < 1_000_000,
      'a link that loses packets loses some of them, not all',
    );
  const { network, token } = world;
  for (const { on, value } of effects) {
    const { kind, process: from, peer: to, part } = on;
    if (kind === 'cut') updateCut(world, from, to);
    else if (kind === 'delay') network.setLatency(from, to, valueOn(world, on, null), token);
    else if (kind === 'loss') network.ownLink(from, to, token).lossPpm = valueOn(world, on, 0);
    else if (value === null || part === null) updatePorts(world, from, to);
    else blockPort(world, from, to, { port: part, refuses: value === true });
  }
  if (fault.kind === 'delay')
    onPair(world, [fault.from, fault.to], (from, to) => {
      const latency = network.latencyOf(from, to);
      world.addOutsideRow('delayChange', world.currentRow, { from, to, ways: fault.ways, latency });
    });
}

/** A dial that is not answered yet continues: its next packet makes a new entry wherever connections are remembered. */
function forget(world: AnyWorld, { between }: FaultOf<'forget'>): void {
  onPair(world, between, (a, b) => {
    for (const connection of connectionsBetween(world, a, b))
      if (connection.isEstablished) forgetConnection(world, connection);
  });
}

function reset(world: AnyWorld, { between }: FaultOf<'reset'>): void {
  onPair(world, between, (a, b) => {
    for (const connection of connectionsBetween(world, a, b)) {
      const { id, initiator, acceptor } = connection;
      const row = world.addOutsideRow('reset', world.currentRow, {
        connection: id,
        between: [initiator, acceptor],
      });
      sendSegment(world, connection, initiator, EVENT.closed, 'reset', null, row);
      sendSegment(world, connection, acceptor, EVENT.closed, 'reset', null, row);
    }
  });
}
