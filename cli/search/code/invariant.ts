/** The claims of a user over a story, as a test or a module states them. */
import { fileURLToPath } from 'node:url';
import { checkScenario, resolveScenario, type Scenario } from '../../../api/index.ts';
import { claimRules, type Claims, isAboutEnd } from '../../../scenarios/run/claims/stated.ts';
import { isListOf, isObject, isOneOf, isText, type OptionRules } from '../../../scenarios/run/options.ts';
import { isOwn } from '../../../scenarios/run/failure.ts';
import { addedVerbs } from '../../../search/added/faults.ts';
import type { Exhibit } from '../../../search/subject.ts';
import type { Added } from '../../../search/subjects/invariants.ts';
import type { PlainStory } from '../../../scenarios/story/authored/plainStory.ts';
import { withListsOfSides } from '../../../scenarios/story/syntax/readStory.ts';
import type { Place } from '../../files/files.ts';
import { findStory } from '../../files/storySource.ts';
import { InputError } from '../../terminal/errors.ts';

/** Claims about the servers, whatever goes wrong. */
export interface Invariant<Memory = Record<string, unknown>> extends Claims<Memory> {
  /** A story: its file, the name of a built-in one, or its content. */
  readonly story: string | URL | PlainStory;
  /** Adds random faults to those of the story; true by default. A list of verbs, such as `['restart']`, adds only those. */
  readonly faults?: boolean | readonly string[];
}

const [, areVerbs] = isListOf(isOneOf(addedVerbs), 1);

export const invariantRules: OptionRules<Invariant> = {
  story: [
    "'story.yaml' | { zablab: 3, … }",
    (value) => isText[1](value) || (isObject[1](value) && !(value instanceof Promise)),
  ],
  ...claimRules,
  faults: [
    "true | false | ['restart', …]",
    (value) => typeof value === 'boolean' || areVerbs(value),
    addedVerbs,
  ],
};

export const addedTo = (invariant: Pick<Invariant<unknown>, 'claim' | 'claims' | 'faults'>): Added => ({
  faults: invariant.faults ?? true,
  awaitsRecovery: isAboutEnd(invariant),
});

/** @throws An input error about the story. */
export function storyOf(story: Invariant['story'], place: Place): Scenario {
  if (story instanceof URL) return findStory(fileURLToPath(story), place).scenario;
  if (typeof story === 'string') return findStory(story, place).scenario;
  if ('canShrinkWithoutContext' in story) throw new InputError({ id: 'invariant.arbitrary', params: {} });
  const checked = checkScenario(withListsOfSides(story));
  resolveScenario(checked);
  return checked;
}

/** @returns The same failure in a form that is explained and saved without the code of the user. */
export const withoutCode = ({ story, failure }: Exhibit): Exhibit => ({
  story,
  failure: isOwn(failure) ? { ...failure, own: true } : failure,
});
