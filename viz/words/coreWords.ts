/** Words that the page starts with: English. Sentences about a run are in `scenarios/text`. */
import { clusterInEnglish } from './picture.ts';
import { captionsInEnglish } from './captions.ts';
import { pageInEnglish } from './page.ts';

export const coreWordsInEnglish = {
  ...pageInEnglish,
  rooms: {
    cluster: clusterInEnglish,
    captions: captionsInEnglish,
  },
};

export type CoreWords = typeof coreWordsInEnglish;
