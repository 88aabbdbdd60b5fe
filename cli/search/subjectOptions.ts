/** What a campaign searches, as plain data for threads and queues. */
import type { FuzzOptions, Scenario } from '../../scenarios/index.ts';
import type { ClientsOptions } from '../../scenarios/search/programs/builtIn.ts';
import type { Changes } from '../files/changes.ts';
import type { Program } from '../live/programs/bundle.ts';

/** A module of the user: a program or an invariant. */
interface CodeOptions {
  readonly code: Program;
  /** Of its files, and of the story of an invariant. A worker on another machine must have the same. */
  readonly hash: string;
  readonly changes: Changes;
}

export type SubjectOptions =
  | FuzzOptions
  | (ClientsOptions & { readonly profile: 'clients' })
  | { readonly story: Scenario; readonly isFull?: boolean; readonly isAdapted?: boolean }
  | CodeOptions;
