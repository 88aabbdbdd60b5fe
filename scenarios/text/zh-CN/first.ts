/** The sentences that every run needs: Chinese. */
import type { Translation } from '../catalogue.ts';
import { expectationsInChinese } from './expectations.ts';
import type { firstInEnglish } from '../first.ts';
import { rowsInChinese } from '../narration/zh-CN/rows.ts';
import { propertiesInChinese } from './properties.ts';

export const firstInChinese: Translation<typeof firstInEnglish> = {
  ...propertiesInChinese,
  ...expectationsInChinese,
  ...rowsInChinese,
};
