/** The records of all that can be named as the cause of a failure: variants, bugs of old releases, and rules of old releases. */
import { type VariantName, variantRecords } from './all.ts';
import { ofReleases } from './ofReleases.ts';
import { ofRules } from './ofRules.ts';
import type { DescribedBug } from './record.ts';

export type CauseName = VariantName | keyof typeof ofReleases | keyof typeof ofRules;

export const causeRecords: Readonly<Record<string, DescribedBug>> = {
  ...variantRecords,
  ...ofReleases,
  ...ofRules,
};
