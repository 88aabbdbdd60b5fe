/** The narration of a run: Chinese. */
import type { Translation } from '../catalogue.ts';
import { breachesInChinese } from '../narration/zh-CN/breaches.ts';
import { rowsInChinese } from '../narration/zh-CN/rows.ts';
import type { narrationInEnglish } from '../narration.ts';

export const narrationInChinese: Translation<typeof narrationInEnglish> = {
  ...rowsInChinese,
  ...breachesInChinese,
};
