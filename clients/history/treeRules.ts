/**
 * What an operation shows of the parent and the children of its znode. Each such fact is an operation on that other key, so keys
 * are still searched one by one.
 */
import { parentOf as pathAbove } from '../../model/znodes/tree/dataTree.ts';
import { changes, type Operation } from './operation.ts';
import type { Contradiction } from './views.ts';
import { groupBy } from '../../sim/data/groupBy.ts';

type ByKey = ReadonlyMap<string, readonly Operation[]>;

/** The model names the root '', and a history '/'. */
const parentOf = (key: string): string => pathAbove(key) || '/';
const hasParent = (key: string): boolean => key.startsWith('/') && key !== '/';

/** A fact of a write holds between its request and its reply, as the error of a failed write does. */
export function factOf(origin: Operation, key: string, effect: 'present' | 'absent'): Operation {
  const outcome = origin.verb === 'children' ? 'ok' : 'failed';
  const nothing = {
    value: null,
    ifVersion: -1,
    version: -1,
    vanishes: false,
    isEphemeral: false,
    children: undefined,
  };
  return { ...origin, ...nothing, key, effect, outcome, origin };
}

/** @returns The keys, and all keys below them: a znode that does not exist has no children. */
export function withDescendants(absent: ReadonlySet<string>, byKey: ByKey): ReadonlySet<string> {
  const isAbsent = (start: string): boolean => {
    let key = start;
    while (!absent.has(key) && hasParent(key)) key = parentOf(key);
    return absent.has(key);
  };
  return new Set([...byKey.keys()].filter(isAbsent));
}

interface Child {
  readonly key: string;
  /** It cannot exist before, and is not created after, these times. */
  readonly from: number;
  readonly to: number;
  /** When it was certainly gone for good. */
  readonly goneAt: number;
  readonly mayGo: boolean;
}

function childOf(key: string, own: readonly Operation[], isAbsentAtFirst: boolean): Child {
  const creations = own.filter(({ effect }) => effect === 'create' || effect === 'write');
  const to = creations.reduce((last, one) => Math.max(last, one.to), -Infinity);
  return {
    key,
    from: isAbsentAtFirst ? (creations[0]?.from ?? Infinity) : -Infinity,
    to,
    goneAt: own.find((one) => one.effect === 'delete' && one.from > to)?.to ?? Infinity,
    mayGo: own.some(({ effect, vanishes }) => effect === 'delete' || vanishes),
  };
}

/** The children of a znode that one client may still see. Without it, each list would be compared with all children there ever were. */
class OpenChildren {
  private readonly all: readonly Child[];
  private readonly open = new Set<Child>();
  private next = 0;

  /** @param all - Sorted by `from`. */
  constructor(all: readonly Child[]) {
    this.all = all;
  }

  /** @returns Those that the operation shows to be missing. */
  missingIn(operation: Operation): readonly string[] {
    for (
      let child = this.all[this.next];
      child !== undefined && child.from <= operation.to;
      child = this.all[++this.next]
    )
      this.open.add(child);
    const listed = new Set(operation.children);
    const missing = [...this.open].filter(({ key }) => !listed.has(key.slice(key.lastIndexOf('/') + 1)));
    for (const child of missing) if (child.mayGo && child.to < operation.from) this.open.delete(child);
    return missing.map(({ key }) => key);
  }
}

export interface TreeFacts {
  readonly facts: readonly Operation[];
  readonly contradictions: readonly Contradiction[];
}

/** @param operations - In the order of their requests. */
export function treeFactsOf(
  operations: readonly Operation[],
  byKey: ByKey,
  absentAtFirst: ReadonlySet<string>,
): TreeFacts {
  const keysBelow = groupBy([...byKey.keys()].filter(hasParent), parentOf);
  const childrenOf = memoised((parent) =>
    (keysBelow.get(parent) ?? [])
      .map((key) => childOf(key, byKey.get(key) ?? [], absentAtFirst.has(key)))
      .filter(({ from }) => from < Infinity)
      .sort((a, b) => (a.from < b.from ? -1 : Number(a.from > b.from))),
  );
  /** @returns A creation of the key, if it was an ephemeral znode whenever it existed. */
  const ephemeralOf = memoised((key) => {
    const made = (byKey.get(key) ?? []).filter(({ effect }) => effect === 'create' || effect === 'write');
    return absentAtFirst.has(key) && made.every(({ isEphemeral }) => isEphemeral === true)
      ? made.slice(0, 1)
      : [];
  });
  const openOf = memoised((parent) => memoised(() => new OpenChildren(childrenOf(parent))));
  // A `write` creates parents, and a sequential `create` without a reply a child, that no operation names.
  const hasWrites = operations.some(({ verb }) => verb === 'write');
  const unnamed = new Set(
    operations
      .filter((one) => one.outcome === 'lost' && one.verb === 'create' && one.effect === 'none')
      .map(({ key }) => parentOf(key)),
  );
  const inMulti = new Set(
    operations.filter((one) => one.multi > 0 && changes(one)).map(({ multi, key }) => `${multi} ${key}`),
  );
  const facts: Operation[] = [];
  const contradictions: Contradiction[] = [];
  for (const operation of operations) {
    const { verb, key, outcome, result, session, multi, from, to } = operation;
    if (outcome === 'lost' || operation.origin !== undefined || !key.startsWith('/')) continue;
    const shows = (other: string, effect: 'present' | 'absent'): void => {
      if (byKey.has(other) && !inMulti.has(`${multi} ${other}`)) facts.push(factOf(operation, other, effect));
    };
    if (verb === 'create' && hasParent(key) && outcome === 'ok') {
      shows(parentOf(key), 'present');
      for (const parent of ephemeralOf(parentOf(key)))
        contradictions.push({
          guarantee: 'linearizable writes',
          reason: 'noOrder',
          witness: [parent, operation],
        });
    } else if (verb === 'create' && hasParent(key) && result === 'NONODE' && multi === 0)
      shows(parentOf(key), 'absent');
    else if (outcome === 'ok' && (verb === 'delete' || operation.children !== undefined))
      for (const child of openOf(key)(verb === 'delete' ? '' : session).missingIn(operation))
        shows(child, 'absent');
    else if (
      result === 'NOTEMPTY' &&
      multi === 0 &&
      absentAtFirst.has(key) &&
      !hasWrites &&
      !unnamed.has(key)
    ) {
      const possible = childrenOf(key).filter((child) => child.from <= to && child.goneAt >= from);
      if (possible[0] === undefined)
        contradictions.push({ guarantee: 'linearizable writes', reason: 'noChild', witness: [operation] });
      else if (possible.length === 1) shows(possible[0].key, 'present');
    }
  }
  return { facts, contradictions };
}

function memoised<Value>(valueOf: (key: string) => Value): (key: string) => Value {
  const known = new Map<string, Value>();
  return (key) => {
    const value = known.get(key) ?? valueOf(key);
    known.set(key, value);
    return value;
  };
}
