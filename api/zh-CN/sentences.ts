/** The sentences of all parts: Chinese. */
import { remediesInChinese } from '../../apps/diagnose/remedies/zh-CN/texts.ts';
import type { Translation } from '../../scenarios/text/catalogue.ts';
import { chinese as ofScenarios } from '../../scenarios/text/zh-CN/all.ts';
import { fuzzInChinese } from '../../search/text/zh-CN/fuzz.ts';
import type { english } from '../sentences.ts';

export const chinese: Translation<typeof english> = {
  ...ofScenarios,
  ...fuzzInChinese,
  ...remediesInChinese,
};
