/** One key as a sequential object: what each operation does to it. States are small integers, so that the search can compare them fast. */
import { countBelow } from '../../sim/data/countWhile.ts';
import type { Operation } from './operation.ts';
import { isVanishing } from './vanishing.ts';

/** The operation is impossible in this state. */
export const IMPOSSIBLE = -1;

/** What a state holds besides the ids of values. */
const ABSENT = 0;
/** Before the first operation, where the history does not say: any value, or none. */
const ANYTHING = 1;
/** A znode whose value no operation shows. */
const NOT_SHOWN = 2;
/** What appends have made, if no operation names a value that begins with it. As one value, their orders are not tried one by one. */
const NEVER_READ = 3;

const ANY_VERSION = -1;
/** An ephemeral znode has the line of its `create` as its owner, so that the end of a session deletes no other. */
const NO_OWNER = 0;
const ANY_OWNER = -1;
const VERSIONS = 4_294_967_296;

export class ZnodeStates {
  private readonly idOfText = new Map<string | null, number>();
  private readonly texts: string[] = ['', '', '', ''];
  /** By value and operation: texts that grow are slow to compare. */
  private readonly appended = new Map<number, number>();
  /** The values that operations name, sorted. */
  private named: readonly string[] | undefined;
  private readonly idOfState = new Map<number | string, number>();
  private readonly ownerOfState: number[] = [];
  private readonly hasOwners: boolean;
  private readonly valueOfState: number[] = [];
  private readonly versionOfState: number[] = [];
  private readonly operations: readonly Operation[];
  private readonly values: readonly number[];
  private readonly expected: readonly number[];
  /** Versions that no operation uses would only tell equal states apart. */
  readonly hasVersions: boolean;
  readonly first: number;

  constructor(operations: readonly Operation[], isKnownAtFirst: boolean) {
    this.operations = operations;
    this.hasOwners = operations.some((operation) => operation.isEphemeral === true && isVanishing(operation));
    this.hasVersions = operations.some(({ version, ifVersion }) => version >= 0 || ifVersion >= 0);
    this.values = operations.map(({ value, effect }) =>
      value === null && (effect === 'write' || effect === 'compareAndSet') ? ABSENT : this.valueId(value),
    );
    this.expected = operations.map(({ expected }) => (expected === null ? ABSENT : this.valueId(expected)));
    this.first = isKnownAtFirst
      ? this.stateId(ABSENT, ANY_VERSION)
      : this.stateId(ANYTHING, ANY_VERSION, ANY_OWNER);
  }

  get absent(): number {
    return this.stateId(ABSENT, ANY_VERSION);
  }

  /** @returns The state, once the znode is known to exist. */
  existing(state: number): number {
    return this.valueOfState[state] === ANYTHING ? this.stateId(NOT_SHOWN, ANY_VERSION) : state;
  }

  /** Whether appending to the value can give what a read showed. */
  leadsTo(state: number, read: number): boolean {
    const value = this.valueOfState[state] as number;
    if (value === ANYTHING || value === ABSENT || value === this.values[read]) return true;
    return (
      value !== NEVER_READ && (this.operations[read]?.value ?? '').startsWith(this.texts[value] as string)
    );
  }

  /** @returns The next state, or `IMPOSSIBLE`. */
  step(state: number, index: number): number {
    const operation = this.operations[index] as Operation;
    const value = this.valueOfState[state] as number;
    const version = this.versionOfState[state] as number;
    const given = this.values[index] as number;
    const owner = this.ownerOfState[state] as number;
    switch (operation.effect) {
      case 'none':
        return state;
      case 'absent':
        return value === ABSENT || value === ANYTHING ? this.stateId(ABSENT, ANY_VERSION) : IMPOSSIBLE;
      case 'present':
        return value === ABSENT ? IMPOSSIBLE : this.seen(state, operation.version);
      case 'read':
        if (value !== given && value !== ANYTHING && value !== NOT_SHOWN) return IMPOSSIBLE;
        return this.seen(value === given ? state : this.stateId(given, version, owner), operation.version);
      case 'otherVersion':
        return value === ABSENT || (version !== ANY_VERSION && version === operation.ifVersion)
          ? IMPOSSIBLE
          : state;
      case 'otherValue':
        return value === this.expected[index] ? IMPOSSIBLE : state;
      case 'write':
        return this.stateId(given, ANY_VERSION, owner);
      case 'create':
        return value === ABSENT || value === ANYTHING
          ? this.stateId(given, 0, operation.isEphemeral === true ? operation.line : NO_OWNER)
          : IMPOSSIBLE;
      case 'set':
        return value === ABSENT ? IMPOSSIBLE : this.set(given, version, owner, operation);
      case 'delete':
        if (value === ABSENT || !isAllowed(version, operation.ifVersion)) return IMPOSSIBLE;
        if (operation.isEphemeral === true && owner !== operation.line && owner !== ANY_OWNER)
          return IMPOSSIBLE;
        return this.stateId(ABSENT, ANY_VERSION);
      case 'compareAndSet':
        return value === this.expected[index] || value === ANYTHING
          ? this.stateId(given, ANY_VERSION)
          : IMPOSSIBLE;
      case 'append':
        if (value === ANYTHING || value === NEVER_READ) return state;
        return this.stateId(this.append(value, index), ANY_VERSION);
    }
  }

  private append(value: number, index: number): number {
    const key = value * this.operations.length + index;
    const known = this.appended.get(key);
    if (known !== undefined) return known;
    const text = `${this.texts[value] ?? ''}${this.operations[index]?.value ?? ''}`;
    this.named ??= this.texts.toSorted();
    const id = this.named[countBelow(this.named, text)]?.startsWith(text) ? this.valueId(text) : NEVER_READ;
    this.appended.set(key, id);
    return id;
  }

  private set(
    given: number,
    version: number,
    owner: number,
    { ifVersion, version: after }: Operation,
  ): number {
    if (!isAllowed(version, ifVersion)) return IMPOSSIBLE;
    const known = version === ANY_VERSION ? ifVersion : version;
    const next = known === ANY_VERSION ? after : known + 1;
    return after !== ANY_VERSION && after !== next ? IMPOSSIBLE : this.stateId(given, next, owner);
  }

  /** The same state, whose version is known now. */
  private seen(state: number, version: number): number {
    const before = this.versionOfState[state] as number;
    if (version === ANY_VERSION || before === version) return state;
    const value = this.valueOfState[state] as number;
    return before === ANY_VERSION
      ? this.stateId(value === ANYTHING ? NOT_SHOWN : value, version, this.ownerOfState[state])
      : IMPOSSIBLE;
  }

  private valueId(value: string | null): number {
    // A znode without a value is not the same as none.
    const known = this.idOfText.get(value);
    if (known !== undefined) return known;
    const id = this.texts.length;
    this.texts.push(value ?? '');
    this.idOfText.set(value, id);
    return id;
  }

  private stateId(value: number, version: number, given = NO_OWNER): number {
    const owner = this.hasOwners ? given : NO_OWNER;
    const plain = value * VERSIONS + (this.hasVersions ? version + 1 : 0);
    const key = owner === NO_OWNER ? plain : `${plain} ${owner}`;
    const known = this.idOfState.get(key);
    if (known !== undefined) return known;
    const id = this.valueOfState.length;
    this.valueOfState.push(value);
    this.ownerOfState.push(owner);
    this.versionOfState.push(this.hasVersions ? version : ANY_VERSION);
    this.idOfState.set(key, id);
    return id;
  }
}

const isAllowed = (version: number, ifVersion: number): boolean =>
  ifVersion === ANY_VERSION || version === ANY_VERSION || version === ifVersion;
