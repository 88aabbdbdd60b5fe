/** What waits in the queue: immutable, so that worlds can share it. */
import type { ProcessId } from '../actor.ts';

/** The kinds of pending events, as integers for the digest and the dispatch. The numbers are part of every digest. */
export const EVENT = {
  boot: 0,
  message: 1,
  datagram: 2,
  accepted: 3,
  connected: 4,
  refused: 5,
  closed: 6,
  timer: 7,
  disk: 8,
  post: 9,
  /** From outside: a fault of the story. */
  fault: 10,
  /** A message that reached no process. */
  drop: 11,
  /** From outside, too: what a fault asks of a process. */
  command: 12,
  /** A flapping link goes down, or up again. */
  flap: 13,
  // The kernel's own bookkeeping: never an event of the run.
  connectTimeout: 14,
  giveUp: 15,
  drainPipe: 16,
  drainChannel: 17,
  drainProcess: 18,
  probe: 19,
  /** An event of the run again: a host sends what the network had dropped. */
  retransmit: 20,
  /** A fault that a process has asked for. */
  caused: 21,
} as const;

export type EventKind = (typeof EVENT)[keyof typeof EVENT];

/**
 * One event that waits in the queue. Always write all fields, in this order, in one literal: then all events have the same shape in V8, and
 * the queue and the dispatch stay fast.
 */
export interface PendingEvent {
  /** Virtual microseconds. */
  readonly atUs: number;
  /** Orders events with the same `atUs`; unique in a run. */
  readonly order: number;
  readonly kind: EventKind;
  /** The receiver. */
  readonly process: ProcessId;
  /** The sender, or 0. */
  readonly peer: ProcessId;
  /** The life of `process` that it belongs to. 0 for network traffic, which reaches whichever life runs when it arrives. */
  readonly life: number;
  /** Connection, ticket, or key of a timer or channel. */
  readonly key: number;
  /** Port, timer, channel, disk operation or reason. */
  readonly name: string;
  readonly payload: unknown;
  /** Index of the trace row that caused it, or −1. */
  readonly cause: number;
}

export const precedes = (one: PendingEvent, other: PendingEvent): boolean =>
  one.atUs < other.atUs || (one.atUs === other.atUs && one.order < other.order);
