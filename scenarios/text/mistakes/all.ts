/** Errors in all input: stories, files of servers, recordings, capsules. English. */
import { capsulesInEnglish } from './capsules.ts';
import type { Catalogue } from '../catalogue.ts';
import { clientFaultErrorsInEnglish } from './clientFaults.ts';
import { errorsInEnglish } from './errors.ts';
import { filesInEnglish } from './files.ts';
import { historyInEnglish } from './history.ts';
import { interventionsInEnglish } from './interventions.ts';
import { optionsInEnglish } from './options.ts';
import { recordedInEnglish } from './recorded.ts';
import { storyErrorsInEnglish } from './storyErrors.ts';
import { zooCfgInEnglish } from './zooCfg.ts';

export const mistakesInEnglish = {
  ...errorsInEnglish,
  ...storyErrorsInEnglish,
  ...zooCfgInEnglish,
  ...capsulesInEnglish,
  ...filesInEnglish,
  ...recordedInEnglish,
  ...optionsInEnglish,
  ...historyInEnglish,
  ...interventionsInEnglish,
  ...clientFaultErrorsInEnglish,
};

export const englishMistakes: Catalogue<typeof mistakesInEnglish> = {
  language: 'en',
  sentences: mistakesInEnglish,
};
