/** The sentences that the captions of the page's first run need: Chinese. */
import type { Translation } from '../catalogue.ts';
import type { firstInEnglish } from '../first.ts';
import { electionInChinese } from '../narration/zh-CN/election.ts';

export const firstInChinese: Translation<typeof firstInEnglish> = {
  ...electionInChinese,
};
