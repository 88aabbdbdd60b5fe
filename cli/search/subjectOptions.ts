/** What a campaign searches, as plain data for threads and queues. */
import type { ProfileOptions } from '../../search/defaultSubject.ts';
import type { ClientsOptions } from '../../search/programs/builtIn.ts';
import type { Question } from '../../search/subjects/asking.ts';
import type { StoryOptions } from '../../search/subjects/stories.ts';
import type { Changes } from '../files/changes.ts';
import type { Program } from '../live/programs/bundle.ts';
import type { GuaranteeOptions } from '../../search/guarantees/guaranteeSearch.ts';

/** A module of the user: a program or an invariant. */
interface CodeOptions extends Pick<StoryOptions, 'find' | 'isFull'> {
  readonly code: Program;
  /** Of its files, and of the story of an invariant. A worker on another machine must have the same. */
  readonly hash: string;
  readonly changes: Changes;
}

export type SubjectOptions = Pick<StoryOptions, 'accept' | 'verbs' | 'maxFaults'> &
  Pick<Question, 'asked' | 'isChosen' | 'chosenBug'> &
  (
    | (ProfileOptions & Pick<Question, 'endsAtBug'>)
    | (ClientsOptions & { readonly profile: 'clients' })
    | GuaranteeOptions
    | CodeOptions
  );
