/** What a property of a user has found, as plain data: with it, a capsule is explained without the code of that user. */
import type { Finding } from '../../sim/index.ts';
import type { Idle } from '../text/account.ts';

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
  readonly own: { readonly message: string | null; readonly finding: OwnFinding };
}

export const isViolation = (finding: Finding): finding is Violation => 'own' in finding;

/** Under this key, the ghost of an invariant says why its calls were no cases. */
export const IDLE = Symbol('idle');

export const idleIn = (ghost: unknown): Idle | null =>
  (ghost as { readonly [IDLE]?: Idle } | null | undefined)?.[IDLE] ?? null;
