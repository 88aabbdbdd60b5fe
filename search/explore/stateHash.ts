/**
 * 64 bits over what a state is, and not of how it was reached: no times, no rows, and connections by their two ends.
 *
 * Tuned: this runs for each transition. What has not changed since the parent keeps its hash, at every depth: what a branch holds is
 * replaced, never edited, once it has been forked.
 */
import type { LogRecord } from '../../model/server/database/record.ts';
import type { Tree } from '../../model/server/database/tree.ts';
import { Backlog, SharedLog, SharedMap } from '../../sim/index.ts';

/** Names a connection, whatever number it has in this branch. */
export type NameOf = (connection: number) => number;

/** What a field is to the hash: part of the state, the number of a connection, a number of which only counts whether there is one, or left out. */
type Rule = 'value' | 'connection' | 'presence' | 'none';

interface Key {
  readonly name: string;
  readonly a: number;
  readonly b: number;
  readonly rule: Rule;
}

const CONNECTIONS: readonly string[] = ['connection', 'dialing'];
/** Numbers of disk operations. */
const TICKETS: readonly string[] = ['ticket', 'snapshotting'];
/** Settings, which no search changes; clocks; random words; ticks. */
const LEFT_OUT: readonly string[] = [
  'owner',
  'config',
  'release',
  'randomWord',
  'tick',
  'tickSkip',
  'tickOfNextAckDeadline',
  'timeMs',
  // When a leader heard from its learners (`model/server/roles/contacts.ts`).
  'contacts',
  'place',
  'row',
  'rows',
  // The number of an event (`model/properties/quietTail.ts`): paths of different lengths would never meet again.
  'disturbedIn',
  // What properties know of the observation under way alone.
  'delivered',
  'lost',
  'committedBefore',
  'latest',
];

function keyOf(name: string): Key {
  const { a, b } = hashText(name);
  return { name, a, b, rule: ruleOf(name) };
}

function ruleOf(name: string): Rule {
  if (LEFT_OUT.includes(name) || name.endsWith('Us') || name.endsWith('Row')) return 'none';
  if (CONNECTIONS.includes(name)) return 'connection';
  return TICKETS.includes(name) ? 'presence' : 'value';
}

const mixA = (lane: number, word: number): number => {
  const product = Math.imul(lane ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
};

const mixB = (lane: number, word: number): number => {
  const product = Math.imul(lane ^ word, 0x85ebca77);
  return product ^ (product >>> 13);
};

/** A value with its hash, and with the hashes of its parts. */
export interface Hashed {
  readonly of: unknown;
  readonly a: number;
  readonly b: number;
  /** Of the elements of a list, or of the fields of a record. */
  readonly parts: readonly Hashed[];
  /** Of a record, in the order of `parts`. */
  readonly keys: readonly Key[];
  /** What has named the connections in it; null: it has none. */
  readonly nameOf: NameOf | null;
}

const NONE: readonly never[] = [];

const hashed = (
  of: unknown,
  a: number,
  b: number,
  parts: readonly Hashed[] = NONE,
  keys: readonly Key[] = NONE,
  nameOf: NameOf | null = null,
): Hashed => ({ of, a, b, parts, keys, nameOf });

/** With `===`, V8 calls a function for each comparison here, because the values are of all types. */
export const isCurrent = (known: Hashed, value: unknown, nameOf: NameOf): boolean =>
  Object.is(known.of, value) && (known.nameOf === null || known.nameOf === nameOf);

/** The hash of null, which is also used when there is no earlier hash. */
export const NOTHING = hashed(null, 0x428a2f98, 0x71374491);
const TRUE = hashed(true, 0x1f83d9ab, 0x510e527f);
const FALSE = hashed(false, 0x5be0cd19, 0x1b05688c);

const texts = new Map<string, Hashed>();

export function hashText(text: string): Hashed {
  const known = texts.get(text);
  if (known !== undefined) return known;
  let a = text.length ^ 0x2545f491;
  let b = text.length ^ 0x1b873593;
  for (let index = 0; index < text.length; index++) {
    a = mixA(a, text.charCodeAt(index));
    b = mixB(b, text.charCodeAt(index));
  }
  const made = hashed(text, a, b);
  if (texts.size < 10_000) texts.set(text, made);
  return made;
}

/** @param counted - What counts of the number. */
function hashNumber(of: number, counted = of, nameOf: NameOf | null = null): Hashed {
  const high = Math.floor(counted / 4_294_967_296) | 0;
  return hashed(
    of,
    mixA(mixA(0x51ed270b, counted | 0), high),
    mixB(mixB(0x2f9be6cc, counted | 0), high),
    NONE,
    NONE,
    nameOf,
  );
}

function hashList(of: object, list: readonly unknown[], nameOf: NameOf, before: Hashed): Hashed {
  const known = before.keys === NONE ? before.parts : NONE;
  const parts = known.slice(0, list.length); // An empty list would get room for seventeen.
  let named: NameOf | null = null;
  let a = list.length ^ 0x0c4f5a3b;
  let b = list.length ^ 0x3d20adea;
  for (let index = 0; index < list.length; index++) {
    const part = hash(list[index], nameOf, index < known.length ? (known[index] as Hashed) : NOTHING);
    parts[index] = part;
    named ??= part.nameOf;
    a = mixA(a, part.a);
    b = mixB(b, part.b);
  }
  return hashed(of, a, b, parts, NONE, named);
}

type Fields = Readonly<Record<string, unknown>>;

/** The sum of its fields, so that their order does not count, and a change of one costs what that one costs. */
function hashRecord(record: Fields, nameOf: NameOf, before: Hashed): Hashed {
  const known = before.keys;
  if (known === NONE) return hashRecord(record, nameOf, withoutValues(record));
  const parts = before.parts.slice();
  let { a, b } = before;
  let named: NameOf | null = null;
  let index = 0;
  for (const name in record) {
    const key = index < known.length ? (known[index] as Key) : null;
    if (key === null || key.name !== name) return hashRecord(record, nameOf, withoutValues(record));
    let part = parts[index] as Hashed;
    if (key.rule !== 'none' && !isCurrent(part, record[name], nameOf)) {
      const old = part;
      part = hashField(record[name], key.rule, nameOf, old);
      parts[index] = part;
      a = (a + mixA(key.a, part.a) - mixA(key.a, old.a)) | 0;
      b = (b + mixB(key.b, part.b) - mixB(key.b, old.b)) | 0;
    }
    named ??= part.nameOf;
    index++;
  }
  if (index < known.length) return hashRecord(record, nameOf, withoutValues(record));
  return hashed(record, a, b, parts, known, named);
}

/** By the name of their last field. */
const emptyRecords = new Map<string | undefined, readonly Hashed[]>();

/** @returns The hash of a record with the same fields, all null. Such a field counts like one that is absent. */
function withoutValues(record: Fields): Hashed {
  const names = Object.keys(record);
  const last = names[names.length - 1];
  const known = emptyRecords.get(last) ?? NONE;
  for (const empty of known)
    if (empty.keys.length === names.length && empty.keys.every(({ name }, index) => name === names[index]))
      return empty;
  const empty = hashed(
    null,
    0x6a09e667,
    0x3c6ef372,
    names.map(() => NOTHING),
    names.map(keyOf),
  );
  emptyRecords.set(last, [...known, empty]);
  return empty;
}

function hashField(field: unknown, rule: Rule, nameOf: NameOf, before: Hashed): Hashed {
  if (rule === 'value' || typeof field !== 'number') return hash(field, nameOf, before);
  return rule === 'connection'
    ? hashNumber(field, nameOf(field), nameOf)
    : hashNumber(field, field < 0 ? -1 : 1);
}

/** @param before - Of what was in this place before. */
export function hash(value: unknown, nameOf: NameOf, before: Hashed): Hashed {
  if (isCurrent(before, value, nameOf)) return before;
  if (typeof value === 'number') return hashNumber(value);
  if (typeof value === 'string') return hashText(value);
  if (typeof value === 'boolean') return value ? TRUE : FALSE;
  if (typeof value !== 'object' || value === null) return NOTHING;
  if (Array.isArray(value)) return hashList(value, value, nameOf, before);
  if (value instanceof SharedLog || value instanceof Backlog || value instanceof SharedMap)
    return hashList(value, value.toJSON(), nameOf, before);
  return ownHashOf(value) ?? hashRecord(value as Fields, nameOf, before);
}

/** Records of the log and trees have hashes that stand for all they hold. */
function ownHashOf(value: object): Hashed | null {
  if ((value as Partial<Tree>).hash === undefined) return null;
  if ('hash2' in value) return hashed(value, (value as LogRecord).hash, (value as LogRecord).hash2);
  if (!('historyHash' in value)) return null;
  const { hash: own, historyHash } = value as Tree;
  return hashed(value, mixA(own[0], historyHash[0]), mixB(own[1], historyHash[1]));
}

/** Two words that stand for a value. */
export class Words {
  a = 0;
  b = 0;

  /** Folds what other words stand for: the order counts. */
  fold({ a, b }: Pick<Words, 'a' | 'b'>): void {
    this.a = mixA(this.a, a);
    this.b = mixB(this.b, b);
  }

  word(word: number): void {
    this.a = mixA(this.a, word);
    this.b = mixB(this.b, word);
  }

  /** Adds what other words stand for: the order does not count. */
  add({ a, b }: Pick<Words, 'a' | 'b'>): void {
    this.a = (this.a + mixA(0x7f4a7c15, a)) | 0;
    this.b = (this.b + mixB(0x1ce4e5b9, b)) | 0;
  }
}
