/** Words that the page starts with: Chinese. */
import { clusterInChinese } from '../../../picture/zh-CN/words.ts';
import { minimapInChinese } from '../../../timeline/zh-CN/words.ts';
import { votesInChinese } from '../../../tables/votes/zh-CN/words.ts';
import { whyInChinese } from '../../../tables/why/zh-CN/words.ts';
import type { CoreWords } from '../coreWords.ts';
import { pageInChinese } from './page.ts';

export const coreWordsInChinese: CoreWords = {
  ...pageInChinese,
  rooms: {
    cluster: clusterInChinese,
    minimap: minimapInChinese,
    votes: votesInChinese,
    why: whyInChinese,
  },
};
