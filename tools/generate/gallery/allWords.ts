/** All words of the page in both languages, for tests. */
import { coreWordsInEnglish } from '../../../viz/app/words/coreWords.ts';
import { panelWordsInEnglish } from '../../../viz/app/words/panelWords.ts';
import { joinWords } from '../../../viz/app/words/words.ts';
import { coreWordsInChinese } from '../../../viz/app/words/zh-CN/coreWords.ts';
import { panelWordsInChinese } from '../../../viz/app/words/zh-CN/panelWords.ts';

export const english = joinWords(coreWordsInEnglish, panelWordsInEnglish);
export const chinese = joinWords(coreWordsInChinese, panelWordsInChinese);
