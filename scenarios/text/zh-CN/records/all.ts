/** The records of properties and variants: Chinese. Each is in one of the files beside this one, or this file does not compile. */
import * as connections from './connections.ts';
import * as election from './election.ts';
import * as reconfiguration from './reconfiguration.ts';
import * as replication from './replication.ts';
import * as sessions from './sessions.ts';
import type { PropertyTexts, PropertyTranslations, VariantTranslations } from './translations.ts';

export const propertyTexts: Readonly<Record<string, Partial<PropertyTexts>>> = {
  ...election.properties,
  ...replication.properties,
  ...reconfiguration.properties,
  ...sessions.properties,
  ...connections.properties,
} satisfies PropertyTranslations;

export const variantTexts: VariantTranslations = {
  ...election.variants,
  ...replication.variants,
  ...reconfiguration.variants,
  ...sessions.variants,
  ...connections.variants,
};

export const translatedProperty = (name: string): Partial<PropertyTexts> | undefined =>
  Object.hasOwn(propertyTexts, name) ? propertyTexts[name] : undefined;
