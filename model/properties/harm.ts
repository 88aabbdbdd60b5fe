/** What a violation damages: the kinds of harm, the facts that a sentence about it may use, and sentences that several properties share. */
import type { ProcessId } from '../../sim/index.ts';

export const harms = ['lost', 'disagree', 'election', 'stuck', 'clients'] as const;
export type DamageKind = (typeof harms)[number];

export interface Facts {
  /** One of the values that the check reports, as text. */
  readonly value: (key: string) => string;
  /** The server at fault, the one that it is compared with, and the leader. */
  readonly server: ProcessId;
  readonly other: ProcessId;
  readonly leader: ProcessId;
  /** The transaction: `1.4 (x=1)`. */
  readonly entry: string;
  readonly lagging: readonly ProcessId[];
  /** In the language of the sentence. */
  readonly list: (servers: readonly ProcessId[]) => string;
}

export type DamageSentence = string | ((facts: Facts) => string);

export const lacksCommitted = (p: Facts): string =>
  `Server ${p.leader} leads without ${p.entry}, which was committed`;
export const appliesOther = (p: Facts): string =>
  `Servers ${p.server} and ${p.other} have applied different transactions${p.entry === '' ? '' : `: only one has ${p.entry} at this place`}`;
export const outOfOrder = (p: Facts): string => `Server ${p.server} applies ${p.entry} out of order`;
export const twoPayloads = (p: Facts): string => `Two different transactions have the zxid ${p.entry}`;
