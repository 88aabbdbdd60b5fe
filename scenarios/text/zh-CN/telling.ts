/** The sentences about a run and its outcome: Chinese. */
import type { Translation } from '../catalogue.ts';
import { expectationsInChinese } from './expectations.ts';
import { propertiesInChinese } from './properties.ts';
import { verdictsInChinese } from '../narration/zh-CN/verdicts.ts';
import { rowsInChinese } from '../narration/zh-CN/rows.ts';
import { clientFaultsInChinese } from '../narration/zh-CN/clientFaults.ts';
import { clientsInChinese } from '../narration/zh-CN/clients.ts';
import { faultsInChinese } from '../narration/zh-CN/faults.ts';
import { refusalsInChinese } from '../narration/zh-CN/refusals.ts';
import { requestsInChinese } from '../narration/zh-CN/requests.ts';
import { propertySentencesInChinese } from './propertySentences.ts';
import { explanationInChinese } from './explanation.ts';
import { interventionReasonsInChinese } from '../mistakes/zh-CN/interventionReasons.ts';
import { breachesInChinese } from '../narration/zh-CN/breaches.ts';
import { endsInChinese } from '../narration/zh-CN/ends.ts';
import { membershipInChinese } from '../narration/zh-CN/membership.ts';
import { outagesInChinese } from './outages.ts';
import { variantsInChinese } from './variants.ts';
import type { Telling } from '../tellingTypes.ts';
import type { tellingInEnglish } from '../telling.ts';

export const tellingInChinese: Translation<typeof tellingInEnglish> = {
  ...rowsInChinese,
  ...propertiesInChinese,
  ...expectationsInChinese,
  ...verdictsInChinese,
  ...faultsInChinese,
  ...clientsInChinese,
  ...clientFaultsInChinese,
  ...requestsInChinese,
  ...refusalsInChinese,
  ...propertySentencesInChinese,
  ...explanationInChinese,
  ...breachesInChinese,
  ...endsInChinese,
  ...membershipInChinese,
  ...interventionReasonsInChinese,
  ...outagesInChinese,
  ...variantsInChinese,
};

export const chineseTelling: Telling = { language: 'zh-CN', sentences: tellingInChinese };
