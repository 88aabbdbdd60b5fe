/** Catalogues of one language, loaded on demand: a bundler makes a file of each. */
import type { Language } from './language.ts';
import type { Mistakes } from './mistakes/mistakes.ts';
import type { FirstTelling, Telling } from './tellingTypes.ts';

/** @returns The sentences about a run and its outcome. */
export const loadTelling = (language: Language): Promise<Telling> =>
  language === 'en'
    ? import('./telling.ts').then(({ englishTelling }) => englishTelling)
    : import('./zh-CN/telling.ts').then(({ chineseTelling }) => chineseTelling);

/** @returns The sentences that the captions of the first run need: those of an election. */
export const loadFirstTelling = (language: Language): Promise<FirstTelling> =>
  language === 'en'
    ? import('./first.ts').then(({ firstInEnglish: sentences }) => ({ language, sentences }))
    : import('./zh-CN/first.ts').then(({ firstInChinese: sentences }) => ({ language, sentences }));

/** @returns The sentences about errors in input. */
export const loadMistakes = (language: Language): Promise<Mistakes> =>
  language === 'en'
    ? import('./mistakes/all.ts').then(({ englishMistakes }) => englishMistakes)
    : import('./mistakes/zh-CN/all.ts').then(({ chineseMistakes }) => chineseMistakes);
