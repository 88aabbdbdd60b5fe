/** The sentences about a run and its outcome: English. */
import type { Catalogue } from './catalogue.ts';
import { expectationsInEnglish } from './expectations.ts';
import { propertiesInEnglish } from './properties.ts';
import { verdictsInEnglish } from './narration/verdicts.ts';
import { rowsInEnglish } from './narration/rows.ts';
import { clientFaultsInEnglish } from './narration/clientFaults.ts';
import { clientsInEnglish } from './narration/clients.ts';
import { faultsInEnglish } from './narration/faults.ts';
import { refusalsInEnglish } from './narration/refusals.ts';
import { requestsInEnglish } from './narration/requests.ts';
import { propertySentencesInEnglish } from './propertySentences.ts';
import { explanationInEnglish } from './explanation.ts';
import { interventionReasonsInEnglish } from './mistakes/interventionReasons.ts';
import { breachesInEnglish } from './narration/breaches.ts';
import { endsInEnglish } from './narration/ends.ts';
import { membershipInEnglish } from './narration/membership.ts';
import { outagesInEnglish } from './outages.ts';
import { variantsInEnglish } from './variants.ts';

export const tellingInEnglish = {
  ...rowsInEnglish,
  ...propertiesInEnglish,
  ...expectationsInEnglish,
  ...verdictsInEnglish,
  ...faultsInEnglish,
  ...clientsInEnglish,
  ...clientFaultsInEnglish,
  ...requestsInEnglish,
  ...refusalsInEnglish,
  ...propertySentencesInEnglish,
  ...explanationInEnglish,
  ...breachesInEnglish,
  ...endsInEnglish,
  ...membershipInEnglish,
  ...interventionReasonsInEnglish,
  ...outagesInEnglish,
  ...variantsInEnglish,
};

export const englishTelling: Catalogue<typeof tellingInEnglish> = {
  language: 'en',
  sentences: tellingInEnglish,
};
