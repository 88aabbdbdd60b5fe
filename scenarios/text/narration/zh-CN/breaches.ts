/** Properties that are broken, each with its sentence: Chinese. */
import { sayFrom, type Translation } from '../../catalogue.ts';
import { moment } from '../../format.ts';
import { propertyInChinese } from '../../zh-CN/properties.ts';
import { propertySentencesInChinese } from '../../zh-CN/propertySentences.ts';
import type { PropertySentence } from '../../words.ts';
import type { breachesInEnglish } from '../breaches.ts';

const said = (claim: PropertySentence): string =>
  sayFrom({ language: 'zh-CN', sentences: propertySentencesInChinese }, claim);

export const breachesInChinese: Translation<typeof breachesInEnglish> = {
  'line.propertyBroken': (p) =>
    `“${propertyInChinese(p.name)}”在 ${moment(p.atUs, 4)} 被违反。该性质要求：${said(p.sentence)}`,
  'line.brokenAsExpected': (p) =>
    `“${propertyInChinese(p.name)}”在 ${moment(p.atUs, 4)} 被违反，符合预期。该性质要求：${said(p.sentence)}`,
};
