/** Words that the page starts with: English. Sentences about a run are in `scenarios/text`. */
import { clusterInEnglish } from '../cluster/words.ts';
import { minimapInEnglish } from '../minimap/words.ts';
import { votesInEnglish } from '../votes/words.ts';
import { whyInEnglish } from '../why/words.ts';
import { pageInEnglish } from './page.ts';

export const coreWordsInEnglish = {
  ...pageInEnglish,
  rooms: {
    cluster: clusterInEnglish,
    minimap: minimapInEnglish,
    votes: votesInEnglish,
    why: whyInEnglish,
  },
};

export type CoreWords = typeof coreWordsInEnglish;
