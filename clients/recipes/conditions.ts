/** What must hold for a recipe, for any program: each condition throws an error as soon as it is violated. */

/** At most one has it at a time: a lock, the role of a leader. */
export class AtMostOne {
  private readonly what: string;
  private holder: string | null = null;

  constructor(what: string) {
    this.what = what;
  }

  begins(who: string): void {
    if (this.holder !== null) throw new Error(`${this.holder} and ${who} have ${this.what} at the same time`);
    this.holder = who;
  }

  ends(who: string): void {
    if (this.holder === who) this.holder = null;
  }
}

/**
 * What a lock protects, with fencing: it refuses a holder when it has seen a later one. Holders that were paused are harmless then.
 */
export class Fenced {
  private highest = 0;

  /** @param token - Of the lock, or the term of a leader. @returns False if it is refused. */
  accepts(token: number): boolean {
    this.highest = Math.max(this.highest, token);
    return token === this.highest;
  }
}

/** Nothing happens twice: each item is taken once, ids are unique. */
export class OnlyOnce {
  private readonly what: string;
  private readonly seen = new Set<unknown>();

  /** @param what - `is taken`, `is given out`. */
  constructor(what: string) {
    this.what = what;
  }

  happens(value: unknown): void {
    if (this.seen.has(value)) throw new Error(`${String(value)} ${this.what} twice`);
    this.seen.add(value);
  }

  get count(): number {
    return this.seen.size;
  }
}

/** All enter before one leaves. */
export class Together {
  private readonly size: number;
  private readonly there = new Set<string>();

  constructor(size: number) {
    this.size = size;
  }

  enters(who: string): void {
    this.there.add(who);
  }

  /** @param who - It is about to pass. */
  passes(who: string): void {
    if (this.there.size < this.size)
      throw new Error(`${who} passes when ${this.there.size} of ${this.size} are there`);
  }
}

/** All say the same: what a transaction decided, who leads an epoch. */
export class Agreed {
  private said: { readonly who: string; readonly value: unknown } | null = null;

  says(who: string, value: unknown): void {
    this.said ??= { who, value };
    if (this.said.value !== value)
      throw new Error(`${this.said.who} says ${String(this.said.value)}, and ${who} says ${String(value)}`);
  }
}
