/** What the thread of a user's module is asked, and what it answers: plain data. */
import type { ProgramNews } from '../../../clients/program/programClient.ts';
import type { Stories } from './invariant.ts';
import type { Drawn } from '../../../search/subject.ts';
import type { Added } from '../../../search/subjects/invariants.ts';
import type { Changes } from '../../files/changes.ts';
import type { PlayRequest } from '../../live/programs/playOwn.ts';
import type { ShrinkTask, WorkerError } from '../fuzzTask.ts';

/** What the module exports by default. */
export type Description =
  /** `seeds`: the runs that `zablab check` repeats. */
  | { readonly kind: 'program'; readonly seeds: readonly string[]; readonly hasParameter: boolean }
  /** `files`: the paths from which its story was read. */
  | (Stories & {
      readonly kind: 'invariant';
      readonly added: Added;
      readonly files: readonly string[];
    })
  /** `holds`: what is meant to be checked, in a form that cannot be. */
  | { readonly kind: 'other'; readonly holds?: 'story' | 'list' };

export interface InvariantRun {
  readonly changes: Changes;
  readonly added: Added;
  readonly drawn: Drawn;
}

export type CodeTask =
  | { readonly type: 'describe' }
  | { readonly type: 'program'; readonly request: PlayRequest; readonly prints: boolean }
  | ({ readonly type: 'invariant' } & InvariantRun &
      (
        | { readonly does: 'play' }
        | { readonly does: 'exhibit'; readonly property: string }
        | ({ readonly does: 'shrink' } & Omit<ShrinkTask, 'options' | 'drawn'>)
      ));

/** What a program prints, and what happens to its clients. */
export type Printed =
  | { readonly type: 'stdout' | 'stderr'; readonly text: string }
  | { readonly type: 'news'; readonly atUs: number; readonly news: ProgramNews };

export type ThreadMessage =
  | Printed
  | { readonly type: 'done'; readonly value: unknown }
  | { readonly type: 'error'; readonly error: WorkerError };

/** The places in the shared array with which a thread shows that it is alive. */
export const PULSE = {
  /** How often the code of the user has been called. */
  turns: 0,
  /** The virtual time at which it was called; −1 while zablab has control. */
  atUs: 1,
} as const;
