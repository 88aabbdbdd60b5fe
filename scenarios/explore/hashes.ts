/** The hash of a state, in parts: a successor computes only those of what has changed. */
import type { ZabProcess, ZabVocabulary } from '../../model/index.ts';
import type { Branch } from '../../sim/choices/branch.ts';
import { channelPlace } from '../../sim/choices/choices.ts';
import { EVENT, type PendingEvent } from '../../sim/kernel/event.ts';
import type { Process } from '../../sim/kernel/process.ts';
import type { Connection } from '../../sim/network/connectionState.ts';
import { hash, type Hashed, hashText, type NameOf, NOTHING, Words } from './stateHash.ts';

export type ZabBranch = Branch<ZabProcess, ZabVocabulary>;

interface ProcessPart {
  readonly of: Process;
  readonly state: Hashed;
  readonly disk: Hashed;
  readonly words: Words;
}

interface EventPart {
  readonly of: PendingEvent;
  /** What it is, and in which channel. */
  readonly words: Words;
}

export class Hashes {
  /** The hash of the whole state: two signed words. */
  readonly a: number;
  readonly b: number;
  private readonly processes: (ProcessPart | undefined)[] = [];
  private readonly monitors: Hashed[] = [];
  private readonly pending: EventPart[] = [];
  private readonly open: readonly Connection[];
  private readonly nameOf: NameOf;
  private readonly nowUs: number;

  /**
   * @param budget - What may still happen, as one number.
   * @param parent - Of a state that this one was forked from.
   */
  constructor({ kernel: world, monitors, queue }: ZabBranch, budget: number, parent?: Hashes) {
    const open = world.network.openConnections();
    // Another connection may change what the others are called.
    const hasSameNames =
      parent?.open.length === open.length && parent.open.every(({ id }, index) => id === open[index]?.id);
    const nameOf = hasSameNames ? parent.nameOf : namesAmong(open);
    this.nameOf = nameOf;
    this.open = open;
    this.nowUs = world.nowUs;
    const total = new Words();
    total.word(budget);
    this.addProcesses(total, world.processes, nameOf, parent);
    for (let index = 0; index < monitors.partCount; index++) {
      const part = hash(monitors.knownAt(index), nameOf, parent?.monitors[index] ?? NOTHING);
      this.monitors.push(part);
      total.fold(part);
    }
    for (const connection of open) addConnection(total, connection, nameOf);
    for (const link of world.network.knownLinks()) if (link.isCut) total.word(link.from * 64 + link.to);
    this.addPending(total, queue.events, nameOf, hasSameNames ? parent.pending : []);
    this.a = total.a;
    this.b = total.b;
  }

  private addProcesses(
    total: Words,
    processes: readonly (Process | undefined)[],
    nameOf: NameOf,
    before: Hashes | undefined,
  ): void {
    const isAsBefore = before?.nowUs === this.nowUs && before.nameOf === nameOf;
    for (let id = 0; id < processes.length; id++) {
      const process = processes[id];
      let part = before?.processes[id];
      if (process !== undefined && (part?.of !== process || !isAsBefore))
        part = partOfProcess(process, this.nowUs, nameOf, part);
      this.processes.push(part);
      if (part !== undefined) total.add(part.words);
    }
  }

  /** Each with its place in its channel: the order of channels does not count. */
  private addPending(
    total: Words,
    events: readonly PendingEvent[],
    nameOf: NameOf,
    before: readonly EventPart[],
  ): void {
    const waiting = events.filter(({ kind }) => kind !== EVENT.timer && kind !== EVENT.connectTimeout);
    let place = 0;
    for (let index = 0; index < waiting.length; index++) {
      const event = waiting[index] as PendingEvent;
      // Events keep their order, and new ones come last.
      while (place < before.length && (before[place] as EventPart).of !== event) place++;
      const part = place < before.length ? (before[place] as EventPart) : partOfEvent(event, nameOf);
      this.pending.push(part);
      const words = new Words();
      words.word(channelPlace(waiting, index));
      words.fold(part.words);
      total.add(words);
    }
  }
}

const namesAmong =
  (open: readonly Connection[]): NameOf =>
  (id) =>
    nameOfConnection(id, open);

/** An event that can come next. */
export interface NextEvent {
  /** In the queue of this branch. */
  readonly place: number;
  readonly process: number;
  /** One word for the channel that it waits in: the same in every branch. */
  readonly channel: number;
}

/** @returns The events that can come next, in an order that depends on the state alone. */
export function nextEvents(branch: ZabBranch): readonly NextEvent[] {
  const places = branch.enabled();
  if (places.length === 0) return [];
  const open = branch.kernel.network.openConnections();
  const next = places.map((place) => ({
    place,
    process: (branch.queue.events[place] as PendingEvent).process,
    channel: channelOf(branch.queue.events[place] as PendingEvent, open),
  }));
  return next.sort((a, b) => a.process - b.process || a.channel - b.channel);
}

function channelOf({ process, kind, key, name }: PendingEvent, open: readonly Connection[]): number {
  const words = new Words();
  const isItem = kind === EVENT.post || kind === EVENT.drainChannel;
  words.word((process << 2) | (kind === EVENT.disk ? 1 : isItem ? 2 : 0));
  if (isItem) words.fold(hashText(name));
  if (kind !== EVENT.disk) words.word(nameOfConnection(key, open));
  return words.a;
}

/** By its ends and its port; of two that have these in common, the older one is first. */
function nameOfConnection(id: number, open: readonly Connection[]): number {
  if (id < 65_536) return id; // No connection: a process, or nothing.
  let known: Connection | undefined;
  for (const connection of open) if (connection.id === id) known = connection;
  if (known === undefined) return -2;
  const { initiator, acceptor, port } = known;
  let rank = 0;
  for (const other of open) {
    if (other === known) break;
    if (other.initiator === initiator && other.acceptor === acceptor && other.port === port) rank++;
  }
  return 65_536 + ((initiator * 64 + acceptor) * 128 + port.charCodeAt(0)) * 16 + rank;
}

function addConnection(total: Words, connection: Connection, nameOf: NameOf): void {
  const words = new Words();
  words.word(nameOf(connection.id));
  words.word(
    Number(connection.isEstablished) |
      (Number(connection.isInitiatorOpen) << 1) |
      (Number(connection.isAcceptorOpen) << 2) |
      (connection.silent << 3),
  );
  foldHeld(words, connection.heldForAcceptor, nameOf);
  foldHeld(words, connection.heldForInitiator, nameOf);
  total.add(words);
}

function foldHeld(words: Words, held: Connection['heldForAcceptor'], nameOf: NameOf): void {
  words.word(held.length);
  for (let index = 0; index < held.length; index++) foldEvent(words, held.at(index) as PendingEvent, nameOf);
}

function foldEvent(words: Words, { kind, name, payload }: PendingEvent, nameOf: NameOf): void {
  words.word(kind);
  words.fold(hashText(name));
  words.fold(hash(payload, nameOf, NOTHING));
}

function partOfEvent(event: PendingEvent, nameOf: NameOf): EventPart {
  const words = new Words();
  words.word(event.process);
  words.word(event.kind === EVENT.disk ? 0 : nameOf(event.key));
  foldEvent(words, event, nameOf);
  return { of: event, words };
}

function partOfProcess(
  process: Process,
  nowUs: number,
  nameOf: NameOf,
  before: ProcessPart | undefined,
): ProcessPart {
  const state = hash(process.state, nameOf, before?.state ?? NOTHING);
  const disk =
    before?.of.disk === process.disk
      ? before.disk
      : hash(countedOfDisk(process), nameOf, before?.disk ?? NOTHING);
  const words = new Words();
  words.word((process.id << 1) | Number(process.isHostUp));
  words.fold(state);
  words.fold(disk);
  words.word(process.listening.length);
  for (const { channel, key, isHeld } of process.channels)
    if (isHeld) words.add(wordsOf(channel, nameOf(key), -1));
  // How long each has left: the time itself is no part of the state.
  for (const { isCancelled, timer, key, dueUs } of process.timers)
    if (!isCancelled) words.add(wordsOf(timer, nameOf(key), dueUs - nowUs));
  return { of: process, state, disk, words };
}

function wordsOf(name: string, key: number, leftUs: number): Words {
  const words = new Words();
  words.fold(hashText(name));
  words.word(key);
  words.word(leftUs);
  return words;
}

const countedOfDisk = ({ disk: { contents, durable, unsynced } }: Process): readonly unknown[] => [
  contents.log,
  contents.cells,
  contents.files,
  durable.log.length,
  unsynced,
];
