/** The sentences about stories and their runs, in English: the original that every translation is typed by. */
import { accountInEnglish } from './account.ts';
import { commonFaultsInEnglish } from './commonFaults.ts';
import { mistakesInEnglish } from './mistakes/all.ts';
import { tellingInEnglish } from './telling.ts';

export const english = {
  ...accountInEnglish,
  ...commonFaultsInEnglish,
  ...mistakesInEnglish,
  ...tellingInEnglish,
};
