/**
 * Does what a handler asked for, in the order it asked.
 *
 * Tuned: the common effects stand in the first switch, all others in a function of their own, so that V8 optimizes the first one well.
 */
import type { ConnectionId, ProcessId } from '../actor.ts';
import { assert, assertNever } from '../assert.ts';
import { block, clear, post, resume } from './channels.ts';
import { newConnection } from '../network/connectionState.ts';
import { closeEnd, sendSegment } from '../network/sendSegments.ts';
import { subjectOfSegment } from '../randomness/decisions.ts';
import {
  changeDisk,
  completeAfter,
  completeLater,
  createLogFile,
  isFailing,
  changeNothing,
} from '../disk/diskWork.ts';
import type { Fault } from '../faults/fault.ts';
import { orderOf } from './commandOrder.ts';
import { EVENT, type PendingEvent } from './event.ts';
import { keepAlive } from '../network/keepAlive.ts';
import { drawLatency, isConstant } from '../network/latency.ts';
import { isAddressKnown, isUnresolved, resolve } from '../network/names.ts';
import { endLife } from './life.ts';
import type { Effect, EffectKind, EffectOutbox } from './outbox.ts';
import type { Process } from './process.ts';
import { drawBelow, drawUint32 } from '../randomness/random.ts';
import { cancelTimer, setTimer } from './timers.ts';
import type { AnyWorld } from './anyWorld.ts';
import { unboxed } from '../data/unboxed.ts';

export function applyEffects(world: AnyWorld, process: Process, { start, end }: EffectOutbox): void {
  let appends = 0;
  for (let effect = start; effect !== end; effect = effect.next) {
    const { kind, payload } = effect;
    switch (kind) {
      case 'send':
        send(world, process, unboxed(effect.first), payload);
        break;
      case 'observe':
        world.addSeenRowOf(process, effect.name, world.currentRow, payload);
        if (world.trace !== null) keepRemarks(world, process, payload);
        break;
      case 'post':
        post(world, process, effect.name, unboxed(effect.second), payload);
        break;
      case 'setTimer':
        setTimer(world, process, effect.name, unboxed(effect.second), unboxed(effect.first));
        break;
      case 'append':
        append(world, process, effect, appends++ === 0 ? undefined : 'joined');
        break;
      case 'exit':
        return exit(world, process, effect, end);
      default:
        applyOtherEffect(world, process, kind, effect);
    }
  }
}

function keepRemarks(world: AnyWorld, { id, lastRow }: Process, observation: unknown): void {
  const holds = world.setting.actor.remarksOn?.(observation, id, world.states());
  if (holds !== undefined && holds.length > 0) world.trace?.holds.set(lastRow, holds);
}

/** The records that a handler appends for one input pass through a buffer, and reach the disk in one write. */
function append(
  world: AnyWorld,
  process: Process,
  { name, second, payload }: Effect,
  manner?: 'joined',
): void {
  const ticket = unboxed(second);
  if (name !== '') createLogFile(world, process, ticket, name);
  if (payload === null) changeNothing(world, process, 'append', ticket, manner);
  else changeDisk(world, process, 'append', ticket, '', 0, payload, manner);
}

/** The later effects do not happen. The dials among them have taken a place in the table each. */
function exit(
  world: AnyWorld,
  process: Process,
  { first: code, name: reason, next }: Effect,
  end: Effect,
): void {
  world.addSeenRowOf(process, 'exit', world.currentRow, reason === '' ? { code } : { code, reason });
  endLife(world, process, 'reset');
  for (let effect = next; effect !== end; effect = effect.next)
    if (effect.kind === 'open') world.network.giveBackConnectionId(effect.first);
}

type OtherEffect = Exclude<EffectKind, 'send' | 'observe' | 'post' | 'setTimer' | 'append' | 'exit'>;

function applyOtherEffect(world: AnyWorld, process: Process, kind: OtherEffect, effect: Effect): void {
  const { name, payload } = effect;
  const first = unboxed(effect.first);
  const second = unboxed(effect.second);
  switch (kind) {
    case 'cancelTimer':
      return cancelTimer(world, process, name, second);
    case 'datagram':
      return sendDatagram(world, process, first, payload);
    case 'open':
      return open(world, process, first, payload as ProcessId, name, second);
    case 'close':
      return close(world, process, first);
    case 'keepAlive':
      return keepAlive(world, process, first);
    case 'resolve':
      return resolve(world, process, first);
    case 'listen':
      if (!process.listening.includes(name)) process.listening = [...process.listening, name];
      return;
    case 'unlisten':
      process.listening = process.listening.filter((port) => port !== name);
      return;
    case 'truncate':
      return changeDisk(
        world,
        process,
        'truncate',
        second,
        '',
        first,
        undefined,
        name === '' ? undefined : 'certain',
      );
    case 'write':
      if (first === 1 && isFailing(world, process))
        return completeLater(world, process, 'write', second, true);
      return changeDisk(
        world,
        process,
        'write',
        second,
        name,
        0,
        payload,
        first === 2 ? 'byRename' : undefined,
      );
    case 'save':
      return changeDisk(world, process, 'save', second, name, 0, payload, first === 1 ? 'beside' : undefined);
    case 'saveUnsynced':
      return changeDisk(world, process, 'save', second, name, 0, payload, 'neverSynced');
    case 'remove':
      return changeDisk(world, process, 'remove', second, name, 0, undefined);
    case 'sync':
      if (first === 1 && process.lastDiskWorkFails)
        return completeAfter(world, process, 'sync', second, true, 0);
      return changeNothing(world, process, 'sync', second);
    case 'block':
      return block(world, process, name, second);
    case 'resume':
      return resume(world, process, name, second);
    case 'clear':
      return clear(world, process, name, second);
    case 'draw':
      return draw(world, process, first);
    case 'cause':
      return cause(world, process, payload, first);
    default:
      return assertNever(kind);
  }
}

function cause(world: AnyWorld, process: Process, fault: unknown, delayUs: number): void {
  world.queue.push({
    atUs: world.nowUs + delayUs,
    order: orderOf(world, fault as Fault),
    kind: EVENT.caused,
    process: process.id,
    peer: 0,
    life: 0,
    key: 0,
    name: '',
    payload: fault,
    cause: world.currentRow,
  });
}

function draw(world: AnyWorld, process: Process, count: number): void {
  const stream = world.streams.own('process', process.id, world.token);
  const drawn = process.drawn.slice();
  for (let left = count; left >= 1; left--)
    drawn.push(decide(world, `random ${process.id}`, drawUint32(stream)));
  process.drawn = drawn;
}

/** What counts where chance says `drawn`. */
const decide = ({ decisions, nowUs }: AnyWorld, subject: string, drawn: number, isCertain = false): number =>
  decisions?.decide(subject, drawn, isCertain, nowUs) ?? drawn;

// Connections and datagrams.

function send(world: AnyWorld, process: Process, id: ConnectionId, message: unknown): void {
  const connection = world.network.ownConnection(id, world.token);
  if (connection === undefined) return; // Closed at both ends, and forgotten.
  const isInitiator = process.id === connection.initiator;
  assert(isInitiator || process.id === connection.acceptor, 'a process uses its own connections only');
  // Writing to a closed socket fails; its owner has read, or will read, `closed`.
  if (!(isInitiator ? connection.isInitiatorOpen : connection.isAcceptorOpen)) return;
  const to = isInitiator ? connection.acceptor : connection.initiator;
  const row = world.addRow(process, 'send', to, world.currentRow, message);
  world.trace?.connections?.set(row, id);
  sendSegment(world, connection, process.id, EVENT.message, '', message, row);
}

function sendDatagram(world: AnyWorld, process: Process, to: ProcessId, message: unknown): void {
  assert(world.processes[to] !== undefined, 'a datagram is sent to a process that exists, running or not');
  const { profile } = world.network;
  const link = world.network.ownSeededLink(process.id, to, world.token);
  const row = world.addRow(process, 'send', to, world.currentRow, message);
  const subject = subjectOfSegment(process.id, to, EVENT.datagram, '', message);
  const happens = (what: string, ppm: number): boolean =>
    ppm > 0 && decide(world, `${subject} ${what}`, Number(drawBelow(link, 1_000_000) < ppm)) === 1;
  const isLost = happens('lost', Math.max(profile.lossPpm, link.lossPpm));
  const isDoubled = happens('doubled', profile.duplicationPpm);
  if (isDoubled) world.addRow(process, 'duplicate', to, row, message);
  for (let copy = 0; copy < (isDoubled ? 2 : 1); copy++) {
    const isLate = happens('late', profile.reorderPpm);
    const drawnUs = drawLatency(link.latency, link) + (isLate ? drawLatency(link.latency, link) : 0);
    const delayUs = decide(world, subject, drawnUs, isConstant(link.latency));
    if (isLost && copy === 0) world.addRow(process, 'drop', to, row, { message, reason: 'lost' });
    else
      world.queue.push({
        atUs: world.nowUs + delayUs,
        order: world.takeOrder(),
        kind: EVENT.datagram,
        process: to,
        peer: process.id,
        life: 0,
        key: 0,
        name: '',
        payload: message,
        cause: row,
      });
  }
}

function open(
  world: AnyWorld,
  process: Process,
  id: ConnectionId,
  to: ProcessId,
  port: string,
  timeoutUs: number,
): void {
  assert(timeoutUs > 0 && Number.isSafeInteger(timeoutUs), 'a connect time-out is an integer above 0');
  assert(to !== process.id, 'a process does not dial itself: that is what channels are for');
  assert(world.processes[to] !== undefined, 'a process dials one that exists, running or not');
  const connection = newConnection(id, port, process.id, to, world.token);
  connection.isBlocked = world.network
    .blockedPorts(process.id, to)
    .some((one) => one.port === port && !one.refuses);
  world.network.addConnection(connection);
  const row = world.addRow(process, 'open', to, world.currentRow, { connection: id, port });
  // At an address that the other process has left, nothing answers.
  if (isAddressKnown(world, process, to))
    sendSegment(world, connection, process.id, EVENT.accepted, port, null, row);
  // Without any address the dial fails at once.
  const atUs = world.nowUs + (isUnresolved(process, to) ? 1 : timeoutUs);
  world.queue.push({
    atUs,
    order: world.takeOrder(),
    kind: EVENT.connectTimeout,
    process: process.id,
    peer: to,
    life: process.incarnation,
    key: id,
    name: '',
    payload: null,
    cause: row,
  });
}

function close(world: AnyWorld, process: Process, id: ConnectionId): void {
  // A dial that has failed has no end to close; the answer may still wait for a process that was paused, and nothing should read it now.
  if (process.backlog.length > 0 || process.hangs !== null) {
    const stays = ({ kind, key }: PendingEvent): boolean => kind !== EVENT.refused || key !== id;
    process.backlog = process.backlog.filter(stays);
    process.hangs &&= process.hangs.map((hang) => ({ ...hang, waiting: hang.waiting.filter(stays) }));
  }
  const connection = world.network.ownConnection(id, world.token);
  if (connection === undefined) return;
  const isInitiator = process.id === connection.initiator;
  assert(isInitiator || process.id === connection.acceptor, 'a process uses its own connections only');
  if (!closeEnd(world, id, process.id)) return;
  const peer = isInitiator ? connection.acceptor : connection.initiator;
  const row = world.addRow(process, 'close', peer, world.currentRow, { connection: id });
  sendSegment(world, connection, process.id, EVENT.closed, 'closed', null, row);
}
