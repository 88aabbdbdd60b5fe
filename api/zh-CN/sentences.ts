/** The sentences of all parts: Chinese. */
import { remediesInChinese } from '../../scenarios/text/zh-CN/remedies.ts';
import type { Translation } from '../../scenarios/text/catalogue.ts';
import { chinese as ofScenarios } from '../../scenarios/text/zh-CN/all.ts';
import { fuzzInChinese } from '../../scenarios/text/zh-CN/fuzz.ts';
import type { english } from '../sentences.ts';

export const chinese: Translation<typeof english> = {
  ...ofScenarios,
  ...fuzzInChinese,
  ...remediesInChinese,
};
