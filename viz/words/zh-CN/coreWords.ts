/** Words that the page starts with: Chinese. */
import { clusterInChinese } from './picture.ts';
import { captionsInChinese } from './captions.ts';
import type { CoreWords } from '../coreWords.ts';
import { pageInChinese } from './page.ts';

export const coreWordsInChinese: CoreWords = {
  ...pageInChinese,
  rooms: {
    cluster: clusterInChinese,
    captions: captionsInChinese,
  },
};
