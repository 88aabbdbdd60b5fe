/** What goes wrong between processes: links that are cut, parted or slow, and connections that are reset. */
import type { ProcessId } from '../actor.ts';
import { assert, assertNever } from '../assert.ts';
import { blockPort, unblockPorts } from '../network/blockedPorts.ts';
import { connectionsBetween, forgetConnection } from '../network/forget.ts';
import { sendSegment } from '../network/sendSegments.ts';
import { EVENT } from '../kernel/event.ts';
import type { Fault, FaultOf, Target } from './fault.ts';
import { forEachPair, onPair, processesOf, setCut } from '../network/cutLinks.ts';
import { knownProcess } from './targets.ts';
import type { AnyWorld } from '../kernel/anyWorld.ts';

/** Flaps, holds and `settle` have files of their own. */
type LinkFault = Exclude<
  Fault,
  { readonly process: Target } | FaultOf<'flap' | 'hold' | 'release' | 'settle'>
>;

export function disturbLinks(world: AnyWorld, fault: LinkFault): void {
  switch (fault.kind) {
    case 'cut':
      return cut(world, fault);
    case 'partition':
      return partition(world, fault);
    case 'bridge':
      return bridge(world, fault);
    case 'ring':
    case 'majoritiesRing':
      return ring(world, fault);
    case 'heal':
      return heal(world, fault);
    case 'delay':
      return delay(world, fault);
    case 'reset':
      return reset(world, fault);
    case 'forget':
      return forget(world, fault);
    case 'loss':
      return losePackets(world, fault);
    default:
      return assertNever(fault);
  }
}

function cut(
  world: AnyWorld,
  { from: first, to: second, ways, port, refuses = false }: FaultOf<'cut'>,
): void {
  const cutOneWay = (from: ProcessId, to: ProcessId): void =>
    port === undefined ? setCut(world, from, to, true) : blockPort(world, from, to, { port, refuses });
  onPair(world, [first, second], (from, to) => {
    cutOneWay(from, to);
    if (ways === 'both') cutOneWay(to, from);
  });
}

function heal(world: AnyWorld, { between, port }: FaultOf<'heal'>): void {
  const healOneWay = (from: ProcessId, to: ProcessId): void => {
    if (port === undefined) setCut(world, from, to, false);
    unblockPorts(world, from, to, port);
  };
  if (between === 'all') for (const { from, to } of world.network.knownLinks()) healOneWay(from, to);
  else
    onPair(world, between, (a, b) => {
      healOneWay(a, b);
      healOneWay(b, a);
    });
}

/** Cuts and heals links between the named processes. All other links stay as they are. */
function arrange(
  world: AnyWorld,
  named: readonly Target[],
  areLinked: (from: ProcessId, to: ProcessId) => boolean,
): void {
  const ids = processesOf(world, named).toSorted((a, b) => a - b);
  forEachPair(ids, (from, to) => setCut(world, from, to, !areLinked(from, to)));
}

function partition(world: AnyWorld, { sides }: FaultOf<'partition'>): void {
  arrange(world, sides.flat(), (from, to) => sides.some((side) => side.includes(from) && side.includes(to)));
}

function bridge(world: AnyWorld, { among, through }: FaultOf<'bridge'>): void {
  const middle = knownProcess(world, through);
  if (middle === null) return;
  const others = processesOf(world, among).filter((id) => id !== middle);
  const isOnFirstSide = (id: ProcessId): boolean => others.indexOf(id) < others.length / 2;
  arrange(world, [...others, middle], (from, to) => {
    const isOverBridge = from === middle || to === middle;
    return isOverBridge || isOnFirstSide(from) === isOnFirstSide(to);
  });
}

function ring(world: AnyWorld, { kind, among }: FaultOf<'ring' | 'majoritiesRing'>): void {
  const members = processesOf(world, among);
  const { length } = members;
  // On each side as few as make a majority together with oneself.
  const reach = kind === 'ring' ? 1 : Math.ceil(Math.floor(length / 2) / 2);
  arrange(world, members, (from, to) => {
    const steps = Math.abs(members.indexOf(from) - members.indexOf(to));
    return Math.min(steps, length - steps) <= reach;
  });
}

function delay(world: AnyWorld, { from: first, to: second, ways, latency: changed }: FaultOf<'delay'>): void {
  onPair(world, [first, second], (from, to) => {
    const latency = world.network.setLatency(from, to, changed, world.token);
    if (ways === 'both') world.network.setLatency(to, from, changed, world.token);
    world.addOutsideRow('delayChange', world.currentRow, { from, to, ways, latency });
  });
}

function losePackets(world: AnyWorld, { from: first, to: second, ways, lossPpm }: FaultOf<'loss'>): void {
  assert(
    Number.isSafeInteger(lossPpm) && lossPpm >= 0 && lossPpm < 1_000_000,
    'a link that loses packets loses some of them, not all',
  );
  onPair(world, [first, second], (from, to) => {
    world.network.ownLink(from, to, world.token).lossPpm = lossPpm;
    if (ways === 'both') world.network.ownLink(to, from, world.token).lossPpm = lossPpm;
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
