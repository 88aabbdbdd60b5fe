/** What a search gives the record of a verb to draw a fault with. The search chooses the moment, and how servers and durations are drawn. */
import type { AuthoredTarget, Time } from '../authored/values.ts';

export interface Choices {
  between(min: number, max: number): number;
  chance(percent: number): boolean;
  pick<T>(from: readonly T[]): T;
  shuffled<T>(from: readonly T[]): readonly T[];
}

/** The functions draw when they are called, so the order of the calls is part of what a seed means. */
export interface Drawing {
  readonly choices: Choices;
  readonly ids: readonly number[];
  /** The sets of voters that servers know. */
  readonly memberships: readonly (readonly number[])[];
  readonly timeoutsMs: readonly number[];
  /** Of the fault within its story. */
  readonly number: number;
  readonly client: number | string;
  /** A server that runs. */
  readonly server: () => AuthoredTarget;
  /** One such server, some, or all. */
  readonly servers: () => AuthoredTarget | readonly number[];
  readonly pair: () => readonly [number, number];
  readonly lasting: () => { readonly for: Time };
}
