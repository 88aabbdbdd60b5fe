/** What a property of a user has found, as plain data: with it, a capsule is explained without the code of that user. */
import type { Finding } from '../../sim/index.ts';
import type { Idle } from '../text/account.ts';
import type { LocalText } from '../text/language.ts';
import type { Account, Entry, Wait } from './account/account.ts';

/** One value of each server, such as `read("/a")`. */
export interface Reading {
  readonly name: string;
  /** In the order of the servers. */
  readonly values: readonly string[];
}

export interface OwnFinding extends Finding {
  readonly values: Readonly<Record<string, string | number | boolean>>;
  /** What the invariant has read in its last call. */
  readonly readings: readonly Reading[];
}

/** Limits of a capsule. */
export const FINDING_MAX = { items: 20, text: 200, message: 10_000 } as const;

export interface Violation extends Finding {
  /** For its failure. `message`: of what was thrown, if anything was. */
  readonly own: {
    readonly message: string | null;
    readonly finding: OwnFinding;
    readonly reason?: LocalText;
  };
}

export const isViolation = (finding: Finding): finding is Violation => 'own' in finding;

/** Why a claim of the user has no verdict, unless it has judged a case. */
export interface Doubt {
  readonly idle: Idle;
  /** Those that it waits for. */
  readonly events?: readonly string[];
  /** Something is due, so earlier cases are not enough. */
  readonly isOpen?: boolean;
  readonly dueUs?: number;
}

/** The ghost of such a claim has its doubt under this key. */
export const DOUBT = Symbol('doubt');

/** And under this key, what a pass of it leaves out. */
export const NOTES = Symbol('notes');

export interface Noting {
  [NOTES]: {
    readonly entriesOf: (name: string, ghost: unknown) => Account;
    readonly wait?: Wait;
    readonly hidden?: Entry;
  };
}

export const doubtIn = (ghost: unknown): Doubt | null =>
  (ghost as { readonly [DOUBT]?: Doubt } | null | undefined)?.[DOUBT] ?? null;
