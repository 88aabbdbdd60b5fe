/** The catalogue in Simplified Chinese. */
import type { Translation } from '../catalogue.ts';
import type { english } from '../all.ts';
import { accountInChinese } from './account.ts';
import { fuzzInChinese } from './fuzz.ts';
import { mistakesInChinese } from '../mistakes/zh-CN/all.ts';
import { remediesInChinese } from './remedies.ts';
import { tellingInChinese } from './telling.ts';

export const chinese: Translation<typeof english> = {
  ...accountInChinese,
  ...mistakesInChinese,
  ...fuzzInChinese,
  ...remediesInChinese,
  ...tellingInChinese,
};
