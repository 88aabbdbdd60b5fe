/** What can be wrong with what zablab is given: stories, files of servers, recordings, capsules. Chinese. */
import { capsulesInChinese } from './capsules.ts';
import type { Translation } from '../../catalogue.ts';
import { clientFaultErrorsInChinese } from './clientFaults.ts';
import { errorsInChinese } from './errors.ts';
import { filesInChinese } from './files.ts';
import { historyInChinese } from './history.ts';
import { interventionsInChinese } from './interventions.ts';
import type { Mistakes } from '../mistakes.ts';
import type { mistakesInEnglish } from '../all.ts';
import { optionsInChinese } from './options.ts';
import { recordedInChinese } from './recorded.ts';
import { storyErrorsInChinese } from './storyErrors.ts';
import { zooCfgInChinese } from './zooCfg.ts';

export const mistakesInChinese: Translation<typeof mistakesInEnglish> = {
  ...errorsInChinese,
  ...storyErrorsInChinese,
  ...zooCfgInChinese,
  ...capsulesInChinese,
  ...filesInChinese,
  ...recordedInChinese,
  ...optionsInChinese,
  ...historyInChinese,
  ...interventionsInChinese,
  ...clientFaultErrorsInChinese,
};

export const chineseMistakes: Mistakes = { language: 'zh-CN', sentences: mistakesInChinese };
