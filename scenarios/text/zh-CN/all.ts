/** The catalogue in Simplified Chinese. */
import type { Translation } from '../catalogue.ts';
import type { english } from '../all.ts';
import { accountInChinese } from './account.ts';
import { commonFaultsInChinese } from './commonFaults.ts';
import { mistakesInChinese } from '../mistakes/zh-CN/all.ts';
import { tellingInChinese } from './telling.ts';

export const chinese: Translation<typeof english> = {
  ...accountInChinese,
  ...commonFaultsInChinese,
  ...mistakesInChinese,
  ...tellingInChinese,
};
