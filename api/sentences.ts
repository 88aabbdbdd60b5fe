/** The sentences of all parts: English. */
import { remediesInEnglish } from '../apps/diagnose/remedies/texts.ts';
import { english as ofScenarios } from '../scenarios/text/all.ts';
import { fuzzInEnglish } from '../search/text/fuzz.ts';

export const english = { ...ofScenarios, ...fuzzInEnglish, ...remediesInEnglish };
