/** The names and values that were read from a server. Calls, such as `read("/a")`, and their results are code in each language. */
import type { Language } from '../../scenarios/text/language.ts';
import { modeNames, readingNames } from './zh-CN/readings.ts';

export const readingName = (name: string, language: Language): string =>
  language === 'en' ? name : (readingNames.get(name) ?? name);

export const readingValue = (name: string, value: string, language: Language): string =>
  language === 'en' || name !== 'mode' ? value : (modeNames.get(value) ?? value);
