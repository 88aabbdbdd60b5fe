/** The sentences of all parts: English. */
import { remediesInEnglish } from '../scenarios/text/remedies.ts';
import { english as ofScenarios } from '../scenarios/text/all.ts';
import { fuzzInEnglish } from '../scenarios/text/fuzz.ts';

export const english = { ...ofScenarios, ...fuzzInEnglish, ...remediesInEnglish };
