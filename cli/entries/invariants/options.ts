/** What a team may claim in its own tests. */
import type { ProgramClient } from '../../../scenarios/client/program/programClient.ts';
import {
  checkOptions,
  isBoolean,
  isInteger,
  isText,
  type OptionRule,
} from '../../../scenarios/run/options.ts';
import type { PageParameters } from '../../files/link.ts';
import { type Invariant, invariantRules } from '../../search/code/invariant.ts';
import { InputError } from '../../terminal/errors.ts';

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
  /** Your own ensemble and faults, as with `zablab run PROGRAM --story`. */
  readonly story?: Invariant['story'];
  /** False: only the delays differ. True by default. */
  readonly faults?: boolean;
  /** A program that still waits at this virtual time has failed; `2m` by default. */
  readonly until?: string;
}

export type InvariantOptions = StoryInvariant | ProgramInvariant;

export const RUNS = 100;

const searchRules = {
  runs: isInteger(1),
  seed: isText,
  violated: isBoolean,
  folder: isText,
  page: isText,
} satisfies Record<keyof SearchOptions, OptionRule>;

/** Tests run without a type check. @throws InputError about an option that would not be used. */
export function requireValid(options: Partial<StoryInvariant & ProgramInvariant>): void {
  if (options.program === undefined)
    return checkOptions('', options, { ...invariantRules, ...searchRules }, ['story', 'always']);
  if (options.always !== undefined)
    throw new InputError({ id: 'wrong.together', params: { one: 'always', other: 'program' } });
  const program: OptionRule = ['async (client) => …', (value) => typeof value === 'function'];
  const { story, faults } = invariantRules;
  checkOptions('', options, { program, story, faults, until: ["'10m'", isText[1]], ...searchRules });
}

export interface Found {
  /** From 1. */
  readonly run: number;
  readonly seed: string;
  /** Virtual time. */
  readonly at: string;
  /** What the code of the invariant threw; null: it returned false. */
  readonly message: string | null;
  /** The test itself is wrong, so this is not the violation that a canary expects. */
  readonly isMistake: boolean;
  /** What happened, as a story writes it. */
  readonly steps: readonly string[];
  /** Path of the saved run. */
  readonly file: string;
  /** Null if the run is too large for a link. */
  readonly page: PageParameters | null;
}
