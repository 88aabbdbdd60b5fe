/** Properties that are broken, each with its sentence: English. */
import { propertyTitle } from '../../../model/index.ts';
import { sayFrom } from '../catalogue.ts';
import { moment } from '../format.ts';
import { propertySentencesInEnglish } from '../propertySentences.ts';
import type { Claim } from '../words.ts';

const said = (claim: Claim): string =>
  sayFrom({ language: 'en', sentences: propertySentencesInEnglish }, claim);

export const breachesInEnglish = {
  'line.propertyBroken': (p: { name: string; sentence: Claim; atUs: number }) =>
    `Violated at ${moment(p.atUs, 4)}: ${propertyTitle(p.name)}. ${said(p.sentence)}`,
  'line.brokenAsExpected': (p: { name: string; sentence: Claim; atUs: number }) =>
    `Violated at ${moment(p.atUs, 4)}, as expected: ${propertyTitle(p.name)}. ${said(p.sentence)}`,
};
