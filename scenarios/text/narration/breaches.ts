/** Properties that are broken, each with its sentence: English. */
import { sayFrom } from '../catalogue.ts';
import { moment } from '../format.ts';
import { propertySentencesInEnglish } from '../propertySentences.ts';
import type { PropertySentence } from '../words.ts';

const said = (claim: PropertySentence): string =>
  sayFrom({ language: 'en', sentences: propertySentencesInEnglish }, claim);

export const breachesInEnglish = {
  'line.propertyBroken': (p: { name: string; sentence: PropertySentence; atUs: number }) =>
    `"${p.name}" is violated at ${moment(p.atUs, 4)}. The property requires: ${said(p.sentence)}`,
  'line.brokenAsExpected': (p: { name: string; sentence: PropertySentence; atUs: number }) =>
    `"${p.name}" is violated at ${moment(p.atUs, 4)}, as expected. The property requires: ${said(p.sentence)}`,
};
