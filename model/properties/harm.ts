/** What a violation damages: the kinds of harm, and the form of a sentence about it. */

export const harms = ['lost', 'disagree', 'election', 'stuck', 'clients'] as const;
export type DamageKind = (typeof harms)[number];

/** What chooses among several sentences: the values of the finding, and nothing else. */
export interface Facts {
  readonly values: Readonly<Record<string, unknown>>;
  readonly has: (key: string) => boolean;
  /** Which part of the check has failed: the value `what`, or else `why`. */
  readonly why: string;
}

/**
 * `{epoch}` stands for that value of the finding, `{found:zxid}` for one that is a zxid, and `{entry}` for the transaction of the value
 * `zxid`, such as `1.4 (x=1)`. A sentence is not printed if the finding lacks one of its values.
 */
export type DamageSentence = string | ((facts: Facts) => string);

export const place = (p: Facts, key: string): string =>
  p.has(key) ? `directly after {${key}:zxid}` : 'as the first transaction';
export const twoPayloads = 'Server {server} has a second, different transaction with the zxid {zxid}';
