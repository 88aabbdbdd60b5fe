/** Parameters that the sentences of several phases share, and texts that are the same in both languages. */
import {
  type DecidingRung,
  type Vote,
  type ZabMessage,
  type ZabObservation,
  zxidAsPair,
} from '../../../model/index.ts';
import type { Target } from '../../../sim/index.ts';
import { duration, list } from '../format.ts';
import type { Language } from '../language.ts';

export type Observation<Kind extends ZabObservation['kind']> = Extract<
  ZabObservation,
  { readonly kind: Kind }
>;

/** An observation and the server that made it. */
export type Seen<Kind extends ZabObservation['kind']> = Observation<Kind> & { readonly server: number };

/** The clauses that say more than their trace entry, by its kind. `scenarios/run/narration` must have a predicate for each. */
export interface RemarksOf {
  roundAdopted: 'keepsCandidate';
  ackEpochSent: 'stored';
  ackEpochReceived: 'notNewer';
  epochEstablished: 'promised';
  truncated: 'leaderLacks' | RemarksOfThePast;
  leaderEstablished: 'haveHistory';
  learnerReady: 'upToDate';
  logSynced: 'onDisk';
  ackSent: 'onDisk' | 'notSynced';
  committed: 'onDisk' | 'notSynced' | 'onNoOtherDisk';
  configurationSeen: 'needsBoth';
  configurationWritten: 'onlyInMemory';
  sessionExpired: 'leads';
}

/** Only earlier entries can decide these. */
export type RemarksOfThePast = 'neverCommitted' | 'neverSeen';

export interface Remarked<Kind extends keyof RemarksOf> {
  readonly holds?: readonly RemarksOf[Kind][];
}

/** @returns The clause if its predicate has held; else what the entry says by itself. */
export const remark = <Name>(
  { holds }: { readonly holds?: readonly Name[] },
  name: NoInfer<Name>,
  clause: string,
  otherwise = '',
): string => (holds?.includes(name) === true ? clause : otherwise);

/** A server, by id or by the word that the story used, or a client. */
export type Party = Target | { readonly client: number | string };

/** What a quorum takes: voters, or groups of them. */
export interface Measure {
  readonly needed: number;
  /** All voters, or all groups that have any weight. */
  readonly total: number;
  readonly unit: 'voters' | 'groups';
}

/** How far some servers get in one configuration. */
export interface Share extends Measure {
  readonly count: number;
}

/** Servers that were counted, and what a quorum takes. */
export interface Counted extends Measure {
  readonly voters: readonly number[];
  /** Without the servers that have no vote; absent: all have one. */
  readonly count?: number;
  /** During a change of members: in the old configuration and in the new one. */
  readonly joint?: readonly [Share, Share];
}

/** A quorum of votes as it was seen. */
export interface Tally extends Counted {
  /** The candidate of these votes. */
  readonly leader: number;
}

/** In a single group, weight alone decides. */
export const isByWeight = ({ total, unit }: Measure): boolean => unit === 'groups' && total === 1;

/** A variant may accept fewer servers than a quorum has. */
export const isTooFew = ({ voters, count = voters.length, needed }: Counted): boolean => count < needed;

export const isSameLeader = (server: number, vote: Pick<Vote, 'leader'>): boolean => vote.leader === server;

/** A server sends its vote to itself, too, and compares it like any other. */
export const isOwnVote = ({ server, from, mine, theirs }: Seen<'voteCompared'>): boolean =>
  from === server && mine?.leader === theirs.leader && mine.zxid === theirs.zxid;

/** Only a variant refuses a vote that wins the comparison. */
export function isBetterButRefused({ mine, theirs, decidedBy, accepted }: Seen<'voteCompared'>): boolean {
  if (accepted || decidedBy === 'round' || decidedBy === 'weight0' || decidedBy === 'none') return false;
  const field = decidedBy === 'sid' ? 'leader' : decidedBy;
  return mine !== null && theirs[field] > mine[field];
}

export const others = (servers: readonly number[], server: number): readonly number[] =>
  servers.filter((other) => other !== server);

export const ascending = (servers: readonly number[]): readonly number[] =>
  [...servers].sort((a, b) => a - b);

/** This many servers with neighbouring ids are written as a range. */
const RANGE_MIN = 4;

/** @returns The first and the last of servers with neighbouring ids; null if they are few, or not neighbours. */
export function rangeOf(servers: readonly number[]): readonly [number, number] | null {
  const [first = 0, ...rest] = ascending(servers);
  const last = rest.at(-1) ?? first;
  return servers.length >= RANGE_MIN && last - first + 1 === servers.length ? [first, last] : null;
}

export const ms = (milliseconds: number): string => duration(milliseconds * 1_000);

let notation = zxidAsPair;
export const zxid = (value: number): string => notation(value);

/** The sentences that `write` makes have their zxids in another notation. */
export function withZxidsAs<Text>(other: typeof notation, write: () => Text): Text {
  const before = notation;
  notation = other;
  try {
    return write();
  } finally {
    notation = before;
  }
}

/** A caption asks for a sentence without its last aside. */
export type Brief = { isBrief?: boolean };
export const aside = ({ isBrief }: Brief, text: string): string => (isBrief === true ? '' : text);

const TEXT_MAX = 32;
const PLAIN = /^[\p{L}\p{N}_./:+-]+$/u;

/** A value that a client wrote: shortened, and quoted if it could be read as part of the sentence. */
export function valueText(value: string): string {
  const characters = Array.from(value.slice(0, 2 * TEXT_MAX));
  const clipped = characters.length > TEXT_MAX ? `${characters.slice(0, TEXT_MAX - 1).join('')}…` : value;
  return PLAIN.test(value) ? clipped : JSON.stringify(clipped);
}

export type Operation = Observation<'clientAsks'>['operation'];

/** Answers about data name the last zxid of the server; answers about sessions do not. */
export const isAboutData = ({ type }: Operation): boolean =>
  type === 'set' || type === 'get' || type === 'sync';

export type Txn = Observation<'committed'>['record']['txn'];

/** A message on the network, without the database that a SNAP carries. */
export type Message = ZabMessage extends infer Each
  ? Each extends { readonly type: 'snap' }
    ? Omit<Each, 'tree'>
    : Each
  : never;

/** A packet between a leader and its learners. */
export type Packet = Exclude<
  Message,
  | { readonly type: 'handshake' | 'notification' }
  | { readonly type: 'openSession' | 'sessionOpened' | 'ask' | 'answer' | 'watchEvent' }
  | { readonly type: `${'connect' | 'client'}${string}` }
>;

/** As a REQUEST carries it. */
export const operationText = (operation: Operation): string =>
  operation.type === 'set'
    ? `set ${operation.path} = ${valueText(operation.value)}`
    : operation.type === 'get'
      ? `get ${operation.path}`
      : operation.type === 'service'
        ? operation.request.type
        : operation.type;

/** More properties than these are counted, not named. */
export const NAMES_MAX = 5;

const ZXIDS_MAX = 3;

/** `1.4`; `1.4 and 1.5`; `1.4 to 1.9`. */
export function zxidsText(zxids: readonly number[], language: Language, to = 'to'): string {
  if (zxids.length <= ZXIDS_MAX) return list(zxids.map(zxid), language);
  const [first = 0] = zxids;
  const last = zxids.at(-1) ?? first;
  return `${zxid(first)} ${to} ${zxid(last)}`;
}

/** If so, the count is not why a leader gives up. */
export const hasCountedEnough = ({ joint, count, voters, needed }: Counted): boolean =>
  joint === undefined && (count ?? voters.length) >= needed;

/** If one part of a multi fails, none takes effect. */
export const effectiveParts = <Part extends { readonly type: string }>(
  parts: readonly Part[],
): readonly Part[] =>
  parts.some(({ type }) => type === 'error')
    ? parts.filter(({ type }) => type === 'error').slice(0, 1)
    : parts;

/** It reads the values, since a changed rule may prefer the smaller one. */
export function isLargerBy(decidedBy: DecidingRung | 'round', theirs: Vote, mine: Vote | null): boolean {
  const field = decidedBy === 'peerEpoch' || decidedBy === 'zxid' ? decidedBy : 'leader';
  return mine === null || theirs[field] > mine[field];
}
