/** The English catalogue: the original that every translation is typed by. */
import { accountInEnglish } from './account.ts';
import { fuzzInEnglish } from './fuzz.ts';
import { mistakesInEnglish } from './mistakes/all.ts';
import { remediesInEnglish } from './remedies.ts';
import { tellingInEnglish } from './telling.ts';

export const english = {
  ...accountInEnglish,
  ...mistakesInEnglish,
  ...fuzzInEnglish,
  ...remediesInEnglish,
  ...tellingInEnglish,
};
