/** Puts an original and its translation together. Apart from `catalogue.ts`, because the page's first load needs none of it. */
import type { Sentences, Translation } from './catalogue.ts';
import type { Language, LocalText } from './language.ts';

/** @param texts - Of the type `TextsOf<Data>`. @returns `original` with these texts in place of its own. */
export function translated<Data>(original: Data, texts: unknown): Data {
  if (texts === undefined) return original;
  if (typeof original === 'string') return texts as Data;
  if (typeof texts === 'string') return { ...original, text: texts };
  const below = (value: unknown, key: string | number) =>
    translated(value, (texts as Readonly<Record<string, unknown>>)[key]);
  if (Array.isArray(original)) return original.map(below) as Data;
  const fields = Object.entries(original as object).map(([key, value]) => [key, below(value, key)]);
  return Object.fromEntries(fields) as Data;
}

/** For a text that is made before its language is known, or that a file keeps in all languages. */
export const inEachLanguage = (text: (language: Language) => string): Required<LocalText> => ({
  en: text('en'),
  'zh-CN': text('zh-CN'),
});

/** @returns A function that gives a sentence of a catalogue in each language. */
export const sayInEach =
  <Original extends Sentences>(english: Original, chinese: NoInfer<Translation<Original>>) =>
  <Id extends keyof Original>(id: Id, ...[params]: Parameters<Original[Id]>): Required<LocalText> => {
    const [en, zh]: readonly [Original[Id], Original[Id]] = [english[id], chinese[id]];
    return { en: en(params), 'zh-CN': zh(params) };
  };
