/** All words of the page in both languages, for tests. */
import { coreWordsInEnglish } from '../../../viz/words/coreWords.ts';
import { panelWordsInEnglish } from '../../../viz/words/panelWords.ts';
import { joinWords } from '../../../viz/words/words.ts';
import { coreWordsInChinese } from '../../../viz/words/zh-CN/coreWords.ts';
import { panelWordsInChinese } from '../../../viz/words/zh-CN/panelWords.ts';

export const english = joinWords(coreWordsInEnglish, panelWordsInEnglish);
export const chinese = joinWords(coreWordsInChinese, panelWordsInChinese);
