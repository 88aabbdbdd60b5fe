/** A language that is loaded: the words of the page, and the sentences about a run. The other language is loaded when it is selected. */
import { sayIfHere } from '../../scenarios/text/catalogue.ts';
import type { Language, LocalText } from '../../scenarios/text/language.ts';
import { loadFirstTelling, loadTelling } from '../../scenarios/text/load.ts';
import type { Telling, TellingMessage } from '../../scenarios/text/tellingTypes.ts';
import type { Mistake } from '../trace/protocol.ts';
import type { PanelWords } from './panelWords.ts';
import { joinWords, type Words } from './words.ts';

export interface Speech {
  readonly language: Language;
  /** Of the page; those of panels only once it is complete. */
  readonly words: Words;
  readonly isComplete: boolean;
  /**
   * The sentence for a line or another message of a run; the text of a story as its author wrote it. Until the speech is complete, sentences
   * that only panels need are an ellipsis.
   */
  readonly tell: (message: TellingMessage | LocalText) => string;
  /** Of a property, to be shown beside a translation; null in English, and until the speech is complete. */
  readonly englishTitle: (property: string) => string | null;
}

/** @param isComplete - With the words of all panels and all sentences about a run. */
export async function loadSpeech(language: Language, isComplete: boolean): Promise<Speech> {
  const isEnglish = language === 'en';
  const [telling, first, others] = await Promise.all([
    isComplete ? loadTelling(language) : loadFirstTelling(language),
    isEnglish
      ? import('./coreWords.ts').then(({ coreWordsInEnglish }) => coreWordsInEnglish)
      : import('./zh-CN/coreWords.ts').then(({ coreWordsInChinese }) => coreWordsInChinese),
    isComplete ? loadPanelWords(isEnglish) : null,
  ]);
  return {
    language,
    // Panels wait until the speech is complete.
    words: joinWords(first, others),
    isComplete,
    tell: (message) => sayIfHere<Telling['sentences']>(telling, message) ?? '…',
    englishTitle: (property) => (isComplete && !isEnglish ? property : null),
  };
}

const loadPanelWords = (isEnglish: boolean): Promise<PanelWords> =>
  isEnglish
    ? import('./panelWords.ts').then(({ panelWordsInEnglish }) => panelWordsInEnglish)
    : import('./zh-CN/panelWords.ts').then(({ panelWordsInChinese }) => panelWordsInChinese);

/**
 * @param file - Its name, if it was one: then line and column are part of the text.
 * @returns What is wrong with what the page was given, in one line.
 */
export const mistakeText = async (mistake: Mistake, language: Language, file?: string): Promise<string> =>
  (await import('./mistakeLine.ts')).mistakeLine(mistake, language, file);
