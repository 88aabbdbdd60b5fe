/** What the network knows of one direction between two processes. */
import type { ProcessId } from '../actor.ts';
import type { Latency } from './latency.ts';
import type { Stream } from '../randomness/random.ts';

/** A message that is to be held when it is sent. */
export interface Hold {
  readonly name: string;
  /** Of its fault. Two faults can hold messages under one name. */
  readonly untilUs: number;
  /** Fields it has; undefined: whatever it is. */
  readonly where: Readonly<Record<string, unknown>> | undefined;
  /** How many that fit are still to be sent, itself counted. */
  readonly left: number;
}

/** A port of the receiver that a firewall keeps the sender from: it drops the packets, or refuses them. */
export interface BlockedPort {
  readonly port: string;
  readonly refuses: boolean;
}

export const NO_PORTS: readonly BlockedPort[] = [];
export const NO_HOLDS: readonly Hold[] = [];

/** One direction between two processes, with its own stream of randomness (seeded at the first draw). */
export interface Link extends Stream {
  readonly from: ProcessId;
  readonly to: ProcessId;
  latency: Latency;
  isCut: boolean;
  /** Parts per million of the packets that are lost. */
  lossPpm: number;
  isSeeded: boolean;
  /** Which of the messages that are still to be sent will be held. Replaced, never edited. */
  holds: readonly Hold[];
  /** Replaced, never edited. */
  blockedPorts: readonly BlockedPort[];
}

type EndedSeparately = 'latency' | 'isCut' | 'holds' | 'blockedPorts';

/** What `settle` gives the other fields that faults set. */
export const UNDISTURBED: Omit<Link, keyof Stream | 'from' | 'to' | 'isSeeded' | EndedSeparately> = {
  lossPpm: 0,
};

export const copyLink = (link: Link, owner: object): Link => ({
  owner,
  c: link.c,
  s0: link.s0,
  s1: link.s1,
  s2: link.s2,
  from: link.from,
  to: link.to,
  latency: link.latency,
  isCut: link.isCut,
  lossPpm: link.lossPpm,
  isSeeded: link.isSeeded,
  holds: link.holds,
  blockedPorts: link.blockedPorts,
});

export const newLink = (from: ProcessId, to: ProcessId, latency: Latency, owner: object): Link => ({
  owner,
  c: 0,
  s0: 0,
  s1: 0,
  s2: 0,
  from,
  to,
  latency,
  isCut: false,
  lossPpm: 0,
  isSeeded: false,
  holds: NO_HOLDS,
  blockedPorts: NO_PORTS,
});
