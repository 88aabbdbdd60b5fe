/** What properties mean: Chinese. */
import type { Translation } from '../catalogue.ts';
import type { propertySentencesInEnglish } from '../propertySentences.ts';
import { translatedProperty } from './records/all.ts';

export const propertySentencesInChinese: Translation<typeof propertySentencesInEnglish> = {
  'property.sentence': ({ name }) => translatedProperty(name)?.sentence ?? '',
};
