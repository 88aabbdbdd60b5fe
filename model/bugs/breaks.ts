/** What each cause breaks, by the name of its record. Bundles have only the values (`tools/build/asData.ts`). */
import { causeRecords } from './causes.ts';

export const breaksByName: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  Object.entries(causeRecords).map(([name, { breaks = [] }]) => [name, breaks]),
);
