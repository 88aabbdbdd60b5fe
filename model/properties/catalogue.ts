/** What the records of properties say, without their checks. Bundles have only the values of this module (`tools/build/asData.ts`). */
import type { Mood } from '../../sim/index.ts';
import { claimNamed, propertyRecords, type WrittenRecord } from './all.ts';

export interface PropertyText {
  readonly mood: Mood;
  readonly sentence: string;
}

export type PropertyName = WrittenRecord['name'];

/** In the order in which they are shown. */
export const propertyCatalogue: Readonly<Record<string, PropertyText>> = Object.fromEntries(
  propertyRecords.map(({ name, mood, sentence }) => [name, { mood, sentence }]),
);

export const consequences: Readonly<Record<string, string | undefined>> = Object.fromEntries(
  propertyRecords.map(({ name }) => [name, claimNamed(name)?.consequence]),
);
