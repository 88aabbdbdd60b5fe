/** What properties mean: Chinese. */
import type { Translation } from '../catalogue.ts';
import type { propertySentencesInEnglish } from '../propertySentences.ts';
import { sentences } from './records/laterTexts.ts';

export const propertySentencesInChinese: Translation<typeof propertySentencesInEnglish> = {
  'property.sentence': ({ name }) => (Object.hasOwn(sentences, name) ? sentences[name] : undefined) ?? '',
};
