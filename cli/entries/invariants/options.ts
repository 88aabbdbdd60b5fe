/** What a team may claim in its own tests. */
import type { ProgramClient } from '../../../scenarios/client/program/programClient.ts';
import type { PageParameters } from '../../files/link.ts';
import type { Invariant } from '../../search/codeSubject.ts';

interface SearchOptions {
  /** How many runs, each with other delays and faults; 100 by default. */
  readonly runs?: number;
  /** `1` by default. */
  readonly seed?: string;
  /**
   * The test passes only if the invariant is violated. With a bug that is switched on, such a test shows that the
   * others search where bugs are.
   */
  readonly violated?: boolean;
  /** Where a failure is saved; `zablab-failures` by default. */
  readonly folder?: string;
  /** Address of the page for links; `ZABLAB_PAGE` or that of `zablab view` by default. */
  readonly page?: string;
}

/** A claim about the servers, whatever goes wrong. */
export interface StoryInvariant extends SearchOptions, Invariant {}

/** A claim about clients: code that throws if it is not true. */
export interface ProgramInvariant extends SearchOptions {
  /** Runs in virtual time against three servers, as `zablab run PROGRAM` does. */
  readonly program: (client: ProgramClient) => unknown;
}

export type InvariantOptions = StoryInvariant | ProgramInvariant;

export const RUNS = 100;

export interface Found {
  /** From 1. */
  readonly run: number;
  readonly seed: string;
  /** Virtual time. */
  readonly at: string;
  /** What the code of the invariant threw; null: it returned false. */
  readonly message: string | null;
  /** What happened, as a story writes it. */
  readonly steps: readonly string[];
  /** Path of the saved run. */
  readonly file: string;
  /** Null if the run is too large for a link. */
  readonly page: PageParameters | null;
}
