/** Words that the page starts with: English. Sentences about a run are in `scenarios/text`. */
import { clusterInEnglish } from '../../picture/words.ts';
import { minimapInEnglish } from '../../timeline/words.ts';
import { votesInEnglish } from '../../tables/votes/words.ts';
import { whyInEnglish } from '../../tables/why/words.ts';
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
